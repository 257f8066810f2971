global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files:
  - /etc/prometheus/rules/*.yaml
alerting:
  alertmanagers:
    - static_configs:
        - targets: ['alertmanager:9093']
scrape_configs:
  # The rules identify a cluster by the namespace and service labels. On Kubernetes, the Prometheus operator sets them.
  - job_name: config-guardian
    static_configs:
      - targets: ['node-1:8080', 'node-2:8080', 'node-3:8080']
        labels:
          namespace: compose
          service: config-guardian
    # The replicas started by --profile shared form a separate cluster.
    dns_sd_configs:
      - names: [replica]
        type: A
        port: 8080
    relabel_configs:
      - source_labels: [__meta_dns_name]
        regex: replica
        target_label: namespace
        replacement: compose
      - source_labels: [__meta_dns_name]
        regex: replica
        target_label: service
        replacement: config-guardian-shared
