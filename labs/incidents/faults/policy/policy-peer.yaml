# yaml-language-server: $schema=../../fault.schema.json
id: policy-peer
layer: policy
skills: [service-failures, network-policies]
title: A NetworkPolicy allows a label that the client does not have
symptom: outage
observed: {as: no-ready-pods, subject: __BACK__}
passage: network-policies#allow-ingress-from-specific-pods
needs: [network-policy]
changes: [deployment]
mayAllow:
  - {from: {namespace: __NS__, pods: app=__FRONT__}, to: {namespace: __NS__, pods: app=__BACK__-api}, ports: [8080]}
inject:
  - |
    kubectl patch networkpolicy __STORE__ -n __NS__ --type=json \
      -p '[{"op": "replace", "path": "/spec/ingress/0/from/0/podSelector/matchLabels/app", "value": "__BACK__-api"}]'
  - kubectl delete pods -n __NS__ -l app=__BACK__ --wait=false
evidence:
  run: kubectl describe networkpolicy __STORE__ -n __NS__
  pattern: app=__BACK__-api
  unless:
    run: kubectl get pods -n __NS__ -l app=__BACK__-api -o name
    pattern: ^pod/
initClient: __BACK__
investigation: |
  # List the Pods
  # The init container of `__BACK__` does not finish.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> Init:

  # Read the log of the init container
  # It connects to the database, and neither succeeds nor fails. A connection that hangs suggests a NetworkPolicy.
  kubectl describe deployment __BACK__ -n __NS__ | grep -A 1 'Init Containers'
  kubectl logs deployment/__BACK__ -n __NS__ -c warm-cache 2>&1

  # Compare the policy of the database with the client's labels
  # The policy allows another label than the client has.
  kubectl describe networkpolicy __STORE__ -n __NS__
  #> PodSelector
  kubectl get pods -n __NS__ -L app
  #> ^__BACK__-\S+-\S+ .* (__BACK__)$
repair: |
  # Allow the label that the client has
  # Deleting the Pod skips its back-off delay.
  kubectl patch networkpolicy __STORE__ -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/spec/ingress/0/from/0/podSelector/matchLabels/app", "value": "__BACK__"}]'
  kubectl delete pods -n __NS__ -l app=__BACK__
wrong:
  - |
    kubectl patch networkpolicy __STORE__ -n __NS__ --type=json \
      -p '[{"op": "replace", "path": "/spec/ingress/0", "value": {}}]'
candidates:
  delete-field:
    wrong: Every Pod of the namespace can then reach the database.
explanation: >-
  The init container of `__BACK__` cannot connect to the database, because the policy admits `app=__BACK__-api`.
  Correct the selector instead of opening the database to every Pod.
