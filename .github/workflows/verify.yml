name: verify

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  verify:
    runs-on: ubuntu-24.04
    container: maven:3.10-eclipse-temurin-25
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      # GitHub sets CI=true, which would select the full tier. That needs root and other programs.
      - run: env -u CI mvn -B -ntp verify -Pmedium-tests
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v4
        with:
          name: reports-linux
          path: "**/target/*-reports/"

  test:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2025, macos-15]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - run: mvn -B -ntp test
        env:
          CI: "false"
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v4
        with:
          name: reports-${{ matrix.os }}
          path: "**/target/*-reports/"

  lint:
    runs-on: ubuntu-24.04
    container: maven:3.10-eclipse-temurin-25
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: apt-get update -qq && apt-get install -y -qq --no-install-recommends shellcheck libatomic1
      # With CI=true, the compiler runs NullAway.
      - run: mvn -B -ntp -Plint test-compile
      - run: .ci/lint/run

  databases:
    runs-on: ubuntu-24.04
    # The tests start their own servers.
    container: maven:3.10-eclipse-temurin-25
    timeout-minutes: 30
    steps:
      - run: |
          apt-get update -qq
          DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends \
            ca-certificates git procps postgresql mariadb-server-core mariadb-client-core
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: >-
          env -u CI mvn -B -ntp test -pl backends/engine-jdbc -am
          -Dtest='PostgreSql*Test,MariaDb*Test' -Dsurefire.failIfNoSpecifiedTests=false
      - name: Fail unless both databases were tested
        run: |
          cd backends/engine-jdbc/target/surefire-reports
          ls TEST-*.PostgreSql*.xml TEST-*.MariaDb*.xml
          if grep -l '<skipped' TEST-*.xml; then exit 1; fi
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v4
        with:
          name: reports-databases
          path: "**/target/*-reports/"
