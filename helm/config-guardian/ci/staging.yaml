imagePullSecrets: [{ name: registry }]
secret: { existingSecret: config-guardian-secrets }
secretsKeys: true
serviceMonitor: { enabled: true, labels: { release: prometheus } }
prometheusRule: { enabled: true, labels: { release: prometheus } }
dashboards: { enabled: true }
