description: You deleted the older Service instead of changing its type.
breaks: [2]
replace:
  - from: kubectl patch service __OLD__ -n __OLDNS__ -p '{"spec":{"type":"ClusterIP"}}'
    to: kubectl delete service __OLD__ -n __OLDNS__
