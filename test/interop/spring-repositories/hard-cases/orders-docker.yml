winner: orders-docker.yml
