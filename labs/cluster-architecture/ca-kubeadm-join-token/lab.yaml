# yaml-language-server: $schema=../../lab.schema.json
id: ca-kubeadm-join-token
title: Join a worker node with a new token
domain: cluster-architecture
competency: Create and manage Kubernetes clusters using kubeadm
skills: [kubeadm]
pages: [kubeadm-join]
docs:
  - {title: Adding Linux worker nodes, url: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/adding-linux-nodes/}
  - {title: kubeadm token, url: https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-token/}
  - {title: kubeadm join, url: https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-join/}
difficulty: 2
minutes: 6
kubernetes: current
host: __NODE__
hosts: [controlplane]
values:
  node: [node02, node01]
  role: [forge, foundry, anvil]
task: |
  **Context**

  The host `__NODE__` has a container runtime and the Kubernetes packages installed. It also has leftover files from an
  abandoned `kubeadm init`. The join command in `/root/join.sh` on `controlplane` no longer works.

  **Task**

  1. Remove the abandoned cluster's certificates, keys and kubeconfig from `__NODE__`.
  2. Join `__NODE__` to the cluster as a worker node. Ensure that it is `Ready`.
  3. Add the label `role=__ROLE__` to the node.

  Do not create a bootstrap token that never expires. Do not copy admin credentials to the node.
passages:
  1: kubeadm-join#remove-a-node
  2: kubeadm-join#join-a-node
  3: kubectl#update-and-delete-objects
hints:
  - items: [2]
    text: Run `sudo kubeadm token list` on `controlplane`. Bootstrap tokens expire after 24 hours by default.
  - items: [2]
    text: On `controlplane`, `sudo kubeadm token create --print-join-command` creates a token and prints the full join command.
  - items: [1]
    text: Run `sudo kubeadm reset` on `__NODE__` before `kubeadm join`.
  - items: [3]
    text: Run `kubectl label node __NODE__ role=__ROLE__`.
prepare:
  - kubectl drain __NODE__ --ignore-daemonsets --delete-emptydir-data
  - kubectl delete node __NODE__
  - ssh __NODE__ 'kubeadm reset --force && kubeadm init phase certs ca && kubeadm init phase kubeconfig kubelet'
  - ssh controlplane 'kubeadm token create --ttl 1m --print-join-command > /root/join.sh'
  - sleep 120
checks:
  - id: joined
    kind: converge
    title: The node has joined and is Ready
    why: Ordinary Pods run only on a node that has registered with the API server and is Ready.
    weight: 45
    items: [2]
    resource: nodes
    name: __NODE__
    within: 90
    with:
      first: {resource: nodes, name: controlplane}
    after: [1]
    conditions:
      - that: hasCondition(object, "Ready")
        expect: Ready=True
        found: object.status.conditions.filter(c, c.type == "Ready").map(c, "Ready=" + c.status)
      - that: object.status.nodeInfo.kubeletVersion == first.status.nodeInfo.kubeletVersion
        expect: the same kubelet version as the control plane node
  - id: label
    kind: object
    title: The node has the required label
    why: Pods that select this label stay Pending until a node has it.
    weight: 15
    items: [3]
    after: [2]
    resource: nodes
    name: __NODE__
    conditions:
      - that: object.metadata.labels["role"] == "__ROLE__"
        expect: role=__ROLE__
        found: '"role" in object.metadata.labels ? "role=" + object.metadata.labels["role"] : "no role label"'
  - id: authority
    kind: host
    title: The abandoned cluster's files are removed
    why: A kubelet that trusts a different CA rejects the API server's requests, so kubectl logs and exec fail.
    weight: 15
    items: [1]
    host: __NODE__
    with:
      root: {resource: configmaps, namespace: kube-system, name: kube-root-ca.crt}
    conditions:
      - that: host.files[?"/etc/kubernetes/pki/ca.crt"].?text.orValue("").trim() in ["", root.data["ca.crt"].trim()]
        expect: no other cluster's CA certificate in /etc/kubernetes/pki/ca.crt
        found: '"the certificate of a different CA"'
      - that: host.files.filter(p, p.matches("^/(etc|root|home|tmp|opt|srv|var/backups)/(.*/)?ca[.]key")) == []
        expect: no CA private key on the worker node
      - that: >-
          host.files[?"/etc/kubernetes/kubelet.conf"].?certificates.orValue([]).filter(c, c.isCA).all(c,
          c in host.files["/etc/kubernetes/pki/ca.crt"].certificates)
        expect: no kubeconfig of the abandoned cluster
        found: '"/etc/kubernetes/kubelet.conf with a different CA"'
  - id: identity
    kind: host
    title: The node has only its own credentials
    why: Admin credentials on a worker node give anyone who compromises that node control of the whole cluster.
    weight: 10
    host: __NODE__
    kept: true
    conditions:
      - that: host.files.filter(p, p.startsWith("/etc/kubernetes/")).all(p, host.files[p].certificates.all(c, c.isCA || c.subject.O == ["system:nodes"]))
        expect: only node credentials in /etc/kubernetes
        found: host.files.filter(p, p.startsWith("/etc/kubernetes/")).filter(p, host.files[p].certificates.exists(c, !c.isCA && c.subject.O != ["system:nodes"])).map(p, "other credentials in " + p)
      # In an exam, ~/.kube/config on this host is the user's own kubeconfig.
      - that: >-
          host.files.filter(p, p.matches("^/(root|home|tmp|opt|srv)/") && !p.endsWith("/.kube/config") &&
          host.files[p].certificates.exists(c, c.subject.CN in ["kubernetes-admin", "kubernetes-super-admin"])) == []
        expect: no copy of the admin credentials on the node
  - id: bootstrapped
    kind: host
    title: The kubelet has its own certificate
    why: A node that joins gets a client certificate, which limits its kubelet to the objects of that node.
    weight: 5
    items: [2]
    host: __NODE__
    after: [1]
    conditions:
      - that: host.files[?"/var/lib/kubelet/pki/kubelet-client-current.pem"].?certificates.orValue([]).exists(c, c.subject.CN == "system:node:__NODE__")
        expect: a kubelet client certificate for system:node:__NODE__
        found: '"the kubelet has no such certificate"'
  - id: no-open-door
    kind: absent
    title: All bootstrap tokens expire
    why: Anyone who obtains a token that never expires can join a node to the cluster at any time.
    weight: 10
    resource: secrets
    namespace: kube-system
    where: object.type == "bootstrap.kubernetes.io/token" && !has(object.data.expiration)
    expect: no bootstrap token without an expiration time
explanation: |
  A bootstrap token is valid for 24 hours unless you set `--ttl`. The preflight checks of `kubeadm join` fail if
  `kubelet.conf` or `ca.crt` already exists. With `--ignore-preflight-errors`, kubeadm even reports success, but the
  kubelet keeps using the old `kubelet.conf` and tries to reach an API server that does not exist.
