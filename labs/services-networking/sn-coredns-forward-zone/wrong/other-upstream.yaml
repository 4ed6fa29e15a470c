description: You also replaced the upstream servers for all other names.
breaks: [constraints]
replace:
  - from: '\n&/'
    to: '\n&/; s|/etc/resolv.conf|8.8.8.8|'
