winner: billing.yml
root: true
