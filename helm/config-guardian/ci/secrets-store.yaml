secret: { existingSecret: config-guardian-secrets, providerClass: config-guardian-secrets }
secretsKeys: true
