# Run with promtool. npm test -- test/alert-rules does so if it is installed (apt-get install prometheus).
rule_files:
  - ../../helm/config-guardian/rules/records.yaml
  - ../../helm/config-guardian/rules/alerts.yaml
evaluation_interval: 1m
tests:
  - name: 'fires nothing for a healthy three-node cluster'
    interval: 1m
    input_series:
      - series: 'config_guardian_mirror_lag_seconds{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0x90'
      - series: 'config_guardian_cluster_info{job="config-guardian",namespace="prod",service="cg",instance="a",cluster_id="one",version="1.0.0"}'
        values: '1x90'
      - series: 'config_guardian_cluster_info{job="config-guardian",namespace="prod",service="cg",instance="b",cluster_id="one",version="1.0.0"}'
        values: '1x90'
      - series: 'config_guardian_webhooks_failing{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0x90'
      - series: 'config_guardian_expiries_failing{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0x90'
      - series: 'config_guardian_state_bytes{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '79x90'
      - series: 'config_guardian_state_budget_bytes{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '100x90'
      - series: 'config_guardian_rollout_wait_seconds{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0x90'
      - series: 'config_guardian_circuit_state{job="config-guardian",namespace="prod",service="cg",instance="a",to="redis",use="limits"}'
        values: '0x90'
      - series: 'up{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '1x90'
      - series: 'up{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '1x90'
      - series: 'up{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '1x90'
      - series: 'config_guardian_raft_is_leader{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '1x90'
      - series: 'config_guardian_raft_is_leader{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '0x90'
      - series: 'config_guardian_raft_is_leader{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '0x90'
      - series: 'config_guardian_raft_term{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '2x90'
      - series: 'config_guardian_raft_term{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '2x90'
      - series: 'config_guardian_raft_term{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '2x90'
      - series: 'config_guardian_raft_commit_index{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '100+5x90'
      - series: 'config_guardian_raft_commit_index{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '100+5x90'
      - series: 'config_guardian_raft_commit_index{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '100+5x90'
      - series: 'config_guardian_raft_applied_index{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '100+5x90'
      - series: 'config_guardian_raft_applied_index{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '95+5x90'
      - series: 'config_guardian_raft_applied_index{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '95+5x90'
      - series: 'config_guardian_raft_flushed_index{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '95+5x90'
      - series: 'config_guardian_raft_flushed_index{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '95+5x90'
      - series: 'config_guardian_raft_flushed_index{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '95+5x90'
      - series: 'config_guardian_state_members_apart{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0x90'
      - series: 'config_guardian_state_members_apart{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '0x90'
      - series: 'config_guardian_state_members_apart{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '0x90'
      - series: 'config_guardian_log_is_shared{job="config-guardian",namespace="prod",service="sharing",instance="a"}'
        values: '1x90'
      - series: 'config_guardian_read_round_duration_seconds_count{job="config-guardian",namespace="prod",service="sharing",instance="a"}'
        values: '0+600x90'
      - series: 'config_guardian_persister_connected{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '1x90'
      - series: 'config_guardian_persister_connected{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '1x90'
      - series: 'config_guardian_persister_connected{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '1x90'
      - series: 'config_guardian_raft_pending_proposals{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '3x90'
      - series: 'config_guardian_raft_pending_proposals{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '0x90'
      - series: 'config_guardian_raft_pending_proposals{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '0x90'
      - series: 'nodejs_eventloop_lag_p99_seconds{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0.02x90'
      - series: 'nodejs_eventloop_lag_p99_seconds{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '0.02x90'
      - series: 'nodejs_eventloop_lag_p99_seconds{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '0.02x90'
      - series: 'process_open_fds{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '50x90'
      - series: 'process_open_fds{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '50x90'
      - series: 'process_open_fds{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '50x90'
      - series: 'process_max_fds{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '1000x90'
      - series: 'process_max_fds{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '1000x90'
      - series: 'process_max_fds{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '1000x90'
      - series: 'config_guardian_http_request_duration_seconds_count{job="config-guardian",namespace="prod",service="cg",instance="a",method="GET",route="/v1/read/:key",status="200"}'
        values: '0+600x90'
      - series: 'config_guardian_http_request_duration_seconds_bucket{job="config-guardian",namespace="prod",service="cg",instance="a",method="GET",route="/v1/read/:key",status="200",le="0.1"}'
        values: '0+600x90'
      - series: 'config_guardian_http_request_duration_seconds_count{job="config-guardian",namespace="prod",service="cg",instance="a",method="PUT",route="/v1/projects/:projectId/configs/:key",status="200"}'
        values: '0+60x90'
      - series: 'config_guardian_http_request_duration_seconds_bucket{job="config-guardian",namespace="prod",service="cg",instance="a",method="PUT",route="/v1/projects/:projectId/configs/:key",status="200",le="0.5"}'
        values: '0+60x90'
      - series: 'config_guardian_http_request_duration_seconds_count{job="config-guardian",namespace="prod",service="cg",instance="a",method="GET",route="/ready",status="200"}'
        values: '0+6x90'
      - series: 'config_guardian_database_volume_free_bytes{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '90x400'
      - series: 'config_guardian_database_volume_size_bytes{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '100x400'
      - series: 'config_guardian_database_disk_full{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0x400'
      - series: 'config_guardian_data_directory_free_bytes{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '90x400'
      - series: 'config_guardian_data_directory_size_bytes{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '100x400'
      - series: 'config_guardian_raft_knows_leader{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '1x400'
      - series: 'config_guardian_data_directory_free_bytes{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '90x400'
      - series: 'config_guardian_data_directory_size_bytes{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '100x400'
      - series: 'config_guardian_raft_knows_leader{job="config-guardian",namespace="prod",service="cg",instance="b"}'
        values: '1x400'
      - series: 'config_guardian_data_directory_free_bytes{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '90x400'
      - series: 'config_guardian_data_directory_size_bytes{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '100x400'
      - series: 'config_guardian_raft_knows_leader{job="config-guardian",namespace="prod",service="cg",instance="c"}'
        values: '1x400'
      - series: 'config_guardian_raft_peer_lag_entries{job="config-guardian",namespace="prod",service="cg",instance="a",member="b",role="voter"}'
        values: '5x400'
      - series: 'config_guardian_log_sync_duration_seconds_bucket{job="config-guardian",namespace="prod",service="cg",instance="a",le="0.25"}'
        values: '0+60x400'
      - series: 'config_guardian_log_sync_duration_seconds_bucket{job="config-guardian",namespace="prod",service="cg",instance="a",le="+Inf"}'
        values: '0+60x400'
      - series: 'config_guardian_certificate_expiry_seconds{job="config-guardian",namespace="prod",service="cg",instance="a",use="api"}'
        values: '4000000000x90'
      - series: 'config_guardian_certificate_refused{job="config-guardian",namespace="prod",service="cg",instance="a",use="api"}'
        values: '0x90'
      - series: 'config_guardian_undecryptable_values{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0x90'
      - series: 'config_guardian_encryption_key_mismatch{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0x90'
      - series: 'config_guardian_log_time_ahead_seconds{job="config-guardian",namespace="prod",service="cg",instance="a"}'
        values: '0x90'
    alert_rule_test:
      - eval_time: 80m
        alertname: ConfigGuardianAbsent
      - eval_time: 80m
        alertname: ConfigGuardianNoLeader
      - eval_time: 80m
        alertname: ConfigGuardianMajorityLost
      - eval_time: 80m
        alertname: ConfigGuardianMemberDown
      - eval_time: 80m
        alertname: ConfigGuardianReplicaDown
      - eval_time: 80m
        alertname: ConfigGuardianMemberNotReady
      - eval_time: 80m
        alertname: ConfigGuardianMemberLags
      - eval_time: 80m
        alertname: ConfigGuardianStateDiffers
      - eval_time: 80m
        alertname: ConfigGuardianTwoClusters
      - eval_time: 80m
        alertname: ConfigGuardianDatabaseDown
      - eval_time: 80m
        alertname: ConfigGuardianDatabaseConfirmsNothing
      - eval_time: 80m
        alertname: ConfigGuardianDatabaseLags
      - eval_time: 80m
        alertname: ConfigGuardianSyncSlow
      - eval_time: 80m
        alertname: ConfigGuardianDiskFills
      - eval_time: 80m
        alertname: ConfigGuardianDatabaseDiskFills
      - eval_time: 80m
        alertname: ConfigGuardianDatabaseDiskFull
      - eval_time: 80m
        alertname: ConfigGuardianLeaderUnknown
      - eval_time: 80m
        alertname: ConfigGuardianPeerLags
      - eval_time: 80m
        alertname: ConfigGuardianWritesStall
      - eval_time: 80m
        alertname: ConfigGuardianElectionsRepeat
      - eval_time: 80m
        alertname: ConfigGuardianErrors
      - eval_time: 80m
        alertname: ConfigGuardianReadLatencyBurnsFast
      - eval_time: 80m
        alertname: ConfigGuardianReadLatencyBurnsSlow
      - eval_time: 80m
        alertname: ConfigGuardianWriteLatencyBurnsFast
      - eval_time: 80m
        alertname: ConfigGuardianWriteLatencyBurnsSlow
      - eval_time: 80m
        alertname: ConfigGuardianEventLoopLags
      - eval_time: 80m
        alertname: ConfigGuardianFilesRunOut
      - eval_time: 80m
        alertname: ConfigGuardianPeersRefused
      - eval_time: 80m
        alertname: ConfigGuardianCertificateExpires
      - eval_time: 80m
        alertname: ConfigGuardianCertificateExpiresSoon
      - eval_time: 80m
        alertname: ConfigGuardianCertificateRefused
      - eval_time: 80m
        alertname: ConfigGuardianCannotDecrypt
      - eval_time: 80m
        alertname: ConfigGuardianKeyMismatch
      - eval_time: 80m
        alertname: ConfigGuardianLogTimeAhead
      - eval_time: 80m
        alertname: ConfigGuardianMirrorLags
      - eval_time: 80m
        alertname: ConfigGuardianExpiriesFail
      - eval_time: 80m
        alertname: ConfigGuardianStateNearBudget
      - eval_time: 80m
        alertname: ConfigGuardianRolloutWaiting
      - eval_time: 80m
        alertname: ConfigGuardianRolloutHalted
      - eval_time: 80m
        alertname: ConfigGuardianAppWorse
      - eval_time: 80m
        alertname: ConfigGuardianWebhooksFail
      - eval_time: 80m
        alertname: ConfigGuardianWebhooksOff
      - eval_time: 80m
        alertname: ConfigGuardianOutsideAway
      - eval_time: 80m
        alertname: ConfigGuardianBackupOverdue
      - eval_time: 80m
        alertname: ConfigGuardianTokenExpires
