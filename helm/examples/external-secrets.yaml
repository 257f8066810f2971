# Syncs the Secret config-guardian-secrets from a vault with the External Secrets Operator.
# See helm/config-guardian/README.md.
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: config-guardian-secrets
  namespace: config
spec:
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: vault
  target:
    name: config-guardian-secrets
    creationPolicy: Owner
    # Keep the Secret if a value disappears from the vault, so that nodes can still restart.
    deletionPolicy: Retain
  data:
    - secretKey: cluster-secret
      remoteRef: { key: config-guardian, property: cluster-secret }
    - secretKey: admin-password
      remoteRef: { key: config-guardian, property: admin-password }
    - secretKey: postgres-password
      remoteRef: { key: config-guardian, property: postgres-password }
    - secretKey: jwt-secrets
      remoteRef: { key: config-guardian, property: jwt-secrets }
    - secretKey: password-peppers
      remoteRef: { key: config-guardian, property: password-peppers }
    - secretKey: secrets-keys
      remoteRef: { key: config-guardian, property: secrets-keys }
