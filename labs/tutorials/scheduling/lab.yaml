kind: tutorial
id: scheduling
order: 8
title: Scheduling
summary: Control where Pods run with node selectors, resource requests, taints, and tolerations.
minutes: 15
kubernetes: current
skills: [pod-placement, resources, taints]
terms: [Affinity, Limit, Node selector, PriorityClass, Request, Taint, Toleration]
drills: [dr-node-selector, dr-taint-node, dr-untaint-node, dr-edit-toleration, dr-edit-resources]
lab: ts-pending-maintenance-leftovers
test: [gen-scheduling/taint]
testChoices: [1-taints, 2-taints, existing, control-plane, reserve, NoSchedule]
cleanup:
  - kubectl delete deployment indexer mirror --ignore-not-found --wait=false
  - kubectl delete pod trainer archiver --ignore-not-found --wait=false
  - kubectl delete priorityclass indexing --ignore-not-found
  - kubectl label node node01 disk-
reset:
  - kubectl taint node node01 team-
  - kubectl taint node node02 team-
  - kubectl label node node02 disk-
steps:
  - id: selector
    title: Require a kind of node
    text: >-
      The scheduler assigns each new Pod to a node. A Pod can restrict the choice. Read this manifest of a Deployment that
      needs a fast disk.
    given: [tutorial/indexer.yaml]
    solution: cat tutorial/indexer.yaml
    output: ['nodeSelector: .*ssd']
    explanation: >-
      `nodeSelector`, in the `spec` of the Pod template, means that the Pod can run only on a node with the label
      `disk=ssd`. Do not confuse it with the Deployment's `selector`, which selects Pods.
  - id: pending
    title: Apply the manifest
    live: components
    text: No node has this label. Apply `tutorial/indexer.yaml`, and list the Pods.
    prediction:
      question: What will happen to the Pod?
      choices:
        - text: It is rejected
          feedback: The API server does not check whether a node matches.
        - text: It runs on any node
          feedback: A node selector is a requirement, not a preference.
        - {text: It waits for a node, output: '^indexer-\S+ +0/1 +Pending'}
    hints:
      - Use `kubectl apply -f` and `kubectl get pods`.
    solution: |-
      kubectl apply -f tutorial/indexer.yaml
      kubectl get pods -l app=indexer
    output: ['^indexer-\S+ +\d/1 ']
    explanation: >-
      The Pod is `Pending`: it exists in the API, but has no node, so no container was started. It stays in this state
      until a suitable node is available.
  - id: events
    title: Find out why
    text: The scheduler records the reason in an event. Find it among the Pod's events.
    hints:
      - Describe the Pod, which has the label `app=indexer`. `| tail -4` keeps the last four lines.
    solution: kubectl describe pod -l app=indexer | tail -4
    output: ['FailedScheduling .*affinity/selector']
    explanation: >-
      The `FailedScheduling` event accounts for every node. The two worker nodes `didn't match Pod's node
      affinity/selector`. The control plane node has a taint, which keeps Pods away. Later steps cover taints and
      affinity. `kubectl events` lists all events of a namespace.
  - id: label
    title: Label a node
    live: components
    text: Nodes have labels like any other object. Give node01 the label that the Pod requires.
    solution: kubectl label node node01 disk=ssd
    eventually: [running]
    checks:
      - kind: object
        resource: nodes
        name: node01
        conditions:
          - {that: 'object.metadata.labels.disk == "ssd"', expect: label}
      - &running
        kind: object
        resource: pods
        namespace: default
        selector: app=indexer
        conditions:
          - {that: 'objects.exists(p, p.status.phase == "Running")', expect: running}
    explanation: >-
      The scheduler noticed the change and assigned the waiting Pod to node01. You did not have to recreate it. Confirm
      this in the NODE column of `kubectl get pods -o wide`. To change the value of an existing label, add
      `--overwrite`.
  - id: requests
    title: Request resources
    text: A request is the amount of CPU or memory that is reserved for a container. Request 16 CPUs, and check the events.
    solution: |-
      kubectl set resources deployment indexer --requests=cpu=16
      kubectl events | grep Insufficient
    output: ['Insufficient cpu']
    explanation: >-
      The new Pod is `Pending` because of `Insufficient cpu`: node01 has only 2 CPUs. The scheduler compares requests
      with what other Pods have not yet reserved, and ignores actual usage. `kubectl describe node node01` shows the
      reservations under `Allocated resources`.
  - id: fit
    title: Make the Pod fit
    live: components
    text: >-
      CPU is usually requested in millicores: `100m` is a tenth of a CPU. Lower the CPU request of `indexer` to `100m`.
    hints:
      - Repeat `kubectl set resources` with the new value.
    solution: kubectl set resources deployment indexer --requests=cpu=100m
    eventually: [running]
    checks:
      - kind: object
        resource: deployments.apps
        namespace: default
        name: indexer
        conditions:
          - {that: 'request(object.spec.template.spec.containers[0], "cpu") == quantity("100m")', expect: request}
      - kind: object
        resource: pods
        namespace: default
        selector: app=indexer
        conditions:
          - {that: 'size(objects) == 1 && objects[0].status.phase == "Running" && objects[0].spec.containers[0].resources.?requests.hasValue()', expect: running}
    explanation: >-
      This Pod fits, so the rollout completed. A limit (`--limits`) is different from a request: it caps what a running
      container can use. A container is throttled at its CPU limit, and killed if it exceeds its memory limit. A comma
      adds memory, in mebibytes: `cpu=100m,memory=64Mi`.
  - id: sized
    title: Requests in a manifest
    text: You can also write requests and limits in a manifest. Read this example.
    given: [tutorial/sized.yaml]
    solution: cat tutorial/sized.yaml
    output: ['^ +limits: .*128Mi']
    explanation: >-
      `resources` belongs to a container, so it aligns with `image`. Both `requests` and `limits` can list `cpu` and
      `memory`. `kubectl set resources` writes the same fields into the Pod template of a Deployment.
  - id: taint
    title: Taint a node
    text: >-
      A node selector attracts a Pod to certain nodes. A taint does the opposite: it keeps Pods away from a node. A taint
      has the form `KEY=VALUE:EFFECT`. Reserve node01 for one team.
    solution: kubectl taint node node01 team=search:NoSchedule
    checks:
      - kind: object
        resource: nodes
        name: node01
        conditions:
          - {that: 'taints(object).exists(t, t.key == "team" && t.value == "search" && t.effect == "NoSchedule")', expect: taint}
    explanation: >-
      The effect `NoSchedule` applies only to new Pods, so `indexer` keeps running. `NoExecute` would also evict running
      Pods. This cluster's control plane node has a `NoSchedule` taint too, which is why your Pods do not run there.
  - id: repelled
    title: Replace the Pod
    live: components
    text: Delete the `indexer` Pod so that the Deployment creates a new one. Then check its events.
    prediction:
      question: Where will the new Pod run?
      choices:
        - text: On node01
          feedback: A matching label does not override a taint.
        - text: On node02
          feedback: The node selector still applies, and node02 lacks the label.
        - {text: Nowhere, output: '0/3 nodes are available'}
    hints:
      - Use `kubectl delete pod` and `kubectl describe pod`, both with `-l app=indexer`.
    solution: |-
      kubectl delete pod -l app=indexer
      kubectl describe pod -l app=indexer | tail -4
    output: ['FailedScheduling .*2 node\(s\) had untolerated taint']
    explanation: >-
      Now two nodes have an `untolerated taint`, and the third does not match the node selector. A node must meet all of a
      Pod's requirements, so the replacement is `Pending`.
  - id: tolerate
    title: Tolerate the taint
    live: components
    text: A toleration lets a Pod ignore a taint. This version of the manifest has one. Look at it and apply it.
    given: [tutorial/tolerant.yaml]
    solution: |-
      tail -5 tutorial/tolerant.yaml
      kubectl apply -f tutorial/tolerant.yaml
    eventually: [running]
    checks:
      - kind: object
        resource: deployments.apps
        namespace: default
        name: indexer
        conditions:
          - {that: 'tolerations(object).exists(t, t.key == "team")', expect: toleration}
      - *running
    explanation: >-
      The toleration has the key, value, and effect of the taint, so the Pod runs on node01 again. For a taint without a
      value, write `operator: Exists`. A toleration only permits a node. To select it, also use a node selector.
    diagram: |
      Pod                Node
      nodeSelector ────> labels
      tolerations ─────> taints
      requests ────────> allocatable
  - id: untaint
    title: Remove the taint
    text: To remove a taint or a label, write its key followed by a minus sign. Remove the taint `team` from node01.
    hints:
      - The last argument of `kubectl taint` is `team-`.
    solution: kubectl taint node node01 team-
    repairs: true
    checks:
      - kind: object
        resource: nodes
        name: node01
        conditions:
          - {that: '!taints(object).exists(t, t.key == "team")', expect: untainted}
    explanation: >-
      node01 accepts all Pods again. `kubectl describe node NAME` lists a node's taints, one per line.
  - id: affinity
    title: Keep replicas apart
    text: >-
      Affinity rules are more expressive than a node selector. The new Deployment `mirror` has 2 replicas and this rule.
    given: [tutorial/mirror.yaml]
    prepare: [kubectl apply -f tutorial/mirror.yaml]
    solution: tail -5 tutorial/mirror.yaml
    output: ['podAntiAffinity:']
    explanation: >-
      `podAntiAffinity` keeps a Pod away from Pods with the label `app=mirror`. `topologyKey` names the node label that
      defines "away": here, another host. `podAffinity` attracts a Pod to other Pods, and `nodeAffinity` to nodes with
      certain labels. A `required` rule must be met, and a `preferred` rule only ranks the nodes.
  - id: crowded
    title: More replicas than nodes
    live: components
    text: Scale `mirror` to 3 replicas, and list its Pods.
    prediction:
      question: How many Pods will run?
      verify: kubectl get deployment mirror
      choices:
        - {text: Two, output: '^mirror +2/3'}
        - text: Three
          feedback: The rule is required, and the third node has the control plane's taint.
    hints:
      - Use `kubectl scale` and `kubectl get pods`.
    solution: |-
      kubectl scale deployment mirror --replicas=3
      kubectl get pods -l app=mirror
    output: ['mirror-\S+ +0/1 +Pending']
    explanation: >-
      The third Pod is `Pending`, because each worker node already has one. To spread Pods evenly without this limit,
      use `topologySpreadConstraints`.
  - id: require
    title: Write a node affinity
    text: >-
      Give the Pod in `tutorial/archiver.yaml` a required node affinity for nodes whose label `disk` is `ssd` or `nvme`,
      and apply it. Copy the structure from Docs (in the exam, from kubernetes.io).
    hints:
      - Search Docs for `node affinity`. The rule belongs under `spec.affinity.nodeAffinity`, with the operator `In`.
    given: [tutorial/archiver.yaml]
    solution: |-
      vim tutorial/archiver.yaml
      kubectl apply -f tutorial/archiver.yaml
    edit: |2-
       spec:
      +  affinity:
      +    nodeAffinity:
      +      requiredDuringSchedulingIgnoredDuringExecution:
      +        nodeSelectorTerms:
      +          - matchExpressions:
      +              - {key: disk, operator: In, values: [ssd, nvme]}
    remove: kubectl delete pod archiver
    wrong:
      unchanged: kubectl apply -f tutorial/archiver.yaml
    checks:
      - kind: object
        resource: pods
        namespace: default
        name: archiver
        conditions:
          - that: >-
              ["ssd", "nvme"].all(v, object.spec.?affinity.?nodeAffinity.?requiredDuringSchedulingIgnoredDuringExecution
              .?nodeSelectorTerms.orValue([]).exists(t, t.?matchExpressions.orValue([]).exists(e,
              e.key == "disk" && e.operator == "In" && v in e.values)))
            expect: required
    explanation: >-
      A node selector allows one value, and `In` allows several. The other operators are `NotIn`, `Exists`,
      `DoesNotExist`, `Gt` and `Lt`. A node must match all expressions of one term, and any one of the
      `nodeSelectorTerms` is enough.
  - id: priority
    title: Give Pods a priority
    text: >-
      A PriorityClass names a priority. Create one, and add `priorityClassName: indexing` to the Pod template of
      `indexer`, above `restartPolicy`.
    solution: |-
      kubectl create priorityclass indexing --value=1000
      kubectl edit deployment indexer
    edit: |2-
      +      priorityClassName: indexing
             restartPolicy: Always
    remove: kubectl delete priorityclass indexing
    checks:
      - kind: object
        resource: priorityclasses.scheduling.k8s.io
        name: indexing
        conditions:
          - {that: 'object.value == 1000', expect: priority}
      - kind: object
        resource: deployments.apps
        namespace: default
        name: indexer
        conditions:
          - {that: 'object.spec.template.spec.?priorityClassName.orValue("") == "indexing"', expect: prioritized}
    explanation: >-
      The new Pod has the priority 1000 instead of 0. The scheduler takes Pods with a higher value first. If such a Pod
      fits on no node, it can preempt (evict) Pods with a lower priority. `kubectl get priorityclasses` also lists the
      two built-in `system-` classes.
  - id: challenge
    title: 'Your turn: get a Pod scheduled'
    text: >-
      The new Pod `trainer`, from `tutorial/trainer.yaml`, is `Pending`. Replace it with one that runs on controlplane,
      cannot be scheduled on another node, and still requests some CPU. Do not change the taints of any node.
    given: [tutorial/trainer.yaml]
    prepare: [kubectl apply -f tutorial/trainer.yaml]
    challenge: true
    solution: |-
      vim tutorial/trainer.yaml
      kubectl replace --force -f tutorial/trainer.yaml
    edit: |2-
      -        requests: {cpu: 8}
      +        requests: {cpu: 100m}
      +  nodeSelector: {kubernetes.io/hostname: controlplane}
      +  tolerations:
      +    - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
    also:
      affinity: |-
        sed -i 's/cpu: 8/cpu: 50m/' tutorial/trainer.yaml
        echo '  tolerations: [{operator: Exists}]' >> tutorial/trainer.yaml
        echo '  affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]}]}}}' >> tutorial/trainer.yaml
        kubectl replace --force -f tutorial/trainer.yaml
    wrong:
      node-name: |-
        sed -i 's/cpu: 8/cpu: 100m/' tutorial/trainer.yaml
        echo '  nodeName: controlplane' >> tutorial/trainer.yaml
        kubectl replace --force -f tutorial/trainer.yaml
      no-toleration: |-
        sed -i 's/cpu: 8/cpu: 100m/' tutorial/trainer.yaml
        echo '  nodeSelector: {kubernetes.io/hostname: controlplane}' >> tutorial/trainer.yaml
        kubectl replace --force -f tutorial/trainer.yaml
      no-selector: |-
        sed -i 's/cpu: 8/cpu: 100m/' tutorial/trainer.yaml
        echo '  tolerations: [{operator: Exists}]' >> tutorial/trainer.yaml
        kubectl replace --force -f tutorial/trainer.yaml
      no-request: |-
        sed -i '/resources:/,$d' tutorial/trainer.yaml
        echo '  tolerations: [{operator: Exists}]' >> tutorial/trainer.yaml
        echo '  nodeSelector: {kubernetes.io/hostname: controlplane}' >> tutorial/trainer.yaml
        kubectl replace --force -f tutorial/trainer.yaml
    eventually: [running]
    checks:
      - kind: object
        resource: pods
        namespace: default
        name: trainer
        conditions:
          - {that: 'nodeName(object) == "controlplane"', expect: placed}
          - that: >-
              size(object.spec.?nodeSelector.orValue({})) > 0 ||
              object.spec.?affinity.?nodeAffinity.?requiredDuringSchedulingIgnoredDuringExecution.hasValue()
            expect: selected
          - {that: 'object.spec.tolerations.exists(t, t.?key.orValue("") in ["", "node-role.kubernetes.io/control-plane"])', expect: tolerant}
          - {that: 'object.spec.containers.exists(c, c.resources.?requests.?cpu.orValue("0") != "0")', expect: requested}
          - {that: 'object.status.phase == "Running"', expect: running}
    explanation: >-
      The Pod needed all three: a request that fits, a toleration that permits the node, and a rule that selects it. For
      any `Pending` Pod, read the `FailedScheduling` event, and then change either the Pod's requirements or the nodes.
      The official page is "Assigning Pods to Nodes" on kubernetes.io.
expectations:
  priority: PriorityClass indexing with the value 1000
  prioritized: priorityClassName indexing in the Pod template of indexer
  label: the label disk=ssd on node01
  running: the Pod is running (this takes a few seconds)
  request: a CPU request of 100m in Deployment indexer
  taint: the taint team=search:NoSchedule on node01
  toleration: a toleration in Deployment indexer
  untainted: node01 without the taint team
  required: Pod archiver with a required node affinity for disk In ssd, nvme
  placed: Pod trainer is assigned to controlplane
  selected: a node selector or a required node affinity in Pod trainer
  tolerant: Pod trainer tolerates the taint of controlplane
  requested: a CPU request in Pod trainer
