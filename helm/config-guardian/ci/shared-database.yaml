database: { mode: shared }
secret: { existingSecret: config-guardian-secrets }
secretsKeys: true
antiAffinity: hard
serviceMonitor: { enabled: true }
prometheusRule: { enabled: true }
