# yaml-language-server: $schema=../../fault.schema.json
id: kube-proxy-server
layer: services
skills: [node-networking, kubeconfig]
title: kube-proxy connects to the wrong API server port
symptom: network
observed: {as: services-unreachable}
passage: service-faults#check-kube-proxy
changes: [endpoints, hosts]
inject:
  - kubectl get configmap kube-proxy -n kube-system -o yaml | sed s/:6443/:8443/ | kubectl replace -f -
  - kubectl delete pods -n kube-system -l k8s-app=kube-proxy --wait=false
evidence:
  run: kubectl logs -n kube-system -l k8s-app=kube-proxy --tail=3
  pattern: ':8443: connect: connection refused'
  isError: true
investigation: |
  # Look at kube-proxy, which implements Services on each node
  # They are running, so read their log.
  kubectl get pods -n kube-system -l k8s-app=kube-proxy -o wide
  #> (READY|STATUS)\s
  #> IP +(NODE)
  #> Running

  # Compare their log with the address of the API server
  # kube-proxy cannot learn about new Services.
  kubectl logs -n kube-system -l k8s-app=kube-proxy --tail=3
  #> (dial tcp \S+:8443: connect: connection refused)
  kubectl cluster-info
  #> control plane
repair: |
  # Correct the port in its kubeconfig
  # kube-proxy reads its ConfigMap at startup, so restart its Pods.
  kubectl get configmap kube-proxy -n kube-system -o yaml | sed s/:8443/:6443/ | kubectl replace -f -
  kubectl rollout restart daemonset kube-proxy -n kube-system
wrong:
  - kubectl get configmap kube-proxy -n kube-system -o yaml | sed s/:8443/:6443/ | kubectl replace -f -
explanation: >-
  The kube-proxy Pods are running, but they log that they cannot list Services, so the rules on the nodes are out of
  date. Their kubeconfig is in the `kube-proxy` ConfigMap, and they read it only at startup.
