members: { count: 1, initial: 1 }
database: { mode: embedded }
secret:
  {
    clusterSecret: only-for-development,
    adminPassword: only-for-development,
    secretsKeys: 'dev:only-for-development-never-in-production',
  }
secretsKeys: true
config: { LOG_LEVEL: debug }
podDisruptionBudget: { enabled: false }
networkPolicy: { enabled: false }
storage: { size: 1Gi }
