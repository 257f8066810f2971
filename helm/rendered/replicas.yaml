---
# templates/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.4.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.4.0
data:
  LOG_LEVEL: "info"
---
# templates/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.4.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.4.0
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: config-guardian
      app.kubernetes.io/instance: config-guardian
  policyTypes: [Ingress]
  ingress:
    # Members among each other.
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: config-guardian
              app.kubernetes.io/instance: config-guardian
      ports:
        - port: raft
          protocol: TCP
        - port: http
          protocol: TCP
    - ports:
        - port: http
          protocol: TCP
---
# templates/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.4.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.4.0
spec:
  # One at a time, whatever the size: the next may go when this one has caught up.
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: config-guardian
      app.kubernetes.io/instance: config-guardian
      app.kubernetes.io/component: member
---
# templates/prometheusrule.yaml
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: config-guardian-records
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.4.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.4.0
spec:
  # Recording rules of one cluster, which is what has one pair of the labels namespace and service. The chart puts them into a
  # PrometheusRule, docker-compose.yml mounts them as they are; npm run test:deploy runs them through promtool.
  groups:
    - name: config-guardian.records
      rules:
        # The members with a vote: as the leader says, else those that are left. So one whose target is gone is still missed, and
        # one that was removed is not. When none answers, its targets are counted.
        - record: service:config_guardian_voters:max
          expr: |-
            max by (namespace, service) (
              config_guardian_raft_voters{job="config-guardian"}
                and on (namespace, service, instance)
              config_guardian_raft_is_leader{job="config-guardian"} == 1
            )
              or
            max by (namespace, service) (config_guardian_raft_voters{job="config-guardian"} > 0)
              or
            count by (namespace, service) (up{job="config-guardian",component!="replica"})
        # Those that answer. Read replicas and members that were removed decide nothing.
        - record: service:config_guardian_voters_up:sum
          expr: |-
            sum by (namespace, service) (
              up{job="config-guardian",component!="replica"}
                unless on (namespace, service, instance)
              config_guardian_raft_has_vote{job="config-guardian"} == 0
            )
        # 1 where all replicas share a PostgreSQL that has their log: none of them is needed for a majority.
        - record: service:config_guardian_log_is_shared:max
          expr: max by (namespace, service) (config_guardian_log_is_shared{job="config-guardian"})
        - record: service:config_guardian_raft_commit_index:max
          expr: max by (namespace, service) (config_guardian_raft_commit_index{job="config-guardian"})
        # What clients ask for: not the probes, not what is scraped, not the streams, which last as long as a client likes.
        - record: service:config_guardian_http_requests:rate5m
          expr: |-
            sum by (namespace, service) (
              rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",route!~"/health|/ready|/metrics|/v1/watch.*"}[5m])
            )
        # 0, and not nothing, where no request has failed yet.
        - record: service:config_guardian_http_errors:rate5m
          expr: |-
            sum by (namespace, service) (
              rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",route!~"/health|/ready|/metrics|/v1/watch.*",status=~"5.."}[5m])
            )
            or 0 * service:config_guardian_http_requests:rate5m
        # The share of reads that took longer than 100 ms.
        - record: service:config_guardian_read_slow:ratio_rate5m
          expr: |-
            1 - (
              sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method="GET",route=~"/v1/read[^?]*",le="0.1"}[5m]))
              / (sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",method="GET",route=~"/v1/read[^?]*"}[5m])) > 0)
            )
        - record: service:config_guardian_read_slow:ratio_rate30m
          expr: |-
            1 - (
              sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method="GET",route=~"/v1/read[^?]*",le="0.1"}[30m]))
              / (sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",method="GET",route=~"/v1/read[^?]*"}[30m])) > 0)
            )
        - record: service:config_guardian_read_slow:ratio_rate1h
          expr: |-
            1 - (
              sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method="GET",route=~"/v1/read[^?]*",le="0.1"}[1h]))
              / (sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",method="GET",route=~"/v1/read[^?]*"}[1h])) > 0)
            )
        - record: service:config_guardian_read_slow:ratio_rate6h
          expr: |-
            1 - (
              sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method="GET",route=~"/v1/read[^?]*",le="0.1"}[6h]))
              / (sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",method="GET",route=~"/v1/read[^?]*"}[6h])) > 0)
            )
        # The share of changes that took longer than 500 ms, but for those that take long by their nature: what hashes a password,
        # backups and membership, and schemas, which are checked against every config that uses them.
        - record: service:config_guardian_write_slow:ratio_rate5m
          expr: |-
            1 - (
              sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+|/v1/cluster/.+|/v1/schemas/.+|/v1/users.*",le="0.5"}[5m]))
              / (sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+|/v1/cluster/.+|/v1/schemas/.+|/v1/users.*"}[5m])) > 0)
            )
        - record: service:config_guardian_write_slow:ratio_rate30m
          expr: |-
            1 - (
              sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+|/v1/cluster/.+|/v1/schemas/.+|/v1/users.*",le="0.5"}[30m]))
              / (sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+|/v1/cluster/.+|/v1/schemas/.+|/v1/users.*"}[30m])) > 0)
            )
        - record: service:config_guardian_write_slow:ratio_rate1h
          expr: |-
            1 - (
              sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+|/v1/cluster/.+|/v1/schemas/.+|/v1/users.*",le="0.5"}[1h]))
              / (sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+|/v1/cluster/.+|/v1/schemas/.+|/v1/users.*"}[1h])) > 0)
            )
        - record: service:config_guardian_write_slow:ratio_rate6h
          expr: |-
            1 - (
              sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+|/v1/cluster/.+|/v1/schemas/.+|/v1/users.*",le="0.5"}[6h]))
              / (sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+|/v1/cluster/.+|/v1/schemas/.+|/v1/users.*"}[6h])) > 0)
            )
        # How many they were: a share of a few requests says nothing.
        - record: service:config_guardian_read_slow:increase1h
          expr: |-
            sum by (namespace, service) (increase(config_guardian_http_request_duration_seconds_count{job="config-guardian",method="GET",route=~"/v1/read[^?]*"}[1h]))
              - sum by (namespace, service) (increase(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method="GET",route=~"/v1/read[^?]*",le="0.1"}[1h]))
        - record: service:config_guardian_read_slow:increase6h
          expr: |-
            sum by (namespace, service) (increase(config_guardian_http_request_duration_seconds_count{job="config-guardian",method="GET",route=~"/v1/read[^?]*"}[6h]))
              - sum by (namespace, service) (increase(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method="GET",route=~"/v1/read[^?]*",le="0.1"}[6h]))
        - record: service:config_guardian_write_slow:increase1h
          expr: |-
            sum by (namespace, service) (increase(config_guardian_http_request_duration_seconds_count{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+|/v1/cluster/.+|/v1/schemas/.+|/v1/users.*"}[1h]))
              - sum by (namespace, service) (increase(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+|/v1/cluster/.+|/v1/schemas/.+|/v1/users.*",le="0.5"}[1h]))
        - record: service:config_guardian_write_slow:increase6h
          expr: |-
            sum by (namespace, service) (increase(config_guardian_http_request_duration_seconds_count{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+|/v1/cluster/.+|/v1/schemas/.+|/v1/users.*"}[6h]))
              - sum by (namespace, service) (increase(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+|/v1/cluster/.+|/v1/schemas/.+|/v1/users.*",le="0.5"}[6h]))
  
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: config-guardian-alerts
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.4.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.4.0
spec:
  # Alerts of one cluster, which is what has one pair of the labels namespace and service. Each has a section in
  # docs/runbook.md. Severity critical wakes somebody, warning waits for the morning.
  groups:
    - name: config-guardian.alerts
      rules:
        - alert: ConfigGuardianAbsent
          expr: absent(up{job="config-guardian"})
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: 'Prometheus scrapes no node of Config Guardian.'
            description: 'No target has the job config-guardian: nothing below can be seen.'
            runbook_url: docs/runbook.md#configguardianabsent
        - alert: ConfigGuardianNoLeader
          expr: max by (namespace, service) (config_guardian_raft_is_leader{job="config-guardian"}) == 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: 'No member leads {{ $labels.namespace }}/{{ $labels.service }}.'
            description: 'Writes and linearizable reads are refused with 503 no-leader. An election takes about ELECTION_MS; this lasts longer.'
            runbook_url: docs/runbook.md#configguardiannoleader
        - alert: ConfigGuardianMajorityLost
          # Who knows a leader is part of a majority, also when Prometheus does not scrape all of it. One replica of a shared
          # database is enough; when none is left, nobody says that it is shared.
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
            summary: 'Only a minority of the members of {{ $labels.namespace }}/{{ $labels.service }} answer.'
            description: 'The others cannot decide anything. No acknowledged write is lost as long as the disks of a majority exist.'
            runbook_url: docs/runbook.md#configguardianmajoritylost
        - alert: ConfigGuardianMemberDown
          # Replicas of a shared database come and go with each update.
          expr: |-
            service:config_guardian_voters_up:sum < service:config_guardian_voters:max
              unless on (namespace, service)
            service:config_guardian_log_is_shared:max == 1
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: 'A member of {{ $labels.namespace }}/{{ $labels.service }} is down; {{ $value }} answer.'
            description: 'The cluster goes on, with one failure less in reserve.'
            runbook_url: docs/runbook.md#configguardianmemberdown
        - alert: ConfigGuardianReplicaDown
          # One that was scaled away is no target any more, so it is not missed.
          expr: |-
            up{job="config-guardian",component="replica"} == 0
              or
            up{job="config-guardian"} == 0 and on (namespace, service) service:config_guardian_log_is_shared:max == 1
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: 'The replica {{ $labels.instance }} does not answer.'
            description: 'It is meant to run. Nothing is at risk; the others do its share of the work.'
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
            summary: '{{ $labels.instance }} runs and is not ready.'
            description: 'It answers every probe of /ready with 503: it is cut off from the majority, catches up, lacks its database, or holds another state.'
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
            summary: '{{ $labels.instance }} has not applied what was committed two minutes ago.'
            description: 'It stands at {{ $value }}. Local reads on it are old, and linearizable ones wait. If another member fails, it cannot take its place.'
            runbook_url: docs/runbook.md#configguardianmemberlags
        - alert: ConfigGuardianStateDiffers
          expr: config_guardian_state_members_apart{job="config-guardian"} > 0
          labels:
            severity: critical
          annotations:
            summary: '{{ $labels.instance }} sees {{ $value }} members with another state at the same index.'
            description: 'The copies of the data differ. The minority has stopped serving; without a majority all have.'
            runbook_url: docs/runbook.md#configguardianstatediffers
        - alert: ConfigGuardianCannotDecrypt
          expr: config_guardian_undecryptable_values{job="config-guardian"} > 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: '{{ $labels.instance }} cannot decrypt {{ $value }} stored values.'
            description: 'Its SECRETS_KEYS lacks a key or has a different value for it. Reads of configs with these secrets fail on this node.'
            runbook_url: docs/runbook.md#configguardiancannotdecrypt
        - alert: ConfigGuardianKeyMismatch
          expr: config_guardian_encryption_key_mismatch{job="config-guardian"} == 1
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.instance }} has other SECRETS_KEYS than another member.'
            description: 'A key is missing or has a different value on some nodes, so it is not used for a rotation or a first secret.'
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
            summary: '{{ $labels.instance }} has no connection to its PostgreSQL.'
            description: 'Reads of current values go on, and so do writes until the memory for what PostgreSQL misses is full. Requests for history get 503.'
            runbook_url: docs/runbook.md#configguardiandatabasedown
        - alert: ConfigGuardianDatabaseConfirmsNothing
          # Each replica asks several times a second. They know their leader and are connected all the same while a standby is missing.
          expr: |-
            sum by (namespace, service) (increase(config_guardian_read_round_duration_seconds_count{job="config-guardian"}[2m])) == 0
              and on (namespace, service)
            service:config_guardian_log_is_shared:max == 1
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: 'The PostgreSQL that all of {{ $labels.namespace }}/{{ $labels.service }} share confirms nothing.'
            description: 'Nothing can be changed, and only reads with consistency=local are answered. It is away, or its commits wait for a standby.'
            runbook_url: docs/runbook.md#configguardiandatabaseconfirmsnothing
        - alert: ConfigGuardianDatabaseLags
          expr: |-
            config_guardian_raft_flushed_index{job="config-guardian"}
              < (config_guardian_raft_applied_index{job="config-guardian"} offset 2m)
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: 'PostgreSQL of {{ $labels.instance }} misses changes that are two minutes old.'
            description: 'It shows changes up to {{ $value }} only. History reads wait, and the memory that holds the rest grows.'
            runbook_url: docs/runbook.md#configguardiandatabaselags
        - alert: ConfigGuardianSyncSlow
          expr: histogram_quantile(0.99, sum by (namespace, service, instance, le) (rate(config_guardian_log_sync_duration_seconds_bucket{job="config-guardian"}[5m]))) > 0.25
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: 'The disk of {{ $labels.instance }} takes {{ $value | humanizeDuration }} for a sync.'
            description: 'One sync of a hundred takes so long or longer. Every write waits for the disks of a majority; heartbeats wait too when it gets worse.'
            runbook_url: docs/runbook.md#configguardiansyncslow
        - alert: ConfigGuardianDiskFills
          expr: config_guardian_data_directory_free_bytes{job="config-guardian"} / config_guardian_data_directory_size_bytes{job="config-guardian"} < 0.1
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: '{{ $value | humanizePercentage }} of the disk of {{ $labels.instance }} is left.'
            description: 'A node whose disk is full stops: it can acknowledge nothing that it cannot keep.'
            runbook_url: docs/runbook.md#configguardiandiskfills
        - alert: ConfigGuardianLeaderUnknown
          expr: config_guardian_raft_knows_leader{job="config-guardian"} == 0
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.instance }} knows no leader.'
            description: 'It refuses writes and linearizable reads. When it is alone with that, it is cut off from the majority.'
            runbook_url: docs/runbook.md#configguardianleaderunknown
        - alert: ConfigGuardianPeerLags
          # Voters alone: a learner that was scaled away lags for as long as it is away, and one that runs is told by MemberLags.
          expr: config_guardian_raft_peer_lag_entries{job="config-guardian",role="voter"} > 10000
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.member }} misses {{ $value }} entries that {{ $labels.instance }}, which leads, has.'
            description: 'It is down, cut off or too slow. If another member fails, it cannot take its place. Once the log has been trimmed, it needs a snapshot.'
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
            summary: 'Writes wait on {{ $labels.instance }} and nothing is committed.'
            description: '{{ $value }} proposals or more have waited for two minutes: a disk that does not sync, or peers that do not acknowledge.'
            runbook_url: docs/runbook.md#configguardianwritesstall
        - alert: ConfigGuardianElectionsRepeat
          # Not those that a leader asked for: each restart in order hands over.
          expr: sum by (namespace, service) (increase(config_guardian_raft_takeovers_total{job="config-guardian"}[15m])) > 3
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.namespace }}/{{ $labels.service }} has lost its leader {{ $value | humanize }} times within 15 minutes.'
            description: 'Each election stops writes for a moment. Slow disks, a full processor and lossy networks are what causes them.'
            runbook_url: docs/runbook.md#configguardianelectionsrepeat
        - alert: ConfigGuardianErrors
          expr: |-
            service:config_guardian_http_errors:rate5m
              / (service:config_guardian_http_requests:rate5m > 0.1) > 0.02
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: '{{ $value | humanizePercentage }} of the requests to {{ $labels.namespace }}/{{ $labels.service }} fail.'
            description: 'Answers with a status of 500 and above, 503 among them, without those of the probes.'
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
            summary: '{{ $value | humanizePercentage }} of the reads of {{ $labels.namespace }}/{{ $labels.service }} take longer than 100 ms.'
            description: '99.9 % of a month are to be faster. At this rate, seen over 5m and 1h, the budget of a month is gone in two days.'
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
            summary: '{{ $value | humanizePercentage }} of the reads of {{ $labels.namespace }}/{{ $labels.service }} take longer than 100 ms.'
            description: '99.9 % of a month are to be faster. At this rate, seen over 30m and 6h, the budget of a month is gone in five days.'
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
            summary: '{{ $value | humanizePercentage }} of the writes of {{ $labels.namespace }}/{{ $labels.service }} take longer than 500 ms.'
            description: '99 % of a month are to be faster. At this rate, seen over 5m and 1h, the budget of a month is gone in two days.'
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
            summary: '{{ $value | humanizePercentage }} of the writes of {{ $labels.namespace }}/{{ $labels.service }} take longer than 500 ms.'
            description: '99 % of a month are to be faster. At this rate, seen over 30m and 6h, the budget of a month is gone in five days.'
            runbook_url: docs/runbook.md#configguardianwritelatencyburnsslow
        - alert: ConfigGuardianEventLoopLags
          expr: nodejs_eventloop_lag_p99_seconds{job="config-guardian"} > 0.25
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: 'The event loop of {{ $labels.instance }} is late by {{ $value | humanizeDuration }}.'
            description: 'Everything on the node waits so long, heartbeats too: elections follow when it comes near to ELECTION_MS.'
            runbook_url: docs/runbook.md#configguardianeventlooplags
        - alert: ConfigGuardianFilesRunOut
          expr: process_open_fds{job="config-guardian"} / process_max_fds{job="config-guardian"} > 0.8
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.instance }} has {{ $value | humanizePercentage }} of the files open that it may open.'
            description: 'At the limit it takes no more connections, from clients and from peers.'
            runbook_url: docs/runbook.md#configguardianfilesrunout
        - alert: ConfigGuardianPeersRefused
          expr: sum by (namespace, service, instance, reason) (increase(config_guardian_peer_refused_connections_total{job="config-guardian"}[15m])) > 5
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.instance }} keeps refusing peers: {{ $labels.reason }}.'
            description: '{{ $value | humanize }} connections of peers were closed within 15 minutes. The cause is another secret, an expired certificate, a removed member, or a stranger.'
            runbook_url: docs/runbook.md#configguardianpeersrefused
        - alert: ConfigGuardianCertificateExpires
          expr: |-
            config_guardian_certificate_expiry_seconds{job="config-guardian"} - time() < 14 * 86400
              and config_guardian_certificate_expiry_seconds{job="config-guardian"} - time() >= 3 * 86400
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: 'The certificate of {{ $labels.instance }} for {{ $labels.use }} expires in {{ $value | humanizeDuration }}.'
            description: 'It is what the node shows now; a new one in the same files is taken without a restart.'
            runbook_url: docs/runbook.md#configguardiancertificateexpires
        - alert: ConfigGuardianCertificateExpiresSoon
          expr: config_guardian_certificate_expiry_seconds{job="config-guardian"} - time() < 3 * 86400
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: 'The certificate of {{ $labels.instance }} for {{ $labels.use }} expires within three days.'
            description: 'After that clients, or the other members, refuse each new connection to it.'
            runbook_url: docs/runbook.md#configguardiancertificateexpiressoon
        - alert: ConfigGuardianCertificateRefused
          expr: config_guardian_certificate_refused{job="config-guardian"} == 1
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.instance }} refuses the new certificate for {{ $labels.use }}.'
            description: 'It goes on with the one before until that expires. Its log says what is wrong with the files.'
            runbook_url: docs/runbook.md#configguardiancertificaterefused
        - alert: ConfigGuardianLogTimeAhead
          # The log stays ahead for a while after the clock was corrected; then the clocks of the members agree.
          expr: |-
            config_guardian_log_time_ahead_seconds{job="config-guardian"} > 5
              unless on (namespace, service, instance)
            config_guardian_clock_behind_seconds{job="config-guardian"} < 2
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: 'The log is {{ $value | humanizeDuration }} ahead of the clock of {{ $labels.instance }}.'
            description: 'One of the clocks is wrong. Replaced API keys and sessions end too soon while that of a leader is ahead.'
            runbook_url: docs/runbook.md#configguardianlogtimeahead
        - alert: ConfigGuardianMirrorLags
          expr: config_guardian_mirror_lag_seconds{job="config-guardian"} > 30
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: 'Redis has not had every change for {{ $value | humanizeDuration }}.'
            description: '{{ $labels.instance }} leads and cannot write the mirror. Who reads configs from Redis reads old ones; the API is not affected.'
            runbook_url: docs/runbook.md#configguardianmirrorlags
        - alert: ConfigGuardianWebhooksFail
          expr: config_guardian_webhooks_failing{job="config-guardian"} > 0
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: 'Receivers of {{ $value }} webhooks have accepted nothing for an hour.'
            description: '{{ $labels.instance }} leads and goes on trying. After five days of failure a webhook is disabled. Nothing else is affected.'
            runbook_url: docs/runbook.md#configguardianwebhooksfail
        - alert: ConfigGuardianOutsideAway
          # Above 0, because a trial of what hangs lasts as long as the rest before it. A circuit closes with the next call that goes
          # well: one that nobody has wanted to make for a while is no news.
          expr: |-
            config_guardian_circuit_state{job="config-guardian"} > 0
              and on (namespace, service, instance, to, use)
            sum by (namespace, service, instance, to, use) (increase(config_guardian_outside_calls_total{job="config-guardian",outcome!="ok"}[15m])) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.instance }} does without {{ $labels.to }} ({{ $labels.use }}).'
            description: 'Calls to it failed, so it is only tried now and then. Without shared limits each node counts for itself.'
            runbook_url: docs/runbook.md#configguardianoutsideaway
---
# templates/replicas.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: config-guardian-replica
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.4.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.4.0
    app.kubernetes.io/component: replica
spec:
  # How many is the business of the HorizontalPodAutoscaler.
  serviceName: config-guardian-peers
  podManagementPolicy: Parallel
  # A node id belongs to one disk for ever: a replica that was scaled away comes back on its own.
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      app.kubernetes.io/name: config-guardian
      app.kubernetes.io/instance: config-guardian
      app.kubernetes.io/component: replica
  template:
    metadata:
      labels:
        app.kubernetes.io/name: config-guardian
        app.kubernetes.io/instance: config-guardian
        app.kubernetes.io/version: "0.4.0"
        app.kubernetes.io/managed-by: Helm
        helm.sh/chart: config-guardian-0.4.0
        app.kubernetes.io/component: replica
      annotations:
        checksum/config: f3bf8d6461d0e3caeb4f3b95d3421143601603fa53d7ec9f4634d2a6722b32f2
    spec:
      serviceAccountName: config-guardian
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: config-guardian
                    app.kubernetes.io/instance: config-guardian
                    app.kubernetes.io/component: replica
      initContainers:
        # Restarts always: starts before the node, and ends after it.
        - name: postgres
          image: postgres:18-alpine
          restartPolicy: Always
          args: [postgres, -c, listen_addresses=127.0.0.1]
          env:
            - name: POSTGRES_USER
              value: config_guardian
            - name: POSTGRES_DB
              value: config_guardian
            - name: POSTGRES_INITDB_ARGS
              value: --encoding=UTF8 --locale=C
            - name: PGDATA
              value: /var/lib/postgresql/data/pgdata
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: config-guardian-secrets
                  key: postgres-password
          startupProbe:
            exec:
              command: [pg_isready, --host=127.0.0.1, --username=config_guardian]
            periodSeconds: 2
            failureThreshold: 150
          securityContext:
            runAsUser: 70
            runAsGroup: 70
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 100m
              memory: 256Mi
          volumeMounts:
            - name: postgres
              mountPath: /var/lib/postgresql/data
            - name: postgres-tmp
              mountPath: /tmp
            - name: postgres-run
              mountPath: /var/run/postgresql
      containers:
        - name: node
          image: config-guardian:0.4.0
          imagePullPolicy: IfNotPresent
          envFrom:
            - configMapRef:
                name: config-guardian
          env:
            - name: NODE_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: RAFT_ADVERTISE
              value: $(NODE_ID).config-guardian-peers.config.svc.cluster.local:7400
            - name: API_ADVERTISE
              value: http://$(NODE_ID).config-guardian-peers.config.svc.cluster.local:8080
            - name: CLUSTER_JOIN
              value: config-guardian-0.config-guardian-peers.config.svc.cluster.local:7400,config-guardian-1.config-guardian-peers.config.svc.cluster.local:7400,config-guardian-2.config-guardian-peers.config.svc.cluster.local:7400
            - name: CLUSTER_ROLE
              value: learner
            - name: CLUSTER_SECRET_FILE
              value: /run/secrets/config-guardian/cluster-secret
            - name: ADMIN_PASSWORD_FILE
              value: /run/secrets/config-guardian/admin-password
            - name: SECRETS_KEYS_FILE
              value: /run/secrets/config-guardian/secrets-keys
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: config-guardian-secrets
                  key: postgres-password
            - name: DATABASE_URL
              value: postgres://config_guardian:$(POSTGRES_PASSWORD)@127.0.0.1:5432/config_guardian
          ports:
            - name: http
              containerPort: 8080
            - name: raft
              containerPort: 7400
          startupProbe:
            httpGet:
              path: /health
              port: http
              scheme: HTTP
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet:
              path: /health
              port: http
              scheme: HTTP
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /ready
              port: http
              scheme: HTTP
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 2
          lifecycle:
            preStop:
              # Clients are sent elsewhere first; the SIGTERM that follows hands leadership over and ends within 10 s.
              exec:
                command: [sleep, "5"]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: "1"
              memory: 1Gi
          volumeMounts:
            - name: data
              mountPath: /data
            - name: tmp
              mountPath: /tmp
            - name: secret
              mountPath: /run/secrets/config-guardian
              readOnly: true
      volumes:
        - name: tmp
          emptyDir: {}
        - name: postgres-tmp
          emptyDir: {}
        - name: postgres-run
          emptyDir: {}
        - name: secret
          secret:
            secretName: config-guardian-secrets
            defaultMode: 0440
            items:
              - key: cluster-secret
                path: cluster-secret
              - key: admin-password
                path: admin-password
              - key: secrets-keys
                path: secrets-keys
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
    - metadata:
        name: postgres
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: config-guardian-replica
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.4.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.4.0
    app.kubernetes.io/component: replica
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: StatefulSet
    name: config-guardian-replica
  minReplicas: 3
  maxReplicas: 8
  metrics:
    # Of the node alone: its PostgreSQL is idle when it is read from.
    - type: ContainerResource
      containerResource:
        name: cpu
        container: node
        target:
          type: Utilization
          averageUtilization: 60
  behavior:
    scaleUp:
      # A new one copies the state first.
      stabilizationWindowSeconds: 60
      policies:
        - type: Pods
          value: 2
          periodSeconds: 60
    scaleDown:
      # Each that goes sends its watchers elsewhere.
      stabilizationWindowSeconds: 600
      policies:
        - type: Pods
          value: 1
          periodSeconds: 120
---
apiVersion: v1
kind: Service
metadata:
  name: config-guardian-read
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.4.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.4.0
    app.kubernetes.io/component: read
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/component: replica
  ports:
    - name: http
      port: 8080
      targetPort: http
      appProtocol: http
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: config-guardian-replica
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.4.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.4.0
    app.kubernetes.io/component: replica
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: config-guardian
      app.kubernetes.io/instance: config-guardian
      app.kubernetes.io/component: replica
---
# templates/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.4.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.4.0
automountServiceAccountToken: false
---
# templates/servicemonitor.yaml
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.4.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.4.0
spec:
  # The rules ask for the job config-guardian.
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels:
      app.kubernetes.io/name: config-guardian
      app.kubernetes.io/instance: config-guardian
      app.kubernetes.io/component: peers
  endpoints:
    - port: http
      path: /metrics
      interval: 15s
      relabelings:
        # Members count for the majority and replicas do not: the alerts tell them apart by this.
        - sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_component]
          targetLabel: component
---
# templates/services.yaml
apiVersion: v1
kind: Service
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.4.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.4.0
    app.kubernetes.io/component: clients
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/component: member
  ports:
    - name: http
      port: 8080
      targetPort: http
      appProtocol: http
---
apiVersion: v1
kind: Service
metadata:
  name: config-guardian-peers
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.4.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.4.0
    app.kubernetes.io/component: peers
spec:
  clusterIP: None
  # Members find each other before any of them is ready, and Prometheus sees those that are not.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
  ports:
    - name: http
      port: 8080
      targetPort: http
      appProtocol: http
    - name: raft
      port: 7400
      targetPort: raft
---
# templates/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.4.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.4.0
    app.kubernetes.io/component: member
spec:
  replicas: 3
  serviceName: config-guardian-peers
  # A cluster forms when all its first members are there.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: config-guardian
      app.kubernetes.io/instance: config-guardian
      app.kubernetes.io/component: member
  template:
    metadata:
      labels:
        app.kubernetes.io/name: config-guardian
        app.kubernetes.io/instance: config-guardian
        app.kubernetes.io/version: "0.4.0"
        app.kubernetes.io/managed-by: Helm
        helm.sh/chart: config-guardian-0.4.0
        app.kubernetes.io/component: member
      annotations:
        checksum/config: f3bf8d6461d0e3caeb4f3b95d3421143601603fa53d7ec9f4634d2a6722b32f2
    spec:
      serviceAccountName: config-guardian
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: config-guardian
                    app.kubernetes.io/instance: config-guardian
                    app.kubernetes.io/component: member
      initContainers:
        # Restarts always: starts before the node, and ends after it.
        - name: postgres
          image: postgres:18-alpine
          restartPolicy: Always
          args: [postgres, -c, listen_addresses=127.0.0.1]
          env:
            - name: POSTGRES_USER
              value: config_guardian
            - name: POSTGRES_DB
              value: config_guardian
            - name: POSTGRES_INITDB_ARGS
              value: --encoding=UTF8 --locale=C
            - name: PGDATA
              value: /var/lib/postgresql/data/pgdata
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: config-guardian-secrets
                  key: postgres-password
          startupProbe:
            exec:
              command: [pg_isready, --host=127.0.0.1, --username=config_guardian]
            periodSeconds: 2
            failureThreshold: 150
          securityContext:
            runAsUser: 70
            runAsGroup: 70
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 100m
              memory: 256Mi
          volumeMounts:
            - name: postgres
              mountPath: /var/lib/postgresql/data
            - name: postgres-tmp
              mountPath: /tmp
            - name: postgres-run
              mountPath: /var/run/postgresql
      containers:
        - name: node
          image: config-guardian:0.4.0
          imagePullPolicy: IfNotPresent
          # The first members form the cluster; those that are added later, or come back without their disk under a new name, join it.
          command: [sh, -c]
          args:
            - |
              for pair in $RENAMED_MEMBERS; do
                if [ "${pair%%=*}" = "$NODE_ID" ]; then renamed=${pair#*=}; fi
              done
              if [ -z "$renamed" ] && [ "${NODE_ID##*-}" -lt 3 ]; then
                export CLUSTER_PEERS=config-guardian-0=config-guardian-0.config-guardian-peers.config.svc.cluster.local:7400,config-guardian-1=config-guardian-1.config-guardian-peers.config.svc.cluster.local:7400,config-guardian-2=config-guardian-2.config-guardian-peers.config.svc.cluster.local:7400
              else
                export NODE_ID="${renamed:-$NODE_ID}" CLUSTER_JOIN=config-guardian-0.config-guardian-peers.config.svc.cluster.local:7400,config-guardian-1.config-guardian-peers.config.svc.cluster.local:7400,config-guardian-2.config-guardian-peers.config.svc.cluster.local:7400
              fi
              exec node dist/apps/server/src/main.js
          envFrom:
            - configMapRef:
                name: config-guardian
          env:
            - name: NODE_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: RAFT_ADVERTISE
              value: $(NODE_ID).config-guardian-peers.config.svc.cluster.local:7400
            - name: API_ADVERTISE
              value: http://$(NODE_ID).config-guardian-peers.config.svc.cluster.local:8080
            - name: CLUSTER_SECRET_FILE
              value: /run/secrets/config-guardian/cluster-secret
            - name: ADMIN_PASSWORD_FILE
              value: /run/secrets/config-guardian/admin-password
            - name: SECRETS_KEYS_FILE
              value: /run/secrets/config-guardian/secrets-keys
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: config-guardian-secrets
                  key: postgres-password
            - name: DATABASE_URL
              value: postgres://config_guardian:$(POSTGRES_PASSWORD)@127.0.0.1:5432/config_guardian
          ports:
            - name: http
              containerPort: 8080
            - name: raft
              containerPort: 7400
          startupProbe:
            httpGet:
              path: /health
              port: http
              scheme: HTTP
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet:
              path: /health
              port: http
              scheme: HTTP
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /ready
              port: http
              scheme: HTTP
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 2
          lifecycle:
            preStop:
              # Clients are sent elsewhere first; the SIGTERM that follows hands leadership over and ends within 10 s.
              exec:
                command: [sleep, "5"]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 250m
              memory: 512Mi
          volumeMounts:
            - name: data
              mountPath: /data
            - name: tmp
              mountPath: /tmp
            - name: secret
              mountPath: /run/secrets/config-guardian
              readOnly: true
      volumes:
        - name: tmp
          emptyDir: {}
        - name: postgres-tmp
          emptyDir: {}
        - name: postgres-run
          emptyDir: {}
        - name: secret
          secret:
            secretName: config-guardian-secrets
            defaultMode: 0440
            items:
              - key: cluster-secret
                path: cluster-secret
              - key: admin-password
                path: admin-password
              - key: secrets-keys
                path: secrets-keys
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
    - metadata:
        name: postgres
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
