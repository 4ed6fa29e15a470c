kind: tutorial
id: packet
order: 16
title: Follow a packet
summary: Trace a request from a Pod through its node's bridge, a tunnel, and the rule behind a cluster IP.
minutes: 10
kubernetes: current
profile: standard
skills: [pod-connectivity, services, endpoints]
drills: [dr-temp-pod-curl]
lab: gen-services/addresses
prepare:
  - kubectl apply -f pods.yaml
  - settle
steps:
  - id: pods
    title: Find the Pods
    text: >-
      This cluster has a client Pod, `near`, and two servers, `neighbor` and `far`. List the Pods with their addresses
      and nodes.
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
      The address belongs to a Pod, and not to one of your containers. `ps -ef` lists the processes of a host. Find
      those that hold the addresses on node01.
    solution: ssh node01 ps -ef | grep /pause
    output: ['\d /pause$']
    explanation: >-
      There is one `/pause` for each Pod on the node. It only sleeps, and holds the Pod's network namespace: its own
      interfaces, addresses and ports. The other containers join that namespace, so they share `localhost` and keep the
      address when they restart.
  - id: inside
    title: 'The Pod''s interface'
    text: >-
      `ip addr` shows network interfaces with their addresses. Run it in `near`.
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
    output: ['veth.* master cni0']
    diagram: |
      near ─ veth ─ cni0 ─ veth ─ neighbor
    explanation: >-
      Each line is the cable to one Pod. `master cni0` means that it is attached to the bridge `cni0`, a virtual switch.
      The network plugin, Flannel, sets this up for each new Pod.
  - id: bridge
    title: A Pod on the same node
    live: connection
    text: >-
      In this cluster, the names `neighbor` and `far` resolve directly to those Pods, which listen on port 5678. Send a
      request from `near` to `neighbor`.
    solution: kubectl exec near -- wget -qO- neighbor:5678
    output: [^Hello from node01]
    explanation: Both Pods are attached to the same bridge, so the packets never left node01.
  - id: route
    title: The routes of a node
    text: >-
      For any other address, the node selects a route. `ip route` lists the routes, each with its interface after `dev`.
    prediction:
      question: Which interface leads to the Pods on node02?
      choices:
        - text: cni0
          feedback: The bridge connects only the Pods of its own node.
        - text: eth0
          feedback: The network between the hosts has no routes for Pod addresses.
        - {text: Another one, output: '^10\.244\.2\.0/24 .*dev flannel\.1'}
    solution: ssh node01 ip route
    output: ['^10\.244\.2\.0/24 .*flannel']
    explanation: >-
      Flannel added a route for the range of each other node. `10.244.2.0/24`, the range of node02, goes to `flannel.1`.
      The node's own range goes to the bridge.
  - id: tunnel
    title: A Pod on another node
    live: connection
    text: Send a request from `near` to `far`, on port 5678.
    hints:
      - Repeat the request to `neighbor`, with `far` instead.
    solution: kubectl exec near -- wget -qO- far:5678
    output: [^Hello from node02]
    explanation: >-
      `flannel.1` is a VXLAN tunnel. It wraps each packet in a UDP packet to port 8472 of the other node, which unwraps
      it. If a firewall blocks that port, Pods reach only their own node's Pods.
  - id: service
    title: Through a Service
    live: connection
    text: >-
      The Service `web` has the cluster IP 10.96.0.90 and port 80, and selects `far`. Send a request from `near` to
      `web`.
    hints:
      - Use the same command with the name `web`. Port 80 is the default.
    solution: kubectl exec near -- wget -qO- web
    output: [^Hello from node02]
    explanation: >-
      There is one more hop, on the client's own node: the cluster IP was replaced with the address of `far`. From
      there, the packet took the same route as before.
  - id: rule
    title: The rule behind the address
    text: >-
      kube-proxy writes such rules into each node's kernel, and `iptables-save` prints them. `grep -v` leaves out lines
      that do not matter here.
    solution: ssh node01 sudo iptables-save | grep default/web | grep -v MASQ
    output: ['default/web.*DNAT']
    explanation: >-
      The rule in `KUBE-SERVICES` matches the cluster IP, `-p tcp` and `--dport 80`. It leads to the `DNAT` rule, which
      rewrites the destination to the Pod. The kernel does this, so no packet passes through kube-proxy itself.
  - id: ping
    title: Ping the Service
    live: connection
    text: >-
      `ping -c 1 -W 2 NAME` sends one ICMP packet, and waits 2 seconds for a reply. Ping `web` from `near`.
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
    title: 'Your turn: the way back'
    text: The replies of `far` need a route too. Print the route that carries them from its node toward `near`.
    challenge: true
    solution: ssh node02 ip route
    also:
      get: ssh node02 ip route get 10.244.1.4
    wrong:
      other-node: ssh node01 ip route
    output: ['^10\.244\.1\.\S+ via \S+ dev flannel']
    diagram: |
      near ─ veth ─ cni0           cni0 ─ veth ─ far
                     │              │
                 flannel.1 ═ UDP ═ flannel.1
    explanation: >-
      node02 sends the range of node01 into the same tunnel. When a connection fails, test the hops in order: the name,
      the cluster IP, a Pod on another node, and a Pod on the same node.
