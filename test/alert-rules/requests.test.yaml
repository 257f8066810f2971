# Run with promtool. npm test -- test/alert-rules does so if it is installed (apt-get install prometheus).
rule_files:
  - ../../helm/config-guardian/rules/records.yaml
  - ../../helm/config-guardian/rules/alerts.yaml
evaluation_interval: 1m
tests:
  - name: 'fires for a high error rate, excluding probes and streams'
    interval: 1m
    input_series:
      - series: 'config_guardian_http_request_duration_seconds_count{job="config-guardian",namespace="prod",service="cg",instance="a",method="GET",route="/v1/read/:key",status="200"}'
        values: '0+95x30'
      - series: 'config_guardian_http_request_duration_seconds_count{job="config-guardian",namespace="prod",service="cg",instance="b",method="GET",route="/v1/read/:key",status="503"}'
        values: '0+5x30'
      - series: 'config_guardian_http_request_duration_seconds_count{job="config-guardian",namespace="prod",service="cg",instance="b",method="GET",route="/ready",status="503"}'
        values: '0+900x30'
      - series: 'config_guardian_http_request_duration_seconds_count{job="config-guardian",namespace="prod",service="cg",instance="b",method="GET",route="/v1/watch",status="503"}'
        values: '0+900x30'
    alert_rule_test:
      - eval_time: 4m
        alertname: ConfigGuardianErrors
      - eval_time: 15m
        alertname: ConfigGuardianErrors
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, severity: critical }
            exp_annotations:
              summary: '5% of requests to prod/cg are failing.'
              description: 'This counts all 5xx responses, including 503, except for probes and streams.'
              runbook_url: docs/runbook.md#configguardianerrors
  - name: 'ignores errors when there is almost no traffic'
    interval: 1m
    input_series:
      - series: 'config_guardian_http_request_duration_seconds_count{job="config-guardian",namespace="prod",service="cg",instance="a",method="GET",route="none",status="503"}'
        values: '0+1x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: ConfigGuardianErrors
  - name: 'fires for event loop lag'
    interval: 1m
    input_series:
      - series: 'nodejs_eventloop_lag_p99_seconds{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0.5x20'
      - series: 'nodejs_eventloop_lag_p99_seconds{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '0.02x20'
      - series: 'nodejs_eventloop_lag_p99_seconds{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '0.02x20'
    alert_rule_test:
      - eval_time: 4m
        alertname: ConfigGuardianEventLoopLags
      - eval_time: 6m
        alertname: ConfigGuardianEventLoopLags
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, job: config-guardian, instance: a, severity: warning }
            exp_annotations:
              summary: 'p99 event loop lag on a is 500ms.'
              description: 'Requests and heartbeats are delayed. A lag near ELECTION_MS triggers elections.'
              runbook_url: docs/runbook.md#configguardianeventlooplags
  - name: 'fires when file descriptors run low'
    interval: 1m
    input_series:
      - series: 'process_open_fds{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '900x20'
      - series: 'process_open_fds{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '50x20'
      - series: 'process_open_fds{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '50x20'
      - series: 'process_max_fds{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '1000x20'
      - series: 'process_max_fds{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '1000x20'
      - series: 'process_max_fds{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '1000x20'
    alert_rule_test:
      - eval_time: 6m
        alertname: ConfigGuardianFilesRunOut
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, instance: a, job: config-guardian, severity: warning }
            exp_annotations:
              summary: 'a is using 90% of its file descriptors.'
              description: 'At the limit, it cannot accept connections from clients or peers.'
              runbook_url: docs/runbook.md#configguardianfilesrunout
  - name: 'fires for repeatedly rejected peers, with the reason'
    interval: 1m
    input_series:
      - series: 'config_guardian_peer_refused_connections_total{job="config-guardian",namespace="prod",service="cg",instance="a",reason="secret"}'
        values: '0+1x30'
      - series: 'config_guardian_peer_refused_connections_total{job="config-guardian",namespace="prod",service="cg",instance="a",reason="slow"}'
        values: '0 0 1x30'
    alert_rule_test:
      - eval_time: 16m
        alertname: ConfigGuardianPeersRefused
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, instance: a, reason: secret, severity: warning }
            exp_annotations:
              summary: 'a keeps rejecting peer connections: secret.'
              description: '15 connections were rejected in 15 minutes. Look for a wrong cluster secret, an expired certificate, a removed node or an unknown client.'
              runbook_url: docs/runbook.md#configguardianpeersrefused
