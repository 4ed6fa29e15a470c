group: helm
kubernetes: current
skills: [helm]
values:
  release: [stall, card, booth, stand, cabin, depot, annex, lodge, patio, foyer, attic, porch]
drills:
  - id: dr-helm-install
    title: helm install
    par_seconds: 28
    goal: Install the Helm chart `kiosk` from the repository `http://charts.lab:8080` as the release `__RELEASE__`, with `replicaCount=__COUNT__`.
    tip: The release name comes before the chart. With `--repo`, you do not need `helm repo add`.
    values:
      count: [2, 3]
    checks:
      - kind: object
        resource: deployments.apps
        namespace: default
        name: __RELEASE__-kiosk
        with:
          releases: {resource: secrets, namespace: default, selector: 'owner=helm,name=__RELEASE__,status=deployed'}
        conditions:
          - {that: size(releases) == 1, expect: a deployed Helm release named __RELEASE__, found: '"no deployed release with that name"'}
          - {that: object.spec.replicas == __COUNT__, expect: __COUNT__ replicas}
    solution:
      - helm install __RELEASE__ kiosk --repo http://charts.lab:8080 --set replicaCount=__COUNT__
    also:
      - ['helm repo add lab http://charts.lab:8080', 'helm install __RELEASE__ lab/kiosk --set replicaCount=__COUNT__']
    wrong:
      - ['helm install __RELEASE__ kiosk --repo http://charts.lab:8080']
      - ['helm template __RELEASE__ kiosk --repo http://charts.lab:8080 --set replicaCount=__COUNT__ | kubectl apply -f -']
  - id: dr-helm-upgrade
    title: helm upgrade
    par_seconds: 32
    goal: Upgrade the Helm release `__RELEASE__` (chart `postcard` from `http://charts.lab:8080`) with `replicaCount=__COUNT__`. Keep its other values.
    tip: Without `--reuse-values`, an upgrade with `--set` resets all other values to the chart's defaults.
    values:
      count: [2, 3]
    prepare: &withCard
      - ssh controlplane helm install __RELEASE__ postcard --repo http://charts.lab:8080 --set greeting=Ahoy
    checks:
      - kind: object
        resource: deployments.apps
        namespace: default
        name: __RELEASE__-postcard
        with:
          releases: {resource: secrets, namespace: default, selector: 'owner=helm,name=__RELEASE__,status=deployed'}
        conditions:
          - {that: 'object.spec.replicas == __COUNT__ && releases.exists(r, r.metadata.labels.version != "1")', expect: a new release revision with __COUNT__ replicas, found: '"revision " + releases.map(r, r.metadata.labels.version).join(", ") + ", replicas: " + string(object.spec.replicas)'}
          - {that: 'object.spec.template.spec.containers[0].env.exists(e, e.value == "Ahoy")', expect: 'the existing greeting, Ahoy', found: 'object.spec.template.spec.containers[0].env.map(e, e.value)'}
    solution:
      - helm upgrade __RELEASE__ postcard --repo http://charts.lab:8080 --reuse-values --set replicaCount=__COUNT__
    also:
      - ['helm upgrade __RELEASE__ postcard --repo http://charts.lab:8080 --set greeting=Ahoy,replicaCount=__COUNT__']
    wrong:
      - ['helm upgrade __RELEASE__ postcard --repo http://charts.lab:8080 --set replicaCount=__COUNT__']
      - ['kubectl scale deploy __RELEASE__-postcard --replicas=__COUNT__']
  - id: dr-helm-rollback
    title: helm rollback
    par_seconds: 12
    goal: Roll back the Helm release `__RELEASE__` to revision __REVISION__.
    tip: '`helm history RELEASE` lists the revisions. A rollback creates a new revision.'
    values:
      target: [{revision: 1, greeting: one}, {revision: 2, greeting: two}]
    prepare:
      - ssh controlplane helm install __RELEASE__ postcard --repo http://charts.lab:8080 --set greeting=one
      - ssh controlplane helm upgrade __RELEASE__ postcard --repo http://charts.lab:8080 --set greeting=two
      - ssh controlplane helm upgrade __RELEASE__ postcard --repo http://charts.lab:8080 --set greeting=three
      - ssh controlplane helm upgrade __RELEASE__ postcard --repo http://charts.lab:8080 --set greeting=four
    checks:
      - kind: object
        resource: deployments.apps
        namespace: default
        name: __RELEASE__-postcard
        with:
          releases: {resource: secrets, namespace: default, selector: 'owner=helm,name=__RELEASE__,status=deployed'}
        conditions:
          - {that: 'releases.exists(r, int(r.metadata.labels.version) > 4)', expect: a new release revision from the rollback, found: 'releases.map(r, "revision " + r.metadata.labels.version)'}
          - that: object.spec.template.spec.containers[0].env.exists(e, e.value == "__GREETING__")
            expect: the greeting from revision __REVISION__
            found: 'object.spec.template.spec.containers[0].env.map(e, e.value)'
    solution:
      - helm rollback __RELEASE__ __REVISION__
    wrong:
      - ['helm rollback __RELEASE__']
      - ['kubectl rollout undo deploy __RELEASE__-postcard --to-revision=__REVISION__']
  - id: dr-helm-uninstall
    title: helm uninstall
    par_seconds: 18
    goal: Find the Helm release `__RELEASE__` in any namespace, and uninstall it.
    tip: A release belongs to a namespace. `helm list -A` shows the releases in all of them.
    values:
      space: [market, harbor]
    prepare:
      - ssh controlplane helm install __RELEASE__ kiosk --repo http://charts.lab:8080 -n __SPACE__ --create-namespace
    checks:
      - kind: absent
        goal: true
        resource: secrets
        namespace: __SPACE__
        name: sh.helm.release.v1.__RELEASE__.v1
        expect: no Helm release __RELEASE__
      - kind: absent
        goal: true
        resource: deployments.apps
        namespace: __SPACE__
        name: __RELEASE__-kiosk
        expect: no resources of the release
    solution:
      - helm list -A
      - helm uninstall __RELEASE__ -n __SPACE__
    wrong:
      - ['helm uninstall __RELEASE__']
      - ['kubectl delete deploy __RELEASE__-kiosk -n __SPACE__']
  - id: dr-helm-values
    title: helm get values
    par_seconds: 20
    goal: Write only the user-supplied values of the Helm release `__RELEASE__` to `/opt/drill/values.yaml`.
    tip: '`helm get values` shows what was set for a release. `helm show values` shows the defaults of a chart.'
    prepare: *withCard
    checks:
      - kind: file
        path: /opt/drill/values.yaml
        as: yaml
        conditions:
          - {that: '"greeting" in value && value.greeting == "Ahoy"', expect: the user-supplied value of greeting, found: '"greeting" in value ? "greeting: " + string(value.greeting) : "no key greeting"'}
          - {that: 'value.all(k, k in ["greeting", "USER-SUPPLIED VALUES"])', expect: only user-supplied values, found: 'value.map(k, k)'}
    solution:
      - helm get values __RELEASE__ -o yaml > /opt/drill/values.yaml
    also:
      - ['helm get values __RELEASE__ > /opt/drill/values.yaml']
    wrong:
      - ['helm get values __RELEASE__ --all > /opt/drill/values.yaml']
      - ['helm show values postcard --repo http://charts.lab:8080 > /opt/drill/values.yaml']
  - id: dr-helm-repo-add
    title: helm repo add
    par_seconds: 30
    goal: Add the Helm repository `http://charts.lab:8080` as `__REPO__`, and write the list of its charts to `/opt/drill/charts.txt`.
    tip: '`helm search repo` reads a local copy of the index, which `helm repo update` refreshes. `--versions` lists all versions.'
    values:
      repo: [lab, local, team]
    checks:
      - kind: file
        path: /opt/drill/charts.txt
        as: text
        conditions:
          - {that: '["flagship", "kiosk", "postcard"].all(chart, value.contains("__REPO__/" + chart))', expect: all charts of the repository __REPO__, found: value}
    solution:
      - helm repo add __REPO__ http://charts.lab:8080
      - helm search repo __REPO__ > /opt/drill/charts.txt
    also:
      - ['helm repo add __REPO__ http://charts.lab:8080', helm repo update, helm search repo > /opt/drill/charts.txt]
    wrong:
      - ['helm repo add __REPO__ http://charts.lab:8080', helm repo list > /opt/drill/charts.txt]
  - id: dr-helm-template
    title: helm template
    par_seconds: 27
    goal: Render the chart `kiosk` from `http://charts.lab:8080` for the release `__RELEASE__` to `/opt/drill/out.yaml`. Do not install it.
    tip: '`helm template` takes the same arguments as `helm install`, but only prints the manifests.'
    checks:
      - kind: file
        path: /opt/drill/out.yaml
        as: text
        conditions:
          - {that: 'value.contains("kind: Deployment") && value.contains("name: __RELEASE__-kiosk")', expect: the manifests of the release __RELEASE__, found: 'value.contains("kind: Deployment") ? "the manifests of another release" : "no Deployment"'}
      - {kind: absent, resource: deployments.apps, namespace: default, name: __RELEASE__-kiosk, expect: no installed release}
    solution:
      - helm template __RELEASE__ kiosk --repo http://charts.lab:8080 > /opt/drill/out.yaml
    also:
      - ['helm repo add lab http://charts.lab:8080', helm template __RELEASE__ lab/kiosk > /opt/drill/out.yaml]
    wrong:
      - ['helm template kiosk --repo http://charts.lab:8080 > /opt/drill/out.yaml']
      - ['helm install __RELEASE__ kiosk --repo http://charts.lab:8080', 'helm get manifest __RELEASE__ > /opt/drill/out.yaml']
