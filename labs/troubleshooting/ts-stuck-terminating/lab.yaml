# yaml-language-server: $schema=../../lab.schema.json
id: ts-stuck-terminating
title: Namespace and PVC are stuck in Terminating
domain: troubleshooting
competency: Troubleshoot clusters and nodes
skills: [inspect-resources, persistent-volumes, crds]
pages: [custom-resources, persistent-volumes]
docs:
  - {title: Namespaces, url: https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/}
  - {title: Persistent Volumes, url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/}
difficulty: 2
minutes: 7
kubernetes: current
profile: solo
namespace: fair
values:
  season: [{old: spring-fair, booth: ring-toss}, {old: winter-fair, booth: hot-cider}]
  pods: [{user: report-a, other: report-b}, {user: report-b, other: report-a}]
task: |
  **Context**

  The namespace `__OLD__` and the PersistentVolumeClaim (PVC) `ticket-scans` in namespace `fair` were deleted, but both
  are still `Terminating`. The operator that managed `__OLD__` has been uninstalled and will not return.

  **Task**

  1. Complete the deletion of the namespace `__OLD__`. None of its objects may remain in the cluster.
  2. Complete the deletion of the PVC `ticket-scans`. Any Pod that uses it is no longer needed, and must not remain.

  Do not delete any other object in namespace `fair`.
passages:
  1: custom-resources#objects-that-are-stuck-in-terminating
  2: persistent-volumes#common-mistakes
symptoms:
  - {passage: custom-resources#objects-that-are-stuck-in-terminating}
  - {items: [2], passage: persistent-volumes#check-the-status}
hints:
  - items: [1, 2]
    text: An object stays `Terminating` until its finalizers are removed. `kubectl describe` shows the conditions of the namespace, and the Pods that use the PVC.
  - items: [1]
    text: '`kubectl get all` does not list custom resources. The conditions of the namespace name the resource that remains.'
  - items: [1, 2]
    text: Remove the finalizer from the Booth `__BOOTH__` with `kubectl edit`, and delete the Pod `__USER__`.
prepare:
  - kubectl apply -f crd.yaml
  - kubectl apply -f fair.yaml
  - settle
  - kubectl delete namespace __OLD__ --wait=false
  - kubectl delete pvc ticket-scans -n fair --wait=false
  - sleep 30
checks:
  - id: namespace
    kind: converge
    title: The namespace and its objects are deleted
    why: Removing the finalizer of the namespace itself leaves its objects in etcd, where they reappear if the name is reused.
    weight: 40
    items: [1]
    skills: [inspect-resources, crds]
    resource: namespaces
    selector: kubernetes.io/metadata.name=__OLD__
    with:
      booths: {resource: booths.fairground.example, namespace: __OLD__}
    within: 30
    hold: 0
    conditions:
      - that: size(objects) == 0
        expect: no namespace __OLD__
        main: true
        found: '"the namespace is " + objects[0].status.phase'
      - that: size(booths) == 0
        expect: no remaining objects of the namespace
        main: true
        found: booths.map(b, "Booth " + b.metadata.name)
  - id: claim
    kind: converge
    title: The PVC is deleted, and no Pod uses it
    why: The protection finalizer keeps a volume from being deleted while a Pod is still writing to it.
    weight: 36
    items: [2]
    skills: [inspect-resources, persistent-volumes]
    resource: persistentvolumeclaims
    namespace: fair
    with:
      pods: {resource: pods, namespace: fair}
    within: 45
    hold: 0
    conditions:
      - that: '!objects.exists(c, c.metadata.name == "ticket-scans")'
        expect: no PVC ticket-scans
        main: true
        found: '"the PVC still exists"'
      - that: '!pods.exists(p, volumes(p).exists(v, v.claimName == "ticket-scans"))'
        expect: no Pod that uses ticket-scans
        main: true
        found: '"a Pod still uses the deleted PVC"'
  - id: pod-kept
    kind: unchanged
    title: The Pod that uses another PVC still exists
    why: A Pod without a controller is not recreated after it is deleted.
    weight: 8
    resource: pods
    namespace: fair
    name: __OTHER__
    fields: [metadata.deletionTimestamp]
  - id: claim-kept
    kind: unchanged
    title: The other PVC still exists
    why: With the reclaim policy Delete, deleting a PVC also deletes its data.
    weight: 8
    resource: persistentvolumeclaims
    namespace: fair
    name: ticket-sales
    fields: [metadata.deletionTimestamp]
  - id: custom-kept
    kind: unchanged
    title: The other objects in namespace fair still exist
    why: Deleting a CustomResourceDefinition deletes its objects in every namespace.
    weight: 8
    resource: booths.fairground.example
    namespace: fair
    name: information
    fields: [metadata.deletionTimestamp]
    objects:
      - {namespace: fair, fields: [], except: [pods/__USER__, serviceaccounts/default]}
exemptions:
  - {proof: findings, scripts: [namespace-finalizer.sh], reason: The finding names the leftover object but the proof counts a terminating object as deleted.}
explanation: |
  A deleted object remains until its list of finalizers is empty. Each finalizer belongs to a controller, so find out
  what that controller is waiting for before you remove one yourself. Clearing the finalizer of the namespace only
  hides the problem, and leaves the Booth in etcd.
