description: You added a node's address as an external IP, which exposes the Service outside the cluster.
breaks: [constraints]
replace:
  - from: '--session-affinity'
    to: '--external-ip=172.30.1.2 --session-affinity'
