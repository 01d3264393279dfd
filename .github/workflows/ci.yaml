# The logic is in .ci/run and .ci/release. This file gives them machines, tools and logins.
name: CI

on:
  pull_request:
  push:
    branches: [main]
    tags: ["v*"]

permissions:
  contents: read

env:
  REPOSITORY: ghcr.io/${{ github.repository_owner }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: mamba-org/setup-micromamba@v2
      - run: .ci/run

  build:
    if: github.ref_type == 'tag'
    strategy:
      matrix:
        # The native executable needs at least the glibc of these machines.
        include:
          - arch: amd64
            runner: ubuntu-22.04
          - arch: arm64
            runner: ubuntu-22.04-arm
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: graalvm/setup-graalvm@v1
        with:
          distribution: graalvm-community
          java-version: "25"
          set-java-home: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      - uses: azure/setup-helm@v4
      - run: sudo apt-get update && sudo apt-get install --yes busybox-static python3-venv zlib1g-dev
      - run: .ci/release build "$GITHUB_REF_NAME" "$REPOSITORY" ${{ matrix.arch }}
      - uses: actions/upload-artifact@v5
        with:
          name: ${{ matrix.arch }}
          path: target/release
          if-no-files-found: error
          retention-days: 7

  publish:
    needs: [test, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v6
        with:
          path: target/built
      - uses: azure/setup-helm@v4
      - name: Log in and publish
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          .ci/release publish "$GITHUB_REF_NAME" "$REPOSITORY"
