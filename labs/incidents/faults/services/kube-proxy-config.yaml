# yaml-language-server: $schema=../../fault.schema.json
id: kube-proxy-config
layer: services
skills: [node-networking]
title: kube-proxy cannot read its configuration
symptom: network
observed: {as: services-unreachable}
passage: service-faults#check-kube-proxy
changes: [endpoints, hosts]
inject:
  - |-
    kubectl get configmap kube-proxy -n kube-system -o yaml | sed 's/ mode: .*/ mode: iptable/' | kubectl replace -f -
  - kubectl delete pods -n kube-system -l k8s-app=kube-proxy --wait=false
evidence:
  run: |
    ssh __NODE__ curl -sS localhost:10249/proxyMode
    kubectl logs -n kube-system -l k8s-app=kube-proxy --tail=3
  pattern: 'ProxyMode: Invalid value'
  isError: true
investigation: |
  # Look at kube-proxy, which implements Services on each node
  # They are crashing, so new Services get no rules.
  kubectl get pods -n kube-system -l k8s-app=kube-proxy -o wide
  #> (READY|STATUS)\s
  #> IP +(NODE)
  #> 0/1

  # Read their log
  # The mode is called `iptables`.
  kubectl logs -n kube-system -l k8s-app=kube-proxy --tail=3
  #> ProxyMode: Invalid value
repair: |
  # Correct the mode
  # kube-proxy reads its ConfigMap at startup, so recreate its Pods.
  kubectl get configmap kube-proxy -n kube-system -o yaml | sed 's/mode: iptable$/mode: iptables/' | kubectl replace -f -
  kubectl delete pods -n kube-system -l k8s-app=kube-proxy
also:
  - |
    kubectl get configmap kube-proxy -n kube-system -o yaml | sed 's/mode: iptable$/mode: nftables/' | kubectl replace -f -
    kubectl rollout restart daemonset kube-proxy -n kube-system
candidates:
  delete-line:
    right: The default mode is iptables.
explanation: >-
  kube-proxy exits because its mode is misspelled. The rules that it wrote earlier stay in the kernel, so existing
  Services work until their endpoints change, but new ones do not.
