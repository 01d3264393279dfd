# shellcheck shell=bash disable=SC2034 # functions.sh reads at_exit
# The page starts a node with TLS, and issues certificates with a CA whose key it has. Other pages get their files back.
use_own_data
at_exit=restore_certificates
mkdir other-certificates
mv ca.pem root.pem root-key.pem other-certificates
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN=paxoskv-ca -out ca.pem -keyout ca-key.pem \
  -addext basicConstraints=critical,CA:TRUE -addext keyUsage=critical,keyCertSign,cRLSign

restore_certificates() {
  mv other-certificates/* .
  rmdir other-certificates
  delete_data
}
