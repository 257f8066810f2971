# release-please maintains a pull request with the next version and a changelog built from commit subjects. Merging it
# runs all tests, publishes the image with its SBOM and provenance, deploys to staging, and deploys to production after
# approval. See CONTRIBUTING.md for the one-time setup.
name: release
on:
  push:
    branches: [main]
permissions:
  contents: read
env:
  HELM_VERSION: v4.2.0
jobs:
  test:
    uses: ./.github/workflows/ci.yml
  version:
    needs: test
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
      # release-please creates labels for its pull request.
      issues: write
      pull-requests: write
    outputs:
      released: ${{ steps.release.outputs.release_created }}
      version: ${{ steps.release.outputs.version }}
      tag: ${{ steps.release.outputs.tag_name }}
    steps:
      - uses: googleapis/release-please-action@v4
        id: release
        with:
          # A pull request opened with GITHUB_TOKEN would not trigger CI.
          token: ${{ secrets.RELEASE_TOKEN || github.token }}
          config-file: .github/release-please-config.json
          manifest-file: .github/release-please-manifest.json
      # Generated files also contain the version, and the pull request's tests check that they are up to date.
      - if: steps.release.outputs.pr
        uses: actions/checkout@v4
        with:
          ref: ${{ fromJSON(steps.release.outputs.pr).headBranchName }}
          token: ${{ secrets.RELEASE_TOKEN || github.token }}
      - if: steps.release.outputs.pr
        uses: actions/setup-node@v4
        with:
          node-version: '26'
          cache: npm
      - if: steps.release.outputs.pr
        uses: azure/setup-helm@v4
        with:
          version: ${{ env.HELM_VERSION }}
      - if: steps.release.outputs.pr
        run: |
          npm ci
          npm run generate -- openapi
          npm run generate -- helm
          git config user.name 'github-actions[bot]'
          git config user.email '41898282+github-actions[bot]@users.noreply.github.com'
          git diff --quiet || git commit --all --message 'chore: write the version into all files that have it'
          git push
  image:
    needs: version
    if: needs.version.outputs.released == 'true'
    runs-on: ubuntu-latest
    timeout-minutes: 70
    permissions:
      contents: write
      packages: write
    outputs:
      digest: ${{ steps.push.outputs.digest }}
    steps:
      - uses: actions/checkout@v4
        with:
          ref: ${{ needs.version.outputs.tag }}
      - uses: docker/setup-qemu-action@v3
      - uses: docker/setup-buildx-action@v3
      - uses: docker/login-action@v3
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ secrets.GITHUB_TOKEN }}
      - uses: docker/metadata-action@v5
        id: meta
        with:
          images: ghcr.io/${{ github.repository }}
          tags: |
            type=semver,pattern={{version}},value=${{ needs.version.outputs.version }}
            type=semver,pattern={{major}}.{{minor}},value=${{ needs.version.outputs.version }}
      # The SBOM records the digests of the base images.
      - id: base
        run: |
          for name in NODE_IMAGE MICROMAMBA_IMAGE BUSYBOX_IMAGE; do
            image=$(sed -n "s/^ARG $name=//p" Dockerfile)
            echo "$name=$image@$(docker buildx imagetools inspect "$image" --format '{{json .Manifest.Digest}}' | tr -d '"')"
          done >> "$GITHUB_OUTPUT"
      - uses: docker/build-push-action@v6
        id: push
        with:
          context: .
          platforms: linux/amd64,linux/arm64
          push: true
          build-args: |
            NODE_IMAGE=${{ steps.base.outputs.NODE_IMAGE }}
            MICROMAMBA_IMAGE=${{ steps.base.outputs.MICROMAMBA_IMAGE }}
          tags: ${{ steps.meta.outputs.tags }}
          labels: ${{ steps.meta.outputs.labels }}
          sbom: true
          provenance: mode=max
          cache-from: type=gha
          cache-to: type=gha,mode=max
      - uses: actions/setup-node@v4
        with:
          node-version: '26'
          cache: npm
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - uses: azure/setup-helm@v4
        with:
          version: ${{ env.HELM_VERSION }}
      - name: Attach the packages, the SBOM and the chart to the release
        env:
          GH_TOKEN: ${{ secrets.GITHUB_TOKEN }}
          TAG: ${{ needs.version.outputs.tag }}
          VERSION: ${{ needs.version.outputs.version }}
        run: |
          npm sbom --omit=dev --package-lock-only --sbom-format=cyclonedx > sbom.cdx.json
          npm ci --no-audit --no-fund
          # Drop the version, so that the name is the same in every release.
          npm pack && mv "config-guardian-$VERSION.tgz" config-guardian.tgz
          cp dist/downloads/*.tgz dist/downloads/*.whl .
          tar -xzf config-guardian-java.tgz && mvn --batch-mode --quiet --file config-guardian-java package
          helm package helm/config-guardian --version "$VERSION" --app-version "$VERSION"
          # helm package uses the same file name as npm pack.
          mv "config-guardian-$VERSION.tgz" "config-guardian-chart-$VERSION.tgz"
          gh release upload "$TAG" sbom.cdx.json config-guardian.tgz config-guardian-client.tgz config-guardian-nestjs.tgz config-guardian-openfeature.tgz config-guardian-cli.tgz config-guardian-go.tgz config-guardian-java.tgz "config-guardian-java/target/config-guardian-$VERSION.jar" "config_guardian-$VERSION+node-py3-none-any.whl" "config-guardian-chart-$VERSION.tgz"
      - name: Build the standalone and the portable cg
        uses: docker/build-push-action@v6
        with:
          context: .
          target: archives
          platforms: linux/amd64,linux/arm64
          outputs: type=local,dest=dist/standalone,platform-split=false
          build-args: NODE_IMAGE=${{ steps.base.outputs.NODE_IMAGE }}
          provenance: false
          cache-from: type=gha
      - name: Test them on both architectures and attach them to the release
        env:
          GH_TOKEN: ${{ secrets.GITHUB_TOKEN }}
          TAG: ${{ needs.version.outputs.tag }}
          VERSION: ${{ needs.version.outputs.version }}
        run: |
          cd dist/standalone
          for platform in amd64 arm64; do
            docker run --rm --platform "linux/$platform" -v "$PWD:/made:ro" debian:stable-slim sh -ec \
              "tar -xzf /made/cg-linux-${platform/amd64/x64}.tar.gz -C /usr/local/bin cg && cg --version" | grep -Fx "$VERSION"
            docker run --rm --platform "linux/$platform" -v "$PWD:/made:ro" alpine sh -ec \
              "tar -xzf /made/cg-portable-linux-${platform/amd64/x64}.tar.gz -C / && /cg/sh -c '/cg/cg --version'" | grep -Fx "$VERSION"
          done
          gh release upload "$TAG" cg-linux-x64.tar.gz cg-linux-x64.tar.gz.sha256 cg-linux-arm64.tar.gz cg-linux-arm64.tar.gz.sha256
          gh release upload "$TAG" cg-portable-linux-x64.tar.gz cg-portable-linux-x64.tar.gz.sha256 cg-portable-linux-arm64.tar.gz cg-portable-linux-arm64.tar.gz.sha256
      - uses: docker/metadata-action@v5
        id: agent-meta
        with:
          images: ghcr.io/${{ github.repository }}-agent
          tags: |
            type=semver,pattern={{version}},value=${{ needs.version.outputs.version }}
            type=semver,pattern={{major}}.{{minor}},value=${{ needs.version.outputs.version }}
      - name: Push the agent image
        uses: docker/build-push-action@v6
        with:
          context: .
          target: agent
          platforms: linux/amd64,linux/arm64
          push: true
          build-args: |
            NODE_IMAGE=${{ steps.base.outputs.NODE_IMAGE }}
            BUSYBOX_IMAGE=${{ steps.base.outputs.BUSYBOX_IMAGE }}
          tags: ${{ steps.agent-meta.outputs.tags }}
          labels: ${{ steps.agent-meta.outputs.labels }}
          sbom: true
          provenance: mode=max
          cache-from: type=gha
  staging:
    needs: [version, image]
    runs-on: ubuntu-latest
    timeout-minutes: 30
    environment: staging
    concurrency: staging
    steps:
      - uses: actions/checkout@v4
        with:
          ref: ${{ needs.version.outputs.tag }}
      - uses: azure/setup-helm@v4
        with:
          version: ${{ env.HELM_VERSION }}
      - name: Upgrade, one node at a time, and wait until all are ready
        env:
          KUBECONFIG_TEXT: ${{ secrets.KUBECONFIG }}
          DIGEST: ${{ needs.image.outputs.digest }}
        run: .github/deploy.sh staging "ghcr.io/${{ github.repository }}" "$DIGEST"
  production:
    needs: [version, image, staging]
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # The environment's protection rules list the required reviewers.
    environment: production
    concurrency: production
    permissions:
      contents: read
      actions: read
    steps:
      - name: Check that the production environment requires approval
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          rules=$(gh api "repos/$GITHUB_REPOSITORY/environments/production" --jq '[.protection_rules[].type]')
          echo "protection rules of production: $rules"
          [[ "$rules" == *required_reviewers* ]]
      - uses: actions/checkout@v4
        with:
          ref: ${{ needs.version.outputs.tag }}
      - uses: azure/setup-helm@v4
        with:
          version: ${{ env.HELM_VERSION }}
      - name: Upgrade, one node at a time, and wait until all are ready
        env:
          KUBECONFIG_TEXT: ${{ secrets.KUBECONFIG }}
          DIGEST: ${{ needs.image.outputs.digest }}
        run: .github/deploy.sh production "ghcr.io/${{ github.repository }}" "$DIGEST"
