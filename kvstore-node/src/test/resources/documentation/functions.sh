# Functions for DocumentedCommandsIT. The script of each page reads this file first.
# Bash runs it with job control (-m): each background job is a process group, so that the script can stop all of its processes.
set -e -o pipefail
exec 2>&1

documentation=$(dirname "${BASH_SOURCE[0]}")
needs_cluster=yes # whether the next block needs the local cluster, which may not run
at_exit= # what the page does at its end

cp "$documentation/cluster.json" .

# Starts a block. Prints where it is, and the seconds since the start of the page.
block() {
  echo "--- $1 ($SECONDS s)"
  if [ -n "$needs_cluster" ]; then
    needs_cluster=
    start_local_cluster
  fi
}

# Starts a block whose nodes may need the ports of other nodes.
block_alone() {
  echo "--- $1 ($SECONDS s)"
  stop_jobs
  if [ -e data/local.processes ]; then
    deploy/local/down
    needs_cluster=yes
  fi
}

is_ready() {
  command curl --silent --fail --output /dev/null "$1/q/health/ready"
}

await_ready() {
  until is_ready "$1"; do sleep 0.1; done
}

# Waits until the last background job has started a node or a local cluster. Its output is in the given file.
await_node() {
  await_line "$1" ') started in \|Stop with Ctrl-C'
  if grep --quiet 'before it founds one' "$1"; then
    await_line "$1" 'is the leader'
  fi
}

await_line() {
  until grep --quiet --no-messages "$2" "$1"; do
    if ! kill -0 $! 2> /dev/null; then
      cat "$1"
      echo "the node has ended"
      return 1
    fi
    sleep 0.1
  done
}

# Stops a background job, as Ctrl-C in its terminal does.
stop_job() {
  kill -- "-$1" 2> /dev/null || true
  while kill -0 -- "-$1" 2> /dev/null; do sleep 0.1; done
}

stop_jobs() {
  for job in $(jobs -p); do stop_job "$job"; done
}

# Starts the cluster that readers of the README have. Another page may have started it.
start_local_cluster() {
  is_ready http://localhost:4000 || deploy/local/up
  command curl --silent --fail --output /dev/null -X PUT --data hello http://localhost:4000/api/v1/kv/greeting
}

# Starts an empty etcd on its usual port.
start_etcd() {
  rm -rf etcd-data
  etcd --data-dir etcd-data > etcd.log 2>&1 &
  until command curl --silent --fail --output /dev/null http://localhost:2379/health; do sleep 0.1; done
}

# Gives a page data of its own. It begins without a cluster.
use_own_data() {
  delete_data
  needs_cluster=
  at_exit=delete_data
}

delete_data() {
  [ ! -e data/local.processes ] || deploy/local/down
  rm -rf data
}

# Deletes the users and the role of a page, because other pages create them too.
delete_users() {
  local auth=http://localhost:4000/api/v1/auth
  command curl --silent --user root:secret -X POST $auth/disable
  command curl --silent -X DELETE $auth/users/{alice,root,oidc:alice@example.org,oidc-group:developers} $auth/roles/app
}

# Runs curl. A line with a comment such as "# 409: conflict" expects this status, all others expect success.
curl() {
  if [ -z "${expected:-}" ]; then
    command curl --silent --show-error --fail "$@"
  else
    code=$(command curl --silent --output /dev/null --write-out '%{http_code}' "$@")
    [ "$code" = "$expected" ] || { echo "expected the status $expected, got $code"; return 1; }
  fi
}

# Runs a command that ends with Ctrl-C. Stops it when it has printed something, or after three seconds: some commands print
# nothing. Most of them print changes, so keys change in the meantime.
until_interrupted() {
  local end=$((SECONDS + 3))
  : > printed
  "$@" >> printed &
  local job=$!
  while kill -0 $job 2> /dev/null; do
    if [ -s printed ] || [ $SECONDS -ge $end ]; then
      stop_job $job
      cat printed
      return
    fi
    change_keys
    sleep 0.1
  done
  cat printed
  wait $job
}

# Writes a key with each prefix that a page watches.
change_keys() {
  command curl --silent --output /dev/null http://localhost:4000/api/v1/txn --data '{"success": [
    {"put": {"key": "greeting", "value": "hello"}},
    {"put": {"key": "app/color", "value": "red"}},
    {"put": {"key": "fruit", "value": "apple"}}]}' || true
}

# Runs a command that must end with this exit code.
exits_with() {
  expected_code=$1
  shift
  code=0
  "$@" || code=$?
  [ "$code" = "$expected_code" ] || { echo "expected the exit code $expected_code, got $code"; return 1; }
}

# Runs the commands on standard input in zsh or fish, if this machine has that shell.
in_shell() {
  if ! command -v "$1" > /dev/null; then
    echo "$1 is not on the PATH; not run: $(cat)"
  elif [ "$1" = zsh ]; then
    zsh -f -e -c "autoload -U compinit; compinit -u -D; $(cat)"
  else
    fish --no-config --command "$(cat)"
  fi
}

# Without etcdctl on this machine, its commands do nothing.
if ! command -v etcdctl > /dev/null; then
  etcdctl() {
    cat > /dev/null
    echo "etcdctl is not on the PATH; not run: etcdctl $*" >&2
  }
fi

finish() {
  stop_jobs
  $at_exit
}
trap finish EXIT
