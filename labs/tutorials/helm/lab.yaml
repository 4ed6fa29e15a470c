kind: tutorial
id: helm
order: 21
title: Installing applications with Helm
summary: Find a chart, install it with your own values, upgrade it, and roll back a bad upgrade.
minutes: 15
kubernetes: current
skills: [helm]
drills: [dr-helm-repo-add, dr-helm-install, dr-helm-rollback, dr-helm-uninstall, dr-helm-template]
lab: gen-packaging/install
test: [gen-packaging/install]
testChoices: [new-namespace, replicaCount, service.type, service.port, podLabels.team, resources.limits.memory]
cleanup:
  - kubectl delete namespace post fair --ignore-not-found --wait=false
steps:
  - id: repo
    title: Add a repository
    text: >-
      Helm is a package manager for Kubernetes. Its packages are called charts, and are published in repositories. Add a
      repository under the name `lab`.
    solution: helm repo add lab http://charts.lab:8080
    output: ['"lab" (has been added|already exists with the same)']
    explanation: >-
      Helm saved the name and the list of charts on this host. Nothing changed in the cluster. `helm repo update`
      downloads the list again. To use a chart without adding its repository, pass `--repo URL` and the plain chart
      name.
  - id: search
    title: Find a chart
    text: Search your repositories for `postcard`. `--versions` lists every version instead of only the newest.
    solution: helm search repo postcard --versions
    output: ['^lab/postcard\s+1\.3\.2']
    explanation: >-
      The chart's full name is `lab/postcard`. `CHART VERSION` is the version of the package, which you select with
      `--version`. `APP VERSION` is the version of the software in it.
  - id: values
    title: Read its values
    text: A chart contains templates of manifests. Its settings are called values. Print the values and their defaults.
    solution: helm show values lab/postcard
    output: ['^greeting:', '^replicaCount:']
    explanation: >-
      Each chart chooses its own names. Override a value with `--set replicaCount=2`, and a nested one with dots, as in
      `--set image.tag=1.28`. For many values, write a YAML file and pass it with `-f FILE`.
  - id: template
    title: Preview the manifests
    text: >-
      `helm template` renders the templates with the values, and prints the result. `card` is the name that you choose
      for this installation.
    solution: helm template card lab/postcard --set replicaCount=2
    output: ['^kind: Deployment', 'replicas: 2']
    scrollUp: true
    explanation: >-
      These are ordinary manifests, and the Deployment has `replicas: 2`. Nothing was installed. To save them, redirect
      the output with `>`.
    diagram: |
      templates ──┐
                  ├──> manifests ──> API server
      values ─────┘
  - id: install
    title: Install a release
    text: >-
      An installed chart is called a release. Install version 1.3.2 as the release `card`. `--create-namespace` creates
      the namespace if necessary.
    solution: helm install card lab/postcard --version 1.3.2 -n post --create-namespace --set replicaCount=2
    remove: helm uninstall card -n post
    checks:
      - kind: object
        resource: deployments.apps
        namespace: post
        name: card-postcard
        conditions:
          - {that: 'object.spec.replicas == 2 && object.metadata.labels["helm.sh/chart"] == "postcard-1.3.2"', expect: installed}
    explanation: >-
      Helm created the objects, and recorded them as revision 1 of the release in a Secret in the same namespace. Most
      charts put the release name in the label `app.kubernetes.io/instance`, so you can tell to which release a Pod
      belongs.
  - id: list
    title: Find the release
    text: >-
      `helm list` lists releases, and selects namespaces with the same flags as kubectl. Find `card`.
    hints:
      - Add `-n post` or `-A`.
    solution: helm list -A
    wrong:
      default-namespace: helm list
    output: ['^card\s+post\s']
    explanation: >-
      A release belongs to a namespace, so every command for it needs `-n`. Its status is `deployed`. An interrupted
      command leaves a status such as `pending-install`, and `helm list -A --pending` lists those releases.
  - id: upgrade
    title: Upgrade the release
    text: >-
      `helm upgrade` changes the values or the chart version. Set a new greeting.
    prediction:
      question: How many replicas will the Deployment have?
      choices:
        - text: As many as you installed
          feedback: This upgrade does not keep your earlier `--set`.
        - {text: 'The chart''s default', output: 'card-postcard +\d/1 '}
    solution: |-
      helm upgrade card lab/postcard -n post --set greeting=Hello
      kubectl get deployment -n post
    output: ['card-postcard +\d/\d']
    checks:
      - kind: object
        resource: deployments.apps
        namespace: post
        name: card-postcard
        conditions:
          - &greeting {that: 'object.spec.template.spec.containers[0].env.exists(e, e.value == "Hello")', expect: greeting}
    explanation: >-
      The Deployment has only one replica. An upgrade with `--set` or `-f` starts from the chart's defaults, so your
      earlier value was lost. `--reuse-values` keeps the earlier values. Without `--version`, Helm also moved to the
      newest chart. `helm get values card -n post` shows the values that you have set.
  - id: reuse
    title: Keep the other values
    text: Upgrade `card` to 2 replicas again, without losing the greeting.
    hints:
      - Use `helm upgrade` with `--reuse-values` and `--set replicaCount=2`.
    solution: helm upgrade card lab/postcard -n post --reuse-values --set replicaCount=2
    also:
      both-values: helm upgrade card lab/postcard -n post --set replicaCount=2,greeting=Hello
    wrong:
      reset: helm upgrade card lab/postcard -n post --set replicaCount=2
      scaled: kubectl scale deployment card-postcard -n post --replicas=2
    checks:
      - kind: object
        resource: deployments.apps
        namespace: post
        name: card-postcard
        conditions:
          - &replicas {that: object.spec.replicas == 2, expect: replicas}
          - *greeting
      - kind: object
        resource: secrets
        namespace: post
        selector: owner=helm,name=card
        conditions:
          - {that: size(objects) >= 3, expect: revision}
    explanation: >-
      Each upgrade adds a revision. Change the objects of a release with Helm and not with kubectl, because Helm does
      not record such changes, and a later upgrade can undo them or conflict with them.
  - id: break
    title: Break the release
    text: Upgrade `card` again, and set `image.tag` to `9.99`, which does not exist. Keep the other values.
    prediction:
      question: What will Helm report?
      choices:
        - {text: Success, output: '^STATUS: deployed'}
        - text: An error
          feedback: By default, Helm does not wait for the Pods.
        - text: A rollback
          feedback: Helm rolls back only if you request it.
    hints:
      - Repeat the last command with `--set image.tag=9.99`.
    solution: helm upgrade card lab/postcard -n post --reuse-values --set image.tag=9.99
    checks:
      - kind: object
        resource: deployments.apps
        namespace: post
        name: card-postcard
        conditions:
          - {that: 'object.spec.template.spec.containers[0].image.endsWith(":9.99")', expect: broken}
    explanation: >-
      Helm reports `deployed`, because the API server accepted the objects. `kubectl get pods -n post` shows that the
      new Pod cannot pull its image. With `--wait`, Helm waits for the Pods, and fails if they do not become ready.
  - id: history
    title: List the revisions
    text: Helm keeps the chart and the values of each revision.
    solution: helm history card -n post
    output: ['superseded', 'Upgrade complete']
    explanation: >-
      The last revision is the current one, and the others are `superseded`. `helm rollback RELEASE REVISION` restores
      one of them, or the previous one if you omit the number. `helm get values` with `--revision` shows what a revision
      contained.
  - id: rollback
    title: Roll back
    text: Roll `card` back to the last revision that worked, with 2 replicas and your greeting.
    hints:
      - Use `helm rollback` with the release, the number of the revision, and `-n`.
    solution: helm rollback card -n post
    also:
      numbered: helm rollback card 3 -n post
    wrong:
      first: helm rollback card 1 -n post
    checks:
      - kind: object
        resource: deployments.apps
        namespace: post
        name: card-postcard
        conditions:
          - {that: '!object.spec.template.spec.containers[0].image.endsWith(":9.99")', expect: restored}
          - *replicas
          - *greeting
    explanation: >-
      A rollback does not erase the history. It adds a new revision with the old content. Run `helm history card -n
      post` to see it.
  - id: uninstall
    title: Uninstall the release
    text: >-
      `helm uninstall` deletes a release and its objects. Uninstall `card`.
    hints:
      - Name the release and its namespace.
    solution: helm uninstall card -n post
    wrong:
      only-deployment: kubectl delete deployment card-postcard -n post
    checks:
      - kind: object
        resource: secrets
        namespace: post
        selector: owner=helm,name=card,status=deployed
        conditions:
          - {that: size(objects) == 0, expect: uninstalled}
    explanation: >-
      The objects and the history are deleted, but the namespace remains. If you had deleted only the Deployment with
      kubectl, the release and its other objects would still exist.
  - id: challenge
    title: 'Your turn: install a chart'
    text: >-
      Install the chart `kiosk` as the release `booth` in a new namespace `fair`, with 3 replicas. Use the chart version
      whose app version is 1.28.
    challenge: true
    solution: |-
      helm search repo kiosk --versions
      helm install booth lab/kiosk --version 0.9.1 -n fair --create-namespace --set replicaCount=3
    also:
      values-file: |-
        kubectl create namespace fair
        echo 'replicaCount: 3' > booth.yaml
        helm upgrade --install booth kiosk --repo http://charts.lab:8080 --version 0.9.1 -n fair -f booth.yaml
    wrong:
      newest: helm install booth lab/kiosk -n fair --create-namespace --set replicaCount=3
      unknown-value: helm install booth lab/kiosk --version 0.9.1 -n fair --create-namespace --set replicas=3
      no-release: |-
        kubectl create namespace fair
        helm template booth lab/kiosk --version 0.9.1 -n fair --set replicaCount=3 | kubectl apply -n fair -f -
    checks:
      - kind: object
        resource: secrets
        namespace: fair
        selector: owner=helm,name=booth,status=deployed
        conditions:
          - {that: size(objects) == 1, expect: booth}
      - kind: object
        resource: deployments.apps
        namespace: fair
        selector: app.kubernetes.io/instance=booth
        conditions:
          - {that: 'objects.exists(d, d.metadata.labels["helm.sh/chart"] == "kiosk-0.9.1")', expect: version}
          - {that: 'objects.all(d, d.spec.replicas == 3)', expect: three}
    explanation: >-
      Most charts silently ignore a value whose name is misspelled. Look up the names with `helm show values`, and check
      the result with kubectl. The official page is "Using Helm" on helm.sh.
expectations:
  installed: release card in post, with chart version 1.3.2 and 2 replicas
  greeting: the value greeting is Hello
  replicas: the release has 2 replicas
  revision: a new revision of the release
  broken: the image tag 9.99 in the release card
  restored: an image tag that exists
  uninstalled: the release card is uninstalled
  booth: release booth in the namespace fair
  version: the version of the chart kiosk whose app version is 1.28
  three: the release has 3 replicas
