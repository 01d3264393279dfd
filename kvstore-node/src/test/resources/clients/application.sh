#!/usr/bin/env bash
# The application of the fault tests on the command line. Application.java describes its tasks.
# shellcheck disable=SC2016 # the jobs expand their own variables
set -u

paxoskv=$1
export PAXOSKV_ENDPOINTS=$2 PAXOSKV_TIMEOUT=$3s PAXOSKV_TOKEN_FILE=token
ttl=$4

# Runs a command, and passes SIGTERM on to it alone.
kv() {
  "$paxoskv" "$@" 2>"$task.errors" &
  local command=$!
  trap 'kill "$command"; wait "$command"; exit' TERM
  wait "$command"
}

work() {
  local turn=0 seconds
  until [ -e stop ]; do
    seconds=0.3
    ((++turn % 9 != 8)) || seconds=$((ttl + 1))
    kv lock "$key" --ttl "$ttl" -- sh -c \
      'echo "$0 begin $PAXOSKV_LOCK_REVISION" && sleep "$1" && echo "$0 end $PAXOSKV_LOCK_REVISION"' "$task" "$seconds" || return
  done
}

report_changes() {
  while read -r number _; do
    echo "$task change $number"
    until [ "$verb" = watch ] || [ -e resume ]; do sleep 0.5; done
  done
}

perform() {
  case $verb in
    get) value=$(kv get "$key") && echo "$task value $value" ;;
    put) kv put "$key" "$task" >/dev/null ;;
    try) kv lock "$key" --ttl "$ttl" -- true ;;
    watch | slow) kv watch "$key" --from-revision "$revision" > >(report_changes) ;;
    lease)
      lease=$(kv lease grant "$ttl") || return
      kv lease keep-alive "$lease" > >(read -r _ && echo "$task held $lease" && cat >/dev/null) || echo "$task lost"
      ;;
    lock)
      # The process that must learn of a loss is a child of the job.
      kv lock "$key" --ttl "$ttl" -- sh -c \
        '(trap "echo $0 lost; exit" TERM; sleep 600 & echo "$0 held $PAXOSKV_LOCK_REVISION"; wait; echo "$0 lost"); true' "$task"
      ;;
    work) work ;;
    *) return 2 ;;
  esac
}

run() {
  perform
  case $?:$(<"$task.errors") in
    0:*) outcome=ok ;;
    5:*"taken effect"* | 5:*"is unknown"*) outcome=unknown ;;
    5:*) outcome=unavailable ;;
    *compacted* | *"read the keys again"*) outcome=compacted ;;
    *) outcome=failed ;;
  esac
  sed "s/^/$task: /" "$task.errors" >&2
  echo "$task ended $outcome"
}

while read -r task _ verb key revision; do
  run </dev/null &
done
jobs -pr | xargs -r kill
wait
