secret: { existingSecret: config-guardian-secrets }
tls: { existingSecret: config-guardian-tls }
raftTls: { existingSecret: config-guardian-raft-tls }
replicas: { enabled: true }
serviceMonitor: { enabled: true }
ingress:
  enabled: true
  className: nginx
  host: config.example.com
  tlsSecret: config-example-com
  annotations: { nginx.ingress.kubernetes.io/backend-protocol: HTTPS }
config:
  {
    TRUST_PROXY: '10.0.0.0/8',
    REQUIRE_HTTPS: 'true',
    OTEL_EXPORTER_OTLP_ENDPOINT: 'https://otlp.example.com',
    PROMETHEUS_URL: 'https://prometheus.example.com',
  }
otlpHeaders: true
prometheusToken: true
outboundProxy: true
oidcClientSecret: true
secretsKeys: true
