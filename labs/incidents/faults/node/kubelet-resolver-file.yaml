# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-resolver-file
layer: node
skills: [kubelet]
title: The resolver file of the kubelet does not exist
symptom: pods
observed: {as: pods-not-starting, subject: __NODE__}
passage: kubelet#overview
changes: [kubelet, hosts]
inject:
  - host: __NODE__
    run: |
      sed -i '/^resolvConf:/d; $a resolvConf: /run/resolvconf/resolv.conf' /var/lib/kubelet/config.yaml
      systemctl restart kubelet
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
  pattern: 'resolv.conf: no such file'
  isError: true
investigation: |
  # Read the Events of the Pod
  # The kubelet cannot read the file from which it takes DNS settings.
  pod=$(kubectl get pods -l app=preview -o wide | grep ' 0/1 .* __NODE__ ' | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod
  #> resolv.conf: no such file

  # Compare the setting with the resolver of the node
  # This node uses systemd-resolved, whose upstream servers are in `resolv.conf`.
  ssh __NODE__ sudo grep resolvConf /var/lib/kubelet/config.yaml
  ssh __NODE__ ls /run/systemd/resolve
repair: |
  # Correct the path
  # The kubelet reads its settings only at startup, so restart it.
  ssh __NODE__ sudo sed -i s,/run/resolvconf/,/run/systemd/resolve/, /var/lib/kubelet/config.yaml
  ssh __NODE__ sudo systemctl restart kubelet
wrong:
  - ssh __NODE__ 'sudo sed -i s,/run/resolvconf/,/etc/, /var/lib/kubelet/config.yaml; sudo systemctl restart kubelet'
  - |
    ssh __NODE__ "sudo sed -i 's,/run/resolvconf/resolv.conf,\"\",' /var/lib/kubelet/config.yaml; sudo systemctl restart kubelet"
  - |
    ssh __NODE__ 'echo nameserver ::1 | sudo tee /etc/pods.conf'
    ssh __NODE__ 'sudo sed -i s,/run/resolvconf/resolv.conf,/etc/pods.conf, /var/lib/kubelet/config.yaml; sudo systemctl restart kubelet'
candidates:
  delete-line:
    wrong: The default is /etc/resolv.conf, whose loopback address makes CoreDNS forward queries to itself.
  other-side:
    wrong: A reboot empties /run.
explanation: >-
  New Pods on `__NODE__` stay in `ContainerCreating`, and their Events name a missing file. The kubelet reads the file
  in `resolvConf` for every new sandbox. The other nodes show the correct path. `/etc/resolv.conf` is no substitute, because
  Pods cannot reach the loopback address in it.
