winner: services/billing/billing.yml
