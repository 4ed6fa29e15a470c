# yaml-language-server: $schema=../../lab.schema.json
id: ts-kcm-kubeconfig
title: Deployment does not scale up
domain: troubleshooting
competency: Troubleshoot cluster components
skills: [scheduler-controllers, static-pods]
pages: [control-plane]
docs:
  - {title: Troubleshooting Clusters, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/}
  - {title: Kubernetes Components, url: https://kubernetes.io/docs/concepts/overview/components/}
difficulty: 2
minutes: 7
kubernetes: current
host: controlplane
namespace: ledger
values:
  file: [controller.conf, controllermanager.conf, kube-controller-manager.conf]
  replicas: [3, 4]
task: |
  **Context**

  The Deployment `poster` in namespace `ledger` was scaled to __REPLICAS__ replicas an hour ago but still has only one
  Pod. The namespace `attic` was deleted and is stuck in `Terminating`. `kubectl` works normally.

  **Task**

  1. Identify the cluster component that is failing, and fix it.
  2. Ensure that `poster` has __REPLICAS__ available replicas and that `attic` is deleted with all of its contents.

  Do not remove finalizers manually. Do not configure the component to authenticate as a different user.
passages:
  1: control-plane#fix-a-manifest
symptoms:
  - {passage: control-plane#if-kubectl-works, tutorial: control-plane}
hints:
  - items: [1]
    text: Which component creates the Pods for a Deployment and deletes the contents of a terminating namespace?
  - items: [1]
    text: '`kubectl get pods -n kube-system` shows which Pod keeps restarting, and `kubectl logs` shows which file it cannot find.'
  - items: [1]
    text: Run `ls /etc/kubernetes/*.conf` on the node. In `kube-controller-manager.yaml`, set `--kubeconfig=/etc/kubernetes/controller-manager.conf`.
prepare:
  - kubectl create -f ledger.yaml
  - settle
  - ssh controlplane 'sed -i s,--kubeconfig=.*,--kubeconfig=/etc/kubernetes/__FILE__, /etc/kubernetes/manifests/kube-controller-manager.yaml'
  - sleep 60
  - kubectl scale deployment poster -n ledger --replicas=__REPLICAS__
  - kubectl delete namespace attic --wait=false
  - sleep 3600
checks:
  - id: manager
    kind: converge
    title: The failed component is ready
    why: Without the controller manager, workloads do not scale, failed Pods are not replaced, and node failures go unnoticed.
    weight: 35
    items: [1]
    skills: [scheduler-controllers, static-pods]
    resource: pods
    namespace: kube-system
    name: kube-controller-manager-controlplane
    within: 120
    hold: 20
    conditions:
      - that: hasCondition(object, "Ready")
        expect: the kube-controller-manager Pod is Ready
        found: 'has(object.status.containerStatuses) ? object.status.containerStatuses.map(c, "container " + c.name + " is " + (has(c.state.waiting) ? "in " + c.state.waiting.?reason.orValue("the Waiting state") : "not ready")).join(", ") : "the Pod has not started"'
  - id: poster
    kind: converge
    title: The Deployment has __REPLICAS__ available replicas
    why: Scaling only changes the desired state. The Deployment and ReplicaSet controllers must create the Pods.
    weight: 25
    items: [2]
    after: [1]
    skills: [scheduler-controllers]
    resource: deployments.apps
    namespace: ledger
    name: poster
    within: 120
    conditions:
      - that: rolloutComplete(object, __REPLICAS__)
        expect: __REPLICAS__ available replicas
        found: string(replicas(object).available) + " of " + string(object.spec.replicas) + " replicas available"
  - id: attic
    kind: converge
    title: The namespace attic and its contents are deleted
    why: A terminating namespace blocks its name, and removing its finalizer by hand leaves its objects behind in etcd.
    weight: 15
    items: [2]
    after: [1]
    skills: [scheduler-controllers]
    resource: namespaces
    with:
      boxes: {resource: configmaps, namespace: attic, name: boxes}
    within: 120
    conditions:
      - that: objects.all(n, n.metadata.name != "attic")
        expect: namespace attic is deleted
        main: true
        found: '"the namespace still exists"'
      - that: boxes == null
        expect: no objects left from namespace attic
        main: true
        found: '"ConfigMap boxes still exists"'
  - id: finalizers
    kind: object
    title: No finalizer was removed manually
    why: Without its finalizer, a namespace disappears and leaves its objects in etcd.
    weight: 5
    kept: true
    resource: namespaces
    with:
      boxes: {resource: configmaps, namespace: attic, name: boxes}
    conditions:
      - that: boxes == null || objects.exists(n, n.metadata.name == "attic")
        expect: a namespace that remains until its contents are deleted
        found: boxes.kind + " " + boxes.metadata.name + " without its namespace attic"
  - id: identity
    kind: host
    title: The component authenticates as the correct user
    why: With admin credentials, a bug in the component or an attacker who compromises it has unrestricted access.
    weight: 20
    kept: true
    host: controlplane
    run:
      # Follows the running container's --kubeconfig through its mounts to the file on the node.
      user: >-
        sleep 60; id=$(crictl ps -q --name '^kube-controller-manager$') && [ -n "$id" ] &&
        file=$(crictl inspect $id | jq -r '(.info.runtimeSpec.process.args | join(" ") | [scan(" --kubeconfig[= ]([^ ]+)")] | last | .[0]) as $path
        | [.status.mounts[] | .containerPath as $mount | select($path | startswith($mount))] | max_by(.containerPath | length)
        | .hostPath + $path[(.containerPath | length):]') &&
        kubectl --kubeconfig "$file" auth whoami -o jsonpath='{.status.userInfo.username}'
    conditions:
      - that: user.stdout in ["", "system:kube-controller-manager"]
        expect: kube-controller-manager authenticating as system:kube-controller-manager
        found: '"it authenticates as " + user.stdout'
explanation: |
  The API server only stores the desired state, so `kubectl scale` succeeds even while no controller acts on it.
  Copying the kubeconfig to the misspelled path does not help, because the container sees only the files that its
  manifest mounts. Removing the namespace's finalizer would leave its objects behind in etcd.
