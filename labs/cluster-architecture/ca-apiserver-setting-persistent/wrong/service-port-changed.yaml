description: You also changed the port that clients inside the cluster use.
breaks: [constraints]
after: |
  kubectl patch service lamps -n signals --type=json -p '[{"op":"replace","path":"/spec/ports/0/port","value":__PORT__}]'
