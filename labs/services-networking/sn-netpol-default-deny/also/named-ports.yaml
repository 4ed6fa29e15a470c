description: Uses the port names of the CoreDNS Pods.
replace:
  - from: "UDP\n      port: 53"
    to: "UDP\n      port: dns"
  - from: "TCP\n      port: 53"
    to: "TCP\n      port: dns-tcp"
