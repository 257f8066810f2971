---
# Source: config-guardian/templates/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.10.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: "config-guardian-0.10.0"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: config-guardian
      app.kubernetes.io/instance: config-guardian
  policyTypes: [Ingress]
  ingress:
    # Peer traffic between nodes.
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
      from:
        - namespaceSelector:
            matchLabels:
              config-guardian: client
        # The pod of helm test.
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: config-guardian-test
              app.kubernetes.io/instance: config-guardian
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
---
# Source: config-guardian/templates/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.10.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: "config-guardian-0.10.0"
spec:
  # Evict one pod at a time, regardless of the cluster size, so that each can catch up first.
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: config-guardian
      app.kubernetes.io/instance: config-guardian
      app.kubernetes.io/component: member
---
# Source: config-guardian/templates/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.10.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: "config-guardian-0.10.0"
automountServiceAccountToken: false
---
# Source: config-guardian/templates/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.10.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: "config-guardian-0.10.0"
data:
  AUTH_RULES: "strict"
  LOG_LEVEL: "info"
  RATE_LIMIT_ADMIN: "600"
  REMOVAL_DRAIN_TIME: "15s"
  REQUIRE_HTTPS: "true"
  TRUST_PROXY: "true"
---
# Source: config-guardian/templates/dashboards.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: config-guardian-dashboards
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.10.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: "config-guardian-0.10.0"
    grafana_dashboard: "1"
data:
  operators.json: |-
    {
      "uid": "config-guardian-operators",
      "title": "Config Guardian: cluster",
      "tags": [
        "config-guardian"
      ],
      "timezone": "browser",
      "schemaVersion": 39,
      "refresh": "30s",
      "time": {
        "from": "now-3h",
        "to": "now"
      },
      "templating": {
        "list": [
          {
            "name": "datasource",
            "type": "datasource",
            "query": "prometheus"
          },
          {
            "name": "namespace",
            "type": "query",
            "datasource": {
              "type": "prometheus",
              "uid": "${datasource}"
            },
            "definition": "label_values(config_guardian_raft_term{}, namespace)",
            "query": {
              "query": "label_values(config_guardian_raft_term{}, namespace)",
              "refId": "namespace"
            },
            "refresh": 2,
            "sort": 1
          },
          {
            "name": "service",
            "type": "query",
            "datasource": {
              "type": "prometheus",
              "uid": "${datasource}"
            },
            "definition": "label_values(config_guardian_raft_term{namespace=\"$namespace\"}, service)",
            "query": {
              "query": "label_values(config_guardian_raft_term{namespace=\"$namespace\"}, service)",
              "refId": "service"
            },
            "refresh": 2,
            "sort": 1
          }
        ]
      },
      "panels": [
        {
          "id": 1,
          "type": "row",
          "title": "Health",
          "collapsed": false,
          "panels": [],
          "gridPos": {
            "x": 0,
            "y": 0,
            "w": 24,
            "h": 1
          }
        },
        {
          "id": 2,
          "type": "stat",
          "title": "Nodes up",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 1,
            "w": 4,
            "h": 4
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "colorMode": "value"
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(up{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"})",
              "legendFormat": ""
            }
          ]
        },
        {
          "id": 3,
          "type": "stat",
          "title": "Leaders",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 4,
            "y": 1,
            "w": 4,
            "h": 4
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "red",
                    "value": null
                  },
                  {
                    "color": "green",
                    "value": 1
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "colorMode": "value"
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(config_guardian_raft_is_leader{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"})",
              "legendFormat": ""
            }
          ]
        },
        {
          "id": 4,
          "type": "stat",
          "title": "Diverged nodes",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 8,
            "y": 1,
            "w": 4,
            "h": 4
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 1
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "colorMode": "value"
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(config_guardian_state_members_apart{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"})",
              "legendFormat": ""
            }
          ]
        },
        {
          "id": 5,
          "type": "stat",
          "title": "Databases connected",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 1,
            "w": 4,
            "h": 4
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "colorMode": "value"
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(config_guardian_persister_connected{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"})",
              "legendFormat": ""
            }
          ]
        },
        {
          "id": 6,
          "type": "stat",
          "title": "Term",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 16,
            "y": 1,
            "w": 4,
            "h": 4
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "colorMode": "value"
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(config_guardian_raft_term{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"})",
              "legendFormat": ""
            }
          ]
        },
        {
          "id": 7,
          "type": "stat",
          "title": "Errors",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 20,
            "y": 1,
            "w": 4,
            "h": 4
          },
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 0.02
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "colorMode": "value"
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "service:config_guardian_http_errors:rate5m{namespace=\"$namespace\",service=\"$service\"} / (service:config_guardian_http_requests:rate5m{namespace=\"$namespace\",service=\"$service\"} > 0)",
              "legendFormat": ""
            }
          ]
        },
        {
          "id": 8,
          "type": "row",
          "title": "Client traffic",
          "collapsed": false,
          "panels": [],
          "gridPos": {
            "x": 0,
            "y": 5,
            "w": 24,
            "h": 1
          }
        },
        {
          "id": 9,
          "type": "timeseries",
          "title": "Requests by status",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 6,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "reqps",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (status) (rate(config_guardian_http_request_duration_seconds_count{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\",route!~\"/health|/ready|/metrics|/v1/watch.*\"}[$__rate_interval]))",
              "legendFormat": "{{status}}"
            }
          ]
        },
        {
          "id": 10,
          "type": "timeseries",
          "title": "Read latency",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 8,
            "y": 6,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "histogram_quantile(0.5, sum by (le) (rate(config_guardian_http_request_duration_seconds_bucket{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\",method=\"GET\",route=~\"(/v1/read|/spring/)[^?]*\"}[$__rate_interval])))",
              "legendFormat": "50 %"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "histogram_quantile(0.99, sum by (le) (rate(config_guardian_http_request_duration_seconds_bucket{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\",method=\"GET\",route=~\"(/v1/read|/spring/)[^?]*\"}[$__rate_interval])))",
              "legendFormat": "99 %"
            },
            {
              "refId": "C",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "histogram_quantile(0.999, sum by (le) (rate(config_guardian_http_request_duration_seconds_bucket{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\",method=\"GET\",route=~\"(/v1/read|/spring/)[^?]*\"}[$__rate_interval])))",
              "legendFormat": "99.9 %"
            }
          ]
        },
        {
          "id": 11,
          "type": "timeseries",
          "title": "Write latency",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 16,
            "y": 6,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "histogram_quantile(0.5, sum by (le) (rate(config_guardian_http_request_duration_seconds_bucket{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\",method=~\"POST|PUT|PATCH|DELETE\",route=~\"/v1/.+\",route!~\"/v1/(watch|auth|cluster|schemas)/.+|/v1/users.*|.*/(validate|rollout-previews|approvers)\"}[$__rate_interval])))",
              "legendFormat": "50 %"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "histogram_quantile(0.99, sum by (le) (rate(config_guardian_http_request_duration_seconds_bucket{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\",method=~\"POST|PUT|PATCH|DELETE\",route=~\"/v1/.+\",route!~\"/v1/(watch|auth|cluster|schemas)/.+|/v1/users.*|.*/(validate|rollout-previews|approvers)\"}[$__rate_interval])))",
              "legendFormat": "99 %"
            }
          ]
        },
        {
          "id": 12,
          "type": "timeseries",
          "title": "Commands by outcome",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 14,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "ops",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (type, outcome) (rate(config_guardian_commands_total{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}[$__rate_interval]))",
              "legendFormat": "{{type}} {{outcome}}"
            }
          ]
        },
        {
          "id": 13,
          "type": "timeseries",
          "title": "Watchers",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 8,
            "y": 14,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (instance, kind) (config_guardian_watchers{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"})",
              "legendFormat": "{{instance}} {{kind}}"
            }
          ]
        },
        {
          "id": 14,
          "type": "timeseries",
          "title": "Slow streams closed",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 16,
            "y": 14,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "ops",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (instance) (rate(config_guardian_watchers_cut_off_total{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}[$__rate_interval]))",
              "legendFormat": "{{instance}}"
            }
          ]
        },
        {
          "id": 15,
          "type": "row",
          "title": "Replication",
          "collapsed": false,
          "panels": [],
          "gridPos": {
            "x": 0,
            "y": 22,
            "w": 24,
            "h": 1
          }
        },
        {
          "id": 16,
          "type": "timeseries",
          "title": "Leader",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 23,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "config_guardian_raft_is_leader{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}",
              "legendFormat": "{{instance}}"
            }
          ]
        },
        {
          "id": 17,
          "type": "timeseries",
          "title": "Apply lag (entries)",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 8,
            "y": 23,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "scalar(max(config_guardian_raft_commit_index{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"})) - (config_guardian_raft_applied_index{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"} > 0)",
              "legendFormat": "{{instance}}"
            }
          ]
        },
        {
          "id": 18,
          "type": "timeseries",
          "title": "Pending proposals",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 16,
            "y": 23,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "config_guardian_raft_pending_proposals{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}",
              "legendFormat": "{{instance}}"
            }
          ]
        },
        {
          "id": 19,
          "type": "timeseries",
          "title": "PostgreSQL lag (entries)",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 31,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "config_guardian_raft_applied_index{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"} - (config_guardian_raft_flushed_index{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"} > 0)",
              "legendFormat": "{{instance}}"
            }
          ]
        },
        {
          "id": 20,
          "type": "timeseries",
          "title": "PostgreSQL queue size",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 8,
            "y": 31,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "bytes",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "config_guardian_persister_pending_bytes{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}",
              "legendFormat": "{{instance}}"
            }
          ]
        },
        {
          "id": 21,
          "type": "timeseries",
          "title": "Rejected peer connections",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 16,
            "y": 31,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "ops",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (instance, reason) (rate(config_guardian_peer_refused_connections_total{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}[$__rate_interval]))",
              "legendFormat": "{{instance}} {{reason}}"
            }
          ]
        },
        {
          "id": 22,
          "type": "timeseries",
          "title": "Read round latency (p99)",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 39,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "histogram_quantile(0.99, sum by (instance, le) (rate(config_guardian_read_round_duration_seconds_bucket{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}[$__rate_interval])))",
              "legendFormat": "{{instance}}"
            }
          ]
        },
        {
          "id": 23,
          "type": "timeseries",
          "title": "fsync latency (p99)",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 8,
            "y": 39,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "histogram_quantile(0.99, sum by (instance, le) (rate(config_guardian_log_sync_duration_seconds_bucket{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}[$__rate_interval])))",
              "legendFormat": "{{instance}}"
            }
          ]
        },
        {
          "id": 24,
          "type": "timeseries",
          "title": "PostgreSQL batch latency (p99)",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 16,
            "y": 39,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "histogram_quantile(0.99, sum by (instance, le) (rate(config_guardian_persister_batch_duration_seconds_bucket{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}[$__rate_interval])))",
              "legendFormat": "{{instance}}"
            }
          ]
        },
        {
          "id": 25,
          "type": "row",
          "title": "Rollouts",
          "collapsed": false,
          "panels": [],
          "gridPos": {
            "x": 0,
            "y": 47,
            "w": 24,
            "h": 1
          }
        },
        {
          "id": 26,
          "type": "timeseries",
          "title": "Active rollouts",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 48,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (state) (config_guardian_rollouts_active{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"})",
              "legendFormat": "{{state}}"
            }
          ]
        },
        {
          "id": 27,
          "type": "timeseries",
          "title": "Halts in the last hour",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 8,
            "y": 48,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(increase(config_guardian_rollout_halts_total{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}[1h]))",
              "legendFormat": "halts"
            }
          ]
        },
        {
          "id": 28,
          "type": "timeseries",
          "title": "Longest wait to start or pass a stage",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 16,
            "y": 48,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(config_guardian_rollout_wait_seconds{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"})",
              "legendFormat": "wait"
            }
          ]
        },
        {
          "id": 29,
          "type": "row",
          "title": "External services",
          "collapsed": false,
          "panels": [],
          "gridPos": {
            "x": 0,
            "y": 56,
            "w": 24,
            "h": 1
          }
        },
        {
          "id": 30,
          "type": "timeseries",
          "title": "Redis mirror lag",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 57,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "config_guardian_mirror_lag_seconds{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}",
              "legendFormat": "{{instance}}"
            }
          ]
        },
        {
          "id": 31,
          "type": "timeseries",
          "title": "Circuit breaker state (2 = open)",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 8,
            "y": 57,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "config_guardian_circuit_state{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}",
              "legendFormat": "{{instance}} {{to}} {{use}}"
            }
          ]
        },
        {
          "id": 32,
          "type": "timeseries",
          "title": "Calls by outcome",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 16,
            "y": 57,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "ops",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (to, use, outcome) (rate(config_guardian_outside_calls_total{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}[$__rate_interval]))",
              "legendFormat": "{{to}} {{use}} {{outcome}}"
            }
          ]
        },
        {
          "id": 33,
          "type": "timeseries",
          "title": "Webhooks that do not deliver",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 65,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(config_guardian_webhooks_failing{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"})",
              "legendFormat": "failing"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(config_guardian_webhooks_without_secret{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"})",
              "legendFormat": "without a secret"
            }
          ]
        },
        {
          "id": 34,
          "type": "timeseries",
          "title": "Webhook deliveries by outcome",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 8,
            "y": 65,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "ops",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (outcome) (rate(config_guardian_webhook_attempts_total{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}[$__rate_interval]))",
              "legendFormat": "{{outcome}}"
            }
          ]
        },
        {
          "id": 35,
          "type": "row",
          "title": "Resources",
          "collapsed": false,
          "panels": [],
          "gridPos": {
            "x": 0,
            "y": 73,
            "w": 24,
            "h": 1
          }
        },
        {
          "id": 36,
          "type": "timeseries",
          "title": "CPU",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 74,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "rate(process_cpu_seconds_total{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}[$__rate_interval])",
              "legendFormat": "{{instance}}"
            }
          ]
        },
        {
          "id": 37,
          "type": "timeseries",
          "title": "Memory",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 8,
            "y": 74,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "bytes",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "process_resident_memory_bytes{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}",
              "legendFormat": "{{instance}}"
            }
          ]
        },
        {
          "id": 38,
          "type": "timeseries",
          "title": "State, as a share of the memory budget",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 16,
            "y": 74,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "config_guardian_state_bytes{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"} / config_guardian_state_budget_bytes{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}",
              "legendFormat": "{{instance}}"
            }
          ]
        },
        {
          "id": 39,
          "type": "timeseries",
          "title": "Event loop lag (p99)",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 82,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "nodejs_eventloop_lag_p99_seconds{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}",
              "legendFormat": "{{instance}}"
            }
          ]
        },
        {
          "id": 40,
          "type": "timeseries",
          "title": "Garbage collection",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 8,
            "y": 82,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (instance, kind) (rate(nodejs_gc_duration_seconds_sum{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}[$__rate_interval]))",
              "legendFormat": "{{instance}} {{kind}}"
            }
          ]
        },
        {
          "id": 41,
          "type": "timeseries",
          "title": "Open files",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 16,
            "y": 82,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "process_open_fds{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"} / process_max_fds{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}",
              "legendFormat": "{{instance}}"
            }
          ]
        },
        {
          "id": 42,
          "type": "timeseries",
          "title": "Free disk space",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 90,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "config_guardian_database_volume_free_bytes{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"} / config_guardian_database_volume_size_bytes{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}",
              "legendFormat": "{{instance}} database"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "config_guardian_data_directory_free_bytes{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"} / config_guardian_data_directory_size_bytes{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}",
              "legendFormat": "{{instance}} DATA_DIR"
            }
          ]
        },
        {
          "id": 43,
          "type": "timeseries",
          "title": "Entries not yet durable in PostgreSQL",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 8,
            "y": 90,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "config_guardian_persister_pending_entries{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}",
              "legendFormat": "{{instance}}"
            }
          ]
        }
      ]
    }
    
  owners.json: |-
    {
      "uid": "config-guardian-owners",
      "title": "Config Guardian: service owners",
      "tags": [
        "config-guardian"
      ],
      "timezone": "browser",
      "schemaVersion": 39,
      "refresh": "30s",
      "time": {
        "from": "now-3h",
        "to": "now"
      },
      "templating": {
        "list": [
          {
            "name": "datasource",
            "type": "datasource",
            "query": "prometheus"
          },
          {
            "name": "namespace",
            "type": "query",
            "datasource": {
              "type": "prometheus",
              "uid": "${datasource}"
            },
            "definition": "label_values(config_guardian_raft_term{}, namespace)",
            "query": {
              "query": "label_values(config_guardian_raft_term{}, namespace)",
              "refId": "namespace"
            },
            "refresh": 2,
            "sort": 1
          },
          {
            "name": "service",
            "type": "query",
            "datasource": {
              "type": "prometheus",
              "uid": "${datasource}"
            },
            "definition": "label_values(config_guardian_raft_term{namespace=\"$namespace\"}, service)",
            "query": {
              "query": "label_values(config_guardian_raft_term{namespace=\"$namespace\"}, service)",
              "refId": "service"
            },
            "refresh": 2,
            "sort": 1
          }
        ]
      },
      "panels": [
        {
          "id": 1,
          "type": "row",
          "title": "Service levels",
          "collapsed": false,
          "panels": [],
          "gridPos": {
            "x": 0,
            "y": 0,
            "w": 24,
            "h": 1
          }
        },
        {
          "id": 2,
          "type": "stat",
          "title": "Failed requests",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 1,
            "w": 4,
            "h": 4
          },
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 0.001
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "colorMode": "value"
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "service:config_guardian_http_errors:rate5m{namespace=\"$namespace\",service=\"$service\"} / (service:config_guardian_http_requests:rate5m{namespace=\"$namespace\",service=\"$service\"} > 0)",
              "legendFormat": ""
            }
          ]
        },
        {
          "id": 3,
          "type": "stat",
          "title": "Reads over 100 ms (30 min)",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 4,
            "y": 1,
            "w": 4,
            "h": 4
          },
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 0.001
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "colorMode": "value"
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "service:config_guardian_read_slow:ratio_rate30m{namespace=\"$namespace\",service=\"$service\"}",
              "legendFormat": ""
            }
          ]
        },
        {
          "id": 4,
          "type": "stat",
          "title": "Writes over 500 ms (30 min)",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 8,
            "y": 1,
            "w": 4,
            "h": 4
          },
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 0.01
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "colorMode": "value"
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "service:config_guardian_write_slow:ratio_rate30m{namespace=\"$namespace\",service=\"$service\"}",
              "legendFormat": ""
            }
          ]
        },
        {
          "id": 5,
          "type": "stat",
          "title": "Reads",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 1,
            "w": 4,
            "h": 4
          },
          "fieldConfig": {
            "defaults": {
              "unit": "reqps",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "colorMode": "value"
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(rate(config_guardian_http_request_duration_seconds_count{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\",method=\"GET\",route=~\"(/v1/read|/spring/)[^?]*\"}[$__rate_interval]))",
              "legendFormat": ""
            }
          ]
        },
        {
          "id": 6,
          "type": "stat",
          "title": "Writes",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 16,
            "y": 1,
            "w": 4,
            "h": 4
          },
          "fieldConfig": {
            "defaults": {
              "unit": "reqps",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "colorMode": "value"
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(rate(config_guardian_http_request_duration_seconds_count{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\",method=~\"POST|PUT|PATCH|DELETE\",route=~\"/v1/.+\",route!~\"/v1/(watch|auth|cluster|schemas)/.+|/v1/users.*|.*/(validate|rollout-previews|approvers)\"}[$__rate_interval]))",
              "legendFormat": ""
            }
          ]
        },
        {
          "id": 7,
          "type": "stat",
          "title": "Open streams",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 20,
            "y": 1,
            "w": 4,
            "h": 4
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "colorMode": "value"
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(config_guardian_watchers{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\",kind=\"stream\"})",
              "legendFormat": ""
            }
          ]
        },
        {
          "id": 8,
          "type": "row",
          "title": "Reads",
          "collapsed": false,
          "panels": [],
          "gridPos": {
            "x": 0,
            "y": 5,
            "w": 24,
            "h": 1
          }
        },
        {
          "id": 9,
          "type": "timeseries",
          "title": "Reads by status",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 6,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "reqps",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (status) (rate(config_guardian_http_request_duration_seconds_count{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\",method=\"GET\",route=~\"(/v1/read|/spring/)[^?]*\"}[$__rate_interval]))",
              "legendFormat": "{{status}}"
            }
          ]
        },
        {
          "id": 10,
          "type": "timeseries",
          "title": "Read latency",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 8,
            "y": 6,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "histogram_quantile(0.5, sum by (le) (rate(config_guardian_http_request_duration_seconds_bucket{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\",method=\"GET\",route=~\"(/v1/read|/spring/)[^?]*\"}[$__rate_interval])))",
              "legendFormat": "50 %"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "histogram_quantile(0.95, sum by (le) (rate(config_guardian_http_request_duration_seconds_bucket{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\",method=\"GET\",route=~\"(/v1/read|/spring/)[^?]*\"}[$__rate_interval])))",
              "legendFormat": "95 %"
            },
            {
              "refId": "C",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "histogram_quantile(0.999, sum by (le) (rate(config_guardian_http_request_duration_seconds_bucket{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\",method=\"GET\",route=~\"(/v1/read|/spring/)[^?]*\"}[$__rate_interval])))",
              "legendFormat": "99.9 %"
            }
          ]
        },
        {
          "id": 11,
          "type": "timeseries",
          "title": "Watchers",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 16,
            "y": 6,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (kind) (config_guardian_watchers{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"})",
              "legendFormat": "{{kind}}"
            }
          ]
        },
        {
          "id": 12,
          "type": "row",
          "title": "Changes",
          "collapsed": false,
          "panels": [],
          "gridPos": {
            "x": 0,
            "y": 14,
            "w": 24,
            "h": 1
          }
        },
        {
          "id": 13,
          "type": "timeseries",
          "title": "Config changes",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 15,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "ops",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(rate(config_guardian_config_changes_total{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}[$__rate_interval]))",
              "legendFormat": "configs"
            }
          ]
        },
        {
          "id": 14,
          "type": "timeseries",
          "title": "Version conflicts",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 8,
            "y": 15,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "ops",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(rate(config_guardian_http_problems_total{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\",code=\"version-conflict\"}[$__rate_interval]))",
              "legendFormat": "version-conflict"
            }
          ]
        },
        {
          "id": 15,
          "type": "timeseries",
          "title": "Validation errors",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 16,
            "y": 15,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "ops",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(rate(config_guardian_http_problems_total{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\",code=\"content-invalid\"}[$__rate_interval]))",
              "legendFormat": "content-invalid"
            }
          ]
        },
        {
          "id": 16,
          "type": "timeseries",
          "title": "Write latency",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 23,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "histogram_quantile(0.5, sum by (le) (rate(config_guardian_http_request_duration_seconds_bucket{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\",method=~\"POST|PUT|PATCH|DELETE\",route=~\"/v1/.+\",route!~\"/v1/(watch|auth|cluster|schemas)/.+|/v1/users.*|.*/(validate|rollout-previews|approvers)\"}[$__rate_interval])))",
              "legendFormat": "50 %"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "histogram_quantile(0.95, sum by (le) (rate(config_guardian_http_request_duration_seconds_bucket{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\",method=~\"POST|PUT|PATCH|DELETE\",route=~\"/v1/.+\",route!~\"/v1/(watch|auth|cluster|schemas)/.+|/v1/users.*|.*/(validate|rollout-previews|approvers)\"}[$__rate_interval])))",
              "legendFormat": "95 %"
            }
          ]
        },
        {
          "id": 17,
          "type": "timeseries",
          "title": "Errors by code",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 8,
            "y": 23,
            "w": 8,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "reqps",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (code) (rate(config_guardian_http_problems_total{job=\"config-guardian\",namespace=\"$namespace\",service=\"$service\"}[$__rate_interval]))",
              "legendFormat": "{{code}}"
            }
          ]
        }
      ]
    }
    
---
# Source: config-guardian/templates/services.yaml
apiVersion: v1
kind: Service
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.10.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: "config-guardian-0.10.0"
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
# Source: config-guardian/templates/services.yaml
apiVersion: v1
kind: Service
metadata:
  name: config-guardian-peers
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.10.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: "config-guardian-0.10.0"
    app.kubernetes.io/component: peers
spec:
  clusterIP: None
  # Nodes must find each other before they are ready, and Prometheus must scrape unready nodes.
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
# Source: config-guardian/templates/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.10.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: "config-guardian-0.10.0"
    app.kubernetes.io/component: member
  annotations:
    checksum/pods: "8ab24a88ad1f6b5270c9b9d3415c10440260c8620e4cf3d9f63abb0c40b8032e"
spec:
  replicas: 3
  serviceName: config-guardian-peers
  # The cluster forms only once all initial nodes are running.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  selector:
    matchLabels:
      app.kubernetes.io/name: config-guardian
      app.kubernetes.io/instance: config-guardian
      app.kubernetes.io/component: member
  template:
    metadata:
      labels:
        app.kubernetes.io/component: member
        app.kubernetes.io/instance: config-guardian
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: config-guardian
        app.kubernetes.io/version: 0.10.0
      annotations:
        checksum/config: 5f7076372653b83312351bef734cb6cdbb00da29e647ce7c5f33c4d3b9be875f
    spec:
      serviceAccountName: config-guardian
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      imagePullSecrets:
      - name: registry
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: config-guardian
                  app.kubernetes.io/instance: config-guardian
                  app.kubernetes.io/component: member
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/name: config-guardian
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      initContainers:
        # A native sidecar: starts before the node and stops after it.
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
            timeoutSeconds: 5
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
          image: registry.example.com/config-guardian@sha256:0000000000000000000000000000000000000000000000000000000000000000
          imagePullPolicy: IfNotPresent
          # The initial nodes form the cluster. Added and renamed nodes join it.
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
              exec tini -s -- node dist/apps/server/src/main.js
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
            - name: JWT_SECRETS_FILE
              value: /run/secrets/config-guardian/jwt-secrets
            - name: PASSWORD_PEPPERS_FILE
              value: /run/secrets/config-guardian/password-peppers
            - name: SECRETS_KEYS_FILE
              value: /run/secrets/config-guardian/secrets-keys
            # The driver reads the password from this variable, so it needs no URL escaping.
            - name: PGPASSWORD
              valueFrom:
                secretKeyRef:
                  name: config-guardian-secrets
                  key: postgres-password
            - name: DATABASE_URL
              value: postgres://config_guardian@127.0.0.1:5432/config_guardian
            - name: DATABASE_VOLUME_PATH
              value: /run/database-volume
            - name: REDIS_URL
              valueFrom:
                secretKeyRef:
                  name: config-guardian-redis
                  key: redis-url
            - name: REDIS_MIRROR
              value: "true"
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
            timeoutSeconds: 5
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
              # Wait until traffic has drained. The node then gets SIGTERM, and shuts down within 10 s.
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
            # An empty directory on PostgreSQL's volume, so that the node can measure the free space but not read the data.
            - name: postgres
              mountPath: /run/database-volume
              subPath: free-space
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
              - key: jwt-secrets
                path: jwt-secrets
              - key: password-peppers
                path: password-peppers
              - key: secrets-keys
                path: secrets-keys
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: fast
        resources:
          requests:
            storage: 20Gi
    - metadata:
        name: postgres
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
---
# Source: config-guardian/templates/ingress.yaml
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.10.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: "config-guardian-0.10.0"
  annotations:
    nginx.ingress.kubernetes.io/ssl-redirect: "false"
spec:
  ingressClassName: nginx
  tls:
    - secretName: config-example-com
      hosts:
        - "config.example.com"
  rules:
    - host: "config.example.com"
      http:
        paths:
          - path: /v1
            pathType: Prefix
            backend:
              service:
                name: config-guardian
                port:
                  name: http
          - path: /problems
            pathType: Prefix
            backend:
              service:
                name: config-guardian
                port:
                  name: http
---
# Source: config-guardian/templates/prometheusrule.yaml
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: config-guardian-records
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.10.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: "config-guardian-0.10.0"
spec:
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
---
# Source: config-guardian/templates/prometheusrule.yaml
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: config-guardian-alerts
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.10.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: "config-guardian-0.10.0"
spec:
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
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianabsent
        - alert: ConfigGuardianNoLeader
          expr: max by (namespace, service) (config_guardian_raft_is_leader{job="config-guardian"}) == 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: '{{ $labels.namespace }}/{{ $labels.service }} has no leader.'
            description: 'Writes and linearizable reads fail with 503 no-leader. A normal election takes only about ELECTION_MS.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardiannoleader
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
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianmajoritylost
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
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianmemberdown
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
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianreplicadown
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
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianmembernotready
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
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianmemberlags
        - alert: ConfigGuardianStateDiffers
          expr: config_guardian_state_members_apart{job="config-guardian"} > 0
          labels:
            severity: critical
          annotations:
            summary: 'The state of {{ $labels.instance }} differs from {{ $value }} other nodes at the same log index.'
            description: 'Nodes in the minority have stopped serving. If no majority agrees, all nodes have stopped.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianstatediffers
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
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardiantwoclusters
        - alert: ConfigGuardianCannotDecrypt
          expr: config_guardian_undecryptable_values{job="config-guardian"} > 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: '{{ $labels.instance }} cannot decrypt {{ $value }} stored values.'
            description: 'A key in SECRETS_KEYS is missing or wrong. Reads of configs that use the affected secrets fail on this node.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardiancannotdecrypt
        - alert: ConfigGuardianKeyMismatch
          expr: config_guardian_encryption_key_mismatch{job="config-guardian"} == 1
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: 'SECRETS_KEYS differs between {{ $labels.instance }} and another node.'
            description: 'A key is missing or wrong on some nodes, so it cannot be used for a rotation or for the first secret.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardiankeymismatch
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
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardiandatabasedown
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
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardiandatabaseconfirmsnothing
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
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardiandatabaselags
        - alert: ConfigGuardianSyncSlow
          expr: histogram_quantile(0.99, sum by (namespace, service, instance, le) (rate(config_guardian_log_sync_duration_seconds_bucket{job="config-guardian"}[5m]))) > 0.25
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: 'p99 fsync latency on {{ $labels.instance }} is {{ $value | humanizeDuration }}.'
            description: 'Every write waits for fsync on a majority of nodes. If the latency rises further, heartbeats are delayed too.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardiansyncslow
        - alert: ConfigGuardianDiskFills
          expr: config_guardian_data_directory_free_bytes{job="config-guardian"} / config_guardian_data_directory_size_bytes{job="config-guardian"} < 0.1
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: 'The data disk of {{ $labels.instance }} has only {{ $value | humanizePercentage }} free.'
            description: 'The node exits when it can no longer write its log.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardiandiskfills
        - alert: ConfigGuardianStateNearBudget
          # All nodes hold the same state, so the one with the smallest budget decides.
          expr: max by (namespace, service) (config_guardian_state_bytes{job="config-guardian"} / config_guardian_state_budget_bytes{job="config-guardian"}) > 0.8
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: 'The state uses {{ $value | humanizePercentage }} of its memory budget.'
            description: 'At 100%, writes that add configs or make them larger are refused.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianstatenearbudget
        - alert: ConfigGuardianDatabaseDiskFills
          # Warns earlier than the alert for DATA_DIR, because all nodes store the same history and fill up together.
          expr: config_guardian_database_volume_free_bytes{job="config-guardian"} / config_guardian_database_volume_size_bytes{job="config-guardian"} < 0.2
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: 'The database volume of {{ $labels.instance }} has only {{ $value | humanizePercentage }} free.'
            description: 'Writes, logins and backups fail once it is full.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardiandatabasediskfills
        - alert: ConfigGuardianDatabaseDiskFull
          expr: config_guardian_database_disk_full{job="config-guardian"} == 1
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: 'The database of {{ $labels.instance }} cannot write, because its disk is full.'
            description: 'Enlarge the volume. Reads of current values continue.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardiandatabasediskfull
        - alert: ConfigGuardianLeaderUnknown
          expr: config_guardian_raft_knows_leader{job="config-guardian"} == 0
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.instance }} has no leader.'
            description: 'It rejects writes and linearizable reads. If no other node is affected, it is cut off from the quorum.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianleaderunknown
        - alert: ConfigGuardianPeerLags
          # Voters only: a scaled-down learner always lags, and MemberLags covers running learners.
          expr: config_guardian_raft_peer_lag_entries{job="config-guardian",role="voter"} > 10000
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.member }} is {{ $value }} entries behind the leader {{ $labels.instance }}.'
            description: 'It is down, unreachable or too slow, and cannot stand in for a failed node. It will need a snapshot once the log is trimmed.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianpeerlags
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
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianwritesstall
        - alert: ConfigGuardianElectionsRepeat
          # Leadership transfers are not counted, because every graceful restart causes one.
          expr: sum by (namespace, service) (increase(config_guardian_raft_takeovers_total{job="config-guardian"}[15m])) > 3
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.namespace }}/{{ $labels.service }} has lost its leader {{ $value | humanize }} times in 15 minutes.'
            description: 'Each election briefly pauses writes. Common causes are slow disks, CPU saturation and packet loss.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianelectionsrepeat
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
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianerrors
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
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianreadlatencyburnsfast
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
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianreadlatencyburnsslow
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
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianwritelatencyburnsfast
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
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianwritelatencyburnsslow
        - alert: ConfigGuardianEventLoopLags
          expr: nodejs_eventloop_lag_p99_seconds{job="config-guardian"} > 0.25
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: 'p99 event loop lag on {{ $labels.instance }} is {{ $value | humanizeDuration }}.'
            description: 'Requests and heartbeats are delayed. A lag near ELECTION_MS triggers elections.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianeventlooplags
        - alert: ConfigGuardianFilesRunOut
          expr: process_open_fds{job="config-guardian"} / process_max_fds{job="config-guardian"} > 0.8
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.instance }} is using {{ $value | humanizePercentage }} of its file descriptors.'
            description: 'At the limit, it cannot accept connections from clients or peers.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianfilesrunout
        - alert: ConfigGuardianPeersRefused
          expr: sum by (namespace, service, instance, reason) (increase(config_guardian_peer_refused_connections_total{job="config-guardian"}[15m])) > 5
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.instance }} keeps rejecting peer connections: {{ $labels.reason }}.'
            description: '{{ $value | humanize }} connections were rejected in 15 minutes. Look for a wrong cluster secret, an expired certificate, a removed node or an unknown client.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianpeersrefused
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
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardiancertificateexpires
        - alert: ConfigGuardianCertificateExpiresSoon
          expr: config_guardian_certificate_expiry_seconds{job="config-guardian"} - time() < 3 * 86400
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: 'The {{ $labels.use }} certificate of {{ $labels.instance }} expires within three days.'
            description: 'Once it has expired, new connections from clients or peers fail.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardiancertificateexpiressoon
        - alert: ConfigGuardianCertificateRefused
          expr: config_guardian_certificate_refused{job="config-guardian"} == 1
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.instance }} rejected its new {{ $labels.use }} certificate.'
            description: 'It keeps using the old certificate until that expires. Its logs give the reason.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardiancertificaterefused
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
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianlogtimeahead
        - alert: ConfigGuardianMirrorLags
          expr: config_guardian_mirror_lag_seconds{job="config-guardian"} > 30
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: 'The Redis mirror is {{ $value | humanizeDuration }} behind.'
            description: 'The leader {{ $labels.instance }} cannot update the mirror, so its readers get stale values. The API is not affected.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianmirrorlags
        - alert: ConfigGuardianExpiriesFail
          expr: max by (namespace, service) (config_guardian_expiries_failing{job="config-guardian"}) > 0
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: '{{ $value }} temporary changes could not expire.'
            description: 'Services still read values that should have expired. The leader retries every 10 seconds.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianexpiriesfail
        - alert: ConfigGuardianRolloutWaiting
          # Use the minimum, because a node that is cut off does not learn that the rollout has moved on.
          expr: min by (namespace, service) (config_guardian_rollout_wait_seconds{job="config-guardian"}) > 600
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: 'A rollout has waited {{ $value | humanizeDuration }} past its start time or the end of its stage.'
            description: 'Part of the fleet may be using a change that has not proved healthy. The rollout halts after waiting for an hour.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianrolloutwaiting
        - alert: ConfigGuardianRolloutHalted
          expr: max by (namespace, service) (increase(config_guardian_rollout_halts_total{job="config-guardian"}[15m])) > 0
          labels:
            severity: info
          annotations:
            summary: 'A rollout was halted in the last 15 minutes.'
            description: 'Its change was not published. Check that the instances that had it have recovered.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianrollouthalted
        - alert: ConfigGuardianAppWorse
          expr: max by (namespace, service) (config_guardian_apps_worse{job="config-guardian"}) > 0
          labels:
            severity: info
          annotations:
            summary: 'An app got worse after a config change, and has not recovered.'
            description: 'Nothing is undone automatically. The console and cg activity show the suspected change.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianappworse
        - alert: ConfigGuardianWebhooksFail
          expr: config_guardian_webhooks_failing{job="config-guardian"} > 0
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: '{{ $value }} webhooks have been failing for an hour.'
            description: 'The leader {{ $labels.instance }} keeps retrying, and disables a webhook after five days of failures. Nothing else is affected.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianwebhooksfail
        - alert: ConfigGuardianWebhooksOff
          expr: max by (namespace, service) (config_guardian_webhooks_without_secret{job="config-guardian"}) > 0
          labels:
            severity: warning
          annotations:
            summary: '{{ $value }} webhooks have been off since a restore.'
            description: 'A backup has no signing secrets, so these webhooks send nothing, not even halts, until they get new ones.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianwebhooksoff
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
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianoutsideaway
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
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardianbackupoverdue
        - alert: ConfigGuardianTokenExpires
          expr: max by (namespace, service) (config_guardian_program_tokens{job="config-guardian",state="expiring"}) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: '{{ $value }} API tokens expire within a week.'
            description: 'The backups and pipelines that use them will fail.'
            runbook_url: https://git.example.com/config-guardian/blob/main/docs/runbook.md#configguardiantokenexpires
  
---
# Source: config-guardian/templates/servicemonitor.yaml
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.10.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: "config-guardian-0.10.0"
spec:
  # The rules expect the job name config-guardian.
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
        # The alerts use this label to tell voters from read replicas.
        - sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_component]
          targetLabel: component
