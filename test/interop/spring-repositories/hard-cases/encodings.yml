name: Grüße
block: |
  a
  b
