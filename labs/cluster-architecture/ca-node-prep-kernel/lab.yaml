# yaml-language-server: $schema=../../lab.schema.json
id: ca-node-prep-kernel
title: Prepare a host's kernel for kubeadm
domain: cluster-architecture
competency: Prepare underlying infrastructure for installing a Kubernetes cluster
skills: [host-preparation]
docs:
  - {title: Installing kubeadm, url: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/install-kubeadm/}
  - title: Container Runtimes
    url: https://kubernetes.io/docs/setup/production-environment/container-runtimes/
    search: container runtimes
    section: Enable IPv4 packet forwarding
difficulty: 2
minutes: 7
kubernetes: current
host: __NODE__
values:
  node: [node02, node01]
  swap: [/swap.img, /var/swapfile]
task: |
  **Context**

  The host `__NODE__` will join a cluster later. It has a container runtime and the Kubernetes packages installed, but
  its kernel has not been configured.

  **Task**

  1. Configure the host so that `kubeadm init phase preflight` reports no errors and no swap warning.
  2. Set the kernel parameter `net.bridge.bridge-nf-call-iptables` to `1`.
  3. Ensure that all changes are active now and persist across reboots.

  Do not initialize or join a cluster. Do not remove the root filesystem from `/etc/fstab`.
passages:
  1: prepare-machines#disable-swap-and-configure-the-kernel
  2: prepare-machines#disable-swap-and-configure-the-kernel
  3: prepare-machines#disable-swap-and-configure-the-kernel
hints:
  - items: [1]
    text: '`sudo kubeadm init phase preflight` lists the problems. `swapon --show` and `/etc/fstab` show where swap is configured.'
  - items: [2, 3]
    text: The bridge parameter exists only while the `br_netfilter` module is loaded. Load it now with `modprobe`, and at boot with a file in `/etc/modules-load.d`.
  - items: [1, 2, 3]
    text: Write `net.ipv4.ip_forward = 1` and `net.bridge.bridge-nf-call-iptables = 1` to `/etc/sysctl.d/k8s.conf`, and run `sudo sysctl --system`. Run `sudo swapoff -a` and remove the swap entry from `/etc/fstab`.
prepare:
  - kubectl drain __NODE__ --ignore-daemonsets --delete-emptydir-data
  - kubectl delete node __NODE__
  - ssh __NODE__ 'kubeadm reset --force && rm -r /etc/cni/net.d && rm /etc/sysctl.d/k8s.conf /etc/modules-load.d/k8s.conf'
  - ssh __NODE__ 'fallocate -l 2G __SWAP__ && chmod 600 __SWAP__ && echo "__SWAP__ none swap sw 0 0" >> /etc/fstab'
  - ssh __NODE__ reboot
  - sleep 120
checks:
  - id: preflight
    kind: host
    title: The kubeadm preflight checks pass
    why: Pod traffic cannot be routed without IP forwarding, and by default the kubelet does not start while swap is enabled.
    weight: 25
    items: [1]
    host: __NODE__
    run:
      preflight: kubeadm init phase preflight 2>&1
    conditions:
      - that: preflight.status == 0 && !preflight.stdout.contains("[ERROR")
        expect: no preflight errors
        main: true
        found: preflight.stdout.split("\n").filter(l, l.contains("[ERROR")).map(l, l.trim())
      - that: '!preflight.stdout.contains("[WARNING Swap]") && host.swaps == []'
        expect: swap disabled
        main: true
        found: '"swap is enabled"'
  - id: bridge
    kind: host
    title: iptables processes bridged traffic
    why: Without this parameter, a Pod on a bridge cannot reach a Service whose backend runs on the same node.
    weight: 20
    items: [2]
    host: __NODE__
    conditions:
      - that: host.parameters["net.bridge.bridge-nf-call-iptables"] == "1"
        expect: net.bridge.bridge-nf-call-iptables = 1
        found: host.parameters[?"net.bridge.bridge-nf-call-iptables"].orValue("the parameter does not exist")
  - id: later
    kind: reboot
    title: The configuration persists after a reboot
    why: Changes made only with sysctl -w, modprobe or swapoff are lost when the host reboots.
    weight: 45
    items: [3]
    after: [1, 2]
    host: __NODE__
    conditions:
      - that: host.parameters["net.ipv4.ip_forward"] == "1"
        expect: net.ipv4.ip_forward = 1
        main: true
      - that: host.parameters["net.bridge.bridge-nf-call-iptables"] == "1"
        expect: net.bridge.bridge-nf-call-iptables = 1
        main: true
        found: host.parameters[?"net.bridge.bridge-nf-call-iptables"].orValue("the parameter does not exist")
      - that: host.swaps == []
        expect: swap disabled
        main: true
        found: '"swap is enabled"'
  - id: still-fresh
    kind: host
    title: The host is not in a cluster and keeps its root mount
    why: Leftover cluster files make kubeadm join fail, and a missing root entry in /etc/fstab can break the next boot.
    weight: 10
    host: __NODE__
    kept: true
    conditions:
      - that: '!("/etc/kubernetes/kubelet.conf" in host.files) && !("/etc/kubernetes/admin.conf" in host.files)'
        expect: a host that is not part of a cluster
        main: true
        found: '["/etc/kubernetes/kubelet.conf", "/etc/kubernetes/admin.conf"].filter(p, p in host.files).map(p, p + " exists")'
      - that: host.files[?"/etc/fstab"].?lines.orValue([]).exists(l, l.startsWith("LABEL=cloudimg-rootfs"))
        expect: an entry for the root filesystem in /etc/fstab
        main: true
        found: '"the entry is missing"'
exemptions:
  - {proof: findings, scripts: [module-forgotten.sh], reason: The difference appears only after a reboot.}
explanation: |
  `sysctl -w`, `modprobe` and `swapoff` change only the running kernel. At boot, systemd reads `/etc/modules-load.d`,
  `/etc/sysctl.d` and `/etc/fstab`, and ignores files in those directories whose names do not end in `.conf`. If
  `br_netfilter` is not loaded at boot, the bridge setting is silently skipped.
