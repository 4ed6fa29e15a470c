# yaml-language-server: $schema=../../lab.schema.json
id: ca-helm-template-no-crds
title: Render and install a Helm chart without CRDs
domain: cluster-architecture
competency: Use Helm and Kustomize to install cluster components
skills: [helm]
pages: [helm]
docs:
  - {title: helm template, url: https://helm.sh/docs/helm/helm_template/}
  - {title: helm install, url: https://helm.sh/docs/helm/helm_install/}
difficulty: 2
minutes: 7
kubernetes: current
values:
  space: [flotilla, armada]
  version: [2.3.1, 2.2.4]
task: |
  **Context**

  The chart `flagship` is in the Helm repository `http://charts.lab:8080`. Its CustomResourceDefinitions (CRDs) are
  already installed and are managed by another team.

  **Task**

  1. Render version `__VERSION__` of the chart for the release `flagship` in namespace `__SPACE__`, configured not to
     include the CRDs. Save the output to `~/flagship.yaml`.
  2. Using Helm, install the release `flagship` with the same version and configuration in the new namespace
     `__SPACE__`.

  Do not change other values. Do not modify or delete the existing CRDs, or make them part of the release.
passages:
  1: helm#inspect-releases-and-render-templates
  2: helm#find-and-install-a-chart
hints:
  - items: [1, 2]
    text: Add the repository with `helm repo add`. `helm search repo --versions` lists all versions of its charts.
  - items: [1]
    text: Check the rendered file. `--skip-crds` only skips the chart's `crds` directory.
  - items: [1, 2]
    text: This chart has its CRDs in its templates, and a value controls whether they are rendered. Find it with `helm show values`, and pass it to `helm template` and `helm install` with `--set`.
prepare:
  - ssh controlplane 'helm template flagship --repo http://charts.lab:8080 --version 2.1.0 -s templates/crds.yaml | kubectl apply -f -'
checks:
  - id: rendered
    kind: file
    title: flagship.yaml contains the chart without its CRDs
    why: Applying rendered manifests that include the CRDs would overwrite the versions that the other team manages.
    weight: 40
    items: [1]
    path: flagship.yaml
    as: manifests
    conditions:
      - that: >-
          size(value.filter(d, d.kind == "Deployment").map(d, fields(d)[?"metadata.name"].orValue("")).distinct()) == 2 &&
          value.exists(d, d.kind == "Service")
        expect: the whole chart, with both Deployments and the Service
        found: value.map(d, d.kind)
      - that: >-
          value.map(d, fields(d)).filter(o, o.kind != "CustomResourceDefinition")
          .map(o, o[?"metadata.labels.helm.sh/chart"].orValue("it is not set")).distinct() == ["flagship-__VERSION__"]
        expect: manifests rendered from flagship-__VERSION__
      - that: >-
          value.map(d, fields(d)).all(o, o.kind != "Deployment" ||
          o[?"metadata.labels.helm.sh/chart"].orValue("") != "flagship-__VERSION__" ||
          o[?"spec.template.spec.containers[0].image"].orValue("")
          .contains("nginx:" + {"2.2.4": "1.27", "2.3.1": "1.28"}["__VERSION__"]))
        expect: the image of that chart version
        found: >-
          value.filter(d, d.kind == "Deployment")
          .map(d, fields(d)[?"spec.template.spec.containers[0].image"].orValue("it is not set")).distinct()
      - that: >-
          value.map(d, fields(d)).filter(o, o.kind != "CustomResourceDefinition")
          .map(o, o[?"metadata.labels.app.kubernetes.io/instance"].orValue("it is not set")).distinct() == ["flagship"]
        expect: the release name flagship
      - that: >-
          value.map(d, fields(d)).filter(o, o.kind != "CustomResourceDefinition")
          .map(o, o[?"metadata.namespace"].orValue("it is not set")).distinct() == ["__SPACE__"]
        expect: all resources in namespace __SPACE__
      - that: '!value.exists(d, d.kind == "CustomResourceDefinition")'
        expect: no CRDs
        main: true
        found: '"flagship.yaml contains a CustomResourceDefinition"'
  - id: file-values
    kind: file
    title: flagship.yaml has no other changed values
    why: A file that is rendered with other values does not describe the release.
    weight: 5
    slight: true
    kept: true
    path: flagship.yaml
    as: manifests
    ifExists: true
    conditions:
      # The version, the release name and the namespace belong to item 1, so they are not changed values.
      - that: >-
          value.map(d, fields(d)).filter(o, o.kind != "CustomResourceDefinition")
          .map(o, o.filter(path, !(
          path in ["apiVersion", "kind", "metadata.namespace", "spec.ports[0].name", "spec.ports[0].targetPort"] ||
          path.matches("^metadata.labels.(helm.sh/chart|app.kubernetes.io/(version|managed-by))$") ||
          path.matches("([lL]abels|selector).app.kubernetes.io/(instance|component)$") ||
          path.matches("containers.0..(name|ports.0..(name|containerPort))$") ||
          path.matches("([lL]abels|selector).app.kubernetes.io/name$") && o[path] == "flagship" ||
          path in ["metadata.name", "spec.template.spec.serviceAccountName"] &&
          o[path].replace(o[?"metadata.labels.app.kubernetes.io/instance"].orValue("") + "-flagship", "flagship")
          in ["flagship", "flagship-bridge", "flagship-lookout"] ||
          path + ": " + o[path] in ["spec.replicas: 1", "spec.type: ClusterIP", "spec.ports[0].port: 80",
          "spec.template.spec.containers[0].imagePullPolicy: IfNotPresent",
          "spec.template.spec.containers[0].image: docker.io/nginx:" + o[?"metadata.labels.app.kubernetes.io/version"].orValue("")]
          )).map(path, o.kind + " " + o[?"metadata.name"].orValue("") + " has " + path + ": " + o[path]))
          .filter(list, size(list) > 0) == []
        expect: the chart's defaults for all other values
      - that: 'value.exists(d, d.kind == "ServiceAccount") || !value.exists(d, d.kind == "Service")'
        expect: the ServiceAccount that the chart creates by default
        found: '"flagship.yaml contains no ServiceAccount"'
  - id: release
    kind: host
    title: The release has the required version and configuration
    why: Helm can upgrade and roll back only what is recorded in a release, including its chart version and values.
    weight: 40
    items: [2]
    host: controlplane
    run:
      release: helm list -n __SPACE__ -o json | jq -r '.[] | select(.name == "flagship") | .status + " " + .chart'
      setting: helm get values flagship -n __SPACE__ -o json | jq -r .crds.install
    conditions:
      - that: release.stdout.trim() == "deployed flagship-__VERSION__"
        expect: the release flagship deployed from flagship-__VERSION__
        main: true
        found: 'release.stdout.trim() == "" ? "no release flagship in namespace __SPACE__" : release.stdout.trim()'
      - that: setting.stdout.trim() == "false"
        expect: a release whose values disable the CRDs
        main: true
        found: 'release.stdout.trim() == "" ? "no release flagship in namespace __SPACE__" : "the release''s values do not disable them"'
  - id: release-values
    kind: host
    title: The release has no other changed values
    why: Helm can upgrade and roll back only what is recorded in a release, including its chart version and values.
    weight: 5
    slight: true
    kept: true
    host: controlplane
    run:
      release: helm list -n __SPACE__ -o json | jq -r '.[] | select(.name == "flagship") | .status + " " + .chart'
      values: helm get values flagship -n __SPACE__ --all -o yaml
      defaults: "helm show values flagship --repo http://charts.lab:8080 --version __VERSION__ | sed 's/install: true/install: false/'"
    conditions:
      - that: >-
          release.stdout.trim() != "deployed flagship-__VERSION__" ||
          values.stdout.replace("install: true", "install: false").trim() == defaults.stdout.trim()
        expect: the chart's defaults for all other values
        found: values.stdout.split("\n").filter(l, !(l in defaults.stdout.split("\n"))).map(l, l.trim())
  - id: fleets
    kind: unchanged
    title: The Fleet CRD is unchanged
    why: Uninstalling a release that owns a CRD deletes the CRD and all of its custom resources.
    weight: 5
    resource: customresourcedefinitions.apiextensions.k8s.io
    name: fleets.flagship.example.com
    fields: [metadata.uid, metadata.labels, metadata.annotations, spec]
  - id: orders
    kind: unchanged
    title: The Order CRD is unchanged
    why: Uninstalling a release that owns a CRD deletes the CRD and all of its custom resources.
    weight: 5
    resource: customresourcedefinitions.apiextensions.k8s.io
    name: orders.flagship.example.com
    fields: [metadata.uid, metadata.labels, metadata.annotations, spec]
explanation: |
  A chart can ship CRDs in two ways. `--skip-crds` skips only the files in its `crds` directory. CRDs in the `templates`
  directory are ordinary resources, and only a chart value can disable them. If they are rendered here, the installation
  fails, because Helm does not adopt existing resources by default.
