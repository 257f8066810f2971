# Defaults of all services
server:
  # Behind the load balancer
  port: 8080 # not privileged
logging.level.org.springframework: INFO
logging:
  level:
    org.springframework.web: DEBUG
    root: WARN
winner: application.yml
hosts: [a, b, c]
url: http://${HOST:localhost}:${server.port}/
---
spring.config.activate.on-profile: docker
winner: application.yml, docker
hosts: [docker]
---
spring:
  config:
    activate:
      on-profile: [staging, production]
remote: true
winner: application.yml, staging or production
---
spring.config.activate.on-profile: default
local: true
