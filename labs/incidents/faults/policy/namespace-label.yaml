# yaml-language-server: $schema=../../fault.schema.json
id: namespace-label
layer: policy
skills: [service-failures, network-policies]
title: A namespace lacks the label that a NetworkPolicy selects
symptom: outage
observed: {as: http-status, subject: 504}
needs: [network-policy]
inject:
  - kubectl label namespace ingress-nginx network.example.com/role-
evidence:
  run: |
    kubectl describe networkpolicy __FRONT__ -n __NS__ | grep NamespaceSelector
    kubectl get namespaces -l network.example.com/role=ingress
  pattern: role=ingress\nNo resources found
repair: |
  kubectl label namespace ingress-nginx network.example.com/role=ingress
explanation: >-
  The policy admits traffic from namespaces with `network.example.com/role=ingress`. The namespace of the Ingress
  controller does not have that label, so its requests time out.
