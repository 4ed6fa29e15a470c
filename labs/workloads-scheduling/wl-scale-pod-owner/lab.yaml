# yaml-language-server: $schema=../../lab.schema.json
id: wl-scale-pod-owner
title: Find and scale the owners of Pods
domain: workloads-scheduling
competency: Understand the primitives used to create robust, self-healing, application deployments
skills: [daemonsets-statefulsets, deployments, inspect-resources]
pages: [statefulsets, deployments]
docs:
  - {title: Owners and Dependents, url: https://kubernetes.io/docs/concepts/overview/working-with-objects/owners-dependents/}
  - {title: Scale a StatefulSet, url: https://kubernetes.io/docs/tasks/run-application/scale-stateful-set/}
difficulty: 1
minutes: 5
kubernetes: current
values:
  ns: [bindery, scriptorium]
  store: [folio, quire]
  kept: [1, 2]
  wanted: [3, 4]
  owners:
    - {owner: stitcher, bystander: trimmer}
    - {owner: trimmer, bystander: stitcher}
task: |
  **Context**

  A capacity report lists only Pods, without their namespace or the workloads that manage them. All of these Pods are in
  the same namespace.

  **Task**

  1. Scale the workload that manages the Pods `__STORE__-0`, `__STORE__-1` and `__STORE__-2` down to `__KEPT__`.
  2. Scale the workload that manages the Pods with the label `queue=urgent` up to `__WANTED__`.

  Do not scale any other workload.
passages:
  1: deployments#find-the-owner-of-a-pod
  2: deployments#find-the-owner-of-a-pod
hints:
  - items: [1, 2]
    text: '`kubectl get pods -A --show-labels` finds the Pods. `Controlled By` in `kubectl describe pod` names the owner.'
  - items: [1, 2]
    text: An owner can have an owner of its own. Follow `.metadata.ownerReferences` to the top.
  - items: [2]
    text: A Deployment resets the replicas of its ReplicaSet, so scale the Deployment.
prepare:
  - kubectl apply -f workloads.yaml
checks:
  - id: down
    kind: converge
    title: The first workload is scaled down
    why: A controller replaces deleted Pods, so only its replica count changes their number.
    weight: 40
    items: [1]
    skills: [daemonsets-statefulsets, inspect-resources]
    resource: pods
    namespace: __NS__
    selector: role=storage
    within: 90
    conditions:
      - that: size(objects) == __KEPT__ && objects.all(p, p.status.phase == "Running")
        expect: 'running Pods: __KEPT__'
        found: string(size(objects.filter(p, p.status.phase == "Running"))) + " running of " + string(size(objects))
  - id: up
    kind: converge
    title: The second workload is scaled up
    why: A Deployment reverts any change to the replica count of its ReplicaSet.
    weight: 40
    items: [2]
    skills: [deployments, inspect-resources]
    resource: pods
    namespace: __NS__
    selector: queue=urgent
    within: 90
    conditions:
      - that: size(objects) == __WANTED__ && objects.all(p, p.status.phase == "Running")
        expect: 'running Pods: __WANTED__'
        found: string(size(objects.filter(p, p.status.phase == "Running"))) + " running of " + string(size(objects))
  - id: similar-name
    kind: unchanged
    title: The workload with a similar name keeps its size
    why: Workloads of different kinds can have the same name, so the name of a Pod does not identify its owner.
    weight: 10
    resource: deployments.apps
    namespace: __NS__
    name: __STORE__
    allowRecreate: true
    fields: [spec.replicas]
  - id: similar-labels
    kind: unchanged
    title: The remaining workloads keep their size
    why: Scaling the wrong workload uses capacity without relieving the overloaded one.
    weight: 10
    resource: deployments.apps
    namespace: __NS__
    name: __BYSTANDER__
    allowRecreate: true
    fields: [spec.replicas]
    objects:
      - {resource: deployments.apps, except: [__OWNER__, __STORE__], fields: [spec.replicas], allowRecreate: true}
explanation: |
  `.metadata.ownerReferences` names the controller of a Pod. Always scale the top-level owner. If you scale a
  Deployment's ReplicaSet or delete Pods, the controllers restore the previous number within seconds.
