# Run with promtool. npm test -- test/alert-rules does so if it is installed (apt-get install prometheus).
rule_files:
  - ../../helm/config-guardian/rules/records.yaml
  - ../../helm/config-guardian/rules/alerts.yaml
evaluation_interval: 1m
tests:
  - name: 'fires immediately when states differ'
    interval: 1m
    input_series:
      - series: 'config_guardian_state_members_apart{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0x4 1x20'
      - series: 'config_guardian_state_members_apart{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '0x4 1x20'
      - series: 'config_guardian_state_members_apart{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '0x24'
    alert_rule_test:
      - eval_time: 4m
        alertname: ConfigGuardianStateDiffers
      - eval_time: 5m
        alertname: ConfigGuardianStateDiffers
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, job: config-guardian, instance: a, severity: critical }
            exp_annotations:
              summary: 'The state of a differs from 1 other nodes at the same log index.'
              description: 'Nodes in the minority have stopped serving. If no majority agrees, all nodes have stopped.'
              runbook_url: docs/runbook.md#configguardianstatediffers
          - exp_labels: { namespace: prod, service: cg, job: config-guardian, instance: b, severity: critical }
            exp_annotations:
              summary: 'The state of b differs from 1 other nodes at the same log index.'
              description: 'Nodes in the minority have stopped serving. If no majority agrees, all nodes have stopped.'
              runbook_url: docs/runbook.md#configguardianstatediffers
  - name: 'fires immediately for a second cluster ID, but not for a second release or another service'
    interval: 1m
    input_series:
      - series: 'config_guardian_cluster_info{job="config-guardian",namespace="prod",service="cg",instance="a",cluster_id="new",version="1.0.0"}'
        values: '1x20'
      - series: 'config_guardian_cluster_info{job="config-guardian",namespace="prod",service="cg",instance="b",cluster_id="new",version="1.1.0"}'
        values: '1x20'
      - series: 'config_guardian_cluster_info{job="config-guardian",namespace="prod",service="cg",instance="c",cluster_id="old",version="1.0.0"}'
        values: '_x5 1x15'
      - series: 'config_guardian_cluster_info{job="config-guardian",namespace="prod",service="drill",instance="d",cluster_id="other",version="1.0.0"}'
        values: '1x20'
    alert_rule_test:
      - eval_time: 4m
        alertname: ConfigGuardianTwoClusters
      - eval_time: 5m
        alertname: ConfigGuardianTwoClusters
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, severity: critical }
            exp_annotations:
              summary: 'The nodes of prod/cg belong to 2 different clusters.'
              description: 'Old nodes have returned after a recovery or a restore. Any that still serve can give services outdated values.'
              runbook_url: docs/runbook.md#configguardiantwoclusters
  - name: 'fires only for the node that cannot decrypt'
    interval: 1m
    input_series:
      - series: 'config_guardian_undecryptable_values{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0x4 3x20'
      - series: 'config_guardian_undecryptable_values{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '0x24'
    alert_rule_test:
      - eval_time: 5m
        alertname: ConfigGuardianCannotDecrypt
      - eval_time: 6m
        alertname: ConfigGuardianCannotDecrypt
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, job: config-guardian, instance: a, severity: critical }
            exp_annotations:
              summary: 'a cannot decrypt 3 stored values.'
              description: 'A key in SECRETS_KEYS is missing or wrong. Reads of configs that use the affected secrets fail on this node.'
              runbook_url: docs/runbook.md#configguardiancannotdecrypt
  - name: 'fires for a lasting key mismatch, but not during a rolling restart'
    interval: 1m
    input_series:
      - series: 'config_guardian_encryption_key_mismatch{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0x4 1x20'
      - series: 'config_guardian_encryption_key_mismatch{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '0x4 1x5 0x14'
    alert_rule_test:
      - eval_time: 14m
        alertname: ConfigGuardianKeyMismatch
      - eval_time: 15m
        alertname: ConfigGuardianKeyMismatch
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, job: config-guardian, instance: a, severity: warning }
            exp_annotations:
              summary: 'SECRETS_KEYS differs between a and another node.'
              description: 'A key is missing or wrong on some nodes, so it cannot be used for a rotation or for the first secret.'
              runbook_url: docs/runbook.md#configguardiankeymismatch
  - name: 'fires for an unavailable database, but not while the node is starting'
    interval: 1m
    input_series:
      - series: 'config_guardian_persister_connected{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0x20'
      - series: 'config_guardian_persister_connected{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '1x20'
      - series: 'config_guardian_persister_connected{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '0x20'
      - series: 'config_guardian_raft_commit_index{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '50x20'
      - series: 'config_guardian_raft_commit_index{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '50x20'
      - series: 'config_guardian_raft_commit_index{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 1m
        alertname: ConfigGuardianDatabaseDown
      - eval_time: 5m
        alertname: ConfigGuardianDatabaseDown
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, job: config-guardian, instance: a, severity: critical }
            exp_annotations:
              summary: 'a cannot connect to its PostgreSQL.'
              description: 'With a shared PostgreSQL, the node serves only local reads. With Raft, history requests fail, and writes continue until the in-memory queue is full.'
              runbook_url: docs/runbook.md#configguardiandatabasedown
  - name: 'fires when a shared database completes no commits, although all replicas are connected'
    interval: 1m
    input_series:
      - series: 'config_guardian_log_is_shared{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '1x30'
      - series: 'config_guardian_log_is_shared{job="config-guardian",namespace="own",service="cg",instance="a"}'
        values: '0x30'
      - series: 'config_guardian_read_round_duration_seconds_count{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0+600x10 6000x20'
      - series: 'config_guardian_read_round_duration_seconds_count{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '0+600x15 9000x15'
      - series: 'config_guardian_read_round_duration_seconds_count{job="config-guardian",namespace="own",service="cg",instance="a"}'
        values: '6000x30'
    alert_rule_test:
      - eval_time: 14m
        alertname: ConfigGuardianDatabaseConfirmsNothing
      - eval_time: 20m
        alertname: ConfigGuardianDatabaseConfirmsNothing
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, severity: critical }
            exp_annotations:
              summary: 'The shared PostgreSQL of prod/cg is not completing commits.'
              description: 'Only reads with consistency=local work. PostgreSQL is down, or is waiting for a synchronous standby.'
              runbook_url: docs/runbook.md#configguardiandatabaseconfirmsnothing
  - name: 'fires when a database falls behind'
    interval: 1m
    input_series:
      - series: 'config_guardian_raft_applied_index{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0+60x30'
      - series: 'config_guardian_raft_applied_index{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '0+60x30'
      - series: 'config_guardian_raft_applied_index{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '0+60x30'
      - series: 'config_guardian_raft_flushed_index{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '40x30'
      - series: 'config_guardian_raft_flushed_index{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '0+60x30'
      - series: 'config_guardian_raft_flushed_index{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '0+60x30'
    alert_rule_test:
      - eval_time: 4m
        alertname: ConfigGuardianDatabaseLags
      - eval_time: 15m
        alertname: ConfigGuardianDatabaseLags
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, job: config-guardian, instance: a, severity: warning }
            exp_annotations:
              summary: 'The PostgreSQL of a is more than two minutes behind.'
              description: 'It has flushed up to index 40. History reads wait, and the in-memory queue is growing.'
              runbook_url: docs/runbook.md#configguardiandatabaselags
  - name: 'fires when writes are pending and nothing is committed'
    interval: 1m
    input_series:
      - series: 'config_guardian_raft_pending_proposals{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '7x20'
      - series: 'config_guardian_raft_pending_proposals{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '2x20'
      - series: 'config_guardian_raft_pending_proposals{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '0x20'
      - series: 'config_guardian_raft_commit_index{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '90x20'
      - series: 'config_guardian_raft_commit_index{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '0+9x20'
      - series: 'config_guardian_raft_commit_index{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '90x20'
    alert_rule_test:
      - eval_time: 0m
        alertname: ConfigGuardianWritesStall
      - eval_time: 6m
        alertname: ConfigGuardianWritesStall
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, job: config-guardian, instance: a, severity: critical }
            exp_annotations:
              summary: 'Writes on a are not being committed.'
              description: 'At least 7 proposals have been pending for two minutes. A disk is stalled, or peers are not acknowledging.'
              runbook_url: docs/runbook.md#configguardianwritesstall
  - name: 'fires for repeated elections'
    interval: 1m
    input_series:
      - series: 'config_guardian_raft_takeovers_total{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0 1 1 2 2 2x20'
      - series: 'config_guardian_raft_takeovers_total{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '1x25'
      - series: 'config_guardian_raft_takeovers_total{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '0 0 1 1 3 3x20'
    alert_rule_test:
      - eval_time: 2m
        alertname: ConfigGuardianElectionsRepeat
      - eval_time: 5m
        alertname: ConfigGuardianElectionsRepeat
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, severity: warning }
            exp_annotations:
              summary: 'prod/cg has lost its leader 5 times in 15 minutes.'
              description: 'Each election briefly pauses writes. Common causes are slow disks, CPU saturation and packet loss.'
              runbook_url: docs/runbook.md#configguardianelectionsrepeat
      - eval_time: 22m
        alertname: ConfigGuardianElectionsRepeat
  - name: 'fires for slow fsyncs'
    interval: 1m
    input_series:
      - series: 'config_guardian_log_sync_duration_seconds_bucket{job="config-guardian",namespace="prod",service="cg",instance="a",le="0.25"}'
        values: '0x30'
      - series: 'config_guardian_log_sync_duration_seconds_bucket{job="config-guardian",namespace="prod",service="cg",instance="a",le="0.5"}'
        values: '0+60x30'
      - series: 'config_guardian_log_sync_duration_seconds_bucket{job="config-guardian",namespace="prod",service="cg",instance="a",le="+Inf"}'
        values: '0+60x30'
      - series: 'config_guardian_log_sync_duration_seconds_bucket{job="config-guardian",namespace="prod",service="cg",instance="b",le="0.25"}'
        values: '0+60x30'
      - series: 'config_guardian_log_sync_duration_seconds_bucket{job="config-guardian",namespace="prod",service="cg",instance="b",le="0.5"}'
        values: '0+60x30'
      - series: 'config_guardian_log_sync_duration_seconds_bucket{job="config-guardian",namespace="prod",service="cg",instance="b",le="+Inf"}'
        values: '0+60x30'
    alert_rule_test:
      - eval_time: 9m
        alertname: ConfigGuardianSyncSlow
      - eval_time: 20m
        alertname: ConfigGuardianSyncSlow
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, instance: a, severity: warning }
            exp_annotations:
              summary: 'p99 fsync latency on a is 497.5ms.'
              description: 'Every write waits for fsync on a majority of nodes. If the latency rises further, heartbeats are delayed too.'
              runbook_url: docs/runbook.md#configguardiansyncslow
  - name: 'fires when a disk is nearly full'
    interval: 1m
    input_series:
      - series: 'config_guardian_data_directory_free_bytes{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '9x20'
      - series: 'config_guardian_data_directory_size_bytes{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '100x20'
      - series: 'config_guardian_data_directory_free_bytes{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '20x20'
      - series: 'config_guardian_data_directory_size_bytes{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '100x20'
    alert_rule_test:
      - eval_time: 4m
        alertname: ConfigGuardianDiskFills
      - eval_time: 6m
        alertname: ConfigGuardianDiskFills
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, job: config-guardian, instance: a, severity: critical }
            exp_annotations:
              summary: 'The data disk of a has only 9% free.'
              description: 'The node exits when it can no longer write its log.'
              runbook_url: docs/runbook.md#configguardiandiskfills
  - name: 'warns when the database volume has less than a fifth free'
    interval: 1m
    input_series:
      - series: 'config_guardian_database_volume_free_bytes{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '19x20'
      - series: 'config_guardian_database_volume_size_bytes{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '100x20'
      - series: 'config_guardian_database_volume_free_bytes{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '21x20'
      - series: 'config_guardian_database_volume_size_bytes{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '100x20'
    alert_rule_test:
      - eval_time: 4m
        alertname: ConfigGuardianDatabaseDiskFills
      - eval_time: 6m
        alertname: ConfigGuardianDatabaseDiskFills
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, job: config-guardian, instance: a, severity: warning }
            exp_annotations:
              summary: 'The database volume of a has only 19% free.'
              description: 'Writes, logins and backups fail once it is full.'
              runbook_url: docs/runbook.md#configguardiandatabasediskfills
  - name: 'fires when the disk of a database is full'
    interval: 1m
    input_series:
      - series: 'config_guardian_database_disk_full{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0 0 1x20'
      - series: 'config_guardian_database_disk_full{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 2m
        alertname: ConfigGuardianDatabaseDiskFull
      - eval_time: 4m
        alertname: ConfigGuardianDatabaseDiskFull
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, job: config-guardian, instance: a, severity: critical }
            exp_annotations:
              summary: 'The database of a cannot write, because its disk is full.'
              description: 'Enlarge the volume. Reads of current values continue.'
              runbook_url: docs/runbook.md#configguardiandatabasediskfull
  - name: 'fires for a node without a leader'
    interval: 1m
    input_series:
      - series: 'config_guardian_raft_knows_leader{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0x20'
      - series: 'config_guardian_raft_knows_leader{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '1x20'
    alert_rule_test:
      - eval_time: 1m
        alertname: ConfigGuardianLeaderUnknown
      - eval_time: 3m
        alertname: ConfigGuardianLeaderUnknown
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, job: config-guardian, instance: a, severity: warning }
            exp_annotations:
              summary: 'a has no leader.'
              description: 'It rejects writes and linearizable reads. If no other node is affected, it is cut off from the quorum.'
              runbook_url: docs/runbook.md#configguardianleaderunknown
  - name: 'names the follower that lags behind the leader'
    interval: 1m
    input_series:
      - series: 'config_guardian_raft_peer_lag_entries{job="config-guardian",namespace="prod",service="cg",instance="a",member="c",role="voter"}'
        values: '20000x20'
      - series: 'config_guardian_raft_peer_lag_entries{job="config-guardian",namespace="prod",service="cg",instance="a",member="b",role="voter"}'
        values: '3x20'
      # A scaled-down replica.
      - series: 'config_guardian_raft_peer_lag_entries{job="config-guardian",namespace="prod",service="cg",instance="a",member="replica-3",role="learner"}'
        values: '90000x20'
    alert_rule_test:
      - eval_time: 9m
        alertname: ConfigGuardianPeerLags
      - eval_time: 11m
        alertname: ConfigGuardianPeerLags
        exp_alerts:
          - exp_labels:
              {
                namespace: prod,
                service: cg,
                job: config-guardian,
                instance: a,
                member: c,
                role: voter,
                severity: warning,
              }
            exp_annotations:
              summary: 'c is 20000 entries behind the leader a.'
              description: 'It is down, unreachable or too slow, and cannot stand in for a failed node. It will need a snapshot once the log is trimmed.'
              runbook_url: docs/runbook.md#configguardianpeerlags
  - name: 'fires two weeks and three days before a certificate expires'
    interval: 1m
    input_series:
      - series: 'config_guardian_certificate_expiry_seconds{job="config-guardian",namespace="prod",service="cg",instance="a",use="api"}'
        values: '1000000x20'
      - series: 'config_guardian_certificate_expiry_seconds{job="config-guardian",namespace="prod",service="cg",instance="b",use="peers"}'
        values: '200000x20'
      - series: 'config_guardian_certificate_expiry_seconds{job="config-guardian",namespace="prod",service="cg",instance="c",use="api"}'
        values: '1300000x20'
    alert_rule_test:
      - eval_time: 4m
        alertname: ConfigGuardianCertificateExpires
      - eval_time: 10m
        alertname: ConfigGuardianCertificateExpires
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, job: config-guardian, instance: a, use: api, severity: warning }
            exp_annotations:
              summary: 'The api certificate of a expires in 11d 13h 36m 40s.'
              description: 'The date covers intermediates and the CA of peers. Replace the files, which the node reloads without a restart.'
              runbook_url: docs/runbook.md#configguardiancertificateexpires
      - eval_time: 10m
        alertname: ConfigGuardianCertificateExpiresSoon
        exp_alerts:
          - exp_labels:
              { namespace: prod, service: cg, job: config-guardian, instance: b, use: peers, severity: critical }
            exp_annotations:
              summary: 'The peers certificate of b expires within three days.'
              description: 'Once it has expired, new connections from clients or peers fail.'
              runbook_url: docs/runbook.md#configguardiancertificateexpiressoon
  - name: 'fires for a rejected certificate, but not while its files are being replaced'
    interval: 1m
    input_series:
      - series: 'config_guardian_certificate_refused{job="config-guardian",namespace="prod",service="cg",instance="a",use="api"}'
        values: '0x4 1x15'
      - series: 'config_guardian_certificate_refused{job="config-guardian",namespace="prod",service="cg",instance="b",use="peers"}'
        values: '0x4 1x2 0x13'
    alert_rule_test:
      - eval_time: 9m
        alertname: ConfigGuardianCertificateRefused
      - eval_time: 12m
        alertname: ConfigGuardianCertificateRefused
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, job: config-guardian, instance: a, use: api, severity: warning }
            exp_annotations:
              summary: 'a rejected its new api certificate.'
              description: 'It keeps using the old certificate until that expires. Its logs give the reason.'
              runbook_url: docs/runbook.md#configguardiancertificaterefused
  - name: 'fires for a wrong clock, but not for a small skew'
    interval: 1m
    input_series:
      - series: 'config_guardian_log_time_ahead_seconds{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0x4 120x15'
      - series: 'config_guardian_log_time_ahead_seconds{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '0x4 2x15'
    alert_rule_test:
      - eval_time: 6m
        alertname: ConfigGuardianLogTimeAhead
      - eval_time: 8m
        alertname: ConfigGuardianLogTimeAhead
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, job: config-guardian, instance: a, severity: warning }
            exp_annotations:
              summary: 'Log timestamps are 2m 0s ahead of the clock on a.'
              description: 'A node has the wrong time. Sessions and API key grace periods expire early while the leader has a fast clock.'
              runbook_url: docs/runbook.md#configguardianlogtimeahead
  - name: 'fires for a large lead of log time even after the clocks agree again'
    interval: 1m
    input_series:
      - series: 'config_guardian_log_time_ahead_seconds{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '7200x5'
      - series: 'config_guardian_clock_behind_seconds{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0x5'
      - series: 'config_guardian_log_time_ahead_seconds{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '120x5'
      - series: 'config_guardian_clock_behind_seconds{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '0x5'
    alert_rule_test:
      - eval_time: 4m
        alertname: ConfigGuardianLogTimeAhead
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, job: config-guardian, instance: a, severity: warning }
            exp_annotations:
              summary: 'Log timestamps are 2h 0m 0s ahead of the clock on a.'
              description: 'A node has the wrong time. Sessions and API key grace periods expire early while the leader has a fast clock.'
              runbook_url: docs/runbook.md#configguardianlogtimeahead
  - name: 'fires once per cluster when the state nears the smallest budget of any node'
    interval: 1m
    input_series:
      - series: 'config_guardian_state_bytes{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '70x4 90x10'
      - series: 'config_guardian_state_bytes{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '70x4 90x10'
      - series: 'config_guardian_state_budget_bytes{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '100x15'
      - series: 'config_guardian_state_budget_bytes{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '1000x15'
    alert_rule_test:
      - eval_time: 9m
        alertname: ConfigGuardianStateNearBudget
      - eval_time: 11m
        alertname: ConfigGuardianStateNearBudget
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, severity: warning }
            exp_annotations:
              summary: 'The state uses 90% of its memory budget.'
              description: 'At 100%, writes that add configs or make them larger are refused.'
              runbook_url: docs/runbook.md#configguardianstatenearbudget
  - name: 'fires once per cluster for an expiry that keeps failing'
    interval: 1m
    input_series:
      - series: 'config_guardian_expiries_failing{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0x4 2x10'
      - series: 'config_guardian_expiries_failing{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '0x4 2x10'
    alert_rule_test:
      - eval_time: 6m
        alertname: ConfigGuardianExpiriesFail
      - eval_time: 8m
        alertname: ConfigGuardianExpiriesFail
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, severity: warning }
            exp_annotations:
              summary: '2 temporary changes could not expire.'
              description: 'Services still read values that should have expired. The leader retries every 10 seconds.'
              runbook_url: docs/runbook.md#configguardianexpiriesfail
  - name: 'fires once per cluster for a rollout that waits, but not for a node with stale state'
    interval: 1m
    input_series:
      - series: 'config_guardian_rollout_wait_seconds{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0+60x20 0x5'
      - series: 'config_guardian_rollout_wait_seconds{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '0+60x20 0x5'
      - series: 'config_guardian_rollout_wait_seconds{job="config-guardian",namespace="prod",service="other",instance="c"}'
        values: '0+60x26'
      - series: 'config_guardian_rollout_wait_seconds{job="config-guardian",namespace="prod",service="other",instance="d"}'
        values: '0x26'
    alert_rule_test:
      - eval_time: 12m
        alertname: ConfigGuardianRolloutWaiting
      - eval_time: 15m
        alertname: ConfigGuardianRolloutWaiting
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, severity: warning }
            exp_annotations:
              summary: 'A rollout has waited 15m 0s past its start time or the end of its stage.'
              description: 'Part of the fleet may be using a change that has not proved healthy. The rollout halts after waiting for an hour.'
              runbook_url: docs/runbook.md#configguardianrolloutwaiting
      - eval_time: 22m
        alertname: ConfigGuardianRolloutWaiting
  - name: 'fires once per cluster for a halted rollout, but not when a restart resets the counter'
    interval: 1m
    input_series:
      - series: 'config_guardian_rollout_halts_total{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0x4 1x30'
      - series: 'config_guardian_rollout_halts_total{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '0x4 1x19 0x10'
    alert_rule_test:
      - eval_time: 4m
        alertname: ConfigGuardianRolloutHalted
      - eval_time: 6m
        alertname: ConfigGuardianRolloutHalted
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, severity: info }
            exp_annotations:
              summary: 'A rollout was halted in the last 15 minutes.'
              description: 'Its change was not published. Check that the instances that had it have recovered.'
              runbook_url: docs/runbook.md#configguardianrollouthalted
      - eval_time: 28m
        alertname: ConfigGuardianRolloutHalted
  - name: 'fires once per cluster while an app is worse after a change'
    interval: 1m
    input_series:
      - series: 'config_guardian_apps_worse{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0x4 1x4 0x5'
      - series: 'config_guardian_apps_worse{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '0x4 1x4 0x5'
    alert_rule_test:
      - eval_time: 4m
        alertname: ConfigGuardianAppWorse
      - eval_time: 6m
        alertname: ConfigGuardianAppWorse
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, severity: info }
            exp_annotations:
              summary: 'An app got worse after a config change, and has not recovered.'
              description: 'Nothing is undone automatically. The console and cg activity show the suspected change.'
              runbook_url: docs/runbook.md#configguardianappworse
      - eval_time: 11m
        alertname: ConfigGuardianAppWorse
  - name: 'fires for webhooks that fail for an hour, but not for a short outage'
    interval: 1m
    input_series:
      - series: 'config_guardian_webhooks_failing{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0x4 2x90'
      - series: 'config_guardian_webhooks_failing{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '1x30 0x60'
    alert_rule_test:
      - eval_time: 64m
        alertname: ConfigGuardianWebhooksFail
      - eval_time: 66m
        alertname: ConfigGuardianWebhooksFail
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, job: config-guardian, instance: a, severity: warning }
            exp_annotations:
              summary: '2 webhooks have been failing for an hour.'
              description: 'The leader a keeps retrying, and disables a webhook after five days of failures. Nothing else is affected.'
              runbook_url: docs/runbook.md#configguardianwebhooksfail
  - name: 'fires once per cluster for webhooks that a restore turned off, until they have new secrets'
    interval: 1m
    input_series:
      - series: 'config_guardian_webhooks_without_secret{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '2x4 0x5'
      - series: 'config_guardian_webhooks_without_secret{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '2x4 0x5'
    alert_rule_test:
      - eval_time: 1m
        alertname: ConfigGuardianWebhooksOff
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, severity: warning }
            exp_annotations:
              summary: '2 webhooks have been off since a restore.'
              description: 'A backup has no signing secrets, so these webhooks send nothing, not even halts, until they get new ones.'
              runbook_url: docs/runbook.md#configguardianwebhooksoff
      - eval_time: 6m
        alertname: ConfigGuardianWebhooksOff
  - name: 'fires when the Redis mirror lags and a circuit breaker is open'
    interval: 1m
    input_series:
      - series: 'config_guardian_mirror_lag_seconds{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0x4 31+60x20'
      - series: 'config_guardian_mirror_lag_seconds{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '20x20'
      - series: 'config_guardian_circuit_state{job="config-guardian",namespace="prod",service="cg",instance="b",to="redis",use="limits"}'
        values: '0x4 2 1 2 1 2 1 2 1 2 1 2x30'
      - series: 'config_guardian_outside_calls_total{job="config-guardian",namespace="prod",service="cg",instance="b",to="redis",use="limits",outcome="timed-out"}'
        values: '0x4 1+1x40'
      - series: 'config_guardian_circuit_state{job="config-guardian",namespace="prod",service="cg",instance="c",to="notices",use="tell"}'
        values: '2x40'
      - series: 'config_guardian_outside_calls_total{job="config-guardian",namespace="prod",service="cg",instance="c",to="notices",use="tell",outcome="failed"}'
        values: '12x40'
    alert_rule_test:
      - eval_time: 6m
        alertname: ConfigGuardianMirrorLags
      - eval_time: 7m
        alertname: ConfigGuardianMirrorLags
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, job: config-guardian, instance: a, severity: warning }
            exp_annotations:
              summary: 'The Redis mirror is 2m 31s behind.'
              description: 'The leader a cannot update the mirror, so its readers get stale values. The API is not affected.'
              runbook_url: docs/runbook.md#configguardianmirrorlags
      - eval_time: 9m
        alertname: ConfigGuardianOutsideAway
      - eval_time: 10m
        alertname: ConfigGuardianOutsideAway
        exp_alerts:
          - exp_labels:
              {
                namespace: prod,
                service: cg,
                job: config-guardian,
                instance: b,
                to: redis,
                use: limits,
                severity: warning,
              }
            exp_annotations:
              summary: 'redis (limits) is unavailable to b.'
              description: 'The circuit breaker is open, so the node retries only occasionally. If Redis is affected, rate limits apply per node.'
              runbook_url: docs/runbook.md#configguardianoutsideaway
  - name: 'fires once for the cluster when API tokens are about to expire'
    interval: 1m
    input_series:
      - series: 'config_guardian_program_tokens{job="config-guardian",namespace="prod",service="cg",instance="a",state="expiring"}'
        values: '0x9 2x10'
      - series: 'config_guardian_program_tokens{job="config-guardian",namespace="prod",service="cg",instance="b",state="expiring"}'
        values: '0x9 2x10'
      - series: 'config_guardian_program_tokens{job="config-guardian",namespace="prod",service="cg",instance="a",state="good"}'
        values: '5x20'
    alert_rule_test:
      - eval_time: 9m
        alertname: ConfigGuardianTokenExpires
      - eval_time: 16m
        alertname: ConfigGuardianTokenExpires
        exp_alerts:
          - exp_labels: { namespace: prod, service: cg, severity: warning }
            exp_annotations:
              summary: '2 API tokens expire within a week.'
              description: 'The backups and pipelines that use them will fail.'
              runbook_url: docs/runbook.md#configguardiantokenexpires
