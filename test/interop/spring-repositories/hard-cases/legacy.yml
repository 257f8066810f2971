old: false
---
spring:
  profiles: legacy
old: true
