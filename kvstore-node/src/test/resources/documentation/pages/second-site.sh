# shellcheck shell=bash
# One server in each site. Each node listens only on its own address, so that both can use the same ports.
use_own_data

echo '[{"data": "data/n1", "rpc": "node-1:3000"}]' > servers.json
PAXOSKV_LISTEN=127.0.1.1 paxoskv node --cluster servers.json --index 0 --member-zone east > node-1.log 2>&1 &
await_ready http://node-1:4000
export PAXOSKV_LISTEN=127.0.1.4
