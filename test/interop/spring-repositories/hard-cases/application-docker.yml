winner: application-docker.yml
network: bridge
---
spring.config.activate.on-profile: mysql
database: mysql in docker
