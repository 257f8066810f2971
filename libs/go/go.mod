module config-guardian.invalid/guardian

go 1.27
