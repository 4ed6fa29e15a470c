description: You forwarded every query to a server that only knows one zone.
breaks: [constraints]
replace:
  - from: s/^    \.:53 {/    __ZONE__:53 {\n        errors\n        cache 30\n        forward . 10.96.8.53\n    }\n&/
    to: s,forward . /etc/resolv.conf,forward . 10.96.8.53,
