description: You removed the ConfigMap only from the base. kubectl apply does not delete it from the cluster.
breaks: [4]
replace:
  - from: |
      kubectl delete configmap __APP__-scaler -n __APP__-stage
      kubectl delete configmap __APP__-scaler -n __APP__-prod
    to: ""
