winner: services/billing/application-docker.yml
