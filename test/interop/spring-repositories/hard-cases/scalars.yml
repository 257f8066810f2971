booleans: [on, Off, YES, no, y, n, True, tRUE, "off"]
integers: [010, 0o10, 08, 0x1F, -0x1f, 0b101, 1_000, +5, -0, 0, 00, 0_7, 1:30, -1:30:15, 1:60, 12345678901234567890123, 0x_, _1]
floats: [1.10, 1.0, 1., .5, -.5, 1e3, 1.5e+3, 1E-7, 12345678.9, 0.0001, 0.001, 1_0.5, 1:30.5, 0:30.5, -0.0, 3.14159265358979323846, 1.2.3, ., 09.5, 1e400]
special: [.inf, -.INF, .nan]
dates: [2024-01-02, 2024-01-02T03:04:05Z, 2024-01-02 03:04:05]
nulls:
  tilde: ~
  word: null
  nothing:
  list: []
  map: {}
  inList: [~, [], {}, x]
tagged: [!!str 010, !!int "12", !!float 1, !!bool "yes", !!null "", ! 12]
404: numeric
keys:
  404: numeric
  "500": quoted
  1.10: float
  010: octal
  on: boolean
  2024-01-02: date
  "[a.b]": bracketed
  "/api/**": path
  a b: space
  __proto__: prototype
  =: equals
reference:
  $secret: not a secret
text: |
  first
    second
folded: >-
  one
  two
unicode: "Grüße \u263A"
defaults: &defaults
  timeout: 5
  retry: {count: 3, delay: 1}
extra: &extra
  timeout: 9
  pool: 2
merged:
  <<: [*defaults, *extra]
  retry: {count: 7}
alias: *defaults
matrix: [[1, 2], [3]]
routes:
  - id: orders
    filters.strip: 1
    predicates: [Path=/orders/**]
flow: [
first, second
]
