#!/bin/bash
# Stands in for the start script of the image.
set -e
home=/bitnami/zookeeper
export JMXDISABLE=true JVMFLAGS="$JVMFLAGS -Xmx${ZOO_HEAP_SIZE}m -Dzookeeper.electionPortBindRetry=0"

# configure DATA_DIR MEMBER...
configure() {
  mkdir -p "$1"
  echo "$ZOO_SERVER_ID" >"$1/myid"
  printf '%s\n' "dataDir=$1" clientPort=2181 tickTime=2000 initLimit=10 syncLimit=5 maxSessionTimeout=40000 quorumListenOnAllIPs=true \
    admin.enableServer=false "snapCount=$ZOO_SNAPCOUNT" "autopurge.purgeInterval=$ZOO_AUTOPURGE_INTERVAL" \
    "4lw.commands.whitelist=$ZOO_4LW_COMMANDS_WHITELIST"
  env | sed -n 's/^ZOO_CFG_//p'
  for member in "${@:2}"; do echo "server.${member##*::}=${member%::*};2181"; done
} >/conf/zoo.cfg

# A server without peers answers ruok, and serves nobody.
configure /tmp/alone 127.0.0.1:4001:5001::1 127.0.0.1:4002:5002::2 127.0.0.1:4003:5003::3
timeout 20 zkServer.sh start-foreground >/dev/null || true

# Notes each second in which this server leads a quorum.
while sleep 1; do printf srvr | nc -w 2 127.0.0.1 2181 | grep -q 'Mode: leader' && date +%s; done >>$home/led &
configure $home/data $ZOO_SERVERS
exec zkServer.sh start-foreground
