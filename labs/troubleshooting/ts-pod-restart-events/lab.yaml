# yaml-language-server: $schema=../../lab.schema.json
id: ts-pod-restart-events
title: Compare the Events of a Pod deletion and a restart
domain: troubleshooting
competency: Troubleshoot clusters and nodes
skills: [inspect-resources, crictl]
pages: [pods, crictl]
docs:
  - {title: Debug Running Pods, url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/}
  - {title: Debugging Kubernetes nodes with crictl, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/crictl/}
difficulty: 2
minutes: 8
kubernetes: current
namespace: __NS__
hosts: [__SECOND__]
values:
  ns: [weather, tides]
  agent: [barometer, floatgauge]
  nodes:
    - {first: node01, second: node02}
    - {first: node02, second: node01}
task: |
  **Context**

  A runbook needs sample Events from the DaemonSet `__AGENT__` in namespace `__NS__`.

  **Task**

  1. Delete its Pod on `__FIRST__`, and wait until the replacement is running. Write only the Events of the old and the new Pod
     to `~/pod-deleted.log`.
  2. On `__SECOND__`, stop the container of its Pod with `crictl`, and wait until it has restarted. Write only the Events of
     that Pod to `~/container-stopped.log`.

  Use one line per Event that includes the reason and the Pod's name, as `kubectl get events` prints it.

  Do not delete the Pod on `__SECOND__`.
passages:
  1: usage#events
  2: crictl#stop-a-container-and-remove-unused-images
hints:
  - items: [1]
    text: '`kubectl get pods -o wide` shows which Pod is on which node. Save the first file before you start the second step.'
  - items: [2]
    text: On the node, find the container with `sudo crictl ps`, and stop it with `sudo crictl stop ID`.
  - items: [1, 2]
    text: '`kubectl get events --field-selector involvedObject.name=POD` and `kubectl events --for pod/POD` show the Events of one Pod.'
prepare:
  - kubectl apply -f daemonset.yaml
  # The Events of the first start expire after an hour.
  - sleep 3900
checks:
  - id: deleted
    kind: file
    title: pod-deleted.log contains the Events of the replacement
    why: A deleted Pod is replaced by a new one with another name, so its Events belong to two objects.
    weight: 40
    items: [1]
    skills: [inspect-resources]
    path: pod-deleted.log
    as: lines
    with:
      pods: {resource: pods, namespace: __NS__, selector: app=__AGENT__}
    conditions:
      - that: value.exists(l, l.contains("Killing") && l.matches("__AGENT__-[a-z0-9]{5}"))
        expect: the Event of the deleted Pod
        main: true
        found: '"no line for the termination of a Pod"'
      - that: >-
          pods.exists(p, p.spec.nodeName == "__FIRST__" && value.exists(l, l.contains("Scheduled") && l.contains(p.metadata.name))) &&
          pods.exists(p, p.spec.nodeName == "__FIRST__" && value.exists(l, l.contains("Started") && l.contains(p.metadata.name)))
        expect: the Events of the new Pod on __FIRST__, from scheduling to start
        main: true
        found: '"some or all of them are missing"'
      - that: '!pods.exists(p, p.spec.nodeName == "__SECOND__" && value.exists(l, l.contains(p.metadata.name)))'
        expect: no Events of other Pods
        found: '"events of the Pod on __SECOND__"'
  - id: restarted
    kind: history
    title: The container was restarted in the same Pod
    why: The kubelet restarts a stopped container in place, so the Pod keeps its name, node and IP address.
    weight: 15
    items: [2]
    skills: [crictl]
    resource: pods
    namespace: __NS__
    selector: app=__AGENT__
    ever:
      - that: >-
          objects.exists(p, nodeName(p) == "__SECOND__" && begin.exists(b, b.metadata.uid == p.metadata.uid) &&
          p.status.containerStatuses.exists(c, c.restartCount > 0))
        expect: a container restart in the original Pod on __SECOND__
        found: 'begin.exists(b, b.spec.nodeName == "__SECOND__" && objects.exists(p, p.metadata.uid == b.metadata.uid)) ? "no restart" : "that Pod was deleted"'
  - id: pod-kept
    kind: object
    title: The Pod on __SECOND__ was not deleted
    why: A deleted Pod is replaced, so its Events do not show a container restart.
    weight: 5
    kept: true
    resource: pods
    namespace: __NS__
    selector: app=__AGENT__
    with:
      original: {resource: pods, namespace: __NS__, selector: app=__AGENT__, when: start}
    conditions:
      - that: objects.exists(p, nodeName(p) == "__SECOND__" && original.exists(o, o.metadata.uid == p.metadata.uid))
        expect: the original Pod on __SECOND__
        found: objects.filter(p, nodeName(p) == "__SECOND__").map(p, "the new Pod " + p.metadata.name)
  - id: stopped
    kind: file
    title: container-stopped.log contains the Events of the restart
    why: A container restart involves neither the scheduler nor a controller, so only the kubelet reports Events.
    weight: 40
    items: [2]
    skills: [inspect-resources]
    path: container-stopped.log
    as: lines
    with:
      pods: {resource: pods, namespace: __NS__, selector: app=__AGENT__}
    conditions:
      - that: >-
          pods.exists(p, p.spec.nodeName == "__SECOND__" && value.exists(l, l.contains("Created") && l.contains(p.metadata.name))) &&
          pods.exists(p, p.spec.nodeName == "__SECOND__" && value.exists(l, l.contains("Started") && l.contains(p.metadata.name)))
        expect: the Events of the container's restart on __SECOND__
        found: '"some or all of them are missing"'
      - that: >-
          value.filter(l, l.matches("__AGENT__-[a-z0-9]{5}"))
          .all(l, pods.exists(p, p.spec.nodeName == "__SECOND__" && l.contains(p.metadata.name)))
        expect: no Events of other Pods
        found: '"events of a Pod on __FIRST__"'
explanation: |
  Replacing a Pod involves three components: the kubelet (`Killing`), the DaemonSet controller (`SuccessfulCreate`)
  and the scheduler (`Scheduled`). A container that is stopped through the runtime involves only the kubelet, which
  starts a new container in the same Pod. There is no `Killing` Event, because the kubelet did not stop it.
