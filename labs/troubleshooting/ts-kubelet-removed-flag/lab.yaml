# yaml-language-server: $schema=../../lab.schema.json
id: ts-kubelet-removed-flag
title: Node is NotReady after a kubelet upgrade
domain: troubleshooting
competency: Troubleshoot clusters and nodes
skills: [kubelet]
pages: [kubelet]
docs:
  - {title: Troubleshooting Clusters, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/}
  - {title: Configuring each kubelet in your cluster using kubeadm, url: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/kubelet-integration/}
difficulty: 2
minutes: 7
kubernetes: current
host: node01
values:
  pods: [60, 80, 90]
task: |
  **Context**

  The kubelet on `node01` was manually upgraded to v__K8S_MINOR__. Since then, the node has been `NotReady`.

  **Task**

  1. Investigate why the kubelet does not start, and fix it so that the node is `Ready`.
  2. Ensure that the fix persists across reboots.

  Do not downgrade the kubelet. Do not remove or change any kubelet setting that is unrelated to the failure.
passages:
  1: kubelet#overview
symptoms:
  - {passage: nodes#check-the-node, tutorial: node}
hints:
  - items: [1]
    text: Run `sudo journalctl -u kubelet` on the node. The last line before each exit names the problem.
  - items: [1]
    text: '`systemctl cat kubelet` shows which files provide the kubelet''s flags. Search `/var/lib/kubelet` and `/etc/default` with `grep -r`.'
  - items: [1]
    text: Remove only `--pod-infra-container-image=...` from `/var/lib/kubelet/kubeadm-flags.env`. systemd reads this file each time it starts the kubelet.
prepare:
  - >-
    ssh node01 'echo "KUBELET_KUBEADM_ARGS=\"--node-ip=172.30.2.2 --pod-infra-container-image=registry.k8s.io/pause:3.10 --max-pods=__PODS__\"" > /var/lib/kubelet/kubeadm-flags.env; systemctl restart kubelet'
  - sleep 900
checks:
  - id: ready
    kind: converge
    title: The node is Ready
    why: While a node is NotReady, the other nodes carry its load and the cluster has less capacity for further failures.
    weight: 40
    items: [1]
    resource: nodes
    name: node01
    within: 90
    conditions:
      - that: hasCondition(object, "Ready")
        expect: node node01 is Ready
        found: object.status.conditions.filter(c, c.type == "Ready").map(c, "NotReady (Ready=" + c.status + ")")
  - id: not-downgraded
    kind: object
    title: The kubelet was not downgraded
    why: An older kubelet only postpones the failure until the next upgrade.
    weight: 5
    kept: true
    resource: nodes
    name: node01
    ifExists: true
    conditions:
      - that: 'object.status.nodeInfo.kubeletVersion.startsWith("v__K8S_MINOR__.")'
        expect: kubelet v__K8S_MINOR__
        found: '"kubelet " + object.status.nodeInfo.kubeletVersion'
  - id: arguments
    kind: host
    title: The kubelet keeps its other settings
    why: If the other flags are lost, the node's IP address and Pod capacity silently revert to their defaults.
    weight: 10
    kept: true
    host: node01
    conditions:
      - that: &others >-
          !has(host.processes.kubelet) || host.processes.kubelet.flags["node-ip"] == "172.30.2.2" &&
          host.kubelet.?maxPods.orValue(110) == __PODS__
        expect: the kubelet running with node IP 172.30.2.2 and a maximum of __PODS__ Pods
        found: 'has(host.processes.kubelet) ? ["node-ip", "max-pods"].map(f, "--" + f + "=" + host.processes.kubelet.flags[?f].orValue("(not set)")).join(" ") : "the kubelet is not running"'
  - id: config-kept
    kind: host
    title: The kubelet configuration has no unrelated changes
    why: The same file configures DNS, static Pods and authentication for the whole node.
    weight: 5
    kept: true
    host: node01
    remember: [/var/lib/kubelet/config.yaml]
    conditions:
      - that: >-
          [[old["/var/lib/kubelet/config.yaml"].yaml, host.files["/var/lib/kubelet/config.yaml"].yaml]].map(v, (v[0].map(k, k) + v[1].map(k, k)).distinct()
          .filter(k, !(k in ["maxPods"]) && !(k in v[0] && k in v[1] && v[0][k] == v[1][k])))[0] == []
        expect: no unrelated changes in the kubelet configuration
        found: >-
          "changes to " + [[old["/var/lib/kubelet/config.yaml"].yaml, host.files["/var/lib/kubelet/config.yaml"].yaml]].map(v, (v[0].map(k, k) + v[1].map(k, k)).distinct()
          .filter(k, !(k in ["maxPods"]) && !(k in v[0] && k in v[1] && v[0][k] == v[1][k])))[0].join(", ")
  - id: by-itself
    kind: reboot
    title: The fix persists across reboots
    why: A kubelet that was started manually does not come back after the next reboot.
    weight: 35
    items: [2]
    after: [1]
    host: node01
    resource: nodes
    name: node01
    conditions:
      - that: hasCondition(object, "Ready")
        expect: node node01 is Ready
        found: object.status.conditions.filter(c, c.type == "Ready").map(c, "NotReady (Ready=" + c.status + ")")
      - that: host.units.kubelet.active == "active"
        expect: kubelet.service is active
        found: 'host.units.kubelet.active + (host.units.kubelet.enabled ? " and enabled" : " and disabled")'
  - id: saved-arguments
    kind: reboot
    title: The kubelet keeps its other settings after a reboot
    why: If the other flags are lost, the node's IP address and Pod capacity silently revert to their defaults.
    weight: 5
    kept: true
    host: node01
    conditions:
      - that: *others
        expect: the kubelet running with node IP 172.30.2.2 and a maximum of __PODS__ Pods
        found: 'has(host.processes.kubelet) ? ["node-ip", "max-pods"].map(f, "--" + f + "=" + host.processes.kubelet.flags[?f].orValue("(not set)")).join(" ") : "the kubelet is not running"'
explanation: |
  `--pod-infra-container-image` has been removed because the container runtime now configures the pause image. kubeadm
  stores node-specific flags in `kubeadm-flags.env`, and upgrading only the kubelet does not update that file.
  Emptying it also lets the kubelet start, but discards `--node-ip` and `--max-pods`.
