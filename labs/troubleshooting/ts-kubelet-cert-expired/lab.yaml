# yaml-language-server: $schema=../../lab.schema.json
id: ts-kubelet-cert-expired
title: Node is NotReady after a long shutdown
domain: troubleshooting
competency: Troubleshoot clusters and nodes
skills: [certificates, kubelet]
pages: [certificates, nodes]
docs:
  - {title: Troubleshooting Clusters, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/}
  - title: Troubleshooting kubeadm
    url: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/
    search: troubleshooting kubeadm
    section: Kubelet client certificate rotation fails
difficulty: 3
minutes: 10
kubernetes: current
host: __NODE__
hosts: [controlplane]
values:
  node: [node01, node02]
task: |
  **Context**

  Node `__NODE__` was out of service for an extended period. It has been powered on again but remains `NotReady`.

  **Task**

  1. Investigate and fix `__NODE__` so that it is `Ready`.
  2. Ensure that its kubelet authenticates as this node, with a valid client certificate. You can use any method
     that Kubernetes supports.

  Do not use the admin credentials for the kubelet. Do not replace the cluster CA.
passages:
  1: certificates#kubelet-client-certificate
  2: certificates#kubelet-client-certificate
symptoms:
  - {passage: nodes#check-the-node, tutorial: node}
  - {items: [2], passage: certificates#kubelet-client-certificate, tutorial: users}
hints:
  - items: [1]
    text: Run `sudo journalctl -u kubelet` on the node. Which error does the kubelet log just before it exits?
  - items: [1, 2]
    text: A kubelet can renew its certificate only while that certificate is valid. After it expires, the kubelet needs a new kubeconfig signed by the cluster CA, or a bootstrap token to join again.
  - items: [1, 2]
    text: On `controlplane`, run `sudo kubeadm kubeconfig user --org system:nodes --client-name system:node:__NODE__`. Copy the output to `__NODE__` by way of the base host, because the nodes cannot connect to each other with SSH. In a root shell (`sudo -i`), save it as `/etc/kubernetes/kubelet.conf`, delete `/var/lib/kubelet/pki/kubelet-client*`, and restart the kubelet.
prepare:
  - >-
    ssh __NODE__ 'cd /var/lib/kubelet/pki; export KUBECONFIG=/etc/kubernetes/kubelet.conf;
    openssl req -new -newkey rsa:2048 -nodes -keyout key -subj /O=system:nodes/CN=system:node:__NODE__ -out request 2> /dev/null;
    printf "{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: short}, spec: {request: %s, signerName: kubernetes.io/kube-apiserver-client-kubelet, expirationSeconds: 600, usages: [digital signature, client auth]}}" $(base64 -w0 request) | kubectl create -f -;
    sleep 5; kubectl get csr short -o jsonpath={.status.certificate} | base64 -d | cat - key > pair; cat pair > kubelet-client-current.pem; rm key request pair; systemctl stop kubelet'
  - kubectl delete csr short
  - sleep 1200
  - ssh __NODE__ systemctl start kubelet
  - sleep 60
checks:
  - id: ready
    kind: converge
    title: The node is Ready
    why: No ordinary Pods are scheduled on a NotReady node, so the other nodes must carry its load.
    weight: 45
    items: [1]
    skills: [certificates, kubelet]
    resource: nodes
    name: __NODE__
    within: 120
    conditions:
      - that: hasCondition(object, "Ready")
        expect: node __NODE__ is Ready
        found: object.status.conditions.filter(c, c.type == "Ready").map(c, "NotReady (Ready=" + c.status + ")")
  - id: identity
    kind: host
    title: The kubelet authenticates with a valid node certificate
    why: The Node authorizer limits a kubelet to the objects of its node, but only if it authenticates as that node.
    weight: 35
    items: [2]
    skills: [certificates]
    host: __NODE__
    within: 120
    conditions:
      - that: '(host.files["/etc/kubernetes/kubelet.conf"].text.contains("client-certificate: /var/lib/kubelet/pki/kubelet-client-current.pem") ? host.files["/var/lib/kubelet/pki/kubelet-client-current.pem"] : host.files["/etc/kubernetes/kubelet.conf"]).certificates.exists(c, c.subject.CN == "system:node:__NODE__" && c.subject.O == ["system:nodes"] && c.notAfter > host.now)'
        expect: a valid client certificate for system:node:__NODE__ in the group system:nodes, and no other
        found: '!("/etc/kubernetes/kubelet.conf" in host.files) ? "/etc/kubernetes/kubelet.conf does not exist" : host.files[?host.files["/etc/kubernetes/kubelet.conf"].text.contains("kubelet-client-current.pem") ? "/var/lib/kubelet/pki/kubelet-client-current.pem" : "/etc/kubernetes/kubelet.conf"].?certificates.orValue([]).filter(c, !c.isCA).map(c, (c.notAfter > host.now ? "a" : "an expired") + " certificate for " + c.subject.CN + " in the groups " + c.subject.?O.orValue([]).join(", "))[?0].orValue("no client certificate")'
  - id: authority
    kind: unchanged
    title: The cluster CA is unchanged
    why: Replacing the CA invalidates the certificates of every node, user and component in the cluster.
    weight: 10
    host: controlplane
    path: /etc/kubernetes/pki/ca.crt
  - id: not-admin
    kind: host
    title: The kubelet has no admin credentials
    why: Admin credentials on a worker node give anyone who compromises that node control of the whole cluster.
    weight: 10
    kept: true
    host: __NODE__
    conditions:
      - that: >-
          ["/etc/kubernetes/kubelet.conf", "/var/lib/kubelet/pki/kubelet-client-current.pem"].map(p,
          host.files[?p].?certificates.orValue([])).flatten().map(c, c.subject.CN).filter(name, name in ["kubernetes-admin",
          "kubernetes-super-admin"]) == []
        expect: no admin certificate for the kubelet
explanation: |
  A kubelet uses its current client certificate to request the next one. If the certificate expires while the node is
  off, the kubelet falls back to `bootstrap-kubelet.conf`, which kubeadm deleted after the node joined.
  `kubeadm certs renew` does not help, because it covers only control plane certificates.
