# shellcheck shell=bash
# shellcheck source=/dev/null disable=SC2154 # functions.sh sets documentation
source "$documentation/servers.sh"

# The reader starts the services before the first check.
paxoskv() {
  [ "$1" != status ] || start_three_servers
  command paxoskv "$@"
}
