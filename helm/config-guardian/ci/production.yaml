image:
  repository: registry.example.com/config-guardian
  digest: sha256:0000000000000000000000000000000000000000000000000000000000000000
imagePullSecrets: [{ name: registry }]
secret: { existingSecret: config-guardian-secrets }
secretsKeys: true
jwtSecrets: true
passwordPeppers: true
config: { LOG_LEVEL: info, TRUST_PROXY: 'true', REQUIRE_HTTPS: 'true', RATE_LIMIT_ADMIN: 600, AUTH_RULES: strict }
redis: { existingSecret: config-guardian-redis, mirror: true }
antiAffinity: hard
topologySpreadConstraints:
  - maxSkew: 1
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: ScheduleAnyway
    labelSelector: { matchLabels: { app.kubernetes.io/name: config-guardian } }
storage: { size: 20Gi, storageClass: fast }
ingress:
  enabled: true
  className: nginx
  host: config.example.com
  # Expose only the API. /docs does not mask passwords.
  paths: [/v1, /problems]
  tlsSecret: config-example-com
  # Reject plain HTTP instead of redirecting, so that clients notice when they send credentials unencrypted.
  annotations: { nginx.ingress.kubernetes.io/ssl-redirect: 'false' }
networkPolicy:
  enabled: true
  clients: [{ namespaceSelector: { matchLabels: { config-guardian: client } } }]
  monitoringNamespace: monitoring
serviceMonitor: { enabled: true }
prometheusRule: { enabled: true, runbookBaseUrl: 'https://git.example.com/config-guardian/blob/main/' }
dashboards: { enabled: true }
