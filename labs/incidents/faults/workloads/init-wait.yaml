# yaml-language-server: $schema=../../fault.schema.json
id: init-wait
layer: workloads
skills: [pod-failures, service-dns]
title: An init container looks up a Service that does not exist
symptom: rollout
observed: {as: rollout-stuck, subject: __FRONT__}
passage: dns#overview
changes: [deployment]
mayChange:
  - {object: Deployment __FRONT__, field: ^command of container wait, to: '__BACK__(?!-svc)'}
inject:
  - |
    kubectl patch deployment __FRONT__ -n __NS__ --type=json \
      -p '[{"op": "add", "path": "/spec/template/spec/initContainers", "value": [{"name": "wait", "image": "busybox:1.37", "resources": {"requests": {"memory": "16Mi"}},
        "command": ["nslookup", "__BACK__-svc.__NS__.svc.cluster.local"]}]}]'
evidence:
  run: |
    kubectl get pods -n __NS__ -l app=__FRONT__
    kubectl logs -n __NS__ -l app=__FRONT__ --all-containers --ignore-errors | grep NXDOMAIN
  pattern: Init:(Error|CrashLoopBackOff)
  isError: true
initClient: __FRONT__
investigation: |
  # List the Pods
  # The init container of the new Pod of `__FRONT__` fails.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> Init:

  # Read its log, and list the Services
  # It waits for a name that no Service has.
  pod=$(kubectl get pods -n __NS__ -l app=__FRONT__ | grep -E 'Init:' | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod -n __NS__ | grep -A 1 'Init Containers'
  kubectl logs $pod -n __NS__ -c wait
  #> NXDOMAIN
  kubectl get services -n __NS__
  #> (PORT)
repair: |
  # Correct the name in the init container
  kubectl get deployment __FRONT__ -n __NS__ -o yaml | sed 's/__BACK__-svc/__BACK__/' | kubectl replace -f -
explanation: >-
  The log of the init container (`kubectl logs -c wait`) shows that `__BACK__-svc` does not resolve. The Service is
  named `__BACK__`. App containers start only after every init container has succeeded.
