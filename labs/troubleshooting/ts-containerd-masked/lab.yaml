# yaml-language-server: $schema=../../lab.schema.json
id: ts-containerd-masked
title: Node is NotReady after OS patching
domain: troubleshooting
competency: Troubleshoot clusters and nodes
skills: [node-health, kubelet]
pages: [nodes]
docs:
  - {title: Troubleshooting Clusters, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/}
  - {title: Node Status, url: https://kubernetes.io/docs/reference/node/node-status/}
difficulty: 2
minutes: 7
kubernetes: current
host: __NODE__
namespace: __NS__
values:
  node: [node02, node01]
  ns: [survey, mapping, levelling]
  app: [surveyor, theodolite, plumbline]
task: |
  **Context**

  Node `__NODE__` has been `NotReady` since its operating system was patched. The DaemonSet `__APP__` in namespace
  `__NS__` was created afterward, and its Pod on this node has never started. All required packages are installed.

  **Task**

  1. Investigate and fix `__NODE__` so that it is `Ready`.
  2. Ensure that the fix persists across reboots.
  3. Ensure that `__APP__` has a ready Pod on both worker nodes.
passages:
  1: nodes#repair-a-service
symptoms:
  - {passage: nodes#check-the-node, tutorial: node}
hints:
  - items: [1]
    text: '`systemctl status kubelet` shows that the kubelet keeps restarting. `sudo journalctl -u kubelet` shows which socket it cannot connect to.'
  - items: [1, 2]
    text: Check `systemctl status containerd`. A masked unit cannot be started or enabled.
  - items: [1, 2]
    text: Run `sudo systemctl unmask containerd`, then `sudo systemctl enable --now containerd`. systemd restarts the kubelet automatically.
prepare:
  - ssh __NODE__ 'systemctl disable --now containerd; systemctl mask containerd; systemctl restart kubelet'
  - sleep 60
  - kubectl create -f surveyor.yaml
  - sleep 600
checks:
  - id: ready
    kind: converge
    title: The node is Ready
    why: No ordinary Pods are scheduled on a NotReady node, and its existing Pods are evicted after five minutes.
    weight: 45
    items: [1]
    skills: [node-health]
    resource: nodes
    name: __NODE__
    within: 90
    conditions:
      - that: hasCondition(object, "Ready")
        expect: node __NODE__ is Ready
        found: object.status.conditions.filter(c, c.type == "Ready").map(c, "NotReady (Ready=" + c.status + ")")
  - id: runtime
    kind: host
    title: The services that the node needs are running
    why: The kubelet runs all containers through the container runtime and cannot start without it.
    weight: 10
    items: [1]
    skills: [node-health, kubelet]
    host: __NODE__
    conditions:
      - that: host.units.containerd.active == "active"
        expect: containerd.service is active
        found: '"containerd.service is " + host.units.?containerd.?active.orValue("not installed")'
  - id: enabled
    kind: host
    title: The services that the node needs are enabled
    why: The kubelet runs all containers through the container runtime and cannot start without it.
    weight: 15
    items: [2]
    skills: [node-health, kubelet]
    host: __NODE__
    conditions:
      - that: host.units.containerd.enabled && !host.units.containerd.masked
        expect: containerd.service is enabled
        found: '"containerd.service is " + (!has(host.units.containerd) ? "not installed" : host.units.containerd.masked ? "masked" : "disabled")'
  - id: by-itself
    kind: reboot
    title: The node is Ready after a reboot
    why: Nodes reboot for patches and after power failures, and must recover without manual steps.
    weight: 20
    items: [2]
    after: [1]
    skills: [node-health]
    host: __NODE__
    resource: nodes
    name: __NODE__
    conditions:
      - that: hasCondition(object, "Ready")
        expect: node __NODE__ is Ready
        found: object.status.conditions.filter(c, c.type == "Ready").map(c, "NotReady (Ready=" + c.status + ")")
  - id: pods
    kind: converge
    title: The DaemonSet runs on both worker nodes
    why: A DaemonSet provides a node-level service, which is unavailable on any node where its Pod is not running.
    weight: 10
    items: [3]
    after: [1]
    skills: [node-health]
    resource: daemonsets.apps
    namespace: __NS__
    name: __APP__
    within: 120
    conditions:
      - that: object.status.desiredNumberScheduled == 2 && replicas(object).ready == 2
        expect: 2 ready Pods
        found: string(replicas(object).ready) + " ready"
explanation: |
  The kubelet exits at startup if the container runtime does not respond, so a failing kubelet is not always the
  cause. `systemctl mask` links a unit to `/dev/null`. `unmask` only removes that link: it neither starts nor enables
  the unit.
