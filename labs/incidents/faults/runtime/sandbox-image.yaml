# yaml-language-server: $schema=../../fault.schema.json
id: sandbox-image
layer: runtime
skills: [node-health]
title: The sandbox image does not exist
symptom: pods
observed: {as: pods-not-starting, subject: __NODE__}
passage: extension-interfaces#container-runtime
changes: [hosts]
inject:
  - host: __NODE__
    run: |
      sed -i s/pause:__K8S_PAUSE__/pause:v__K8S_PAUSE__/ /etc/containerd/config.toml
      systemctl restart containerd
  - |
    kubectl create -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata: {generateName: preview-, namespace: default}
    spec:
      selector:
        matchLabels: {app: preview}
      template:
        metadata:
          labels: {app: preview}
        spec:
          nodeSelector: {kubernetes.io/hostname: __NODE__}
          containers:
            - {name: preview, image: "nginx:1.29"}
    EOF
evidence:
  run: ssh __NODE__ sudo grep sandbox /etc/containerd/config.toml
  pattern: pause:v3
investigation: |
  # Read the Events of the Pod
  # Every Pod needs the pause image, and this tag does not exist.
  pod=$(kubectl get pods -l app=preview -o wide | grep ' 0/1 .* __NODE__ ' | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod
  #> pause:v\S+

  # Compare the setting with the image that the node has
  ssh __NODE__ sudo grep sandbox /etc/containerd/config.toml
  #> pause
  ssh __NODE__ "sudo crictl images | grep pause"
  #> (\S+/pause +\S+)
repair: |
  # Correct the tag, and restart containerd
  ssh __NODE__ sudo sed -i s/pause:v__K8S_PAUSE__/pause:__K8S_PAUSE__/ /etc/containerd/config.toml
  ssh __NODE__ sudo systemctl restart containerd
candidates:
  delete-line:
    right: containerd has a default sandbox image.
explanation: >-
  New Pods on `__NODE__` stay in `ContainerCreating`, and their Events name an image that is not in the Pod spec.
  containerd starts every Pod with that image. The other nodes show the correct tag.
