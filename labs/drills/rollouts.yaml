group: rollouts
kubernetes: current
skills: [rollouts]
values:
  space: [coast, ridge, delta, harbor, meadow, canyon, tundra, lagoon, summit, valley, fjord, mesa]
  app: [arcade, lens, ledger, catalog, billing, gallery, tickets, mailer, parcel, search, wallet, forum]
  cause: [fix glare, security patch, new theme]
drills:
  - id: dr-rollout-restart
    title: rollout restart
    par_seconds: 19
    goal: In namespace `__SPACE__`, perform a rolling restart of the Deployment `__APP__` without changing its container or replica count.
    tip: '`rollout restart` changes an annotation of the Pod template, which starts a rollout.'
    files: &lens
      __APP__.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: __APP__}
        spec:
          replicas: 3
          selector: {matchLabels: {app: __APP__}}
          template:
            metadata: {labels: {app: __APP__}}
            spec:
              containers: [{name: app, image: 'nginx:1.27'}]
    prepare: &withLens
      - kubectl create namespace __SPACE__
      - kubectl apply -n __SPACE__ -f __APP__.yaml
      - settle
    checks:
      - kind: converge
        resource: deployments.apps
        namespace: __SPACE__
        name: __APP__
        conditions:
          - {that: 'object.metadata.annotations["deployment.kubernetes.io/revision"] != "1"', expect: a new revision, found: '"the Deployment is still at revision 1"'}
          - {that: 'object.spec.template.spec.containers.map(c, shortImage(c.image)) == ["nginx:1.27"] && size(env(object.spec.template.spec.containers[0])) == 0 && object.spec.replicas == 3', expect: 3 replicas of nginx:1.27 with no environment variables, found: 'string(object.spec.replicas) + " replicas of " + object.spec.template.spec.containers.map(c, c.image + (has(c.env) ? " with " + c.env.map(e, e.name).join(", ") : "")).join(" and ")'}
          - {that: 'rolloutComplete(object, 3)', expect: 3 updated and available replicas, found: 'describeRollout(object)'}
      - kind: unchanged
        objects:
          - {resource: deployments.apps, namespace: __SPACE__, name: __APP__, fields: [spec.template.spec.containers]}
    solution:
      - kubectl rollout restart deploy __APP__ -n __SPACE__
    wrong:
      - ['kubectl delete pod -n __SPACE__ -l app=__APP__']
      - ['kubectl set env deploy __APP__ -n __SPACE__ RESTARTED=yes']
  - id: dr-rollout-undo
    title: rollout undo
    par_seconds: 20
    goal: In namespace `__SPACE__`, roll back the Deployment `__APP__` to revision __REVISION__.
    tip: Without `--to-revision`, `undo` returns to the previous revision. `rollout history` lists the revisions.
    values:
      target: [{revision: 1, image: 'nginx:1.27'}, {revision: 2, image: 'nginx:1.28'}]
    files: *lens
    prepare: &revisions
      - kubectl create namespace __SPACE__
      - kubectl apply -n __SPACE__ -f __APP__.yaml
      - settle
      - kubectl set image deployment/__APP__ app=nginx:1.28 -n __SPACE__
      - settle
      - kubectl set image deployment/__APP__ app=nginx:1.30 -n __SPACE__
      - settle
      - kubectl set env deployment/__APP__ STAGE=late -n __SPACE__
      - settle
      - kubectl rollout undo deployment/__APP__ -n __SPACE__ --to-revision=3
    checks:
      - kind: object
        resource: deployments.apps
        namespace: __SPACE__
        name: __APP__
        conditions:
          - {that: 'shortImage(object.spec.template.spec.containers[0].image) == "__IMAGE__"', expect: the image of revision __REVISION__}
          - {that: 'size(env(object.spec.template.spec.containers[0])) == 0', expect: 'no environment variables, as in revision __REVISION__', found: 'object.spec.template.spec.containers[0].env.map(e, e.name)'}
          - {that: 'has(object.metadata.annotations) && object.metadata.annotations["deployment.kubernetes.io/revision"] != "5"', expect: a new revision from the rollback, found: '"the Deployment is still at revision 5"'}
    solution:
      - kubectl rollout undo deploy __APP__ -n __SPACE__ --to-revision=__REVISION__
    wrong:
      - ['kubectl rollout undo deploy __APP__ -n __SPACE__']
      - ['kubectl rollout undo deploy __APP__ -n __SPACE__', 'kubectl set image deploy __APP__ -n __SPACE__ app=nginx:1.27']
  - id: dr-rollout-cause
    title: annotate change-cause
    par_seconds: 42
    goal: In namespace `__SPACE__`, update the Deployment `__APP__` to the image `nginx:1.29`, and record `__CAUSE__` as the change cause of that revision.
    tip: Annotate after the update. The annotation is copied to the current ReplicaSet, so an earlier one relabels the old revision.
    files: *lens
    prepare: *withLens
    checks:
      - kind: converge
        resource: replicasets.apps
        namespace: __SPACE__
        selector: app=__APP__
        conditions:
          - that: >-
              objects.exists(r, r.spec.template.spec.containers[0].image == "nginx:1.29" && r.metadata.annotations[?"kubernetes.io/change-cause"].orValue("") == "__CAUSE__")
            expect: a revision with the image nginx:1.29 and the change cause "__CAUSE__"
            found: objects.map(r, "ReplicaSet " + r.metadata.name + " with " + r.spec.template.spec.containers[0].image + " (" + r.metadata.annotations[?"kubernetes.io/change-cause"].orValue("no change cause") + ")")
    solution:
      - kubectl set image deploy __APP__ -n __SPACE__ app=nginx:1.29
      - kubectl annotate deploy __APP__ -n __SPACE__ kubernetes.io/change-cause="__CAUSE__"
    wrong:
      - ['kubectl set image deploy __APP__ -n __SPACE__ app=nginx:1.29']
  - id: dr-rollout-pause
    title: rollout pause
    par_seconds: 17
    goal: In namespace `__SPACE__`, pause the rollout of the Deployment `__APP__`. Do not scale it.
    tip: While a Deployment is paused, changes to its Pod template start no rollout. `rollout resume` applies them together.
    files: *lens
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl apply -n __SPACE__ -f __APP__.yaml
      - settle
      - kubectl set image deployment/__APP__ app=nginx:1.99999 -n __SPACE__
    checks:
      - kind: object
        resource: deployments.apps
        namespace: __SPACE__
        name: __APP__
        conditions:
          - {that: 'object.spec.?paused.orValue(false) && object.spec.replicas == 3', expect: a paused Deployment with 3 replicas, found: '(object.spec.?paused.orValue(false) ? "paused" : "not paused") + ", replicas: " + string(object.spec.replicas)'}
    solution:
      - kubectl rollout pause deploy __APP__ -n __SPACE__
    also:
      - ['kubectl patch deploy __APP__ -n __SPACE__ -p ''{"spec":{"paused":true}}''']
    wrong:
      - ['kubectl scale deploy __APP__ -n __SPACE__ --replicas=0']
  - id: dr-autoscale
    skills: [autoscaling]
    title: autoscale
    par_seconds: 24
    goal: In namespace `__SPACE__`, autoscale the Deployment `__APP__` between 2 and __MOST__ replicas, with a target CPU utilization of __LOAD__%.
    tip: Include the `%` sign. Without it, `--cpu` sets an average amount of CPU instead of a utilization.
    values:
      most: [6, 8]
      load: [70, 60, 45, 55, 65, 75]
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create deployment __APP__ -n __SPACE__ --image=nginx:1.29
    checks:
      - kind: object
        resource: horizontalpodautoscalers.autoscaling
        namespace: __SPACE__
        conditions:
          - {that: 'objects.filter(h, h.spec.scaleTargetRef.name == "__APP__" && h.spec.scaleTargetRef.kind == "Deployment").size() == 1 && size(objects) == 1', expect: 'one HorizontalPodAutoscaler, for Deployment __APP__', found: 'objects.map(h, "HorizontalPodAutoscaler " + h.metadata.name + " for " + h.spec.scaleTargetRef.kind + " " + h.spec.scaleTargetRef.name)'}
          - {that: 'objects.exists(h, h.spec.minReplicas == 2 && h.spec.maxReplicas == __MOST__)', expect: 2 to __MOST__ replicas, found: 'objects.map(h, "HorizontalPodAutoscaler " + h.metadata.name + " with " + string(h.spec.minReplicas) + " to " + string(h.spec.maxReplicas))'}
          - that: 'objects.exists(h, h.spec.metrics.exists(m, m.type == "Resource" && m.resource.name == "cpu" && m.resource.target.type == "Utilization" && m.resource.target.averageUtilization == __LOAD__))'
            expect: a target CPU utilization of __LOAD__%
            found: 'objects.map(h, "HorizontalPodAutoscaler " + h.metadata.name + " with " + h.spec.metrics.map(m, has(m.resource) ? m.resource.name + (has(m.resource.target.averageUtilization) ? " utilization of " + string(m.resource.target.averageUtilization) + "%" : " average value of " + m.resource.target.?averageValue.orValue("0")) : m.type + " metric").join(" and "))'
    solution:
      - kubectl autoscale deploy __APP__ -n __SPACE__ --min=2 --max=__MOST__ --cpu=__LOAD__%
    also:
      - ['kubectl autoscale deploy __APP__ -n __SPACE__ --min=2 --max=__MOST__ --cpu-percent=__LOAD__']
    wrong:
      - ['kubectl autoscale deploy __APP__ -n __SPACE__ --min=2 --max=__MOST__ --cpu=__LOAD__']
  - id: dr-rollout-resume
    title: rollout resume
    par_seconds: 20
    goal: In namespace `__SPACE__`, the Deployment `__APP__` does not roll out its new image, because it is paused. Let the rollout continue.
    tip: 'A paused Deployment has `spec.paused: true`. You must resume it before you can restart it or roll it back.'
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create deployment __APP__ -n __SPACE__ --image=nginx:1.29
      - kubectl rollout pause deployment/__APP__ -n __SPACE__
      - kubectl set image deployment/__APP__ nginx=nginx:1.30 -n __SPACE__
    checks:
      - kind: object
        resource: deployments.apps
        namespace: __SPACE__
        name: __APP__
        conditions:
          - {that: '!object.spec.?paused.orValue(false)', expect: a Deployment that is not paused, found: '"the Deployment is paused"'}
          - {that: 'shortImage(object.spec.template.spec.containers[0].image) == "nginx:1.30"', expect: 'the new image, nginx:1.30'}
    solution:
      - kubectl rollout resume deploy __APP__ -n __SPACE__
    also:
      - ['kubectl patch deploy __APP__ -n __SPACE__ -p ''{"spec":{"paused":false}}''']
    wrong:
      - [kubectl rollout restart deploy __APP__ -n __SPACE__]
  - id: dr-rollout-strategy
    title: edit maxSurge
    par_seconds: 36
    goal: In namespace `__SPACE__`, allow __SURGE__ extra Pods and no unavailable Pods during rolling updates of the Deployment `__APP__`.
    tip: Both fields take a number or a percentage, and they cannot both be 0. They are under `spec.strategy`.
    values:
      surge: [2, 3, 4]
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create deployment __APP__ -n __SPACE__ --image=nginx:1.29
    checks:
      - kind: object
        resource: deployments.apps
        namespace: __SPACE__
        name: __APP__
        conditions:
          - {that: string(object.spec.strategy.rollingUpdate.maxSurge) == "__SURGE__", expect: a surge of __SURGE__ Pods}
          - {that: 'string(object.spec.strategy.rollingUpdate.maxUnavailable) in ["0", "0%"]', expect: 0 unavailable Pods, found: object.spec.strategy.rollingUpdate.maxUnavailable}
    solution:
      - kubectl edit deploy __APP__ -n __SPACE__
    diff:
      - '     rollingUpdate:'
      - '-      maxSurge: 25%'
      - '-      maxUnavailable: 25%'
      - '+      maxSurge: __SURGE__'
      - '+      maxUnavailable: 0'
    also:
      - ['kubectl patch deploy __APP__ -n __SPACE__ -p ''{"spec":{"strategy":{"rollingUpdate":{"maxSurge":__SURGE__,"maxUnavailable":0}}}}''']
    wrong:
      - ['kubectl patch deploy __APP__ -n __SPACE__ -p ''{"spec":{"strategy":{"rollingUpdate":{"maxSurge":__SURGE__}}}}''']
