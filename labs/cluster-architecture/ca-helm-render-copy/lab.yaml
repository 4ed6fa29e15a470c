# yaml-language-server: $schema=../../lab.schema.json
id: ca-helm-render-copy
title: Render a copy of a Helm release
domain: cluster-architecture
competency: Use Helm and Kustomize to install cluster components
skills: [helm]
pages: [helm]
docs:
  - {title: helm template, url: https://helm.sh/docs/helm/helm_template/}
  - {title: helm get values, url: https://helm.sh/docs/helm/helm_get_values/}
difficulty: 2
minutes: 7
kubernetes: current
namespace: hotel
values:
  target: [rehearsal, showroom]
  version: [1.3.1, 1.3.2]
  greeting: [Breakfast is served until ten, The terrace is open]
task: |
  **Context**

  The Helm release `lobby` in namespace `hotel` uses the chart `postcard` from the repository `http://charts.lab:8080`.
  A test team needs a copy of it as plain manifests.

  **Task**

  1. Render the chart for a release named `annex` in namespace `__TARGET__`, and save the output to `~/annex.yaml`. Use
     the current chart version and values of `lobby`, but set `replicaCount` to `1`.
  2. Create the namespace `__TARGET__` and apply the file with kubectl.

  Do not install `annex` as a Helm release. Do not change the release `lobby`.
passages:
  1: helm#inspect-releases-and-render-templates
hints:
  - items: [1]
    text: '`helm list -n hotel` shows the chart version. Without `--version`, Helm uses the latest one.'
  - items: [1]
    text: '`helm get values -o yaml` prints the values of a release in a form that `-f` accepts.'
  - items: [1]
    text: Run `helm template annex REPO/postcard` with `-n`, `--version`, `-f` and `--set`. `--set` takes precedence over `-f`.
prepare:
  - ssh controlplane helm install lobby postcard --repo http://charts.lab:8080 --version 1.2.0 -n hotel --create-namespace --set replicaCount=2,service.port=8080,greeting=Welcome
  - ssh controlplane "helm upgrade lobby postcard --repo http://charts.lab:8080 --version __VERSION__ -n hotel --reset-then-reuse-values --set greeting='__GREETING__',resources.requests.cpu=40m"
checks:
  - id: rendered
    kind: file
    title: annex.yaml contains the rendered chart
    why: Another chart version has different templates and images, so a test of it says little about the release.
    weight: 45
    items: [1]
    path: annex.yaml
    as: lines
    conditions:
      - that: '"kind: Deployment" in value && "helm.sh/chart: postcard-__VERSION__" in value'
        expect: manifests rendered from the chart version of lobby
        found: '!("kind: Deployment" in value) ? "no Deployment" : (value.filter(l, l.startsWith("helm.sh/chart: ")) + ["no helm.sh/chart label"])[0]'
      - that: '!("helm.sh/chart: postcard-__VERSION__" in value) || value.filter(l, l.startsWith("image: ")).all(l, l.matches("nginx:1[.]28.?$"))'
        expect: the image of that chart version
        found: 'value.filter(l, l.startsWith("image: "))'
      - that: '"name: annex-postcard" in value && value.filter(l, l.startsWith("namespace: ")).distinct() == ["namespace: __TARGET__"]'
        expect: objects of the release annex in namespace __TARGET__
        found: 'value.filter(l, l.matches("^(name: .*postcard|namespace: )")).distinct()'
      - that: '"replicas: 1" in value && value.exists(l, l.contains("__GREETING__")) && "cpu: 40m" in value && value.exists(l, l.endsWith("port: 8080"))'
        expect: the values of lobby, with 1 replica
        found: 'value.filter(l, l.matches("^(- )?(replicas|value|cpu|port): [^h]")).map(l, l.replace("- ", ""))'
        why: helm template does not read existing releases, so it uses the chart's defaults for all values that you do not pass.
  - id: applied
    kind: converge
    title: The copy is running
    why: Rendering a chart creates nothing in the cluster.
    weight: 25
    items: [2]
    after: [1]
    resource: deployments.apps
    namespace: __TARGET__
    name: annex-postcard
    conditions:
      - that: rolloutComplete(object)
        expect: all replicas available
      - that: object.metadata.managedFields.exists(f, f.manager.startsWith("kubectl"))
        expect: a Deployment that was applied with kubectl
        found: '"one that " + object.metadata.managedFields[0].manager + " created"'
  - id: matches
    kind: file
    title: The copy matches annex.yaml
    why: A change to the file has no effect until it is applied again.
    weight: 10
    items: [2]
    after: [1]
    path: annex.yaml
    as: lines
    with:
      deployment: {resource: deployments.apps, namespace: __TARGET__, name: annex-postcard}
      service: {resource: services, namespace: __TARGET__, name: annex-postcard}
    conditions:
      - that: >-
          "replicas: " + string(deployment.spec.replicas) in value && "helm.sh/chart: " +
          deployment.metadata.labels["helm.sh/chart"] in value && [mainContainer(deployment, "nginx")].all(c, ([c.image] + env(c).map(e,
          e.value)).all(text, value.exists(l, l.replace("\x22", "").endsWith(": " + text))) && ("cpu: 40m" in value) == (request(c,
          "cpu") == quantity("40m")))
        expect: the Deployment as annex.yaml defines it
        found: >-
          deployment == null ? "no Deployment annex-postcard" : [mainContainer(deployment, "nginx")].map(c,
          string(deployment.spec.replicas) + " replicas of " + c.image + " with " + env(c).map(e, e.value).join(", ") + ", " +
          describeResources(c))[0]
      - that: 'value.exists(l, l.endsWith("port: " + string(service.spec.ports[0].port)))'
        expect: the Service as annex.yaml defines it
        found: 'service == null ? "no Service annex-postcard" : "port " + string(service.spec.ports[0].port)'
  - id: no-release
    kind: absent
    title: No Helm release was installed or upgraded
    why: If both Helm and kubectl manage an object, their changes can conflict or overwrite each other.
    weight: 15
    resource: secrets
    selector: owner=helm
    where: object.metadata.labels.name == "annex" || (object.metadata.labels.name == "lobby" && !(object.metadata.labels.version in ["1", "2"]))
    expect: no release annex, and no new revision of lobby
  - id: lobby
    kind: unchanged
    title: The release lobby is unchanged
    why: The original release is in use while its copy is tested.
    weight: 5
    resource: deployments.apps
    namespace: hotel
    name: lobby-postcard
    fields: [spec]
    objects:
      - {namespace: hotel}
exemptions:
  - {proof: verification, scripts: [relabeled.sh], reason: The script forges the label that shows the version.}
explanation: |
  `helm template` renders a chart locally and stores no release. It knows nothing about `lobby`, so without `--version`
  and the values it would render the newest chart with its defaults. The release name and `-n` become part of the
  rendered names, labels and namespaces.
