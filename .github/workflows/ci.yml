# Runs for each pull request. On main, the release workflow calls it.
name: ci
on:
  pull_request:
  workflow_call:
permissions:
  contents: read
concurrency:
  group: ci-${{ github.event_name == 'pull_request' && github.ref || github.sha }}
  cancel-in-progress: true
jobs:
  gate:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
        with:
          # Installing from a git URL needs a full clone.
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
      # .ci/install gets Helm and other test tools from conda-forge.
      - uses: mamba-org/setup-micromamba@v2
      - run: .ci/run
  cluster:
    runs-on: ubuntu-latest
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v4
        with:
          # The rolling upgrade tests build earlier releases from the history.
          fetch-depth: 0
      - uses: actions/setup-node@v4
        with:
          node-version: '26'
          cache: npm
      - uses: mamba-org/setup-micromamba@v2
      - run: .ci/install && npm ci --no-audit --no-fund && npm run test:cluster:short
  image:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: docker/setup-buildx-action@v3
      - uses: docker/build-push-action@v6
        with:
          context: .
          load: true
          tags: config-guardian:ci
          cache-from: type=gha
          cache-to: type=gha,mode=max
      - name: Check that the container becomes healthy, read-only and unprivileged
        run: |
          docker run --detach --name node --read-only --tmpfs /tmp --cap-drop ALL config-guardian:ci
          for _ in $(seq 60); do
            [ "$(docker inspect --format '{{.State.Health.Status}}' node)" = healthy ] && exit 0
            sleep 2
          done
          docker logs node
          exit 1
      - uses: docker/build-push-action@v6
        with:
          context: .
          target: agent
          load: true
          tags: config-guardian-agent:ci
      - name: Check that a copy of the agent image's /cg runs on Alpine
        run: |
          install -d -m 0777 "$RUNNER_TEMP/cg"
          docker run --rm --read-only --cap-drop ALL -v "$RUNNER_TEMP/cg:/copy" config-guardian-agent:ci cp -R /cg/. /copy
          docker run --rm --read-only --cap-drop ALL --user 4242 -v "$RUNNER_TEMP/cg:/cg:ro" alpine /cg/cg --version
  kubelet:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: '26'
          cache: npm
      - uses: azure/setup-helm@v4
        with:
          version: v4.2.0
      - uses: docker/setup-buildx-action@v3
      - uses: docker/build-push-action@v6
        with:
          context: .
          load: true
          tags: config-guardian:ci
          cache-from: type=gha
      - uses: docker/build-push-action@v6
        with:
          context: .
          target: agent
          load: true
          tags: config-guardian-agent:ci
          cache-from: type=gha
      - uses: helm/kind-action@v1
        with:
          cluster_name: tests
      - name: Run the chart and the agent examples on kind
        env:
          KUBECONFIG: ${{ runner.temp }}/kubeconfig
          KUBELET_IMAGE: config-guardian:ci
          KUBELET_AGENT_IMAGE: config-guardian-agent:ci
        run: |
          kind export kubeconfig --name tests --kubeconfig "$KUBECONFIG"
          docker build --tag config-guardian-shop:test test/kubelet/shop
          kind load docker-image --name tests "$KUBELET_IMAGE" "$KUBELET_AGENT_IMAGE" config-guardian-shop:test
          npm ci --no-audit --no-fund
          npm run test:kubelet
  audit:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: '26'
      - run: npm audit --omit=dev --audit-level=high
