description: The listener has no hostname, so it accepts any host.
breaks: [1]
replace:
  - from: "    hostname: __HOST__\n"
    to: ''
