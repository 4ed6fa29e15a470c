description: You configured the module for the next boot, but did not load it now.
breaks: [2]
replace:
  - {from: "ssh node01 sudo modprobe br_netfilter\n", to: ""}
  - {from: rollout status, to: rollout status --timeout=10s, all: true}
