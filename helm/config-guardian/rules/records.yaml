# A cluster is identified by its namespace and service labels. The chart wraps these rules in a PrometheusRule, and
# docker-compose.yml mounts them directly. npm test -- test/alert-rules tests them with promtool.
groups:
  - name: config-guardian.records
    rules:
      # The number of voters according to the leader, or else to any node, or else the number of targets. This counts a
      # voter whose target has disappeared, but not a removed one.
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
      # Voters that are up. Excludes read replicas and removed nodes.
      - record: service:config_guardian_voters_up:sum
        expr: |-
          sum by (namespace, service) (
            up{job="config-guardian",component!="replica"}
              unless on (namespace, service, instance)
            config_guardian_raft_has_vote{job="config-guardian"} == 0
          )
      # 1 if the replicas share a PostgreSQL, in which case they need no quorum.
      - record: service:config_guardian_log_is_shared:max
        expr: max by (namespace, service) (config_guardian_log_is_shared{job="config-guardian"})
      - record: service:config_guardian_raft_commit_index:max
        expr: max by (namespace, service) (config_guardian_raft_commit_index{job="config-guardian"})
      # Client requests, excluding probes, scrapes and long-lived streams.
      - record: service:config_guardian_http_requests:rate5m
        expr: |-
          sum by (namespace, service) (
            rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",route!~"/health|/ready|/metrics|/v1/watch.*"}[5m])
          )
      # Evaluates to 0 rather than no data if no request has failed yet.
      - record: service:config_guardian_http_errors:rate5m
        expr: |-
          sum by (namespace, service) (
            rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",route!~"/health|/ready|/metrics|/v1/watch.*",status=~"5.."}[5m])
          )
          or 0 * service:config_guardian_http_requests:rate5m
      # The fraction of reads slower than 100 ms.
      - record: service:config_guardian_read_slow:ratio_rate5m
        expr: |-
          1 - (
            sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method="GET",route=~"(/v1/read|/spring/)[^?]*",le="0.1"}[5m]))
            / (sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",method="GET",route=~"(/v1/read|/spring/)[^?]*"}[5m])) > 0)
          )
      - record: service:config_guardian_read_slow:ratio_rate30m
        expr: |-
          1 - (
            sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method="GET",route=~"(/v1/read|/spring/)[^?]*",le="0.1"}[30m]))
            / (sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",method="GET",route=~"(/v1/read|/spring/)[^?]*"}[30m])) > 0)
          )
      - record: service:config_guardian_read_slow:ratio_rate1h
        expr: |-
          1 - (
            sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method="GET",route=~"(/v1/read|/spring/)[^?]*",le="0.1"}[1h]))
            / (sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",method="GET",route=~"(/v1/read|/spring/)[^?]*"}[1h])) > 0)
          )
      - record: service:config_guardian_read_slow:ratio_rate6h
        expr: |-
          1 - (
            sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method="GET",route=~"(/v1/read|/spring/)[^?]*",le="0.1"}[6h]))
            / (sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",method="GET",route=~"(/v1/read|/spring/)[^?]*"}[6h])) > 0)
          )
      # The fraction of writes slower than 500 ms. Reports of services and previews are not writes. Also excludes
      # inherently slow operations: password hashing, backups, membership changes, and schema updates, which revalidate
      # configs.
      - record: service:config_guardian_write_slow:ratio_rate5m
        expr: |-
          1 - (
            sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/(watch|auth|cluster|schemas)/.+|/v1/users.*|.*/(validate|rollout-previews|approvers)",le="0.5"}[5m]))
            / (sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/(watch|auth|cluster|schemas)/.+|/v1/users.*|.*/(validate|rollout-previews|approvers)"}[5m])) > 0)
          )
      - record: service:config_guardian_write_slow:ratio_rate30m
        expr: |-
          1 - (
            sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/(watch|auth|cluster|schemas)/.+|/v1/users.*|.*/(validate|rollout-previews|approvers)",le="0.5"}[30m]))
            / (sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/(watch|auth|cluster|schemas)/.+|/v1/users.*|.*/(validate|rollout-previews|approvers)"}[30m])) > 0)
          )
      - record: service:config_guardian_write_slow:ratio_rate1h
        expr: |-
          1 - (
            sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/(watch|auth|cluster|schemas)/.+|/v1/users.*|.*/(validate|rollout-previews|approvers)",le="0.5"}[1h]))
            / (sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/(watch|auth|cluster|schemas)/.+|/v1/users.*|.*/(validate|rollout-previews|approvers)"}[1h])) > 0)
          )
      - record: service:config_guardian_write_slow:ratio_rate6h
        expr: |-
          1 - (
            sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/(watch|auth|cluster|schemas)/.+|/v1/users.*|.*/(validate|rollout-previews|approvers)",le="0.5"}[6h]))
            / (sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/(watch|auth|cluster|schemas)/.+|/v1/users.*|.*/(validate|rollout-previews|approvers)"}[6h])) > 0)
          )
      # Absolute counts, because a ratio over a few requests is meaningless.
      - record: service:config_guardian_read_slow:increase1h
        expr: |-
          sum by (namespace, service) (increase(config_guardian_http_request_duration_seconds_count{job="config-guardian",method="GET",route=~"(/v1/read|/spring/)[^?]*"}[1h]))
            - sum by (namespace, service) (increase(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method="GET",route=~"(/v1/read|/spring/)[^?]*",le="0.1"}[1h]))
      - record: service:config_guardian_read_slow:increase6h
        expr: |-
          sum by (namespace, service) (increase(config_guardian_http_request_duration_seconds_count{job="config-guardian",method="GET",route=~"(/v1/read|/spring/)[^?]*"}[6h]))
            - sum by (namespace, service) (increase(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method="GET",route=~"(/v1/read|/spring/)[^?]*",le="0.1"}[6h]))
      - record: service:config_guardian_write_slow:increase1h
        expr: |-
          sum by (namespace, service) (increase(config_guardian_http_request_duration_seconds_count{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/(watch|auth|cluster|schemas)/.+|/v1/users.*|.*/(validate|rollout-previews|approvers)"}[1h]))
            - sum by (namespace, service) (increase(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/(watch|auth|cluster|schemas)/.+|/v1/users.*|.*/(validate|rollout-previews|approvers)",le="0.5"}[1h]))
      - record: service:config_guardian_write_slow:increase6h
        expr: |-
          sum by (namespace, service) (increase(config_guardian_http_request_duration_seconds_count{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/(watch|auth|cluster|schemas)/.+|/v1/users.*|.*/(validate|rollout-previews|approvers)"}[6h]))
            - sum by (namespace, service) (increase(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/(watch|auth|cluster|schemas)/.+|/v1/users.*|.*/(validate|rollout-previews|approvers)",le="0.5"}[6h]))
