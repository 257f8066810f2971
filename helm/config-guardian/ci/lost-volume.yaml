members: { renamed: { config-guardian-1: config-guardian-1b } }
secret: { existingSecret: config-guardian-secrets }
secretsKeys: true
