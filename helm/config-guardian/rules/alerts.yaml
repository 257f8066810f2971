# A cluster is identified by its namespace and service labels. Each alert has a section in docs/runbook.md.
# Critical alerts should page; warnings can wait for working hours.
groups:
  - name: config-guardian.alerts
    rules:
      - alert: ConfigGuardianAbsent
        expr: absent(up{job="config-guardian"})
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: 'Prometheus has no Config Guardian targets.'
          description: 'The job config-guardian has no targets, so no other alert can fire.'
          runbook_url: docs/runbook.md#configguardianabsent
      - alert: ConfigGuardianNoLeader
        expr: max by (namespace, service) (config_guardian_raft_is_leader{job="config-guardian"}) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.namespace }}/{{ $labels.service }} has no leader.'
          description: 'Writes and linearizable reads fail with 503 no-leader. A normal election takes only about ELECTION_MS.'
          runbook_url: docs/runbook.md#configguardiannoleader
      - alert: ConfigGuardianMajorityLost
        # A node that knows a leader proves that there is a quorum, even if Prometheus misses some targets. With a
        # shared database one replica is enough; once all are down, log_is_shared disappears and the alert fires.
        expr: |-
          service:config_guardian_voters_up:sum * 2 <= service:config_guardian_voters:max
            unless on (namespace, service)
          max by (namespace, service) (config_guardian_raft_knows_leader{job="config-guardian"}) == 1
            unless on (namespace, service)
          service:config_guardian_log_is_shared:max == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.namespace }}/{{ $labels.service }} has lost its quorum.'
          description: 'Writes fail until a majority of voters is back. No acknowledged write is lost while a majority of disks survives.'
          runbook_url: docs/runbook.md#configguardianmajoritylost
      - alert: ConfigGuardianMemberDown
        # Exclude replicas on a shared database, which are replaced during every rollout.
        expr: |-
          service:config_guardian_voters_up:sum < service:config_guardian_voters:max
            unless on (namespace, service)
          service:config_guardian_log_is_shared:max == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'A voter in {{ $labels.namespace }}/{{ $labels.service }} is down ({{ $value }} up).'
          description: 'The cluster accepts writes only while a majority of its voters is up.'
          runbook_url: docs/runbook.md#configguardianmemberdown
      - alert: ConfigGuardianReplicaDown
        # A scaled-down replica is no longer a target, so it does not fire this alert.
        expr: |-
          up{job="config-guardian",component="replica"} == 0
            or
          up{job="config-guardian"} == 0 and on (namespace, service) service:config_guardian_log_is_shared:max == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Replica {{ $labels.instance }} is down.'
          description: 'No data is at risk. The other nodes take over its traffic.'
          runbook_url: docs/runbook.md#configguardianreplicadown
      - alert: ConfigGuardianMemberNotReady
        expr: |-
          (
            sum by (namespace, service, instance) (increase(config_guardian_http_request_duration_seconds_count{job="config-guardian",route="/ready",status="503"}[2m])) > 0
          )
          unless (
            sum by (namespace, service, instance) (increase(config_guardian_http_request_duration_seconds_count{job="config-guardian",route="/ready",status="200"}[2m])) > 0
          )
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} is running but not ready.'
          description: 'Every /ready probe returns 503. The node is cut off from the quorum, catching up, without its database, or has diverged.'
          runbook_url: docs/runbook.md#configguardianmembernotready
      - alert: ConfigGuardianMemberLags
        expr: |-
          config_guardian_raft_applied_index{job="config-guardian"}
            < on (namespace, service) group_left ()
          service:config_guardian_raft_commit_index:max offset 2m
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} is more than two minutes behind in applying the log.'
          description: 'Its applied index is {{ $value }}. Local reads are stale, linearizable reads wait, and it cannot stand in for a failed node.'
          runbook_url: docs/runbook.md#configguardianmemberlags
      - alert: ConfigGuardianStateDiffers
        expr: config_guardian_state_members_apart{job="config-guardian"} > 0
        labels:
          severity: critical
        annotations:
          summary: 'The state of {{ $labels.instance }} differs from {{ $value }} other nodes at the same log index.'
          description: 'Nodes in the minority have stopped serving. If no majority agrees, all nodes have stopped.'
          runbook_url: docs/runbook.md#configguardianstatediffers
      - alert: ConfigGuardianTwoClusters
        # Nodes that have stopped serving still count, because they must be emptied or shut down.
        expr: |-
          count by (namespace, service) (
            count by (namespace, service, cluster_id) (config_guardian_cluster_info{job="config-guardian"})
          ) > 1
        labels:
          severity: critical
        annotations:
          summary: 'The nodes of {{ $labels.namespace }}/{{ $labels.service }} belong to {{ $value }} different clusters.'
          description: 'Old nodes have returned after a recovery or a restore. Any that still serve can give services outdated values.'
          runbook_url: docs/runbook.md#configguardiantwoclusters
      - alert: ConfigGuardianCannotDecrypt
        expr: config_guardian_undecryptable_values{job="config-guardian"} > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} cannot decrypt {{ $value }} stored values.'
          description: 'A key in SECRETS_KEYS is missing or wrong. Reads of configs that use the affected secrets fail on this node.'
          runbook_url: docs/runbook.md#configguardiancannotdecrypt
      - alert: ConfigGuardianKeyMismatch
        expr: config_guardian_encryption_key_mismatch{job="config-guardian"} == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'SECRETS_KEYS differs between {{ $labels.instance }} and another node.'
          description: 'A key is missing or wrong on some nodes, so it cannot be used for a rotation or for the first secret.'
          runbook_url: docs/runbook.md#configguardiankeymismatch
      - alert: ConfigGuardianDatabaseDown
        expr: |-
          config_guardian_persister_connected{job="config-guardian"} == 0
            and on (namespace, service, instance)
          config_guardian_raft_commit_index{job="config-guardian"} > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} cannot connect to its PostgreSQL.'
          description: 'With a shared PostgreSQL, the node serves only local reads. With Raft, history requests fail, and writes continue until the in-memory queue is full.'
          runbook_url: docs/runbook.md#configguardiandatabasedown
      - alert: ConfigGuardianDatabaseConfirmsNothing
        # Each replica commits a read round several times a second. Leader and connection metrics stay healthy while
        # commits wait for a standby, so they cannot detect this.
        expr: |-
          sum by (namespace, service) (increase(config_guardian_read_round_duration_seconds_count{job="config-guardian"}[2m])) == 0
            and on (namespace, service)
          service:config_guardian_log_is_shared:max == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'The shared PostgreSQL of {{ $labels.namespace }}/{{ $labels.service }} is not completing commits.'
          description: 'Only reads with consistency=local work. PostgreSQL is down, or is waiting for a synchronous standby.'
          runbook_url: docs/runbook.md#configguardiandatabaseconfirmsnothing
      - alert: ConfigGuardianDatabaseLags
        expr: |-
          config_guardian_raft_flushed_index{job="config-guardian"}
            < (config_guardian_raft_applied_index{job="config-guardian"} offset 2m)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The PostgreSQL of {{ $labels.instance }} is more than two minutes behind.'
          description: 'It has flushed up to index {{ $value }}. History reads wait, and the in-memory queue is growing.'
          runbook_url: docs/runbook.md#configguardiandatabaselags
      - alert: ConfigGuardianSyncSlow
        expr: histogram_quantile(0.99, sum by (namespace, service, instance, le) (rate(config_guardian_log_sync_duration_seconds_bucket{job="config-guardian"}[5m]))) > 0.25
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'p99 fsync latency on {{ $labels.instance }} is {{ $value | humanizeDuration }}.'
          description: 'Every write waits for fsync on a majority of nodes. If the latency rises further, heartbeats are delayed too.'
          runbook_url: docs/runbook.md#configguardiansyncslow
      - alert: ConfigGuardianDiskFills
        expr: config_guardian_data_directory_free_bytes{job="config-guardian"} / config_guardian_data_directory_size_bytes{job="config-guardian"} < 0.1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: 'The data disk of {{ $labels.instance }} has only {{ $value | humanizePercentage }} free.'
          description: 'The node exits when it can no longer write its log.'
          runbook_url: docs/runbook.md#configguardiandiskfills
      - alert: ConfigGuardianStateNearBudget
        # All nodes hold the same state, so the one with the smallest budget decides.
        expr: max by (namespace, service) (config_guardian_state_bytes{job="config-guardian"} / config_guardian_state_budget_bytes{job="config-guardian"}) > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The state uses {{ $value | humanizePercentage }} of its memory budget.'
          description: 'At 100%, writes that add configs or make them larger are refused.'
          runbook_url: docs/runbook.md#configguardianstatenearbudget
      - alert: ConfigGuardianDatabaseDiskFills
        # Warns earlier than the alert for DATA_DIR, because all nodes store the same history and fill up together.
        expr: config_guardian_database_volume_free_bytes{job="config-guardian"} / config_guardian_database_volume_size_bytes{job="config-guardian"} < 0.2
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The database volume of {{ $labels.instance }} has only {{ $value | humanizePercentage }} free.'
          description: 'Writes, logins and backups fail once it is full.'
          runbook_url: docs/runbook.md#configguardiandatabasediskfills
      - alert: ConfigGuardianDatabaseDiskFull
        expr: config_guardian_database_disk_full{job="config-guardian"} == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'The database of {{ $labels.instance }} cannot write, because its disk is full.'
          description: 'Enlarge the volume. Reads of current values continue.'
          runbook_url: docs/runbook.md#configguardiandatabasediskfull
      - alert: ConfigGuardianLeaderUnknown
        expr: config_guardian_raft_knows_leader{job="config-guardian"} == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} has no leader.'
          description: 'It rejects writes and linearizable reads. If no other node is affected, it is cut off from the quorum.'
          runbook_url: docs/runbook.md#configguardianleaderunknown
      - alert: ConfigGuardianPeerLags
        # Voters only: a scaled-down learner always lags, and MemberLags covers running learners.
        expr: config_guardian_raft_peer_lag_entries{job="config-guardian",role="voter"} > 10000
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.member }} is {{ $value }} entries behind the leader {{ $labels.instance }}.'
          description: 'It is down, unreachable or too slow, and cannot stand in for a failed node. It will need a snapshot once the log is trimmed.'
          runbook_url: docs/runbook.md#configguardianpeerlags
      - alert: ConfigGuardianWritesStall
        expr: |-
          min_over_time(config_guardian_raft_pending_proposals{job="config-guardian"}[2m]) > 0
            and
          changes(config_guardian_raft_commit_index{job="config-guardian"}[2m]) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'Writes on {{ $labels.instance }} are not being committed.'
          description: 'At least {{ $value }} proposals have been pending for two minutes. A disk is stalled, or peers are not acknowledging.'
          runbook_url: docs/runbook.md#configguardianwritesstall
      - alert: ConfigGuardianElectionsRepeat
        # Leadership transfers are not counted, because every graceful restart causes one.
        expr: sum by (namespace, service) (increase(config_guardian_raft_takeovers_total{job="config-guardian"}[15m])) > 3
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.namespace }}/{{ $labels.service }} has lost its leader {{ $value | humanize }} times in 15 minutes.'
          description: 'Each election briefly pauses writes. Common causes are slow disks, CPU saturation and packet loss.'
          runbook_url: docs/runbook.md#configguardianelectionsrepeat
      - alert: ConfigGuardianErrors
        expr: |-
          service:config_guardian_http_errors:rate5m
            / (service:config_guardian_http_requests:rate5m > 0.1) > 0.02
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ $value | humanizePercentage }} of requests to {{ $labels.namespace }}/{{ $labels.service }} are failing.'
          description: 'This counts all 5xx responses, including 503, except for probes and streams.'
          runbook_url: docs/runbook.md#configguardianerrors
      - alert: ConfigGuardianReadLatencyBurnsFast
        expr: |-
          (
            service:config_guardian_read_slow:ratio_rate5m > 0.0144
            and
            service:config_guardian_read_slow:ratio_rate1h > 0.0144
              and
            service:config_guardian_read_slow:increase1h > 10
          )
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: '{{ $value | humanizePercentage }} of reads on {{ $labels.namespace }}/{{ $labels.service }} take longer than 100 ms.'
          description: 'The SLO is 99.9%. At the burn rate over 5m and 1h, the monthly error budget lasts two days.'
          runbook_url: docs/runbook.md#configguardianreadlatencyburnsfast
      - alert: ConfigGuardianReadLatencyBurnsSlow
        expr: |-
          (
            service:config_guardian_read_slow:ratio_rate30m > 0.006
            and
            service:config_guardian_read_slow:ratio_rate6h > 0.006
              and
            service:config_guardian_read_slow:increase6h > 10
          )
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: '{{ $value | humanizePercentage }} of reads on {{ $labels.namespace }}/{{ $labels.service }} take longer than 100 ms.'
          description: 'The SLO is 99.9%. At the burn rate over 30m and 6h, the monthly error budget lasts five days.'
          runbook_url: docs/runbook.md#configguardianreadlatencyburnsslow
      - alert: ConfigGuardianWriteLatencyBurnsFast
        expr: |-
          service:config_guardian_write_slow:ratio_rate5m > 0.144
            and
          service:config_guardian_write_slow:ratio_rate1h > 0.144
            and
          service:config_guardian_write_slow:increase1h > 10
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: '{{ $value | humanizePercentage }} of writes on {{ $labels.namespace }}/{{ $labels.service }} take longer than 500 ms.'
          description: 'The SLO is 99%. At the burn rate over 5m and 1h, the monthly error budget lasts two days.'
          runbook_url: docs/runbook.md#configguardianwritelatencyburnsfast
      - alert: ConfigGuardianWriteLatencyBurnsSlow
        expr: |-
          service:config_guardian_write_slow:ratio_rate30m > 0.06
            and
          service:config_guardian_write_slow:ratio_rate6h > 0.06
            and
          service:config_guardian_write_slow:increase6h > 10
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: '{{ $value | humanizePercentage }} of writes on {{ $labels.namespace }}/{{ $labels.service }} take longer than 500 ms.'
          description: 'The SLO is 99%. At the burn rate over 30m and 6h, the monthly error budget lasts five days.'
          runbook_url: docs/runbook.md#configguardianwritelatencyburnsslow
      - alert: ConfigGuardianEventLoopLags
        expr: nodejs_eventloop_lag_p99_seconds{job="config-guardian"} > 0.25
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'p99 event loop lag on {{ $labels.instance }} is {{ $value | humanizeDuration }}.'
          description: 'Requests and heartbeats are delayed. A lag near ELECTION_MS triggers elections.'
          runbook_url: docs/runbook.md#configguardianeventlooplags
      - alert: ConfigGuardianFilesRunOut
        expr: process_open_fds{job="config-guardian"} / process_max_fds{job="config-guardian"} > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} is using {{ $value | humanizePercentage }} of its file descriptors.'
          description: 'At the limit, it cannot accept connections from clients or peers.'
          runbook_url: docs/runbook.md#configguardianfilesrunout
      - alert: ConfigGuardianPeersRefused
        expr: sum by (namespace, service, instance, reason) (increase(config_guardian_peer_refused_connections_total{job="config-guardian"}[15m])) > 5
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} keeps rejecting peer connections: {{ $labels.reason }}.'
          description: '{{ $value | humanize }} connections were rejected in 15 minutes. Look for a wrong cluster secret, an expired certificate, a removed node or an unknown client.'
          runbook_url: docs/runbook.md#configguardianpeersrefused
      - alert: ConfigGuardianCertificateExpires
        expr: |-
          config_guardian_certificate_expiry_seconds{job="config-guardian"} - time() < 14 * 86400
            and config_guardian_certificate_expiry_seconds{job="config-guardian"} - time() >= 3 * 86400
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The {{ $labels.use }} certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}.'
          description: 'The date covers intermediates and the CA of peers. Replace the files, which the node reloads without a restart.'
          runbook_url: docs/runbook.md#configguardiancertificateexpires
      - alert: ConfigGuardianCertificateExpiresSoon
        expr: config_guardian_certificate_expiry_seconds{job="config-guardian"} - time() < 3 * 86400
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: 'The {{ $labels.use }} certificate of {{ $labels.instance }} expires within three days.'
          description: 'Once it has expired, new connections from clients or peers fail.'
          runbook_url: docs/runbook.md#configguardiancertificateexpiressoon
      - alert: ConfigGuardianCertificateRefused
        expr: config_guardian_certificate_refused{job="config-guardian"} == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} rejected its new {{ $labels.use }} certificate.'
          description: 'It keeps using the old certificate until that expires. Its logs give the reason.'
          runbook_url: docs/runbook.md#configguardiancertificaterefused
      - alert: ConfigGuardianLogTimeAhead
        # The log stays ahead for a while after a clock is corrected, so do not fire once the clocks agree,
        # unless it needs hours to catch up.
        expr: |-
          config_guardian_log_time_ahead_seconds{job="config-guardian"} > 5
            unless on (namespace, service, instance)
          config_guardian_clock_behind_seconds{job="config-guardian"} < 2
            or
          config_guardian_log_time_ahead_seconds{job="config-guardian"} > 900
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'Log timestamps are {{ $value | humanizeDuration }} ahead of the clock on {{ $labels.instance }}.'
          description: 'A node has the wrong time. Sessions and API key grace periods expire early while the leader has a fast clock.'
          runbook_url: docs/runbook.md#configguardianlogtimeahead
      - alert: ConfigGuardianMirrorLags
        expr: config_guardian_mirror_lag_seconds{job="config-guardian"} > 30
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'The Redis mirror is {{ $value | humanizeDuration }} behind.'
          description: 'The leader {{ $labels.instance }} cannot update the mirror, so its readers get stale values. The API is not affected.'
          runbook_url: docs/runbook.md#configguardianmirrorlags
      - alert: ConfigGuardianExpiriesFail
        expr: max by (namespace, service) (config_guardian_expiries_failing{job="config-guardian"}) > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: '{{ $value }} temporary changes could not expire.'
          description: 'Services still read values that should have expired. The leader retries every 10 seconds.'
          runbook_url: docs/runbook.md#configguardianexpiriesfail
      - alert: ConfigGuardianRolloutWaiting
        # Use the minimum, because a node that is cut off does not learn that the rollout has moved on.
        expr: min by (namespace, service) (config_guardian_rollout_wait_seconds{job="config-guardian"}) > 600
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'A rollout has waited {{ $value | humanizeDuration }} past its start time or the end of its stage.'
          description: 'Part of the fleet may be using a change that has not proved healthy. The rollout halts after waiting for an hour.'
          runbook_url: docs/runbook.md#configguardianrolloutwaiting
      - alert: ConfigGuardianRolloutHalted
        expr: max by (namespace, service) (increase(config_guardian_rollout_halts_total{job="config-guardian"}[15m])) > 0
        labels:
          severity: info
        annotations:
          summary: 'A rollout was halted in the last 15 minutes.'
          description: 'Its change was not published. Check that the instances that had it have recovered.'
          runbook_url: docs/runbook.md#configguardianrollouthalted
      - alert: ConfigGuardianAppWorse
        expr: max by (namespace, service) (config_guardian_apps_worse{job="config-guardian"}) > 0
        labels:
          severity: info
        annotations:
          summary: 'An app got worse after a config change, and has not recovered.'
          description: 'Nothing is undone automatically. The console and cg activity show the suspected change.'
          runbook_url: docs/runbook.md#configguardianappworse
      - alert: ConfigGuardianWebhooksFail
        expr: config_guardian_webhooks_failing{job="config-guardian"} > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: '{{ $value }} webhooks have been failing for an hour.'
          description: 'The leader {{ $labels.instance }} keeps retrying, and disables a webhook after five days of failures. Nothing else is affected.'
          runbook_url: docs/runbook.md#configguardianwebhooksfail
      - alert: ConfigGuardianWebhooksOff
        expr: max by (namespace, service) (config_guardian_webhooks_without_secret{job="config-guardian"}) > 0
        labels:
          severity: warning
        annotations:
          summary: '{{ $value }} webhooks have been off since a restore.'
          description: 'A backup has no signing secrets, so these webhooks send nothing, not even halts, until they get new ones.'
          runbook_url: docs/runbook.md#configguardianwebhooksoff
      - alert: ConfigGuardianOutsideAway
        # Include the half-open state, because a probe call that hangs lasts as long as the open state before it. A
        # circuit closes only on a successful call, so ignore circuits without recent calls.
        expr: |-
          config_guardian_circuit_state{job="config-guardian"} > 0
            and on (namespace, service, instance, to, use)
          sum by (namespace, service, instance, to, use) (increase(config_guardian_outside_calls_total{job="config-guardian",outcome!="ok"}[15m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.to }} ({{ $labels.use }}) is unavailable to {{ $labels.instance }}.'
          description: 'The circuit breaker is open, so the node retries only occasionally. If Redis is affected, rate limits apply per node.'
          runbook_url: docs/runbook.md#configguardianoutsideaway
      - alert: ConfigGuardianBackupOverdue
        # A node reports 0 after a restart, so look back for the latest backup. A cluster that has never been backed
        # up, or no longer exists, does not alert.
        expr: |-
          time() - (max by (namespace, service) (max_over_time(config_guardian_last_backup_timestamp_seconds{job="config-guardian"}[14d])) > 0) > 26 * 3600
            and on (namespace, service)
          up{job="config-guardian"}
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.namespace }}/{{ $labels.service }} has not been backed up for over 26 hours.'
          description: 'If all nodes are lost, so are the writes since the last backup.'
          runbook_url: docs/runbook.md#configguardianbackupoverdue
      - alert: ConfigGuardianTokenExpires
        expr: max by (namespace, service) (config_guardian_program_tokens{job="config-guardian",state="expiring"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $value }} API tokens expire within a week.'
          description: 'The backups and pipelines that use them will fail.'
          runbook_url: docs/runbook.md#configguardiantokenexpires
