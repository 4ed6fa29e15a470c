description: You wrote the subjects instead of the issuers.
breaks: [1]
replace:
  - from: client-issuer=kubernetes
    to: client-issuer=system:node:__NODE__
  - from: '-issuer -in'
    to: '-subject -in'
    all: true
