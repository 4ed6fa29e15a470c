# yaml-language-server: $schema=../../lab.schema.json
id: ts-scheduler-image
title: Pods stay Pending without any events
domain: troubleshooting
competency: Troubleshoot cluster components
skills: [scheduler-controllers, static-pods]
pages: [control-plane]
docs:
  - {title: Troubleshooting Clusters, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/}
  - {title: Kubernetes Components, url: https://kubernetes.io/docs/concepts/overview/components/}
difficulty: 1
minutes: 5
kubernetes: current
host: controlplane
namespace: __NS__
values:
  tag: [__K8S_VERSION__, v__K8S_MINOR__, v__K8S_VERSION__-fips]
  ns: [bakehouse, orangery, sawmill]
task: |
  **Context**

  Since this morning, all new Pods stay `Pending`, including those of the Deployment `trays` in namespace `__NS__`.
  `kubectl describe` shows no events for them. Existing Pods are not affected.

  **Task**

  1. Identify the cluster component that is failing, and fix it.
  2. Ensure that it runs the same version as the other control plane components.
  3. Ensure that all 3 replicas of `trays` are available.
passages:
  1: control-plane#fix-a-manifest
symptoms:
  - {passage: control-plane#if-kubectl-works, tutorial: control-plane}
hints:
  - items: [1]
    text: A Pending Pod without a node and without events has not been processed yet. Which component assigns Pods to nodes?
  - items: [1]
    text: Run `kubectl get pods -n kube-system`, then `kubectl describe` the Pod that is not ready.
  - items: [2]
    text: In `/etc/kubernetes/manifests/kube-scheduler.yaml`, use the same image tag as in `kube-apiserver.yaml`.
prepare:
  - ssh controlplane 'sed -i s/kube-scheduler:v.*/kube-scheduler:__TAG__/ /etc/kubernetes/manifests/kube-scheduler.yaml'
  - sleep 90
  - kubectl create -f trays.yaml
  - sleep 300
checks:
  - id: scheduler
    kind: converge
    title: The failed component is ready
    why: Without the scheduler, no Pod is assigned to a node, including replacements for failed Pods.
    weight: 50
    items: [1]
    skills: [scheduler-controllers, static-pods]
    resource: pods
    namespace: kube-system
    name: kube-scheduler-controlplane
    within: 120
    hold: 20
    conditions:
      - that: hasCondition(object, "Ready")
        expect: the kube-scheduler Pod is Ready
        found: 'has(object.status.containerStatuses) ? object.status.containerStatuses.map(c, "container " + c.name + " is " + (has(c.state.waiting) ? "in " + c.state.waiting.?reason.orValue("the Waiting state") : "not ready")).join(", ") : "the Pod has not started"'
  - id: backlog
    kind: converge
    title: All 3 replicas of trays are available
    why: Workloads that were created during the outage serve no traffic until their Pods are scheduled.
    weight: 30
    items: [3]
    after: [1]
    skills: [scheduler-controllers]
    resource: deployments.apps
    namespace: __NS__
    name: trays
    within: 120
    conditions:
      - that: object.spec.replicas == 3 && replicas(object).available == 3
        expect: 3 available replicas
        found: string(replicas(object).available) + " of " + string(object.spec.replicas) + " replicas available"
  - id: version
    kind: host
    title: The component has the same version as the control plane
    why: Control plane versions should differ only during an upgrade, because each version supports different API fields.
    weight: 20
    items: [2]
    after: [1]
    skills: [scheduler-controllers, static-pods]
    host: controlplane
    within: 60
    conditions:
      - that: 'host.processes["kube-scheduler"].image.endsWith(":v__K8S_VERSION__")'
        expect: kube-scheduler running the same version as kube-apiserver
        found: '"kube-scheduler" in host.processes ? host.processes["kube-scheduler"].image : "kube-scheduler is not running"'
explanation: |
  A Pending Pod with a `FailedScheduling` event fits on no node, whereas one without events has not been seen by a
  scheduler. Running Pods do not need the scheduler. Setting `spec.nodeName` bypasses it, but for one workload only.
