# yaml-language-server: $schema=../../lab.schema.json
id: ts-apiserver-probe-loop
title: API server keeps restarting
domain: troubleshooting
competency: Troubleshoot cluster components
skills: [apiserver, probes]
pages: [control-plane, crictl]
docs:
  - {title: Troubleshooting Clusters, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/}
  - {title: Debugging Kubernetes nodes with crictl, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/crictl/}
difficulty: 3
minutes: 9
kubernetes: current
host: controlplane
values:
  port: [6442, 6433, 8443]
task: |
  **Context**

  A static Pod manifest on `controlplane` was edited recently. Since then, `kubectl` works for a minute or two at a
  time, and the outages in between are getting longer.

  **Task**

  Find out why the kube-apiserver container keeps restarting, and fix it. Ensure that it stays running.

  Do not remove any probe or increase its thresholds, delays, periods or timeouts. Do not change the port that the API
  server listens on.
passages:
  1: probes#overview
symptoms:
  - {passage: control-plane#if-kubectl-cannot-connect, tutorial: repair}
hints:
  - The kube-apiserver log shows no error. While the API server is up, the Events in `kubectl describe pod` show why its container is stopped.
  - Compare the three probes in the kube-apiserver manifest.
  - In `/etc/kubernetes/manifests/kube-apiserver.yaml`, set the port of the `livenessProbe` to `probe-port`, as in the other two probes.
prepare:
  - >-
    ssh controlplane 'sed -i "/livenessProbe:/,/scheme:/s/port: .*/port: __PORT__/" /etc/kubernetes/manifests/kube-apiserver.yaml'
  - sleep 210
checks:
  - id: runs-on
    kind: converge
    title: kube-apiserver runs for ten minutes without a restart
    why: Each restart aborts the requests in progress and forces every component to reconnect.
    weight: 35
    items: [1]
    skills: [apiserver]
    resource: pods
    namespace: kube-system
    name: kube-apiserver-controlplane
    within: 120
    hold: 600
    conditions:
      - that: hasCondition(object, "Ready")
        expect: the kube-apiserver Pod stays Ready for ten minutes
        found: '"the Pod is not Ready all the time"'
  - id: probes
    kind: converge
    title: The probes work
    why: Without working probes, the kubelet does not detect or restart an API server that hangs.
    weight: 40
    items: [1]
    skills: [probes]
    resource: pods
    namespace: kube-system
    name: kube-apiserver-controlplane
    within: 120
    conditions:
      - that: '["livenessProbe", "readinessProbe", "startupProbe"].filter(p, p in object.spec.containers[0]).all(p, object.spec.containers[0][p].httpGet.port in ["probe-port", 6443] && object.spec.containers[0][p].httpGet.?scheme.orValue("HTTP") == "HTTPS")'
        expect: liveness, readiness and startup probes that use HTTPS on the API server's port
        found: '["livenessProbe", "readinessProbe", "startupProbe"].map(p, p + ": " + object.?spec.?containers[?0][?p].?httpGet.?scheme.orValue("no HTTPS request") + ", port " + string(object.?spec.?containers[?0][?p].?httpGet.?port.orValue("not set"))).join("; ")'
  - id: port
    kind: host
    title: The API server's port is unchanged
    why: The port is part of the server address in every kubeconfig for the cluster.
    weight: 5
    host: controlplane
    kept: true
    conditions:
      - that: 'host.files["/etc/kubernetes/manifests/kube-apiserver.yaml"].lines.exists(l, l == "- --secure-port=6443")'
        expect: --secure-port=6443 in the kube-apiserver manifest
        found: host.files[?"/etc/kubernetes/manifests/kube-apiserver.yaml"].?lines.orValue([]).filter(l, l.contains("--secure-port")).map(l, l.replace("- --", "--"))
  - id: strict
    kind: host
    title: The probes are as strict as before
    why: A relaxed probe delays the restart of an API server that hangs.
    weight: 15
    host: controlplane
    kept: true
    conditions:
      - that: >-
          [["livenessProbe", 8, 10, 10], ["readinessProbe", 3, 1, 0], ["startupProbe", 24, 10, 10]].all(was,
          [host.files["/etc/kubernetes/manifests/kube-apiserver.yaml"].yaml.spec.containers[0][was[0]]].all(p,
          p.?failureThreshold.orValue(3) <= was[1] && p.?periodSeconds.orValue(10) <= was[2] &&
          p.?initialDelaySeconds.orValue(0) <= was[3] && p.?timeoutSeconds.orValue(1) <= 15))
        expect: all three probes, with no threshold, delay, period or timeout above its original value
        found: >-
          [host.files["/etc/kubernetes/manifests/kube-apiserver.yaml"].yaml.spec.containers[0]].map(c,
          ["livenessProbe", "readinessProbe", "startupProbe"].map(name, name + (name in c ?
          c[name].filter(k, k.endsWith("Seconds") || k == "failureThreshold").map(k, " " + k + "=" + string(c[name][k])).join("") : " removed")))[0]
  - id: kubectl
    kind: host
    title: kubectl works on controlplane
    why: An API server that trusts another CA still runs, but rejects the administrator and every component.
    weight: 5
    items: [1]
    skills: [apiserver]
    host: controlplane
    kept: true
    within: 120
    run:
      nodes: kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes
    conditions:
      - that: host.name == "controlplane" && nodes.status == 0
        expect: the administrator can list the nodes
        found: '"kubectl get nodes fails"'
exemptions:
  - {proof: findings, scripts: [client-ca.sh], reason: The check sees only that kubectl is rejected and not why.}
explanation: |
  The kubelet kills a container after its liveness probe fails `failureThreshold` times in a row, even if the process
  is healthy. The delay before each restart doubles up to five minutes, which is why the outages got longer. Removing
  or relaxing the probe also stops the restarts, but then the kubelet cannot detect an API server that hangs.
