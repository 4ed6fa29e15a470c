# yaml-language-server: $schema=../../lab.schema.json
id: ca-helm-operator-resource
title: Install an operator with Helm and use its CRD
domain: cluster-architecture
competency: Understand CRDs, install and configure operators
skills: [crds, helm, api-discovery]
pages: [operators, helm]
docs:
  - {title: Using Helm, url: https://helm.sh/docs/intro/using_helm/}
  - {title: Custom Resources, url: https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/custom-resources/}
difficulty: 2
minutes: 8
kubernetes: current
namespace: __NS__
values:
  ns: [treasury, bursary]
  release: [warden, steward]
  version: [0.6.2, 0.6.1]
  members: [3, 1]
  unsealing:
    - {seal: pkcs11, method: a hardware security module}
    - {seal: transit, method: another store}
task: |
  **Context**

  The chart `keeper` in the Helm repository `http://charts.lab:8080` installs an operator that manages secret stores.

  **Task**

  1. Install version `__VERSION__` of the chart as the release `__RELEASE__` in a new namespace, `keeper-system`.
  2. Using the operator's custom resource, create a secret store `payroll` in namespace `__NS__`. Set its number of
     members to `__MEMBERS__`, and have it unsealed (unlocked after each start) automatically by __METHOD__.
  3. Ensure that the operator reports the store as `Ready`.
passages:
  1: helm#find-and-install-a-chart
  2: operators#create-a-custom-resource
  3: operators#check-the-status
hints:
  - items: [1]
    text: Add the repository with `helm repo add`. `helm install` has the flags `--version` and `--create-namespace`.
  - items: [2]
    text: After the installation, `kubectl get crds` and `kubectl api-resources` show the new kind and its API version.
  - items: [2]
    text: '`kubectl explain vaultlet.spec` describes the fields and the values that they accept.'
prepare:
  - kubectl create namespace __NS__
checks:
  - id: release
    kind: object
    title: The Helm release is installed
    why: Helm cannot upgrade or uninstall objects that were applied without a release.
    weight: 20
    items: [1]
    skills: [helm]
    resource: secrets
    namespace: keeper-system
    selector: owner=helm,name=__RELEASE__
    conditions:
      - that: objects.exists(s, s.metadata.labels.status == "deployed")
        expect: a deployed release __RELEASE__ in namespace keeper-system
        found: objects.map(s, s.metadata.labels.status)
  - id: version
    kind: host
    title: The operator has the requested chart version
    why: Without --version, Helm installs the newest chart, which may bring an untested operator.
    weight: 20
    items: [1]
    skills: [helm]
    host: controlplane
    run:
      chart: helm list -n keeper-system -o json | jq -r '.[] | select(.name == "__RELEASE__") | .chart'
    with:
      operators: {resource: deployments.apps, namespace: keeper-system, selector: app.kubernetes.io/instance=__RELEASE__}
    conditions:
      - that: chart.stdout.trim() == "keeper-__VERSION__"
        expect: a release of the chart keeper-__VERSION__
        found: 'chart.stdout.trim() == "" ? "no release __RELEASE__ in namespace keeper-system" : chart.stdout.trim()'
      - that: chart.stdout.trim() != "keeper-__VERSION__" || size(operators) == 1
        expect: the operator's Deployment from that release
        found: string(size(operators)) + " Deployments"
  - id: store
    kind: object
    title: The store has the required number of members
    why: An omitted field gets the default from the CRD's schema, without any warning.
    weight: 15
    items: [2]
    after: [1]
    skills: [crds, api-discovery]
    resource: vaultlets.keeper.example.com
    namespace: __NS__
    name: payroll
    conditions:
      - that: object.spec.members == __MEMBERS__
        expect: 'number of members: __MEMBERS__'
  - id: seal
    kind: object
    title: The store is unsealed as required
    why: An omitted field gets the default from the CRD's schema, without any warning.
    weight: 20
    items: [2]
    after: [1]
    skills: [crds, api-discovery]
    resource: vaultlets.keeper.example.com
    namespace: __NS__
    name: payroll
    conditions:
      - that: object.spec.seal == "__SEAL__"
        expect: automatic unsealing by __METHOD__
  - id: ready
    kind: converge
    title: The operator reports the store as Ready
    why: A custom resource has no effect until its operator reconciles it.
    weight: 25
    items: [3]
    after: [1, 2]
    skills: [crds]
    resource: vaultlets.keeper.example.com
    namespace: __NS__
    name: payroll
    within: 90
    conditions:
      - that: object.status.phase == "Ready"
        expect: the phase Ready
        found: object.?status.?phase.orValue("the operator has not reported a status")
explanation: |
  The chart installs the CustomResourceDefinition from its `crds` directory, and then the operator, which creates a
  StatefulSet for each Vaultlet. `seal` is optional, so a Vaultlet without it becomes `Ready` too, but must be unsealed
  manually after every restart.
