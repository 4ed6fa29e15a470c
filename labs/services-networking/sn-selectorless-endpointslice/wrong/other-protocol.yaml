description: The EndpointSlice port uses UDP.
replace:
  - from: "TCP\n  port: 443"
    to: "UDP\n  port: 443"
