# yaml-language-server: $schema=../../fault.schema.json
id: cni-plugin-missing
layer: runtime
skills: [node-networking, extension-interfaces]
title: A CNI plugin binary is missing from a node
symptom: pods
observed: {as: pods-not-starting, subject: __NODE__}
passage: extension-interfaces#network-plugin
changes: [hosts]
inject:
  - host: __NODE__
    run: mv /opt/cni/bin/bridge /opt/cni/bin/bridge.dpkg-old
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
  run: ssh __NODE__ ls /opt/cni/bin
  pattern: ^(?![^]*^bridge$)bridge
investigation: |
  # Read the Events of the Pod
  # The runtime cannot find a CNI plugin.
  pod=$(kubectl get pods -l app=preview -o wide | grep ' 0/1 .* __NODE__ ' | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod
  #> failed to find plugin \S+ in path \S+

  # List the plugins
  # An interrupted package update has renamed it.
  ssh __NODE__ "ls /opt/cni/bin | grep bridge"
repair: |
  # Restore the name of the plugin
  ssh __NODE__ sudo mv /opt/cni/bin/bridge.dpkg-old /opt/cni/bin/bridge
explanation: >-
  New Pods on `__NODE__` stay in `ContainerCreating`, and their Events name the plugin. flannel delegates to `bridge`
  to connect each Pod. Give the program its name back with `sudo mv`.
