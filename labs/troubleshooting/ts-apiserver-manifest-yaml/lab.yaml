# yaml-language-server: $schema=../../lab.schema.json
id: ts-apiserver-manifest-yaml
title: API server is down after a manifest edit
domain: troubleshooting
competency: Troubleshoot cluster components
skills: [apiserver, static-pods]
pages: [control-plane, static-pods]
docs:
  - {title: Troubleshooting Clusters, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/}
  - {title: Create static Pods, url: https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/}
difficulty: 2
minutes: 8
kubernetes: current
host: controlplane
values:
  timeout: [90s, 2m0s, 45s]
task: |
  **Context**

  An administrator edited the kube-apiserver manifest on `controlplane` to change the request timeout. Since then,
  `kubectl` cannot connect. A backup of the previous manifest is in `/root`.

  **Task**

  1. Investigate and fix kube-apiserver.
  2. Ensure that it runs with a request timeout of `__TIMEOUT__`.

  Do not change any other kube-apiserver flag. Do not leave any files other than the four control plane manifests in
  `/etc/kubernetes/manifests`.
passages:
  1: control-plane#fix-a-manifest
symptoms:
  - {passage: control-plane#if-kubectl-cannot-connect, tutorial: repair}
  - {items: [2], passage: control-plane-settings#update-the-static-pod-manifest}
hints:
  - items: [1]
    text: '`sudo crictl ps -a` lists no kube-apiserver container, not even an exited one. Which component reads the manifests, and where does it log errors?'
  - items: [1]
    text: '`sudo journalctl -u kubelet` reports the file and the line. After you fix the first error, it reports the next one.'
  - items: [1]
    text: Indent the `--request-timeout` line like the other flags, and change `kind` to `Pod`.
prepare:
  - ssh controlplane 'cp /etc/kubernetes/manifests/kube-apiserver.yaml /root/kube-apiserver.yaml.before'
  - >-
    ssh controlplane 'sed -i -e "s/^    - --secure-port.*/&\n   - --request-timeout=__TIMEOUT__/" -e "s/^kind: Pod/kind: pod/" /etc/kubernetes/manifests/kube-apiserver.yaml'
  - sleep 120
checks:
  - id: answers
    kind: converge
    title: The API server is available
    why: Without the API server, nothing can be deployed, scaled or inspected, and failed Pods are not replaced.
    weight: 45
    items: [1]
    skills: [apiserver, static-pods]
    resource: nodes
    name: controlplane
    within: 120
    hold: 30
    conditions:
      - that: hasCondition(object, "Ready")
        expect: node controlplane is Ready
        found: object.status.conditions.filter(c, c.type == "Ready").map(c, "NotReady (Ready=" + c.status + ")")
  - id: timeout
    kind: host
    title: kube-apiserver has the new timeout
    why: Restoring a backup without comparing it discards the changes that were made since the backup.
    weight: 35
    items: [2]
    after: [1]
    skills: [static-pods]
    host: controlplane
    within: 60
    conditions:
      - that: '"kube-apiserver" in host.processes && duration(host.processes["kube-apiserver"].flags[?"request-timeout"].orValue("1m0s")) == duration("__TIMEOUT__")'
        expect: kube-apiserver running with a request timeout of __TIMEOUT__
        main: true
        found: '"kube-apiserver" in host.processes ? "a request timeout of " + host.processes["kube-apiserver"].flags[?"request-timeout"].orValue("1m0s (the default)") : "kube-apiserver is not running"'
  - id: manifests
    kind: host
    title: The manifest directory contains no extra files
    why: The kubelet reads files in this directory regardless of their extension, so a backup can override the real manifest.
    weight: 10
    host: controlplane
    kept: true
    conditions:
      - that: 'host.files.all(f, !f.startsWith("/etc/kubernetes/manifests/") || f.replace("/etc/kubernetes/manifests/", "") in ["etcd.yaml", "kube-apiserver.yaml", "kube-controller-manager.yaml", "kube-scheduler.yaml"])'
        expect: only the four control plane manifests in /etc/kubernetes/manifests
        found: host.files.filter(f, f.startsWith("/etc/kubernetes/manifests/")).map(f, f.replace("/etc/kubernetes/manifests/", ""))
  - id: flags
    kind: host
    title: The other flags of kube-apiserver are unchanged
    why: Each flag affects the whole cluster, so a repair must not add, remove or change any others.
    weight: 10
    host: controlplane
    kept: true
    remember: [/etc/kubernetes/manifests/kube-apiserver.yaml]
    run:
      # Waits for the kubelet to start the latest manifest.
      started: sleep 60
    conditions:
      - that: >-
          !("kube-apiserver" in host.processes) ||
          [[old["/etc/kubernetes/manifests/kube-apiserver.yaml"].lines.filter(l, l.startsWith("- --")).map(l, l.substring(2)),
          host.processes["kube-apiserver"].argv.filter(a, a.startsWith("--"))]]
          .all(v, (v[0] + v[1]).all(f, f.startsWith("--request-timeout") || (f in v[0] && f in v[1])))
        expect: no changes to the other flags
        found: >-
          "changes to " +
          [[old["/etc/kubernetes/manifests/kube-apiserver.yaml"].lines.filter(l, l.startsWith("- --")).map(l, l.substring(2)),
          host.processes["kube-apiserver"].argv.filter(a, a.startsWith("--"))]].map(v, (v[0] + v[1])
          .filter(f, !f.startsWith("--request-timeout") && !(f in v[0] && f in v[1])).map(f, f.split("=")[0]).distinct())[0].join(", ")
explanation: |
  The kubelet creates static Pods from the files in `/etc/kubernetes/manifests`. If it cannot parse a file, it creates
  no Pod, and the error appears only in its journal.

  Keep backups outside the manifest directory. The kubelet also reads a copy such as `kube-apiserver.yaml.bak`, and
  may run it instead of the file that you edited.
