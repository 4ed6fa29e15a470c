# yaml-language-server: $schema=../../lab.schema.json
id: ts-oomkilled-limit
title: Containers are repeatedly killed
domain: troubleshooting
competency: Monitor cluster and application resource usage
skills: [pod-failures, resources, resource-usage]
pages: [resources, pods]
docs:
  - {title: Debug Running Pods, url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/}
  - {title: Resource Management for Pods and Containers, url: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/}
difficulty: 2
minutes: 6
kubernetes: current
namespace: __NS__
values:
  ns: [silo, granary, cellar]
  app: [parser, indexer, encoder]
  needs: [180, 170, 190]
task: |
  **Context**

  The containers of the Deployment `__APP__` in namespace `__NS__` keep being killed and restarted. According to the
  developers, the application allocates about `__NEEDS__Mi` of memory for its data, plus some overhead.

  **Task**

  1. Investigate why the containers are killed.
  2. Adjust the container's resources so that both replicas stay available. Keep a memory limit in the Deployment.

  Do not change the image, command, arguments or number of replicas. Do not modify or delete the namespace's LimitRange.
ungradedItems: [1]
passages:
  2: resources#overview
symptoms:
  - {passage: pods#find-out-why-a-container-exited, tutorial: troubleshooting}
  - {items: [2], passage: pods#find-out-why-a-container-exited, tutorial: autoscaling}
hints:
  - items: [2]
    text: In `kubectl describe pod`, `Last State` shows why the previous container was terminated.
  - items: [2]
    text: '`kubectl describe limitrange -n __NS__` shows the default and the maximum memory limit for a container.'
  - items: [2]
    text: Run `kubectl set resources deployment __APP__ -n __NS__ --limits=memory=...` with a value above the application's usage and within the maximum.
prepare:
  - kubectl apply -f app.yaml
  - sleep 45
checks:
  - id: steady
    kind: converge
    title: Both replicas are available and stay available
    why: Each kill aborts the work in progress, and the delay before the next restart grows.
    weight: 45
    items: [2]
    skills: [pod-failures]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    within: 120
    hold: 300
    conditions:
      - that: rolloutComplete(object) && object.spec.replicas >= 2
        expect: 2 available, up-to-date replicas for five minutes
        found: describeRollout(object)
  - id: replicas-kept
    kind: object
    title: The number of replicas is unchanged
    why: Each container has its own memory limit, so the number of replicas does not affect it.
    weight: 5
    kept: true
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    conditions:
      - that: object.spec.replicas == 2
        expect: 'replicas: 2'
        found: '"replicas: " + string(object.spec.replicas)'
  - id: limits
    kind: object
    title: The memory limit is sufficient and allowed
    why: A limit that is too low gets the container killed, and one above the LimitRange maximum gets the Pod rejected.
    weight: 40
    items: [2]
    skills: [resources, resource-usage]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    with:
      ranges: {resource: limitranges, namespace: __NS__}
    conditions:
      - that: mainContainer(object, "__APP__").?resources.?limits.?memory.hasValue()
        expect: a memory limit on the container
        main: true
        found: '"no memory limit"'
      - that: quantity(mainContainer(object, "__APP__").resources.limits.memory).compareTo(quantity("__NEEDS__Mi")) > 0
        expect: a memory limit above __NEEDS__Mi
        main: true
        found: describeResources(mainContainer(object, "__APP__"))
      - that: ranges.all(r, r.spec.limits.all(l, !l.?max.?memory.hasValue() || limit(mainContainer(object, "__APP__"), "memory").compareTo(quantity(l.max.memory)) <= 0))
        expect: a memory limit within the maximum of the LimitRange
        main: true
        found: describeResources(mainContainer(object, "__APP__"))
  - id: program-kept
    kind: unchanged
    title: The image, command and arguments are unchanged
    why: Changing the image or command deploys untested software instead of fixing the resource settings.
    weight: 5
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    allowRecreate: true
    condition:
      that: >-
        object.spec.template.spec.containers.map(c, c.image) == old.spec.template.spec.containers.map(c, c.image) &&
        object.spec.template.spec.containers.map(c, c.args) == old.spec.template.spec.containers.map(c, c.args) &&
        object.spec.template.spec.containers.all(c, !has(c.command))
      expect: the original image, command and arguments
  - id: range-kept
    kind: unchanged
    title: The LimitRange is unchanged
    why: The LimitRange applies to every container in the namespace, so loosening it removes the protection for all of them.
    weight: 5
    resource: limitranges
    namespace: __NS__
    name: container-sizes
    fields: [spec]
    objects:
      - {resource: limitranges, namespace: __NS__, name: container-sizes}
explanation: |
  The kernel enforces the limit, so raising only the request does not help. If you remove the limit, the LimitRange
  applies its default, which is also 128Mi. If you exceed the maximum, the Deployment is accepted but its Pods are
  rejected, as the ReplicaSet's events show.
