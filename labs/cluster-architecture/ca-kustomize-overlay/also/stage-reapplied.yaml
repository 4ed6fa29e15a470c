description: "Proof only: applying the unchanged stage overlay and starting a test Pod modify nothing."
after: |
  kubectl apply -k overlays/stage
  kubectl run test -n stage-line --image=nginx:1.29
