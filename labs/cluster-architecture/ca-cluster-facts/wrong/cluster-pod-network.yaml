description: You wrote the Pod network of the whole cluster instead of the node's subnet.
breaks: [4]
replace:
  - from: 10.244.__SUBNET__.0/24
    to: 10.244.0.0/16
