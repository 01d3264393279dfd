# shellcheck shell=bash
# Selects and runs the tests of a part of the full tier, for .ci/run. The table is .ci/parts.

# Prints a line "PART MODULE CLASS" for each test class.
test_classes() {
  find kvstore-* -name target -prune -o -path '*/src/test/java/*' \( -name '*Test.java' -o -name '*IT.java' \) -print |
    awk 'NR == FNR { if (NF && !/^#/) { part[++parts] = $1; pattern[parts] = $2 } next }
      { sub(/\.java$/, ""); for (i = 1; $0 !~ pattern[i]; i++); sub("/src/test/java/", " "); print part[i], $0 }' .ci/parts -
}

# Argument: optionally, the build that a part must test: jvm or native.
part_names() {
  {
    test_classes | awk -v build="${1:-}" 'build != "native" || /IT$/ { print $1 }'
    printf '%s\n' comparison client-libraries
    [ "${1:-}" = jvm ] || echo etcd-suites # most of its tests allow too little time to start a JVM
    [ "${1:-}" = jvm ] || echo kernels     # it needs a release with the native files
    [ "${1:-}" = jvm ] || printf '%s\n' kubeadm kubelets{,-addons,-faults,-takeover,-upgrades} # many JVMs overload two cores
  } | sort -u
}

# Parts share one build, because each new package also needs new AOT caches.
build_for_parts() {
  local stamp=kvstore-node/target/built-for-parts
  if [ ! -e "$stamp" ] || [ -n "$(find pom.xml kvstore-* \( -name target -o -name __pycache__ \) -prune -o \
    \( -name pom.xml -o -path '*/src/main/*' -o -path '*/src/test/java/*' \) -newer "$stamp" -print)" ]; then
    maven -DskipTests package
    touch "$stamp"
  fi
}

compare_behavior() {
  kvstore-node/src/bench/compare-behavior --subject "${NATIVE_PAXOSKV:-.}" "$@"
}

# Argument: a part. Prints what it lacks, if it cannot run.
missing_for_part() {
  local build=jvm
  [ -z "${NATIVE_PAXOSKV:-}" ] || build=native
  if [ "$1" = kernels ]; then
    [ -n "${RELEASE_FILES:-}" ] || echo "has no files of deploy/release --native (see RELEASE_FILES)"
  elif ! part_names "$build" | grep -x "$1" >/dev/null; then
    echo "has no test of the $build build (see NATIVE_PAXOSKV)"
  fi
}

run_part() {
  local day=$(($(date +%s) / 86400))
  case $1 in
    comparison) install_package ip iproute2 && compare_behavior --seeds "${day}00-${day}99" firewall ;;
    client-libraries) kvstore-node/src/bench/client-libraries ;;
    etcd-suites) install_package ip iproute2 && kvstore-node/src/bench/etcd-suites --jobs 2 ;;
    kernels) install_emulator && deploy/releasing/check-kernels "$RELEASE_FILES" ;;
    kubelets*) kvstore-operator/src/e2e/check "$1" ;;
    kubeadm) move_kubeadm ;;
    *) run_test_classes "$1" ;;
  esac
}

# The directory stays after a failure, because it has the logs.
move_kubeadm() {
  local directory
  directory=$(mktemp --directory /var/tmp/paxoskv-kubeadm.XXXX)
  install_kubelets &&
    KUBE_RUN=$directory/run kvstore-operator/src/e2e/namespaces/kubeadm-move init follow move restart upgrade mistake undo &&
    rm -rf --one-file-system "$directory"
}

run_test_classes() {
  local classes units integration modules options=()
  classes=$(test_classes | grep "^$1 .*${NATIVE_PAXOSKV:+IT}$")
  units=$(awk '/Test$/ { print $3 }' <<<"$classes" | paste -s -d, -)
  integration=$(awk '/IT$/ { print $3 }' <<<"$classes" | paste -s -d, -)
  modules=$(awk '{ print $2 }' <<<"$classes" | sort -u | paste -s -d, -)
  case $1 in
    rest) options=(-Pone-compiler -Dtest.forks=1) ;; # Quarkus tests share an index file
    load) options=(-Dintegration.forks=1) ;;         # each of them uses all cores
    node | operator) options=(-Pone-compiler) ;;
  esac
  touch target/part-started
  rm -f kvstore-*/target/failsafe-reports/failsafe-summary.xml # else an earlier failure fails a part without such tests
  maven verify -Pfull,edit -Dquarkus.build.skip -Dexec.skip -Dtest.timeout=2700 \
    --projects "$modules" ${options[@]+"${options[@]}"} \
    -Dtest="${units:-NoTest}" -Dsurefire.failIfNoSpecifiedTests=false \
    -Dit.test="${integration:-NoIT}" -Dfailsafe.failIfNoSpecifiedTests=false && report_skipped_tests
}

# A test skips itself if its tool does not start, or if the git history lacks a release.
report_skipped_tests() {
  local skipped
  skipped=$(find kvstore-* -path '*-reports/TEST-*.xml' -newer target/part-started \
    -exec grep -h -o -E '(Assumption failed|Skipped faults of)[^"<]*' {} + | sort -u) || true
  [ -z "$skipped" ] || printf 'Tests were skipped:\n%s\n' "$skipped" >&2
  [ -z "$skipped" ] || [ -z "${REQUIRE_TOOLS:-}" ]
}
