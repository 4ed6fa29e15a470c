group: jsonpath
kubernetes: current
skills: [output-formats]
values:
  space: [coast, ridge, delta, harbor, meadow, canyon, tundra, lagoon, summit, valley, fjord, mesa]
  pod: [beacon, lantern, buoy, compass, anchor, sextant, rudder, mast, keel, signal, winch, galley]
  app: [arcade, lens, ledger, catalog, billing, gallery, tickets, mailer, parcel, search, wallet, forum]
  node: [node01, node02, controlplane]
drills:
  - id: dr-jsonpath-pod-ip
    title: one field
    par_seconds: 26
    goal: In namespace `__SPACE__`, write only the IP address of the Pod `__POD__` to `/opt/drill/out.txt`.
    tip: Find the path with `-o yaml` first. For a single named object, it does not start with `.items`.
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl run __POD__ -n __SPACE__ --image=nginx:1.29
      - settle
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: word
        with:
          pod: {resource: pods, namespace: __SPACE__, name: __POD__}
        conditions:
          - {that: value == pod.status.podIP, expect: the IP address of the Pod, found: value}
    solution:
      - kubectl get po __POD__ -n __SPACE__ -o jsonpath={.status.podIP} > /opt/drill/out.txt
    also:
      - ['kubectl get po __POD__ -n __SPACE__ -o wide --no-headers | awk ''{print $6}'' > /opt/drill/out.txt']
      - [kubectl get pod __POD__ -n __SPACE__ -o json | jq -r .status.podIP > /opt/drill/out.txt]
    wrong:
      - ['kubectl get po __POD__ -n __SPACE__ -o jsonpath={.status.hostIP} > /opt/drill/out.txt']
  - id: dr-jsonpath-node-port
    title: list index
    par_seconds: 29
    goal: In namespace `__SPACE__`, write only the node port of the Service `__APP__` to `/opt/drill/out.txt`.
    tip: '`[0]` selects the first entry of a list.'
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create service nodeport __APP__ -n __SPACE__ --tcp=80
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: word
        with:
          service: {resource: services, namespace: __SPACE__, name: __APP__}
        conditions:
          - {that: 'value == string(service.spec.ports[0].nodePort)', expect: the node port of the Service, found: value}
    solution:
      - kubectl get svc __APP__ -n __SPACE__ -o jsonpath={.spec.ports[0].nodePort} > /opt/drill/out.txt
    also:
      - ['kubectl get svc __APP__ -n __SPACE__ -o jsonpath=''{..nodePort}'' > /opt/drill/out.txt']
    wrong:
      - ['kubectl get svc __APP__ -n __SPACE__ -o jsonpath={.spec.ports[0].port} > /opt/drill/out.txt']
  - id: dr-jsonpath-containers
    title: wildcard [*]
    par_seconds: 31
    goal: In namespace `__SPACE__`, write the names of the containers in the Pod `__POD__`, without its init containers, to `/opt/drill/out.txt`.
    tip: '`[*]` selects all entries of a list. The results are separated by spaces.'
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: {name: __POD__}
        spec:
          initContainers: [{name: setup, image: 'busybox:1.37', command: [date]}]
          containers:
            - {name: web, image: 'nginx:1.29'}
            - {name: cache, image: 'redis:7'}
            - {name: log, image: 'busybox:1.36', command: [sleep, 1d]}
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl apply -n __SPACE__ -f pod.yaml
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: names
        conditions:
          - {that: 'value.sort() == ["cache", "log", "web"]', expect: the names of all regular containers, found: value}
    solution:
      - kubectl get po __POD__ -n __SPACE__ -o jsonpath={.spec.containers[*].name} > /opt/drill/out.txt
    also:
      - ['kubectl get po __POD__ -n __SPACE__ -o json | jq -r ''.spec.containers[].name'' > /opt/drill/out.txt']
    wrong:
      - ['kubectl get po __POD__ -n __SPACE__ -o jsonpath={.spec.containers[0].name} > /opt/drill/out.txt']
      - ['kubectl get po __POD__ -n __SPACE__ -o jsonpath={.spec..name} > /opt/drill/out.txt']
  - id: dr-jsonpath-filter
    title: filter by name
    par_seconds: 35
    goal: In namespace `__SPACE__`, write only the image of the container `__CONTAINER__` in the Pod `__POD__` to `/opt/drill/out.txt`.
    tip: In a filter, `@` is the current list entry. Put the expression in single quotes and the value in double quotes.
    values:
      target: [{container: cache, image: 'redis:7'}, {container: log, image: 'busybox:1.36'}]
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: {name: __POD__}
        spec:
          initContainers: [{name: setup, image: 'busybox:1.37', command: [date]}]
          containers:
            - {name: web, image: 'nginx:1.29'}
            - {name: cache, image: 'redis:7'}
            - {name: log, image: 'busybox:1.36', command: [sleep, 1d]}
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl apply -n __SPACE__ -f pod.yaml
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: word
        conditions:
          - {that: value == "__IMAGE__", expect: the image of the container __CONTAINER__, found: value}
    solution:
      - kubectl get po __POD__ -n __SPACE__ -o jsonpath='{.spec.containers[?(@.name=="__CONTAINER__")].image}' > /opt/drill/out.txt
    also:
      - ['kubectl get po __POD__ -n __SPACE__ -o json | jq -r ''.spec.containers[] | select(.name == "__CONTAINER__").image'' > /opt/drill/out.txt']
    wrong:
      - ['kubectl get po __POD__ -n __SPACE__ -o jsonpath={.spec.containers[0].image} > /opt/drill/out.txt']
  - id: dr-jsonpath-condition
    title: filter a condition
    par_seconds: 35
    goal: Write only the reason of the `__TYPE__` condition of the node `__NODE__` to `/opt/drill/out.txt`.
    tip: The order of the conditions is not guaranteed, so select one by its `type`, not by its index.
    values:
      type: [Ready, DiskPressure, MemoryPressure]
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: word
        with:
          node: {resource: nodes, name: __NODE__}
        conditions:
          - {that: 'node.status.conditions.exists(c, c.type == "__TYPE__" && c.reason == value)', expect: the reason of the __TYPE__ condition, found: value}
    solution:
      - kubectl get no __NODE__ -o jsonpath='{.status.conditions[?(@.type=="__TYPE__")].reason}' > /opt/drill/out.txt
    wrong:
      - ['kubectl get no __NODE__ -o jsonpath=''{.status.conditions[?(@.type=="__TYPE__")].status}'' > /opt/drill/out.txt']
  - id: dr-jsonpath-dotted-key
    title: escape a dot
    par_seconds: 35
    goal: In namespace `__SPACE__`, write only the value of the annotation `example.com/owner` of the Deployment `__APP__` to `/opt/drill/out.txt`.
    tip: A backslash escapes a dot that is part of a key.
    values:
      team: [optics, billing, search]
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create deployment __APP__ -n __SPACE__ --image=nginx:1.29
      - kubectl annotate deployment __APP__ -n __SPACE__ example.com/owner=__TEAM__
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: word
        conditions:
          - {that: value == "__TEAM__", expect: the value of the annotation, found: value}
    solution:
      - kubectl get deploy __APP__ -n __SPACE__ -o jsonpath='{.metadata.annotations.example\.com/owner}' > /opt/drill/out.txt
    also:
      - ['kubectl get deploy __APP__ -n __SPACE__ -o json | jq -r ''.metadata.annotations["example.com/owner"]'' > /opt/drill/out.txt']
    wrong:
      - ['kubectl get deploy __APP__ -n __SPACE__ -o jsonpath=''{.metadata.annotations.example.com/owner}'' > /opt/drill/out.txt']
  - id: dr-jsonpath-range
    title: range
    par_seconds: 39
    goal: For each Pod in namespace `__SPACE__`, write one line to `/opt/drill/out.txt` with its name, a space, and its node. Do not add a header.
    tip: Between `{range}` and `{end}`, paths start at the current item. `-o custom-columns` with `--no-headers` also works.
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create deployment __APP__ --image=nginx:1.29 -n __SPACE__ --replicas=3
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: lines
        with:
          pods: {resource: pods, namespace: __SPACE__}
        conditions:
          - {that: 'value.sort() == pods.map(p, p.metadata.name + " " + p.spec.nodeName).sort()', expect: 'one line per Pod, with its name and node', found: value}
    solution:
      - kubectl get po -n __SPACE__ -o jsonpath='{range .items[*]}{.metadata.name} {.spec.nodeName}{"\n"}{end}' > /opt/drill/out.txt
    also:
      - ['kubectl get po -n __SPACE__ -o custom-columns=A:.metadata.name,B:.spec.nodeName --no-headers > /opt/drill/out.txt']
      - ['kubectl get po -n __SPACE__ -o wide --no-headers | awk ''{print $1, $7}'' > /opt/drill/out.txt']
    wrong:
      - ['kubectl get po -n __SPACE__ -o jsonpath=''{.items[*].metadata.name} {.items[*].spec.nodeName}'' > /opt/drill/out.txt']
    exemptions:
      - {proof: test-pods, reason: The answer must include every current Pod. The drill ends as soon as the file is correct.}
  - id: dr-jsonpath-select-items
    title: filter a list
    par_seconds: 33
    goal: Write the names of the `__TYPE__` Services in namespace `__SPACE__` to `/opt/drill/out.txt`.
    tip: A filter on `.items` selects whole objects, and can use any of their fields.
    values:
      type: [NodePort, ClusterIP]
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create service nodeport front -n __SPACE__ --tcp=80
      - kubectl create service clusterip cache -n __SPACE__ --tcp=80
      - kubectl create service nodeport admin -n __SPACE__ --tcp=80
      - kubectl create service clusterip queue -n __SPACE__ --tcp=80
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: names
        with:
          services: {resource: services, namespace: __SPACE__}
        conditions:
          - {that: 'value.sort() == services.filter(s, s.spec.type == "__TYPE__").map(s, s.metadata.name).sort()', expect: the names of the __TYPE__ Services, found: 'services.filter(s, s.spec.type == "__TYPE__").map(s, s.metadata.name).filter(n, !(n in value)).map(n, "Service " + n + " is missing") + value.filter(n, !(n in services.filter(s, s.spec.type == "__TYPE__").map(s, s.metadata.name))).map(n, n + " does not belong") + value.filter(n, size(value.filter(m, m == n)) > 1).map(n, n + " is repeated")'}
    solution:
      - kubectl get svc -n __SPACE__ -o jsonpath='{.items[?(@.spec.type=="__TYPE__")].metadata.name}' > /opt/drill/out.txt
    also:
      - ['kubectl get svc -n __SPACE__ | awk ''/__TYPE__/ {print $1}'' > /opt/drill/out.txt']
    wrong:
      - [kubectl get svc -n __SPACE__ -o name > /opt/drill/out.txt]
  - id: dr-jsonpath-node-info
    title: all nodes
    par_seconds: 21
    goal: Write only the __WHAT__ of each node to `/opt/drill/out.txt`.
    tip: '`..` finds a field at any depth.'
    values:
      info: [{what: kubelet version, field: kubeletVersion}, {what: kernel version, field: kernelVersion}, {what: CPU architecture, field: architecture}]
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: names
        with:
          nodes: {resource: nodes}
        conditions:
          - {that: 'value == nodes.map(n, n.status.nodeInfo.__FIELD__)', expect: the __WHAT__ of every node, found: value}
    solution:
      - kubectl get no -o jsonpath={..__FIELD__} > /opt/drill/out.txt
    also:
      - ['kubectl get nodes -o jsonpath=''{.items[*].status.nodeInfo.__FIELD__}'' > /opt/drill/out.txt']
      - ['kubectl get nodes -o custom-columns=VALUE:.status.nodeInfo.__FIELD__ > /opt/drill/out.txt']
    wrong:
      - ['kubectl get no node01 -o jsonpath={..__FIELD__} > /opt/drill/out.txt']
  - id: dr-jsonpath-taints
    title: taint keys
    par_seconds: 26
    goal: Write only the keys of all taints of the node `__NODE__` to `/opt/drill/out.txt`.
    tip: Taints are in the node's `spec`, not in its `metadata` or `status`.
    prepare:
      - kubectl taint node __NODE__ __APP__=yes:PreferNoSchedule spot=true:PreferNoSchedule
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: names
        with:
          node: {resource: nodes, name: __NODE__}
        conditions:
          - {that: 'value.sort() == node.spec.taints.map(t, t.key.find("[^/]+$")).sort()', expect: the keys of all taints, found: value}
    solution:
      - kubectl get no __NODE__ -o jsonpath={.spec.taints[*].key} > /opt/drill/out.txt
    also:
      - ['kubectl get no __NODE__ -o json | jq -r ''.spec.taints[].key'' > /opt/drill/out.txt']
      - ['kubectl get no __NODE__ -o custom-columns=:.spec.taints[*].key --no-headers > /opt/drill/out.txt']
    wrong:
      - ['kubectl get no __NODE__ -o jsonpath={.spec.taints[0].key} > /opt/drill/out.txt']
  - id: dr-jsonpath-last-item
    title: last item
    par_seconds: 36
    goal: Write only the name of the newest ConfigMap in namespace `__SPACE__` to `/opt/drill/out.txt`.
    tip: Sorting happens before the output is formatted, and the index `-1` selects the last item.
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create configmap zones -n __SPACE__
      - sleep 5
      - kubectl create configmap __APP__ -n __SPACE__
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: names
        conditions:
          - {that: 'value == ["__APP__"]', expect: the name of the newest ConfigMap, found: value}
    solution:
      - kubectl get cm -n __SPACE__ --sort-by=.metadata.creationTimestamp -o jsonpath={.items[-1].metadata.name} > /opt/drill/out.txt
    also:
      - [kubectl get cm -n __SPACE__ --sort-by=.metadata.creationTimestamp -o name | tail -1 > /opt/drill/out.txt]
    wrong:
      - [kubectl get cm -n __SPACE__ -o name | tail -1 > /opt/drill/out.txt]
  - id: dr-jsonpath-kubeconfig
    skills: [output-formats, kubeconfig]
    title: config view
    par_seconds: 37
    goal: Write only the server URL of the cluster `__SPACE__` in the kubeconfig `~/team.conf` to `/opt/drill/out.txt`.
    tip: '`config view` supports `-o jsonpath`. Clusters, users and contexts are lists, so filter them by `name`.'
    files:
      team.conf: |
        apiVersion: v1
        kind: Config
        clusters:
          - {name: main, cluster: {server: "https://main.example.com:6443"}}
          - {name: __SPACE__, cluster: {server: "https://10.20.0.5:6443"}}
        users:
          - {name: dev, user: {token: example}}
        contexts:
          - {name: main, context: {cluster: main, user: dev}}
          - {name: __SPACE__, context: {cluster: __SPACE__, user: dev}}
        current-context: main
    given: [team.conf]
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: word
        conditions:
          - {that: 'value == "https://10.20.0.5:6443"', expect: the server URL of the cluster __SPACE__, found: value}
    solution:
      - kubectl config view --kubeconfig team.conf -o jsonpath='{.clusters[?(@.name=="__SPACE__")].cluster.server}' > /opt/drill/out.txt
    also:
      - ['yq ''.clusters[1].cluster.server'' team.conf > /opt/drill/out.txt']
    wrong:
      - ['kubectl config view -o jsonpath={..server} > /opt/drill/out.txt']
