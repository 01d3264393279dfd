# The part of `kubeadm-move` that provides machines for kubeadm: nodes with their own /etc, systemctl, ssh and images.
# shellcheck shell=bash disable=SC2154 # `cluster` and `kubeadm-move` set the variables

# program NAME: saves standard input as a command of all nodes.
program() { { echo '#!/bin/bash' && cat; } >"$run/bin/$1" && chmod +x "$run/bin/$1"; }

make_programs() {
  ln -sf "$repository/deploy/kubeadm/move-etcd" "$run/bin/"
  program paxoskv <<END
export PATH=\$PATH:/usr/bin JAVA_HOME='${JAVA_HOME:-}' NATIVE_PAXOSKV='${NATIVE_PAXOSKV:-}' PAXOSKV_JAVA_OPTS=-XX:TieredStopAtLevel=1
exec '$repository/deploy/local/paxoskv' "\$@"
END
  program systemctl <<'END'
[[ ${2:-} = kubelet* ]] || { [ "$1" = daemon-reload ]; exit; }
case $1 in
  stop | restart) rm -f /var/lib/kubelet.enabled; [ ! -e /run/kubelet.pid ] || kill "$(cat /run/kubelet.pid)" ;;&
  start | restart) touch /var/lib/kubelet.enabled ;;
  is-active) [ -e /run/kubelet.pid ] && echo active ;;
esac
END
  program ssh <<END
shift \$((\$# - 3))
echo "\$2 \$3" >"$run/ssh/\$1.command"
exit "\$(cat "$run/ssh/\$1.status")"
END
}

# Containers see the programs of this machine, so an image needs only a script that starts one.
configure_machines() {
  local path
  CNI_BIN=${CNI_BIN:-/usr/lib/cni} configure_nodes
  for path in /usr "$run" "$repository" "${JAVA_HOME:-/usr}" "${NATIVE_PAXOSKV:-/usr}" \
    $(command -v etcd kube-{apiserver,controller-manager,scheduler}); do
    realpath "$path" | cut -d/ -f1,2
  done | sort -u | jq -Rn --argjson spec "$(ctr oci spec)" '$spec | del(.process.rlimits) |
    .mounts += [inputs | {destination: ., source: ., type: "bind", options: ["bind", "private"]}]' >"$conf/container.json"
  cat >>"$conf/containerd.toml" <<END
  [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
    runtime_type = "io.containerd.runc.v2"
    base_runtime_spec = "$conf/container.json"
END
}

# script_image NAME COMMAND NODE
script_image() {
  local root=$run/image/root name=${1##*/}
  mkdir -p "$root/programs"
  ln -s usr/{bin,lib,lib64} "$root/"
  printf '#!/bin/sh\nexec %s "$@"\n' "$2" >"$root/programs/${name%:*}"
  chmod +x "$root/programs/${name%:*}"
  pack_image "$1" "/programs/${name%:*}" "$3"
}

add_machine() {
  local name path
  start_node "$1"
  make_pause "$1"
  for name in $(kubeadm config images list --kubernetes-version "$version"); do
    path=$(type -P "$(basename "${name%:*}")") || path=$run/pause
    script_image "$name" "$(realpath "$path")" "$1"
  done
  script_image "$image" "$run/bin/paxoskv etcd" "$1"
}

supervise_kubelet() {
  while sleep 0.5; do
    [ -e /var/lib/kubelet.enabled ] || continue
    kubelet --config /var/lib/kubelet/config.yaml --kubeconfig /etc/kubernetes/kubelet.conf --node-ip "$1" \
      --bootstrap-kubeconfig /etc/kubernetes/bootstrap-kubelet.conf &
    echo $! >/run/kubelet.pid
    wait $! || true
    rm /run/kubelet.pid
  done
}

serve_ssh() {
  local words code
  rm -f "$run/ssh/$1".{command,status}
  mkfifo "$run/ssh/$1".{command,status}
  while :; do
    read -ra words <"$run/ssh/$1.command" || continue
    code=0
    "${words[@]}" || code=$?
    echo $code >"$run/ssh/$1.status"
  done
}

boot_machine() {
  local n
  n=$(number_of "$1")
  hostname "$1"
  mkdir -p "$run/etc/$1"/{upper,work}
  mount -t overlay overlay -o "lowerdir=/etc,upperdir=$run/etc/$1/upper,workdir=$run/etc/$1/work" /etc
  rm -f /etc/hosts /etc/resolv.conf
  printf '127.0.0.1 localhost\n10.77.0.1%s %s\n' "$n" "$1" >/etc/hosts
  touch /etc/resolv.conf
  mount_cgroups
  mount_files "$1"
  join_network "$n"
  ip route add default via "$api" # kubeadm chooses the node's address by it
  containerd --config "$conf/containerd.toml" >>/var/log/containerd.log 2>&1 &
  await 60 "containerd answers" ctr version
  supervise_kubelet "10.77.0.1$n" >>/var/log/kubelet.log 2>&1 &
  serve_ssh "10.77.0.1$n" &
  touch /run/booted
  reap_orphans
}

power_off() {
  local node
  end_namespaces network
  for node in "${nodes[@]}"; do remove_cgroups "$node"; done
  rm -f "$run"/{cgroups,controllers,network} "$run"/pid/*
}
