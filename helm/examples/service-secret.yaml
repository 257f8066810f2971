# External Secrets Operator: a config as a Secret of Kubernetes, for services that take their settings from one. Each member of
# the config checkout becomes a key of the Secret shop-checkout. docs/clients/agent.md explains it.
apiVersion: external-secrets.io/v1
kind: SecretStore
metadata:
  name: config-guardian
spec:
  provider:
    webhook:
      url: 'http://config-guardian.config:8080/v1/read/{{ .remoteRef.key }}?raw=true'
      headers:
        X-API-Key: '{{ index .project "api-key" }}'
      # The whole answer.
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
    # What the service runs with stays when somebody deletes the config.
    deletionPolicy: Retain
  dataFrom:
    - extract:
        key: checkout
