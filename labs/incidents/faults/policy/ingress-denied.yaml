# yaml-language-server: $schema=../../fault.schema.json
id: ingress-denied
layer: policy
skills: [service-failures, network-policies]
title: A NetworkPolicy isolates Pods, and no policy allows their clients
symptom: outage
observed: {as: http-status, subject: 504}
passage: network-policies#allow-ingress-from-specific-pods
needs: [gateway]
changes: [service, deployment, endpoints]
keep: [networkpolicies.networking.k8s.io/restrict-api]
mayAllow:
  - {from: {namespace: __NS__, pods: app=__FRONT__}, to: {namespace: __NS__, pods: app=__BACK__}}
inject:
  - |
    kubectl create -f - <<'EOF'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: restrict-api, namespace: __NS__}
    spec:
      podSelector:
        matchLabels: {app: __BACK__}
      policyTypes: [Ingress]
    EOF
evidence:
  run: kubectl exec -n __NS__ deployment/__FRONT__ -- curl -sS -m 2 __BACK__/healthz
  pattern: timed out|Timeout
  isError: true
trace: |
  # Read the log of __FRONT__
  # It resolves the name of its backend, but cannot connect.
  kubectl logs -n __NS__ -l app=__FRONT__ --tail=3 --ignore-errors
  #> (?:timed out|failed).* while connecting to upstream
investigation: |
  # Read the NetworkPolicies
  # `restrict-api` isolates `__BACK__` and allows nothing.
  kubectl get networkpolicies -n __NS__
  kubectl describe networkpolicy restrict-api -n __NS__
  #> PodSelector|ingress traffic|isolated
  kubectl get endpointslices -n __NS__
  #> ^__BACK__-.* (8080)
repair: |
  # Allow the traffic from __FRONT__
  # Policies add up, so keep the existing one. The port is that of the Pod, not of the Service. To find an example,
  # search kubernetes.io for "network policy".
  kubectl create -f - <<'EOF'
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: allow-__FRONT__
    namespace: __NS__
  spec:
    podSelector:
      matchLabels:
        app: __BACK__
    ingress:
    - from:
      - podSelector:
          matchLabels:
            app: __FRONT__
      ports:
      - port: 8080
  EOF
wrong:
  - kubectl delete networkpolicy restrict-api -n __NS__
explanation: >-
  The endpoints are correct, but connections time out, because `restrict-api` selects `__BACK__` and allows nothing.
  Policies are additive, so add one that allows only `__FRONT__`.
