description: "Proof only: the replicas cannot be scheduled."
breaks: [3]
after: |
  kubectl taint nodes --all closed=yes:NoSchedule
  kubectl delete pods --all -n mailroom
