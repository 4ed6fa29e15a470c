# yaml-language-server: $schema=../../fault.schema.json
id: static-pod-path
layer: control-plane
skills: [kubelet, static-pods]
title: The kubelet reads static Pods from the wrong directory
symptom: api
observed: {as: api-unavailable}
passage: kubelet#overview
inject:
  - host: controlplane
    run: |
      sed -i s,kubernetes/manifests,kubernetes/manifest, /var/lib/kubelet/config.yaml
      systemctl restart kubelet
evidence:
  run: ssh controlplane sudo grep staticPodPath /var/lib/kubelet/config.yaml
  pattern: manifest$
  unless:
    run: ssh controlplane sudo ls /etc/kubernetes/manifest/
    pattern: kube-apiserver
investigation: |
  # List the containers of the control plane
  # None is running, so suspect the kubelet, which starts them all.
  ssh controlplane sudo crictl ps --name kube-apiserver
  #> (STATE|NAME)\s
  ssh controlplane systemctl is-active kubelet

  # Compare its static Pod directory with the one that exists
  # The final `s` is missing.
  ssh controlplane sudo grep staticPodPath /var/lib/kubelet/config.yaml
  ssh controlplane ls /etc/kubernetes
repair: |
  # Correct the directory
  # The kubelet reads its settings only at startup, so restart it.
  ssh controlplane "sudo sed -i 's,^staticPodPath:.*,staticPodPath: /etc/kubernetes/manifests,' /var/lib/kubelet/config.yaml"
  ssh controlplane sudo systemctl restart kubelet
  until kubectl get nodes > /dev/null 2>&1; do sleep 5; done
explanation: >-
  All four components are missing although their manifests are intact, which points to the kubelet that runs them.
