module shop

go 1.27

require config-guardian.invalid/guardian v0.0.0

replace config-guardian.invalid/guardian => ./third_party/guardian
