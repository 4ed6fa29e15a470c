kind: tutorial
id: deployments
order: 5
title: Deployments
summary: Keep several replicas running, scale them, roll out a new version, and roll back a bad one.
minutes: 15
kubernetes: current
skills: [deployments, rollouts, probes]
terms: [Pod template, Probe, Revision, Rollout]
drills: [dr-create-deploy, dr-scale, dr-set-image, dr-edit-readiness-probe, dr-generate-readiness-probe]
lab: gen-workloads/rollback
test: [gen-workloads/update]
testChoices: [surge, spec.replicas, spec.minReadySeconds, spec.revisionHistoryLimit]
cleanup:
  - kubectl delete deployment catalog checkout --ignore-not-found --wait=false
  - kubectl delete pod warmup --ignore-not-found --wait=false
steps:
  - id: create
    title: Create a Deployment
    live: components
    text: >-
      A Deployment keeps a number of identical Pods, called replicas, running. Create one named `catalog` with 2
      replicas of `nginx:1.27`.
    hints:
      - Use `kubectl create deployment` with `--image` and `--replicas`.
    solution: kubectl create deployment catalog --image=nginx:1.27 --replicas=2
    remove: kubectl delete deployment catalog
    eventually: [available]
    checks:
      - kind: object
        resource: deployments.apps
        namespace: default
        name: catalog
        conditions:
          - {that: 'object.spec.replicas == 2 && object.spec.template.spec.containers[0].image == "nginx:1.27"', expect: created}
      - kind: object
        resource: deployments.apps
        namespace: default
        name: catalog
        conditions:
          - &available
            that: rolloutComplete(object)
            expect: available
    explanation: >-
      The Deployment stores the number of replicas and a Pod template, from which all of its Pods are created. kubectl
      added the label `app=catalog` to the template. The Deployment uses this label to recognize its Pods.
  - id: owned
    title: See what was created
    text: List three types of objects at once. `deploy` is short for Deployments, and `rs` for ReplicaSets.
    solution: kubectl get deploy,rs,pods -l app=catalog
    output: ['^replicaset.apps/catalog-', '^pod/catalog-']
    explanation: >-
      The Deployment created a ReplicaSet, and the ReplicaSet created the Pods. Each name starts with the name of its
      owner. A ReplicaSet keeps the Pods of one version of the template running. READY `2/2` on the Deployment means that
      both replicas are ready.
    diagram: |
      Deployment ──> ReplicaSet ─┬─> Pod
                                 └─> Pod
  - id: scale
    title: Scale the Deployment
    live: components
    text: To handle more traffic, change the desired number of replicas.
    solution: kubectl scale deployment catalog --replicas=3
    eventually: [available]
    checks:
      - kind: object
        resource: deployments.apps
        namespace: default
        name: catalog
        conditions:
          - {that: object.spec.replicas == 3, expect: scaled}
          - *available
    explanation: >-
      The ReplicaSet had 2 Pods and needed 3, so it created one. It does the same when a Pod is deleted or its node fails.
      Run `kubectl get pods` and compare the values in the AGE column.
  - id: update
    title: Roll out a new version
    live: components
    text: >-
      Change the image in the Pod template. The argument has the form `CONTAINER=IMAGE`. kubectl named the container
      `nginx`, after its image.
    solution: kubectl set image deployment catalog nginx=nginx:1.28
    checks:
      - kind: object
        resource: deployments.apps
        namespace: default
        name: catalog
        conditions:
          - &current {that: 'object.spec.template.spec.containers[0].image == "nginx:1.28"', expect: updated}
    explanation: >-
      Any change to the Pod template starts a rollout. By default, it is a rolling update: with these 3 replicas, the
      Deployment deletes an old Pod only when a new one is ready. The application stays available throughout.
  - id: status
    title: Wait for the rollout
    text: '`image updated` does not mean that the new version works. `rollout status` waits until all replicas are replaced.'
    solution: kubectl rollout status deployment catalog
    output: ['"catalog" successfully rolled out']
    explanation: >-
      The last line is `successfully rolled out`. If the rollout was still in progress, the lines above it show each
      stage. Use this command to verify every change to a Deployment.
  - id: replicasets
    title: List the ReplicaSets
    text: List the ReplicaSets again.
    prediction:
      question: How many ReplicaSets are there?
      choices:
        - text: 'One, updated'
          feedback: A new Pod template gets a new ReplicaSet, and the old one stays.
        - {text: Two, output: 'AGE\n(catalog-.*\n){2}(?!.)'}
        - text: 'Three, one per Pod'
          feedback: One ReplicaSet manages all Pods of one version.
    hints:
      - Use `kubectl get` with the type `rs`.
    solution: kubectl get rs -l app=catalog
    output: ['catalog-\w+ +0 +0 +0 ', 'catalog-\w+ +3 +3 ']
    explanation: >-
      There are now two ReplicaSets. The rollout scaled the new ReplicaSet up to 3 and the old one down to 0. The
      Deployment keeps the old one as a revision that you can return to. `kubectl rollout history deployment catalog`
      lists the revisions, each with an optional note, its change cause.
  - id: break
    title: Roll out a bad version
    live: components
    text: >-
      Make a mistake on purpose: set the image of `catalog` to `nginx:9.99`, a tag that does not exist.
    prediction:
      question: Which component will notice the mistake?
      verify: sleep 20; kubectl get events -o custom-columns=BY:.reportingComponent,WHAT:.message
      choices:
        - text: The API server
          feedback: It validates the fields, but never contacts an image registry.
        - text: The scheduler
          feedback: It selects a node without testing whether the image exists.
        - {text: A kubelet, output: 'kubelet +Failed to pull image'}
    hints:
      - Use `kubectl set image` with `nginx=IMAGE`.
    solution: kubectl set image deployment catalog nginx=nginx:9.99
    eventually: [failing]
    checks:
      - kind: object
        resource: deployments.apps
        namespace: default
        name: catalog
        conditions:
          - {that: 'object.spec.template.spec.containers[0].image == "nginx:9.99"', expect: broken}
      - kind: object
        resource: pods
        namespace: default
        selector: app=catalog
        conditions:
          - that: >-
              objects.exists(p, containerStatuses(p).exists(s,
              s.state.?waiting.?reason.orValue("").matches("^ErrImage|^ImagePull")))
            expect: failing
    explanation: >-
      kubectl reports `image updated` as before. The API server does not check whether an image exists. The problem
      appears only when a node tries to pull it.
  - id: stuck
    title: Check the rollout
    text: List the Pods of `catalog`.
    prediction:
      question: How many of the 3 old Pods are still running?
      choices:
        - {text: All 3, output: '(1/1 +Running[^]*){3}'}
        - text: Only 2
          feedback: With 3 replicas, a new Pod must be ready before an old one stops.
        - text: None
          feedback: A rolling update replaces Pods gradually, not all at once.
    hints:
      - Use `kubectl get pods`.
    solution: kubectl get pods -l app=catalog
    output: ['catalog-\S+ +0/1 +(ErrImagePull|ImagePullBackOff)']
    explanation: >-
      One new Pod has the status `ErrImagePull` or `ImagePullBackOff`. It never becomes ready, so the Deployment does not
      delete any old Pods, and all 3 are still `Running`. Kubernetes does not roll back by itself.
  - id: undo
    title: Roll back
    live: components
    text: Return to the previous revision.
    solution: kubectl rollout undo deployment catalog
    eventually: [available]
    checks:
      - kind: object
        resource: deployments.apps
        namespace: default
        name: catalog
        conditions: [*current, *available]
    explanation: >-
      The Deployment restored the template with `nginx:1.28` and deleted the failing Pod. The restored revision gets the
      next number. To replace the Pods without changing the version, use `kubectl rollout restart`.
  - id: revision
    title: Roll back to an older revision
    text: >-
      Another `undo` would return to the bad image. List the revisions, and choose the first one by its number.
    solution: |-
      kubectl rollout history deployment catalog
      kubectl rollout undo deployment catalog --to-revision=1
    wrong:
      previous: kubectl rollout undo deployment catalog
    eventually: [available]
    checks:
      - kind: object
        resource: deployments.apps
        namespace: default
        name: catalog
        conditions:
          - {that: 'object.spec.template.spec.containers[0].image == "nginx:1.27"', expect: original}
          - *available
    explanation: >-
      The Deployment runs `nginx:1.27` again. The list had no revision 2, because the last rollback renumbered it. To
      see the image of a revision before you choose it, add `--revision=NUMBER` to `kubectl rollout history`.
  - id: unavailable
    title: Keep every replica available
    text: >-
      `maxUnavailable` is how many replicas a rollout may take down early. In the Deployment `catalog`, change it from
      `25%` to `0`.
    hints:
      - Run `kubectl edit deployment catalog`. The field is in `spec.strategy.rollingUpdate`.
    solution: kubectl edit deployment catalog
    edit: |2-
         strategy:
           rollingUpdate:
             maxSurge: 25%
      -      maxUnavailable: 25%
      +      maxUnavailable: 0
    wrong:
      surge: >-
        kubectl patch deployment catalog -p '{"spec": {"strategy": {"rollingUpdate": {"maxSurge": 0}}}}'
    checks:
      - kind: object
        resource: deployments.apps
        namespace: default
        name: catalog
        conditions:
          - {that: 'string(object.spec.strategy.?rollingUpdate.?maxUnavailable.orValue("")) in ["0", "0%"]', expect: unavailable}
    explanation: >-
      25% is rounded down, so it was already 0 for 3 replicas. With 4, the bad image would have left only 3 ready.
      `maxSurge`, which is rounded up, is how many extra Pods a rollout may create. Neither field is in the Pod
      template, so this change starts no rollout.
  - id: probe
    title: When is a Pod ready?
    text: >-
      A rollout waits for each new Pod to be ready. A readiness probe is a test that defines "ready". Read the probes of
      the new Pod `warmup`, and show the Pod.
    given: [tutorial/warmup.yaml]
    prepare: [kubectl apply -f tutorial/warmup.yaml]
    solution: |-
      cat tutorial/warmup.yaml
      kubectl get pod warmup
    output: ['^warmup +\d/1 +Running']
    explanation: >-
      The Pod is `Running`, but READY is `0/1`. Every 2 seconds, the `readinessProbe` runs `cat /tmp/ready` in the
      container, and the command fails. Instead of `exec`, a probe can open a connection (`tcpSocket`) or send an HTTP
      request, as the second probe does: `httpGet: {path: /, port: 80}`.
  - id: ready
    title: Make the probe succeed
    text: Make the Pod `warmup` ready without changing its manifest. `touch FILE` creates an empty file.
    hints:
      - Use `kubectl exec` to create the file that the probe reads.
    solution: kubectl exec warmup -- touch /tmp/ready
    wrong: {outside: touch /tmp/ready}
    checks:
      - kind: object
        resource: pods
        namespace: default
        name: warmup
        conditions:
          - {that: 'hasCondition(object, "Ready")', expect: probed}
    explanation: >-
      The next probe succeeded. A failing `readinessProbe` only keeps traffic away from the Pod. A failing
      `livenessProbe` restarts the container. A `startupProbe` delays both until a slow application has started. All
      three have the same fields.
  - id: challenge
    title: 'Your turn: update and scale'
    text: >-
      The Deployment `checkout` has one replica of `nginx:1.27`. Change it so that it runs 4 replicas of `nginx:1.28`.
      Its container is not named `nginx`.
    given: [tutorial/checkout.yaml]
    prepare: [kubectl apply -f tutorial/checkout.yaml]
    challenge: true
    solution: |-
      kubectl set image deployment checkout server=nginx:1.28
      kubectl scale deployment checkout --replicas=4
    also:
      manifest: |-
        sed -i 's/1.27/1.28/; s/replicas: 1/replicas: 4/' tutorial/checkout.yaml
        kubectl apply -f tutorial/checkout.yaml
    wrong:
      container-name: |-
        kubectl set image deployment checkout nginx=nginx:1.28
        kubectl scale deployment checkout --replicas=4
      not-scaled: |-
        kubectl set image deployment checkout server=nginx:1.28
    eventually: [available]
    checks:
      - kind: object
        resource: deployments.apps
        namespace: default
        name: checkout
        conditions:
          - {that: 'object.spec.template.spec.containers.all(c, c.image.matches("(^|/)nginx:1[.]28$"))', expect: updated}
          - {that: object.spec.replicas == 4, expect: four}
          - *available
    explanation: >-
      All 4 replicas run the new version. Always change the Deployment rather than its Pods, because a replacement Pod
      is created from the template. For fields that have no command of their own, use `kubectl edit deployment NAME`.
      The official page is "Deployments" on kubernetes.io.
expectations:
  unavailable: maxUnavailable 0 in the Deployment catalog
  created: Deployment catalog with 2 replicas of nginx:1.27
  available: all replicas are ready (this takes a few seconds)
  scaled: Deployment catalog with 3 replicas
  updated: the image nginx:1.28 in the Pod template
  broken: the image nginx:9.99 in the Pod template
  failing: a new Pod (this takes a few seconds)
  four: Deployment checkout with 4 replicas
  probed: Pod warmup is ready
  original: the image nginx:1.27 in the Pod template
