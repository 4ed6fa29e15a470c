kind: tutorial
id: services
order: 6
title: Services and DNS
summary: Give a group of Pods a stable address and a DNS name, and make it reachable from outside the cluster.
minutes: 15
kubernetes: current
skills: [services, endpoints, service-dns, external-services, pod-connectivity]
terms: [ClusterIP, EndpointSlice, kube-proxy, LoadBalancer, Network plugin, NodePort, Target port]
drills: [dr-expose-clusterip, dr-svc-type-change, dr-temp-pod-curl, dr-jsonpath-node-port, dr-nslookup]
lab: gen-services/expose-clusterip
test: [gen-services/expose-nodeport]
testChoices: [NodePort, node-port, port-name, metrics]
movedSteps: {slices: endpoints}
cleanup:
  - kubectl delete deployment,service menu takeout orders --ignore-not-found --wait=false
  - kubectl delete pod visitor --ignore-not-found --wait=false
steps:
  - id: addresses
    title: Every Pod has an IP address
    text: >-
      This tutorial started a Deployment named `menu`, a web server with 2 replicas, and a Pod named `visitor` to use as a
      client. Look at the IP addresses of the `menu` Pods.
    given: [tutorial/menu.yaml]
    prepare: [kubectl apply -f tutorial/menu.yaml]
    hints:
      - >-
        `-o wide` adds the column IP.
    solution: kubectl get pods -l app=menu -o wide
    output: ['^menu-.* \d+\.\d+\.\d+\.\d+ ']
    explanation: >-
      Each Pod has its own address in the IP column, and other Pods can connect to it from any node. However, a replacement
      Pod gets a new address, so a client cannot rely on these.
  - id: direct
    title: Connect to a Pod
    live: connection
    text: >-
      `wget -qO- URL` sends a request and prints the response. Run it in the Pod `visitor`, with the URL
      `http://ADDRESS:8080` and the address of one `menu` Pod.
    hints:
      - '`kubectl get pods -o wide` shows the address. Put the command after `kubectl exec visitor --`.'
    solution: |-
      address=$(kubectl get pods -l app=menu -o jsonpath='{.items[0].status.podIP}')
      kubectl exec visitor -- wget -qO- http://$address:8080
    output: ['^Soup of the day']
    explanation: >-
      The Pod responded. All Pods share one network, across nodes and namespaces. A network plugin, which is Flannel in
      this cluster, provides it. A bridge connects Pods on the same node, and a tunnel connects nodes.
  - id: expose
    title: Create a Service
    live: components
    text: >-
      A Service provides one stable address for a group of Pods. `--port` is the port that clients connect to, and
      `--target-port` is the port on which the containers listen. `--name` names the Service.
    solution: kubectl expose deployment menu --name=menu --port=80 --target-port=8080
    remove: kubectl delete service menu
    checks:
      - kind: object
        resource: services
        namespace: default
        name: menu
        conditions:
          - {that: 'object.spec.ports.exists(p, p.port == 80 && p.targetPort == 8080)', expect: service}
    explanation: >-
      `expose` created the Service, and copied the Deployment's label selector,
      `app=menu`. The Service is not linked to the Deployment. It sends traffic to any ready Pod in its namespace that
      has this label. Without `--name`, it gets the name of the Deployment. `--selector=KEY=VALUE` sets another selector.
  - id: clusterip
    title: Look at the Service
    text: Show the Service. `svc` is the short name of the type.
    hints:
      - Use `kubectl get` with the type and the name `menu`.
    solution: kubectl get svc menu
    output: ['^menu +ClusterIP ']
    explanation: >-
      The TYPE is `ClusterIP`, the default, which is reachable only from inside the cluster. The address under CLUSTER-IP
      stays the same when the Pods change. PORT(S) shows the port for clients.
  - id: endpoints
    title: Find the endpoints
    text: >-
      The Pods behind a Service are its endpoints. Kubernetes lists them in EndpointSlice objects. List those of `menu`,
      and then describe the Service.
    solution: |-
      kubectl get endpointslices -l kubernetes.io/service-name=menu
      kubectl describe svc menu
    output: ['^Endpoints: +[\d.]+:8080']
    explanation: >-
      Both commands show the two Pod addresses from the first step, with the target port 8080. Kubernetes updates this
      list as Pods come and go. When a Service does not work, check the line `Endpoints` first. Older guides use
      `kubectl get endpoints`, whose API is deprecated.
    diagram: |
      visitor ──> Service menu:80 ─┬─> Pod:8080
                  (app=menu)       └─> Pod:8080
  - id: connect
    title: Connect by name
    live: connection
    text: >-
      Clients do not need the Service's IP address, because its name works as a hostname. Send a request from `visitor`
      to the Service `menu` by name.
    hints:
      - Use `wget -qO-` as before. The URL is `http://menu`, because 80 is the default port.
    solution: kubectl exec visitor -- wget -qO- http://menu
    output: ['^Soup of the day']
    explanation: >-
      One of the two Pods responded. The component kube-proxy runs on every node, and maintains forwarding rules for all
      Services. The client connected to port 80 of the cluster IP, and these rules forwarded the connection to port 8080
      of an endpoint.
  - id: dns
    title: Look up the DNS name
    live: connection
    text: >-
      CoreDNS, the cluster's DNS server, has a record for every Service. The full name is
      `SERVICE.NAMESPACE.svc.cluster.local`. Look it up with `nslookup`.
    solution: kubectl exec visitor -- nslookup menu.default.svc.cluster.local
    output: ['^Name:\s+menu\.default\.svc\.cluster\.local']
    explanation: >-
      `Server` is the address of CoreDNS, and the last `Address` is the cluster IP of your Service. The short name `menu`
      works only for clients in the same namespace. From another namespace, use `menu.default` or the full name.
  - id: empty
    title: A Service without endpoints
    live: connection
    text: Scale the Deployment `menu` to 0 replicas, and send the request again.
    prediction:
      question: What will happen to the request?
      choices:
        - text: The name is not found
          feedback: The DNS name belongs to the Service, which still exists.
        - {text: It is refused, output: 'Connection refused'}
        - text: It times out
          feedback: kube-proxy adds a rule that rejects such connections at once.
    hints:
      - Use `kubectl scale`, and then repeat the `wget` command.
    solution: |-
      kubectl scale deployment menu --replicas=0
      kubectl exec visitor -- wget -qO- http://menu
    output: ['Connection refused']
    checks:
      - kind: object
        resource: deployments.apps
        namespace: default
        name: menu
        conditions:
          - {that: object.spec.replicas == 0, expect: empty}
    explanation: >-
      The name still resolves, as the IP address in the error shows, but the connection is refused because the Service has
      no endpoints. You get the same error if the selector does not match the Pods' labels, or if no Pod is ready.
  - id: restore
    title: New Pods, same Service
    live: connection
    text: Bring the Pods back, wait a few seconds, and send the request again.
    hints:
      - Scale `menu` back to 2 replicas, and repeat the `wget` command.
    solution: |-
      kubectl scale deployment menu --replicas=2
      kubectl exec visitor -- wget -qO- http://menu
    output: ['^Soup of the day']
    explanation: >-
      These are new Pods with new IP addresses, but the client used the same name as before. The Pods became endpoints as
      soon as they were ready, because they have the label `app=menu`.
  - id: temporary
    title: Test from a temporary Pod
    live: connection
    text: >-
      If there is no client Pod, start one. `-i` shows its output, `--restart=Never` runs the command once, and `--rm`
      deletes the Pod afterward.
    solution: kubectl run test --image=busybox --rm -i --restart=Never -- wget -qO- menu
    output: ['^Soup of the day', '"test" deleted']
    explanation: >-
      The Pod printed the response and was deleted. BusyBox is a small image with common tools such as `wget` and
      `nslookup`. Add `-n` to test from another namespace.
  - id: nodeport
    title: Open a port on the nodes
    text: >-
      A `NodePort` Service is also reachable from outside the cluster. `kubectl patch` changes the fields given with
      `-p`, in JSON (like YAML, with quotes).
    solution: |-
      kubectl patch svc menu -p '{"spec": {"type": "NodePort"}}'
      kubectl get svc menu
    output: ['^menu +NodePort ']
    explanation: >-
      PORT(S) now has a second number, between 30000 and 32767. This is the node port, and every node forwards it to the
      Service. Try `curl node01:PORT` with that number. The type `LoadBalancer` goes one step further, and requests an
      external IP address, usually from a cloud provider. `kubectl expose` sets the type with `--type`, and the field
      `nodePort` fixes the number.
  - id: ports
    title: Edit the ports
    text: >-
      The Pods behind the new Service `takeout` have the named ports `web` and `stats`. Edit the Service. Make it a
      `NodePort`, and give its port 80 `nodePort: 30317` and `targetPort: web`. Add the port 9100 for `stats`. With
      several ports, each needs a `name`.
    given: [tutorial/takeout.yaml]
    prepare: [kubectl apply -f tutorial/takeout.yaml]
    hints:
      - >-
        Run `kubectl edit svc takeout`. Add `name: http` to the first entry of `ports`, and a second entry: `- {name:
        stats, port: 9100, targetPort: stats}`.
    solution: kubectl edit svc takeout
    edit: |2-
         ports:
         - port: 80
      +    name: http
      +    nodePort: 30317
           protocol: TCP
      -    targetPort: 8080
      +    targetPort: web
      +  - {name: stats, port: 9100, targetPort: stats}
      @@
      -  type: ClusterIP
      +  type: NodePort
    also:
      number: >-
        kubectl patch svc takeout -p '{"spec": {"type": "NodePort", "ports": [{"port": 80, "name": "main", "nodePort": 30317,
        "targetPort": "web"}, {"port": 9100, "name": "metrics"}]}}'
    wrong:
      random-port: >-
        kubectl patch svc takeout -p '{"spec": {"type": "NodePort", "ports": [{"port": 80, "name": "http", "targetPort":
        "web"}, {"port": 9100, "name": "stats"}]}}'
    checks:
      - kind: object
        resource: services
        namespace: default
        name: takeout
        conditions:
          - {that: 'object.spec.ports.exists(p, p.port == 80 && p.?nodePort.orValue(0) == 30317)', expect: fixed}
          - {that: 'object.spec.ports.exists(p, p.port == 80 && string(p.targetPort) == "web")', expect: named}
          - {that: 'object.spec.ports.exists(p, p.port == 9100 && string(p.targetPort) in ["stats", "9100"])', expect: second}
    explanation: >-
      Try `curl node01:30317`. A named `targetPort` refers to the `name` of an entry in a container's `ports`, so the
      Service still works if that number changes. `kubectl get deployment takeout -o yaml` shows these names. The `name`
      of a Service's port is independent of them.
  - id: challenge
    title: 'Your turn: expose an application'
    text: >-
      The Pods of the new Deployment `orders` listen on port 5678. Make them reachable inside the cluster at
      `http://orders`, on port 80, and from outside on a node port.
    given: [tutorial/orders.yaml]
    prepare: [kubectl apply -f tutorial/orders.yaml]
    challenge: true
    solution: kubectl expose deployment orders --port=80 --target-port=5678 --type=NodePort
    remove: kubectl delete service orders
    also:
      create-service: kubectl create service nodeport orders --tcp=80:5678
    wrong:
      cluster-ip: |-
        kubectl expose deployment orders --port=80 --target-port=5678
      no-target-port: |-
        kubectl expose deployment orders --port=80 --type=NodePort
      no-port-80: |-
        kubectl expose deployment orders --port=5678 --type=NodePort
    eventually: [ready]
    checks:
      - kind: object
        resource: services
        namespace: default
        name: orders
        conditions:
          - {that: 'object.spec.ports.exists(p, p.port == 80)', expect: orders}
          - {that: 'object.spec.ports.exists(p, p.port == 80 && p.targetPort == 5678 && p.protocol == "TCP")', expect: target}
          - {that: 'object.spec.selector.app == "orders" && size(object.spec.selector) == 1', expect: selector}
          - {that: 'object.spec.ports.exists(p, p.port == 80 && has(p.nodePort))', expect: outside}
      - kind: object
        resource: deployments.apps
        namespace: default
        name: orders
        conditions:
          - {that: 'replicas(object).ready > 0', expect: ready}
    explanation: >-
      Test it with `kubectl exec visitor -- wget -qO- http://orders`. A Service works when three things are correct: its
      selector matches the Pods' labels, its target port is the port of the application, and the Pods are ready. The
      official page is "Service" on kubernetes.io.
expectations:
  service: Service menu with port 80 and target port 8080
  empty: Deployment menu with 0 replicas
  orders: Service orders with port 80
  target: port 80 forwards to the port of the Pods
  selector: a selector that matches the orders Pods
  outside: a node port for Service orders
  ready: a ready Pod (this takes a few seconds)
  fixed: port 80 of Service takeout has the node port 30317
  named: port 80 has the target port web
  second: a second port, 9100, that forwards to stats
