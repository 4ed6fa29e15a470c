group: services
kubernetes: current
skills: [services]
values:
  space: [coast, ridge, delta, harbor, meadow, canyon, tundra, lagoon, summit, valley, fjord, mesa]
  app: [arcade, lens, ledger, catalog, billing, gallery, tickets, mailer, parcel, search, wallet, forum]
  service: [night, outer, front, entry, public, inner, direct, lobby, portal, bridge, outlet, uplink]
  port: [9000, 7000, 5050, 3000, 4400, 6060, 8200, 9300, 7443, 5600, 8800, 3100]
  node_port: [30077, 31080, 32100, 30210, 30555, 31234, 31600, 32000, 30990, 31415, 32323, 30404]
  site: [shop.lab, blog.lab, wiki.lab, news.lab, docs.lab, mail.lab, chat.lab, maps.lab, jobs.lab, help.lab, play.lab, bank.lab]
drills:
  - id: dr-expose-clusterip
    title: expose
    par_seconds: 29
    goal: In namespace `__SPACE__`, expose the Deployment `__APP__` with a ClusterIP Service named `__APP__-svc`, on port __PORT__ with target port 80.
    tip: '`expose` copies the selector from the Deployment. `create svc` does not: it selects `app=SERVICE-NAME`.'
    values:
      port: [8080, 9090]
    prepare: &arcade
      - kubectl create namespace __SPACE__
      - kubectl create deployment __APP__ -n __SPACE__ --image=nginx:1.29 --replicas=2
      - settle
    checks:
      - kind: object
        resource: services
        namespace: __SPACE__
        name: __APP__-svc
        conditions:
          - {that: 'object.spec.ports.map(p, p.port) == [__PORT__] && object.spec.ports.map(p, p.targetPort) == [80]', expect: port __PORT__ with target port 80, found: 'object.spec.?ports.orValue([]).map(p, "port " + string(p.port) + " with target port " + string(p.targetPort))'}
          - {that: 'object.spec.type == "ClusterIP"', expect: type ClusterIP}
      - kind: probe
        tries:
          - {from: {namespace: __SPACE__, labels: {role: client}}, to: {host: __APP__-svc, port: __PORT__, path: /, status: 200}}
    solution:
      - kubectl expose deploy __APP__ -n __SPACE__ --name=__APP__-svc --port=__PORT__ --target-port=80
    wrong:
      - ['kubectl expose deploy __APP__ -n __SPACE__ --name=__APP__-svc --port=80 --target-port=__PORT__']
      - ['kubectl create service clusterip __APP__-svc -n __SPACE__ --tcp=__PORT__:80']
  - id: dr-expose-nodeport
    skills: [external-services]
    title: expose --type=NodePort
    par_seconds: 48
    goal: In namespace `__SPACE__`, expose port 80 of the Deployment `__APP__` with a NodePort Service named `__SERVICE__`, on node port __NODE_PORT__.
    tip: '`expose` has no flag for the node port, so patch it afterward. The patch identifies the entry by its `port`.'
    prepare: *arcade
    checks:
      - kind: object
        resource: services
        namespace: __SPACE__
        name: __SERVICE__
        conditions:
          - {that: 'object.spec.type == "NodePort" && object.spec.ports.exists(p, p.?nodePort.orValue(0) == __NODE_PORT__)', expect: a NodePort Service on node port __NODE_PORT__, found: '"a " + object.spec.type + " Service" + object.spec.?ports.orValue([]).filter(p, has(p.nodePort)).map(p, " on node port " + string(p.nodePort)).join(" and")'}
      - kind: probe
        tries:
          - {from: {namespace: __SPACE__, labels: {role: client}}, to: {nodes: true, port: __NODE_PORT__, path: /, status: 200}}
    solution:
      - kubectl expose deploy __APP__ -n __SPACE__ --name=__SERVICE__ --type=NodePort --port=80
      - 'kubectl patch svc __SERVICE__ -n __SPACE__ -p ''{"spec":{"ports":[{"port":80,"nodePort":__NODE_PORT__}]}}'''
    also:
      - ['kubectl create service nodeport __SERVICE__ -n __SPACE__ --tcp=80 --node-port=__NODE_PORT__', 'kubectl set selector svc __SERVICE__ -n __SPACE__ app=__APP__']
      - ['kubectl expose deploy __APP__ -n __SPACE__ --name=__SERVICE__ --type=NodePort --port=8080 --target-port=80', 'kubectl patch svc __SERVICE__ -n __SPACE__ --type=json -p ''[{"op":"replace","path":"/spec/ports/0/nodePort","value":__NODE_PORT__}]''']
    wrong:
      - ['kubectl create service nodeport __SERVICE__ -n __SPACE__ --tcp=80 --node-port=__NODE_PORT__']
  - id: dr-svc-type-change
    skills: [external-services]
    title: patch svc
    par_seconds: 25
    goal: In namespace `__SPACE__`, change the type of the Service `__APP__-svc` to `__TYPE__` without recreating it.
    tip: A ClusterIP Service can become a NodePort Service in place. It keeps its cluster IP and gets a node port.
    values:
      type: [LoadBalancer, NodePort]
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create deployment __APP__ -n __SPACE__ --image=nginx:1.29
      - kubectl expose deployment __APP__ -n __SPACE__ --name=__APP__-svc --port=8080 --target-port=80
    checks:
      - kind: object
        resource: services
        namespace: __SPACE__
        name: __APP__-svc
        conditions:
          - {that: 'object.spec.type == "__TYPE__"', expect: type __TYPE__}
      - {kind: unchanged, resource: services, namespace: __SPACE__, name: __APP__-svc, fields: [metadata.uid, spec.clusterIP]}
    solution:
      - 'kubectl patch svc __APP__-svc -n __SPACE__ -p ''{"spec":{"type":"__TYPE__"}}'''
    wrong:
      - ['kubectl delete svc __APP__-svc -n __SPACE__', 'kubectl expose deploy __APP__ -n __SPACE__ --name=__APP__-svc --port=8080 --target-port=80 --type=__TYPE__']
  - id: dr-headless
    skills: [endpoints]
    title: create svc --clusterip
    par_seconds: 26
    goal: In namespace `__SPACE__`, create a headless Service named `__APP__` on port __PORT__ for the Pods with the label `app=__APP__`.
    tip: 'A headless Service has `clusterIP: None`. The flag is `--clusterip` for `create svc`, but `--cluster-ip` for `expose`.'
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create deployment __APP__ -n __SPACE__ --image=nginx:1.29
    checks:
      - kind: object
        resource: services
        namespace: __SPACE__
        name: __APP__
        conditions:
          - {that: 'object.spec.clusterIP == "None"', expect: a headless Service, found: '"cluster IP " + object.spec.?clusterIP.orValue("not set")'}
          - {that: 'object.spec.?selector.orValue({}) == {"app": "__APP__"}', expect: the selector app=__APP__, found: 'object.spec.?selector.orValue({})'}
          - {that: 'object.spec.ports.map(p, p.port) == [__PORT__]', expect: port __PORT__}
    solution:
      - kubectl create svc clusterip __APP__ -n __SPACE__ --clusterip=None --tcp=__PORT__
    also:
      - ['kubectl expose deploy __APP__ -n __SPACE__ --port=__PORT__ --cluster-ip=None']
    wrong:
      - ['kubectl create service clusterip __APP__ -n __SPACE__ --tcp=__PORT__']
  - id: dr-externalname
    skills: [service-dns, services]
    title: create svc externalname
    par_seconds: 27
    goal: Create a Service named `__SERVICE__` in namespace `__SPACE__` that is a DNS alias for the external host `__HOST__`.
    tip: An ExternalName Service is only a CNAME record in the cluster's DNS. It has no endpoints and no cluster IP.
    values:
      host: [db.example.org, queue.example.net]
    prepare:
      - kubectl create namespace __SPACE__
    checks:
      - kind: object
        resource: services
        namespace: __SPACE__
        name: __SERVICE__
        conditions:
          - {that: 'object.spec.type == "ExternalName" && object.spec.externalName == "__HOST__"', expect: an ExternalName Service for __HOST__, found: 'object.spec.?externalName.orValue("a " + object.spec.type + " Service")'}
    solution:
      - kubectl create svc externalname __SERVICE__ -n __SPACE__ --external-name=__HOST__
    wrong:
      - ['kubectl create service externalname __SERVICE__ --external-name=__HOST__']
  - id: dr-ingress
    skills: [ingress]
    title: create ingress
    par_seconds: 31
    goal: In namespace `__SPACE__`, create an Ingress named `__SERVICE__` with the class `edge` that routes the host `__SITE__` and the path prefix `/__APP__` to the Service `__APP__` on port 80.
    tip: A rule is `HOST/PATH=SERVICE:PORT`. A trailing `*` sets the path type to `Prefix` instead of `Exact`.
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create service clusterip __APP__ -n __SPACE__ --tcp=80
    checks:
      - kind: object
        resource: ingresses.networking.k8s.io
        namespace: __SPACE__
        name: __SERVICE__
        conditions:
          - {that: 'object.spec.ingressClassName == "edge"', expect: IngressClass edge}
          - {that: 'object.spec.rules.exists(r, r.?host.orValue("") == "__SITE__")', expect: a rule for the host __SITE__, found: 'object.spec.?rules.orValue([]).map(r, r.?host.orValue("any host"))'}
          - {that: 'ingressPaths(object).exists(p, p.host == "__SITE__" && p.path.matches("^/__APP__/?$") && p.pathType == "Prefix" && p.backend == "__APP__:80")', expect: /__APP__ (Prefix) routed to __APP__:80, found: 'describeIngressRules(object)'}
    solution:
      - kubectl create ing __SERVICE__ -n __SPACE__ --class=edge --rule="__SITE__/__APP__*=__APP__:80"
    wrong:
      - ['kubectl create ingress __SERVICE__ -n __SPACE__ --class=edge --rule="__SITE__/__APP__=__APP__:80"']
      - ['kubectl create ingress __SERVICE__ -n __SPACE__ --class=edge --rule="__SITE__/*=__APP__:80" --rule="other.lab/__APP__*=__APP__:80"']
  - id: dr-endpoints-count
    skills: [endpoints]
    title: get endpointslices
    par_seconds: 56
    goal: In namespace `__SPACE__`, write the number of ready endpoints of the Service `__APP__-svc` to `/opt/drill/ep.txt`.
    tip: An EndpointSlice also lists Pods that are not ready, so test `conditions.ready`. The older Endpoints API is deprecated.
    values:
      good: [3, 4]
    files:
      late.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: {name: late, labels: {app: __APP__}}
        spec:
          readinessGates: [{conditionType: lab/open}]
          containers: [{name: web, image: 'nginx:1.29'}]
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create deployment __APP__ -n __SPACE__ --image=nginx:1.29 --replicas=__GOOD__
      - kubectl expose deployment __APP__ -n __SPACE__ --name=__APP__-svc --port=80
      - kubectl apply -n __SPACE__ -f late.yaml
      - kubectl run guest -n __SPACE__ --image=nginx:1.29 --labels=app=__APP__
      - settle
    checks:
      - kind: file
        path: /opt/drill/ep.txt
        as: word
        conditions:
          - {that: 'int(value) == __GOOD__ + 1', expect: the number of ready endpoints, found: value}
    solution:
      - "kubectl get endpointslices -n __SPACE__ -l kubernetes.io/service-name=__APP__-svc -o yaml | grep -c 'ready: true' > /opt/drill/ep.txt"
    also:
      - ['kubectl get endpointslices -n __SPACE__ -l kubernetes.io/service-name=__APP__-svc -o jsonpath=''{.items[*].endpoints[?(@.conditions.ready==true)].addresses[0]}'' | wc -w > /opt/drill/ep.txt']
      - ['kubectl get ep __APP__-svc -n __SPACE__ -o jsonpath=''{.subsets[*].addresses[*].ip}'' | wc -w > /opt/drill/ep.txt']
    wrong:
      - ['kubectl get deploy __APP__ -n __SPACE__ -o jsonpath={.status.readyReplicas} > /opt/drill/ep.txt']
      - ['kubectl get pods -n __SPACE__ -l app=__APP__ -o name | wc -l > /opt/drill/ep.txt']
  - id: dr-set-selector
    skills: [service-failures, services]
    title: set selector
    par_seconds: 20
    goal: In namespace `__SPACE__`, the Service `__SERVICE__` has no endpoints. Make it select the Pods of the Deployment `__APP__`.
    tip: Compare `k get svc -o wide` with `k get po --show-labels`. `set selector` replaces the whole selector.
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create deployment __APP__ -n __SPACE__ --image=nginx:1.29
      - kubectl create service clusterip __SERVICE__ -n __SPACE__ --tcp=80
    checks:
      - kind: object
        resource: services
        namespace: __SPACE__
        name: __SERVICE__
        conditions:
          - {that: 'object.spec.?selector.orValue({}) == {"app": "__APP__"}', expect: a selector that matches the Pods of __APP__, found: 'object.spec.?selector.orValue({})'}
    solution:
      - kubectl set selector svc __SERVICE__ -n __SPACE__ app=__APP__
    also:
      - ['kubectl patch svc __SERVICE__ -n __SPACE__ -p ''{"spec":{"selector":{"app":"__APP__"}}}''']
      - [kubectl delete svc __SERVICE__ -n __SPACE__, kubectl expose deploy __APP__ -n __SPACE__ --name=__SERVICE__ --port=80]
    wrong:
      - [kubectl label svc __SERVICE__ -n __SPACE__ app=__APP__ --overwrite]
  - id: dr-ingress-tls
    skills: [ingress]
    title: create ingress (TLS)
    par_seconds: 28
    goal: In namespace `__SPACE__`, create an Ingress named `__SERVICE__` that routes all paths of `__SITE__` to the Service `__APP__` on port 80, with the TLS Secret `cert`.
    tip: Append `,tls=SECRET` to the rule. The path `/*` matches all paths, and `/` matches only the root.
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create service clusterip __APP__ -n __SPACE__ --tcp=80
    checks:
      - kind: object
        resource: ingresses.networking.k8s.io
        namespace: __SPACE__
        name: __SERVICE__
        conditions:
          - {that: 'ingressPaths(object).exists(p, p.host == "__SITE__" && p.path == "/" && p.pathType == "Prefix" && p.backend == "__APP__:80")', expect: '__SITE__/ (Prefix) routed to __APP__:80', found: 'describeIngressRules(object)'}
          - {that: 'ingressTls(object).exists(t, t.secretName == "cert" && "__SITE__" in t.hosts)', expect: TLS for __SITE__ with the Secret cert, found: 'object.spec.?tls.orValue([])'}
    solution:
      - kubectl create ing __SERVICE__ -n __SPACE__ --rule="__SITE__/*=__APP__:80,tls=cert"
    wrong:
      - ['kubectl create ing __SERVICE__ -n __SPACE__ --rule="__SITE__/*=__APP__:80"']
      - ['kubectl create ing __SERVICE__ -n __SPACE__ --rule="__SITE__/=__APP__:80,tls=cert"']
