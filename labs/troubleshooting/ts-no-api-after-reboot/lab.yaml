# yaml-language-server: $schema=../../lab.schema.json
id: ts-no-api-after-reboot
title: kubectl cannot connect after a reboot
domain: troubleshooting
competency: Troubleshoot clusters and nodes
skills: [kubelet, apiserver]
pages: [kubelet, control-plane]
docs:
  - {title: Troubleshooting Clusters, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/}
  - {title: Configuring each kubelet in your cluster using kubeadm, url: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/kubelet-integration/}
difficulty: 2
minutes: 8
kubernetes: current
profile: solo
host: controlplane
values:
  binary: [/usr/local/bin/kubelet, /opt/kubernetes/bin/kubelet]
  directory: [/usr/lib/systemd/system/kubelet.service.d, /etc/systemd/system/kubelet.service.d]
task: |
  **Context**

  A provisioning script ran on `controlplane`, the cluster's only node, and then rebooted it. Since the reboot, `kubectl`
  cannot connect.

  **Task**

  1. Find and fix the cause, so that the node is `Ready` and all control plane components are running.
  2. Ensure that the fix persists across reboots.

  Do not reinitialize the cluster, and do not copy or move any program.
passages:
  1: nodes#repair-a-service
symptoms:
  - {passage: control-plane#if-kubectl-cannot-connect, tutorial: repair}
hints:
  - items: [1]
    text: '`sudo crictl ps` shows no containers at all. Which service starts the static Pods?'
  - items: [1]
    text: '`systemctl status kubelet` reports `status=203/EXEC`: systemd cannot run the program. Compare `systemctl cat kubelet` with `which kubelet`.'
  - items: [1]
    text: Correct the path in the last `ExecStart` line of the drop-in `10-kubeadm.conf`. Then run `systemctl daemon-reload` and restart the kubelet.
prepare:
  - >-
    ssh controlplane 'unit=$(sed "s,^ExecStart=/usr/bin/kubelet,ExecStart=__BINARY__," /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf) && mkdir -p __DIRECTORY__ && echo "$unit" > __DIRECTORY__/10-kubeadm.conf'
  - ssh controlplane reboot
  - sleep 300
checks:
  - id: running
    kind: host
    title: The control plane components are running
    why: The control plane runs as static Pods, which only the kubelet on that node can start.
    weight: 30
    items: [1]
    skills: [kubelet, apiserver]
    host: controlplane
    within: 90
    conditions:
      - that: '["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"].all(name, name in host.processes)'
        expect: all control plane components running
        found: '"not running: " + ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"].filter(name, !(name in host.processes)).join(", ")'
  - id: packaged
    kind: host
    title: No program was copied
    why: A package upgrade does not update a copy.
    weight: 5
    kept: true
    host: controlplane
    run:
      binary: readlink -f __BINARY__
    conditions:
      - that: '!("__BINARY__" in host.files) || binary.stdout.trim() == "/usr/bin/kubelet"'
        expect: the kubelet of the installed package
        found: '"a copy at __BINARY__"'
        why: A package upgrade does not replace a copy, so the node would keep running the old kubelet.
  - id: ready
    kind: converge
    title: The node is Ready
    why: The scheduler assigns no ordinary Pods to a NotReady node.
    weight: 20
    items: [1]
    skills: [kubelet]
    resource: nodes
    name: controlplane
    within: 120
    conditions:
      - that: hasCondition(object, "Ready")
        expect: node controlplane is Ready
        found: object.status.conditions.filter(c, c.type == "Ready").map(c, "NotReady (Ready=" + c.status + ")")
  - id: persists
    kind: reboot
    title: The fix persists across reboots
    why: A change in /run or a manually started process is lost at the next reboot, and the cluster with it.
    weight: 35
    items: [2]
    after: [1]
    skills: [kubelet]
    host: controlplane
    hold: 20
    conditions:
      - that: host.units.kubelet.active == "active" && "kube-apiserver" in host.processes
        expect: the API server running
        found: '"it is not running" + (host.units.kubelet.enabled ? "" : ", and kubelet.service is disabled")'
  - id: data
    kind: unchanged
    title: The cluster was not reinitialized
    why: Reinitializing the cluster deletes all of its objects and invalidates its credentials.
    weight: 10
    host: controlplane
    path: /etc/kubernetes/pki/ca.crt
exemptions:
  - {proof: findings, scripts: [no-reload.sh], reason: Naming the setting would give away the cause.}
explanation: |
  Containers keep running while the kubelet is down, so a broken unit can go unnoticed until a reboot. A drop-in in
  `/etc/systemd` hides one of the same name in `/usr/lib/systemd`. Always edit the file that `systemctl cat` shows.
