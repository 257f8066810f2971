#!/usr/bin/env bash
# Usage: .github/deploy.sh ENVIRONMENT REPOSITORY DIGEST. Performs a rolling upgrade of the environment's cluster to the
# image, and rolls back on failure. KUBECONFIG_TEXT holds the kubeconfig.
set -euo pipefail
# Image names must be lowercase, but the repository owner may not be.
environment=$1 repository=${2,,} digest=$3

umask 077
KUBECONFIG=$(mktemp)
export KUBECONFIG
trap 'rm -f "$KUBECONFIG"' EXIT
printf '%s' "${KUBECONFIG_TEXT:?must hold the kubeconfig of the target cluster}" >"$KUBECONFIG"

helm upgrade --install config-guardian helm/config-guardian \
  --namespace "config-guardian-$environment" --create-namespace \
  --values "helm/config-guardian/ci/$environment.yaml" \
  --set "image.repository=$repository" --set "image.digest=$digest" \
  --wait --rollback-on-failure --timeout 25m
