# yaml-language-server: $schema=../../lab.schema.json
id: ts-namespace-triage
title: Report on four failing Deployments
domain: troubleshooting
competency: Manage and evaluate container output streams
skills: [pod-failures, inspect-resources, secrets]
pages: [pods]
docs:
  - {title: Debug Running Pods, url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/}
  - {title: Debug Init Containers, url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-init-containers/}
difficulty: 2
minutes: 7
kubernetes: current
namespace: __NS__
values:
  ns: [tramway, funicular]
  containers: [{killed: tiles, other: geocoder}, {killed: router, other: search}]
  code: [65, 78]
task: |
  **Context**

  Four Deployments in namespace `__NS__` are failing for different reasons.

  **Task**

  1. One container is repeatedly killed for exceeding its memory limit. Write only the name of that container to
     `~/container.txt`.
  2. The Pod of `planner` never finishes initializing. Write only the exit code of the failing init container to
     `~/exit-code.txt`.
  3. The Pod of `dispatch` cannot start. Fix its Secret.

  Do not change the value of the token. Do not modify the Deployments. The other three do not need to be fixed.
passages:
  1: pods#find-out-why-a-container-exited
  2: pods#find-out-why-a-container-exited
  3: secrets#use-a-secret-in-a-pod
symptoms:
  - {passage: pods#find-out-why-a-container-exited, tutorial: troubleshooting}
  - {items: [3], passage: pods#overview, tutorial: troubleshooting}
hints:
  - items: [1, 2]
    text: '`kubectl describe pod` shows the state and the last state of each container, with a reason and an exit code.'
  - items: [1]
    text: Exit code 137 only means that a container was killed. The reason `OOMKilled` identifies the memory limit as the cause.
  - items: [3]
    text: The Events of the `dispatch` Pod name a key. Compare it with the keys in the Secret, and add it with the existing value.
prepare:
  - kubectl create -f depot.yaml
  - sleep 120
checks:
  - id: container
    kind: file
    title: container.txt names the container that exceeds its limit
    why: Memory limits apply to each container, so raising the limit of another one has no effect.
    weight: 30
    items: [1]
    skills: [pod-failures, inspect-resources]
    path: container.txt
    as: word
    conditions:
      - that: value == "__KILLED__"
        expect: the name of the container that is killed for exceeding its memory limit
        found: value
  - id: code
    kind: file
    title: exit-code.txt contains the exit code
    why: Init containers run in order, and the first one that fails blocks all later containers.
    weight: 25
    items: [2]
    skills: [pod-failures, inspect-resources]
    path: exit-code.txt
    as: word
    conditions:
      - that: value == "__CODE__"
        expect: the exit code of the failing init container
        found: value
  - id: dispatch
    kind: converge
    title: dispatch is running
    why: The kubelet cannot create a container while a required key of its environment is missing.
    weight: 28
    items: [3]
    skills: [pod-failures, secrets]
    resource: deployments.apps
    namespace: __NS__
    name: dispatch
    within: 60
    conditions:
      - that: replicas(object).available == 1
        expect: 1 available replica
  - id: token
    kind: object
    title: The token is unchanged
    why: The application starts with any value, but only the original token is accepted.
    weight: 5
    skills: [secrets]
    kept: true
    resource: secrets
    namespace: __NS__
    name: dispatch
    ifExists: true
    conditions:
      - that: object.data[?"radio-token"].orValue(object.data.?radio_token.orValue("Y2hhbm5lbC05LWtlc3RyZWw=")) == "Y2hhbm5lbC05LWtlc3RyZWw="
        expect: the original token, which is Y2hhbm5lbC05LWtlc3RyZWw= in base64
  - id: dispatch-kept
    kind: unchanged
    title: The Deployment dispatch is unchanged
    why: Changing a Pod template replaces the Pods, and their status is the evidence for the report.
    weight: 3
    resource: deployments.apps
    namespace: __NS__
    name: dispatch
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: deployments.apps, namespace: __NS__, name: dispatch, allowRecreate: true}
  - id: planner-kept
    kind: unchanged
    title: The Deployment planner is unchanged
    why: Changing a Pod template replaces the Pods, and their status is the evidence for the report.
    weight: 3
    resource: deployments.apps
    namespace: __NS__
    name: planner
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: deployments.apps, namespace: __NS__, name: planner, allowRecreate: true}
  - id: maps-kept
    kind: unchanged
    title: The Deployment maps is unchanged
    why: Changing a Pod template replaces the Pods, and their status is the evidence for the report.
    weight: 3
    resource: deployments.apps
    namespace: __NS__
    name: maps
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: deployments.apps, namespace: __NS__, name: maps, allowRecreate: true}
  - id: signals-kept
    kind: unchanged
    title: The Deployment signals is unchanged
    why: Changing a Pod template replaces the Pods, and their status is the evidence for the report.
    weight: 3
    resource: deployments.apps
    namespace: __NS__
    name: signals
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: deployments.apps, namespace: __NS__, name: signals, allowRecreate: true}
explanation: |
  Exit code 137 means only that a process received SIGKILL, so read the reason too. The container of `signals` is
  killed because it fails its liveness probe and ignores SIGTERM. Init containers run in order, and
  `Init:CrashLoopBackOff` does not say which one fails.
