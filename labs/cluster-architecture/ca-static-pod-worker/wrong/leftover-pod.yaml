description: You left behind a regular Pod with the same labels, which the Service also selects.
breaks: [2]
after: |
  kubectl run beacon --image=__IMAGE__ --port=80 --labels="$(kubectl get service beacon-svc --no-headers -o wide | awk '{print $NF}')"
