db:
  password: '{cipher}6afb4229e0e1128dc8e08eb47bd58300fde3c19075c1b182704769ada2f99f1d'
tokens:
  - '{cipher}69166d4388a6e5a57fb67f97a09a5f69b93632d7e88a7b14e2c12398111390a7'
---
spring.config.activate.on-profile: default
db.password: changeme
