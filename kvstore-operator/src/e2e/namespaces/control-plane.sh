# The part of `cluster` that runs beside the nodes: their network, etcd, the API server and the controllers.
# shellcheck shell=bash disable=SC2154 # `cluster` sets the variables

make_network() {
  local n
  mount --make-rshared / # for the nodes. unshare has made all mounts private before, so none reaches the machine
  ip link set lo up
  ip link add nodes address 02:00:00:00:00:01 type bridge
  ip addr add "$api/24" dev nodes
  ip link set nodes up
  for n in "${!nodes[@]}"; do ip route add "10.244.$n.0/24" via "10.77.0.1$n"; done
  readlink /proc/self/ns/net >"$run/network"
  reap_orphans
}

daemon() { setsid -f "$@" >>"$run/log/$(basename "$1").log" 2>&1 </dev/null; }

make_credentials() {
  local node
  cat >"$conf/kubeadm.yaml" <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint: {advertiseAddress: $api}
nodeRegistration: {name: control, criSocket: "unix:///run/containerd/containerd.sock"}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $(kubeadm version -o short | sed 's/[-+].*//')
certificatesDir: $pki
encryptionAlgorithm: ECDSA-P256
networking: {serviceSubnet: $services}
END
  kubeadm init phase certs all --config "$conf/kubeadm.yaml"
  kubeadm init phase kubeconfig all --config "$conf/kubeadm.yaml" --kubeconfig-dir "$conf"
  mv "$conf/super-admin.conf" "$conf/admin.conf" # only `kubeadm init` gives the other one its role
  for node in "${nodes[@]}"; do
    kubeadm kubeconfig user --config "$conf/kubeadm.yaml" --client-name "system:node:$node" --org system:nodes >"$conf/$node.conf"
  done
}

# A silent node counts as dead after 20 s, and its pods are evicted 10 s later. The defaults are 50 s and 300 s.
start_kubernetes() {
  local node
  make_credentials >>"$run/log/kubeadm.log" 2>&1
  daemon etcd --data-dir "$run/etcd" --unsafe-no-fsync
  daemon kube-apiserver --etcd-servers=http://127.0.0.1:2379 --advertise-address="$api" \
    --service-cluster-ip-range="$services" --authorization-mode=Node,RBAC --client-ca-file="$pki/ca.crt" \
    --enable-admission-plugins=NodeRestriction,OwnerReferencesPermissionEnforcement \
    --tls-cert-file="$pki/apiserver.crt" --tls-private-key-file="$pki/apiserver.key" \
    --kubelet-client-certificate="$pki/apiserver-kubelet-client.crt" --kubelet-client-key="$pki/apiserver-kubelet-client.key" \
    --kubelet-preferred-address-types=InternalIP --service-account-key-file="$pki/sa.pub" \
    --service-account-signing-key-file="$pki/sa.key" --service-account-issuer=https://kubernetes.default.svc.cluster.local \
    --default-unreachable-toleration-seconds=10 --default-not-ready-toleration-seconds=10
  await 180 "the API server is ready" kubectl get --raw /readyz
  daemon kube-controller-manager --kubeconfig="$conf/controller-manager.conf" --secure-port=0 --leader-elect=false \
    --use-service-account-credentials --service-account-private-key-file="$pki/sa.key" --root-ca-file="$pki/ca.crt" \
    --flex-volume-plugin-dir="$run/volume-plugins" --node-monitor-grace-period=20s --node-monitor-period=2s
  daemon kube-scheduler --kubeconfig="$conf/scheduler.conf" --secure-port=0 --leader-elect=false
  daemon "$here/provisioner" "$run/volumes"
  configure_nodes
  for node in "${nodes[@]}"; do start_node "$node"; done
  make_images
  kubectl apply -f "$here/addons.yaml" >/dev/null
  await 180 "the nodes are ready" kubectl wait "${nodes[@]/#/node/}" --for=condition=Ready --timeout=10s
  kubectl label node control node-role.kubernetes.io/control-plane= >/dev/null
  await 180 "DNS is ready" kubectl -n kube-system rollout status deployment/coredns --timeout=10s
  kubectl get nodes -L topology.kubernetes.io/zone
}
