---
# An empty document
---
first: 1
list: [a, b, c]
---
spring.config.activate.on-profile: zeta
shared: zeta
first: zeta
onlyZeta: 1
---
spring.config.activate.on-profile: alpha
shared: alpha
---
spring.config.activate.on-profile: "east | west"
region: any
---
spring.config.activate.on-profile: zeta
onlyZeta: 2
---
first: last document
list: [d]
...
