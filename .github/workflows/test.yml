name: Test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    # Each change runs .ci/run. The nightly and manual runs share the long round among eight jobs.
    strategy:
      fail-fast: false
      matrix:
        shard: ${{ fromJSON(contains('push pull_request', github.event_name) && '["ci"]' || '["1","2","3","4","5","6","7","8"]') }}
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    # The tests compare against Debian 12's Redis 7.0, mount small file systems and create network namespaces.
    container:
      image: debian:12
      options: --privileged --init
    steps:
      - name: Install the build tools
        run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates git make procps
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # The upgrade tests build released commits.
      - run: git config --global --add safe.directory "$PWD"
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - name: Delegate the container's cgroup to the tests' Kubernetes and Docker
        working-directory: /sys/fs/cgroup
        run: |
          mkdir job
          pids=$(cat cgroup.procs)
          for pid in $pids; do [ ! -d "/proc/$pid" ] || echo "$pid" > job/cgroup.procs; done
          sed -E 's/\w+/+&/g' cgroup.controllers > cgroup.subtree_control
          echo "VEDETTE_CGROUP=$PWD" >> "$GITHUB_ENV"
      - run: .ci/run
        if: matrix.shard == 'ci'
      # Hosted runners have too little memory for large-quorum and the full sync, and no Redis source for redis-suite.
      - run: make test-long SHARD=${{ matrix.shard }}/8 SKIP='large-quorum stability/full-sync redis-suite' VEDETTE_RUN_ALL=1
        if: matrix.shard != 'ci'
      - name: Keep the reports
        if: failure() || matrix.shard != 'ci'
        uses: actions/upload-artifact@v7
        with:
          name: test-reports-${{ matrix.shard }}
          path: |
            target/test-long/
            **/target/*-reports/
            **/target/operator-actions/

  library:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    defaults:
      run:
        shell: bash
    steps:
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@v7
      # The last version becomes the default.
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: |
            17
            25
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - name: Run the scenarios that depend on the OS
        run: >-
          mvn -B -ntp install -Dquick -pl embedding/junit5 -am -Dtest=none -Dit.test=PlatformScenarios
          -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false
      - name: Run the manual's example on JDK 17, which must find JDK 25
        working-directory: examples/junit/jedis
        run: JAVA_HOME="${JAVA_HOME_17_X64:-$JAVA_HOME_17_ARM64}" mvn -B -ntp test
