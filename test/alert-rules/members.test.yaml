# Run with promtool. npm test -- test/alert-rules does so if it is installed (apt-get install prometheus).
rule_files:
  - ../../helm/config-guardian/rules/records.yaml
  - ../../helm/config-guardian/rules/alerts.yaml
evaluation_interval: 1m
tests:
  - name: 'fires when there are no targets'
    interval: 1m
    input_series:
      - series: 'up{job="other"}'
        values: '1x20'
    alert_rule_test:
      - eval_time: 4m
        alertname: ConfigGuardianAbsent
      - eval_time: 6m
        alertname: ConfigGuardianAbsent
        exp_alerts:
          - exp_labels: { job: config-guardian, severity: critical }
            exp_annotations:
              summary: 'Prometheus has no Config Guardian targets.'
              description: 'The job config-guardian has no targets, so no other alert can fire.'
              runbook_url: docs/runbook.md#configguardianabsent
  - name: 'fires after a minute without a leader'
    interval: 1m
    input_series:
      - series: 'config_guardian_raft_is_leader{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '1x4 0x20'
      - series: 'config_guardian_raft_is_leader{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '0x24'
      - series: 'config_guardian_raft_is_leader{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '0x24'
    alert_rule_test:
      - eval_time: 4m
        alertname: ConfigGuardianNoLeader
      - eval_time: 7m
        alertname: ConfigGuardianNoLeader
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, severity: critical }
            exp_annotations:
              summary: 'prod/cg has no leader.'
              description: 'Writes and linearizable reads fail with 503 no-leader. A normal election takes only about ELECTION_MS.'
              runbook_url: docs/runbook.md#configguardiannoleader
  - name: 'reports one node down, but no lost quorum'
    interval: 1m
    input_series:
      - series: 'up{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '1x40'
      - series: 'up{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '1x40'
      - series: 'up{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '1x4 0x36'
    alert_rule_test:
      - eval_time: 8m
        alertname: ConfigGuardianMemberDown
      - eval_time: 12m
        alertname: ConfigGuardianMemberDown
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, severity: warning }
            exp_annotations:
              summary: 'A voter in prod/cg is down (2 up).'
              description: 'The cluster accepts writes only while a majority of its voters is up.'
              runbook_url: docs/runbook.md#configguardianmemberdown
      - eval_time: 12m
        alertname: ConfigGuardianMajorityLost
  - name: 'reports a lost quorum, even if the targets have disappeared'
    interval: 1m
    input_series:
      - series: 'up{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '1x40'
      - series: 'up{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '1x4 0x36'
      - series: 'up{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '1x4 _x36'
    alert_rule_test:
      - eval_time: 4m
        alertname: ConfigGuardianMajorityLost
      - eval_time: 20m
        alertname: ConfigGuardianMajorityLost
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, severity: critical }
            exp_annotations:
              summary: 'prod/cg has lost its quorum.'
              description: 'Writes fail until a majority of voters is back. No acknowledged write is lost while a majority of disks survives.'
              runbook_url: docs/runbook.md#configguardianmajoritylost
  - name: 'reports no lost quorum while one shared-database replica is up'
    interval: 1m
    input_series:
      - series: 'up{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '1x20 0x40'
      - series: 'up{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '1x20 _x40'
      - series: 'up{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '1x40 0x20'
      - series: 'config_guardian_log_is_shared{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '1x20 stale'
      - series: 'config_guardian_log_is_shared{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '1x40 stale'
    alert_rule_test:
      - eval_time: 38m
        alertname: ConfigGuardianMajorityLost
      - eval_time: 38m
        alertname: ConfigGuardianMemberDown
      - eval_time: 38m
        alertname: ConfigGuardianReplicaDown
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, job: config-guardian, instance: a, severity: warning }
            exp_annotations:
              summary: 'Replica a is down.'
              description: 'No data is at risk. The other nodes take over its traffic.'
              runbook_url: docs/runbook.md#configguardianreplicadown
      - eval_time: 45m
        alertname: ConfigGuardianMajorityLost
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, severity: critical }
            exp_annotations:
              summary: 'prod/cg has lost its quorum.'
              description: 'Writes fail until a majority of voters is back. No acknowledged write is lost while a majority of disks survives.'
              runbook_url: docs/runbook.md#configguardianmajoritylost
  - name: 'fires for a read replica that is down, but not for scaled-down ones'
    interval: 1m
    input_series:
      - series: 'up{job="config-guardian",namespace="prod",service="cg",component="member",instance="a"}'
        values: '1x60'
      - series: 'up{job="config-guardian",namespace="prod",service="cg",component="member",instance="b"}'
        values: '1x60'
      - series: 'up{job="config-guardian",namespace="prod",service="cg",component="member",instance="c"}'
        values: '1x60'
      - series: 'up{job="config-guardian",namespace="prod",service="cg",component="replica",instance="replica-0"}'
        values: '1x10 0x50'
      - series: 'up{job="config-guardian",namespace="prod",service="cg",component="replica",instance="replica-1"}'
        values: '1x10 _x50'
      - series: 'up{job="config-guardian",namespace="prod",service="cg",component="replica",instance="replica-2"}'
        values: '1x10 _x50'
      - series: 'up{job="config-guardian",namespace="prod",service="cg",component="replica",instance="replica-3"}'
        values: '1x10 _x50'
    alert_rule_test:
      - eval_time: 40m
        alertname: ConfigGuardianMajorityLost
      - eval_time: 40m
        alertname: ConfigGuardianMemberDown
      - eval_time: 19m
        alertname: ConfigGuardianReplicaDown
      - eval_time: 40m
        alertname: ConfigGuardianReplicaDown
        exp_alerts:
          - exp_labels:
              {
                namespace: prod,
                service: cg,
                job: config-guardian,
                component: replica,
                instance: replica-0,
                severity: warning,
              }
            exp_annotations:
              summary: 'Replica replica-0 is down.'
              description: 'No data is at risk. The other nodes take over its traffic.'
              runbook_url: docs/runbook.md#configguardianreplicadown
  - name: 'reports a lost quorum separately for a two-node and a one-node cluster'
    interval: 1m
    input_series:
      - series: 'up{job="config-guardian",namespace="two",service="cg",instance="a"}'
        values: '1x40'
      - series: 'up{job="config-guardian",namespace="two",service="cg",instance="b"}'
        values: '0x40'
      - series: 'up{job="config-guardian",namespace="one",service="cg",instance="a"}'
        values: '0x40'
      - series: 'up{job="config-guardian",namespace="well",service="cg",instance="a"}'
        values: '1x40'
    alert_rule_test:
      - eval_time: 10m
        alertname: ConfigGuardianMajorityLost
        exp_alerts:
          - exp_labels: { namespace: one, service: cg, severity: critical }
            exp_annotations:
              summary: 'one/cg has lost its quorum.'
              description: 'Writes fail until a majority of voters is back. No acknowledged write is lost while a majority of disks survives.'
              runbook_url: docs/runbook.md#configguardianmajoritylost
          - exp_labels: { namespace: two, service: cg, severity: critical }
            exp_annotations:
              summary: 'two/cg has lost its quorum.'
              description: 'Writes fail until a majority of voters is back. No acknowledged write is lost while a majority of disks survives.'
              runbook_url: docs/runbook.md#configguardianmajoritylost
  - name: 'fires for a partitioned node, but not for one that starts slowly'
    interval: 1m
    input_series:
      - series: 'config_guardian_http_request_duration_seconds_count{job="config-guardian",namespace="prod",service="cg",instance="a",method="GET",route="/ready",status="503"}'
        values: '0+6x40'
      - series: 'config_guardian_http_request_duration_seconds_count{job="config-guardian",namespace="prod",service="cg",instance="a",method="GET",route="/ready",status="200"}'
        values: '50x40'
      - series: 'config_guardian_http_request_duration_seconds_count{job="config-guardian",namespace="prod",service="cg",instance="b",method="GET",route="/ready",status="503"}'
        values: '0 6 12 12x38'
      - series: 'config_guardian_http_request_duration_seconds_count{job="config-guardian",namespace="prod",service="cg",instance="b",method="GET",route="/ready",status="200"}'
        values: '0 0 0+6x38'
    alert_rule_test:
      - eval_time: 3m
        alertname: ConfigGuardianMemberNotReady
      - eval_time: 12m
        alertname: ConfigGuardianMemberNotReady
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, instance: a, severity: warning }
            exp_annotations:
              summary: 'a is running but not ready.'
              description: 'Every /ready probe returns 503. The node is cut off from the quorum, catching up, without its database, or has diverged.'
              runbook_url: docs/runbook.md#configguardianmembernotready
  - name: 'fires for a node that stops applying entries'
    interval: 1m
    input_series:
      - series: 'config_guardian_raft_commit_index{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '100+60x40'
      - series: 'config_guardian_raft_commit_index{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '100+60x40'
      - series: 'config_guardian_raft_commit_index{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '100x40'
      - series: 'config_guardian_raft_applied_index{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '100+60x40'
      - series: 'config_guardian_raft_applied_index{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '90+60x40'
      - series: 'config_guardian_raft_applied_index{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '100x40'
    alert_rule_test:
      - eval_time: 5m
        alertname: ConfigGuardianMemberLags
      - eval_time: 15m
        alertname: ConfigGuardianMemberLags
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, job: config-guardian, instance: c, severity: warning }
            exp_annotations:
              summary: 'c is more than two minutes behind in applying the log.'
              description: 'Its applied index is 100. Local reads are stale, linearizable reads wait, and it cannot stand in for a failed node.'
              runbook_url: docs/runbook.md#configguardianmemberlags
