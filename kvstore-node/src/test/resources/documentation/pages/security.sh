# shellcheck shell=bash disable=SC2034 # functions.sh reads at_exit
# The page starts a node with TLS. Other pages write the directory with its certificates too.
use_own_data
at_exit=delete_certificates

delete_certificates() {
  rm -rf prod
  delete_data
}
