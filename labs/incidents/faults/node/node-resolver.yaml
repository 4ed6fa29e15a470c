# yaml-language-server: $schema=../../fault.schema.json
id: node-resolver
layer: node
skills: [node-health, dns-failures]
title: The DNS server of a node does not respond
symptom: pods
observed: {as: pods-not-starting, subject: __NODE__}
passage: pods#if-an-image-cannot-be-pulled
changes: [hosts]
inject:
  - host: __NODE__
    run: |
      rm /etc/resolv.conf
      echo 'nameserver 10.9.0.53' > /etc/resolv.conf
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
            - {name: preview, image: "httpd:2.4"}
    EOF
evidence:
  run: ssh __NODE__ cat /etc/resolv.conf
  pattern: 10\.9\.0\.53
investigation: |
  # Read the Events of the Pod
  # The node cannot resolve the name of the registry.
  pod=$(kubectl get pods -l app=preview -o wide | grep ' 0/1 .* __NODE__ ' | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod
  #> lookup \S+

  # Compare its resolver with that of the other worker node
  # `127.0.0.53` is systemd-resolved.
  ssh __OTHER_NODE__ grep nameserver /etc/resolv.conf
  ssh __NODE__ grep nameserver /etc/resolv.conf
repair: |
  # Point /etc/resolv.conf at systemd-resolved (127.0.0.53) again
  ssh __NODE__ sudo sed -i s/10.9.0.53/127.0.0.53/ /etc/resolv.conf
also:
  - ssh __NODE__ sudo ln -sf /run/systemd/resolve/stub-resolv.conf /etc/resolv.conf
explanation: >-
  containerd resolves the names of registries through the `/etc/resolv.conf` of its node, so `__NODE__` can run only
  the images that it already has. The other nodes show the correct server.
