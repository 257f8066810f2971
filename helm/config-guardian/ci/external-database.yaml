database: { mode: external, external: { existingSecret: config-guardian-databases } }
secret: { existingSecret: config-guardian-secrets }
secretsKeys: true
