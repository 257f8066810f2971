# Three nodes with one PostgreSQL each, plus Prometheus, Alertmanager, Jaeger, Loki and Grafana.
# The dev profile adds a node that restarts when the sources change.
# The shared profile adds three stateless replicas on one PostgreSQL.
# See docs/operate/docker.md.

# Limit the log size, and add the service label that Alloy selects by.
x-logging: &logging
  driver: json-file
  options:
    labels: com.docker.compose.service
    max-size: 10m
    max-file: '3'

x-node: &node
  image: config-guardian:${CONFIG_GUARDIAN_VERSION:-local}
  # The image is built locally, so never look for its name in a registry.
  pull_policy: never
  restart: unless-stopped
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ['no-new-privileges:true']
  # A graceful shutdown takes up to 10 s.
  stop_grace_period: 15s
  logging:
    <<: *logging
  networks: [cluster, monitoring]
  healthcheck:
    test: [CMD, node, scripts/probe.mjs, /ready]
    interval: 10s
    timeout: 5s
    retries: 3
    start_period: 90s

x-node-environment: &node-environment
  CLUSTER_PEERS: node-1=node-1:7400,node-2=node-2:7400,node-3=node-3:7400
  CLUSTER_SECRET: ${CLUSTER_SECRET:?run the commands of docs/operate/docker.md}
  # Optional, so that an older .env still starts. Without it, secrets cannot be stored.
  SECRETS_KEYS: ${SECRETS_KEYS:-}
  ADMIN_EMAIL: ${ADMIN_EMAIL:-admin@example.com}
  ADMIN_PASSWORD: ${ADMIN_PASSWORD:?run the commands of docs/operate/docker.md}
  LOG_LEVEL: ${LOG_LEVEL:-info}
  REDIS_URL: redis://:${REDIS_PASSWORD:?run the commands of docs/operate/docker.md}@redis:6379/0
  REDIS_MIRROR: ${REDIS_MIRROR:-false}
  # Sample one request in ten unless the caller decides. Requests never wait for Jaeger.
  OTEL_EXPORTER_OTLP_ENDPOINT: http://jaeger:4318
  OTEL_TRACES_SAMPLER: parentbased_traceidratio
  OTEL_TRACES_SAMPLER_ARG: ${OTEL_TRACES_SAMPLER_ARG:-0.1}

x-database: &database
  image: postgres:18-alpine
  restart: unless-stopped
  stop_grace_period: 30s
  environment:
    POSTGRES_USER: config_guardian
    POSTGRES_DB: config_guardian
    POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?run the commands of docs/operate/docker.md}
    POSTGRES_INITDB_ARGS: --encoding=UTF8 --locale=C
  networks: [cluster]
  healthcheck:
    test: [CMD, pg_isready, --username=config_guardian, --dbname=config_guardian]
    interval: 5s
    timeout: 5s
    retries: 10

services:
  # Shares rate limits between the nodes. They work without it, so no service depends on it.
  redis:
    image: redis:8-alpine
    restart: unless-stopped
    read_only: true
    cap_drop: [ALL]
    security_opt: ['no-new-privileges:true']
    user: redis
    command:
      - sh
      - -c
      - exec redis-server --requirepass "$$REDIS_PASSWORD" --appendonly yes --maxmemory-policy noeviction
    environment:
      REDIS_PASSWORD: ${REDIS_PASSWORD}
    volumes: ['redis:/data']
    networks: [cluster]
    healthcheck:
      test: [CMD-SHELL, 'REDISCLI_AUTH="$$REDIS_PASSWORD" redis-cli ping | grep -q PONG']
      interval: 10s
      timeout: 5s
      retries: 3

  node-1:
    <<: *node
    # The other nodes use this image, because parallel builds of one tag can fail.
    build: .
    environment:
      <<: *node-environment
      NODE_ID: node-1
      RAFT_ADVERTISE: node-1:7400
      API_ADVERTISE: http://node-1:8080
      DATABASE_URL: postgres://config_guardian:${POSTGRES_PASSWORD}@postgres-1:5432/config_guardian
    volumes: ['node-1:/data']
    ports: ['127.0.0.1:8081:8080']
    depends_on:
      postgres-1:
        condition: service_healthy

  postgres-1:
    <<: *database
    volumes: ['postgres-1:/var/lib/postgresql']

  node-2:
    <<: *node
    environment:
      <<: *node-environment
      NODE_ID: node-2
      RAFT_ADVERTISE: node-2:7400
      API_ADVERTISE: http://node-2:8080
      DATABASE_URL: postgres://config_guardian:${POSTGRES_PASSWORD}@postgres-2:5432/config_guardian
    volumes: ['node-2:/data']
    ports: ['127.0.0.1:8082:8080']
    depends_on:
      postgres-2:
        condition: service_healthy

  postgres-2:
    <<: *database
    volumes: ['postgres-2:/var/lib/postgresql']

  node-3:
    <<: *node
    environment:
      <<: *node-environment
      NODE_ID: node-3
      RAFT_ADVERTISE: node-3:7400
      API_ADVERTISE: http://node-3:8080
      DATABASE_URL: postgres://config_guardian:${POSTGRES_PASSWORD}@postgres-3:5432/config_guardian
    volumes: ['node-3:/data']
    ports: ['127.0.0.1:8083:8080']
    depends_on:
      postgres-3:
        condition: service_healthy

  postgres-3:
    <<: *database
    volumes: ['postgres-3:/var/lib/postgresql']

  prometheus:
    image: prom/prometheus:v3.5.0
    restart: unless-stopped
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=15d
    volumes:
      - ./deploy/prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ./helm/config-guardian/rules:/etc/prometheus/rules:ro
      - prometheus:/prometheus
    ports: ['127.0.0.1:9090:9090']
    networks: [monitoring]

  alertmanager:
    image: prom/alertmanager:v0.28.1
    restart: unless-stopped
    volumes:
      - ./deploy/alertmanager.yml:/etc/alertmanager/alertmanager.yml:ro
      - alertmanager:/alertmanager
    ports: ['127.0.0.1:9093:9093']
    networks: [monitoring]

  grafana:
    image: grafana/grafana:12.1.0
    restart: unless-stopped
    environment:
      GF_SECURITY_ADMIN_PASSWORD: ${GRAFANA_PASSWORD:?run the commands of docs/operate/docker.md}
      GF_ANALYTICS_REPORTING_ENABLED: 'false'
      GF_ANALYTICS_CHECK_FOR_UPDATES: 'false'
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /var/lib/grafana/dashboards/operators.json
    volumes:
      - ./deploy/grafana:/etc/grafana/provisioning:ro
      - ./helm/config-guardian/dashboards:/var/lib/grafana/dashboards:ro
      - grafana:/var/lib/grafana
    ports: ['127.0.0.1:3000:3000']
    networks: [monitoring]
    depends_on: [prometheus, loki, jaeger]

  # Keeps traces in memory, so a restart loses them.
  jaeger:
    image: jaegertracing/jaeger:2.9.0
    restart: unless-stopped
    read_only: true
    cap_drop: [ALL]
    security_opt: ['no-new-privileges:true']
    environment:
      JAEGER_LISTEN_HOST: 0.0.0.0
    ports: ['127.0.0.1:16686:16686']
    networks: [monitoring]

  loki:
    image: grafana/loki:3.5.3
    restart: unless-stopped
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ['no-new-privileges:true']
    command: [-config.file=/etc/loki/loki.yml]
    volumes:
      - ./deploy/loki.yml:/etc/loki/loki.yml:ro
      - loki:/loki
    networks: [monitoring]

  # Runs as root, without capabilities, because Docker's log files belong to root. Group 473 owns its data directory.
  alloy:
    image: grafana/alloy:v1.10.1
    restart: unless-stopped
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ['no-new-privileges:true']
    user: '0:473'
    command: [run, --disable-reporting, --storage.path=/var/lib/alloy/data, /etc/alloy/config.alloy]
    volumes:
      - ./deploy/config.alloy:/etc/alloy/config.alloy:ro
      - /var/lib/docker/containers:/var/lib/docker/containers:ro
      - alloy:/var/lib/alloy/data
    networks: [monitoring]
    depends_on: [loki]

  # A single node that rebuilds and restarts when the sources change: docker compose --profile dev up dev.
  dev:
    image: config-guardian-dev:${CONFIG_GUARDIAN_VERSION:-local}
    profiles: [dev]
    build:
      context: .
      target: build
    command: [npm, run, dev]
    logging:
      <<: *logging
    environment:
      HOST: 0.0.0.0
      DATA_DIR: /data
      LOG_LEVEL: ${DEV_LOG_LEVEL:-debug}
      ADMIN_EMAIL: ${ADMIN_EMAIL:-admin@example.com}
      ADMIN_PASSWORD: ${ADMIN_PASSWORD:?run the commands of docs/operate/docker.md}
      DATABASE_URL: postgres://config_guardian:${POSTGRES_PASSWORD}@postgres-dev:5432/config_guardian
    volumes:
      - ./apps:/app/apps:ro
      - ./libs:/app/libs:ro
      - ./migrations:/app/migrations:ro
      - dev:/data
    ports: ['127.0.0.1:8080:8080']
    stop_grace_period: 15s
    networks: [cluster]
    depends_on:
      postgres-dev:
        condition: service_healthy

  postgres-dev:
    <<: *database
    profiles: [dev]
    volumes: ['postgres-dev:/var/lib/postgresql']

  # Stateless replicas that keep their log in a shared PostgreSQL: docker compose --profile shared up balancer.
  replica:
    <<: *node
    image: config-guardian-replica:${CONFIG_GUARDIAN_VERSION:-local}
    build: .
    profiles: [shared]
    deploy:
      replicas: 3
    tmpfs: [/tmp, '/data:uid=1000,gid=1000,mode=0700']
    environment:
      CONSENSUS: database
      DATABASE_URL: postgres://config_guardian:${POSTGRES_PASSWORD}@postgres-shared:5432/config_guardian
      JWT_SECRETS: compose:${CLUSTER_SECRET}
      SECRETS_KEYS: ${SECRETS_KEYS:-}
      ADMIN_EMAIL: ${ADMIN_EMAIL:-admin@example.com}
      ADMIN_PASSWORD: ${ADMIN_PASSWORD}
      LOG_LEVEL: ${LOG_LEVEL:-info}
      TRUST_PROXY: 'true'
    depends_on:
      postgres-shared:
        condition: service_healthy

  # A single server for evaluation. Production needs a synchronous standby.
  postgres-shared:
    <<: *database
    profiles: [shared]
    volumes: ['postgres-shared:/var/lib/postgresql']

  balancer:
    image: haproxy:3.2-alpine
    profiles: [shared]
    restart: unless-stopped
    read_only: true
    cap_drop: [ALL]
    security_opt: ['no-new-privileges:true']
    volumes: ['./deploy/haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro']
    ports: ['127.0.0.1:8084:8080']
    networks: [cluster]
    # Passes only once a request through the balancer reaches a ready replica.
    healthcheck:
      test: [CMD, wget, -q, -O, /dev/null, 'http://127.0.0.1:8080/ready']
      interval: 5s
      timeout: 5s
      retries: 3
      start_period: 30s
    depends_on:
      replica:
        condition: service_healthy

networks:
  cluster:
  monitoring:

volumes:
  dev:
  postgres-dev:
  postgres-shared:
  loki:
  alloy:
  node-1:
  node-2:
  node-3:
  postgres-1:
  postgres-2:
  postgres-3:
  redis:
  prometheus:
  alertmanager:
  grafana:
