# yaml-language-server: $schema=../../fault.schema.json
id: endpointslice-controller-disabled
layer: control-plane
skills: [scheduler-controllers, static-pods]
title: The EndpointSlice controller is disabled
symptom: network
observed: {as: services-unreachable}
passage: control-plane#fix-a-manifest
inject:
  - host: controlplane
    run: sed -i 's/tokencleaner/tokencleaner,-endpointslice/' /etc/kubernetes/manifests/kube-controller-manager.yaml
  - |
    sleep 45
    kubectl create deployment preview --image=nginx:1.29
    kubectl expose deployment preview --port=80
evidence:
  run: ssh controlplane sudo grep controllers= /etc/kubernetes/manifests/kube-controller-manager.yaml
  pattern: '-endpointslice'
investigation: |
  # Look at the endpoints of a recent Service
  # `preview` has a ready Pod, but no EndpointSlice. kube-controller-manager should have created one.
  kubectl get services -o wide
  #> (AGE|SELECTOR)
  kubectl get pods -l app=preview
  kubectl get endpointslices

  # Look at the controllers that it runs
  # A leading `-` disables a controller.
  ssh controlplane sudo grep controllers= /etc/kubernetes/manifests/kube-controller-manager.yaml
  #> -endpointslice
repair: |
  # Enable the controller again
  # The kubelet restarts the static Pod when its manifest changes.
  ssh controlplane "sudo sed -i 's/,-endpointslice//' /etc/kubernetes/manifests/kube-controller-manager.yaml"
  sleep 30
candidates:
  delete-line:
    wrong: The default list lacks the controllers for bootstrap tokens, so new nodes cannot join.
explanation: >-
  A new Service gets no EndpointSlice although its selector matches ready Pods, so kube-proxy has nothing to forward
  to. A name with a minus sign in `--controllers` disables that controller.
