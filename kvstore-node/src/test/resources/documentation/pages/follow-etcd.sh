# shellcheck shell=bash
# A server of etcd without clients. Without etcd on this machine, the page does not run.
if ! command -v etcd > /dev/null; then
  echo "etcd is not on the PATH"
  exit 0
fi
use_own_data
start_etcd
etcdctl --endpoints=etcd1:2379 put color red
printf '#!/bin/sh\n' > move-clients.sh
chmod +x move-clients.sh
