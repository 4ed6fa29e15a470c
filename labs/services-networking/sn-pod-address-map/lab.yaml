# yaml-language-server: $schema=../../lab.schema.json
id: sn-pod-address-map
title: List Pod IP addresses and test connectivity
domain: services-networking
competency: Understand connectivity between Pods
skills: [pod-connectivity, output-formats]
pages: [pod-connectivity, output]
docs:
  - {title: Cluster Networking, url: https://kubernetes.io/docs/concepts/cluster-administration/networking/}
  - {title: JSONPath Support, url: https://kubernetes.io/docs/reference/kubectl/jsonpath/}
difficulty: 1
minutes: 5
kubernetes: current
namespace: __NS__
values:
  ns: [postroom, mailhouse, sorting]
  app: [courier, runner, porter]
  port: [8080, 8181, 7000]
  silent: [1, 3, 4]
  unready: [2, 0, 2]
task: |
  **Context**

  Six Pods in namespace `__NS__` are labeled `app=__APP__`. All of them should accept connections on TCP port
  `__PORT__`, but one does not. You can run `wget` and `nc` in the Pod `probe` in the same namespace.

  **Task**

  1. Write the name, node and IP address of each of the six Pods to `~/addresses.txt`, one Pod per line, in the format
     `NAME NODE IP`.
  2. Write the name and Pod CIDR of each node in the cluster to `~/cidrs.txt`, one node per line, in the format
     `NAME CIDR`.
  3. Find the Pod that does not accept connections on port `__PORT__` and write its name to `~/silent.txt`.
passages:
  1: output#print-one-line-per-object
  2: pod-connectivity#pod-ip-ranges
  3: pod-connectivity#overview
hints:
  - items: [1]
    text: '`kubectl get pods -o wide` prints too many columns. Select the fields with `-o custom-columns` or `-o jsonpath`.'
  - items: [2]
    text: 'The Pod CIDR is in the spec of each Node: `kubectl get node node01 -o yaml | grep -i cidr`.'
  - items: [3]
    text: Readiness does not show whether a port is open. Test each IP address with `kubectl exec -n __NS__ probe -- nc -z -w 2 IP __PORT__`.
prepare:
  - kubectl apply -f pods.yaml
checks:
  - id: addresses
    kind: file
    title: addresses.txt lists each Pod with its node and IP address
    why: Logs and packet captures only show IP addresses, which you must be able to map to Pods and nodes.
    weight: 40
    items: [1]
    skills: [pod-connectivity, output-formats]
    path: addresses.txt
    as: lines
    with:
      pods: {resource: pods, namespace: __NS__, selector: app=__APP__}
    conditions:
      - that: >-
          value.filter(l, !l.matches("^[A-Z_-]+ [A-Z_-]+ [A-Z_-]+$")).sort() == pods.map(p, p.metadata.name + " " + p.spec.nodeName + " " + p.status.podIP).sort()
        expect: a NAME NODE IP line for each of the 6 Pods
        found: value.filter(l, !l.matches("^[A-Z_ -]+$") && !pods.exists(p, l == p.metadata.name + " " + p.spec.nodeName + " " + p.status.podIP)).map(l, "the incorrect line \"" + l + "\"")[?0].orValue(string(value.filter(l, !l.matches("^[A-Z_ -]+$")).size()) + " Pod lines")
  - id: ranges
    kind: file
    title: cidrs.txt lists the Pod CIDR of each node
    why: With Flannel, the routes between nodes are based on these ranges, so a wrong one affects every Pod on a node.
    weight: 30
    items: [2]
    skills: [pod-connectivity, output-formats]
    path: cidrs.txt
    as: lines
    with:
      nodes: {resource: nodes}
    conditions:
      - that: value.filter(l, !l.matches("^[A-Z_-]+ [A-Z_-]+$")).map(l, l.replace("[", "").replace("]", "").replace("\"", "")).sort() == nodes.map(n, n.metadata.name + " " + n.spec.podCIDR).sort()
        expect: a NAME CIDR line for each node
        found: value
  - id: silent
    kind: file
    title: silent.txt names the Pod that does not accept connections
    why: A Pod can be Running and Ready without listening on the expected port, and every request to it then fails.
    weight: 30
    items: [3]
    skills: [pod-connectivity]
    path: silent.txt
    as: names
    conditions:
      - that: value == ["__APP__-__SILENT__"]
        expect: the name of the Pod that does not accept connections on port __PORT__
        found: value
exemptions:
  - {proof: findings, scripts: [without-gate.sh], reason: The missing lines are the answer.}
explanation: |
  Plugins such as Flannel assign addresses from the Pod CIDR of the node, whereas Calico has its own pools by default.
  Each Pod gets such an address, unless it has `hostNetwork: true`, as `__APP__-gate`
  does. Readiness does not tell you whether a Pod is listening. A refused connection means that nothing listens on the
  port, whereas a timeout points to a NetworkPolicy or an unused IP address.
