# yaml-language-server: $schema=../../lab.schema.json
id: ts-kubelet-config-type
title: Node is NotReady after a Pod limit change
domain: troubleshooting
competency: Troubleshoot clusters and nodes
skills: [kubelet]
pages: [kubelet]
docs:
  - {title: Troubleshooting Clusters, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/}
  - {title: Set Kubelet Parameters Via A Configuration File, url: https://kubernetes.io/docs/tasks/administer-cluster/kubelet-config-file/}
difficulty: 2
minutes: 6
kubernetes: current
host: __NODE__
values:
  node: [node01, node02]
  pods: [60, 45, 70]
task: |
  **Context**

  An administrator tried several ways to limit node `__NODE__` to __PODS__ Pods. Since then, the node has been
  `NotReady`.

  **Task**

  1. Investigate and fix `__NODE__` so that it is `Ready`.
  2. Ensure that the node reports a capacity of __PODS__ Pods.

  Do not change any unrelated kubelet settings.
passages:
  1: kubelet#overview
symptoms:
  - {passage: nodes#check-the-node, tutorial: node}
hints:
  - items: [1]
    text: Run `sudo journalctl -u kubelet` on the node. The error names a field and the type that it requires.
  - items: [1, 2]
    text: In YAML, a quoted number is a string. The kubelet also ignores unknown fields, so verify the result with `kubectl get node __NODE__ -o jsonpath={.status.capacity.pods}`.
  - items: [1, 2]
    text: 'In `/var/lib/kubelet/config.yaml`, set `maxPods: __PODS__` without quotes. Then run `sudo systemctl restart kubelet`.'
prepare:
  - >-
    ssh __NODE__ 'echo "podsPerNode: __PODS__" >> /var/lib/kubelet/config.yaml; echo "maxPods: \"__PODS__\"" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'
  - sleep 120
checks:
  - id: ready
    kind: converge
    title: The node is Ready
    why: A single invalid value prevents the kubelet from starting and takes the whole node out of service.
    weight: 50
    items: [1]
    resource: nodes
    name: __NODE__
    within: 90
    conditions:
      - that: hasCondition(object, "Ready")
        expect: node __NODE__ is Ready
        found: object.status.conditions.filter(c, c.type == "Ready").map(c, "NotReady (Ready=" + c.status + ")")
  - id: room
    kind: converge
    title: The node has a capacity of __PODS__ Pods
    why: The scheduler places Pods up to the capacity that the kubelet reports, which is 110 by default.
    weight: 35
    items: [2]
    after: [1]
    resource: nodes
    name: __NODE__
    within: 90
    conditions:
      - that: object.status.capacity.pods == "__PODS__"
        expect: a capacity of __PODS__ Pods
        found: '"a capacity of " + object.status.capacity.pods + " Pods"'
  - id: others
    kind: host
    title: The other kubelet settings are unchanged
    why: The same file configures DNS, static Pods and authentication, which stop working if their settings are lost.
    weight: 15
    host: __NODE__
    kept: true
    remember: [/var/lib/kubelet/config.yaml]
    conditions:
      - that: host.files["/var/lib/kubelet/config.yaml"].yaml.?clusterDNS.orValue([]) == ["10.96.0.10"] && host.files["/var/lib/kubelet/config.yaml"].yaml.clusterDomain == "cluster.local"
        expect: clusterDNS 10.96.0.10 and clusterDomain cluster.local
        main: true
        found: '"clusterDNS " + host.files[?"/var/lib/kubelet/config.yaml"].?yaml.?clusterDNS.orValue(["not set"]).join(", ") + " and clusterDomain " + host.files[?"/var/lib/kubelet/config.yaml"].?yaml.?clusterDomain.orValue("not set")'
      - that: host.files["/var/lib/kubelet/config.yaml"].yaml.staticPodPath == "/etc/kubernetes/manifests" && host.files["/var/lib/kubelet/config.yaml"].yaml.?rotateCertificates.orValue(false) && host.files["/var/lib/kubelet/config.yaml"].yaml.authentication.x509.clientCAFile == "/etc/kubernetes/pki/ca.crt"
        expect: the original staticPodPath, rotateCertificates and clientCAFile
        main: true
        found: '"staticPodPath " + host.files[?"/var/lib/kubelet/config.yaml"].?yaml.?staticPodPath.orValue("not set") + ", rotateCertificates " + string(host.files[?"/var/lib/kubelet/config.yaml"].?yaml.?rotateCertificates.orValue("not set")) + ", clientCAFile " + host.files[?"/var/lib/kubelet/config.yaml"].?yaml.?authentication.?x509.?clientCAFile.orValue("not set")'
      - that: >-
          [[old["/var/lib/kubelet/config.yaml"].yaml, host.files["/var/lib/kubelet/config.yaml"].yaml]].map(v, (v[0].map(k, k) + v[1].map(k, k)).distinct()
          .filter(k, !(k in ["maxPods", "podsPerNode", "podsPerCore"]) && !(k in v[0] && k in v[1] && v[0][k] == v[1][k])))[0] == []
        expect: no other changes in the kubelet configuration
        main: true
        found: >-
          "changes to " + [[old["/var/lib/kubelet/config.yaml"].yaml, host.files["/var/lib/kubelet/config.yaml"].yaml]].map(v, (v[0].map(k, k) + v[1].map(k, k)).distinct()
          .filter(k, !(k in ["maxPods", "podsPerNode", "podsPerCore"]) && !(k in v[0] && k in v[1] && v[0][k] == v[1][k])))[0].join(", ")
      - that: 'host.processes.?kubelet.?flags.orValue({}).all(f, f in ["bootstrap-kubeconfig", "kubeconfig", "config", "max-pods", "pods-per-core"])'
        expect: no unrelated kubelet flags
        found: 'host.processes.?kubelet.?flags.orValue({}).map(f, "--" + f)'
explanation: |
  A value of the wrong type makes the kubelet exit, whereas an unknown field is only logged and has no effect. If you
  just delete the `maxPods` line, the node becomes `Ready` with the default capacity of 110 Pods.
