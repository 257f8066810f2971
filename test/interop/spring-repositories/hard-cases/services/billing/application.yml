winner: services/billing/application.yml
folder: billing
