# yaml-language-server: $schema=../../fault.schema.json
id: host-port
layer: scheduler
skills: [pod-failures, pod-placement]
title: A host port leaves no node for the extra Pod of a rollout
symptom: rollout
observed: {as: rollout-stuck, subject: __FRONT__}
passage: pod-connectivity#use-the-node-s-network
needs: [gateway]
changes: [deployment, hosts]
mayChange:
  - {object: Deployment __FRONT__, field: ^hostPort}
inject:
  - |
    old=$(kubectl get replicasets -n __NS__ -l app=__FRONT__ -o name)
    kubectl patch deployment __FRONT__ -n __NS__ --type=json \
      -p '[{"op": "add", "path": "/spec/template/spec/containers/0/ports/0/hostPort", "value": 8080}]'
    kubectl delete -n __NS__ $old --wait=false
    sleep 30
  - kubectl set env deployment __FRONT__ -n __NS__ RELEASE=2
evidence:
  run: kubectl get pods -n __NS__ -l app=__FRONT__ -o jsonpath='{..conditions[*].message}'
  pattern: free ports
  isError: true
investigation: |
  # List the Pods
  # The new Pod of `__FRONT__` is Pending.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> Pending

  # Describe the Pod
  # A host port can be used once per node, and the old Pods occupy it on both worker nodes.
  pod=$(kubectl get pods -n __NS__ -l app=__FRONT__ | grep -E 'Pending' | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod -n __NS__
  #> free ports
repair: |
  # Remove the host port
  # Requests arrive through the Service, which does not need it.
  kubectl patch deployment __FRONT__ -n __NS__ --type=json \
    -p '[{"op": "remove", "path": "/spec/template/spec/containers/0/ports/0/hostPort"}]'
explanation: >-
  Only one Pod on each node can use a host port. The Service already provides access to the Pods, so they do not need
  one.
