# The part of `cluster` that makes images from the programs of this machine.
# shellcheck shell=bash disable=SC2154 # `cluster` sets the variables

# import_image FILE NODE...
import_image() {
  local node job imports=()
  for node in "${@:2}"; do
    enter "$node" ctr -n k8s.io images import - <"$1" >/dev/null &
    imports+=($!)
  done
  for job in "${imports[@]}"; do wait "$job"; done
}

# add_libraries PROGRAM_OR_LIBRARY...
add_libraries() {
  local library
  for library in $(ldd "$@" 2>/dev/null | sed -n 's#^\s[^/]*\(/[^ ]*\) .*#\1#p' | sort -u); do
    install -D "$library" "$run/image/root$library"
  done
}

# make_image NAME PROGRAM NODE...: the image has the program as its entry point, and what is in $run/image/root.
make_image() {
  local program=/usr/bin/${2##*/}
  install -D "$2" "$run/image/root$program"
  add_libraries "$2" /bin/sh # ldd omits the loader of a program without libraries
  pack_image "$1" "$program" "${@:3}"
}

# pack_image NAME ENTRY_POINT NODE...: the image has only what is in $run/image/root.
pack_image() {
  local work=$run/image program=$2
  mkdir -m 1777 "$work/root/tmp" 2>/dev/null || chmod 1777 "$work/root/tmp"
  tar -C "$work/root" --owner=0 --group=0 -cf "$work/layer.tar" .
  cat >"$work/config.json" <<END
{"architecture": "$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')", "os": "linux",
 "config": {"Env": ["PATH=${program%/*}"], "Entrypoint": ["$program"]},
 "rootfs": {"type": "layers", "diff_ids": ["sha256:$(sha256sum <"$work/layer.tar" | cut -d' ' -f1)"]}}
END
  echo "[{\"Config\": \"config.json\", \"RepoTags\": [\"$1\"], \"Layers\": [\"layer.tar\"]}]" >"$work/manifest.json"
  tar -C "$work" -cf "$work/image.tar" manifest.json config.json layer.tar
  import_image "$work/image.tar" "${@:3}"
  rm -rf "$work"
}

make_pause() {
  gcc -Os -static -x c -o "$run/pause" - <<'END'
#include <signal.h>
#include <unistd.h>
static void end(int signal) { _exit(0); }
int main(void) { signal(SIGINT, end); signal(SIGTERM, end); signal(SIGCHLD, SIG_IGN); for (;;) pause(); }
END
  make_image localhost/pause:1 "$run/pause" "$@"
}

# Python, etcd and SeaweedFS get the names under which the scenarios would pull them.
make_images() {
  local library
  make_pause "${nodes[@]}"
  make_image localhost/coredns:1 "$(command -v coredns)" control
  make_image docker.io/chrislusf/seaweedfs:latest "$(command -v weed)" control
  install -D "$(command -v etcdctl)" "$run/image/root/usr/bin/etcdctl"
  make_image registry.k8s.io/etcd:3.7.4-0 "$(command -v etcd)" "${nodes[@]}"
  library=$(/usr/bin/python3 -c 'import sysconfig; print(sysconfig.get_path("stdlib"))')
  add_libraries "$library"/lib-dynload/*.so
  tar -C / -c "${library#/}" | tar -C "$run/image/root" -x
  make_image docker.io/library/python:3-slim /usr/bin/python3 control
}
