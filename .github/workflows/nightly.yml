name: nightly
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: nightly-${{ github.ref }}
  cancel-in-progress: false
jobs:
  part:
    runs-on: ubuntu-latest
    timeout-minutes: 130
    strategy:
      fail-fast: false
      matrix:
        part:
          [
            simulators,
            fleets,
            clusters,
            upgrades,
            restarts,
            cases,
            slow,
            nightly,
            model,
            frozen,
            drills,
            days-1,
            days-2,
            days-3,
            days-4,
            day-mutants,
            real-days,
            formats,
            interop,
            languages,
            services,
            spring,
            generated,
            kubernetes,
          ]
    steps:
      - uses: actions/checkout@v4
        with:
          # The rolling upgrade tests build earlier releases from the history.
          fetch-depth: 0
      - uses: actions/setup-node@v4
        with:
          node-version: '26'
          cache: npm
      - uses: actions/setup-python@v5
        with:
          python-version: '3.15'
      - uses: actions/setup-go@v5
        with:
          go-version: stable
          cache-dependency-path: libs/go/go.mod
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      # .ci/install and the interop tests get Helm, Consul and other tools from conda-forge.
      - uses: mamba-org/setup-micromamba@v2
      - if: matrix.part == 'kubernetes'
        name: Allow the user namespaces that bubblewrap needs
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/install deploy && npm ci --no-audit --no-fund && npm run test:nightly -- ${{ matrix.part }}
