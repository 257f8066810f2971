# Run by promtool, and by npm run test:deploy where promtool is installed (apt-get install prometheus).
rule_files:
  - ../../helm/config-guardian/rules/records.yaml
  - ../../helm/config-guardian/rules/alerts.yaml
evaluation_interval: 1m
tests:
  - name: 'tells at once that states differ'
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
              summary: 'a sees 1 members with another state at the same index.'
              description: 'The copies of the data differ. The minority has stopped serving; without a majority all have.'
              runbook_url: docs/runbook.md#configguardianstatediffers
          - exp_labels: { namespace: prod, service: cg, job: config-guardian, instance: b, severity: critical }
            exp_annotations:
              summary: 'b sees 1 members with another state at the same index.'
              description: 'The copies of the data differ. The minority has stopped serving; without a majority all have.'
              runbook_url: docs/runbook.md#configguardianstatediffers
  - name: 'reports a node that cannot decrypt, and not the healthy one'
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
              description: 'Its SECRETS_KEYS lacks a key or has a different value for it. Reads of configs with these secrets fail on this node.'
              runbook_url: docs/runbook.md#configguardiancannotdecrypt
  - name: 'reports keys that keep differing, and not a rolling restart'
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
              summary: 'a has other SECRETS_KEYS than another member.'
              description: 'A key is missing or has a different value on some nodes, so it is not used for a rotation or a first secret.'
              runbook_url: docs/runbook.md#configguardiankeymismatch
  - name: 'tells a database that is away, and not that of a node that starts'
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
              summary: 'a has no connection to its PostgreSQL.'
              description: 'Reads of current values go on, and so do writes until the memory for what PostgreSQL misses is full. Requests for history get 503.'
              runbook_url: docs/runbook.md#configguardiandatabasedown
  - name: 'tells a shared database that confirms nothing to anybody, though all are connected'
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
              summary: 'The PostgreSQL that all of prod/cg share confirms nothing.'
              description: 'Nothing can be changed, and only reads with consistency=local are answered. It is away, or its commits wait for a standby.'
              runbook_url: docs/runbook.md#configguardiandatabaseconfirmsnothing
  - name: 'tells a database that falls behind'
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
              summary: 'PostgreSQL of a misses changes that are two minutes old.'
              description: 'It shows changes up to 40 only. History reads wait, and the memory that holds the rest grows.'
              runbook_url: docs/runbook.md#configguardiandatabaselags
  - name: 'tells writes that wait while nothing is committed'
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
              summary: 'Writes wait on a and nothing is committed.'
              description: '7 proposals or more have waited for two minutes: a disk that does not sync, or peers that do not acknowledge.'
              runbook_url: docs/runbook.md#configguardianwritesstall
  - name: 'tells elections that repeat'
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
              summary: 'prod/cg has lost its leader 5 times within 15 minutes.'
              description: 'Each election stops writes for a moment. Slow disks, a full processor and lossy networks are what causes them.'
              runbook_url: docs/runbook.md#configguardianelectionsrepeat
      - eval_time: 22m
        alertname: ConfigGuardianElectionsRepeat
  - name: 'tells a disk that syncs slowly'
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
              summary: 'The disk of a takes 497.5ms for a sync.'
              description: 'One sync of a hundred takes so long or longer. Every write waits for the disks of a majority; heartbeats wait too when it gets worse.'
              runbook_url: docs/runbook.md#configguardiansyncslow
  - name: 'tells a disk that fills'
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
              summary: '9% of the disk of a is left.'
              description: 'A node whose disk is full stops: it can acknowledge nothing that it cannot keep.'
              runbook_url: docs/runbook.md#configguardiandiskfills
  - name: 'tells a member that knows no leader'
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
              summary: 'a knows no leader.'
              description: 'It refuses writes and linearizable reads. When it is alone with that, it is cut off from the majority.'
              runbook_url: docs/runbook.md#configguardianleaderunknown
  - name: 'tells which member lags behind the leader'
    interval: 1m
    input_series:
      - series: 'config_guardian_raft_peer_lag_entries{job="config-guardian",namespace="prod",service="cg",instance="a",member="c",role="voter"}'
        values: '20000x20'
      - series: 'config_guardian_raft_peer_lag_entries{job="config-guardian",namespace="prod",service="cg",instance="a",member="b",role="voter"}'
        values: '3x20'
      # Scaled away.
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
              summary: 'c misses 20000 entries that a, which leads, has.'
              description: 'It is down, cut off or too slow. If another member fails, it cannot take its place. Once the log has been trimmed, it needs a snapshot.'
              runbook_url: docs/runbook.md#configguardianpeerlags
  - name: 'tells certificates that expire, two weeks and three days before'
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
              summary: 'The certificate of a for api expires in 11d 13h 36m 40s.'
              description: 'It is what the node shows now; a new one in the same files is taken without a restart.'
              runbook_url: docs/runbook.md#configguardiancertificateexpires
      - eval_time: 10m
        alertname: ConfigGuardianCertificateExpiresSoon
        exp_alerts:
          - exp_labels:
              { namespace: prod, service: cg, job: config-guardian, instance: b, use: peers, severity: critical }
            exp_annotations:
              summary: 'The certificate of b for peers expires within three days.'
              description: 'After that clients, or the other members, refuse each new connection to it.'
              runbook_url: docs/runbook.md#configguardiancertificateexpiressoon
  - name: 'tells a new certificate that is refused for longer than its files take to change'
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
              summary: 'a refuses the new certificate for api.'
              description: 'It goes on with the one before until that expires. Its log says what is wrong with the files.'
              runbook_url: docs/runbook.md#configguardiancertificaterefused
  - name: 'tells that a clock is wrong, and not that one is a little late'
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
              summary: 'The log is 2m 0s ahead of the clock of a.'
              description: 'One of the clocks is wrong. Replaced API keys and sessions end too soon while that of a leader is ahead.'
              runbook_url: docs/runbook.md#configguardianlogtimeahead
  - name: 'tells of receivers that accept nothing for an hour, and of none that was away for a while'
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
              summary: 'Receivers of 2 webhooks have accepted nothing for an hour.'
              description: 'a leads and goes on trying. After five days of failure a webhook is disabled. Nothing else is affected.'
              runbook_url: docs/runbook.md#configguardianwebhooksfail
  - name: 'tells that Redis is not written, and that something outside is away'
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
              summary: 'Redis has not had every change for 2m 31s.'
              description: 'a leads and cannot write the mirror. Who reads configs from Redis reads old ones; the API is not affected.'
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
              summary: 'b does without redis (limits).'
              description: 'Calls to it failed, so it is only tried now and then. Without shared limits each node counts for itself.'
              runbook_url: docs/runbook.md#configguardianoutsideaway
