# yaml-language-server: $schema=../../lab.schema.json
id: ts-cross-node-traffic
title: Half of the requests to a Service time out
domain: troubleshooting
competency: Troubleshoot services and networking
skills: [node-networking, pod-connectivity]
pages: [pod-connectivity, service-faults]
docs:
  - {title: Debug Services, url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/}
  - {title: Cluster Networking, url: https://kubernetes.io/docs/concepts/cluster-administration/networking/}
difficulty: 3
minutes: 10
kubernetes: current
hosts: [node01, node02]
namespace: tidewatch
values:
  machine: [node01, node02]
  closed: [23, 111, 2049]
task: |
  **Context**

  The Service `gauge` in namespace `tidewatch` has one Pod on each worker node. Since this morning, about half of the
  requests to it time out, as do many DNS lookups. All nodes are `Ready`, all Pods are running, and no Kubernetes
  object was changed. An administrator deliberately blocked TCP port `__CLOSED__` on one of the nodes today.

  **Task**

  Investigate and fix the problem. Ensure that Pods on different nodes can reach each other.

  Do not unblock TCP port `__CLOSED__`. Do not modify the Deployments `north` and `south`.
passages:
  1: service-faults#check-the-firewall
symptoms:
  - {passage: service-faults#overview, tutorial: repair-network}
hints:
  - Send a request to each Pod's IP address, from the other Pod and from each node. Which connections work?
  - flannel sends traffic between nodes as VXLAN on UDP port 8472. Run `sudo tcpdump -ni any port 80 or port 8472` on both workers. On one of them, packets arrive on `eth0` but never reach `flannel.1`.
  - On that node, `sudo iptables -nL INPUT --line-numbers` shows the rule that drops them. Delete only that rule with `sudo iptables -D INPUT NUMBER`.
prepare:
  - kubectl apply -f tidewatch.yaml
  - settle
  - ssh __MACHINE__ iptables -I INPUT -p tcp --dport __CLOSED__ -j DROP
  - ssh __MACHINE__ iptables -I INPUT 2 -p udp --dport 8472 -j DROP
  - sleep 1800
checks:
  - id: across
    kind: probe
    title: Pods on different nodes can reach each other
    why: Without cross-node traffic, requests and DNS lookups fail whenever the destination Pod is on another node.
    weight: 60
    items: [1]
    skills: [node-networking, pod-connectivity]
    within: 30
    tries:
      - {from: {namespace: tidewatch, selector: pier=north}, to: {namespace: tidewatch, selector: pier=south, port: 80, path: /, status: 200}}
      - {from: {namespace: tidewatch, selector: pier=south}, to: {namespace: tidewatch, selector: pier=north, port: 80, path: /, status: 200}}
      # This crosses nodes even if both Pods were moved to node01.
      - {from: {host: node02}, to: {namespace: tidewatch, selector: pier=north, port: 80, path: /, status: 200}}
  - id: closed
    kind: host
    title: TCP port __CLOSED__ is still blocked
    why: Flushing or bypassing a firewall chain to get rid of one rule also exposes the ports that were blocked on purpose.
    weight: 20
    host: __MACHINE__
    run:
      rules: iptables -S INPUT
    conditions:
      # The first rule that applies to all traffic to the port decides.
      - that: rules.stdout.split("\n").filter(l, l.matches("^-A INPUT( -i eth0| -p tcp| -m tcp| --dport __CLOSED__)* -j (ACCEPT|DROP|REJECT)"))[?0].orValue("").matches("-j (DROP|REJECT)")
        expect: a firewall rule on __MACHINE__ that blocks TCP port __CLOSED__
        found: 'rules.stdout.matches("--dport __CLOSED__ -j (DROP|REJECT)") ? "an earlier rule accepts traffic to the port" : "no rule blocks the port"'
    kept: true
  - id: north
    kind: unchanged
    title: The Deployment north is unchanged
    why: Moving the Pods to one node hides the network problem without fixing it.
    weight: 10
    resource: deployments.apps
    namespace: tidewatch
    name: north
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: deployments.apps, namespace: tidewatch, name: north, allowRecreate: true}
  - id: south
    kind: unchanged
    title: The Deployment south is unchanged
    why: Moving the Pods to one node hides the network problem without fixing it.
    weight: 10
    resource: deployments.apps
    namespace: tidewatch
    name: south
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: deployments.apps, namespace: tidewatch, name: south, allowRecreate: true}
explanation: |
  Only traffic between Pods on different nodes uses the VXLAN tunnel. The node stayed `Ready` because the kubelet
  reaches the API server directly, over TCP. Flushing the chain or rebooting also removes the rule, but unblocks TCP
  port __CLOSED__ as well.
