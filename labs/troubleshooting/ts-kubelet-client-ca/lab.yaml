# yaml-language-server: $schema=../../lab.schema.json
id: ts-kubelet-client-ca
title: Node is NotReady after kubelet hardening
domain: troubleshooting
competency: Troubleshoot clusters and nodes
skills: [kubelet]
pages: [kubelet]
docs:
  - {title: Troubleshooting Clusters, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/}
  - {title: Configuring each kubelet in your cluster using kubeadm, url: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/kubelet-integration/}
difficulty: 2
minutes: 6
kubernetes: current
host: __NODE__
namespace: pier
values:
  node: [node02, node01]
  typo: [ca.cert, cluster-ca.crt, ca.pem]
task: |
  **Context**

  The kubelet on `__NODE__` was hardened today so that it accepts only authenticated clients. Since then, the node has
  been `NotReady`.

  **Task**

  1. Investigate and fix `__NODE__` so that it is `Ready`.
  2. Ensure that `kubectl logs` and `kubectl exec` work for Pods on this node, such as `lamp` in namespace `pier`.

  Do not enable anonymous authentication on the kubelet, and do not copy certificate files.
passages:
  1: kubelet#the-kubelet-s-api
symptoms:
  - {passage: nodes#check-the-node, tutorial: node}
hints:
  - items: [1]
    text: Run `sudo journalctl -u kubelet` on the node. The last line before each exit names a file.
  - items: [1]
    text: Does that file exist? Check with `ls /etc/kubernetes/pki`.
  - items: [1, 2]
    text: In `/var/lib/kubelet/config.yaml`, set `authentication.x509.clientCAFile` to `/etc/kubernetes/pki/ca.crt`. Then run `sudo systemctl restart kubelet`.
prepare:
  - kubectl create -f lamp.yaml
  - settle
  - ssh __NODE__ 'sed -i s,clientCAFile:.*,clientCAFile:\ /etc/kubernetes/pki/__TYPO__, /var/lib/kubelet/config.yaml; systemctl restart kubelet'
  - sleep 60
checks:
  - id: ready
    kind: converge
    title: The node is Ready
    why: Pods on a NotReady node are evicted after five minutes, which adds load to the other nodes.
    weight: 45
    items: [1]
    resource: nodes
    name: __NODE__
    within: 90
    conditions:
      - that: hasCondition(object, "Ready")
        expect: node __NODE__ is Ready
        found: object.status.conditions.filter(c, c.type == "Ready").map(c, "NotReady (Ready=" + c.status + ")")
  - id: exec
    kind: converge
    title: kubectl logs and kubectl exec work for Pods on the node
    why: The API server forwards these requests to the kubelet, so they fail if the kubelet cannot authenticate it.
    weight: 30
    items: [2]
    after: [1]
    first:
      - sleep 45
      - run: kubectl logs lamp -n pier
        expect: kubectl logs works for Pod lamp
        found: the Pod's logs cannot be retrieved
      - run: kubectl exec lamp -n pier -- hostname
        expect: kubectl exec works for Pod lamp
        found: commands cannot be run in the Pod
    resource: pods
    namespace: pier
    name: lamp
    conditions:
      - that: object.status.phase == "Running"
        expect: Pod lamp is Running
        found: '"the Pod is " + object.status.phase'
  - id: known
    kind: host
    title: The kubelet authenticates its clients
    why: Anyone with access to the kubelet API can run commands in the node's Pods and read their Secrets.
    weight: 5
    items: [2]
    host: __NODE__
    conditions:
      - that: 'host.kubelet.?authentication.?x509.?clientCAFile.orValue("") in host.files && host.files[host.kubelet.authentication.x509.clientCAFile].certificates.exists(c, c.isCA && c.subject.CN == "kubernetes")'
        expect: the kubelet verifies client certificates with the cluster CA
        found: '[host.kubelet.?authentication.?x509.?clientCAFile.orValue("")].map(f, f == "" ? "no client CA file is configured" : f + (f in host.files ? " does not contain the cluster CA" : " does not exist"))'
  - id: not-copied
    kind: host
    title: No certificate file was copied
    why: A copy is not updated when the CA is rotated, and the kubelet then rejects the API server.
    weight: 5
    kept: true
    host: __NODE__
    run:
      file: readlink -f /etc/kubernetes/pki/__TYPO__
    conditions:
      - that: >-
          host.kubelet.?authentication.?x509.?clientCAFile.orValue("") != "/etc/kubernetes/pki/__TYPO__" ||
          host.files[?"/etc/kubernetes/pki/__TYPO__"].?certificates.orValue([]) == [] || file.stdout.trim() == "/etc/kubernetes/pki/ca.crt"
        expect: the CA file that kubeadm maintains
        found: '"a copy at /etc/kubernetes/pki/__TYPO__"'
  - id: anonymous
    kind: host
    title: Anonymous authentication is disabled
    why: Anonymous authentication lets anyone who can reach the node send requests to its kubelet.
    weight: 15
    host: __NODE__
    kept: true
    conditions:
      - that: host.kubelet.?authentication.?anonymous.?enabled.orValue(false) == false
        expect: anonymous authentication disabled
        found: '"anonymous authentication is enabled"'
exemptions:
  - {proof: findings, scripts: [section-removed.sh], reason: Naming the setting would give away the cause.}
explanation: |
  For `logs`, `exec` and `port-forward`, the API server connects to the kubelet, which verifies its certificate
  against `clientCAFile`. If you remove the `x509` section, the node becomes `Ready`, but those commands fail with
  `Unauthorized`. Enabling anonymous authentication would undo the hardening.
