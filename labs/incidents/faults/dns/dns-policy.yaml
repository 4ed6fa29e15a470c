# yaml-language-server: $schema=../../fault.schema.json
id: dns-policy
layer: dns
skills: [dns-failures, service-dns]
title: A Pod uses the DNS server of its node
symptom: outage
observed: {as: http-status, subject: 502}
changes: [deployment]
mayChange:
  - {object: Deployment __FRONT__, field: ^dns(Policy|Config)}
inject:
  - |
    old=$(kubectl get replicasets -n __NS__ -l app=__FRONT__ -o name)
    kubectl patch deployment __FRONT__ -n __NS__ \
      -p '{"spec": {"template": {"spec": {"dnsPolicy": "Default"}}}}'
    kubectl delete -n __NS__ $old --wait=false
evidence:
  run: kubectl get deployment __FRONT__ -n __NS__ -o jsonpath='{..dnsPolicy}'
  pattern: ^Default
repair: |
  kubectl patch deployment __FRONT__ -n __NS__ \
    -p '{"spec": {"template": {"spec": {"dnsPolicy": "ClusterFirst"}}}}'
candidates:
  delete-field:
    right: The default policy is ClusterFirst.
explanation: >-
  Despite its name, `Default` is not the default policy. It copies the resolver settings of the node, which cannot
  resolve cluster names.
