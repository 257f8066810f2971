# Evaluates the rules once an hour, because a day of minutes takes long.
rule_files:
  - ../../helm/config-guardian/rules/alerts.yaml
evaluation_interval: 1h
tests:
  - name: 'fires 26 hours after the last backup despite a restart, until any node sends one'
    interval: 1h
    input_series:
      - series: 'config_guardian_last_backup_timestamp_seconds{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0 3600x3 0x26'
      - series: 'config_guardian_last_backup_timestamp_seconds{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '0x29 108000'
      - series: 'up{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '1x30'
      - series: 'config_guardian_last_backup_timestamp_seconds{job="config-guardian",namespace="never-backed-up",service="cg",instance="a"}'
        values: '0x30'
      - series: 'up{job="config-guardian",namespace="never-backed-up",service="cg",instance="a"}'
        values: '1x30'
      - series: 'config_guardian_last_backup_timestamp_seconds{job="config-guardian",namespace="deleted",service="cg",instance="a"}'
        values: '0 3600x3'
    alert_rule_test:
      - eval_time: 28h
        alertname: ConfigGuardianBackupOverdue
      - eval_time: 29h
        alertname: ConfigGuardianBackupOverdue
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, severity: warning }
            exp_annotations:
              summary: 'prod/cg has not been backed up for over 26 hours.'
              description: 'If all nodes are lost, so are the writes since the last backup.'
              runbook_url: docs/runbook.md#configguardianbackupoverdue
      - eval_time: 30h
        alertname: ConfigGuardianBackupOverdue
