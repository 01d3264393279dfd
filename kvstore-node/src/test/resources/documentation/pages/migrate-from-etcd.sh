# A server of etcd. Without etcd on this machine, the page does not run.
if ! command -v etcd > /dev/null || ! command -v etcdutl > /dev/null; then
  echo "etcd or etcdutl is not on the PATH"
  exit 0
fi
use_own_data
start_etcd
etcdctl --endpoints=etcd1:2379 put color red
