kind: tutorial
id: install
order: 26
title: Install a cluster with kubeadm
summary: Prepare a Linux host, create the control plane, install a Pod network, and join worker nodes.
minutes: 15
kubernetes: current
profile: bare
skills: [host-preparation, kubeadm, extension-interfaces]
drills: [dr-join-command, dr-token-delete, dr-apt-hold, dr-kubelet-config]
lab: gen-cluster/join-worker
test: [gen-cluster/prepare-host]
testChoices: [containerd, kernel, br_netfilter, nf_conntrack, swap]
prepare:
  - >-
    ssh n1 'curl -fsSL https://pkgs.k8s.io/core:/stable:/v__K8S_MINOR__/deb/Release.key | gpg --dearmor -o
    /etc/apt/keyrings/kubernetes-apt-keyring.gpg && echo "deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg]
    https://pkgs.k8s.io/core:/stable:/v__K8S_MINOR__/deb/ /" > /etc/apt/sources.list.d/kubernetes.list && apt-get
    update'
  - >-
    ssh n2 'curl -fsSL https://pkgs.k8s.io/core:/stable:/v__K8S_MINOR__/deb/Release.key | gpg --dearmor -o
    /etc/apt/keyrings/kubernetes-apt-keyring.gpg && echo "deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg]
    https://pkgs.k8s.io/core:/stable:/v__K8S_MINOR__/deb/ /" > /etc/apt/sources.list.d/kubernetes.list && apt-get
    update'
  - >-
    ssh n3 'curl -fsSL https://pkgs.k8s.io/core:/stable:/v__K8S_MINOR__/deb/Release.key | gpg --dearmor -o
    /etc/apt/keyrings/kubernetes-apt-keyring.gpg && echo "deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg]
    https://pkgs.k8s.io/core:/stable:/v__K8S_MINOR__/deb/ /" > /etc/apt/sources.list.d/kubernetes.list && apt-get
    update'
  - >-
    ssh n2 'swapoff -a && sed -i /swap/d /etc/fstab && echo br_netfilter > /etc/modules-load.d/k8s.conf && modprobe
    br_netfilter && echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf && sysctl --system && apt-get install -y
    containerd kubelet kubeadm kubectl && mkdir -p /etc/containerd && containerd config default | sed "s/SystemdCgroup =
    false/SystemdCgroup = true/" > /etc/containerd/config.toml && systemctl restart containerd && apt-mark hold kubelet
    kubeadm kubectl'
  - >-
    ssh n3 'swapoff -a && sed -i /swap/d /etc/fstab && echo br_netfilter > /etc/modules-load.d/k8s.conf && modprobe
    br_netfilter && echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf && sysctl --system && apt-get install -y
    containerd kubelet kubeadm kubectl && mkdir -p /etc/containerd && containerd config default | sed "s/SystemdCgroup =
    false/SystemdCgroup = true/" > /etc/containerd/config.toml && systemctl restart containerd && apt-mark hold kubelet
    kubeadm kubectl'
  - ssh n3 'kubeadm init phase certs ca && kubeadm init phase kubeconfig kubelet'
  - >-
    ssh n1 'mkdir -p /etc/containerd && curl -fsSL -o /opt/kube-flannel.yml
    https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml'
steps:
  - id: swap
    title: Turn off swap
    text: >-
      The hosts n1, n2 and n3 have no cluster yet. By default, the kubelet does not start if swap is on. Log in to n1,
      and turn off all (`-a`) swap.
    host: any
    solution: |-
      ssh n1
      sudo swapoff -a
    checks:
      - kind: host
        host: n1
        conditions:
          - {that: 'size(host.swaps) == 0', expect: swapless}
    explanation: >-
      Swap is disk space that Linux uses as extra memory. It is now off, but only until the next boot. Most host
      settings have two parts: a command that changes the running system, and a file that makes the change persistent.
  - id: fstab
    title: Keep swap off
    text: >-
      `/etc/fstab` lists the file systems and swap that Linux activates at boot. Delete its swap line, or comment it out
      with `#`. Keep the other lines.
    host: n1
    hints:
      - Edit the file with `sudo vim /etc/fstab`.
    solution: sudo vim /etc/fstab
    edit: |2-
      -/swap.img	none	swap	sw	0	0
    also:
      comment: sudo sed -i '/swap/s/^/#/' /etc/fstab
    wrong:
      emptied: sudo sed -i d /etc/fstab
    checks:
      - kind: host
        host: n1
        conditions:
          - that: >-
              !host.files[?"/etc/fstab"].?lines.orValue([]).exists(l, l.matches("^[^#]*\\sswap\\s"))
            expect: persistent
          - {that: 'host.files[?"/etc/fstab"].?lines.orValue([]).exists(l, l.matches("^[^#]*\\s/\\s"))', expect: root}
    explanation: >-
      Swap now stays off after a reboot. If you skip this step, the node works until its first reboot, and then becomes
      `NotReady`.
  - id: module
    title: Load a kernel module
    text: >-
      The module `br_netfilter` applies iptables rules to traffic between Pods on a node. Load it now, and at every
      boot. `sudo tee` writes a file as root.
    host: n1
    solution: |-
      sudo modprobe br_netfilter
      echo br_netfilter | sudo tee /etc/modules-load.d/k8s.conf
    checks:
      - kind: host
        host: n1
        conditions:
          - {that: '"br_netfilter" in host.modules', expect: loaded}
          - that: >-
              host.files.exists(p, p.startsWith("/etc/modules-load.d/") && "br_netfilter" in host.files[p].lines)
            expect: listed
    explanation: >-
      Flannel, the Pod network that you install later, needs this module. `lsmod` lists the loaded modules. `sudo echo
      ... > FILE` would fail here, because your own shell opens the file, without `sudo`.
  - id: forwarding
    title: Enable IP forwarding
    text: >-
      A node routes packets for its Pods, which a kernel parameter must allow. Write it to a file, and load all such
      files with `sysctl --system`.
    host: n1
    solution: |-
      echo net.ipv4.ip_forward=1 | sudo tee /etc/sysctl.d/k8s.conf
      sudo sysctl --system
    checks:
      - kind: host
        host: n1
        conditions:
          - {that: 'host.parameters["net.ipv4.ip_forward"] == "1"', expect: forwarding}
    explanation: >-
      The parameter is active now, and Linux reads `/etc/sysctl.d` again at every boot. `sudo sysctl
      net.ipv4.ip_forward` prints the current value. kubeadm refuses to create a cluster if it is 0.
  - id: runtime
    title: Install a container runtime
    text: >-
      `apt-get install` installs packages, and `-y` skips the confirmation. Install containerd, and save its default
      configuration.
    host: n1
    solution: |-
      sudo apt-get install -y containerd
      containerd config default | sudo tee /etc/containerd/config.toml
    checks:
      - kind: host
        host: n1
        conditions:
          - {that: '"containerd" in host.packages', expect: installed}
          - that: >-
              host.files[?"/etc/containerd/config.toml"].?lines.orValue([]).exists(l, l.startsWith("SystemdCgroup"))
            expect: configured
    explanation: >-
      Kubernetes leaves three jobs to plugins, each with a standard interface: the Container Runtime Interface (CRI) for
      containers, the Container Network Interface (CNI) for Pod networking, and the Container Storage Interface (CSI)
      for volumes. A cluster needs the first two.
    diagram: |
      kubelet ─┬─ CRI ─> containerd ─ CNI ─> Flannel
               └─ CSI ─> storage driver
  - id: cgroup
    title: Select the cgroup driver
    text: >-
      Control groups (cgroups) enforce resource limits, and systemd should manage them. In
      `/etc/containerd/config.toml`, set `SystemdCgroup` to `true`. Then restart containerd.
    host: n1
    hints:
      - >-
        In `sudo vim`, search with `/SystemdCgroup`. Then use `sudo systemctl restart`.
    solution: |-
      sudo vim /etc/containerd/config.toml
      sudo systemctl restart containerd
    edit: |2-
      -            SystemdCgroup = false
      +            SystemdCgroup = true
    wrong:
      no-restart: sudo sed -i 's/SystemdCgroup = false/SystemdCgroup = true/' /etc/containerd/config.toml
    checks:
      - kind: host
        host: n1
        conditions:
          - that: >-
              host.files[?"/etc/containerd/config.toml"].?lines.orValue([]).exists(l, l.matches("^SystemdCgroup *=
              *true"))
            expect: systemd
          - that: >-
              host.units.containerd.active == "active" && host.units.containerd.since >=
              host.files["/etc/containerd/config.toml"].at
            expect: restarted
    explanation: >-
      With containerd 2, the kubelet takes its cgroup driver from the runtime, so this one setting applies to both.
      containerd reads its configuration only when it starts.
  - id: packages
    title: Install the Kubernetes packages
    text: >-
      The Kubernetes package repository is already listed in `/etc/apt/sources.list.d`. Install the packages `kubelet`,
      `kubeadm` and `kubectl`.
    host: n1
    hints:
      - >-
        `sudo apt-get install -y` accepts several names.
    solution: sudo apt-get install -y kubelet kubeadm kubectl
    checks:
      - kind: host
        host: n1
        conditions:
          - {that: '["kubelet", "kubeadm", "kubectl"].all(p, p in host.packages)', expect: packages}
    explanation: >-
      kubeadm creates clusters and adds nodes to them. The kubelet cannot run yet, because kubeadm has not written its
      configuration. To install a package from a downloaded file instead, use `sudo dpkg -i FILE.deb`.
  - id: hold
    title: Hold the packages
    text: >-
      A routine system update must not upgrade Kubernetes. `apt-mark hold PACKAGE` keeps a package at its version. Hold
      all three packages.
    host: n1
    hints:
      - Use `sudo`, and name `kubelet`, `kubeadm` and `kubectl`.
    solution: sudo apt-mark hold kubelet kubeadm kubectl
    wrong:
      one: sudo apt-mark hold kubeadm
    checks:
      - kind: host
        host: n1
        conditions:
          - that: >-
              ["kubelet", "kubeadm", "kubectl"].all(p, p in host.packages && host.packages[p].held)
            expect: held
    explanation: >-
      `apt-mark showhold` lists the held packages. n1 is now prepared. Every node needs these steps, and this tutorial
      has already done them on n2 and n3.
  - id: init
    title: Create the control plane
    text: >-
      `kubeadm init` makes this host a control plane node. `--pod-network-cidr` is the range of Pod IP addresses. It
      must match the network plugin's range. The value below is Flannel's default.
    host: n1
    solution: sudo kubeadm init --pod-network-cidr=10.244.0.0/16
    wrong:
      no-range: sudo kubeadm init
    checks:
      - kind: host
        host: n1
        conditions:
          - {that: '"kube-controller-manager" in host.processes', expect: initialized}
          - that: >-
              "kube-controller-manager" in host.processes &&
              host.processes["kube-controller-manager"].flags["cluster-cidr"] == "10.244.0.0/16"
            expect: range
    scrollUp: true
    explanation: >-
      The output names each phase. kubeadm checked the host (`preflight`), created the certificates and kubeconfig
      files, wrote the static Pod manifests, and installed CoreDNS and kube-proxy. `sudo kubeadm reset` undoes `init` or
      `join` on a host, including a failed attempt.
  - id: kubeconfig
    title: Configure kubectl
    text: >-
      kubeadm wrote the administrator's kubeconfig, which only root can read. Copy it as `kubeadm init` describes.
      `chown` makes you the owner of the copy.
    host: n1
    solution: |-
      mkdir -p $HOME/.kube
      sudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config
      sudo chown $(id -u):$(id -g) $HOME/.kube/config
    checks:
      - kind: host
        host: n1
        conditions:
          - that: >-
              host.files[?"/home/candidate/.kube/config"].?certificates.orValue([]).exists(c, c.subject.CN ==
              "kubernetes-admin")
            expect: copied
          - {that: 'host.files[?"/home/candidate/.kube/config"].?owner.orValue("") == "candidate"', expect: owned}
    explanation: >-
      kubectl now works on n1. `cp` kept the mode 600, so no other user can read the copy. This file grants full access
      to the cluster, so never copy it to a worker node.
  - id: nodes
    title: Check the node
    text: List the nodes.
    prediction:
      question: What is the status of n1?
      choices:
        - text: Ready
          feedback: A node is ready only when it can give Pods a network.
        - {text: NotReady, output: '^n1 +NotReady'}
        - text: It is not listed
          feedback: >-
            `kubeadm init` also registers its own host as a node.
    host: n1
    hints:
      - Use `kubectl get`.
    solution: kubectl get nodes
    output: ['^n1 +\w*Ready']
    explanation: >-
      n1 is `NotReady`, because kubeadm installs no CNI plugin. `kubectl describe node n1` reports
      `NetworkPluginNotReady`, and the CoreDNS Pods are `Pending`. The control plane runs anyway, because its Pods use
      the network of the host.
  - id: network
    title: Install the Pod network
    text: Flannel's manifest has been downloaded to `/opt/kube-flannel.yml`. Install it, and wait until n1 is `Ready`.
    host: n1
    hints:
      - Use `kubectl apply -f`.
    solution: kubectl apply -f /opt/kube-flannel.yml
    skip: 30
    eventually: [ready]
    checks:
      - kind: object
        resource: daemonsets.apps
        namespace: kube-flannel
        name: kube-flannel-ds
        conditions:
          - {that: 'true', expect: flannel}
      - kind: object
        resource: nodes
        name: n1
        conditions:
          - {that: 'hasCondition(object, "Ready")', expect: ready}
    explanation: >-
      A DaemonSet runs Flannel on every node, and writes its CNI configuration to `/etc/cni/net.d`. By itself, Flannel
      does not enforce NetworkPolicies. If a task requires them, choose a plugin such as Calico or Cilium.
  - id: token
    title: Create a join command
    text: >-
      A new node authenticates with a bootstrap token, a temporary password. Return to `base`, create a token, and print
      the command that uses it.
    host: any
    solution: |-
      exit
      ssh n1 sudo kubeadm token create --print-join-command
    output: ['^kubeadm join .*--token']
    explanation: >-
      The command contains the API server's address, the token, and a hash with which the node verifies the cluster's
      CA. The token expires after 24 hours, unless you set `--ttl` (time to live). You can create another one at any
      time.
  - id: join
    title: Join a worker node
    text: Run the printed command on n2, as root. Wait until the node is `Ready`.
    host: any
    hints:
      - On `base`, type `ssh n2 sudo`, followed by the whole `kubeadm join` command.
    solution: ssh n2 sudo $(ssh n1 sudo kubeadm token create --print-join-command)
    skip: 30
    eventually: [worker]
    checks:
      - kind: object
        resource: nodes
        name: n2
        conditions:
          - {that: 'true', expect: joined}
          - {that: 'hasCondition(object, "Ready")', expect: worker}
    explanation: >-
      The kubelet on n2 used the token to submit a CSR, and now authenticates with its own certificate. The DaemonSets
      started Flannel and kube-proxy on the new node. Run `ssh n1 kubectl get nodes` to see it.
  - id: revoke
    title: Delete a token
    text: >-
      Anyone who has a token can join a node. On n1, find the token that never expires with `kubeadm token list`, and
      delete it with `kubeadm token delete`.
    host: any
    prepare:
      - ssh n1 'kubeadm token list | grep -q ^legacy || kubeadm token create legacy.0123456789abcdef --ttl 0'
    hints:
      - Its TTL is `<forever>`. Use `sudo`, and pass the token or its ID, the part before the dot.
    solution: |-
      ssh n1 sudo kubeadm token list
      ssh n1 sudo kubeadm token delete legacy
    checks:
      - kind: object
        resource: secrets
        namespace: kube-system
        conditions:
          - that: >-
              !objects.exists(s, s.type == "bootstrap.kubernetes.io/token" && !has(s.data.expiration))
            expect: revoked
    explanation: >-
      Each token is a Secret in `kube-system`. Deleting a token does not affect the nodes that joined with it, because
      they have their own certificates.
  - id: challenge
    title: 'Your turn: join another node'
    text: >-
      Join n3 as a worker node, and ensure that it is `Ready`. The host is prepared, but it has leftover files from an
      abandoned `kubeadm init`.
    host: any
    challenge: true
    solution: |-
      ssh n3 sudo kubeadm reset --force
      ssh n3 sudo $(ssh n1 sudo kubeadm token create --print-join-command)
    also:
      remove-files: |-
        ssh n3 sudo rm -r /etc/kubernetes/pki /etc/kubernetes/kubelet.conf
        ssh n3 sudo $(ssh n1 sudo kubeadm token create --print-join-command)
    wrong:
      no-reset: ssh n3 sudo $(ssh n1 sudo kubeadm token create --print-join-command)
      ignored-errors: >-
        ssh n3 sudo $(ssh n1 sudo kubeadm token create --print-join-command) --ignore-preflight-errors=all
    skip: 30
    eventually: [third]
    checks:
      - kind: object
        resource: nodes
        name: n3
        conditions:
          - {that: 'true', expect: added}
          - {that: 'hasCondition(object, "Ready")', expect: third}
    explanation: >-
      You built a cluster of three nodes. When a preflight check fails, fix its cause instead of ignoring it. Here,
      `kubeadm reset` removed the old CA and kubeconfig. Its flag `--force` skips the confirmation. The official page is
      "Creating a cluster with kubeadm" on kubernetes.io.
expectations:
  swapless: swap is off on n1
  persistent: no active swap line in /etc/fstab
  root: /etc/fstab still has the line for the root file system
  loaded: the module br_netfilter is loaded
  listed: br_netfilter in a file in /etc/modules-load.d
  forwarding: net.ipv4.ip_forward is 1
  installed: containerd is installed
  configured: the default configuration in /etc/containerd/config.toml
  systemd: SystemdCgroup = true in /etc/containerd/config.toml
  restarted: containerd is restarted after the change
  packages: kubelet, kubeadm and kubectl are installed
  held: kubelet, kubeadm and kubectl are held
  initialized: a running control plane on n1
  range: the Pod range 10.244.0.0/16 (run `sudo kubeadm reset` before you try again)
  owned: you own ~/.kube/config
  copied: the administrator's kubeconfig in `~/.kube/config` on n1
  flannel: the Flannel DaemonSet
  ready: n1 is Ready (this takes up to 30 seconds)
  joined: n2 has joined the cluster
  worker: n2 is Ready (this takes up to 30 seconds)
  revoked: no bootstrap token that never expires
  added: n3 has joined the cluster
  third: n3 is Ready (this takes up to 30 seconds)
