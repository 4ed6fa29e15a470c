# yaml-language-server: $schema=../../lab.schema.json
id: ts-node-swap-after-reboot
title: Node is NotReady after a reboot
domain: troubleshooting
competency: Troubleshoot clusters and nodes
skills: [node-health, kubelet]
pages: [nodes, prepare-machines]
docs:
  - {title: Troubleshooting Clusters, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/}
  - {title: Node Status, url: https://kubernetes.io/docs/reference/node/node-status/}
difficulty: 2
minutes: 6
kubernetes: current
host: __NODE__
values:
  node: [node02, node01]
  file: [/swap.img, /var/swapfile]
task: |
  **Context**

  Node `__NODE__` was rebooted after a kernel update. Since then, its kubelet has failed to start and the node has
  been `NotReady`.

  **Task**

  1. Investigate and fix `__NODE__` so that it is `Ready`.
  2. Ensure that the fix persists across reboots.

  Do not change the kubelet's configuration or flags. Do not change which filesystems the node mounts at boot.
passages:
  1: prepare-machines#disable-swap-and-configure-the-kernel
symptoms:
  - {passage: nodes#check-the-node, tutorial: node}
hints:
  - items: [1]
    text: '`systemctl status kubelet` shows that the kubelet keeps restarting. `sudo journalctl -u kubelet` shows why.'
  - items: [1, 2]
    text: '`swapon --show` lists the active swap areas, and `sudo swapoff -a` disables them. Which file enables them at boot?'
  - items: [2]
    text: Delete or comment out the `swap` line in `/etc/fstab`. systemd restarts the kubelet automatically.
prepare:
  - ssh __NODE__ 'touch __FILE__ && chmod 600 __FILE__ && echo "__FILE__ none swap sw 0 0" >> /etc/fstab'
  - ssh __NODE__ reboot
  - sleep 900
checks:
  - id: ready
    kind: converge
    title: The node is Ready
    why: While the kubelet is down, failed containers are not restarted and the node reports no status.
    weight: 40
    items: [1]
    skills: [node-health, kubelet]
    resource: nodes
    name: __NODE__
    within: 90
    conditions:
      - that: hasCondition(object, "Ready")
        expect: node __NODE__ is Ready
        found: object.status.conditions.filter(c, c.type == "Ready").map(c, "NotReady (Ready=" + c.status + ")")
  - id: none-now
    kind: host
    title: The cause of the failure is removed
    why: By default, the kubelet refuses to start with swap enabled because swapping makes memory limits unpredictable.
    weight: 15
    items: [1]
    skills: [node-health]
    host: __NODE__
    conditions:
      - that: host.swaps == [] || host.units.kubelet.active == "active"
        expect: swap disabled
        found: '"swap enabled on " + host.swaps.join(", ")'
  - id: none-later
    kind: reboot
    title: The fix persists across reboots
    why: swapoff lasts only until the next boot, when the entries in /etc/fstab are activated again.
    weight: 35
    items: [2]
    after: [1]
    skills: [node-health]
    host: __NODE__
    resource: nodes
    name: __NODE__
    conditions:
      - that: host.swaps == [] || host.units.kubelet.active == "active"
        expect: swap disabled
        found: '"swap enabled on " + host.swaps.join(", ")'
      - that: hasCondition(object, "Ready")
        expect: node __NODE__ is Ready
        found: object.status.conditions.filter(c, c.type == "Ready").map(c, "NotReady (Ready=" + c.status + ")")
  - id: as-before
    kind: host
    title: The kubelet's configuration and the mounts are unchanged
    why: A node that is configured differently from the others behaves differently, and one with missing mounts may not boot.
    weight: 10
    host: __NODE__
    kept: true
    remember: [/var/lib/kubelet/config.yaml, /etc/fstab]
    conditions:
      - that: host.files["/var/lib/kubelet/config.yaml"].yaml.?failSwapOn.orValue(true) && host.files.filter(p, p == "/etc/default/kubelet" || p == "/var/lib/kubelet/kubeadm-flags.env" || p.contains("kubelet.service")).all(p, !host.files[p].text.contains("fail-swap-on"))
        expect: the kubelet's failSwapOn setting left at its default
        main: true
        found: '"failSwapOn is overridden"'
      - that: host.files[?"/etc/fstab"].?lines.orValue([]).exists(l, l.startsWith("LABEL=cloudimg-rootfs"))
        expect: the root filesystem's entry in /etc/fstab
        main: true
        found: '"/etc/fstab" in host.files ? "the entry is missing" : "/etc/fstab does not exist"'
      - that: >-
          [[old["/var/lib/kubelet/config.yaml"].yaml, host.files["/var/lib/kubelet/config.yaml"].yaml]].map(v, (v[0].map(k, k) + v[1].map(k, k)).distinct()
          .filter(k, !(k in v[0] && k in v[1] && v[0][k] == v[1][k])))[0] == []
        expect: the original kubelet configuration
        main: true
        found: >-
          "changes to " + [[old["/var/lib/kubelet/config.yaml"].yaml, host.files["/var/lib/kubelet/config.yaml"].yaml]].map(v, (v[0].map(k, k) + v[1].map(k, k)).distinct()
          .filter(k, !(k in v[0] && k in v[1] && v[0][k] == v[1][k])))[0].join(", ")
      - that: 'host.processes.?kubelet.?flags.orValue({}).all(f, f in ["bootstrap-kubeconfig", "kubeconfig", "config"])'
        expect: the original kubelet flags
        main: true
        found: 'host.processes.?kubelet.?flags.orValue({}).map(f, "--" + f)'
      - that: >-
          [old, host.files].map(files, files["/etc/fstab"].lines.filter(l, !l.startsWith("#") && !l.matches("\\sswap\\s"))
          .map(l, l.findAll("\\S+").join(" ")).sort().join(";")).distinct().size() == 1
        expect: the original filesystems in /etc/fstab
        main: true
        found: '"an entry was added, changed or removed"'
explanation: |
  By default (`failSwapOn: true`), the kubelet exits if swap is enabled on the node. If a failure appears after a
  reboot, look for a setting that was changed at runtime but never saved.
