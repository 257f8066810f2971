winner: orders.yml
yml: orders.yml
list: [1, 2, 3]
hosts: [orders]
---
spring.config.activate.on-profile: docker
winner: orders.yml, docker
port: 9000
onlyDocker: true
