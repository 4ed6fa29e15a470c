# yaml-language-server: $schema=../../fault.schema.json
id: webhook-backend
layer: policy
skills: [inspect-resources, pod-security]
title: An admission webhook that fails closed has no backend
symptom: outage
observed: {as: no-ready-pods, subject: __TIER__}
passage: control-plane#if-the-api-server-rejects-changes
changes: [deployment]
inject:
  - |
    kubectl create -f - <<'EOF'
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata: {name: image-policy}
    webhooks:
      - name: images.policy.example.com
        admissionReviewVersions: [v1]
        sideEffects: None
        failurePolicy: Fail
        clientConfig:
          service: {namespace: policy-system, name: image-policy}
        namespaceSelector:
          matchLabels: {kubernetes.io/metadata.name: __NS__}
        rules:
          - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
    EOF
  - kubectl delete pods -n __NS__ -l app=__TIER__ --wait=false
evidence:
  run: kubectl get deployment __TIER__ -n __NS__ -o jsonpath='{.status.conditions[?(@.type=="ReplicaFailure")].message}'
  pattern: failed calling webhook
  isError: true
investigation: |
  # List the Deployments
  # `__TIER__` has no Pods at all, so its ReplicaSet cannot create them.
  kubectl get deployments -n __NS__

  # Read the last warning of the ReplicaSet
  # An admission webhook cannot be reached.
  kubectl events -n __NS__ --types=Warning | grep ReplicaSet | tail -1
  #> (failed calling webhook \S+) .* (service \S+ not found)

  # Look for the webhook and its backend
  # Its namespace no longer exists, and `failurePolicy: Fail` rejects every Pod.
  kubectl get validatingwebhookconfigurations
  kubectl get validatingwebhookconfiguration image-policy -o yaml
  #> failurePolicy|^ +namespace:
  kubectl get namespace policy-system 2>&1 || true
repair: |
  # Delete the leftover webhook
  # The restart skips the delay before the ReplicaSet tries again.
  kubectl delete validatingwebhookconfiguration image-policy
  kubectl rollout restart deployment __TIER__ -n __NS__
candidates:
  delete-object:
    right: A webhook without a backend enforces nothing.
explanation: >-
  The namespace `policy-system` no longer exists, but its webhook configuration is cluster-scoped and was left behind.
  With `failurePolicy: Fail`, the API server rejects every request that it cannot send to the webhook.
  A webhook without a backend enforces nothing, so deleting its configuration removes no safeguard.
