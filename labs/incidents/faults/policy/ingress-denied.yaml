# yaml-language-server: $schema=../../fault.schema.json
id: ingress-denied
layer: policy
skills: [service-failures, network-policies]
title: A NetworkPolicy isolates Pods, and no policy allows their clients
symptom: outage
observed: {as: http-status, subject: 504}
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
repair: |
  kubectl create -f - <<'EOF'
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: allow-__FRONT__, namespace: __NS__}
  spec:
    podSelector:
      matchLabels: {app: __BACK__}
    ingress:
      - from:
          - podSelector:
              matchLabels: {app: __FRONT__}
        ports:
          - port: 8080
  EOF
wrong:
  - kubectl delete networkpolicy restrict-api -n __NS__
explanation: >-
  The endpoints are correct, but connections time out, because `restrict-api` selects `__BACK__` and allows nothing.
  Policies are additive, so add one that allows only `__FRONT__`.
