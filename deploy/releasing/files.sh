# shellcheck shell=sh disable=SC2154 # deploy/release sources this file, and sets the variables
# The tarballs, charts, manifests and clients of a release.

# pack DIRECTORY FILE: the modes of the files and their owners do not depend on this machine.
pack() {
  chmod -R u=rwX,go=rX "$work/$1"
  (cd "$work" && find "$1" | LC_ALL=C sort) >"$work/files"
  case $(tar --version) in
    bsdtar*) user=--uid group=--gid ;; # macOS
    *) user=--owner group=--group ;;
  esac
  COPYFILE_DISABLE=1 tar -czf "$out/$2" "$user=0" "$group=0" --numeric-owner --no-xattrs --no-recursion \
    -C "$work" -T "$work/files"
  rm -rf "${work:?}/$1"
}

sha256() {
  if command -v shasum >/dev/null && [ "$(uname -s)" != Linux ]; then shasum -a 256 "$@"; else sha256sum "$@"; fi
}

fix_times() { find "$work/$1" -exec touch -h -d 2026-01-01T00:00:00Z {} +; }

# replace DIRECTORY FILES PATTERN TEXT: in the files below the directory that match the glob. Both sides are for sed -E.
replace() {
  grep -rIlE "--include=$2" "$3" "$1" | while read -r file; do
    sed -E "s@$3@$4@g" "$file" >"$work/replaced"
    cat "$work/replaced" >"$file"
  done
}

# The sources link runbooks and other pages on the branch main. A release links those of its tag; a snapshot has none.
if [ "$version" = "$maven_version" ]; then git_ref=v$version; else git_ref=main; fi

# name_publisher PATH: the sources name the owner "paxoskv" on GitHub, who can be a stranger. This puts the publisher's
# repository of images and source code into a text file, or into those of a directory. Call it once for each file.
name_publisher() {
  replace "$1" '*' '/(blob|tree)/main/(src-docs|helm|deploy)' "/\\1/$git_ref/\\2"
  replace "$1" '*' 'https://github\.com/paxoskv(/paxoskv)?' "$source"
  replace "$1" '*' 'https://raw\.githubusercontent\.com/paxoskv/paxoskv/main/' "$source/raw/$git_ref/"
  replace "$1" '*' 'ghcr\.io/paxoskv' "$repository"
}

# Finds what name_publisher cannot change or does not get, such as compiled code and the labels of images.
require_own_names() {
  if command -v python3 >/dev/null; then
    python3 "$root/deploy/releasing/owners.py" "$out" "$repository" "$source" ||
      fail "the files above name an owner that is not yours; build all steps with the same --repository and --source"
  else
    warn "the files are not searched for the names of another owner, because python3 is missing"
  fi
}

# The pages keep their paths, which other files mention. Their links to code and manifests lead to the repository.
copy_manual() {
  cp -R "$root/README.md" "$root/src-docs" "$home"
  rm -rf "$home/src-docs/.vitepress"
  replace "$home" '*.md' ']\((\.\./)*((deploy|helm|kvstore-[a-z]+|\.[a-z]+|mvnw|pom\.xml)[/)#])' \
    "](https://github.com/paxoskv/paxoskv/blob/$git_ref/\\2"
}

# Without Kubernetes, Prometheus reads only the spec of a PrometheusRule.
copy_monitoring() {
  mkdir "$home/monitoring"
  cp -R "$root/deploy/monitoring/dashboards" "$home/monitoring"
  for rules in "$root/deploy/monitoring"/*-alerts.yaml; do
    sed -e '1,/^spec:$/d' -e 's/^  //' "$rules" >"$home/monitoring/${rules##*/}"
  done
}

# All tarballs have one layout, so that the same systemd units start them. Each has its own directory, so that one does not
# unpack over another.
create_home() {
  home=$work/$1
  mkdir -p "$home/bin"
  cp -R "$root/deploy/systemd" "$root/kvstore-node/target/licenses"/* "$home" ||
    fail "the license notices are missing; run the step compile"
  cp "$root/deploy/haproxy/paxoskv-switch-haproxy" "$home/bin"
  chmod 755 "$home/bin/paxoskv-switch-haproxy"
  copy_manual
  copy_monitoring
  name_publisher "$home"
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
  cp "$root/kvstore-node/target/paxoskv-native-image-source-jar/JAVA-NOTICES.txt" "$home" ||
    fail "the license notices of Java are missing; run the step native-compile"
  ln -s paxoskv "$home/bin/etcd"
  fix_times "paxoskv-$version-native"
  pack "paxoskv-$version-native" "paxoskv-$version-native-linux-$machine.tar.gz"
}

pack_kubernetes_files() {
  # A packaged chart is an archive of its directory.
  for chart in paxoskv-operator paxoskv-cluster paxoskv-etcd; do
    cp -R "$root/helm/$chart" "$work"
    cp "$root/LICENSE" "$work/$chart"
    name_publisher "$work/$chart"
    fix_times "$chart"
    pack "$chart" "$chart-$version.tgz"
  done
  cp "$root/deploy/jobs/undo.yaml" "$out"
  sed 's|deploy/undo|paxoskv-undo|' "$root/deploy/undo" >"$out/paxoskv-undo"
  chmod 755 "$out/paxoskv-undo"
  # The variable shows users of a mirror where to change the members' image.
  sed "s|^\( *\)- name: PAXOSKV_OPERATOR_IDENTITY\$|\1- name: PAXOSKV_OPERATOR_IMAGE\\
\1  value: ghcr.io/paxoskv/paxoskv\\
&|" "$root/deploy/install.yaml" >"$out/install.yaml"
  for name in install.yaml undo.yaml paxoskv-undo; do name_publisher "$out/$name"; done
}

pack_clients() {
  rm -f "$out"/paxoskv-client-*
  client=paxoskv-client-$maven_version
  (cd "$root/kvstore-node/clients/java/target" && cp "$client.jar" "$client-sources.jar" "$out" &&
    cp .flattened-pom.xml "$out/$client.pom") || fail "the Java client is missing; run the step compile"
  rm -f "$out"/*.whl
  # The system's pip may build with an old setuptools, which ignores pyproject.toml and creates an empty wheel.
  if python3 -m venv "$work/venv" >/dev/null 2>&1; then python=$work/venv/bin/python; else python=python3; fi
  if "$python" -m pip --version >/dev/null 2>&1; then
    # pip leaves files beside the sources.
    cp -R "$root/kvstore-node/clients/python" "$work"
    name_publisher "$work/python"
    "$python" -m pip wheel --quiet --disable-pip-version-check --no-deps --wheel-dir "$out" "$work/python" ||
      fail "pip could not build the Python client; see above"
    [ -r "$out/paxoskv-$version-py3-none-any.whl" ] ||
      fail "pip created a wheel with a wrong name; install Python's module venv, or update pip and setuptools"
  else
    warn "the Python client is left out, because python3 or pip is missing"
  fi
}

# The files may be from an earlier run, with other options.
require_publishable_files() {
  (cd "$out" && sha256 --quiet --check SHA256SUMS) || fail "the files do not match their checksums"
  [ -r "$out/paxoskv-client-$version.jar" ] || fail "the files are of a snapshot or of another version; build them again"
  grep -qF "image: $repository/paxoskv-operator:$version" "$out/install.yaml" ||
    fail "the files name another repository; build them with --repository $repository"
}
