# The part of `cluster` that starts and kills a node.
# shellcheck shell=bash disable=SC2154 # `cluster` sets the variables

number_of() {
  local n
  for n in "${!nodes[@]}"; do [ "${nodes[n]}" != "$1" ] || { echo "$n" && return; }; done
  fail "no node $1; there are: ${nodes[*]}"
}

# Each node has a cgroup in each hierarchy, because kubelets that share one delete each other's pods. With cgroup v1 it is
# below that of the caller, whose limits so still hold.
choose_cgroups() {
  local controllers path
  if [ "$(stat -fc %T /sys/fs/cgroup)" = cgroup2fs ]; then
    echo "/sys/fs/cgroup/paxoskv-$$" >"$run/cgroups"
    return
  fi
  while IFS=: read -r _ controllers path; do
    [[ -n $controllers && -d /sys/fs/cgroup/${controllers#name=} ]] || continue
    echo "/sys/fs/cgroup/${controllers#name=}${path%/}/paxoskv-$$" >>"$run/cgroups"
    echo "$controllers" >>"$run/controllers"
  done </proc/self/cgroup
}

remove_cgroups() {
  local dir
  while read -r dir; do
    [ ! -d "$dir-$1" ] || await 60 "$dir-$1 is removed" find "$dir-$1" -depth -type d -delete
  done <"$run/cgroups"
}

start_node() {
  local node=$1 dir file pid
  ! first_pid "$node" >/dev/null || return 0
  while read -r dir; do
    mkdir -p "$dir-$node"
    [ ! -e "$dir-$node/cpuset.mem_exclusive" ] || for file in cpuset.{cpus,mems}; do cat "${dir%/*}/$file" >"$dir-$node/$file"; done
  done <"$run/cgroups"
  isolate "$node" --cgroup --propagation slave "$self" _node "$node"
  if [ ! -e "$run/controllers" ]; then # cgroup v2: a cgroup that hands on controllers can have no processes
    dir=$(cat "$run/cgroups")-$node
    mkdir "$dir/init"
    while read -r pid <"$dir/cgroup.procs"; do echo "$pid" >"$dir/init/cgroup.procs" || [ ! -e "/proc/$pid" ]; done
    sed 's/[^ ]*/+&/g' "$dir/cgroup.controllers" >"$dir/cgroup.subtree_control"
  fi
  ip link add "$node" type veth peer name eth0 address "02:00:00:00:00:1$(number_of "$node")" netns "$(first_pid "$node")"
  ip link set "$node" master nodes up
  await 60 "containerd of $node answers" enter "$node" test -e /run/booted
}

kill_node() {
  first_pid "$1" >/dev/null || return 0
  ip link delete "$1" # first, so that no peer gets a reset
  end_namespaces "$1"
  remove_cgroups "$1"
}

# Mounted anew in the cgroup namespace, each hierarchy begins at the node's cgroup.
mount_cgroups() {
  local controllers one
  mount -t sysfs sysfs /sys
  [ -e "$run/controllers" ] || { mount -t cgroup2 cgroup2 /sys/fs/cgroup; return; }
  mount -t tmpfs -o mode=755 tmpfs /sys/fs/cgroup
  while read -r controllers; do
    mkdir "/sys/fs/cgroup/${controllers#name=}"
    mount -t cgroup -o "${controllers/#name=/none,name=}" cgroup "/sys/fs/cgroup/${controllers#name=}"
    [[ $controllers != *,* ]] || for one in ${controllers//,/ }; do ln -s "$controllers" "/sys/fs/cgroup/$one"; done
  done <"$run/controllers"
}

mount_files() {
  local setting file
  # Some paths of kubelet, containerd and CNI cannot be configured.
  mkdir -p "$run/lib/$1" "$run/log/$1"
  mount -t tmpfs -o mode=755 tmpfs /run
  mount --bind "$run/lib/$1" /var/lib
  mount --bind "$run/log/$1" /var/log
  # The kubelet would set these for the whole machine. It finds plain files that have its values already.
  for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
    kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
    file=$(mktemp -p /run)
    echo "${setting#*=}" >"$file"
    mount --bind "$file" "/proc/sys/${setting%=*}"
  done
  mount --make-rshared /
}

join_network() {
  local n=$1 other
  await 20 "the link exists" ip link set eth0 up
  ip link set lo up
  ip addr add "10.77.0.1$n/24" dev eth0
  ip route add "$services" dev eth0 # without a route, iptables would not see these packets
  for other in "${!nodes[@]}"; do [ "$other" = "$n" ] || ip route add "10.244.$other.0/24" via "10.77.0.1$other"; done
  echo 1 >/proc/sys/net/ipv4/ip_forward
  echo 1 >/proc/sys/net/bridge/bridge-nf-call-iptables
  mkdir /run/cni-conf
  cat >/run/cni-conf/pods.conflist <<END
{"cniVersion": "0.4.0", "name": "pods", "plugins": [{"type": "bridge", "bridge": "cni0", "isDefaultGateway": true,
  "hairpinMode": true, "ipam": {"type": "host-local", "subnet": "10.244.$n.0/24"}}]}
END
}

boot_node() {
  local node=$1 n role=--register-with-taints=node-role.kubernetes.io/control-plane:NoSchedule
  n=$(number_of "$node")
  [ "$n" = 0 ] || role=--node-labels=topology.kubernetes.io/zone=zone$n,openebs.io/nodename=$node
  hostname "$node"
  mount_cgroups
  mount_files "$node"
  join_network "$n"
  containerd --config "$conf/containerd.toml" >>/var/log/containerd.log 2>&1 &
  await 60 "containerd answers" ctr version
  kubelet --config "$conf/kubelet.yaml" --kubeconfig "$conf/$node.conf" --node-ip "10.77.0.1$n" "$role" >>/var/log/kubelet.log 2>&1 &
  # kube-proxy exits when its Node changes.
  while :; do kube-proxy --config "$conf/proxy.yaml" || sleep 1; done >>/var/log/kube-proxy.log 2>&1 &
  touch /run/booted
  reap_orphans
}

configure_nodes() {
  cat >"$conf/containerd.toml" <<END
version = 2
root = "/var/lib/containerd"
state = "/run/containerd"
[plugins."io.containerd.internal.v1.opt"]
  path = "/var/lib/containerd-opt"
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "localhost/pause:1"
  restrict_oom_score_adj = true # asks for no score below its own, which would need CAP_SYS_RESOURCE
  disable_apparmor = true       # profiles belong to the whole machine
  [plugins."io.containerd.grpc.v1.cri".cni]
    bin_dir = "$CNI_BIN"
    conf_dir = "/run/cni-conf"
  [plugins."io.containerd.grpc.v1.cri".registry]
    config_path = "$conf/registries"
END
  mkdir -p "$conf/registries/$api:5000" # the registry of the scenarios has no TLS
  echo "[host.\"http://$api:5000\"]" >"$conf/registries/$api:5000/hosts.toml"
  cat >"$conf/kubelet.yaml" <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {x509: {clientCAFile: $pki/ca.crt}}
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
cgroupDriver: cgroupfs
failCgroupV1: false
failSwapOn: false
nodeLeaseDurationSeconds: 16 # renewed after a quarter of it
protectKernelDefaults: true # compare the kernel's settings, and never write them
oomScoreAdj: $(cat /proc/self/oom_score_adj)
clusterDNS: [$dns]
clusterDomain: cluster.local
resolvConf: ""
volumePluginDir: /var/lib/volume-plugins
# The disk is that of the machine, and a deleted image cannot be pulled again.
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 100Mi, nodefs.available: 1Gi, imagefs.available: 1Gi}
END
  cat >"$conf/proxy.yaml" <<END
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
clientConnection: {kubeconfig: $conf/admin.conf}
mode: iptables
clusterCIDR: 10.244.0.0/16
oomScoreAdj: $(cat /proc/self/oom_score_adj)
conntrack: {maxPerCore: 0, min: 0} # the size of the table belongs to the whole machine
END
}
