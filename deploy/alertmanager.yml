# Critical alerts go to the receiver "now", and all others to "morning". Until you add webhook_configs, email_configs or
# similar, alerts only appear in the UI on port 9093.
route:
  receiver: morning
  group_by: [namespace, service]
  group_wait: 30s
  group_interval: 5m
  repeat_interval: 12h
  routes:
    - receiver: now
      matchers: [severity="critical"]
      group_wait: 10s
      repeat_interval: 1h
inhibit_rules:
  # Suppress the symptoms of a lost leader or quorum.
  - source_matchers: [alertname=~"ConfigGuardianNoLeader|ConfigGuardianMajorityLost"]
    target_matchers:
      - alertname=~"ConfigGuardian(Errors|WritesStall|Member.*|.*LatencyBurns.*|ElectionsRepeat)"
    equal: [namespace, service]
  - source_matchers: [alertname="ConfigGuardianMajorityLost"]
    target_matchers: [alertname="ConfigGuardianNoLeader"]
    equal: [namespace, service]
  - source_matchers: [alertname="ConfigGuardianDatabaseConfirmsNothing"]
    target_matchers:
      - alertname=~"ConfigGuardian(Errors|WritesStall|NoLeader|LeaderUnknown|Member.*|Database(Down|Lags)|.*LatencyBurns.*|ElectionsRepeat)"
    equal: [namespace, service]
  # A fast-burn alert makes the slow-burn alert redundant.
  - source_matchers: [alertname="ConfigGuardianReadLatencyBurnsFast"]
    target_matchers: [alertname="ConfigGuardianReadLatencyBurnsSlow"]
    equal: [namespace, service]
  - source_matchers: [alertname="ConfigGuardianWriteLatencyBurnsFast"]
    target_matchers: [alertname="ConfigGuardianWriteLatencyBurnsSlow"]
    equal: [namespace, service]
receivers:
  - name: now
  - name: morning
