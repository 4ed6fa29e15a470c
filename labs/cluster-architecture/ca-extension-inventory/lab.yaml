# yaml-language-server: $schema=../../lab.schema.json
id: ca-extension-inventory
title: Identify the CRI, CNI and CSI implementations
domain: cluster-architecture
competency: Understand extension interfaces (CNI, CSI, CRI, etc.)
skills: [extension-interfaces]
pages: [extension-interfaces]
docs:
  - {title: 'Compute, Storage, and Networking Extensions', url: https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/}
  - {title: Network Plugins, url: https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/}
difficulty: 1
minutes: 5
kubernetes: current
values:
  block: [disk.csi.harbor.example, block.csi.mooring.example, volumes.csi.pier.example]
  node: [node01, node02]
task: |
  **Task**

  Identify the cluster's container runtime, CNI plugin and CSI drivers. Write the results to `~/plugins.txt` in this
  format:

  ```
  runtime=NAME://VERSION
  cni=TYPE
  csi=DRIVER
  ```

  1. Set `runtime` to the container runtime and version of the node `__NODE__`.
  2. Set `cni` to the `type` of the first plugin in the nodes' CNI configuration.
  3. Add one `csi` line for each CSI driver that is installed in the cluster.
passages:
  1: extension-interfaces#container-runtime
  2: extension-interfaces#network-plugin
  3: extension-interfaces#storage-drivers
hints:
  - items: [1]
    text: Each node reports its container runtime. See `kubectl get nodes -o wide` or `.status.nodeInfo`.
  - items: [2]
    text: The network add-on runs as a DaemonSet in its own namespace. A ConfigMap in that namespace holds the file that it installs in `/etc/cni/net.d`.
  - items: [3]
    text: '`kubectl get csidrivers` lists the CSI drivers. StorageClass names and provisioners are not a reliable source.'
prepare:
  - kubectl apply -f drivers.yaml
checks:
  - id: runtime
    kind: file
    title: The container runtime is correct
    why: Security advisories and upgrade requirements apply to a specific runtime and version.
    weight: 30
    items: [1]
    path: plugins.txt
    as: lines
    with:
      node: {resource: nodes, name: __NODE__}
    conditions:
      - that: value.map(l, l.replace(" ", "")).filter(l, l.startsWith("runtime=")) == ["runtime=" + node.status.nodeInfo.containerRuntimeVersion]
        expect: a runtime= line with the container runtime and version of __NODE__
        found: value.filter(l, l.startsWith("runtime"))
  - id: cni
    kind: file
    title: The CNI plugin type is correct
    why: The type is the name of the binary that the container runtime calls to set up a Pod's network.
    weight: 35
    items: [2]
    path: plugins.txt
    as: lines
    conditions:
      - that: value.map(l, l.replace(" ", "").replace("\"", "")).filter(l, l.startsWith("cni=")) == ["cni=flannel"]
        expect: a cni= line with the type of the first CNI plugin
        found: value.filter(l, l.startsWith("cni"))
  - id: csi
    kind: file
    title: All CSI drivers are listed
    why: A CSI volume cannot be provisioned, attached or mounted without its driver.
    weight: 35
    items: [3]
    path: plugins.txt
    as: lines
    with:
      drivers: {resource: csidrivers.storage.k8s.io}
    conditions:
      - that: value.map(l, l.replace(" ", "")).filter(l, l.startsWith("csi=")).sort() == drivers.map(d, "csi=" + d.metadata.name).sort()
        expect: one csi= line for each CSI driver
        found: value.filter(l, l.startsWith("csi"))
explanation: |
  The kubelet uses CRI to run containers, the container runtime uses CNI to set up each Pod's network, and CSI drivers
  provide volumes. The DaemonSet `kube-flannel-ds` is not the CNI plugin itself: it installs the plugin binary and its
  configuration on the nodes. Not every provisioner of a StorageClass is a CSI driver.
