description: The listener has no hostname, so it accepts any host.
replace:
  - from: "    hostname: __HOST__\n"
    to: ''
