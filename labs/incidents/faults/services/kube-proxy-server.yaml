# yaml-language-server: $schema=../../fault.schema.json
id: kube-proxy-server
layer: services
skills: [node-networking, kubeconfig]
title: kube-proxy connects to the wrong API server port
symptom: network
observed: {as: services-unreachable}
changes: [endpoints, hosts]
inject:
  - kubectl get configmap kube-proxy -n kube-system -o yaml | sed s/:6443/:8443/ | kubectl replace -f -
  - kubectl delete pods -n kube-system -l k8s-app=kube-proxy --wait=false
evidence:
  run: kubectl logs -n kube-system -l k8s-app=kube-proxy --tail=3
  pattern: ':8443: connect: connection refused'
repair: |
  kubectl get configmap kube-proxy -n kube-system -o yaml | sed s/:8443/:6443/ | kubectl replace -f -
  kubectl rollout restart daemonset kube-proxy -n kube-system
wrong:
  - kubectl get configmap kube-proxy -n kube-system -o yaml | sed s/:8443/:6443/ | kubectl replace -f -
explanation: >-
  The kube-proxy Pods are running, but they log that they cannot list Services, so the rules on the nodes are out of
  date. Their kubeconfig is in the `kube-proxy` ConfigMap, and they read it only at startup.
