# shellcheck shell=bash
# Three servers with TLS. The third one has lost its disk.
# shellcheck source=/dev/null disable=SC2154 # functions.sh sets documentation, and servers.sh sets workspace
source "$documentation/servers.sh"
prepare_admin_machine
start_three_servers
kill -9 -- -$!
rm -rf "$workspace/data/n3"

# The reader starts the service on a server before adding it.
paxoskv() {
  if [[ "$*" =~ ^member\ add\ https://n([0-9]) ]]; then
    start_server "${BASH_REMATCH[1]}"
  fi
  command paxoskv "$@"
}
