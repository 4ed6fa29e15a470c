description: You rendered the overlay but never applied it.
breaks: [2]
replace:
  - from: |
      kubectl apply -k overlays/prod
      kubectl rollout status deployment __PREFIX__press -n __SPACE__
      kubectl get pods -n __SPACE__ -l tier=prod -o wide
      kubectl describe service __PREFIX__press -n __SPACE__ | grep Endpoints
    to: ""
