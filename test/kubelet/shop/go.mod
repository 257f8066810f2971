module config-guardian.invalid/shop

go 1.27
