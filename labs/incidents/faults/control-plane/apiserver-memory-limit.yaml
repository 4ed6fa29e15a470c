# yaml-language-server: $schema=../../fault.schema.json
id: apiserver-memory-limit
layer: control-plane
skills: [apiserver, crictl]
title: The memory limit of kube-apiserver is too low
symptom: api
observed: {as: api-unavailable}
passage: control-plane#fix-a-manifest
changes: [kube-apiserver]
inject:
  - host: controlplane
    run: |
      sed -i 's,^    resources:$,&\n      limits:\n        memory: 100Mi,' /etc/kubernetes/manifests/kube-apiserver.yaml
evidence:
  run: ssh controlplane 'sudo crictl inspect $(sudo crictl ps -q --state exited --name kube-apiserver | head -n 1) | grep -E "exitCode|reason"'
  pattern: OOMKilled
  isError: true
investigation: |
  # List the containers of the control plane
  # kube-apiserver keeps exiting, while etcd is running.
  ssh controlplane sudo crictl ps -a
  #> (Running|Exited) +(etcd|kube-apiserver) +(\d+)

  # Find out why the container exited
  # Exit code 137 with `OOMKilled` means that it exceeded its memory limit.
  ssh controlplane 'sudo crictl inspect $(sudo crictl ps -q --state exited --name kube-apiserver | head -1) | grep -E "exitCode|reason"'
  ssh controlplane sudo grep -A 4 resources /etc/kubernetes/manifests/kube-apiserver.yaml
repair: |
  # Raise the memory limit
  # An API server needs several hundred MiB. The kubelet restarts the static Pod when its manifest changes.
  ssh controlplane "sudo sed -i 's,memory: 100Mi,memory: 1Gi,' /etc/kubernetes/manifests/kube-apiserver.yaml"
  until kubectl get nodes > /dev/null 2>&1; do sleep 5; done
also:
  - |
    ssh controlplane "sudo sed -i '/^      limits:/,+1d' /etc/kubernetes/manifests/kube-apiserver.yaml"
wrong:
  - |
    ssh controlplane "sudo sed -i 's,memory: 100Mi,memory: 128Mi,' /etc/kubernetes/manifests/kube-apiserver.yaml"
explanation: >-
  The log of kube-apiserver ends without an error, because the kernel kills the process. `crictl inspect` shows the exit
  code 137 and the reason `OOMKilled`. kubeadm sets no limit, and the API server needs several hundred MiB.
