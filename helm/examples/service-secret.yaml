# Syncs a config to a Kubernetes Secret with the External Secrets Operator. Each field of the config checkout becomes a
# key of the Secret shop-checkout. See docs/guides/kubernetes.md.
apiVersion: external-secrets.io/v1
kind: SecretStore
metadata:
  name: config-guardian
spec:
  provider:
    webhook:
      url: 'http://config-guardian.config:8080/v1/read/{{ .remoteRef.key }}?raw=true'
      headers:
        # A key file usually ends with a newline, which is not allowed in a header.
        X-API-Key: '{{ index .project "api-key" | trim }}'
      # Use the whole response body.
      result: {}
      secrets:
        - name: project
          secretRef:
            name: shop-api-key
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: shop-checkout
spec:
  refreshInterval: 1m
  secretStoreRef:
    kind: SecretStore
    name: config-guardian
  target:
    name: shop-checkout
    # Keep the Secret if the config is deleted.
    deletionPolicy: Retain
  dataFrom:
    - extract:
        key: checkout
