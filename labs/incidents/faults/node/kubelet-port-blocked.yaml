# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-port-blocked
layer: node
skills: [node-health, kubelet]
title: A firewall rule blocks the port of a kubelet
symptom: logs
observed: {as: logs-fail-on-node, subject: __NODE__}
passage: service-faults#check-the-firewall
changes: [hosts]
inject:
  - host: __NODE__
    run: iptables -I INPUT -p tcp --dport 10250 -j REJECT
evidence:
  run: ssh __NODE__ sudo iptables -nL INPUT
  pattern: REJECT.*10250
investigation: |
  # Check that the kubelet listens on the port in the error
  # It does, so something between the two hosts refuses the connection.
  kubectl get nodes -o wide
  #> (INTERNAL-IP)
  ssh __NODE__ "sudo ss -ltnp | grep 10250"

  # List the firewall rules
  ssh __NODE__ sudo iptables -S INPUT
  #> 10250
repair: |
  # Delete the rule
  ssh __NODE__ sudo iptables -D INPUT -p tcp --dport 10250 -j REJECT
explanation: >-
  The node stays Ready, because its kubelet connects to the API server. For logs and exec, the API server connects to
  the kubelet on port 10250.
