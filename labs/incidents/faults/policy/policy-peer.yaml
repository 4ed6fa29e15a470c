# yaml-language-server: $schema=../../fault.schema.json
id: policy-peer
layer: policy
skills: [service-failures, network-policies]
title: A NetworkPolicy allows a label that the client does not have
symptom: outage
observed: {as: no-ready-pods, subject: __BACK__}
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
repair: |
  kubectl patch networkpolicy __STORE__ -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/spec/ingress/0/from/0/podSelector/matchLabels/app", "value": "__BACK__"}]'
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
