description: You also removed a probe from the container, which must stay as it was.
breaks: [constraints]
after: |
  kubectl patch deployment __APP__ -n __NS__ --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'
