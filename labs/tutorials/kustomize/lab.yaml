kind: tutorial
id: kustomize
order: 22
title: Customizing manifests with Kustomize
summary: Deploy one set of manifests to several environments with a base, overlays, and patches.
minutes: 15
kubernetes: current
skills: [kustomize]
drills: [dr-dryrun-yaml, dr-edit-selector]
lab: gen-packaging/create-overlay
test: [gen-packaging/create-overlay]
testChoices: [image, prefix, replicas, label, config]
cleanup:
  - kubectl delete namespace wiki-dev wiki-prod --ignore-not-found --wait=false
reset:
  - ssh base rm -rf /home/candidate/tutorial/wiki/prod
steps:
  - id: base
    title: Read a kustomization
    text: >-
      Kustomize is part of kubectl. It modifies ordinary manifests, without templates. A file named `kustomization.yaml`
      controls it.
    given:
      - tutorial/wiki/base/kustomization.yaml
      - tutorial/wiki/base/deployment.yaml
      - tutorial/wiki/base/service.yaml
      - tutorial/wiki/dev/kustomization.yaml
    prepare: [kubectl apply -f tutorial/wiki-namespaces.yaml]
    solution: cat tutorial/wiki/base/kustomization.yaml
    output: ['^configMapGenerator:']
    explanation: >-
      `resources` lists the manifests to include. Other files in the directory are ignored. `configMapGenerator` creates
      a ConfigMap from the keys and values in `literals`. A directory like this, with what all environments have in
      common, is called a base.
  - id: build
    title: Build it
    text: >-
      `kubectl kustomize` takes a directory, and prints the resulting manifests. It does not change the files or the
      cluster.
    solution: kubectl kustomize tutorial/wiki/base
    output: ['name: wiki-settings-\w{10}$']
    explanation: >-
      The output has a ConfigMap, a Service, and a Deployment. The name of the ConfigMap ends in a hash (a checksum) of
      its content. Kustomize put the same name in the Deployment's `envFrom`, which passes every key of a ConfigMap to
      the container as an environment variable.
  - id: overlay
    title: Read an overlay
    text: >-
      An overlay is a kustomization that includes a base, and lists what is different in one environment. Read the one
      in `tutorial/wiki/dev`.
    hints:
      - Print the file `kustomization.yaml` in that directory with `cat`.
    solution: cat tutorial/wiki/dev/kustomization.yaml
    output: ['^namePrefix: dev-']
    scrollUp: true
    explanation: >-
      The path in `resources` is relative to this file. `namespace`, `namePrefix`, and `labels` apply to all objects,
      and `includeTemplates` also labels the Pods. `replicas` selects a workload by its name in the base. `images`
      selects by the name of the image, not of the container.
    diagram: |2
             ┌──> dev ───> dev-wiki in wiki-dev
      base ──┤
             └──> prod ──> prod-wiki in wiki-prod
  - id: preview
    title: Preview the overlay
    text: Build the overlay without applying it.
    prediction:
      question: What will the Deployment be named?
      choices:
        - text: wiki
          feedback: The overlay's `namePrefix` applies to the objects of the base.
        - {text: dev-wiki, output: 'name: dev-wiki$'}
        - text: wiki-dev
          feedback: That would be the result of `nameSuffix`.
    hints:
      - Use `kubectl kustomize` with the directory of the overlay.
    solution: kubectl kustomize tutorial/wiki/dev
    output: ['name: dev-wiki$', 'image: nginx:1\.28']
    explanation: >-
      The Deployment is `dev-wiki`, with the image `nginx:1.28`. Always preview an overlay, because some mistakes cause
      no error. For example, an entry of `images` that matches nothing is ignored.
  - id: apply
    title: Apply the overlay
    text: With `-k` instead of `-f`, kubectl builds a directory and applies the result.
    solution: kubectl apply -k tutorial/wiki/dev
    checks:
      - kind: object
        resource: deployments.apps
        namespace: wiki-dev
        name: dev-wiki
        conditions:
          - {that: 'object.metadata.name == "dev-wiki"', expect: applied}
    explanation: >-
      The objects are in `wiki-dev`. The field `namespace` does not create that namespace, so the tutorial did. Unlike
      Helm, Kustomize keeps no release or history in the cluster. `kubectl diff -k` shows what an apply would change,
      and `kubectl delete -k` deletes the objects.
  - id: replicas
    title: Change the overlay
    text: >-
      Run 2 replicas in the dev environment. Make the change in the overlay, so that the next apply does not undo it.
      The file is `tutorial/wiki/dev/kustomization.yaml`.
    hints:
      - Change `count` in `tutorial/wiki/dev/kustomization.yaml`, and apply the directory again.
    solution: |-
      vim tutorial/wiki/dev/kustomization.yaml
      kubectl apply -k tutorial/wiki/dev
    edit: |2-
      -    count: 1
      +    count: 2
    wrong:
      scaled: kubectl scale deployment dev-wiki -n wiki-dev --replicas=2
    checks:
      - kind: file
        path: tutorial/wiki/dev/kustomization.yaml
        as: kustomization
        conditions:
          - {that: 'built.exists(o, o.kind == "Deployment" && o.spec.replicas == 2)', expect: count}
      - kind: object
        resource: deployments.apps
        namespace: wiki-dev
        name: dev-wiki
        conditions:
          - {that: object.spec.replicas == 2, expect: scaled}
    explanation: Only the Deployment is `configured`. The base did not change, so other environments are not affected.
  - id: generator
    title: Change the configuration
    text: >-
      In the base, change `THEME` to `dark`, and apply the dev overlay. Changing a ConfigMap normally restarts nothing.
      The file is `tutorial/wiki/base/kustomization.yaml`.
    prediction:
      question: Which value will the Pods have?
      verify: kubectl exec -n wiki-dev deploy/dev-wiki -- printenv THEME
      choices:
        - text: light
          feedback: A generated ConfigMap is not changed in place.
        - text: dark
          output: ^dark$
    hints:
      - Edit `literals` in `tutorial/wiki/base/kustomization.yaml`. Apply `tutorial/wiki/dev`, not the base.
    solution: |-
      vim tutorial/wiki/base/kustomization.yaml
      kubectl apply -k tutorial/wiki/dev
    edit: |2-
      -      - THEME=light
      +      - THEME=dark
    checks:
      - kind: object
        resource: configmaps
        namespace: wiki-dev
        conditions:
          - {that: 'objects.exists(c, c.?data.?THEME.orValue("") == "dark") && objects.filter(c, c.?data.?THEME.hasValue()).size() > 1', expect: dark}
    explanation: >-
      The new content has a new hash, so a new ConfigMap was created. Its name is in the Pod template, so the
      Deployment replaces its Pods. The old ConfigMap remains, because `apply` does not delete objects.
  - id: merge
    title: Extend the ConfigMap in the overlay
    text: >-
      Add `LOG_LEVEL=debug` for dev only. In `tutorial/wiki/dev/kustomization.yaml`, write a `configMapGenerator` like
      that of the base, with the same name and with `behavior: merge`. Apply the overlay.
    hints:
      - >-
        The entry has three fields: `name: wiki-settings`, `behavior: merge`, and `literals: [LOG_LEVEL=debug]`.
    solution: |-
      vim tutorial/wiki/dev/kustomization.yaml
      kubectl apply -k tutorial/wiki/dev
    edit: |2-
      +configMapGenerator:
      +  - name: wiki-settings
      +    behavior: merge
      +    literals:
      +      - LOG_LEVEL=debug
    wrong:
      replaced: |-
        echo 'configMapGenerator: [{name: wiki-settings, behavior: replace, literals: [LOG_LEVEL=debug]}]' >> tutorial/wiki/dev/kustomization.yaml
        kubectl apply -k tutorial/wiki/dev
      base: |-
        echo '      - LOG_LEVEL=debug' >> tutorial/wiki/base/kustomization.yaml
        kubectl apply -k tutorial/wiki/dev
    checks:
      - kind: file
        path: tutorial/wiki/dev/kustomization.yaml
        as: kustomization
        conditions:
          - {that: 'value.?configMapGenerator.orValue([]).exists(g, g.?behavior.orValue("") == "merge")', expect: merged}
      - kind: object
        resource: configmaps
        namespace: wiki-dev
        conditions:
          - {that: 'objects.exists(c, c.?data.?THEME.hasValue() && c.?data.?LOG_LEVEL.orValue("") == "debug")', expect: debug}
    explanation: >-
      The new ConfigMap has `THEME` from the base and `LOG_LEVEL` from the overlay. `behavior: replace` would drop the
      keys of the base. Without `behavior`, the build fails, because the base already has a ConfigMap with this name.
  - id: patch
    title: Read a patch
    text: >-
      For any other change, you write a patch: a partial manifest that Kustomize merges into an object of the base.
    given: [tutorial/wiki/dev/memory.yaml]
    solution: cat tutorial/wiki/dev/memory.yaml
    output: ['memory: 128Mi']
    explanation: >-
      The kind and the name select the object, with its name in the base. The name of the container selects the entry of
      that list. Fields that the patch omits are kept. A patch has no effect until the kustomization lists it under
      `patches`, as `- path: memory.yaml`.
  - id: patched
    title: Use the patch
    text: >-
      Add the patch `memory.yaml` to the dev overlay, and apply it. The file is `tutorial/wiki/dev/kustomization.yaml`.
    hints:
      - >-
        Add the line `patches:` to the overlay's `kustomization.yaml`, and `- path: memory.yaml` below it.
    solution: |-
      vim tutorial/wiki/dev/kustomization.yaml
      kubectl apply -k tutorial/wiki/dev
    edit: |2-
      +patches:
      +  - path: memory.yaml
    wrong:
      imperative: kubectl set resources deployment dev-wiki -n wiki-dev --limits=memory=128Mi
    checks:
      - kind: file
        path: tutorial/wiki/dev/kustomization.yaml
        as: kustomization
        conditions:
          - that: >-
              built.exists(o, o.kind == "Deployment" && limit(mainContainer(o, "nginx"),
              "memory") == quantity("128Mi"))
            expect: listed
      - kind: object
        resource: deployments.apps
        namespace: wiki-dev
        name: dev-wiki
        conditions:
          - {that: 'limit(mainContainer(object, "nginx"), "memory") == quantity("128Mi")', expect: limit}
    explanation: >-
      The container has the limit from the patch, and still has the request from the base.
  - id: operation
    title: Patch a single field
    text: >-
      A patch can also name a `target`, and list JSON patch operations. Read this entry, add it to `patches` in
      `tutorial/wiki/dev/kustomization.yaml`, and apply the overlay.
    given: [tutorial/wiki/node-port.yaml]
    solution: |-
      cat tutorial/wiki/node-port.yaml
      vim tutorial/wiki/dev/kustomization.yaml
      kubectl apply -k tutorial/wiki/dev
    edit: |2-
       patches:
         - path: memory.yaml
      +  - target:
      +      kind: Service
      +      name: wiki
      +    patch: |
      +      - op: add
      +        path: /spec/type
      +        value: NodePort
    wrong:
      imperative: >-
        kubectl patch service dev-wiki -n wiki-dev -p '{"spec": {"type": "NodePort"}}'
    checks:
      - kind: file
        path: tutorial/wiki/dev/kustomization.yaml
        as: kustomization
        conditions:
          - {that: 'built.exists(o, o.kind == "Service" && o.spec.?type.orValue("") == "NodePort")', expect: operation}
      - kind: object
        resource: services
        namespace: wiki-dev
        name: dev-wiki
        conditions:
          - {that: 'object.spec.type == "NodePort"', expect: exposed}
    explanation: >-
      `target` selects the object by its name in the base. The `path` of an operation leads to one field, with a number
      for an entry of a list: `/spec/ports/0/port`. `add` sets the field whether it exists or not, and `remove` deletes
      it.
  - id: selectors
    title: Break the overlay
    text: >-
      In the dev overlay, replace `includeTemplates` with `includeSelectors`, which also adds the label to selectors.
      Apply it. The file is `tutorial/wiki/dev/kustomization.yaml`.
    prediction:
      question: What will happen to the Deployment?
      choices:
        - text: It rolls out new Pods
          feedback: A new selector would orphan the existing ReplicaSets.
        - {text: The change is rejected, output: 'field is immutable'}
    hints:
      - Edit the overlay's `kustomization.yaml`, and run `kubectl apply -k` again.
    solution: |-
      vim tutorial/wiki/dev/kustomization.yaml
      kubectl apply -k tutorial/wiki/dev
    edit: |2-
      -    includeTemplates: true
      +    includeSelectors: true
    output: ['field is immutable']
    explanation: >-
      The selector of an existing Deployment cannot be changed. The older field `commonLabels` causes the same error.
      Note that the Service was still `configured`: kubectl applies each object separately, so an error can leave a
      partial change.
  - id: challenge
    title: 'Your turn: write an overlay'
    text: >-
      Create the overlay `tutorial/wiki/prod` from the base, and apply it. Use the existing namespace `wiki-prod`, the
      name prefix `prod-`, 3 replicas, and the image `nginx:1.29`. Do not put these settings in the base. Create the
      directory with `mkdir`.
    challenge: true
    solution: |-
      mkdir -p tutorial/wiki/prod
      vim tutorial/wiki/prod/kustomization.yaml
      kubectl apply -k tutorial/wiki/prod
    edit: |2-
      +resources: [../base]
      +namespace: wiki-prod
      +namePrefix: prod-
      +replicas: [{name: wiki, count: 3}]
      +images: [{name: nginx, newTag: '1.29'}]
    also:
      copied: |-
        cp -r tutorial/wiki/dev tutorial/wiki/prod
        sed -i 's/dev/prod/; s/count: 2/count: 3/; s/1.28/1.29/' tutorial/wiki/prod/kustomization.yaml
        kubectl kustomize tutorial/wiki/prod | kubectl apply -f -
    wrong:
      not-applied: |-
        cp -r tutorial/wiki/dev tutorial/wiki/prod
        sed -i 's/dev/prod/; s/count: 2/count: 3/; s/1.28/1.29/' tutorial/wiki/prod/kustomization.yaml
      container-name: |-
        cp -r tutorial/wiki/dev tutorial/wiki/prod
        sed -i 's/dev/prod/; s/count: 2/count: 3/; s/1.28/1.29/; s/name: nginx/name: server/' tutorial/wiki/prod/kustomization.yaml
        kubectl apply -k tutorial/wiki/prod
      changed-base: |-
        cp -r tutorial/wiki/dev tutorial/wiki/prod
        sed -i 's/1.27/1.29/' tutorial/wiki/base/deployment.yaml
        sed -i 's/dev/prod/; s/count: 2/count: 3/; s/name: nginx/name: server/' tutorial/wiki/prod/kustomization.yaml
        kubectl apply -k tutorial/wiki/prod
    checks:
      - kind: file
        path: tutorial/wiki/prod/kustomization.yaml
        as: kustomization
        conditions:
          - {that: '(value.?resources.orValue([]) + value.?bases.orValue([])).exists(r, r.matches("/base/?$"))', expect: overlay}
          - {that: 'built.all(o, o.kind == "Namespace" || o.metadata.?namespace.orValue("") == "wiki-prod" && o.metadata.name.startsWith("prod-"))', expect: names}
          - that: >-
              built.exists(o, o.kind == "Deployment" && o.spec.?replicas.orValue(1) == 3 &&
              o.spec.template.spec.containers.map(c, shortImage(c.image)) == ["nginx:1.29"])
            expect: settings
      - kind: file
        path: tutorial/wiki/base/kustomization.yaml
        as: kustomization
        conditions:
          - that: >-
              built.exists(o, o.kind == "Deployment" && o.metadata.name == "wiki" && !has(o.metadata.namespace) &&
              o.spec.?replicas.orValue(1) != 3 && mainContainer(o, "nginx").image == "nginx:1.27")
            expect: base
      - kind: object
        resource: deployments.apps
        namespace: wiki-prod
        name: prod-wiki
        conditions:
          - {that: 'object.spec.replicas == 3 && shortImage(mainContainer(object, "nginx").image) == "nginx:1.29"', expect: deployed}
    explanation: >-
      Both environments now come from one base, and a change to the base reaches each of them at its next apply. Use
      Kustomize to adapt plain manifests, and Helm for software that is published as a chart. The official page is
      "Declarative Management of Kubernetes Objects Using Kustomize" on kubernetes.io.
expectations:
  applied: Deployment dev-wiki in wiki-dev
  count: the dev overlay builds a Deployment with 2 replicas
  scaled: Deployment dev-wiki has 2 replicas in the cluster
  dark: a newly generated ConfigMap in wiki-dev with THEME=dark
  listed: the dev overlay builds a Deployment with the memory limit
  limit: Deployment dev-wiki has the memory limit in the cluster
  overlay: a valid kustomization in tutorial/wiki/prod that includes the base
  names: the overlay sets the namespace wiki-prod and the prefix prod-
  settings: the overlay sets 3 replicas and the image nginx:1.29
  base: the base has none of the production settings, and keeps nginx:1.27
  deployed: the overlay is applied to the cluster
  merged: a configMapGenerator with the behavior merge in the dev overlay
  debug: a ConfigMap in wiki-dev with THEME and LOG_LEVEL=debug
  operation: the dev overlay builds a Service of the type NodePort
  exposed: Service dev-wiki has the type NodePort in the cluster
