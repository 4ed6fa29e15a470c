group: deployments
kubernetes: current
skills: [deployments]
values:
  space: [coast, ridge, delta, harbor, meadow, canyon, tundra, lagoon, summit, valley, fjord, mesa]
  app: [arcade, lens, ledger, catalog, billing, gallery, tickets, mailer, parcel, search, wallet, forum]
  name: [optics, tuner, relay, courier, scanner, indexer, monitor, planner, auditor, builder, sampler, loader]
drills:
  - id: dr-create-deploy
    title: create deploy
    par_seconds: 23
    goal: Create a Deployment named `__APP__` with the image `nginx:1.29` and __COUNT__ replicas.
    tip: '`create deploy` takes `--replicas`, and `--port` for a container port, so you need no manifest. It labels the Pods `app=NAME`.'
    values:
      count: [4, 3, 5]
    checks:
      - kind: converge
        resource: deployments.apps
        namespace: default
        name: __APP__
        conditions:
          - {that: 'object.spec.replicas == __COUNT__', expect: __COUNT__ replicas}
          - {that: 'object.spec.template.spec.containers.map(c, shortImage(c.image)) == ["nginx:1.29"]', expect: the image nginx:1.29}
          - {that: 'replicas(object).available == __COUNT__', expect: __COUNT__ available replicas, found: 'replicas(object).available'}
    solution:
      - kubectl create deploy __APP__ --image=nginx:1.29 --replicas=__COUNT__
    also:
      - ['kubectl create deployment __APP__ --image=nginx:1.29', 'kubectl scale deployment __APP__ --replicas=__COUNT__']
    wrong:
      - ['kubectl run __APP__ --image=nginx:1.29']
      - ['kubectl create deployment __APP__ --image=nginx:1.29']
  - id: dr-scale
    title: scale
    par_seconds: 17
    goal: Scale the Deployment `__APP__` in namespace `__SPACE__` to __COUNT__ replicas.
    tip: Another namespace can have a Deployment with the same name, so type `-n` whenever the task names a namespace.
    values:
      count: [7, 5, 6]
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create deployment __APP__ -n __SPACE__ --image=nginx:1.29 --replicas=2
      - kubectl create deployment __APP__ --image=nginx:1.29
    checks:
      - kind: object
        resource: deployments.apps
        namespace: __SPACE__
        name: __APP__
        conditions:
          - {that: 'object.spec.replicas == __COUNT__', expect: __COUNT__ replicas}
    solution:
      - kubectl scale deploy __APP__ -n __SPACE__ --replicas=__COUNT__
    also:
      - ['kubectl patch deploy __APP__ -n __SPACE__ -p ''{"spec":{"replicas":__COUNT__}}''']
    wrong:
      - ['kubectl scale deploy __APP__ --replicas=__COUNT__']
  - id: dr-scale-statefulset
    skills: [daemonsets-statefulsets]
    title: scale sts
    par_seconds: 20
    goal: In namespace `__SPACE__`, scale down the workload that manages the Pods `__APP__-0` and `__APP__-1`, so that only `__APP__-0` keeps running.
    tip: Pod names that end in `-0` and `-1` indicate a StatefulSet. Scaling down removes the highest ordinal first.
    files:
      __APP__.yaml: |
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: __APP__}
        spec:
          serviceName: __APP__
          replicas: 2
          selector: {matchLabels: {app: __APP__}}
          template:
            metadata: {labels: {app: __APP__}}
            spec:
              containers: [{name: __APP__, image: 'nginx:1.29'}]
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl apply -n __SPACE__ -f __APP__.yaml
      - settle
    checks:
      - kind: converge
        resource: statefulsets.apps
        namespace: __SPACE__
        name: __APP__
        conditions:
          - {that: 'object.spec.replicas == 1', expect: 1 desired replica}
          - {that: 'object.status.replicas == 1', expect: 1 Pod}
      - {kind: unchanged, resource: pods, namespace: __SPACE__, name: __APP__-0, fields: [metadata.uid]}
    solution:
      - kubectl scale sts __APP__ -n __SPACE__ --replicas=1
    wrong:
      - ['kubectl delete pod __APP__-1 -n __SPACE__']
      - ['kubectl delete sts __APP__ -n __SPACE__']
  - id: dr-set-image
    skills: [rollouts, deployments]
    title: set image
    par_seconds: 22
    goal: In namespace `__SPACE__`, update the container `app` in the Deployment `__APP__` to the image `nginx:1.29`. Do not change the container `log`.
    tip: The argument is `CONTAINER=IMAGE`. `k get deploy -o wide` shows the container names.
    files: &lens
      __APP__.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: __APP__, labels: {legacy: "yes"}}
        spec:
          replicas: 2
          selector: {matchLabels: {app: __APP__}}
          template:
            metadata: {labels: {app: __APP__}}
            spec:
              containers:
                - {name: app, image: 'nginx:1.27'}
                - {name: log, image: 'busybox:1.36', command: [sleep, 1d]}
    prepare: &withLens
      - kubectl create namespace __SPACE__
      - kubectl apply -n __SPACE__ -f __APP__.yaml
      - settle
    checks:
      - kind: converge
        resource: deployments.apps
        namespace: __SPACE__
        name: __APP__
        conditions:
          - {that: 'object.spec.template.spec.containers.map(c, shortImage(c.image)) == ["nginx:1.29", "busybox:1.36"]', expect: nginx:1.29 for app and busybox:1.36 for log}
          - {that: 'rolloutComplete(object, 2)', expect: 2 updated and available replicas, found: 'describeRollout(object)'}
      - kind: unchanged
        objects:
          - {resource: deployments.apps, namespace: __SPACE__, name: __APP__, allowRecreate: true, fields: [spec.template.spec.containers.1]}
    solution:
      - kubectl set image deploy __APP__ -n __SPACE__ app=nginx:1.29
    also:
      - ['kubectl patch deploy __APP__ -n __SPACE__ -p ''{"spec":{"template":{"spec":{"containers":[{"name":"app","image":"nginx:1.29"}]}}}}''']
    wrong:
      - ['kubectl set image deploy __APP__ -n __SPACE__ "*=nginx:1.29"']
  - id: dr-set-env-from-cm
    skills: [configmaps, deployments]
    title: set env --from
    par_seconds: 24
    goal: In namespace `__SPACE__`, expose all keys of the ConfigMap `__NAME__` as environment variables in the container `app` of the Deployment `__APP__`.
    tip: '`--from` adds a reference for each key, so new Pods get the current values. It also takes `secret/NAME`.'
    files: *lens
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create configmap __NAME__ -n __SPACE__ --from-literal=LEVEL=9 --from-literal=TONE=warm
      - kubectl apply -n __SPACE__ -f __APP__.yaml
      - settle
    checks:
      - kind: object
        resource: deployments.apps
        namespace: __SPACE__
        name: __APP__
        conditions:
          - that: >-
              ["LEVEL", "TONE"].all(key, object.spec.template.spec.containers.exists(c, c.name == "app" &&
              (env(c).exists(e, e.name == key && e.configMap == "__NAME__" && e.key == key) || envFrom(c).exists(f,
              f.configMap == "__NAME__" && f.prefix == ""))))
            expect: LEVEL and TONE set from ConfigMap __NAME__
            found: 'env(container(object, "app")).map(e, e.name + (has(e.valueFrom) ? " from a reference" : " as a literal value"))'
          - that: object.spec.template.spec.containers.all(c, c.name == "app" || size(env(c)) + size(envFrom(c)) == 0)
            expect: no variables in the container log
            found: 'env(container(object, "log")).map(e, e.name) + envFrom(container(object, "log")).map(f, "all keys of " + f.configMap)'
    solution:
      - kubectl set env deploy __APP__ -n __SPACE__ -c app --from=cm/__NAME__
    also:
      - ['kubectl patch deploy __APP__ -n __SPACE__ -p ''{"spec":{"template":{"spec":{"containers":[{"name":"app","envFrom":[{"configMapRef":{"name":"__NAME__"}}]}]}}}}''']
    wrong:
      - ['kubectl set env deploy __APP__ -n __SPACE__ LEVEL=9 TONE=warm']
      - ['kubectl set env deploy __APP__ -n __SPACE__ --from=cm/__NAME__']
  - id: dr-set-resources
    skills: [resources, deployments]
    title: set resources
    par_seconds: 38
    goal: In the Deployment `__APP__` in namespace `__SPACE__`, give only the container `app` requests of `__CPU__m` CPU and `64Mi` memory, and limits of `200m` CPU and `128Mi` memory.
    tip: Without `-c`, `set resources` changes every container of the Pod template.
    values:
      cpu: [100, 50]
    files: *lens
    prepare: *withLens
    checks:
      - kind: object
        resource: deployments.apps
        namespace: __SPACE__
        name: __APP__
        conditions:
          - {that: 'object.spec.template.spec.containers.exists(c, c.name == "app" && quantity(c.resources.requests.cpu) == quantity("__CPU__m") && quantity(c.resources.requests.memory) == quantity("64Mi"))', expect: requests of __CPU__m CPU and 64Mi memory for app, found: 'object.spec.template.spec.containers.filter(c, c.name == "app").map(c, describeResources(c))'}
          - {that: 'object.spec.template.spec.containers.exists(c, c.name == "app" && quantity(c.resources.limits.cpu) == quantity("200m") && quantity(c.resources.limits.memory) == quantity("128Mi"))', expect: limits of 200m CPU and 128Mi memory for app, found: 'object.spec.template.spec.containers.filter(c, c.name == "app").map(c, describeResources(c))'}
          - {that: 'object.spec.template.spec.containers.all(c, c.name == "app" || size(c.?resources.orValue({})) == 0)', expect: no requests or limits for log, found: '"container log has resources set"'}
    solution:
      - kubectl set resources deploy __APP__ -n __SPACE__ -c app --requests=cpu=__CPU__m,memory=64Mi --limits=cpu=200m,memory=128Mi
    wrong:
      - ['kubectl set resources deploy __APP__ -n __SPACE__ --requests=cpu=__CPU__m,memory=64Mi --limits=cpu=200m,memory=128Mi']
  - id: dr-set-serviceaccount
    skills: [service-accounts]
    title: set sa
    par_seconds: 25
    goal: In namespace `__SPACE__`, create a ServiceAccount named `__NAME__`, and configure the Deployment `__APP__` to use it.
    tip: '`set sa` does not check that the ServiceAccount exists. If it is missing, the ReplicaSet cannot create Pods.'
    files: *lens
    prepare: *withLens
    checks:
      - kind: converge
        resource: pods
        namespace: __SPACE__
        selector: app=__APP__
        with:
          account: {resource: serviceaccounts, namespace: __SPACE__, name: __NAME__}
        conditions:
          - {that: 'account != null', expect: ServiceAccount __NAME__, found: '"the ServiceAccount does not exist"'}
          - {that: 'size(objects) == 2 && objects.all(p, p.spec.serviceAccountName == "__NAME__" && p.status.phase == "Running")', expect: 2 running Pods that use ServiceAccount __NAME__, found: 'objects.map(p, "Pod " + p.metadata.name + " is " + p.status.phase + " as " + p.spec.serviceAccountName)'}
    solution:
      - kubectl create sa __NAME__ -n __SPACE__
      - kubectl set sa deploy __APP__ -n __SPACE__ __NAME__
    wrong:
      - ['kubectl set serviceaccount deploy/__APP__ __NAME__ -n __SPACE__']
  - id: dr-set-env
    title: set env
    par_seconds: 21
    goal: In the Deployment `__APP__` in namespace `__SPACE__`, set the environment variable `WORKERS=__COUNT__` and remove the variable `DEBUG`.
    tip: A trailing `-` removes a variable, as it does for labels, annotations and taints. `DEBUG=` only makes it empty.
    values:
      count: [4, 8, 16, 6, 12, 24]
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create deployment __APP__ -n __SPACE__ --image=nginx:1.29
      - kubectl set env deployment/__APP__ DEBUG=1 -n __SPACE__
    checks:
      - kind: object
        resource: deployments.apps
        namespace: __SPACE__
        name: __APP__
        conditions:
          - {that: 'env(object.spec.template.spec.containers[0]).map(e, e.name + "=" + e.value) == ["WORKERS=__COUNT__"]', expect: only WORKERS=__COUNT__}
    solution:
      - kubectl set env deploy __APP__ -n __SPACE__ WORKERS=__COUNT__ DEBUG-
    also:
      - [kubectl set env deployment/__APP__ -n __SPACE__ -e WORKERS=__COUNT__, kubectl set env deployment/__APP__ DEBUG- -n __SPACE__]
    wrong:
      - [kubectl set env deploy __APP__ -n __SPACE__ WORKERS=__COUNT__ DEBUG=]
