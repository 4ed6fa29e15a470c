# yaml-language-server: $schema=../../lab.schema.json
id: ca-containerd-cgroup-packages
title: Configure containerd and install kubeadm
domain: cluster-architecture
competency: Prepare underlying infrastructure for installing a Kubernetes cluster
skills: [host-preparation]
docs:
  - title: Container Runtimes
    url: https://kubernetes.io/docs/setup/production-environment/container-runtimes/
    search: container runtimes
    section: Configuring the systemd cgroup driver
  - {title: Installing kubeadm, url: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/install-kubeadm/}
  - title: Debugging Kubernetes nodes with crictl
    url: https://kubernetes.io/docs/tasks/debug/debug-cluster/crictl/
    search: crictl
    section: General usage
difficulty: 2
minutes: 8
kubernetes: current
profile: bare
host: __NODE__
values:
  node: [n3, n2]
  patch: [__K8S_VERSION__, __K8S_LATEST__]
task: |
  **Context**

  The host `__NODE__` will join a cluster that runs Kubernetes v__PATCH__. containerd is installed, and apt is
  configured with the package repository of an older Kubernetes version.

  **Task**

  1. Configure containerd to use the systemd cgroup driver. Ensure that the change is active.
  2. Configure `crictl` so that it connects to containerd without flags and prints no warnings.
  3. Install version `__PATCH__` of `kubelet`, `kubeadm` and `kubectl`.
  4. Hold the three packages so that a system upgrade does not change them.
passages:
  1: prepare-machines#install-a-container-runtime
  2: prepare-machines#install-a-container-runtime
  3: prepare-machines#install-kubeadm-kubelet-and-kubectl
  4: prepare-machines#install-kubeadm-kubelet-and-kubectl
hints:
  - items: [1]
    text: '`containerd config default` prints a complete configuration. Create `/etc/containerd` and save it there as `config.toml`. The setting is `SystemdCgroup`, and containerd reads its configuration only at startup.'
  - items: [2]
    text: Set `runtime-endpoint` in `/etc/crictl.yaml`, either in an editor or with `sudo crictl config --set`.
  - items: [3, 4]
    text: Each minor version has its own repository. Change the URL in `/etc/apt/sources.list.d/kubernetes.list` and run `apt-get update`. `apt-cache madison kubeadm` lists the versions, and `apt-mark hold` holds a package.
prepare:
  - ssh __NODE__ 'apt-get install -y containerd'
  - ssh __NODE__ 'curl -fsSL https://pkgs.k8s.io/core:/stable:/v__K8S_PREVIOUS_MINOR__/deb/Release.key | gpg --dearmor -o /etc/apt/keyrings/kubernetes-apt-keyring.gpg'
  - >-
    ssh __NODE__ 'echo "deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/v__K8S_PREVIOUS_MINOR__/deb/ /" > /etc/apt/sources.list.d/kubernetes.list'
  - ssh __NODE__ 'apt-get update && apt-get install -y cri-tools'
checks:
  - id: driver
    kind: host
    title: containerd uses the systemd cgroup driver
    why: Running two cgroup managers on one host can make the node unstable under resource pressure.
    weight: 30
    items: [1]
    host: __NODE__
    run:
      driver: crictl --runtime-endpoint unix:///run/containerd/containerd.sock info | jq .config.containerd.runtimes.runc.options.SystemdCgroup
      restarted: systemctl restart containerd && crictl --runtime-endpoint unix:///run/containerd/containerd.sock info | jq .config.containerd.runtimes.runc.options.SystemdCgroup
    conditions:
      - that: driver.stdout.trim() == "true"
        expect: containerd running with SystemdCgroup = true
        main: true
        found: 'driver.stdout.trim() == "" ? "containerd is not responding" : "containerd is running with SystemdCgroup = false"'
      - that: driver.stdout.trim() != "true" || restarted.stdout.trim() == "true"
        expect: SystemdCgroup = true in the configuration of containerd
        main: true
        found: '"the setting is lost when containerd restarts"'
  - id: crictl
    kind: host
    title: crictl works without flags or warnings
    why: Without a configured endpoint, crictl probes a list of default sockets, which is slow and deprecated.
    weight: 20
    items: [2]
    host: __NODE__
    run:
      asked: crictl ps 2>&1 > /dev/null
    conditions:
      - that: asked.status == 0 && asked.stdout == ""
        expect: crictl connecting to containerd without warnings
        found: 'asked.status != 0 ? "crictl cannot connect to the container runtime" : "/etc/crictl.yaml" in host.files ? "crictl prints warnings with the current /etc/crictl.yaml" : "crictl prints warnings because /etc/crictl.yaml does not exist"'
  - id: packages
    kind: host
    title: The packages match the cluster's version
    why: The kubelet must not be newer than the API server, and kubeadm must match the version of the cluster that it joins.
    weight: 30
    items: [3]
    host: __NODE__
    conditions:
      - that: '["kubelet", "kubeadm", "kubectl"].all(p, p in host.packages && host.packages[p].version.startsWith("__PATCH__-"))'
        expect: kubelet, kubeadm and kubectl __PATCH__
        found: '["kubelet", "kubeadm", "kubectl"].map(p, p + " " + host.packages[?p].?version.orValue("is not installed"))'
  - id: held
    kind: host
    title: All three packages are held
    why: Without a hold, a routine system upgrade can update the kubelet outside the kubeadm upgrade procedure.
    weight: 20
    items: [4]
    host: __NODE__
    conditions:
      - that: '["kubelet", "kubeadm", "kubectl"].all(p, host.packages[?p].?held.orValue(false))'
        expect: kubelet, kubeadm and kubectl on hold
        found: '["kubelet", "kubeadm", "kubectl"].filter(p, !host.packages[?p].?held.orValue(false)).map(p, p + " is not held")'
explanation: |
  The kubelet detects the cgroup driver from the container runtime, so this one setting applies to both. A host that
  uses the v__K8S_PREVIOUS_MINOR__ repository never sees v__K8S_MINOR__ packages, even after `apt-get update`.
