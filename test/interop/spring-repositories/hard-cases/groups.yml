spring.profiles:
  include: base
  group.cloud: [docker, mysql]
---
spring.config.activate.on-profile: base
included: true
