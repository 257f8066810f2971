name: Bug report
description: Config Guardian does not behave as documented
labels: [bug]
body:
  - type: markdown
    attributes:
      value: To report a vulnerability, see SECURITY.md. Do not include passwords, tokens or API keys.
  - type: input
    id: version
    attributes:
      label: Version
      description: 'The `version` of each node in `GET /v1/cluster`, or the image tag'
    validations:
      required: true
  - type: dropdown
    id: how
    attributes:
      label: Installation method
      options: [npm start, npm run cluster, systemd, Docker or Compose, Kubernetes]
    validations:
      required: true
  - type: textarea
    id: what
    attributes:
      label: Steps to reproduce, actual result and expected result
      description: Include HTTP requests and responses. Use a response's `X-Request-Id` to find its log lines.
    validations:
      required: true
  - type: textarea
    id: logs
    attributes:
      label: Logs and `GET /ready` output of the affected nodes
      render: text
