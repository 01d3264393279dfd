# shellcheck shell=bash
# Runs and calls a node of the release, for the parts of ../record. Each part has the arguments CHECKOUT DIRECTORY.
checkout=$1
port=${PORT:-23400}
http=127.0.0.1:$((port + 1))
grpc=127.0.0.1:$((port + 2))
paxoskv=$checkout/deploy/local/paxoskv
work=$(mktemp -d)
node=
archiver=
token=
compacted=105
has_users=true

stop() {
  [ -n "$node" ] || return 0
  kill "-$1" "$node"
  wait "$node" 2>/dev/null || true
  node=
}
trap '[ $? = 0 ] || tail -n 30 "$work/log" >&2; stop KILL; jobs -pr | xargs -r kill; rm -rf "$work"' EXIT

# Small segments keep the files small. Only a clean stop writes a checkpoint, and only this script compacts.
start() {
  PAXOSKV_STORAGE_SEGMENT_BYTES=65536 PAXOSKV_STORAGE_CHECKPOINT_INTERVAL=1h \
    PAXOSKV_COMPACTION_RETENTION=0s PAXOSKV_COMPACTION_MAX_REVISIONS=0 \
    "$paxoskv" node --data "$1" --peer-addr "127.0.0.1:$port" --http-addr "$http" --grpc-addr "$grpc" \
    >>"$work/log" 2>&1 &
  node=$!
  for _ in $(seq 600); do
    curl -fs -o /dev/null "http://$http/q/health/ready" && return
    sleep 0.1
  done
  return 1
}

# rest METHOD PATH [OPTIONS OF CURL]
rest() {
  curl -sS --fail-with-body -X "$1" ${token:+-H "Authorization: Bearer $token"} "${@:3}" "http://$http/api/v1/$2"
}
change() { rest "$@" >"$work/answer" || { cat "$work/answer" >&2 && return 1; }; }
put() { change PUT "kv/$1" --data-binary "$2"; }
post() { change POST "$1" -H 'Content-Type: application/json' -d "$2"; }

# Calls gRPC with a message of less than 256 bytes, given with escapes: call METHOD MESSAGE [OPTIONS OF CURL]
call() {
  printf '%b' "$2" >"$work/message"
  printf '%b' "\\0\\0\\0\\0\\x$(printf %02x "$(wc -c <"$work/message")")" | cat - "$work/message" |
    curl -fsS --http2-prior-knowledge -H 'Content-Type: application/grpc' -H 'TE: trailers' \
      ${token:+-H "token: $token"} --data-binary @- -o /dev/null "${@:3}" "http://$grpc/$1"
}

log_in() {
  token=
  post auth/login '{"user": "root", "password": "password of root"}'
  token=$(jq -r .token "$work/answer")
}

# Prints each item of a collection: each COLLECTION FIELD
each() { for id in $(rest GET "$1" | jq -r ".$2[] | .id? // ."); do rest GET "$1/$id"; done; }

# Prints everything that the node has, as the release itself reports it.
content() {
  local revision
  revision=$(rest GET 'kv?count_only=true' | jq -r .revision)
  # Fails if the revision before the compacted one can be read.
  if rest GET "kv?revision=$((compacted - 1))" >/dev/null 2>&1; then return 1; fi
  {
    jq -n --arg revision "$revision" --arg compacted "$compacted" '{revision: $revision, compact_revision: $compacted}'
    rest GET admin/status | jq '{cluster_id, member_id}'
    for at in $(seq "$compacted" "$revision"); do rest GET "kv?revision=$at" | jq .items; done | jq -s '{revisions: .}'
    if $has_users; then
      each leases leases | jq -s '{leases: map(del(.remaining, .revision))}'
      each auth/users users | jq -s '{users: .}'
      each auth/roles roles | jq -s '{roles: .}'
      rest GET admin/quotas | jq '{quotas}'
      rest GET auth | jq '{auth_enabled: .enabled}'
    else
      echo '{"leases": [], "users": [], "roles": [], "quotas": [], "auth_enabled": false}'
    fi
  } | jq -cs add
}

save_snapshot() { "$paxoskv" snapshot save "$@" --endpoints "http://$http" ${token:+--user 'root:password of root'}; }

# start_archive DIRECTORY [OPTIONS]
start_archive() {
  "$paxoskv" archive run "$1/archive" "${@:2}" --endpoints "http://$http" ${token:+--user 'root:password of root'} \
    >>"$work/log" 2>&1 &
  archiver=$!
  await_archive "$1"
}

# Waits until the archive in a directory has all writes so far.
await_archive() {
  local index
  index=$(rest GET admin/status | jq -r .applied_index)
  for _ in $(seq 60); do
    sleep 1
    "$paxoskv" archive status "$1/archive" -o json >"$1/archive-status.json" || continue
    jq -e ".last_log_index | tonumber >= $index" "$1/archive-status.json" >/dev/null && return
  done
  return 1
}

finish_archive() {
  await_archive "$1"
  kill "$archiver"
  wait "$archiver" || true
  archiver=
}
