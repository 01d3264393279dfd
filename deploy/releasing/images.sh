# shellcheck shell=sh disable=SC2154 # deploy/release sources this file, and sets the variables
# Builds and pushes the images of a release.

# jib GOAL [OPTION...]: for both programs.
jib() {
  goal=$1
  shift
  for module in node operator; do
    mvn -f deploy/images/pom.xml "com.google.cloud.tools:jib-maven-plugin:3.5.2:$goal" "-P$module" "$@" \
      "-Dsource.url=$source" "-Dtag=$version" "-Drepository=$repository" ${base:+"-Dbase=$base"}
  done
}

build_with_engine() {
  "$root/deploy/images/build" --no-compile --engine "$engine" --repository "$repository" --tag "$version" "$@"
}

# save IMAGE START_OF_FILE_NAME
save() {
  rm -f "$out/$2-image-$machine.tar" # podman does not overwrite it
  "$engine" save -o "$out/$2-image-$machine.tar" "$repository/$1"
}

build_images() {
  for arch in $architectures; do
    # Only Jib knows bases such as tar://FILE.
    if [ -n "$engine" ] && [ "$arch" = "$machine" ] && [ "$base" = "${base#*://}" ]; then
      build_with_engine ${base:+--base "$base"}
      for name in paxoskv paxoskv-operator; do save "$name:$version" "$name-$version"; done
    else
      warn "the images for $arch get no AOT cache; that needs docker or podman on $arch, and a base that it can find"
      jib buildTar "-Dplatform=$arch"
      for name in paxoskv paxoskv-operator; do
        mv "$root/deploy/images/target/$name-$arch.tar" "$out/$name-$version-image-$arch.tar"
      done
    fi
  done
}

build_native_images() {
  build_with_engine --native --etcd
  save "paxoskv:$version-native" "paxoskv-$version-native"
  save "etcd:$version-native" "paxoskv-$version-native-etcd"
}

# push_files IMAGE START_OF_FILE_NAME ARCHITECTURES: pushes each file as IMAGE-ARCH, and their list as IMAGE.
push_files() {
  image=$repository/$1
  files=$out/$2-image
  wanted=$3
  set --
  for arch in $wanted; do
    loaded=$("$engine" load -i "$files-$arch.tar") || fail "$engine could not load $files-$arch.tar"
    # Otherwise, an older image with this name would be pushed.
    case $loaded in *"${image#docker.io/}"*) ;; *) fail "$files-$arch.tar does not contain $image" ;; esac
    "$engine" tag "$image" "$image-$arch"
    "$engine" rmi "$image" >/dev/null # the list needs this name
    "$engine" push "$image-$arch" || fail "$engine could not push $image-$arch; see above"
    set -- "$@" "$image-$arch"
  done
  case $("$engine" --version) in
    podman*) "$engine" manifest create "$image" "$@" && "$engine" manifest push --rm "$image" "docker://$image" ;;
    *) "$engine" buildx imagetools create --tag "$image" "$@" ;;
  esac || fail "$engine could not push $image; see above"
}

push_images() {
  if [ -z "$engine" ]; then
    selected images || fail "pushing the files of an earlier run needs docker or podman"
    case $architectures in
      *" "*) jib build ;;
      *) jib build "-Dplatform=$architectures" ;;
    esac
    return
  fi
  for name in paxoskv paxoskv-operator; do push_files "$name:$version" "$name-$version" "$architectures"; done
  [ -n "$native" ] || return 0
  # Another machine may have added the files of its architecture.
  built=
  for arch in amd64 arm64; do
    [ ! -r "$out/paxoskv-$version-native-image-$arch.tar" ] || built="$built $arch"
  done
  push_files "paxoskv:$version-native" "paxoskv-$version-native" "${built:-$machine}"
  push_files "etcd:$version-native" "paxoskv-$version-native-etcd" "${built:-$machine}"
}
