winner: orders.yaml
yml: orders.yaml
yaml: orders.yaml
