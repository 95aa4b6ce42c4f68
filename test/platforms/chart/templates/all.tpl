apiVersion: v1
kind: Service
metadata: {name: zk}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: zk}, ports: [{port: 2181}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: scripts}
data:
  setup.sh: "#!/bin/sh\nexport ZOO_SERVER_ID=$((${POD_NAME##*-} + 1))\nexec /scripts/run.sh"
  run.sh: {{ .Files.Get "run.sh" | toJson }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zk
  labels: {helm.sh/chart: zookeeper-1.0.0}
spec:
  replicas: 3
  serviceName: zk
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate}
  selector: {matchLabels: {app: zk}}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
  template:
    metadata: {labels: {app: zk}}
    spec:
      securityContext: {runAsUser: 1000, fsGroup: 1000}
      volumes: [{name: scripts, configMap: {name: scripts, defaultMode: 493}}]
      containers:
        - name: zookeeper
          image: bitnami/zookeeper:3.9
          command: [/scripts/setup.sh]
          {{- $preset := fromYaml "{requests: {cpu: 20m, memory: 128Mi}, limits: {memory: 384Mi}}" }}
          resources: {{ .Values.resources | default $preset | toYaml | nindent 12 }}
          env:
            - {name: ZOO_SNAPCOUNT, value: "{{ .Values.snapCount }}"}
            - {name: ZOO_HEAP_SIZE, value: "{{ .Values.heapSize }}"}
            - {name: ZOO_AUTOPURGE_INTERVAL, value: "{{ .Values.autopurge.purgeInterval }}"}
            - {name: ZOO_4LW_COMMANDS_WHITELIST, value: "srvr,mntr,ruok"}
            - {name: ZOO_LISTEN_ALLIPS_ENABLED, value: "yes"}
            - {name: ZOO_SERVERS, value: "{{ range until 3 }}zk-{{ . }}.zk.{{ $.Release.Namespace }}.svc.cluster.local:2888:3888::{{ add1 . }} {{ end }}"}
            - {name: ALLOW_ANONYMOUS_LOGIN, value: "yes"}
            - {name: JVMFLAGS, value: "{{ .Values.jvmFlags }}"}
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            {{- toYaml .Values.extraEnvVars | nindent 12 }}
          readinessProbe: {exec: {command: [sh, -c, 'printf ruok | nc -w 5 127.0.0.1 2181 | grep imok']}, periodSeconds: 3, timeoutSeconds: 10, failureThreshold: 10}
          volumeMounts: [{name: data, mountPath: /bitnami/zookeeper}, {name: scripts, mountPath: /scripts}]
