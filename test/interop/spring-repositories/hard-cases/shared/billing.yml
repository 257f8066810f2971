winner: shared/billing.yml
folder: shared
