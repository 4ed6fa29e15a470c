# yaml-language-server: $schema=../../lab.schema.json
id: wl-rollout-undo-revision
title: Roll back a Deployment to a specific revision
domain: workloads-scheduling
competency: Understand application deployments and how to perform rolling update and rollbacks
skills: [rollouts, deployments]
docs:
  - {title: Deployments, url: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/}
difficulty: 1
minutes: 4
kubernetes: current
anywhere: true
namespace: __NS__
values:
  ns: [newsroom, pressroom, studio]
  app: [bulletin, leaflet, gazette]
  wanted: [cedar, alder, birch]
task: |
  **Context**

  The Deployment `__APP__` in namespace `__NS__` has five revisions. The two most recent revisions are broken.

  **Task**

  1. Roll back `__APP__` to the revision with the change cause `edition __WANTED__`, and ensure that the rollout completes.
  2. After the rollback, write the Deployment's current revision number to `~/revision.txt`.
passages:
  1: deployments#roll-back
  2: deployments#roll-back
hints:
  - items: [1]
    text: '`kubectl rollout history` lists the revisions and their change causes. Add `--revision=N` to see the Pod template of one revision.'
  - items: [1]
    text: '`kubectl rollout undo` returns to the previous revision unless you specify `--to-revision`.'
  - items: [2]
    text: Check the history again after the rollback. The restored revision has a new number.
prepare:
  - kubectl create -f alder.yaml
  - settle
  - kubectl replace -f birch.yaml
  - settle
  - kubectl replace -f cedar.yaml
  - settle
  - kubectl replace -f elder.yaml
  - sleep 25
  - kubectl replace -f elder-again.yaml
  - sleep 40
checks:
  - id: template
    kind: object
    title: The Pod template matches the requested revision
    why: Reverting only some fields produces a Pod template that was never tested.
    weight: 50
    items: [1]
    skills: [rollouts]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    conditions:
      - that: object.spec.template.spec.containers.map(c, shortImage(c.image)) == [{"alder":"nginx:1.27", "birch":"nginx:1.28", "cedar":"httpd:2.4"}["__WANTED__"]]
        expect: the image of edition __WANTED__
        main: true
      - that: mainContainer(object, "press").env.map(e, e.name + "=" + e.value) == ["EDITION=__WANTED__", "COLUMNS_PER_PAGE=" + {"alder":"4", "birch":"5", "cedar":"3"}["__WANTED__"]]
        expect: the environment variables of edition __WANTED__
        main: true
        found: env(mainContainer(object, "press")).map(e, e.name + "=" + e.value)
      - that: size(commandLine(mainContainer(object, "press"))) == 0
        expect: no command or arguments, as in edition __WANTED__
        main: true
        found: commandLine(mainContainer(object, "press")).join(" ")
      - that: request(mainContainer(object, "press"), "memory") == quantity({"alder":"24Mi", "birch":"32Mi", "cedar":"48Mi"}["__WANTED__"])
        expect: the memory request of edition __WANTED__
        main: true
  - id: complete
    kind: converge
    title: The rollback is complete
    why: Until the rollout completes, Pods of other revisions remain and may still serve traffic.
    weight: 30
    items: [1]
    skills: [rollouts, deployments]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    with:
      pods: {resource: pods, namespace: __NS__, selector: app=__APP__}
    within: 60
    conditions:
      - that: rolloutComplete(object, 3)
        expect: 3 updated and available replicas
        main: true
        found: describeRollout(object)
      - that: size(ownedPods(object, pods)) == 3 && ownedPods(object, pods).all(p, mainContainer(p, "press").env.exists(e, e.value == "__WANTED__"))
        expect: 3 Pods of edition __WANTED__
        main: true
        found: ownedPods(object, pods).map(p, env(mainContainer(p, "press")).filter(e, e.name == "EDITION").map(e, "edition " + e.value).join(""))
  - id: number
    kind: file
    title: revision.txt contains the current revision number
    why: A rollback renumbers the restored revision, so its old number is no longer valid for --to-revision.
    weight: 20
    items: [2]
    after: [1]
    skills: [rollouts]
    path: revision.txt
    as: word
    with:
      deployment: {resource: deployments.apps, namespace: __NS__, name: __APP__}
    conditions:
      - that: value == deployment.metadata.annotations["deployment.kubernetes.io/revision"] && int(value) > 5
        expect: the current revision number after the rollback
        found: value
explanation: |
  A Deployment keeps a ReplicaSet for each revision, and a rollback scales that ReplicaSet up again. Without
  `--to-revision`, `kubectl rollout undo` returns to the previous revision, which is also broken here. Reverting only
  the image would leave the other changes in place.
