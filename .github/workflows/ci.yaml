# The logic is in the scripts of .ci. This file gives them machines, tools and logins.
# Each change runs the job "test". The other jobs run nightly, on request and for a tag. Only a tag is published.
name: CI

on:
  pull_request:
  push:
    branches: [main]
    tags: ["v*"]
  schedule:
    - cron: "23 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash # with pipefail

env:
  REPOSITORY: ghcr.io/${{ github.repository_owner }}
  REQUIRE_TOOLS: "yes"

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          fetch-depth: 0 # after a failed seed, the comparison may build a release
      - uses: ./.github/actions/prepare
      - run: .ci/run

  # After "test", which fills Maven's cache for all others.
  plan:
    needs: test
    if: github.ref_type == 'tag' || github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      jvm: ${{ steps.parts.outputs.jvm }}
      native: ${{ steps.parts.outputs.native }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: parts
        run: |
          .ci/run --parts jvm | jq -Rnr '"jvm=\([inputs])"' >>"$GITHUB_OUTPUT"
          .ci/run --parts native | jq -Rnr '"native=\([inputs])"' >>"$GITHUB_OUTPUT"

  full:
    needs: plan
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.plan.outputs.jvm) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          fetch-depth: 0 # the upgrade tests build two releases from the history
      - uses: ./.github/actions/prepare
      - run: .ci/as-root .ci/run --part ${{ matrix.part }}

  build:
    needs: plan
    strategy:
      fail-fast: false
      matrix:
        include:
          - arch: amd64
            runner: ubuntu-24.04
          - arch: arm64
            runner: ubuntu-24.04-arm
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # Without a cache, which other jobs could have changed.
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
          check-latest: true # a tarball contains this Java
      - uses: actions/setup-python@v6
        with:
          python-version: "3.15"
      - uses: azure/setup-helm@v5
      - name: Install the newest packages for the native image
        run: sudo apt-get update && sudo apt-get install --yes busybox-static ca-certificates libc6 zlib1g
      - run: .ci/release build "$TAG" "$REPOSITORY" ${{ matrix.arch }}
        env:
          TAG: ${{ github.ref_type == 'tag' && github.ref_name || 'trial' }}
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.arch }}
          path: target/release
          if-no-files-found: error
          retention-days: ${{ github.ref_type == 'tag' && 7 || 1 }}

  native:
    needs: [plan, build]
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.plan.outputs.native) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: ./.github/actions/prepare
      - uses: actions/download-artifact@v8
        with:
          name: amd64
          path: ${{ runner.temp }}/release
      - name: Unpack the executable that would be published
        run: |
          sudo mkdir /srv/native
          sudo tar -C /srv/native --strip-components=1 -xzf "$RUNNER_TEMP"/release/*-native-linux-amd64.tar.gz
      - run: >-
          .ci/as-root env NATIVE_PAXOSKV=/srv/native/bin/paxoskv RELEASE_FILES="$RUNNER_TEMP/release"
          .ci/run --part ${{ matrix.part }}

  # The scans need no other job, so that a failed test does not hide a vulnerability.
  scan:
    if: github.ref_type == 'tag' || github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      - uses: actions/setup-node@v6
        with:
          node-version: "26"
      - uses: mamba-org/setup-micromamba@v3
      - run: ./mvnw --batch-mode --no-transfer-progress -Dsbom -Dmaven.test.skip=true package
      - run: .ci/scan product
      - run: .ci/scan tools
        if: ${{ !cancelled() && github.ref_type != 'tag' }} # a release contains none of them

  publish:
    needs: [test, plan, full, build, native, scan]
    if: github.ref_type == 'tag' && github.event_name == 'push'
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          path: target/built
      - uses: azure/setup-helm@v5
      - name: Log in and publish
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          .ci/release publish "$GITHUB_REF_NAME" "$REPOSITORY"
