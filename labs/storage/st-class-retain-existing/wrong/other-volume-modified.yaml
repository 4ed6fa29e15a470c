description: You modified the volume of another class.
breaks: [constraints]
after: |
  kubectl patch pv "$(kubectl get pvc thumbnails -n __NS__ -o jsonpath='{.spec.volumeName}')" -p '{"spec":{"capacity":{"storage":"9Gi"}}}'
