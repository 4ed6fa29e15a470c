# yaml-language-server: $schema=../../lab.schema.json
id: wl-rollout-strategy
title: Roll out an update without losing capacity
domain: workloads-scheduling
competency: Understand application deployments and how to perform rolling update and rollbacks
skills: [rollouts, deployments]
docs:
  - title: Deployments
    url: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
    search: deployment
    section: Rolling Update Deployment
difficulty: 2
minutes: 6
kubernetes: current
anywhere: true
namespace: __NS__
values:
  ns: [mainstreet, boardwalk, avenue]
  app: [parade, carnival, procession]
  replicas: [6, 5, 8]
  version: ['1.28', '1.29']
  variable: [MARCHING_ORDER, DRUM_MAJOR]
task: |
  **Context**

  The Deployment `__APP__` in namespace `__NS__` needs all __REPLICAS__ replicas at all times. Its current update strategy removes
  old Pods before their replacements are available.

  **Task**

  1. Configure rolling updates to allow at most 1 Pod above the desired replica count and no unavailable Pods.
  2. Then update the container `band` to the image `nginx:__VERSION__` and set its environment variable `__VARIABLE__` to `brass-first`. Roll out both changes as a single new revision.
  3. Ensure that the rollout completes.

  Do not let the number of available replicas drop below __REPLICAS__ at any time.
passages:
  1: deployments#overview
  2: deployments#combine-changes-in-one-rollout
  3: deployments#update-a-deployment
hints:
  - items: [1]
    text: See the two fields in `kubectl explain deployment.spec.strategy.rollingUpdate`. Change them before you change the Pod template.
  - items: [2]
    text: Every change to the Pod template creates a new revision, unless the Deployment is paused.
  - items: [2]
    text: Run `kubectl rollout pause`, `kubectl set image`, `kubectl set env` and `kubectl rollout resume`, in that order.
prepare:
  - kubectl create -f app.yaml
checks:
  - id: strategy
    kind: object
    title: The update strategy is configured
    why: The rolling update parameters determine how much capacity a Deployment keeps during a rollout.
    weight: 20
    items: [1]
    skills: [rollouts, deployments]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    conditions:
      - that: object.spec.strategy.type == "RollingUpdate"
        expect: the RollingUpdate strategy
        main: true
      - that: '[string(object.spec.strategy.rollingUpdate.maxSurge)].exists(s, s == "1" || s.endsWith("%") && int(s.replace("%", "")) > 0 && int(s.replace("%", "")) * __REPLICAS__ <= 100)'
        expect: a surge of 1 Pod
        main: true
        found: '"maxSurge: " + string(object.spec.strategy.?rollingUpdate.?maxSurge.orValue("not set"))'
      - that: '[string(object.spec.strategy.rollingUpdate.maxUnavailable)].exists(s, s == "0" || s.endsWith("%") && int(s.replace("%", "")) * __REPLICAS__ < 100)'
        expect: no unavailable Pods during an update
        main: true
        found: '"maxUnavailable: " + string(object.spec.strategy.?rollingUpdate.?maxUnavailable.orValue("not set"))'
  - id: one-revision
    kind: history
    title: One new revision contains both changes
    why: Separate changes roll out an untested intermediate revision, which also becomes the default rollback target.
    weight: 30
    items: [2]
    skills: [rollouts]
    resource: replicasets.apps
    namespace: __NS__
    selector: app=__APP__
    ever:
      - that: objects.exists(s, shortImage(mainContainer(s, "band").image) == "nginx:__VERSION__" && env(mainContainer(s, "band")).exists(e, e.name == "__VARIABLE__"))
        expect: a revision with the image nginx:__VERSION__ and the variable __VARIABLE__
        found: 'objects.map(s, mainContainer(s, "band")).map(c, c.image + (env(c).exists(e, e.name == "__VARIABLE__") ? " with" : " without") + " the variable")'
    always:
      - that: size(seen) <= 2
        expect: at most 2 revisions
        found: string(size(seen)) + " revisions"
    onRealCluster:
      title: The Deployment has one new ReplicaSet
      resource: replicasets.apps
      namespace: __NS__
      selector: app=__APP__
      within: 30
      conditions:
        - that: objects.exists(s, shortImage(mainContainer(s, "band").image) == "nginx:__VERSION__" && env(mainContainer(s, "band")).exists(e, e.name == "__VARIABLE__"))
          expect: a revision with the image nginx:__VERSION__ and the variable __VARIABLE__
          found: '"no such revision"'
        - that: size(objects) <= 2
          expect: at most 2 revisions
  - id: never-fewer
    kind: history
    title: All replicas stayed available
    why: When the application needs every replica, each unavailable Pod causes slow or failed requests.
    weight: 20
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    always:
      - that: replicas(object).available >= __REPLICAS__
        expect: at least __REPLICAS__ available replicas
        found: 'object == null ? "no Deployment" : string(replicas(object).available) + " available"'
  - id: updated
    kind: converge
    title: The rollout is complete
    why: An incomplete rollout leaves old Pods serving traffic.
    weight: 20
    items: [3]
    after: [2]
    skills: [rollouts]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    within: 120
    conditions:
      - that: '!object.spec.?paused.orValue(false) && object.spec.replicas == __REPLICAS__'
        expect: __REPLICAS__ desired replicas and a rollout that is not paused
        found: 'string(object.spec.replicas) + " replicas" + (object.spec.?paused.orValue(false) ? ", paused" : "")'
      - that: rolloutComplete(object, __REPLICAS__)
        expect: __REPLICAS__ updated and available replicas
        main: true
        found: describeRollout(object)
      - that: object.metadata.annotations["deployment.kubernetes.io/revision"] != "1"
        expect: a new revision
        found: '"only revision 1"'
  - id: template
    kind: object
    title: The Pod template has both changes
    why: New Pods get their image and their variables from the Pod template.
    weight: 10
    items: [2]
    skills: [rollouts]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    conditions:
      - that: shortImage(mainContainer(object, "band").image) == "nginx:__VERSION__"
        expect: the image nginx:__VERSION__
      - that: env(mainContainer(object, "band")).exists(e, e.name == "__VARIABLE__" && e.value == "brass-first")
        expect: __VARIABLE__=brass-first
        found: env(mainContainer(object, "band")).map(e, e.name + "=" + e.value)
explanation: |
  `maxSurge` and `maxUnavailable` both default to 25%. With `maxUnavailable: 0`, an old Pod is removed only after a new
  Pod is available. `maxSurge` must then be at least 1, or the rollout could never start.
