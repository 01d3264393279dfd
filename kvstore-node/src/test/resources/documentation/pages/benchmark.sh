# The benchmarks end after a few operations. Without etcd on this machine, its benchmark does not run.
if command -v etcd > /dev/null; then
  start_etcd
fi

paxoskv() {
  if [[ "$1" != bench ]]; then
    command paxoskv "$@"
  elif [[ "$*" == *:2379* ]] && ! command -v etcd > /dev/null; then
    echo "etcd is not on the PATH; not run: paxoskv $*"
  else
    command paxoskv "$@" --warmup 0 --operations 100 --keys 100 --timeout 120
  fi
}
