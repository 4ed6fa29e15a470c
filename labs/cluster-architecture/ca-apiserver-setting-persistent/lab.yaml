# yaml-language-server: $schema=../../lab.schema.json
id: ca-apiserver-setting-persistent
title: Change the NodePort range persistently
domain: cluster-architecture
competency: Create and manage Kubernetes clusters using kubeadm
skills: [static-pods]
pages: [control-plane-settings, services]
docs:
  - {title: Reconfiguring a kubeadm cluster, url: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-reconfigure/}
  - title: Customizing components with the kubeadm API
    url: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/control-plane-flags/
    search: kubeadm control plane flags
    section: APIServer flags
  - {title: Service, url: https://kubernetes.io/docs/concepts/services-networking/service/}
difficulty: 2
minutes: 8
kubernetes: current
host: controlplane
namespace: signals
values:
  last: [33000, 33500, 34000]
  port: [32999, 32888, 32850]
task: |
  **Context**

  External clients must reach the Service `lamps` in namespace `signals` on port `__PORT__` of every node. This port is
  outside the default NodePort range.

  **Task**

  1. Configure kube-apiserver to use the NodePort range `30000-__LAST__`.
  2. Ensure that the setting persists after the next `kubeadm upgrade`.
  3. Change the node port of the Service `lamps` to `__PORT__`.

  Do not recreate the Service. Do not change its other settings or those of the cluster.
passages:
  1: control-plane-settings#find-the-flag
  2: control-plane-settings#update-the-clusterconfiguration
  3: services#nodeport-services
hints:
  - items: [1]
    text: The range is set by the kube-apiserver flag `--service-node-port-range`. The API server is a static Pod, so it restarts when its manifest changes.
  - items: [2]
    text: '`kubeadm upgrade` regenerates the manifests from the ConfigMap `kubeadm-config` in `kube-system`.'
  - items: [2]
    text: In `kubeadm-config`, add `extraArgs` under `apiServer`. In v1beta4 it is a list of `name` and `value` pairs.
  - items: [3]
    text: Set `nodePort` with `kubectl edit service lamps -n signals`.
prepare:
  - kubectl apply -f signals.yaml
checks:
  - id: runs
    kind: host
    title: kube-apiserver uses the new NodePort range
    why: A change to kubeadm-config alone has no effect until the static Pod manifest is regenerated.
    weight: 35
    items: [1]
    host: controlplane
    within: 90
    conditions:
      - that: 'host.processes["kube-apiserver"].flags[?"service-node-port-range"].orValue("") in ["30000-__LAST__", "30000+" + string(__LAST__ - 30000)]'
        expect: the NodePort range 30000-__LAST__
        found: '"kube-apiserver" in host.processes ? host.processes["kube-apiserver"].flags[?"service-node-port-range"].orValue("the default range, 30000-32767") : "kube-apiserver is not running"'
  - id: upgrade
    kind: converge
    title: The range persists after an upgrade
    why: kubeadm upgrade regenerates the manifest from kubeadm-config, which discards flags that were added only to the manifest.
    weight: 35
    items: [2]
    first:
      - run: ssh controlplane 'kubeadm upgrade apply v__K8S_VERSION__ --yes'
        expect: a cluster that kubeadm can upgrade
        found: the upgrade fails; kubeadm-config may be invalid or the control plane unhealthy
    resource: pods
    namespace: kube-system
    name: kube-apiserver-controlplane
    within: 90
    conditions:
      - that: '["30000-__LAST__", "30000+" + string(__LAST__ - 30000)].exists(r, "--service-node-port-range=" + r in object.spec.containers[0].command)'
        expect: the NodePort range 30000-__LAST__ after an upgrade
        main: true
        found: (object.spec.containers[0].command.filter(a, a.startsWith("--service-node-port-range")) + ["the default range, 30000-32767"])[0]
  - id: answers
    kind: probe
    title: The Service is reachable on every node
    why: External clients connect to a fixed port, so a randomly assigned node port does not work for them.
    weight: 20
    items: [3]
    after: [1]
    tries:
      - from: {namespace: default}
        to: {nodes: true, port: __PORT__, status: 200}
    within: 90
  - id: service
    kind: unchanged
    title: The Service's other settings are unchanged
    why: Clients inside the cluster depend on the Service's cluster IP, port and selector.
    weight: 5
    resource: services
    namespace: signals
    name: lamps
    condition:
      that: >-
        object.spec.clusterIP == old.spec.clusterIP && object.spec.selector == old.spec.selector && object.spec.type == old.spec.type &&
        object.spec.ports.map(p, [p.port, p.targetPort]) == old.spec.ports.map(p, [p.port, p.targetPort])
      expect: the original cluster IP, selector, type, port and target port
    objects:
      - {resource: services, namespace: signals, name: lamps, ignore: [spec.ports.*.nodePort]}
  - id: settings
    kind: object
    title: The other settings of the cluster are unchanged
    why: kubeadm applies everything in kubeadm-config at the next upgrade.
    weight: 5
    kept: true
    resource: configmaps
    namespace: kube-system
    name: kubeadm-config
    with:
      original: {resource: configmaps, namespace: kube-system, name: kubeadm-config, when: start}
    conditions:
      - that: original.data.ClusterConfiguration.split("\n").all(l, l.endsWith("{}") || object.data.ClusterConfiguration.contains(l.trim()))
        expect: the other settings in kubeadm-config unchanged
        found: >-
          original.data.ClusterConfiguration.split("\n").filter(l, !l.endsWith("{}") && !object.data.ClusterConfiguration.contains(l.trim())).map(l, l.trim() + " is missing")
explanation: |
  The kubelet runs whatever is in `/etc/kubernetes/manifests`, while `kubeadm upgrade` regenerates those files from the
  ConfigMap `kubeadm-config`. A flag that is only in the manifest is lost at the next upgrade, and one that is only in
  the ConfigMap has no effect until then. Since v1beta4, `extraArgs` is a list, and the older map syntax makes the
  upgrade fail.
