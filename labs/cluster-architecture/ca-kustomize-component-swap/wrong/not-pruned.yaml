description: kubectl apply does not delete the ConfigMap that was removed from the base.
replace:
  - from: |
      kubectl delete configmap __APP__-scaler -n __APP__-stage
      kubectl delete configmap __APP__-scaler -n __APP__-prod
    to: ""
