# yaml-language-server: $schema=../../lab.schema.json
id: ts-crashloop-previous-logs
title: Pods are in CrashLoopBackOff
domain: troubleshooting
competency: Manage and evaluate container output streams
skills: [pod-failures, container-logs]
pages: [logs, pods]
docs:
  - {title: Debug Pods, url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/}
  - {title: Debug Running Pods, url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/}
  - title: Configure a Pod to Use a ConfigMap
    url: https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-configmap/
    search: configmap environment
    section: Define container environment variables using ConfigMap data
difficulty: 2
minutes: 6
kubernetes: current
anywhere: true
namespace: __NS__
values:
  ns: [ferry, airfield, tramway]
  app: [booker, rosterer, dispatcher]
  env: [PIER_NAME, DOCK_CODE, BERTH]
  key: [pier.name, pier-of-departure, home_pier]
  pier: [north-stairs, old-harbour, pier-nine]
task: |
  **Context**

  The containers of the Deployment `__APP__` in namespace `__NS__` exit shortly after they start. They need a setting
  whose value is already stored in the ConfigMap `timetable`, under a different name.

  **Task**

  1. Use the container logs to identify the missing setting.
  2. Update the Deployment to provide it by referencing the ConfigMap. Ensure that both replicas are available.

  Do not copy the value into the Deployment. Do not change the container's command or either ConfigMap in the
  namespace.
ungradedItems: [1]
passages:
  2: configmaps#use-a-configmap-in-a-pod
symptoms:
  - {passage: logs#overview, tutorial: troubleshooting}
  - {items: [2], passage: configmaps#use-a-configmap-in-a-pod, tutorial: configuration}
hints:
  - items: [2]
    text: Read the logs of the container that crashed. Which flag of `kubectl logs` shows the previous container?
  - items: [2]
    text: '`kubectl get configmap timetable -n __NS__ -o yaml` shows the keys. `kubectl get deployment __APP__ -n __NS__ -o yaml` shows how the existing environment variable is set.'
  - items: [2]
    text: 'An environment variable can have a different name than the key: `valueFrom: {configMapKeyRef: {name: timetable, key: __KEY__}}`.'
prepare:
  - kubectl apply -f app.yaml
  - sleep 100
checks:
  - id: runs
    kind: converge
    title: Both replicas are available and stay available
    why: A crashing container serves no traffic, and the delay between restarts grows to five minutes.
    weight: 45
    items: [2]
    skills: [pod-failures]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    within: 120
    hold: 120
    conditions:
      - that: rolloutComplete(object, 2)
        expect: 2 available, up-to-date replicas
        found: describeRollout(object)
      - that: object.spec.replicas == 2
        expect: 'replicas: 2'
        found: '"replicas: " + string(object.spec.replicas)'
  - id: command-kept
    kind: unchanged
    title: The container's command is unchanged
    why: A replaced command keeps the container running, but no longer starts the application.
    weight: 5
    objects:
      - {resource: deployments.apps, namespace: __NS__, name: __APP__, allowRecreate: true, fields: [spec.template.spec.containers.*.command, spec.template.spec.containers.*.args]}
  - id: variable
    kind: object
    title: The missing setting references the ConfigMap
    why: A copied value becomes stale when the ConfigMap changes, whereas a reference is resolved whenever a container starts.
    weight: 35
    items: [2]
    skills: [pod-failures, container-logs]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    conditions:
      # The reference can be direct or go through another variable.
      - that: >-
          env(mainContainer(object, "__APP__")).filter(e, e.name == "__ENV__").map(e,
          env(mainContainer(object, "__APP__")).exists(f, f.configMap == "timetable" && f.key in ["__KEY__", "__ENV__"] &&
          (e == f || e.value == "$(" + f.name + ")"))) == [true]
        expect: the missing environment variable, set from the matching key of ConfigMap timetable
        found: 'env(mainContainer(object, "__APP__")).map(e, e.name + (!has(e.valueFrom) ? " with a literal value" : has(e.valueFrom.configMapKeyRef) ? " from key " + e.valueFrom.configMapKeyRef.key + " of " + e.valueFrom.configMapKeyRef.name : " not from a ConfigMap"))'
  - id: not-copied
    kind: object
    title: The value is not copied into the Deployment
    why: A copied value becomes stale when the ConfigMap changes, whereas a reference is resolved whenever a container starts.
    weight: 5
    kept: true
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    conditions:
      - that: env(mainContainer(object, "__APP__")).filter(e, e.value == "__PIER__").map(e, e.name + "=" + e.value) == []
        expect: no variable with a copy of the value
  - id: configmap-kept
    kind: unchanged
    title: The ConfigMap timetable is unchanged
    why: Other applications read the same ConfigMap, and changing its keys can break them.
    weight: 5
    resource: configmaps
    namespace: __NS__
    name: timetable
    allowRecreate: true
    fields: [data]
    objects:
      - {resource: configmaps, namespace: __NS__, name: timetable, allowRecreate: true}
  - id: script-kept
    kind: unchanged
    title: The startup script is unchanged
    why: The script is part of the application, so changes made in the cluster are lost with the next release.
    weight: 5
    resource: configmaps
    namespace: __NS__
    name: __APP__-start
    allowRecreate: true
    fields: [data]
    objects:
      - {resource: configmaps, namespace: __NS__, name: __APP__-start, allowRecreate: true}
explanation: |
  `configMapKeyRef` maps any key to any variable. `envFrom` uses the keys as variable names, so it does not help when
  the application expects a different name. A literal value also starts the application, but new Pods would not get
  later changes to the ConfigMap.
