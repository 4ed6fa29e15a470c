description: You wrote the subjects instead of the issuers.
replace:
  - from: client-issuer=kubernetes
    to: client-issuer=system:node:__NODE__
  - from: '-issuer -in'
    to: '-subject -in'
    all: true
