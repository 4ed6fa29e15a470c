# yaml-language-server: $schema=../../lab.schema.json
id: ts-kubelet-wrong-endpoint
title: Node is NotReady although the kubelet is running
domain: troubleshooting
competency: Troubleshoot clusters and nodes
skills: [kubelet, kubeconfig]
pages: [nodes]
docs:
  - {title: Troubleshooting Clusters, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/}
  - {title: Configuring each kubelet in your cluster using kubeadm, url: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/kubelet-integration/}
difficulty: 2
minutes: 6
kubernetes: current
host: __NODE__
values:
  node: [node01, node02]
  port: [6343, 8443, 6643]
task: |
  **Context**

  Node `__NODE__` has been `NotReady` since a configuration management script ran on it. Its kubelet is
  `active (running)`. The other nodes are healthy.

  **Task**

  Investigate and fix `__NODE__` so that it is `Ready`.

  Do not use the admin credentials for the kubelet; it must authenticate as this node. Do not change the API
  server's configuration.
passages:
  1: nodes#common-causes
symptoms:
  - {passage: nodes#check-the-node, tutorial: node}
hints:
  - The kubelet logs why it cannot report its status. Run `sudo journalctl -u kubelet` on the node.
  - Compare the address that the kubelet connects to with the output of `kubectl cluster-info`.
  - Fix `server:` in `/etc/kubernetes/kubelet.conf`. The kubelet reads this file only at startup, so restart it.
prepare:
  - ssh __NODE__ 'sed -i s,:6443,:__PORT__, /etc/kubernetes/kubelet.conf; systemctl restart kubelet'
  - sleep 420
checks:
  - id: ready
    kind: converge
    title: The node is Ready
    why: Pods on an unreachable node are replaced elsewhere, although their containers may still be running on it.
    weight: 60
    items: [1]
    skills: [kubelet, kubeconfig]
    resource: nodes
    name: __NODE__
    within: 90
    conditions:
      - that: hasCondition(object, "Ready")
        expect: node __NODE__ is Ready
        found: object.status.conditions.filter(c, c.type == "Ready").map(c, "NotReady (Ready=" + c.status + ")")
  - id: identity
    kind: host
    title: The kubelet authenticates as this node
    why: Admin credentials on a node give anyone who compromises that node control of the whole cluster.
    weight: 20
    host: __NODE__
    kept: true
    conditions:
      - that: host.files["/etc/kubernetes/kubelet.conf"].yaml.?users.orValue([]).map(u, u.user[?"client-certificate"].orValue("")) == ["/var/lib/kubelet/pki/kubelet-client-current.pem"] || host.files["/etc/kubernetes/kubelet.conf"].certificates.filter(c, !c.isCA).map(c, c.subject.CN) == ["system:node:__NODE__"]
        expect: the node's own client certificate in /etc/kubernetes/kubelet.conf
        found: host.files[?"/etc/kubernetes/kubelet.conf"].?yaml.?users.orValue([]).map(u, "the credentials of " + u.name)
  - id: control-plane
    kind: unchanged
    title: The API server's configuration is unchanged
    why: Changing the API server to suit one misconfigured node breaks every other client.
    weight: 20
    host: controlplane
    path: /etc/kubernetes/manifests/kube-apiserver.yaml
exemptions:
  - {proof: findings, scripts: [port-moved-back.sh], reason: Naming the port would give away the cause.}
explanation: |
  `active (running)` shows only that the process exists: a kubelet that cannot reach the API server keeps retrying.
  Replacing its kubeconfig with `admin.conf` also makes the node `Ready`, but gives the kubelet cluster-admin
  permissions and bypasses the Node authorizer and NodeRestriction.
