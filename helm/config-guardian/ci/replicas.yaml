secret: { existingSecret: config-guardian-secrets }
secretsKeys: true
replicas:
  {
    enabled: true,
    min: 3,
    max: 8,
    targetCpuPercent: 60,
    resources: { requests: { cpu: '1', memory: 1Gi }, limits: { memory: 2Gi } },
  }
serviceMonitor: { enabled: true }
prometheusRule: { enabled: true }
