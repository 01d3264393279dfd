# shellcheck shell=bash
# Three servers with TLS, after the steps that need root: n1 runs on a restored archive, and the other two are empty.
# shellcheck source=/dev/null disable=SC2154 # functions.sh sets documentation, and servers.sh sets workspace
source "$documentation/servers.sh"
prepare_admin_machine
cd "$workspace" || return
start_three_servers
paxoskv archive run data/archive --encryption-key-file prod/backup/backup.keys > archiver.log 2>&1 &
until paxoskv archive status data/archive; do sleep 0.2; done
old_cluster=$(ls data/archive)
stop_jobs
rm -rf data/n{1,2,3}

eval "$(block_with point-in-time-restore.md --replaces | sed -E "s|^sudo -u paxoskv ||; s|--to [0-9]+||
  s|/var/tmp/paxoskv-archive|data/archive|; s|/var/lib/paxoskv|data/n1|; s|--replaces [0-9a-f]+|--replaces $old_cluster|
  s|/var/tmp/backup.keys|prod/backup/backup.keys|; s|/etc/paxoskv|prod/servers/n1|g")"
for number in 1 2 3; do
  start_server $number
done
