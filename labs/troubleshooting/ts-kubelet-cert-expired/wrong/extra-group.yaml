description: You also put the kubelet in the group system:masters, which bypasses all authorization.
breaks: [2, constraints]
replace:
  - from: '--org system:nodes'
    to: '--org system:nodes --org system:masters'
