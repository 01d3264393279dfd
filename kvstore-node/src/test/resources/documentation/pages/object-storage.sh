# shellcheck shell=bash
# SeaweedFS replaces the S3 service of the page. Without it on this machine, commands with a bucket do not run.
s3=http://127.0.0.1:8333

paxoskv() {
  if [[ "$*" != *s3://* ]]; then
    command paxoskv "$@"
  elif command -v weed > /dev/null; then
    start_s3_server
    AWS_ENDPOINT_URL_S3=$s3 command paxoskv "$@"
    kill -9 $!
  else
    echo "weed is not on the PATH; not run: paxoskv $*"
  fi
}

# The server accepts the credentials in the variables that the page has set.
start_s3_server() {
  mkdir -p s3-data
  weed server -dir=s3-data -ip=127.0.0.1 -master.volumeSizeLimitMB=64 -s3 > weed.log 2>&1 &
  until command curl --silent --fail -X PUT $s3/backups -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' \
    --aws-sigv4 "aws:amz:$AWS_REGION:s3" --user "$AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY"; do sleep 0.2; done
}
