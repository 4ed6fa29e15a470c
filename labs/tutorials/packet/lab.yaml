kind: tutorial
id: packet
order: 17
title: Follow a packet
summary: Trace a request from a Pod through its node's bridge, a tunnel, and the rule behind a cluster IP.
minutes: 10
kubernetes: current
profile: standard
skills: [pod-connectivity, services, endpoints]
drills: [dr-temp-pod-curl]
lab: gen-services/addresses
test: [incident/service-target-port, incident/service-selector]
prepare:
  - kubectl apply -f pods.yaml
  - settle
steps:
  - id: pods
    title: Find the Pods
    text: >-
      The Pod named `near` is a client. The Pods named `neighbor` and `far` are servers. List the Pods with their IP
      addresses and nodes.
    hints:
      - Add `-o wide` to `kubectl get pods`.
    solution: kubectl get pods -o wide
    output: ['^far .* 10\.244\.2\.\d+ ']
    explanation: >-
      Each node has its own range of Pod addresses: 10.244.1.x on node01, and 10.244.2.x on node02. A Pod's address
      therefore identifies its node.
  - id: pause
    title: The pause container
    text: >-
      All containers of a Pod share its IP address. An extra container, the pause container, holds that address. `ps
      -ef` lists the processes of a host. Find the pause containers on node01.
    solution: ssh node01 ps -ef | grep /pause
    output: ['\d /pause$']
    explanation: >-
      Each Pod on node01, including the system Pods, has one `/pause`. It only sleeps, and holds the Pod's network
      namespace: its interfaces, addresses and ports. The other containers join that namespace, so they share
      `localhost` and keep the address when they restart. The Pods of kube-proxy and Flannel are exceptions, which use
      the node's network instead.
  - id: inside
    title: 'The Pod''s interface'
    text: >-
      `ip addr` shows network interfaces with their addresses. Run it in the Pod `near`.
    solution: kubectl exec near -- ip addr show eth0
    output: ['eth0@if\d+', 'inet 10\.244\.']
    explanation: >-
      `eth0` has the Pod's address. It is one end of a veth pair, a virtual cable. The number after `@if` is the index
      of the other end, which is on the node.
  - id: veth
    title: The other end
    text: >-
      `ip link` lists the interfaces of a host, each with its index. Find the veth interfaces on node01.
    solution: ssh node01 ip link | grep veth
    wrong:
      other-node: ssh node02 ip link | grep veth
    # The interface of the Pod near. Its name depends only on the node and the Pod's address.
    output: ['veth8a489c74.* master cni0']
    diagram: |
      near ─ veth ─ cni0 ─ veth ─ neighbor
    explanation: >-
      Each entry is the cable to one Pod, including two system Pods. The one that starts with the index from the
      previous step leads to the Pod `near`. `master cni0` means that it is attached to the bridge `cni0`, a virtual
      switch. The network plugin, Flannel, sets this up for each new Pod.
  - id: bridge
    title: A Pod on the same node
    live: connection
    text: >-
      In this cluster, the names `neighbor` and `far` resolve directly to those Pods, which listen on port 5678. Send a
      request from the Pod `near` to the Pod `neighbor`.
    solution: kubectl exec near -- wget -qO- neighbor:5678
    output: [^Hello from node01]
    explanation: >-
      The client first looked up the name with a separate DNS query. Both Pods are attached to the same bridge, so the
      request itself never left node01.
  - id: route
    title: The routes of a node
    text: >-
      To reach a Pod on another node, a packet needs a route. `ip route` lists the routes, each with its interface
      after `dev`.
    prediction:
      question: Which interface does the route to the Pods on node02 name?
      choices:
        - text: cni0
          feedback: The bridge connects only the Pods of its own node.
        - text: eth0
          feedback: The hosts' network cannot route Pod addresses, so a packet is wrapped before it reaches eth0.
        - {text: Another one, output: '^10\.244\.2\.0/24 .*dev flannel\.1'}
    solution: ssh node01 ip route
    output: ['^10\.244\.2\.0/24 .*flannel']
    explanation: >-
      Flannel added a route for the range of each other node. `10.244.2.0/24`, the range of node02, goes to `flannel.1`.
      The node's own range goes to the bridge.
  - id: tunnel
    title: A Pod on another node
    live: connection
    text: >-
      Send a request from the Pod `near` to the Pod `far`, on port 5678.
    hints:
      - Repeat the request to `neighbor`, with `far` instead.
    solution: kubectl exec near -- wget -qO- far:5678
    output: [^Hello from node02]
    explanation: >-
      `flannel.1` is a VXLAN tunnel. It wraps each packet in a UDP packet to port 8472 of the other node, which unwraps
      it. If a firewall blocks that port, Pods on different nodes cannot reach each other.
  - id: service
    title: Through a Service
    live: connection
    text: >-
      The Service `web` has the cluster IP 10.96.0.90 and port 80, and selects the Pod `far`. Send a request from the
      Pod `near` to this Service.
    hints:
      - Use the same command with the name `web`. Port 80 is the default.
    solution: kubectl exec near -- wget -qO- web
    output: [^Hello from node02]
    explanation: >-
      There is one more hop, on the client's own node: a rule replaced the cluster IP with the address of the Pod
      `far`. From there, the packet took the same route as before.
  - id: rule
    title: The rule behind the address
    text: >-
      kube-proxy writes the rules for Services into each node's kernel, and `iptables-save` prints them. `grep -v`
      leaves out lines that do not matter here.
    solution: ssh node01 sudo iptables-save | grep default/web | grep -v MASQ
    output: ['default/web.*DNAT']
    explanation: >-
      Start at the `KUBE-SERVICES` rule, which matches the cluster IP and TCP port 80. It jumps (`-j`) to the
      `KUBE-SVC` rule, which selects an endpoint. That jumps to the `KUBE-SEP` rule, whose `DNAT` rewrites the
      destination to the Pod. The kernel does all this, so no packet passes through kube-proxy itself.
  - id: ping
    title: Ping the Service
    live: connection
    text: >-
      `ping -c 1 -W 2 NAME` sends one ICMP packet, and waits 2 seconds for a reply. Ping the Service `web` from the Pod
      `near`.
    prediction:
      question: What will reply to the ping?
      choices:
        - text: The Pod far
          feedback: The rule rewrites only TCP packets for port 80.
        - text: kube-proxy
          feedback: kube-proxy writes rules, but does not receive the packets.
        - {text: Nothing, output: '100% packet loss'}
    hints:
      - Put the command after `kubectl exec near --`.
    solution: kubectl exec near -- ping -c 1 -W 2 web
    output: ['10\.96\.0\.90', 100% packet loss]
    explanation: >-
      No interface has the cluster IP. It exists only in rules for TCP port 80, and a ping matches none of them. Always
      test a Service on its port.
  - id: challenge
    title: 'Your turn: there and back'
    text: >-
      Trace a request from the Pod `near` to the Service `web`, and save two lines to `hops.txt` in your home directory.
      One is the rule on the client's node that rewrites the destination to a Pod. The other is the route on that Pod's
      node that leads back to `near`. `>>` appends to a file.
    challenge: true
    solution: |-
      ssh node01 sudo iptables-save | grep default/web | grep DNAT > hops.txt
      ssh node02 ip route | grep 10.244.1.0 >> hops.txt
    also:
      get: |-
        ssh node02 ip route get 10.244.1.4 > hops.txt
        ssh node01 sudo iptables-save | grep 'web.*DNAT' >> hops.txt
    wrong:
      other-node: |-
        ssh node01 sudo iptables-save | grep default/web | grep DNAT > hops.txt
        ssh node01 ip route | grep 10.244.1.0 >> hops.txt
      everything: |-
        ssh node01 sudo iptables-save > hops.txt
        ssh node02 ip route >> hops.txt
    checks:
      - kind: file
        path: hops.txt
        as: text
        conditions:
          - {that: 'value.matches("default/web.*DNAT")', expect: rule}
          - {that: 'value.matches("10[.]244[.]1[.][0-9/]+ via [0-9.]+ dev flannel")', expect: route}
          - {that: '!value.contains("KUBE-SVC") && !value.contains("cni0")', expect: only}
    diagram: |
      node01                       node02
      near ─ veth ─ cni0           cni0 ─ veth ─ far
                     │              │
                 flannel.1 ═ UDP ═ flannel.1
    explanation: >-
      node02 sends packets for the Pods on node01 through the same tunnel. When a connection fails, test the hops in
      order: the name, the cluster IP, a Pod on another node, and a Pod on the same node. The official page is "Virtual
      IPs and Service Proxies" on kubernetes.io.
expectations:
  rule: the rule that rewrites the destination of web, in `~/hops.txt`
  route: the route back to near, in `~/hops.txt`
  only: no other rules or routes in `~/hops.txt`
