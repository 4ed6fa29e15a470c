group: scheduling
kubernetes: current
skills: [pod-placement]
values:
  space: [coast, ridge, delta, harbor, meadow, canyon, tundra, lagoon, summit, valley, fjord, mesa]
  pod: [beacon, lantern, buoy, compass, anchor, sextant, rudder, mast, keel, signal, winch, galley]
  app: [arcade, lens, ledger, catalog, billing, gallery, tickets, mailer, parcel, search, wallet, forum]
  node: [node01, node02]
  key: [crew, shift, team, pool, duty, stage, tenant, usage, owner, batch, lane, squad]
  name: [urgent, calm, steady, vital, routine, express, modest, prime, standby, brisk, normal, premium]
  disk: [ssd, nvme, flash]
  minimum: [2, 3]
drills:
  - id: dr-label-node
    title: label --overwrite
    par_seconds: 15
    goal: Label the node `__NODE__` with `disk=__DISK__`.
    tip: Changing the value of an existing label requires `--overwrite`.
    prepare:
      - kubectl label node node01 node02 disk=hdd
    checks:
      - kind: object
        resource: nodes
        name: __NODE__
        conditions:
          - {that: 'object.metadata.labels.disk == "__DISK__"', expect: the label disk=__DISK__, found: 'has(object.metadata.labels.disk) ? "disk=" + object.metadata.labels.disk : "no label disk"'}
    solution:
      - kubectl label no __NODE__ disk=__DISK__ --overwrite
    wrong:
      - ['kubectl annotate node __NODE__ disk=__DISK__']
      - ['kubectl label node __NODE__ disk=__DISK__']
  - id: dr-taint-node
    skills: [taints]
    title: taint
    par_seconds: 20
    goal: Taint the node `__NODE__` with `__KEY__=night`, so that new Pods without a toleration cannot be scheduled there. Do not evict running Pods.
    tip: '`NoSchedule` affects only new Pods. `NoExecute` also evicts running Pods, and `PreferNoSchedule` is only a preference.'
    checks:
      - kind: object
        resource: nodes
        name: __NODE__
        conditions:
          - {that: 'taints(object).exists(t, t.key == "__KEY__" && t.value == "night" && t.effect == "NoSchedule")', expect: the taint __KEY__=night:NoSchedule, found: 'describeTaints(object)'}
          - {that: 'taints(object).all(t, t.effect != "NoExecute")', expect: no taint that evicts Pods, found: '"a NoExecute taint"'}
    solution:
      - kubectl taint no __NODE__ __KEY__=night:NoSchedule
    wrong:
      - ['kubectl taint node __NODE__ __KEY__=night:NoExecute']
      - ['kubectl taint node __NODE__ __KEY__=night:PreferNoSchedule']
  - id: dr-untaint-node
    skills: [taints]
    title: taint KEY-
    par_seconds: 12
    goal: Remove only the taint `__KEY__` from the node `__NODE__`.
    tip: '`KEY-` removes every taint with that key. `KEY:EFFECT-` removes only the one with that effect.'
    prepare:
      - kubectl taint node __NODE__ __KEY__=night:NoSchedule line=a:PreferNoSchedule
    checks:
      - kind: object
        resource: nodes
        name: __NODE__
        conditions:
          - {that: 'taints(object).map(t, t.key) == ["line"]', expect: only the taint with the key line, found: 'taints(object).map(t, t.key)'}
    solution:
      - kubectl taint no __NODE__ __KEY__-
    also:
      - ['kubectl taint node __NODE__ __KEY__=night:NoSchedule-']
    wrong:
      - ['kubectl taint node __NODE__ __KEY__- line-']
  - id: dr-cordon-drain
    skills: [node-maintenance]
    title: drain
    par_seconds: 21
    goal: Drain the node `__NODE__`. Ignore DaemonSet Pods, and allow `emptyDir` data to be deleted.
    tip: '`drain` cordons the node first. If it refuses to evict Pods, its error names the flags that you need.'
    files:
      work.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: work}
        spec:
          replicas: 4
          selector: {matchLabels: {app: work}}
          template:
            metadata: {labels: {app: work}}
            spec:
              volumes: [{name: scratch, emptyDir: {}}]
              containers: [{name: work, image: 'nginx:1.29', volumeMounts: [{name: scratch, mountPath: /scratch}]}]
    prepare:
      - kubectl apply -f work.yaml
      - settle
    checks:
      - kind: object
        resource: nodes
        name: __NODE__
        conditions:
          - {that: 'isCordoned(object)', expect: a cordoned node, found: '"__NODE__ is schedulable"'}
      - kind: absent
        resource: pods
        goal: true
        where: object.spec.?nodeName.orValue("") == "__NODE__" && !object.metadata.?ownerReferences.orValue([]).exists(o, o.kind == "DaemonSet")
        expect: only DaemonSet Pods on __NODE__
    solution:
      - kubectl drain __NODE__ --ignore-daemonsets --delete-emptydir-data
    wrong:
      - ['kubectl cordon __NODE__']
      - ['kubectl cordon __NODE__', 'kubectl delete pods --all --now']
  - id: dr-uncordon
    skills: [node-maintenance]
    title: uncordon
    par_seconds: 9
    goal: Mark the node `__NODE__` as schedulable again.
    tip: A drained node stays cordoned until you uncordon it. Evicted Pods do not move back.
    prepare:
      - kubectl cordon __NODE__
    checks:
      - kind: object
        resource: nodes
        name: __NODE__
        conditions:
          - {that: '!isCordoned(object)', expect: a schedulable node, found: '"__NODE__ is cordoned (spec.unschedulable is true)"'}
    solution:
      - kubectl uncordon __NODE__
    wrong:
      - ['kubectl cordon __NODE__']
  - id: dr-manual-schedule
    title: nodeName
    par_seconds: 38
    goal: In namespace `__SPACE__`, run the Pending Pod `__POD__` on `__NODE__`, with the same name and image. Its manifest, `~/__POD__.yaml`, names a scheduler that does not exist.
    tip: '`nodeName` bypasses the scheduler. You cannot add it to an existing Pod, so recreate the Pod with `replace --force`.'
    files:
      __POD__.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: {name: __POD__}
        spec:
          schedulerName: moon
          containers: [{name: __POD__, image: 'nginx:1.29'}]
    given: [__POD__.yaml]
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl apply -n __SPACE__ -f __POD__.yaml
    checks:
      - kind: converge
        resource: pods
        namespace: __SPACE__
        name: __POD__
        conditions:
          - {that: 'object.spec.nodeName == "__NODE__"', expect: Pod __POD__ on __NODE__, found: 'object.spec.?nodeName.orValue("the Pod is not scheduled")'}
          - {that: 'shortImage(object.spec.containers[0].image) == "nginx:1.29" && object.status.phase == "Running"', expect: a running Pod with the image nginx:1.29, found: 'object.status.phase + " with the image " + object.spec.containers[0].image'}
    solution:
      - vim __POD__.yaml
      - kubectl replace -n __SPACE__ --force -f __POD__.yaml
    edited:
      __POD__.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: {name: __POD__}
        spec:
          nodeName: __NODE__
          containers: [{name: __POD__, image: 'nginx:1.29'}]
    also:
      - ['kubectl delete pod __POD__ -n __SPACE__ --now', 'kubectl run __POD__ -n __SPACE__ --image=nginx:1.29 --overrides=''{"spec":{"nodeName":"__NODE__"}}''']
    wrong:
      - ['kubectl label node __NODE__ pod=__POD__']
  - id: dr-priorityclass
    title: create priorityclass
    par_seconds: 16
    goal: Create a PriorityClass named `__NAME__` with the value __VALUE__. Do not make it the global default.
    tip: A higher value means a higher priority. The maximum for your own PriorityClasses is 1000000000.
    values:
      value: [70000, 81000, 1500, 25000, 4200, 900000, 12500, 360, 55000, 7800, 64000, 310000]
    checks:
      - kind: object
        resource: priorityclasses.scheduling.k8s.io
        name: __NAME__
        conditions:
          - {that: 'object.value == __VALUE__', expect: the value __VALUE__}
          - {that: '!object.?globalDefault.orValue(false)', expect: a PriorityClass that is not the global default, found: '"globalDefault: true"'}
    solution:
      - kubectl create pc __NAME__ --value=__VALUE__
    wrong:
      - ['kubectl create priorityclass __NAME__ --value=__VALUE__ --global-default']
  - id: dr-quota
    skills: [resources]
    title: create quota
    par_seconds: 30
    goal: Create a ResourceQuota named `__NAME__` that limits namespace `__SPACE__` to __PODS__ Pods and to total requests of 2 CPUs and `4Gi` memory.
    tip: '`--hard` takes a comma-separated list. In a quota, `cpu` and `memory` mean the same as `requests.cpu` and `requests.memory`.'
    values:
      pods: [10, 12]
    prepare:
      - kubectl create namespace __SPACE__
    checks:
      - kind: object
        resource: resourcequotas
        namespace: __SPACE__
        name: __NAME__
        conditions:
          - {that: 'quantity(object.spec.hard[?"pods"].orValue(object.spec.hard[?"count/pods"].orValue("0"))) == quantity("__PODS__")', expect: a quota of __PODS__ Pods, found: 'object.spec.?hard.?pods.orValue(object.spec.?hard[?"count/pods"].orValue("none"))'}
          - {that: 'quantity(object.spec.hard[?"requests.cpu"].orValue(object.spec.hard[?"cpu"].orValue("0"))) == quantity("2")', expect: a quota of 2 CPUs for requests, found: 'object.spec.?hard[?"requests.cpu"].orValue(object.spec.?hard.?cpu.orValue("none"))'}
          - {that: 'quantity(object.spec.hard[?"requests.memory"].orValue(object.spec.hard[?"memory"].orValue("0"))) == quantity("4Gi")', expect: a quota of 4Gi memory for requests, found: 'object.spec.?hard[?"requests.memory"].orValue(object.spec.?hard.?memory.orValue("none"))'}
    solution:
      - kubectl create quota __NAME__ -n __SPACE__ --hard=pods=__PODS__,requests.cpu=2,requests.memory=4Gi
    also:
      - ['kubectl create quota __NAME__ -n __SPACE__ --hard=cpu=2,memory=4Gi,pods=__PODS__']
      - ['kubectl create quota __NAME__ -n __SPACE__ --hard=cpu=2,memory=4Gi,count/pods=__PODS__']
    wrong:
      - ['kubectl create quota __NAME__ -n __SPACE__ --hard=pods=__PODS__,limits.cpu=2,limits.memory=4Gi']
  - id: dr-pdb
    skills: [node-maintenance]
    title: create pdb
    par_seconds: 27
    goal: In namespace `__SPACE__`, create a PodDisruptionBudget named `__NAME__` that requires a minimum of __MINIMUM__ available Pods with the label `app=__APP__`.
    tip: A PodDisruptionBudget has either `--min-available` or `--max-unavailable`. It limits evictions, but not `k delete`.
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create deployment __APP__ -n __SPACE__ --image=nginx:1.29 --replicas=3
    checks:
      - kind: object
        resource: poddisruptionbudgets.policy
        namespace: __SPACE__
        name: __NAME__
        conditions:
          - {that: 'object.spec.minAvailable == __MINIMUM__', expect: a minimum of __MINIMUM__ available Pods, found: 'has(object.spec.minAvailable) ? "minAvailable: " + string(object.spec.minAvailable) : "minAvailable is not set"'}
          - {that: 'describeRequirements(object.spec.selector) == ["app In __APP__"]', expect: the selector app=__APP__, found: 'object.spec.?selector.?matchLabels.orValue({})'}
    solution:
      - kubectl create pdb __NAME__ -n __SPACE__ --selector=app=__APP__ --min-available=__MINIMUM__
    wrong:
      - ['kubectl create pdb __NAME__ -n __SPACE__ --selector=app=__APP__ --max-unavailable=__MINIMUM__']
  - id: dr-node-selector
    title: edit nodeSelector
    par_seconds: 35
    goal: In namespace `__SPACE__`, restrict the Pods of the Deployment `__APP__` to nodes with the label `disk=__DISK__`, using a node selector.
    tip: '`nodeSelector` is a field of the Pod, so in a Deployment it is under `spec.template.spec`.'
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl label node __NODE__ disk=__DISK__
      - kubectl create deployment __APP__ -n __SPACE__ --image=nginx:1.29
    checks:
      - kind: object
        resource: deployments.apps
        namespace: __SPACE__
        name: __APP__
        conditions:
          - {that: 'object.spec.template.spec.nodeSelector.disk == "__DISK__"', expect: the node selector disk=__DISK__}
          - that: '!has(object.spec.template.spec.nodeSelector) || object.spec.template.spec.nodeSelector.all(key, key == "disk")'
            expect: no other key in the node selector
            found: object.spec.template.spec.nodeSelector
    solution:
      - kubectl edit deploy __APP__ -n __SPACE__
    diff:
      - '       dnsPolicy: ClusterFirst'
      - '+      nodeSelector:'
      - '+        disk: __DISK__'
      - '       restartPolicy: Always'
    also:
      - ['kubectl patch deploy __APP__ -n __SPACE__ -p ''{"spec":{"template":{"spec":{"nodeSelector":{"disk":"__DISK__"}}}}}''']
    wrong:
      - [kubectl label deploy __APP__ -n __SPACE__ disk=__DISK__]
      - ['kubectl patch deploy __APP__ -n __SPACE__ -p ''{"spec":{"template":{"spec":{"nodeSelector":{"disktype":"__DISK__","disk":"__DISK__"}}}}}''']
