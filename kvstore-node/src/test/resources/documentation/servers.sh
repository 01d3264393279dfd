# shellcheck shell=bash disable=SC2034 # functions.sh reads at_exit
# The servers of install-on-servers.md, for the pages that use them. Background jobs replace systemd, but they take the
# certificates and the settings that the commands of the pages have written.
use_own_data
workspace=$PWD
operations=$workspace/src-docs/operations
export XDG_CONFIG_HOME=$workspace/data/config # keeps the context from other pages
at_exit=leave_servers
mkdir data

leave_servers() {
  cd "$workspace" || return
  rm -rf data prod
}

# Prints the first block of a page that contains the text.
block_with() {
  awk -v text="$2" '
    /^ *```/ { if (index(block, text)) { printf "%s", block; exit } inside = !inside; block = ""; next }
    inside { sub(/^ +/, ""); block = block $0 "\n" }' "$operations/$1"
}

# Does what the reader of the installation guide has done on the admin machine.
prepare_admin_machine() {
  eval "$(block_with install-on-servers.md 'setup cluster prod')"
  eval "$(block_with install-on-servers.md 'context set' | grep -v status)"
}

# Starts the server with this number. It listens only on its own address, so that all servers can use the same ports.
start_server() {
  local name=n$1 settings address
  local own=$workspace/prod/servers/$name
  local paths="s|/var/lib/paxoskv|$workspace/data/$name|; s|/var/log/paxoskv/|$workspace/data/$name-|; s|/etc/paxoskv|$own|"
  settings=$(grep '^PAXOSKV' "$own/node.env")
  address=$(awk -v host="$name.example.org" 'index($0, host) { print $1 }' /etc/hosts)
  rm -f "$workspace/$name.log"
  # shellcheck disable=SC2046 # one word for each setting
  env -u PAXOSKV_INSECURE $(sed "$paths" <<< "$settings") PAXOSKV_LISTEN="$address" paxoskv node > "$workspace/$name.log" 2>&1 &
  await_node "$workspace/$name.log"
}

start_three_servers() {
  for number in 1 2 3; do
    start_server $number
  done
  until command paxoskv status --cluster; do sleep 0.2; done
}
