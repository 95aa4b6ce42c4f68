heapSize: 320
snapCount: 100000
jvmFlags: -XX:TieredStopAtLevel=1
autopurge: { purgeInterval: 1 }
extraEnvVars: [{ name: ZOO_ENABLE_ADMIN_SERVER, value: 'no' }]
# Replaces the whole preset.
resources: {}
