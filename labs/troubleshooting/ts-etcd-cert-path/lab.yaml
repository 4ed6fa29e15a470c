# yaml-language-server: $schema=../../lab.schema.json
id: ts-etcd-cert-path
title: etcd does not start
domain: troubleshooting
competency: Troubleshoot cluster components
skills: [etcd, crictl, certificates]
pages: [control-plane]
docs:
  - {title: Debugging Kubernetes nodes with crictl, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/crictl/}
  - {title: Operating etcd clusters for Kubernetes, url: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/}
difficulty: 3
minutes: 9
kubernetes: current
host: controlplane
values:
  key: [sever.key, server-key.key, etcd-server.key]
task: |
  **Context**

  A static Pod manifest on `controlplane` was edited during certificate maintenance. Since then, etcd and
  kube-apiserver have been down.

  **Task**

  1. Investigate and fix etcd. Configure it to use its existing certificate and key files, not copies of them.
  2. Ensure that the API server is available and serves the existing cluster data.

  Do not move or rename these files, or replace the cluster CA. Do not disable client certificate authentication in etcd.
passages:
  1: control-plane#fix-a-manifest
symptoms:
  - {passage: control-plane#if-kubectl-cannot-connect, tutorial: repair}
hints:
  - items: [1]
    text: 'kube-apiserver exits because it cannot connect to port 2379. Start with etcd: run `sudo crictl ps -a --name etcd`, then `sudo crictl logs CONTAINER`.'
  - items: [1]
    text: Compare the paths in `etcd.yaml` with the output of `sudo ls /etc/kubernetes/pki/etcd`. The container sees only the directories that are mounted into it.
  - items: [1]
    text: In `/etc/kubernetes/manifests/etcd.yaml`, set `--key-file=/etc/kubernetes/pki/etcd/server.key` and `--trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt`.
prepare:
  - kubectl create -f archive.yaml
  - >-
    ssh controlplane 'sed -i -e "s,- --key-file=.*,- --key-file=/etc/kubernetes/pki/etcd/__KEY__," -e "s,- --trusted-ca-file=.*,- --trusted-ca-file=/etc/kubernetes/pki/ca.crt," /etc/kubernetes/manifests/etcd.yaml'
  - sleep 300
checks:
  - id: data
    kind: converge
    title: The API server serves the existing cluster data
    why: etcd is also healthy with an empty data directory, but then every object in the cluster is missing.
    weight: 50
    items: [2]
    after: [1]
    skills: [etcd, crictl]
    resource: configmaps
    namespace: archive
    name: charter
    within: 360
    hold: 60
    conditions:
      - that: object.data.founded == "1871"
        expect: the original data in ConfigMap archive/charter (founded=1871)
        found: '"founded=" + object.?data.?founded.orValue("(not set)")'
  - id: certificates
    kind: host
    title: etcd uses its existing certificates
    why: etcd has a dedicated CA, and with a different one, etcd and the API server reject each other's certificates.
    weight: 35
    items: [1]
    skills: [etcd, certificates]
    host: controlplane
    within: 60
    conditions:
      - that: 'host.processes.etcd.flags["key-file"] == "/etc/kubernetes/pki/etcd/server.key" && host.processes.etcd.flags["cert-file"] == "/etc/kubernetes/pki/etcd/server.crt" && host.processes.etcd.flags["trusted-ca-file"] == "/etc/kubernetes/pki/etcd/ca.crt"'
        expect: etcd running with its server certificate, key and CA from /etc/kubernetes/pki/etcd
        found: '"etcd" in host.processes ? ["cert-file", "key-file", "trusted-ca-file"].map(f, "--" + f + "=" + host.processes.etcd.flags[?f].orValue("(not set)")).join(" ") : "etcd is not running"'
  - id: files-kept
    kind: host
    title: The certificate files are in place
    why: kubeadm and the other components expect each certificate at its original path.
    weight: 5
    kept: true
    host: controlplane
    conditions:
      - that: 'host.files[?"/etc/kubernetes/pki/ca.crt"].?certificates.orValue([]).exists(ca, ca.isCA && ca in host.files[?"/etc/kubernetes/admin.conf"].?certificates.orValue([]))'
        expect: the cluster CA still in /etc/kubernetes/pki/ca.crt
        found: '"/etc/kubernetes/pki/ca.crt" in host.files ? "the certificate of a different CA" : "the file does not exist"'
      - that: '["ca.crt", "server.crt", "server.key"].all(name, "/etc/kubernetes/pki/etcd/" + name in host.files)'
        expect: ca.crt, server.crt and server.key in /etc/kubernetes/pki/etcd
        found: host.files.filter(p, p.startsWith("/etc/kubernetes/pki/etcd/")).map(p, p.split("/")[5])
  - id: asked
    kind: file
    title: etcd requires client certificates
    why: Without client authentication, anyone who can reach etcd can read every Secret and modify any object.
    weight: 10
    skills: [certificates]
    kept: true
    host: controlplane
    path: /etc/kubernetes/manifests/etcd.yaml
    as: lines
    ifExists: true
    conditions:
      - that: >-
          ["--client-cert-auth", "--peer-client-cert-auth"].all(flag, value.exists(l, l.matches("^[^#]*" + flag + "(=true|[^=]*$)")) &&
          !value.exists(l, l.matches("^[^#]*" + flag + "=false")))
        expect: --client-cert-auth=true and --peer-client-cert-auth=true
        found: value.filter(l, l.contains("client-cert-auth")).map(l, l.replace("- -", "-"))
explanation: |
  A static Pod sees only the host directories that its manifest mounts. Mounting `/etc/kubernetes/pki/ca.crt` would
  not help, though: etcd has its own CA, which also signed the API server's etcd client certificate.
