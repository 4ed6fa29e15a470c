description: You pointed crictl to a socket that does not exist.
breaks: [2]
replace:
  - from: "runtime-endpoint: unix:///run/containerd/"
    to: "runtime-endpoint: unix:///run/"
