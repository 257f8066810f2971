# Creates the Secret config-guardian-secrets from Vault with the Secrets Store CSI driver. Set secret.providerClass to
# this class. See helm/config-guardian/README.md.
apiVersion: secrets-store.csi.x-k8s.io/v1
kind: SecretProviderClass
metadata:
  name: config-guardian-secrets
  namespace: config
spec:
  provider: vault
  parameters:
    vaultAddress: https://vault.example.com:8200
    # A Vault Kubernetes auth role, bound to the service account config-guardian in this namespace.
    roleName: config-guardian
    objects: |
      - objectName: cluster-secret
        secretPath: secret/data/config-guardian
        secretKey: cluster-secret
      - objectName: admin-password
        secretPath: secret/data/config-guardian
        secretKey: admin-password
      - objectName: postgres-password
        secretPath: secret/data/config-guardian
        secretKey: postgres-password
      - objectName: jwt-secrets
        secretPath: secret/data/config-guardian
        secretKey: jwt-secrets
      - objectName: password-peppers
        secretPath: secret/data/config-guardian
        secretKey: password-peppers
      - objectName: secrets-keys
        secretPath: secret/data/config-guardian
        secretKey: secrets-keys
  secretObjects:
    - secretName: config-guardian-secrets
      type: Opaque
      data:
        - objectName: cluster-secret
          key: cluster-secret
        - objectName: admin-password
          key: admin-password
        - objectName: postgres-password
          key: postgres-password
        - objectName: jwt-secrets
          key: jwt-secrets
        - objectName: password-peppers
          key: password-peppers
        - objectName: secrets-keys
          key: secrets-keys
