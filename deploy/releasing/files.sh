# shellcheck shell=sh disable=SC2154 # deploy/release sources this file, and sets the variables
# The tarballs, charts, manifests and clients of a release.

# pack DIRECTORY FILE: the modes of the files and their owners do not depend on this machine.
pack() {
  chmod -R u=rwX,go=rX "$work/$1"
  tar -C "$work" --sort=name --owner=0 --group=0 --numeric-owner -czf "$out/$2" "$1"
  rm -rf "${work:?}/$1"
}

fix_times() { find "$work/$1" -exec touch -h -d 2026-01-01T00:00:00Z {} +; }

# All tarballs have one layout, so that the same systemd units start them. Each has its own directory, so that one does not
# unpack over another.
create_home() {
  home=$work/$1
  mkdir -p "$home/bin"
  cp -R "$root/deploy/systemd" "$root/LICENSE" "$home"
}

copy_program() {
  create_home "$1"
  (cd "$root/kvstore-node/target/quarkus-app" && cp -R app lib quarkus quarkus-run.jar "$home") ||
    fail "the program is missing; run the step compile"
  cp "$root/kvstore-node/src/main/jib/opt/paxoskv/bin/paxoskv" "$home/bin"
  chmod 755 "$home/bin/paxoskv"
  fix_times "$1"
}

pack_program() {
  copy_program "paxoskv-$version"
  pack "paxoskv-$version" "paxoskv-$version.tar.gz"
  cp "$root/kvstore-node/target/bom.json" "$out/paxoskv-$version.cdx.json"
  cp "$root/kvstore-operator/target/bom.json" "$out/paxoskv-operator-$version.cdx.json"
}

# A cache fits one build of Java, so the tarball contains both. No jar may change its time after the training.
pack_bundle() {
  if [ "$(uname -s)" != Linux ]; then
    warn "the tarball with Java and the AOT cache is left out, because this machine does not run Linux"
    return
  fi
  copy_program "paxoskv-$version-jre"
  "$root/deploy/images/make-runtime" "$home/java"
  JAVA_HOME=$home/java "$root/kvstore-node/src/main/docker/aot-cache" "$home"
  # The options name this directory. The launcher derives them from a list of relative paths instead.
  for cache in "$home/aot/node" "$home/aot/client"; do
    sed -n 's/^-cp "\(.*\)"$/\1/p' "$cache.options" | tr : '\n' | sed "s|^.*/paxoskv-$version-jre/||" >"$cache.jars"
    sed -i -e '/^-cp /d' -e '/-XX:AOTCache=/d' "$cache.options"
  done
  pack "paxoskv-$version-jre" "paxoskv-$version-linux-$machine.tar.gz"
}

pack_executable() {
  create_home "paxoskv-$version-native"
  cp "$root/kvstore-node/target/paxoskv" "$home/bin" || fail "the executable is missing; run the step native-compile"
  ln -s paxoskv "$home/bin/etcd"
  fix_times "paxoskv-$version-native"
  pack "paxoskv-$version-native" "paxoskv-$version-native-linux-$machine.tar.gz"
}

with_repository() { sed "s|$published/|$repository/|g" "$1"; }

pack_kubernetes_files() {
  # A packaged chart is an archive of its directory.
  for chart in paxoskv-operator paxoskv-cluster; do
    cp -R "$root/helm/$chart" "$work"
    (cd "$root/helm" && grep -rlF "$published/" "$chart") | while read -r file; do
      with_repository "$root/helm/$file" >"$work/$file"
    done
    fix_times "$chart"
    pack "$chart" "$chart-$version.tgz"
  done
  with_repository "$root/deploy/jobs/undo.yaml" >"$out/undo.yaml"
  sed 's|deploy/undo|paxoskv-undo|' "$root/deploy/undo" >"$out/paxoskv-undo"
  chmod 755 "$out/paxoskv-undo"
  # Without this variable, the operator takes the members' image from the default repository.
  with_repository "$root/deploy/install.yaml" | sed "s|^\( *\)- name: PAXOSKV_OPERATOR_IDENTITY\$|\1- name: PAXOSKV_OPERATOR_IMAGE\\
\1  value: $repository/paxoskv\\
&|" >"$out/install.yaml"
}

pack_clients() {
  rm -f "$out"/paxoskv-client-*
  client=paxoskv-client-$maven_version
  (cd "$root/kvstore-node/clients/java/target" && cp "$client.jar" "$client-sources.jar" "$out" &&
    cp .flattened-pom.xml "$out/$client.pom") || fail "the Java client is missing; run the step compile"
  if python3 -m pip --version >/dev/null 2>&1; then
    # pip leaves files beside the sources.
    cp -R "$root/kvstore-node/clients/python" "$work"
    python3 -m pip wheel --quiet --disable-pip-version-check --no-deps --wheel-dir "$out" "$work/python" ||
      fail "pip could not build the Python client; see above"
  else
    warn "the Python client is left out, because python3 or pip is missing"
  fi
}

# The files may be from an earlier run, with other options.
require_publishable_files() {
  (cd "$out" && sha256sum --quiet --check SHA256SUMS) || fail "the files do not match their checksums"
  [ -r "$out/paxoskv-client-$version.jar" ] || fail "the files are of a snapshot or of another version; build them again"
  grep -qF "image: $repository/paxoskv-operator:$version" "$out/install.yaml" ||
    fail "the files name another repository; build them with --repository $repository"
}
