# yaml-language-server: $schema=../../fault.schema.json
id: controller-disabled
layer: control-plane
skills: [scheduler-controllers, static-pods]
title: The ReplicaSet controller is disabled
symptom: pods
observed: {as: no-pods}
passage: control-plane#fix-a-manifest
inject:
  - host: controlplane
    run: sed -i 's/tokencleaner/tokencleaner,-replicaset/' /etc/kubernetes/manifests/kube-controller-manager.yaml
  - |
    sleep 45
    kubectl create deployment preview --image=nginx:1.29
evidence:
  run: ssh controlplane sudo grep controllers= /etc/kubernetes/manifests/kube-controller-manager.yaml
  pattern: '-replicaset'
investigation: |
  # Look for its ReplicaSet
  # The Deployment controller has created one, but nothing creates its Pods, and it has no Events.
  kubectl get replicasets -l app=preview

  # Look at the control plane
  # kube-controller-manager, which runs the ReplicaSet controller, is healthy.
  kubectl get pods -n kube-system -l tier=control-plane
  #> (READY|STATUS)

  # Look at the controllers that it runs
  # A leading `-` disables a controller.
  ssh controlplane sudo grep controllers= /etc/kubernetes/manifests/kube-controller-manager.yaml
  #> -replicaset
repair: |
  # Enable the controller again
  # The kubelet restarts the static Pod when its manifest changes.
  ssh controlplane "sudo sed -i 's/,-replicaset//' /etc/kubernetes/manifests/kube-controller-manager.yaml"
  sleep 30
candidates:
  delete-line:
    wrong: The default list lacks the controllers for bootstrap tokens, so new nodes cannot join.
explanation: >-
  A new Deployment gets a ReplicaSet, but the ReplicaSet creates no Pods and has no Events. A name with a minus sign
  in `--controllers` disables that controller.
