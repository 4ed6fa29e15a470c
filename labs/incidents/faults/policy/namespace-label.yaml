# yaml-language-server: $schema=../../fault.schema.json
id: namespace-label
layer: policy
skills: [service-failures, network-policies]
title: A namespace lacks the label that a NetworkPolicy selects
symptom: outage
observed: {as: http-status, subject: 504}
passage: network-policies#allow-ingress-from-another-namespace
needs: [network-policy]
inject:
  - kubectl label namespace ingress-nginx network.example.com/role-
evidence:
  run: |
    kubectl describe networkpolicy __FRONT__ -n __NS__ | grep NamespaceSelector
    kubectl get namespaces -l network.example.com/role=ingress
  pattern: role=ingress\nNo resources found
trace: |
  # Read the log of the Ingress controller
  # It has tried the Pods and got no response (504), which suggests that a NetworkPolicy drops its packets.
  kubectl get deployments -A
  #> (ingress-nginx-controller)
  kubectl logs -n ingress-nginx deployment/ingress-nginx-controller --tail=1
  #> ("GET \S+ \S+ 504) .* \[\] (\S+)
investigation: |
  # Compare the policy of __FRONT__ with the controller's namespace
  # The namespace lacks the label that the policy selects.
  kubectl describe networkpolicy __FRONT__ -n __NS__
  #> NamespaceSelector
  kubectl get namespace ingress-nginx -L network.example.com/role
repair: |
  # Label the namespace
  kubectl label namespace ingress-nginx network.example.com/role=ingress
explanation: >-
  The policy admits traffic from namespaces with `network.example.com/role=ingress`. The namespace of the Ingress
  controller does not have that label, so its requests time out.
