# The network of the test has no package index, so pip uses the packages that the test has downloaded. It builds a copy of
# the client, because it leaves files in the directory.
pip() {
  if [ ! -d packages ] || ! python3 -m venv python; then
    echo "pip is not available; not run: pip $*"
    return
  fi
  mkdir -p copy/kvstore-node/clients
  cp -R kvstore-node/clients/python copy/kvstore-node/clients
  (cd copy && ../python/bin/pip "$@" --no-index --find-links ../packages)
  python/bin/python -c 'import paxoskv'
  ls python/lib/python3*/site-packages/paxoskv/py.typed
}
