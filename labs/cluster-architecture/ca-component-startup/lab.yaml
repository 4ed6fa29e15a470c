# yaml-language-server: $schema=../../lab.schema.json
id: ca-component-startup
title: Determine how cluster components are started
domain: cluster-architecture
competency: Create and manage Kubernetes clusters using kubeadm
skills: [static-pods, inspect-resources]
pages: [static-pods]
docs:
  - {title: Kubernetes Components, url: https://kubernetes.io/docs/concepts/overview/components/}
  - {title: Create static Pods, url: https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/}
difficulty: 1
minutes: 6
kubernetes: current
host: controlplane
values:
  agents:
    - {static: disk-probe, daemon: log-relay, deployed: time-audit}
    - {static: time-audit, daemon: disk-probe, deployed: log-relay}
    - {static: log-relay, daemon: time-audit, deployed: disk-probe}
task: |
  **Context**

  You are taking over a cluster that has no documentation.

  **Task**

  Determine how each of these components is started: `kubelet`, `etcd`, `kube-scheduler`, `kube-proxy`, `coredns`, and
  the add-ons `disk-probe`, `log-relay` and `time-audit`.

  Write one line per component to `~/components.txt` in this format:

  ```
  COMPONENT=METHOD
  ```

  `METHOD` is `systemd`, `static-pod`, `daemonset` or `deployment`.
passages:
  1: architecture#overview
hints:
  - Start with `kubectl get pods -A`. For a component that has no Pod, try `systemctl status` on a node.
  - A Pod's owner shows how it was started. See `Controlled By` in `kubectl describe pod`, or `.metadata.ownerReferences`.
  - The mirror Pod of a static Pod is owned by its Node. A Deployment's Pods are owned by a ReplicaSet.
prepare:
  - kubectl apply -f addons.yaml
  - >-
    ssh controlplane 'kubectl run __STATIC__ -n kube-system --image=busybox:1.37 --dry-run=client -o yaml --command -- sleep infinity > /etc/kubernetes/manifests/addon.yaml'
checks:
  - id: node
    kind: file
    title: The node components are correct
    why: The method determines where to look for logs and configuration when a component fails.
    weight: 25
    items: [1]
    skills: [inspect-resources]
    path: components.txt
    as: lines
    conditions:
      - that: >-
          value.map(l, l.lowerAscii().replace(" ", "").replace("\"", "")).filter(l, l.matches("^kubelet[=:]"))
          .map(l, l.matches("^kubelet[=:]systemd$")) == [true]
        expect: one kubelet= line with the method that starts it
        main: true
        found: value.filter(l, l.lowerAscii().startsWith("kubelet"))
      - that: >-
          value.map(l, l.lowerAscii().replace(" ", "").replace("\"", "")).filter(l, l.matches("^kube-proxy[=:]"))
          .map(l, l.matches("^kube-proxy[=:]daemonset$")) == [true]
        expect: one kube-proxy= line with the method that starts it
        main: true
        found: value.filter(l, l.lowerAscii().startsWith("kube-proxy"))
  - id: control-plane
    kind: file
    title: The control plane components are correct
    why: Editing a mirror Pod with kubectl has no effect, because the kubelet runs the manifest on its host.
    weight: 25
    items: [1]
    skills: [static-pods]
    path: components.txt
    as: lines
    conditions:
      - that: >-
          value.map(l, l.lowerAscii().replace(" ", "").replace("\"", "")).filter(l, l.matches("^etcd[=:]"))
          .map(l, l.matches("^etcd[=:]static-?pod$")) == [true]
        expect: one etcd= line with the method that starts it
        main: true
        found: value.filter(l, l.lowerAscii().startsWith("etcd"))
      - that: >-
          value.map(l, l.lowerAscii().replace(" ", "").replace("\"", "")).filter(l, l.matches("^kube-scheduler[=:]"))
          .map(l, l.matches("^kube-scheduler[=:]static-?pod$")) == [true]
        expect: one kube-scheduler= line with the method that starts it
        main: true
        found: value.filter(l, l.lowerAscii().startsWith("kube-scheduler"))
  - id: dns
    kind: file
    title: The DNS server is correct
    why: Changes to a Pod are lost when its controller replaces it, so they must be made in the controller.
    weight: 14
    items: [1]
    skills: [inspect-resources]
    path: components.txt
    as: lines
    conditions:
      - that: >-
          value.map(l, l.lowerAscii().replace(" ", "").replace("\"", "")).filter(l, l.matches("^coredns[=:]"))
          .map(l, l.matches("^coredns[=:]deployment$")) == [true]
        expect: one coredns= line with the method that starts it
        found: value.filter(l, l.lowerAscii().startsWith("coredns"))
  - id: addons
    kind: file
    title: The add-ons are correct
    why: The number of Pods and their namespace do not show how they were started, but their owner does.
    weight: 36
    items: [1]
    skills: [static-pods, inspect-resources]
    path: components.txt
    as: lines
    conditions:
      - that: >-
          value.map(l, l.lowerAscii().replace(" ", "").replace("\"", "")).filter(l, l.matches("^__STATIC__[=:]"))
          .map(l, l.matches("^__STATIC__[=:]static-?pod$")) == [true]
        expect: one __STATIC__= line with the method that starts it
        main: true
        found: value.filter(l, l.lowerAscii().startsWith("__STATIC__"))
      - that: >-
          value.map(l, l.lowerAscii().replace(" ", "").replace("\"", "")).filter(l, l.matches("^__DAEMON__[=:]"))
          .map(l, l.matches("^__DAEMON__[=:]daemonset$")) == [true]
        expect: one __DAEMON__= line with the method that starts it
        main: true
        found: value.filter(l, l.lowerAscii().startsWith("__DAEMON__"))
      - that: >-
          value.map(l, l.lowerAscii().replace(" ", "").replace("\"", "")).filter(l, l.matches("^__DEPLOYED__[=:]"))
          .map(l, l.matches("^__DEPLOYED__[=:]deployment$")) == [true]
        expect: one __DEPLOYED__= line with the method that starts it
        main: true
        found: value.filter(l, l.lowerAscii().startsWith("__DEPLOYED__"))
explanation: |
  The kubelet starts all Pods, so it cannot be a Pod itself. The control plane components must start before there is an
  API, so the kubelet runs them as static Pods. A DaemonSet with a node selector can have a single Pod, and a Deployment
  can have one Pod on each node, so check the owner instead of counting Pods.
