# yaml-language-server: $schema=../../fault.schema.json
id: dns-policy
layer: dns
skills: [dns-failures, service-dns]
title: A Pod uses the DNS server of its node
symptom: outage
observed: {as: http-status, subject: 502}
passage: dns#customize-dns-for-a-pod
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
trace: |
  # Read the log of __FRONT__
  # It cannot resolve the name of its backend.
  kubectl logs -n __NS__ -l app=__FRONT__ --tail=3 --ignore-errors
  #> could not be resolved|while resolving
investigation: |
  # Look at the DNS server that the Pod uses
  # This is the node's server, and not the `kube-dns` Service. Despite its name, the policy `Default` causes that.
  kubectl exec deployment/__FRONT__ -n __NS__ -- cat /etc/resolv.conf
  #> nameserver
  kubectl get deployment __FRONT__ -n __NS__ -o yaml | grep ' dnsPolicy'
repair: |
  # Use the cluster's DNS
  kubectl patch deployment __FRONT__ -n __NS__ \
    -p '{"spec": {"template": {"spec": {"dnsPolicy": "ClusterFirst"}}}}'
candidates:
  delete-field:
    right: The default policy is ClusterFirst.
explanation: >-
  Despite its name, `Default` is not the default policy. It copies the resolver settings of the node, which cannot
  resolve cluster names.
