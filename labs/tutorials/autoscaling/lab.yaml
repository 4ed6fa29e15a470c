kind: tutorial
id: autoscaling
order: 16
title: Resource usage, autoscaling, and quotas
summary: Measure CPU and memory, scale a Deployment with its load, and limit what a namespace can request.
minutes: 15
kubernetes: current
skills: [autoscaling, resources, resource-usage]
drills: [dr-top-sort, dr-autoscale, dr-quota, dr-set-resources]
lab: gen-workloads/autoscale
test: [gen-workloads/autoscale]
testChoices: [cpu, request, scaleDown-window]
movedSteps: {nodes: pods}
cleanup:
  - kubectl delete namespace surge --ignore-not-found --wait=false
steps:
  - id: pods
    title: Measure the usage
    text: >-
      The add-on metrics-server collects the current CPU and memory usage. Print it with `kubectl top nodes`. `kubectl
      top pod` also accepts `-n`, `-A`, `-l`, and `--sort-by=cpu` or `--sort-by=memory`. Find the Pod in `kube-system`
      that uses the most memory.
    given: [tutorial/surge.yaml]
    prepare: [kubectl apply -f tutorial/surge.yaml]
    hints:
      - Combine `-n kube-system` with `--sort-by=memory`.
    solution: |-
      kubectl top nodes
      kubectl top pod -n kube-system --sort-by=memory
    wrong:
      unsorted: kubectl top pods -n kube-system
    output: ['(?:MEMORY\(bytes\) *\n|(?<![\s\S]))(kube-system +)?kube-apiserver-controlplane +\d+m ']
    explanation: >-
      The highest usage is first: the API server. These are measurements, not requests, and `1000m` is one CPU.
      `--containers` shows each container separately. To save only the name, add `--no-headers`, keep the first line
      with `| head -1`, and keep its first column with `| awk '{print $1}' > FILE`. With `-A`, the name is in the second
      column.
  - id: autoscale
    title: Create an autoscaler
    text: >-
      A HorizontalPodAutoscaler (HPA) sets the replicas of a workload from its usage. Create one for the Deployment
      `render` in the namespace `surge`.
    solution: kubectl autoscale deployment render -n surge --min=1 --max=4 --cpu=50%
    remove: kubectl delete hpa render -n surge
    checks:
      - kind: object
        resource: horizontalpodautoscalers.autoscaling
        namespace: surge
        name: render
        conditions:
          - that: >-
              object.spec.minReplicas == 1 && object.spec.maxReplicas == 4 &&
              object.spec.metrics.exists(m, m.?resource.?target.?averageUtilization.orValue(0) == 50)
            expect: hpa
    explanation: >-
      Every 15 seconds, the HPA controller chooses between 1 and 4 replicas, so that the average CPU utilization of the
      Pods stays near 50%.
  - id: unknown
    title: 50% of what?
    text: >-
      `kubectl get hpa -n surge` shows the utilization as `<unknown>`. Find the reason in the HPA's events. The Pod is
      new, so for about a minute they report only `no metrics returned`. Repeat until that changes.
    hints:
      - Use `kubectl describe hpa` with `-n surge`.
    solution: kubectl describe hpa render -n surge
    output: ['missing request for cpu']
    explanation: >-
      The reason is `missing request for cpu`. Utilization is a percentage of the Pod's CPU request, so the Pod
      or each container needs one. Without it, the HPA cannot react to load.
  - id: request
    title: Set a request and a limit
    text: >-
      A request reserves a resource, and a limit caps its use. Give `render` a CPU request of `100m` and a CPU limit of
      `300m`. The flag `--limits` has the same format as `--requests`.
    hints:
      - Use `kubectl set resources` with `--requests=cpu=100m` and `--limits`.
    solution: kubectl set resources deploy render -n surge --requests=cpu=100m --limits=cpu=300m
    wrong:
      only-limit: kubectl set resources deploy render -n surge --limits=cpu=300m
    checks:
      - kind: object
        resource: deployments.apps
        namespace: surge
        name: render
        conditions:
          - {that: 'object.spec.template.spec.containers.all(c, request(c, "cpu") == quantity("100m"))', expect: request}
          - {that: 'object.spec.template.spec.containers.all(c, limit(c, "cpu") == quantity("300m"))', expect: limit}
    explanation: >-
      The target is now `50m` per Pod. A container that reaches its CPU limit is slowed down. One that exceeds its
      memory limit is killed, with the reason `OOMKilled`. Separate several resources with a comma, as in
      `cpu=100m,memory=64Mi`, and select one container with `-c NAME`.
  - id: load
    title: Add load
    live: components
    text: >-
      The Deployment `load` in `surge` sends requests to `render` in a loop, but has no replicas. Scale it to 1. Then
      watch `kubectl get hpa -n surge`.
    hints:
      - Use `kubectl scale` with `--replicas=1`.
    solution: kubectl scale deployment load -n surge --replicas=1
    skip: 120
    eventually: [grown]
    checks:
      - kind: object
        resource: deployments.apps
        namespace: surge
        name: load
        conditions:
          - {that: object.spec.replicas > 0, expect: load}
      - kind: object
        resource: deployments.apps
        namespace: surge
        name: render
        conditions:
          - {that: object.spec.replicas == 4, expect: grown}
    explanation: >-
      The HPA multiplies the number of replicas by the ratio of the current utilization to the target. One Pod at 300%
      would need 6 replicas, but the maximum is 4. Do not scale `render` yourself now, because the HPA would overwrite
      the number.
    diagram: |
      kubelet ──> metrics-server ──> HPA ──> Deployment
  - id: calm
    title: Remove the load
    live: components
    text: Stop the load. Look at the HPA a few times, and then use Skip.
    prediction:
      question: When will the HPA scale the Deployment down?
      verify: >-
        kubectl scale deployment load -n surge --replicas=1; sleep 100; kubectl scale deployment load -n surge
        --replicas=0; sleep 150; kubectl get deployment render -n surge
      choices:
        - text: As quickly as it scaled up
          feedback: Only scaling up is immediate.
        - {text: After several minutes, output: '^render +([2-4])/\1 '}
    hints:
      - Scale `load` to 0 replicas.
    solution: kubectl scale deployment load -n surge --replicas=0
    skip: 420
    eventually: [shrunk]
    checks:
      - kind: object
        resource: pods
        namespace: surge
        selector: app=load
        conditions:
          - {that: 'objects.all(p, has(p.metadata.deletionTimestamp))', expect: stopped}
      - kind: object
        resource: deployments.apps
        namespace: surge
        name: render
        conditions:
          - {that: object.spec.replicas == 1, expect: shrunk}
    explanation: >-
      The HPA waited 5 minutes, so that a short pause in the load does not remove Pods. This is the stabilization
      window.
  - id: window
    title: Shorten the stabilization window
    text: >-
      `kubectl autoscale` has no flag for the window. Edit the HPA `render` in `surge`, and set
      `spec.behavior.scaleDown.stabilizationWindowSeconds` to 60.
    hints:
      - >-
        Run `kubectl edit hpa render -n surge`. Below `spec:`, add one line for each of the three fields, each indented
        by two more spaces.
    solution: kubectl edit hpa render -n surge
    edit: |2-
       spec:
      +  behavior:
      +    scaleDown:
      +      stabilizationWindowSeconds: 60
    wrong:
      scale-up: >-
        kubectl patch hpa render -n surge -p '{"spec": {"behavior": {"scaleUp": {"stabilizationWindowSeconds": 60}}}}'
    checks:
      - kind: object
        resource: horizontalpodautoscalers.autoscaling
        namespace: surge
        name: render
        conditions:
          - {that: 'object.spec.?behavior.?scaleDown.?stabilizationWindowSeconds.orValue(300) == 60', expect: window}
    explanation: >-
      The HPA now removes Pods after one minute of low usage. `scaleUp` has the same field, whose default is 0. The API
      server has filled in the rest of `behavior`, which limits how many Pods are added or removed at a time.
  - id: quota
    title: Limit a namespace
    text: >-
      A ResourceQuota limits the totals of a namespace. Allow `surge` at most 10 Pods, whose CPU requests add up to at
      most 1 CPU.
    solution: kubectl create quota budget -n surge --hard=pods=10,requests.cpu=1
    remove: kubectl delete quota budget -n surge
    checks:
      - kind: object
        resource: resourcequotas
        namespace: surge
        name: budget
        conditions:
          - {that: 'object.spec.?hard.orValue({}) == {"pods": "10", "requests.cpu": "1"}', expect: quota}
    explanation: >-
      `kubectl describe quota -n surge` compares the current totals with the quota. Other keys include
      `requests.memory`, `limits.cpu`, and `limits.memory`. A quota is checked when a Pod is created, so running Pods
      are not affected.
  - id: refused
    title: A Pod without a request
    live: components
    text: The quota has plenty of room. Run a Pod with the image `nginx` in `surge`.
    prediction:
      question: Will the Pod be created?
      choices:
        - text: 'Yes, there is room'
          feedback: The quota cannot count a Pod that has no CPU request.
        - text: 'Yes, but it stays Pending'
          feedback: The API server enforces quotas, before the scheduler sees a Pod.
        - {text: 'No', output: 'must specify requests.cpu'}
    hints:
      - Use `kubectl run` with any name, `--image`, and `-n`.
    solution: kubectl run test --image=nginx -n surge
    output: ['must specify requests.cpu']
    explanation: >-
      If a quota limits CPU or memory, every new container must specify an amount for it. When a quota rejects
      the Pod of a Deployment, kubectl prints no error. The Pod is missing, and `kubectl events` shows `FailedCreate`
      for the ReplicaSet.
  - id: defaults
    title: Set defaults
    text: A LimitRange sets defaults and bounds for each container in a namespace.
    given: [tutorial/limit-range.yaml]
    solution: |-
      cat tutorial/limit-range.yaml
      kubectl apply -f tutorial/limit-range.yaml
    checks:
      - kind: object
        resource: limitranges
        namespace: surge
        name: defaults
        conditions:
          - {that: 'object.metadata.name == "defaults"', expect: defaults}
    explanation: >-
      A new container that sets nothing gets `defaultRequest` as its request and `default` as its limit, so the same
      `kubectl run` now works. A container whose limit is above `max` is rejected.
  - id: challenge
    title: 'Your turn: autoscale a Deployment'
    text: >-
      Autoscale the Deployment `thumbs` in `surge` between 2 and 5 replicas, with a target CPU utilization of 80%.
      Ensure that this target equals `40m` per Pod.
    challenge: true
    solution: |-
      kubectl set resources deployment thumbs -n surge --requests=cpu=50m
      kubectl autoscale deployment thumbs -n surge --min=2 --max=5 --cpu=80%
    also:
      other-name: |-
        kubectl -n surge autoscale deploy/thumbs --name=scaler --min=2 --max=5 --cpu=80%
        kubectl -n surge set resources deploy/thumbs --requests=cpu=0.05,memory=32Mi --limits=cpu=200m
    wrong:
      no-request: kubectl autoscale deployment thumbs -n surge --min=2 --max=5 --cpu=80%
      target-as-request: |-
        kubectl set resources deployment thumbs -n surge --requests=cpu=40m
        kubectl autoscale deployment thumbs -n surge --min=2 --max=5 --cpu=80%
      no-minimum: |-
        kubectl set resources deployment thumbs -n surge --requests=cpu=50m
        kubectl autoscale deployment thumbs -n surge --max=5 --cpu=80%
    checks:
      - kind: object
        resource: horizontalpodautoscalers.autoscaling
        namespace: surge
        conditions:
          - that: >-
              objects.filter(h, h.spec.scaleTargetRef.kind == "Deployment" && h.spec.scaleTargetRef.name == "thumbs").map(h,
              h.spec.minReplicas == 2 && h.spec.maxReplicas == 5 && h.spec.metrics.exists(m,
              m.?resource.?name.orValue("") == "cpu" && m.resource.target.?averageUtilization.orValue(0) == 80)) == [true]
            expect: scaler
      - kind: object
        resource: deployments.apps
        namespace: surge
        name: thumbs
        conditions:
          - that: object.spec.template.spec.containers.all(c, request(c, "cpu") == quantity("50m"))
            expect: base
    explanation: >-
      80% of a `50m` request is `40m`. Requests connect all of these features: the scheduler reserves them, a quota adds
      them up, and an HPA measures against them. The official page is "HorizontalPodAutoscaler Walkthrough" on
      kubernetes.io.
expectations:
  hpa: HPA render with 1 to 4 replicas and a target of 50%
  request: a CPU request of 100m in the Deployment render
  limit: a CPU limit of 300m in the Deployment render
  load: Deployment load with 1 replica
  grown: the HPA scales render to 4 replicas (this takes up to 2 minutes)
  stopped: no running load Pods
  shrunk: the HPA scales render to 1 replica (this takes several minutes)
  quota: ResourceQuota budget for 10 Pods and requests of 1 CPU
  defaults: LimitRange defaults in surge
  scaler: one HPA for thumbs, with 2 to 5 replicas and a CPU target of 80%
  base: the resources of thumbs make 80% equal to 40m
  window: HPA render with a window of 60 seconds for scaling down
