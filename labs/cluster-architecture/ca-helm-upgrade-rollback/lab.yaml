# yaml-language-server: $schema=../../lab.schema.json
id: ca-helm-upgrade-rollback
title: Roll back and upgrade a Helm release
domain: cluster-architecture
competency: Use Helm and Kustomize to install cluster components
skills: [helm]
pages: [helm]
docs:
  - {title: helm history, url: https://helm.sh/docs/helm/helm_history/}
  - {title: helm rollback, url: https://helm.sh/docs/helm/helm_rollback/}
  - {title: helm upgrade, url: https://helm.sh/docs/helm/helm_upgrade/}
difficulty: 2
minutes: 7
kubernetes: current
namespace: mailroom
values:
  greeting: [Greetings from the lighthouse, The weather is fine, See you in spring]
  replicas: [3, 4]
  bad: ['1.92', '1.82']
task: |
  **Context**

  The Helm release `postcard` in namespace `mailroom` uses the chart `postcard` from the repository
  `http://charts.lab:8080`. Its last upgrade failed.

  **Task**

  1. Roll back the release to its last successful revision.
  2. Upgrade the release to chart version `1.4.0` and set the value `replicaCount` to `__REPLICAS__`. Keep all other
     values of that successful revision.
  3. Ensure that all replicas are available.

  Do not uninstall the release.
passages:
  1: helm#upgrade-and-roll-back
  2: helm#upgrade-and-roll-back
hints:
  - items: [1]
    text: '`helm history` shows the status and chart version of each revision.'
  - items: [1]
    text: '`helm rollback` creates a new revision from an earlier one. `helm get values` shows the user-supplied values, and `--revision` selects a revision.'
  - items: [2]
    text: When you pass `--set` to `helm upgrade`, all other values are reset to the chart's defaults unless you add `--reuse-values`.
prepare:
  - ssh controlplane helm install postcard postcard --repo http://charts.lab:8080 --version 1.3.1 -n mailroom --create-namespace --set service.type=NodePort
  - settle
  - ssh controlplane "helm upgrade postcard postcard --repo http://charts.lab:8080 --version 1.3.2 -n mailroom --reuse-values --set greeting='__GREETING__'"
  - settle
  - ssh controlplane 'helm upgrade postcard postcard --repo http://charts.lab:8080 --version 1.3.2 -n mailroom --reuse-values --set image.tag=__BAD__ --wait --timeout 30s || true'
checks:
  - id: history
    kind: host
    title: The history shows the rollback
    why: Future rollbacks and upgrades depend on the revisions and values that are recorded in the release history.
    weight: 25
    items: [1]
    host: controlplane
    run:
      steps: helm history postcard -n mailroom -o json | jq -r '.[].description | split(":")[0]'
    conditions:
      - that: '"Rollback to 2" in steps.stdout.split("\n")'
        expect: a rollback to the last successful revision
        found: steps.stdout.trim().split("\n")
  - id: upgraded
    kind: host
    title: The history shows the upgrade
    why: Future rollbacks and upgrades depend on the revisions and values that are recorded in the release history.
    weight: 10
    items: [2]
    host: controlplane
    run:
      last: >-
        helm history postcard -n mailroom -o json | jq -r '.[-1] | .status + " " + .chart'
      replicas: helm get values postcard -n mailroom -o json | jq -r .replicaCount
    conditions:
      - that: last.stdout.trim() == "deployed postcard-1.4.0"
        expect: the latest revision deployed from postcard-1.4.0
        main: true
        found: 'last.stdout.trim() == "" ? "the release does not exist" : last.stdout.trim()'
      - that: replicas.stdout.trim() == "__REPLICAS__"
        expect: replicaCount set to __REPLICAS__ in the release's values
        main: true
        found: 'replicas.stdout.trim() in ["", "null"] ? "replicaCount is not set" : replicas.stdout.trim()'
  - id: values
    kind: object
    title: The new version keeps the earlier values
    why: Values that are not reused revert to the chart's defaults, which silently changes the application's configuration.
    weight: 40
    items: [2]
    resource: deployments.apps
    namespace: mailroom
    name: postcard
    with:
      service: {resource: services, namespace: mailroom, name: postcard}
    conditions:
      - that: object.metadata.labels["helm.sh/chart"] == "postcard-1.4.0"
        expect: resources from the chart postcard-1.4.0
        found: object.metadata.labels["helm.sh/chart"]
      - that: object.spec.replicas == __REPLICAS__
        expect: __REPLICAS__ replicas
      - that: mainContainer(object, "nginx").env.exists(e, e.name == "GREETING" && e.value == "__GREETING__")
        expect: GREETING set to "__GREETING__"
        main: true
        found: mainContainer(object, "nginx").env.map(e, e.value)
      - that: service != null && service.spec.type == "NodePort"
        expect: a Service of type NodePort
        main: true
        found: 'service == null ? "the Service does not exist" : service.spec.type'
      - that: shortImage(mainContainer(object, "nginx").image) == "nginx:1.29"
        expect: the chart's default image, as in the successful revision
  - id: available
    kind: converge
    title: All replicas are available
    why: Without --wait, Helm reports a release as deployed even if its Pods fail to start.
    weight: 15
    items: [3]
    after: [1]
    resource: deployments.apps
    namespace: mailroom
    name: postcard
    within: 60
    conditions:
      - that: rolloutComplete(object)
        expect: all replicas up to date and available
        found: describeRollout(object)
  - id: installed
    kind: host
    title: The release was not uninstalled
    why: Uninstalling a release deletes its resources, which causes an outage.
    weight: 10
    host: controlplane
    kept: true
    run:
      uninstalled: helm history postcard -n mailroom | grep -ci uninstall
    with:
      revisions: {resource: secrets, namespace: mailroom, selector: 'owner=helm,name=postcard'}
      earlier: {resource: secrets, namespace: mailroom, selector: 'owner=helm,name=postcard', when: start}
    conditions:
      - that: uninstalled.stdout.trim() == "0"
        expect: a release that was never uninstalled
        found: '"the history shows an uninstallation"'
      - that: revisions.exists(r, int(r.metadata.labels.version) > 10 || earlier.exists(e, e.metadata.uid == r.metadata.uid))
        expect: the earlier revisions in the history
        found: revisions.map(r, "a new revision " + r.metadata.labels.version)
explanation: |
  Every install, upgrade and rollback creates a revision, which Helm stores with its chart and values. `--reuse-values`
  takes the values of the last deployed revision, not those of a failed one. `--reset-then-reuse-values` also picks up
  new defaults from the new chart version.
