apiVersion: v2
name: config-guardian
description: A distributed configuration service whose every change a majority of nodes has agreed on.
type: application
version: 0.4.0
appVersion: 0.4.0
# Sidecars that end after the container they serve.
kubeVersion: '>=1.29.0-0'
