# values.schema.json holds what each takes; README.md explains the choices.
image:
  repository: config-guardian
  tag: '' # the appVersion of the chart
  digest: '' # sha256:..., which wins over the tag
  pullPolicy: IfNotPresent
imagePullSecrets: []
fullnameOverride: ''

# Members. The first `initial` form the cluster, once; pods beyond them join it. Do not change `initial` after the first installation.
members:
  count: 3
  initial: 3
  # Pods whose volume was lost, each with the new NODE_ID under which it joins: { config-guardian-1: config-guardian-1b }
  renamed: {}
# true: all pods run without their nodes, for npm run recover and restore (README.md).
maintenance: false
clusterDomain: cluster.local

# Read replicas: learners, which answer everything and have no vote. As many as their CPU asks for, from min to max; README.md tells
# what becomes of one that is scaled away.
replicas:
  enabled: false
  min: 2
  max: 6
  # Of the CPU that a node requests below, in the mean of all.
  targetCpuPercent: 70
  resources:
    requests: { cpu: 250m, memory: 512Mi }
    limits: { memory: 1Gi }
  service: { type: ClusterIP, annotations: {} }

# embedded: PostgreSQL inside the node; sidecar: beside it in the pod; external: one database for each member, in a Secret of yours.
# shared: a highly available PostgreSQL of yours for all, which keeps their log too: members are a Deployment without volumes
# (docs/operate/topologies.md). `members.initial`, `members.renamed`, `replicas`, `storage` and `raftTls` are for the other three.
database:
  mode: sidecar
  sidecar:
    image: postgres:18-alpine
    resources:
      requests: { cpu: 100m, memory: 256Mi }
      limits: { memory: 512Mi }
    storage: { size: 10Gi, storageClass: '' }
  external:
    # A key for each pod, such as config-guardian-0, with the URL of its own database.
    existingSecret: ''

secret:
  # A Secret with the keys cluster-secret, admin-password and, for the sidecar, postgres-password; with jwt-secrets, password-peppers,
  # security-notices-url, oidc-client-secret, secrets-keys and otlp-headers when jwtSecrets, passwordPeppers, securityNotices,
  # oidcClientSecret, secretsKeys and otlpHeaders are true. For a shared database: database-url, admin-password and jwt-secrets, and
  # no cluster-secret.
  existingSecret: ''
  # A SecretProviderClass of the Secrets Store CSI driver that makes existingSecret; README.md has one.
  providerClass: ''
  # Without existingSecret the chart makes it of these.
  clusterSecret: ''
  adminPassword: ''
  postgresPassword: ''
  databaseUrl: ''
  jwtSecrets: ''
  passwordPeppers: ''
  securityNoticesUrl: ''
  oidcClientSecret: ''
  secretsKeys: ''
  otlpHeaders: ''
# Whether the Secret has jwt-secrets; without it they are derived from the cluster secret. For a shared database it always has.
jwtSecrets: false
# Whether it has password-peppers (docs/admin/users-and-roles.md#limits-on-failed-logins) and security-notices-url (docs/admin/users-and-roles.md#notices-to-users).
passwordPeppers: false
securityNotices: false
# Whether it has oidc-client-secret (docs/admin/sso.md; the other OIDC_* are in config) and secrets-keys, without which configs can
# have no secrets (docs/guides/secrets.md).
oidcClientSecret: false
secretsKeys: false
# Whether it has otlp-headers: OTEL_EXPORTER_OTLP_HEADERS, the credential for the receiver of telemetry.
otlpHeaders: false

# Any variable of docs/reference/configuration.md that is no secret.
config:
  LOG_LEVEL: info

# HTTPS of the API: a Secret with tls.crt, tls.key and, for the ServiceMonitor, ca.crt, as cert-manager makes it.
tls:
  existingSecret: ''

# Mutual TLS between the members: a Secret with tls.crt, tls.key and ca.crt, as cert-manager makes it.
raftTls:
  existingSecret: ''

# A Secret with redis-url: the members share their limits through that Redis; mirror: and copy the configs to it.
redis: { existingSecret: '', mirror: false }

storage: { size: 10Gi, storageClass: '' }
# Node takes half of the memory limit and 48 MiB for its heap, and up to 200 MiB beside it (docs/reference/performance.md). With
# database.mode embedded, PostgreSQL is within the same limit: raise it.
resources:
  requests: { cpu: 250m, memory: 512Mi }
  limits: { memory: 1Gi }
terminationGracePeriodSeconds: 30
# Before a member is told to stop: so long clients may still be sent to it.
drainSeconds: 5
podAnnotations: {}
nodeSelector: {}
tolerations: []
# hard: no two members on one machine; soft: rather not.
antiAffinity: soft
topologySpreadConstraints: []

service:
  type: ClusterIP
  port: 8080
  annotations: {}
ingress:
  enabled: false
  className: ''
  host: ''
  # What is to be reached from outside; /metrics and /docs need not be.
  paths: [/]
  tlsSecret: ''
  annotations: {}
podDisruptionBudget:
  enabled: true
networkPolicy:
  enabled: true
  # Who may call the API: peers of a NetworkPolicy; empty for everybody in the cluster.
  clients: []
  # The namespace of Prometheus, when clients are restricted.
  monitoringNamespace: ''
serviceMonitor:
  enabled: false
  interval: 15s
  labels: {}
  # With tls: how Prometheus checks the certificate; by default against its ca.crt, as the name of the client service.
  tlsConfig: {}
prometheusRule:
  enabled: false
  labels: {}
  # Put before docs/runbook.md in runbook_url.
  runbookBaseUrl: ''
dashboards:
  enabled: false
  labels: { grafana_dashboard: '1' }
