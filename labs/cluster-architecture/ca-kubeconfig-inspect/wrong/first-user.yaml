description: You decoded the certificate of the first user instead of the context's user.
breaks: [3, 4]
replace:
  - from: " --minify --context __CONTEXT__"
    to: ""
  - from: echo __USERNAME__
    to: openssl x509 -noout -subject -in user.crt | sed 's/.*CN *= *//'
