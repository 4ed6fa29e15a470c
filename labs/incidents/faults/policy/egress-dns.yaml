# yaml-language-server: $schema=../../fault.schema.json
id: egress-dns
layer: policy
skills: [dns-failures, egress-policies]
title: An egress policy does not allow DNS
symptom: outage
observed: {as: failing-requests}
passage: network-policies#allow-egress-to-an-ip-range-and-to-dns
keep: [networkpolicies.networking.k8s.io/restrict-egress]
mayAllow:
  - {from: {namespace: __NS__, pods: app=__FRONT__}, ports: [UDP/53, 53]}
  - {from: {namespace: __NS__, pods: app=__FRONT__}, to: {namespace: kube-system}}
  - {from: {namespace: __NS__, pods: app=__FRONT__}, to: {pods: k8s-app=kube-dns}}
  - {from: {namespace: __NS__, pods: app=__FRONT__}, to: {cidr: 10.96.0.10/32}}
inject:
  - |
    kubectl create -f - <<'EOF'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: restrict-egress, namespace: __NS__}
    spec:
      podSelector:
        matchLabels: {app: __FRONT__}
      policyTypes: [Egress]
      egress:
        - to:
            - podSelector:
                matchLabels: {app: __BACK__}
    EOF
evidence:
  run: kubectl get networkpolicies -n __NS__ -o jsonpath='{..egress}'
  pattern: ^(?!.*"port":53).*__BACK__
trace: |
  # Read the log of __FRONT__
  # It cannot resolve the name of its backend.
  kubectl logs -n __NS__ -l app=__FRONT__ --tail=3 --ignore-errors
  #> could not be resolved|while resolving

  # Look at the CoreDNS Pods
  # They are healthy, so check whether the Pod may reach them.
  kubectl get pods -n kube-system -l k8s-app=kube-dns
  #> 1/1 +Running
investigation: |
  # Read the NetworkPolicies
  # A Pod with an egress policy may use only the listed destinations, and DNS is not one of them.
  kubectl get networkpolicies -n __NS__
  kubectl describe networkpolicy restrict-egress -n __NS__
  #> PodSelector|egress traffic|To Port
repair: |
  # Allow DNS
  # Add a second rule, for the namespace of CoreDNS. DNS uses both UDP and TCP.
  kubectl patch networkpolicy restrict-egress -n __NS__ --type=json \
    -p '[{"op": "add", "path": "/spec/egress/-",
      "value": {"to": [{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "kube-system"}}}],
        "ports": [{"protocol": "UDP", "port": 53}, {"protocol": "TCP", "port": 53}]}}]'
explanation: >-
  `restrict-egress` allows connections to `__BACK__`, but not the lookup of its name. A Pod that is isolated for
  egress also needs UDP and TCP port 53.
