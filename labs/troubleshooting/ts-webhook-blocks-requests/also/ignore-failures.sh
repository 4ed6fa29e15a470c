# Alternative: Set `failurePolicy: Ignore` in both configurations. This is the better choice if the webhook is still needed and only temporarily down. Its rules are not enforced in the meantime.
kubectl patch mutatingwebhookconfiguration/__MUTATING__ validatingwebhookconfiguration/__VALIDATING__ \
  --type=json -p '[{"op":"replace","path":"/webhooks/0/failurePolicy","value":"Ignore"}]'
kubectl scale deployment ovens -n bakery --replicas=__COUNT__
