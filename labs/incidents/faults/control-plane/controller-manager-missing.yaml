# yaml-language-server: $schema=../../fault.schema.json
id: controller-manager-missing
layer: control-plane
skills: [scheduler-controllers, static-pods]
title: The manifest of kube-controller-manager is missing
symptom: pods
observed: {as: no-pods}
passage: control-plane#fix-a-manifest
inject:
  # If another fault has stopped a kubelet, the controller must first mark its node as NotReady.
  - sleep 45
  - host: controlplane
    run: mv /etc/kubernetes/manifests/kube-controller-manager.yaml /etc/kubernetes/
  - |
    sleep 30
    kubectl create deployment preview --image=nginx:1.29
evidence:
  run: kubectl get pods -n kube-system -l tier=control-plane
  pattern: ^NAME(?![^]*kube-controller-manager)
investigation: |
  # Look for its ReplicaSet
  # There is none, so the Deployment controller is not working.
  kubectl get replicasets -l app=preview 2>&1

  # Look at the control plane
  # kube-controller-manager is missing.
  kubectl get pods -n kube-system -l tier=control-plane
  #> (READY|STATUS)

  # Look for its manifest
  # It is outside the directory that the kubelet reads.
  ssh controlplane "sudo find /etc/kubernetes -name '*.yaml'"
repair: |
  # Move the manifest back
  # The kubelet then starts the static Pod.
  ssh controlplane sudo mv /etc/kubernetes/kube-controller-manager.yaml /etc/kubernetes/manifests/
  sleep 30
explanation: >-
  A new Deployment gets no ReplicaSet, so the controllers are not running. The manifest was left in `/etc/kubernetes`,
  so `sudo mv` can move it back.
  `kubeadm init phase control-plane controller-manager --pod-network-cidr=10.244.0.0/16` could also generate a new one.
