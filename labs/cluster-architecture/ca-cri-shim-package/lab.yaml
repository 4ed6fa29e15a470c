# yaml-language-server: $schema=../../lab.schema.json
id: ca-cri-shim-package
title: Install cri-dockerd and set kernel parameters
domain: cluster-architecture
competency: Prepare underlying infrastructure for installing a Kubernetes cluster
skills: [host-preparation, extension-interfaces]
docs:
  - {title: Container Runtimes, url: https://kubernetes.io/docs/setup/production-environment/container-runtimes/}
difficulty: 2
minutes: 7
kubernetes: current
profile: bare
host: __NODE__
values:
  node: [n2, n3]
  conntrack: [262144, 196608]
task: |
  **Context**

  The host `__NODE__` will join a cluster that uses Docker Engine. Docker is installed, and the cri-dockerd Debian
  package is in `/home/candidate`.

  **Task**

  1. Install the `cri-dockerd` package.
  2. Enable and start the `cri-docker` service. Ensure that it accepts CRI requests on `/run/cri-dockerd.sock`.
  3. Set these kernel parameters. Ensure that they are active now and persist across reboots.
     - `net.bridge.bridge-nf-call-iptables` to `1`
     - `net.ipv4.ip_forward` to `1`
     - `net.ipv6.conf.all.forwarding` to `1`
     - `net.netfilter.nf_conntrack_max` to `__CONNTRACK__`
passages:
  1: prepare-machines#install-a-runtime-from-a-package-file
  2: prepare-machines#install-a-runtime-from-a-package-file
  3: prepare-machines#disable-swap-and-configure-the-kernel
hints:
  - items: [1]
    text: '`sudo dpkg -i FILE` installs a package from a file. This package does not start its service.'
  - items: [2]
    text: '`systemctl enable --now` starts a service and enables it at boot.'
  - items: [3]
    text: The `net.bridge` parameter exists only while the `br_netfilter` module is loaded. List the module in `/etc/modules-load.d/k8s.conf` and the parameters in `/etc/sysctl.d/k8s.conf`. Then run `modprobe br_netfilter` and `sysctl --system`.
prepare:
  - ssh __NODE__ 'curl -fsSL https://pkgs.k8s.io/core:/stable:/v__K8S_MINOR__/deb/Release.key | gpg --dearmor -o /etc/apt/keyrings/kubernetes-apt-keyring.gpg'
  - >-
    ssh __NODE__ 'echo "deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/v__K8S_MINOR__/deb/ /" > /etc/apt/sources.list.d/kubernetes.list'
  - ssh __NODE__ 'apt-get update && apt-get install -y docker-ce cri-tools'
  - >-
    ssh __NODE__ 'cd /home/candidate && curl -fsSLO https://github.com/Mirantis/cri-dockerd/releases/latest/download/cri-dockerd_0.3.21.3-0.debian-bookworm_amd64.deb && chown candidate *.deb'
checks:
  - id: service
    kind: host
    title: cri-docker is running and enabled
    why: A service that is started but not enabled does not come back after a reboot, which leaves the node NotReady.
    weight: 15
    items: [2]
    after: [1]
    skills: [host-preparation, extension-interfaces]
    host: __NODE__
    conditions:
      - that: host.units["cri-docker"].active == "active"
        expect: cri-docker.service active
        found: host.units[?"cri-docker"].?active.orValue("the service does not exist")
      - that: host.units[?"cri-docker"].?enabled.orValue(false)
        expect: cri-docker.service enabled
        main: true
        found: '"cri-docker" in host.units ? "the service is not enabled" : "the service does not exist"'
  - id: package
    kind: host
    title: cri-dockerd is installed
    why: Docker Engine does not implement the CRI, so the kubelet needs this adapter.
    weight: 15
    items: [1]
    skills: [host-preparation, extension-interfaces]
    host: __NODE__
    conditions:
      - that: '"cri-dockerd" in host.packages'
        expect: the package cri-dockerd installed
        found: '"cri-dockerd is not installed"'
  - id: kernel
    kind: host
    title: The kernel parameters are set
    why: Pod networking needs IP forwarding, iptables processing of bridged traffic, and room in the connection tracking table.
    weight: 30
    items: [3]
    skills: [host-preparation]
    host: __NODE__
    conditions:
      - that: host.parameters["net.bridge.bridge-nf-call-iptables"] == "1"
        expect: net.bridge.bridge-nf-call-iptables = 1
        main: true
        found: host.parameters[?"net.bridge.bridge-nf-call-iptables"].orValue("the parameter does not exist")
      - that: host.parameters["net.ipv4.ip_forward"] == "1"
        expect: net.ipv4.ip_forward = 1
        main: true
      - that: host.parameters["net.ipv6.conf.all.forwarding"] == "1"
        expect: net.ipv6.conf.all.forwarding = 1
        main: true
      - that: host.parameters["net.netfilter.nf_conntrack_max"] == "__CONNTRACK__"
        expect: net.netfilter.nf_conntrack_max = __CONNTRACK__
        main: true
        found: host.parameters[?"net.netfilter.nf_conntrack_max"].orValue("the parameter does not exist")
  - id: later
    kind: reboot
    title: The kernel parameters persist after a reboot
    why: Changes made only with sysctl -w, modprobe or systemctl start are lost when the host reboots.
    weight: 30
    items: [3]
    skills: [host-preparation]
    host: __NODE__
    conditions:
      - that: host.parameters["net.bridge.bridge-nf-call-iptables"] == "1" && host.parameters["net.ipv4.ip_forward"] == "1" && host.parameters["net.ipv6.conf.all.forwarding"] == "1"
        expect: the bridge and forwarding parameters set to 1
        main: true
        found: '["net.bridge.bridge-nf-call-iptables", "net.ipv4.ip_forward", "net.ipv6.conf.all.forwarding"].filter(p, host.parameters[?p].orValue("") != "1").map(p, p in host.parameters ? p + " = " + host.parameters[p] : p + " does not exist")'
      - that: host.parameters["net.netfilter.nf_conntrack_max"] == "__CONNTRACK__"
        expect: net.netfilter.nf_conntrack_max = __CONNTRACK__
        main: true
        found: host.parameters[?"net.netfilter.nf_conntrack_max"].orValue("the parameter does not exist")
  - id: answers
    kind: host
    title: The CRI socket accepts requests
    why: The kubelet communicates with runtimes only through CRI, which Docker Engine does not implement.
    weight: 10
    items: [2]
    after: [1]
    skills: [extension-interfaces]
    host: __NODE__
    run:
      asked: crictl --runtime-endpoint unix:///run/cri-dockerd.sock version
    conditions:
      - that: asked.status == 0
        expect: a CRI endpoint at unix:///run/cri-dockerd.sock
        found: '"nothing responds on that socket"'
explanation: |
  The kubelet communicates with container runtimes only through the Container Runtime Interface (CRI), which cri-dockerd
  provides for Docker Engine. Services, modules and kernel parameters each need two actions: one for the running system,
  and one for the next boot.
