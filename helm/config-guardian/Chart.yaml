apiVersion: v2
name: config-guardian
description: A distributed configuration service with schema validation, version history and approvals.
type: application
version: 0.10.0
appVersion: 0.10.0
# Needed for native sidecar containers.
kubeVersion: '>=1.29.0-0'
