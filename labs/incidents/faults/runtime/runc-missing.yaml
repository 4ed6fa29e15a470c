# yaml-language-server: $schema=../../fault.schema.json
id: runc-missing
layer: runtime
skills: [node-health]
title: containerd cannot find runc
symptom: pods
observed: {as: pods-not-starting, subject: __NODE__}
passage: extension-interfaces#container-runtime
changes: [hosts]
inject:
  - host: __NODE__
    run: mv /usr/bin/runc /usr/bin/runc.dpkg-tmp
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
  run: ssh __NODE__ sudo journalctl -u kubelet --since -1min --no-pager
  pattern: 'runc.*executable file not found'
  isError: true
investigation: |
  # Read the Events of the Pod
  # containerd needs runc to start any container.
  pod=$(kubectl get pods -l app=preview -o wide | grep ' 0/1 .* __NODE__ ' | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod
  #> runc.*executable file not found

  # Look for the program
  # An interrupted package update has renamed it.
  ssh __NODE__ "ls /usr/bin | grep runc"
repair: |
  # Restore the name of the program
  ssh __NODE__ sudo mv /usr/bin/runc.dpkg-tmp /usr/bin/runc
explanation: >-
  The node is Ready and its containers keep running, but new Pods stay in `ContainerCreating`. containerd starts every
  sandbox and container with runc, which an interrupted package upgrade left under another name. Rename it with `sudo mv`.
