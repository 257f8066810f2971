name: Feature request
description: A task that is impossible or difficult today
labels: [enhancement]
body:
  - type: textarea
    id: task
    attributes:
      label: Use case
      description: Describe the task rather than a solution
    validations:
      required: true
  - type: textarea
    id: today
    attributes:
      label: Current workaround
