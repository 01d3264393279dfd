# The page starts a secure cluster of its own.
# shellcheck shell=bash disable=SC2034 # functions.sh reads at_exit
use_own_data
at_exit=finish_page

# Also checks the result, which the page only shows.
finish_page() {
  local log value
  log=$(command paxoskv archive log data/undo-archive --prefix shop/) || true
  value=$(command paxoskv get shop/tax) || true
  deploy/local/down --data data/undo
  delete_data
  [[ $value = 19 && $log = *$'\t11\troot\tdelete'* ]] || exit 1
}

# A reader types more slowly than the archiver works. The archiver is the only background job.
paxoskv() {
  case "$1 $2" in
    "del "*) [ -z "$(jobs -p)" ] || until command paxoskv archive status data/undo-archive; do sleep 0.1; done ;;
    "archive log") until [[ $(command paxoskv "$@") = *delete* ]]; do sleep 0.1; done ;;
  esac
  command paxoskv "$@"
}
