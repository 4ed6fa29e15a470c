# yaml-language-server: $schema=../../fault.schema.json
id: pod-cidr
layer: runtime
skills: [node-networking, extension-interfaces]
title: The network plugin is configured with the wrong Pod CIDR
symptom: pods
observed: {as: pods-not-starting, subject: __NODE__}
passage: pod-networks#install-flannel-with-a-custom-cidr
changes: [kubelet, hosts]
inject:
  - kubectl get configmap kube-flannel-cfg -n kube-flannel -o yaml | sed 's,10.244.0.0/16,10.42.0.0/16,' | kubectl replace -f -
  - host: __NODE__
    run: reboot
  - sleep 90
evidence:
  run: kubectl logs -n kube-flannel -l app=flannel -c kube-flannel --tail=3
  pattern: does not contain|doesn't contain
  isError: true
investigation: |
  # Read the log of the network plugin
  # New Pods get their network from Flannel, whose Pod on this node is crashing. Flannel's network must contain the Pod
  # CIDR of every node. After an API outage, the log may show only that outage until the container restarts.
  kubectl get pods -A -L app
  #> ^kube-flannel +(\S+) +(\d/\d) .* (flannel)$
  kubectl logs -n kube-flannel -l app=flannel -c kube-flannel --tail=3
  #> does not contain|doesn't contain|Failed to create SubnetManager

  # Compare the cluster's Pod network with Flannel's
  kubectl describe configmap kubeadm-config -n kube-system
  #> podSubnet
  kubectl describe configmaps -n kube-flannel
  #> ^Name: +kube-flannel-cfg|"Network"
repair: |
  # Correct Flannel's network
  # Flannel reads it at startup, so recreate the failing Pod.
  kubectl get configmap kube-flannel-cfg -n kube-flannel -o yaml | sed 's,10.42.0.0/16,10.244.0.0/16,' | kubectl replace -f -
  kubectl delete pods -n kube-flannel --field-selector spec.nodeName=__NODE__
explanation: >-
  flannel exits because its network does not contain the `podCIDR` of the node, so it never writes the subnet file
  that new Pods need. The other nodes work only because their flannel Pods have not restarted.
