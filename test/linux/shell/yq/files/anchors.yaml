x: &b {a: 1}
y: *b
z:
  <<: *b
  c: 2
