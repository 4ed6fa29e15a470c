# yaml-language-server: $schema=../../fault.schema.json
id: kube-dns-port
layer: dns
skills: [dns-failures, service-failures]
title: The kube-dns Service forwards to the wrong port
symptom: outage
observed: {as: failing-requests}
inject:
  - |
    kubectl patch service kube-dns -n kube-system --type=json \
      -p '[{"op": "replace", "path": "/spec/ports/0/targetPort", "value": 5353},
        {"op": "replace", "path": "/spec/ports/1/targetPort", "value": 5353}]'
evidence:
  run: kubectl describe service kube-dns -n kube-system
  pattern: 'TargetPort: +5353'
repair: |
  kubectl patch service kube-dns -n kube-system --type=json \
    -p '[{"op": "replace", "path": "/spec/ports/0/targetPort", "value": 53},
      {"op": "replace", "path": "/spec/ports/1/targetPort", "value": 53}]'
candidates:
  delete-field:
    right: The target port defaults to the port of the Service, 53.
explanation: >-
  A query to the IP address of a CoreDNS Pod succeeds, but a query to the Service does not. The Corefile shows that
  CoreDNS listens on port 53.
