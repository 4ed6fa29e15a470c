# yaml-language-server: $schema=../../lab.schema.json
id: wl-rollout-stuck
title: Complete a stalled rollout
domain: workloads-scheduling
competency: Understand application deployments and how to perform rolling update and rollbacks
skills: [rollouts, pod-failures]
pages: [deployments, pods]
docs:
  - {title: Deployments, url: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/}
  - {title: Debug Pods, url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/}
difficulty: 2
minutes: 6
kubernetes: current
anywhere: true
namespace: __NS__
values:
  ns: [matinee, playhouse, bigscreen]
  app: [cinema, projector, foyer]
  version: ['1.28', '1.29']
  lamp: [xenon-42, argon-17, neon-63]
hidesFault: true
task: |
  **Context**

  A rollout of the Deployment `__APP__` in namespace `__NS__` is stalled, and 3 Pods of the previous version are still serving
  traffic. The Deployment's annotation `release.lab/wanted` names the intended image.

  **Task**

  1. Investigate and fix every problem, so that the rollout completes with the intended image.
  2. If the Pod template references an object that does not exist, create it and set the referenced key to `__LAMP__`.

  Do not delete or scale the Deployment, change its strategy, or let fewer than 3 replicas be available. Do not change the container's
  environment variables or make them optional.
passages:
  1: pods#if-an-image-cannot-be-pulled
  2: secrets#overview
symptoms:
  - {passage: pods#overview, tutorial: troubleshooting}
hints:
  - items: [1]
    text: Find the Pod of the new ReplicaSet and read its events with `kubectl describe pod`.
  - items: [2]
    text: After you fix the image, check the new Pod again. The events for `CreateContainerConfigError` name the missing object.
  - items: [2]
    text: Run `kubectl create secret generic NAME --from-literal=KEY=VALUE` with the name and key from `secretKeyRef`. The kubelet retries automatically.
prepare:
  - kubectl create -f old.yaml
  - settle
  - kubectl replace -f new.yaml
  - sleep 100
checks:
  - id: updated
    kind: converge
    title: All replicas run the intended version
    why: A stalled rollout leaves the previous version running, and Kubernetes does not resolve it automatically.
    weight: 25
    items: [1]
    after: [2]
    skills: [rollouts, pod-failures]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    with:
      pods: {resource: pods, namespace: __NS__, selector: app=__APP__}
    within: 120
    conditions:
      - that: rolloutComplete(object, 3)
        expect: 3 updated and available replicas
        main: true
        found: describeRollout(object)
      - that: ownedPods(object, pods).all(p, shortImage(mainContainer(p, "screen").image) == "nginx:__VERSION__")
        expect: only Pods with the intended image
        main: true
        found: ownedPods(object, pods).map(p, mainContainer(p, "screen").image).distinct()
  - id: image
    kind: object
    title: The Pod template has the intended image
    why: Pods cannot start while their image does not exist.
    weight: 20
    items: [1]
    skills: [rollouts, pod-failures]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    conditions:
      - that: object.spec.template.spec.containers.map(c, shortImage(c.image)) == ["nginx:__VERSION__"]
        expect: the image from the annotation release.lab/wanted
  - id: variables-kept
    kind: converge
    title: The environment variables are unchanged
    why: An optional or replaced reference lets the Pods start without the value that they need.
    weight: 5
    kept: true
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    with:
      pods: {resource: pods, namespace: __NS__, selector: app=__APP__}
    conditions:
      - that: env(mainContainer(object, "screen")).exists(e, e.name == "LAMP" && e.secret == "lamps" && e.key == "__APP__" && !e.valueFrom.secretKeyRef.?optional.orValue(false))
        expect: the variable LAMP with its original, required reference
        found: 'env(mainContainer(object, "screen")).exists(e, e.name == "LAMP") ? "the reference was changed or made optional" : "no variable LAMP"'
        main: true
      - that: '[mainContainer(object, "screen")].all(c, size(env(c)) <= 1 && !has(c.envFrom))'
        expect: no other environment variables
        found: '"a variable was added"'
        main: true
  - id: provided
    kind: object
    title: The missing value is provided
    why: The kubelet cannot start a container while a required reference in its environment is unresolved.
    weight: 35
    items: [2]
    skills: [pod-failures]
    resource: secrets
    namespace: __NS__
    name: lamps
    conditions:
      - that: 'object.?data[?"__APP__"].orValue("") == {"xenon-42":"eGVub24tNDI=", "argon-17":"YXJnb24tMTc=", "neon-63":"bmVvbi02Mw=="}["__LAMP__"]'
        expect: the value __LAMP__ under the key that the container references
        found: 'has(object.data) && "__APP__" in object.data ? "a different value under that key" : "the key does not exist"'
  - id: not-interrupted
    kind: history
    title: The Deployment stayed available
    why: The old Pods keep the application available while a failed rollout is being fixed.
    weight: 15
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    always:
      - that: object.metadata.uid == begin.metadata.uid && object.spec.replicas == begin.spec.replicas && object.spec.strategy == begin.spec.strategy
        expect: the original Deployment, replica count and strategy
        found: 'object == null ? "the Deployment was deleted" : object.metadata.uid != begin.metadata.uid ? "the Deployment was recreated" : object.spec.replicas != begin.spec.replicas ? string(object.spec.replicas) + " replicas" : "the strategy was changed"'
      - that: replicas(object).available >= 3
        expect: at least 3 available replicas
        main: true
        found: 'object == null ? "no Deployment" : string(replicas(object).available) + " available"'
    onRealCluster:
      title: The Deployment keeps its history, replica count and strategy
      resource: deployments.apps
      namespace: __NS__
      name: __APP__
      conditions:
        - that: object.metadata.?annotations[?"deployment.kubernetes.io/revision"].orValue("1") != "1"
          expect: the original Deployment
          found: '"a new Deployment, which has only one revision"'
        - that: object.spec.replicas == 3
          expect: 3 replicas
        - that: string(object.spec.strategy.?rollingUpdate.?maxSurge.orValue("")) == "1" && string(object.spec.strategy.?rollingUpdate.?maxUnavailable.orValue("")) == "0"
          expect: the original strategy
          found: '"another strategy"'
explanation: |
  When a rollout makes no progress for `progressDeadlineSeconds`, the Deployment only reports
  `ProgressDeadlineExceeded`. Kubernetes does not roll it back. The kubelet pulls the image before it resolves
  environment variables, so the first error hid the second.
