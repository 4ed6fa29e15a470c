# yaml-language-server: $schema=../../fault.schema.json
id: containerd-config
layer: runtime
skills: [node-health]
title: The configuration of containerd is not valid TOML
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
passage: extension-interfaces#container-runtime
changes: [kubelet]
inject:
  - host: __NODE__
    run: |
      sed -i 's/SystemdCgroup = true/SystemdCgroup = True/' /etc/containerd/config.toml
      systemctl restart containerd || true
evidence:
  run: ssh __NODE__ systemctl status containerd
  pattern: 'Active: (failed|activating)[^]*TOML'
  isError: true
investigation: |
  # Read the Ready condition
  # The kubelet runs, and reports a problem with the container runtime.
  kubectl describe node __NODE__
  #> (Ready +False) .*(container runtime is down)

  # Look at the containerd service
  # It cannot parse its configuration. In TOML, a Boolean is written in lowercase.
  ssh __NODE__ "systemctl status containerd --no-pager -l || true"
  #> Active:|TOML
  ssh __NODE__ sudo grep -n True /etc/containerd/config.toml
repair: |
  # Correct the value, and restart containerd
  ssh __NODE__ sudo sed -i s/True/true/ /etc/containerd/config.toml
  ssh __NODE__ sudo systemctl restart containerd
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
candidates:
  delete-line:
    wrong: containerd then uses cgroupfs, which makes a host with systemd unstable under load.
explanation: >-
  containerd exits at startup, so the kubelet has no runtime. Booleans in TOML are lowercase.
