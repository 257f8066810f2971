# See README.md for guidance. values.schema.json validates these values.
# For a parent chart whose dependency has `condition: config-guardian.enabled`.
enabled: true
image:
  repository: config-guardian
  tag: '' # defaults to the chart's appVersion
  digest: '' # sha256:...; takes precedence over the tag
  pullPolicy: IfNotPresent
imagePullSecrets: []
fullnameOverride: ''

# Voting nodes. The first `initial` pods form the cluster, and any others join it. Never change `initial` after
# installation.
members:
  count: 3
  initial: 3
  # New node IDs for pods that lost their volume, such as { config-guardian-1: config-guardian-1b }.
  renamed: {}
  # Confirms that nodes were removed from the cluster, so that count may be lower than initial.
  scaledDown: false
# Allows an upgrade to replace pods while one is not ready: the number of one Helm revision, or true for all.
skipReadinessCheck: false
# Replaces the voters' pods after a change, one at a time and only while all others are ready. It needs a Role.
updater:
  # If unset, the updater is enabled only in a release that already has it.
  # enabled: true
  resources:
    requests: { cpu: 10m, memory: 64Mi }
    limits: { memory: 128Mi }
# Start the pods without their nodes, to run recover or restore.
maintenance: false
clusterDomain: cluster.local

# Non-voting read replicas, autoscaled by CPU between min and max.
replicas:
  enabled: false
  min: 2
  max: 6
  # Average CPU use, as a percentage of the request below.
  targetCpuPercent: 70
  resources:
    requests: { cpu: 250m, memory: 512Mi }
    limits: { memory: 1Gi }
  service: { type: ClusterIP, annotations: {} }

# mode is one of:
# - sidecar: a PostgreSQL container in each pod
# - embedded: PostgreSQL inside the node's container
# - external: your own database for each node
# - shared: your own highly available PostgreSQL for all nodes, which then run as a Deployment without volumes
# members.initial, members.renamed, replicas, storage and raftTls do not apply to shared.
database:
  mode: sidecar
  sidecar:
    image: postgres:18-alpine
    resources:
      requests: { cpu: 100m, memory: 256Mi }
      limits: { memory: 512Mi }
    storage: { size: 10Gi, storageClass: '' }
  external:
    # A Secret that maps each pod name, such as config-guardian-0, to the URL of its database.
    existingSecret: ''

secret:
  # The name of your own Secret. README.md lists the required keys.
  existingSecret: ''
  # The SecretProviderClass that creates existingSecret, if you use the Secrets Store CSI driver.
  providerClass: ''
  # Without existingSecret, the chart creates a Secret from these values.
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
  prometheusToken: ''
  outboundProxy: ''
# Use the Secret's jwt-secrets key instead of deriving a key from the cluster secret. Always on with a shared database.
jwtSecrets: false
# Use the Secret's password-peppers and security-notices-url keys (docs/admin/users-and-roles.md).
passwordPeppers: false
securityNotices: false
# Use the Secret's oidc-client-secret key (docs/admin/sso.md; set the other OIDC_* variables under config), and its
# secrets-keys key, which is required to store secrets (docs/guides/secrets.md).
oidcClientSecret: false
secretsKeys: false
# Use the Secret's otlp-headers key as OTEL_EXPORTER_OTLP_HEADERS, to authenticate to the telemetry collector.
otlpHeaders: false
# Use the Secret's prometheus-token key as PROMETHEUS_TOKEN, for the checks of rollouts. Set PROMETHEUS_URL under config.
prometheusToken: false
# Use the Secret's outbound-proxy key as OUTBOUND_PROXY (docs/operate/proxies.md). Set NO_PROXY under config.
outboundProxy: false

# Any non-secret variable from docs/reference/configuration.md.
config:
  LOG_LEVEL: info

# HTTPS for the API: a Secret with tls.crt, tls.key and, for the ServiceMonitor, ca.crt (cert-manager's format).
tls:
  existingSecret: ''

# Mutual TLS between nodes: a Secret with tls.crt, tls.key and ca.crt (cert-manager's format).
raftTls:
  existingSecret: ''

# A Secret with a redis-url key enables shared rate limits. mirror also copies configs to Redis.
redis: { existingSecret: '', mirror: false }

storage: { size: 10Gi, storageClass: '' }
# Node.js caps its heap at half the memory limit plus 48 MiB, and uses up to 200 MiB more
# (docs/reference/performance.md). Raise the limit for database.mode embedded, where PostgreSQL shares it.
resources:
  requests: { cpu: 250m, memory: 512Mi }
  limits: { memory: 1Gi }
terminationGracePeriodSeconds: 30
# Delay before a node shuts down or is removed, so that load balancers can stop sending traffic.
drainSeconds: 5
# Raise these timeouts on slow machines. startup also applies to the PostgreSQL sidecar, and readiness to the updater.
probes:
  startup: { timeoutSeconds: 5 }
  liveness: { timeoutSeconds: 5 }
  readiness: { timeoutSeconds: 3 }
# The pod of helm test, which waits this long for the Services and all voters to be ready.
test:
  timeoutSeconds: 60
  resources:
    requests: { cpu: 10m, memory: 64Mi }
    limits: { memory: 128Mi }
# Additions to the node container and its pod, in Kubernetes' format.
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
# The nodes' service account. The name defaults to that of the StatefulSet.
serviceAccount: { create: true, name: '', annotations: {} }
podAnnotations: {}
# The next five values also apply to the updater and the test.
podLabels: {}
# Set a field to null to remove it.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
priorityClassName: ''
nodeSelector: {}
tolerations: []
# hard requires a separate machine for each node; soft prefers one.
antiAffinity: soft
topologySpreadConstraints: []

service:
  type: ClusterIP
  port: 8080
  annotations: {}
# The Ingress requires config.TRUST_PROXY, and tlsSecret or externalTls.
ingress:
  enabled: false
  className: ''
  host: ''
  # Paths to expose. / stands for all except /metrics.
  paths: [/]
  tlsSecret: ''
  # Set instead of tlsSecret if the controller, or a load balancer in front of it, has the certificate.
  externalTls: false
  annotations: {}
podDisruptionBudget:
  enabled: true
networkPolicy:
  enabled: true
  # NetworkPolicy peers that may call the API. Empty allows the whole cluster.
  clients: []
  # Prometheus's namespace. Needed if clients is set.
  monitoringNamespace: ''
serviceMonitor:
  enabled: false
  interval: 15s
  labels: {}
  # How Prometheus verifies the API certificate. Defaults to ca.crt and the client Service's name.
  tlsConfig: {}
prometheusRule:
  enabled: false
  labels: {}
  # Prefix for docs/runbook.md in each alert's runbook_url.
  runbookBaseUrl: ''
dashboards:
  enabled: false
  labels: { grafana_dashboard: '1' }
