# Run with promtool. npm test -- test/alert-rules does so if it is installed (apt-get install prometheus).
rule_files:
  - ../../helm/config-guardian/rules/records.yaml
  - ../../helm/config-guardian/rules/alerts.yaml
evaluation_interval: 1m
tests:
  - name: 'fires quickly for a fast read budget burn'
    interval: 1m
    input_series:
      - series: 'config_guardian_http_request_duration_seconds_count{job="config-guardian",namespace="prod",service="cg",instance="a",method="GET",route="/v1/read/:apiKey/:key",status="200"}'
        values: '0+1000x480'
      - series: 'config_guardian_http_request_duration_seconds_bucket{job="config-guardian",namespace="prod",service="cg",instance="a",method="GET",route="/v1/read/:apiKey/:key",status="200",le="0.1"}'
        values: '0+980x480'
    alert_rule_test:
      - eval_time: 10m
        alertname: ConfigGuardianReadLatencyBurnsFast
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, severity: critical }
            exp_annotations:
              summary: '2% of reads on prod/cg take longer than 100 ms.'
              description: 'The SLO is 99.9%. At the burn rate over 5m and 1h, the monthly error budget lasts two days.'
              runbook_url: docs/runbook.md#configguardianreadlatencyburnsfast
      - eval_time: 70m
        alertname: ConfigGuardianReadLatencyBurnsFast
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, severity: critical }
            exp_annotations:
              summary: '2% of reads on prod/cg take longer than 100 ms.'
              description: 'The SLO is 99.9%. At the burn rate over 5m and 1h, the monthly error budget lasts two days.'
              runbook_url: docs/runbook.md#configguardianreadlatencyburnsfast
  - name: 'fires later for a slow read budget burn'
    interval: 1m
    input_series:
      - series: 'config_guardian_http_request_duration_seconds_count{job="config-guardian",namespace="prod",service="cg",instance="a",method="GET",route="/v1/read/:apiKey/:key",status="200"}'
        values: '0+1000x480'
      - series: 'config_guardian_http_request_duration_seconds_bucket{job="config-guardian",namespace="prod",service="cg",instance="a",method="GET",route="/v1/read/:apiKey/:key",status="200",le="0.1"}'
        values: '0+992x480'
    alert_rule_test:
      - eval_time: 400m
        alertname: ConfigGuardianReadLatencyBurnsFast
      - eval_time: 400m
        alertname: ConfigGuardianReadLatencyBurnsSlow
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, severity: warning }
            exp_annotations:
              summary: '0.8% of reads on prod/cg take longer than 100 ms.'
              description: 'The SLO is 99.9%. At the burn rate over 30m and 6h, the monthly error budget lasts five days.'
              runbook_url: docs/runbook.md#configguardianreadlatencyburnsslow
  - name: 'does not count long polls as slow reads'
    interval: 1m
    input_series:
      - series: 'config_guardian_http_request_duration_seconds_count{job="config-guardian",namespace="prod",service="cg",instance="a",method="GET",route="/v1/read/:apiKey/:key?waitIndex",status="200"}'
        values: '0+1000x480'
      - series: 'config_guardian_http_request_duration_seconds_bucket{job="config-guardian",namespace="prod",service="cg",instance="a",method="GET",route="/v1/read/:apiKey/:key?waitIndex",status="200",le="0.1"}'
        values: '0+500x480'
      - series: 'config_guardian_http_request_duration_seconds_count{job="config-guardian",namespace="prod",service="cg",instance="a",method="GET",route="/v1/read/:apiKey/:key",status="200"}'
        values: '0+1000x480'
      - series: 'config_guardian_http_request_duration_seconds_bucket{job="config-guardian",namespace="prod",service="cg",instance="a",method="GET",route="/v1/read/:apiKey/:key",status="200",le="0.1"}'
        values: '0+1000x480'
    alert_rule_test:
      - eval_time: 400m
        alertname: ConfigGuardianReadLatencyBurnsFast
      - eval_time: 400m
        alertname: ConfigGuardianReadLatencyBurnsSlow
  - name: 'resolves after a burst of slow reads'
    interval: 1m
    input_series:
      - series: 'config_guardian_http_request_duration_seconds_count{job="config-guardian",namespace="prod",service="cg",instance="a",method="GET",route="/v1/read",status="200"}'
        values: '0+1000x100'
      - series: 'config_guardian_http_request_duration_seconds_bucket{job="config-guardian",namespace="prod",service="cg",instance="a",method="GET",route="/v1/read",status="200",le="0.1"}'
        values: '0+500x50 26000+1000x50'
    alert_rule_test:
      - eval_time: 50m
        alertname: ConfigGuardianReadLatencyBurnsFast
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, severity: critical }
            exp_annotations:
              summary: '50% of reads on prod/cg take longer than 100 ms.'
              description: 'The SLO is 99.9%. At the burn rate over 5m and 1h, the monthly error budget lasts two days.'
              runbook_url: docs/runbook.md#configguardianreadlatencyburnsfast
      - eval_time: 58m
        alertname: ConfigGuardianReadLatencyBurnsFast
  - name: 'fires for a fast write budget burn'
    interval: 1m
    input_series:
      - series: 'config_guardian_http_request_duration_seconds_count{job="config-guardian",namespace="prod",service="cg",instance="a",method="PUT",route="/v1/projects/:projectId/configs/:key",status="200"}'
        values: '0+1000x480'
      - series: 'config_guardian_http_request_duration_seconds_bucket{job="config-guardian",namespace="prod",service="cg",instance="a",method="PUT",route="/v1/projects/:projectId/configs/:key",status="200",le="0.5"}'
        values: '0+800x480'
    alert_rule_test:
      - eval_time: 70m
        alertname: ConfigGuardianWriteLatencyBurnsFast
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, severity: critical }
            exp_annotations:
              summary: '20% of writes on prod/cg take longer than 500 ms.'
              description: 'The SLO is 99%. At the burn rate over 5m and 1h, the monthly error budget lasts two days.'
              runbook_url: docs/runbook.md#configguardianwritelatencyburnsfast
      - eval_time: 400m
        alertname: ConfigGuardianWriteLatencyBurnsSlow
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, severity: warning }
            exp_annotations:
              summary: '20% of writes on prod/cg take longer than 500 ms.'
              description: 'The SLO is 99%. At the burn rate over 30m and 6h, the monthly error budget lasts five days.'
              runbook_url: docs/runbook.md#configguardianwritelatencyburnsslow
  - name: 'fires later for a slow write budget burn'
    interval: 1m
    input_series:
      - series: 'config_guardian_http_request_duration_seconds_count{job="config-guardian",namespace="prod",service="cg",instance="a",method="PUT",route="/v1/projects/:projectId/configs/:key",status="200"}'
        values: '0+1000x480'
      - series: 'config_guardian_http_request_duration_seconds_bucket{job="config-guardian",namespace="prod",service="cg",instance="a",method="PUT",route="/v1/projects/:projectId/configs/:key",status="200",le="0.5"}'
        values: '0+920x480'
    alert_rule_test:
      - eval_time: 400m
        alertname: ConfigGuardianWriteLatencyBurnsFast
      - eval_time: 400m
        alertname: ConfigGuardianWriteLatencyBurnsSlow
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, severity: warning }
            exp_annotations:
              summary: '8% of writes on prod/cg take longer than 500 ms.'
              description: 'The SLO is 99%. At the burn rate over 30m and 6h, the monthly error budget lasts five days.'
              runbook_url: docs/runbook.md#configguardianwritelatencyburnsslow
  - name: 'ignores slow logins, schema updates and backups'
    interval: 1m
    input_series:
      - series: 'config_guardian_http_request_duration_seconds_count{job="config-guardian",namespace="prod",service="cg",instance="a",method="POST",route="/v1/auth/login",status="200"}'
        values: '0+1000x480'
      - series: 'config_guardian_http_request_duration_seconds_bucket{job="config-guardian",namespace="prod",service="cg",instance="a",method="POST",route="/v1/auth/login",status="200",le="0.5"}'
        values: '0+0x480'
      - series: 'config_guardian_http_request_duration_seconds_count{job="config-guardian",namespace="prod",service="cg",instance="a",method="PUT",route="/v1/schemas/:schemaId",status="200"}'
        values: '0+1000x480'
      - series: 'config_guardian_http_request_duration_seconds_bucket{job="config-guardian",namespace="prod",service="cg",instance="a",method="PUT",route="/v1/schemas/:schemaId",status="200",le="0.5"}'
        values: '0+0x480'
      - series: 'config_guardian_http_request_duration_seconds_count{job="config-guardian",namespace="prod",service="cg",instance="a",method="POST",route="/v1/cluster/restore",status="200"}'
        values: '0+1000x480'
      - series: 'config_guardian_http_request_duration_seconds_bucket{job="config-guardian",namespace="prod",service="cg",instance="a",method="POST",route="/v1/cluster/restore",status="200",le="0.5"}'
        values: '0+0x480'
    alert_rule_test:
      - eval_time: 400m
        alertname: ConfigGuardianWriteLatencyBurnsFast
      - eval_time: 400m
        alertname: ConfigGuardianWriteLatencyBurnsSlow
