# Keeps the agent's --fallback file in the Secret shop-fallback with the External Secrets Operator. See
# docs/guides/kubernetes.md.
apiVersion: external-secrets.io/v1
kind: SecretStore
metadata:
  name: shop-fallback
spec:
  provider:
    webhook:
      url: 'http://config-guardian.config:8080/v1/read?keys={{ .remoteRef.key }}'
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
  name: shop-fallback
spec:
  refreshInterval: 1m
  secretStoreRef:
    kind: SecretStore
    name: shop-fallback
  target:
    name: shop-fallback
    # Keep the Secret if a read finds nothing.
    deletionPolicy: Retain
  data:
    - secretKey: configs.json
      remoteRef:
        # The same as the agent's --keys.
        key: env
