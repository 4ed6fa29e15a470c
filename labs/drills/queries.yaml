group: queries
kubernetes: current
skills: [output-formats]
values:
  space: [coast, ridge, delta, harbor, meadow, canyon, tundra, lagoon, summit, valley, fjord, mesa]
  pod: [beacon, lantern, buoy, compass, anchor, sextant, rudder, mast, keel, signal, winch, galley]
  app: [dust, chaff, husk]
  file: [report, answer, result, output, summary, listing, notes, found, export, review, survey, audit]
  column: [{header: MEM, field: memory, noun: memory}, {header: CPU, field: cpu, noun: CPU}]
drills:
  - id: dr-sort-by-age
    title: get --sort-by (age)
    par_seconds: 28
    goal: Write the names of the Pods in namespace `__SPACE__` to `/opt/drill/age.txt`, oldest first.
    tip: '`--sort-by` takes the path of a field in one item, and sorts in ascending order. Pipe to `tac` to reverse it.'
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl run wheel -n __SPACE__ --image=nginx:1.29
      - sleep 5
      - kubectl run axle -n __SPACE__ --image=nginx:1.29
      - sleep 5
      - kubectl run stone -n __SPACE__ --image=nginx:1.29
    checks:
      - kind: file
        path: /opt/drill/age.txt
        as: names
        conditions:
          - {that: 'value == ["wheel", "axle", "stone"]', expect: 'all Pod names, oldest first', found: value}
    solution:
      - kubectl get po -n __SPACE__ --sort-by=.metadata.creationTimestamp -o name > /opt/drill/age.txt
    also:
      - ['kubectl get po -n __SPACE__ --sort-by=.metadata.creationTimestamp -o custom-columns=NAME:.metadata.name > /opt/drill/age.txt']
    wrong:
      - ['kubectl get pods -n __SPACE__ -o name > /opt/drill/age.txt']
  - id: dr-sort-restarts
    title: get --sort-by (restarts)
    par_seconds: 34
    goal: Write the names of the Pods in namespace `__SPACE__` to `/opt/drill/restarts.txt`, sorted by restart count, lowest first.
    tip: The restart count belongs to a container, so the path needs an index into `containerStatuses`.
    files:
      __SPACE__.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: {name: axle, namespace: __SPACE__}
        spec:
          containers: [{name: a, image: 'busybox:1.36', command: [sh, -c, 'sleep 5; exit 1']}]
        ---
        apiVersion: v1
        kind: Pod
        metadata: {name: stone, namespace: __SPACE__}
        spec:
          containers: [{name: a, image: 'nginx:1.29'}]
        ---
        apiVersion: v1
        kind: Pod
        metadata: {name: belt, namespace: __SPACE__}
        spec:
          containers: [{name: a, image: 'busybox:1.36', command: [sh, -c, 'sleep 100; exit 1']}]
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl apply -f __SPACE__.yaml
      - sleep 130
    checks:
      - kind: file
        path: /opt/drill/restarts.txt
        as: names
        with:
          pods: {resource: pods, namespace: __SPACE__}
        conditions:
          - {that: 'value == ["stone", "belt", "axle"]', expect: 'all Pod names, lowest restart count first', found: value}
    solution:
      - kubectl get po -n __SPACE__ --sort-by=.status.containerStatuses[0].restartCount -o name > /opt/drill/restarts.txt
    wrong:
      - ['kubectl get pods -n __SPACE__ -o name > /opt/drill/restarts.txt']
  - id: dr-jsonpath-images
    title: unique images
    par_seconds: 38
    goal: Write the container images used in namespace `__SPACE__` to `/opt/drill/images.txt`, one per line and without duplicates.
    tip: '`range` with `{"\n"}` prints one item per line, and `sort -u` removes the duplicates.'
    values:
      image: ['redis:7', 'httpd:2.4']
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create deployment wheel -n __SPACE__ --image=nginx:1.29 --replicas=3
      - kubectl create deployment axle -n __SPACE__ --image=__IMAGE__ --replicas=2
    checks:
      - kind: file
        path: /opt/drill/images.txt
        as: lines
        conditions:
          - {that: 'value.sort() == ["nginx:1.29", "__IMAGE__"].sort()', expect: 'each image exactly once, one per line', found: value}
    solution:
      - kubectl get po -n __SPACE__ -o jsonpath='{range .items[*].spec.containers[*]}{.image}{"\n"}{end}' | sort -u > /opt/drill/images.txt
    also:
      - ["kubectl get deploy -n __SPACE__ -o jsonpath='{..image}' | tr ' ' '\\n' > /opt/drill/images.txt"]
    wrong:
      - ['kubectl get pods -n __SPACE__ -o jsonpath=''{range .items[*].spec.containers[*]}{.image}{"\n"}{end}'' > /opt/drill/images.txt']
  - id: dr-node-internal-ips
    title: node addresses
    par_seconds: 33
    goal: Write only the internal IP addresses of all nodes to `/opt/drill/__FILE__.txt`.
    tip: '`[?(@.type=="InternalIP")]` selects list entries by a field. `k get no -o wide` also shows the addresses.'
    checks:
      - kind: file
        path: /opt/drill/__FILE__.txt
        as: names
        with:
          nodes: {resource: nodes}
        conditions:
          - {that: 'value.sort() == nodes.map(n, n.status.addresses.filter(a, a.type == "InternalIP")[0].address).sort()', expect: the internal IP addresses of all nodes, found: value}
    solution:
      - kubectl get no -o jsonpath='{.items[*].status.addresses[?(@.type=="InternalIP")].address}' > /opt/drill/__FILE__.txt
    also:
      - ["kubectl get nodes -o wide --no-headers | awk '{print $6}' > /opt/drill/__FILE__.txt"]
    wrong:
      - ['kubectl get nodes -o jsonpath=''{.items[*].status.addresses[*].address}'' > /opt/drill/__FILE__.txt']
  - id: dr-custom-columns
    title: get -o custom-columns
    par_seconds: 34
    goal: Write a table of all nodes to `/opt/drill/__FILE__.txt`, with the columns `NAME` (node name) and `__HEADER__` (__NOUN__ under `status.allocatable`).
    tip: Each column is `HEADER:PATH`. The path starts at the object, without `.items`.
    checks:
      - kind: file
        path: /opt/drill/__FILE__.txt
        as: lines
        with:
          nodes: {resource: nodes}
        conditions:
          - {that: 'size(value) > 0 && value[0] == "NAME __HEADER__"', expect: a header with the columns NAME and __HEADER__, found: 'value[0]'}
          - {that: 'nodes.all(n, (n.metadata.name + " " + n.status.allocatable.__FIELD__) in value) && size(value) == size(nodes) + 1', expect: 'one row per node, with its allocatable __NOUN__', found: value}
    solution:
      - kubectl get no -o custom-columns=NAME:.metadata.name,__HEADER__:.status.allocatable.__FIELD__ > /opt/drill/__FILE__.txt
    wrong:
      - ['kubectl get nodes -o custom-columns=NAME:.metadata.name,__HEADER__:.status.capacity.pods > /opt/drill/__FILE__.txt']
      - ['kubectl get nodes > /opt/drill/__FILE__.txt']
  - id: dr-label-selector
    skills: [inspect-resources]
    title: delete -l
    par_seconds: 20
    goal: In namespace `__SPACE__`, delete only the Pods that have the label `app=__APP__` but not `tier=keep`.
    tip: A comma means AND, and `!=` also matches Pods without that label. Test a selector with `get` before you delete.
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl run __APP__-1 -n __SPACE__ --image=nginx:1.29 --labels=app=__APP__
      - kubectl run __APP__-2 -n __SPACE__ --image=nginx:1.29 --labels=app=__APP__,tier=old
      - kubectl run __APP__-3 -n __SPACE__ --image=nginx:1.29 --labels=app=__APP__,tier=keep
      - kubectl run sack -n __SPACE__ --image=nginx:1.29 --labels=app=flour
    checks:
      - kind: object
        resource: pods
        namespace: __SPACE__
        conditions:
          - that: objects.all(p, has(p.metadata.deletionTimestamp) || !(p.metadata.name in ["__APP__-1", "__APP__-2"]))
            expect: no Pods that have app=__APP__ but not tier=keep
            found: objects.filter(p, !has(p.metadata.deletionTimestamp) && p.metadata.name in ["__APP__-1", "__APP__-2"]).map(p, "Pod " + p.metadata.name + " still exists")
          - that: '["__APP__-3", "sack"].all(n, objects.exists(p, p.metadata.name == n && !has(p.metadata.deletionTimestamp)))'
            expect: all other Pods kept
            found: '["__APP__-3", "sack"].filter(n, !objects.exists(p, p.metadata.name == n && !has(p.metadata.deletionTimestamp))).map(n, "Pod " + n + " was deleted")'
    solution:
      - kubectl delete po -n __SPACE__ -l 'app=__APP__,tier!=keep' --now
    also:
      - ["kubectl delete pod -n __SPACE__ -l 'app=__APP__,tier notin (keep)'"]
      - ["kubectl delete pod -n __SPACE__ -l 'app=__APP__,tier!=keep'"]
    wrong:
      - ['kubectl delete pod -n __SPACE__ -l app=__APP__ --now']
      - ["kubectl delete pod -n __SPACE__ -l 'tier!=keep' --now"]
      - ['kubectl delete pod -n __SPACE__ -l tier=old --now']
  - id: dr-field-selector
    skills: [inspect-resources]
    title: get --field-selector
    par_seconds: 27
    goal: Write the names of the Pods on `__NODE__`, in all namespaces, to `/opt/drill/on-node.txt`.
    tip: '`--field-selector` supports only a few fields. For Pods, the most useful are `spec.nodeName` and `status.phase`.'
    values:
      node: [node01, node02]
    prepare:
      - kubectl create deployment spread --image=nginx:1.29 --replicas=4
    checks:
      - kind: file
        path: /opt/drill/on-node.txt
        as: names
        with:
          pods: {resource: pods}
        conditions:
          - {that: 'value.sort() == pods.filter(p, nodeName(p) == "__NODE__").map(p, p.metadata.name).sort()', expect: the names of all Pods on __NODE__, found: 'pods.filter(p, nodeName(p) == "__NODE__").map(p, p.metadata.name).filter(n, !(n in value)).map(n, "Pod " + n + " is missing") + value.filter(n, !(n in pods.filter(p, nodeName(p) == "__NODE__").map(p, p.metadata.name))).map(n, n + " does not belong") + value.filter(n, size(value.filter(m, m == n)) > 1).map(n, n + " is repeated")'}
    solution:
      - kubectl get po -A --field-selector spec.nodeName=__NODE__ -o name > /opt/drill/on-node.txt
    wrong:
      - ['kubectl get pods --field-selector spec.nodeName=__NODE__ -o name > /opt/drill/on-node.txt']
    exemptions:
      - {proof: test-pods, reason: The answer must include every current Pod. The drill ends as soon as the file is correct.}
  - id: dr-events-warn
    skills: [inspect-resources]
    title: events --types
    par_seconds: 20
    goal: Save only the Warning events in namespace `__SPACE__` to `/opt/drill/warn.txt`.
    tip: '`k events` sorts by time, unlike `k get events`. `--for pod/NAME` limits it to one object.'
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl run wheel -n __SPACE__ --image=nginx:1.29999
      - kubectl run axle -n __SPACE__ --image=nginx:1.29
      - sleep 40
    checks:
      - kind: file
        path: /opt/drill/warn.txt
        as: text
        conditions:
          - {that: 'value.contains("Failed") && value.contains("Warning")', expect: 'the Warning events, with their type and reason', found: '"the file does not list them"'}
          - {that: '!value.contains("Normal") && !value.contains("Scheduled")', expect: only Warning events, found: '"Normal events as well"'}
    solution:
      - kubectl events -n __SPACE__ --types=Warning > /opt/drill/warn.txt
    also:
      - ['kubectl get events -n __SPACE__ --field-selector type=Warning --sort-by=.lastTimestamp > /opt/drill/warn.txt']
    wrong:
      - ['kubectl events -n __SPACE__ > /opt/drill/warn.txt']
  - id: dr-explain-field
    skills: [api-discovery]
    title: explain FIELD
    par_seconds: 27
    goal: Save the `kubectl explain` output for the `__FIELD__` field of a Pod's topology spread constraints to `/opt/drill/field.txt`.
    tip: Join the field names with dots. Lists need no index.
    values:
      field: [maxSkew, topologyKey]
    checks:
      - kind: file
        path: /opt/drill/field.txt
        as: text
        conditions:
          - {that: 'value.matches("(FIELD|RESOURCE): +__FIELD__ ")', expect: the documentation for the field __FIELD__, found: 'value.matches("(FIELD|RESOURCE):") ? value.find("(FIELD|RESOURCE): +[A-Za-z]+") : value.split("\n")[0]'}
    solution:
      - kubectl explain po.spec.topologySpreadConstraints.__FIELD__ > /opt/drill/field.txt
    wrong:
      - ['kubectl explain pod.spec.topologySpreadConstraints > /opt/drill/field.txt']
  - id: dr-api-resources
    skills: [api-discovery]
    title: api-resources
    par_seconds: 27
    goal: Write only the names of the namespaced API resources that support the `list` verb to `/opt/drill/__FILE__.txt`, one per line.
    tip: '`--namespaced=false` lists the cluster-scoped resources instead, and `--api-group` selects one group.'
    checks:
      - kind: file
        path: /opt/drill/__FILE__.txt
        as: lines
        conditions:
          - {that: '["pods", "configmaps", "deployments.apps", "jobs.batch", "roles.rbac.authorization.k8s.io"].all(r, r in value || r.find("^[a-z]+") in value)', expect: 'the names of all namespaced resources, one per line', found: '["pods", "configmaps", "deployments.apps", "jobs.batch", "roles.rbac.authorization.k8s.io"].filter(r, !(r in value || r.find("^[a-z]+") in value)).map(r, r + " is missing")'}
          - {that: 'value.all(r, !(r in ["nodes", "bindings", "localsubjectaccessreviews", "localsubjectaccessreviews.authorization.k8s.io", "persistentvolumes", "namespaces"]))', expect: no resources that are cluster-scoped or cannot be listed, found: 'value.filter(r, r in ["nodes", "bindings", "localsubjectaccessreviews", "localsubjectaccessreviews.authorization.k8s.io", "persistentvolumes", "namespaces"])'}
    solution:
      - kubectl api-resources --namespaced --verbs=list -o name > /opt/drill/__FILE__.txt
    wrong:
      - ['kubectl api-resources -o name > /opt/drill/__FILE__.txt']
      - ['kubectl api-resources --namespaced -o name > /opt/drill/__FILE__.txt']
  - id: dr-top-sort
    skills: [resource-usage]
    title: top --sort-by
    par_seconds: 33
    goal: Write the name of the Pod in namespace `kube-system` with the highest `__WHAT__` usage to `/opt/drill/top.txt`.
    tip: '`top --sort-by` takes `cpu` or `memory`, and puts the highest usage first. You can also read the name and `echo` it.'
    values:
      what: [memory, cpu]
    checks:
      - kind: file
        path: /opt/drill/top.txt
        as: word
        conditions:
          - {that: 'value == "kube-apiserver-controlplane"', expect: the name of the Pod with the highest usage, found: value}
    solution:
      - kubectl top po -n kube-system --sort-by=__WHAT__ --no-headers | head -1 | awk '{print $1}' > /opt/drill/top.txt
    also:
      - ['kubectl top pod -n kube-system --sort-by=__WHAT__', 'echo kube-apiserver-controlplane > /opt/drill/top.txt']
    wrong:
      - ['kubectl top pod -n kube-system --sort-by=memory | head -1 > /opt/drill/top.txt']
  - id: dr-logs-previous
    skills: [container-logs, pod-failures]
    title: logs --previous
    par_seconds: 26
    goal: In namespace `__SPACE__`, write the last __COUNT__ log lines of the previous instance of the container `app` in the Pod `__POD__` to `/opt/drill/prev.log`.
    tip: '`-p` is short for `--previous`. It shows the log from before the last restart, which usually explains a crash.'
    values:
      count: [3, 5]
    files:
      __POD__.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: {name: __POD__}
        spec:
          containers:
            - {name: side, image: 'nginx:1.29'}
            - name: app
              image: busybox:1.36
              command: [sh, -c, 'test -e /mark/run && echo first words && sleep 1d; touch /mark/run; for i in 1 2 3 4 5 6 7 8 9; do echo step $i; done; echo last words; exit 3']
              volumeMounts: [{name: mark, mountPath: /mark}]
          volumes: [{name: mark, emptyDir: {}}]
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl apply -n __SPACE__ -f __POD__.yaml
      - sleep 50
    checks:
      - kind: file
        path: /opt/drill/prev.log
        as: lines
        conditions:
          - {that: 'size(value) == __COUNT__ && value[size(value) - 1] == "last words"', expect: the last __COUNT__ lines from before the restart, found: value}
    solution:
      - kubectl logs __POD__ -n __SPACE__ -c app -p --tail=__COUNT__ > /opt/drill/prev.log
    wrong:
      - ['kubectl logs __POD__ -n __SPACE__ -c app -p > /opt/drill/prev.log']
      - ['kubectl logs __POD__ -n __SPACE__ -c app --tail=__COUNT__ > /opt/drill/prev.log']
      - ['kubectl logs __POD__ -n __SPACE__ -c side -p --tail=__COUNT__ > /opt/drill/prev.log']
