description: The EndpointSlice port uses UDP.
breaks: [2]
replace:
  - from: "TCP\n  port: 443"
    to: "UDP\n  port: 443"
