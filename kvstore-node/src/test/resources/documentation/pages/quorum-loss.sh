# A cluster that has stopped. The page has an example of its id.
[ -d data/n2 ] || deploy/local/up
deploy/local/down
needs_cluster=
at_exit=delete_data
cluster=$(paxoskv recover --data-dir data/n2 --dry-run -o json | jq --raw-output .cluster_id)

paxoskv() {
  command paxoskv "${@/290e6f34f9d693d2/$cluster}"
}
