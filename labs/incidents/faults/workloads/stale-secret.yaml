# yaml-language-server: $schema=../../fault.schema.json
id: stale-secret
layer: workloads
skills: [pod-failures, secrets]
title: Running Pods still have the previous value of a Secret
symptom: outage
observed: {as: http-status, subject: 401}
passage: configmaps#change-a-configmap
changes: [deployment, hosts]
inject:
  - |-
    kubectl patch secret __BACK__-token -n __NS__ -p '{"stringData": {"token": "c04be6179a35"}}'
  - kubectl delete pods -n __NS__ -l app=__BACK__ --wait=false
evidence:
  run: for app in __FRONT__ __BACK__; do kubectl exec -n __NS__ deployment/$app -c $app -- printenv API_TOKEN; done
  pattern: ^7f3a9c1e52d8\nc04be6179a35
investigation: |
  # Compare the token in both tiers with the Secret
  # The backend rejects the token. A container reads its environment once, so `__FRONT__` still has the old value.
  kubectl exec deployment/__FRONT__ -n __NS__ -- printenv API_TOKEN
  kubectl exec deployment/__BACK__ -n __NS__ -- printenv API_TOKEN
  kubectl describe deployment __FRONT__ -n __NS__ | grep API_TOKEN
  kubectl get secret __BACK__-token -n __NS__ -o jsonpath='{.data.token}' | base64 -d
repair: |
  # Restart the Pods that have the old value
  kubectl rollout restart deployment __FRONT__ -n __NS__
explanation: >-
  The token was rotated, and only `__BACK__` has restarted since then. Environment variables are set when a container
  starts, so `__FRONT__` still sends the old token and gets a 401 response.
