# shellcheck shell=bash
# Installs the tools of .ci/run, from Debian or into target/.

# Installs a Debian package if its command is missing. Arguments: the command and the package.
install_package() {
  local apt=(apt-get)
  [ "$EUID" = 0 ] || apt=(sudo --non-interactive apt-get)
  command -v "$1" >/dev/null || { "${apt[@]}" update && "${apt[@]}" install --yes --no-install-recommends "$2"; } >/dev/null
}

install_linters() {
  install_package shellcheck shellcheck
  python3 -m venv target/linters
  target/linters/bin/pip install --quiet --disable-pip-version-check --requirement .ci/requirements.txt
  install_actionlint
  cp .ci/package.json target/linters/
  npm install --prefix target/linters --ignore-scripts --no-audit --no-fund --loglevel error >/dev/null
}

# The tests run the Python client under gevent, eventlet and gunicorn.
install_python_runtimes() {
  export TEST_PYTHON=$PWD/target/linters/bin/python
  [ -x target/linters/bin/pip ] || python3 -m venv target/linters
  target/linters/bin/pip install --quiet --disable-pip-version-check --no-compile \
    --requirement kvstore-node/src/test/resources/clients/requirements.txt
}

install_actionlint() {
  PATH=$PATH:$PWD/target/actionlint/bin
  command -v actionlint >/dev/null ||
    micromamba create --yes --quiet --prefix "$PWD/target/actionlint" --channel conda-forge actionlint=1.7.12
}

# Debian's and conda-forge's etcd 3.4 is too old.
build_etcd() (
  mkdir -p target/etcd && cd target/etcd && echo "module tools" >go.mod &&
    go get go.etcd.io/etcd/server/v3@v3.7.4 go.etcd.io/etcd/etcdctl/v3@v3.7.4 go.etcd.io/etcd/etcdutl/v3@v3.7.4 &&
    go build -o bin/etcd go.etcd.io/etcd/server/v3 &&
    go build -o bin/etcdutl go.etcd.io/etcd/etcdutl/v3 &&
    go build -o bin/etcdctl go.etcd.io/etcd/etcdctl/v3
)

install_etcd() {
  PATH=$PATH:$PWD/target/etcd/bin
  { command -v etcd && command -v etcdctl && command -v etcdutl; } >/dev/null || build_etcd 2>target/etcd.log ||
    { cat target/etcd.log >&2 && return 1; }
}

install_patroni() {
  PATH=$PATH:$PWD/target/postgresql/bin:$PWD/target/patroni/bin
  command -v initdb >/dev/null ||
    micromamba create --yes --quiet --prefix "$PWD/target/postgresql" --channel conda-forge postgresql || return
  # Patroni needs all programs of this PostgreSQL, also where the PATH has links to only some of them.
  PATH=$PATH:$(dirname "$(realpath "$(command -v initdb)")")
  command -v pg_controldata >/dev/null || return
  command -v patroni >/dev/null || {
    python3 -m venv target/patroni &&
      target/patroni/bin/pip install --quiet --disable-pip-version-check 'patroni[etcd3]' psycopg2-binary
  }
}

# For deploy/releasing/check-kernels. Ubuntu has Debian's keys in a package that it does not install by default.
install_emulator() {
  local PATH=$PATH:/usr/sbin
  install_package qemu-system-x86_64 qemu-system-x86 && install_package mkfs.ext4 e2fsprogs &&
    install_package mkfs.xfs xfsprogs && install_package openssl openssl &&
    { [ -r /usr/share/keyrings/debian-archive-keyring.gpg ] || install_package debian-archive-keyring debian-archive-keyring; }
}

# For kvstore-operator/src/e2e. Debian starts containerd as a service, which the nodes do not use.
install_kubelets() {
  PATH=$PATH:/usr/sbin:$PWD/target/kubelets/tools/bin
  install_etcd
  local pair
  for pair in containerd:containerd runc:runc podman:podman debootstrap:debootstrap busybox:busybox-static iptables:iptables \
    conntrack:conntrack nft:nftables ip:iproute2 gcc:build-essential mkfs.xfs:xfsprogs jq:jq curl:curl openssl:openssl \
    /usr/lib/cni/bridge:containernetworking-plugins; do
    install_package "${pair%:*}" "${pair#*:}"
  done
  hash kube-apiserver kubelet kubeadm kubectl helm coredns weed 2>/dev/null ||
    micromamba create --yes --quiet --prefix "$PWD/target/kubelets/tools" --channel conda-forge \
      kubernetes-{server,node,client}=1.34.3 kubernetes-helm coredns seaweedfs
}

# The workflow sets REQUIRE_TOOLS, so that it does not pass without these tests.
skip() {
  echo "$1 are skipped: $2 cannot be installed" >&2
  [ -z "${REQUIRE_TOOLS:-}" ] || exit 1
}

# The tests of the full tier are skipped if their tool is missing.
install_tools_of_full_tier() {
  PATH=$PATH:$PWD/target/seaweedfs/bin:$PWD/target/kubernetes/bin:$PWD/target/vault/bin
  command -v weed >/dev/null ||
    micromamba create --yes --quiet --prefix "$PWD/target/seaweedfs" --channel conda-forge seaweedfs ||
    skip "tests with an S3 server" "weed (SeaweedFS)"
  command -v "${KUBE_APISERVER:-kube-apiserver}" >/dev/null ||
    micromamba create --yes --quiet --prefix "$PWD/target/kubernetes" --channel conda-forge kubernetes-server=1.34.3 ||
    skip "tests with the API server of Kubernetes" kube-apiserver
  install_etcd || skip "tests with etcd and etcdctl" etcd
  install_package nft nftables || skip "tests of network faults" nftables
  install_package nginx nginx || skip "tests behind nginx" nginx
  install_package haproxy haproxy || skip "tests behind HAProxy" haproxy
  install_package /usr/sbin/sshd openssh-server || skip "tests of the guide to the cut-over" sshd
  install_patroni || skip "tests with Patroni" "Patroni or PostgreSQL"
  command -v vault >/dev/null ||
    micromamba create --yes --quiet --prefix "$PWD/target/vault" --channel conda-forge vault=2.0.1 ||
    skip "tests with Vault" vault
  { install_package gcc build-essential && install_package spin spin; } || skip "checks of the models" Spin
  install_package bsdtar libarchive-tools || skip "tests with the tar of macOS" bsdtar
  install_package zsh zsh || skip "tests of the completion in zsh" zsh
  install_package fish fish || skip "tests of the completion in fish" fish
  install_package pytest python3-pytest || skip "tests of the example for pytest" pytest
}

install_browser() {
  { install_package chromium chromium && install_package chromedriver chromium-driver; } || skip "tests of the web console" Chromium
}
