group: extensions
kubernetes: current
values:
  space: [coast, ridge, delta, harbor, meadow, canyon, tundra, lagoon, summit, valley, fjord, mesa]
  app: [arcade, lens, ledger, catalog, billing, gallery, tickets, mailer, parcel, search, wallet, forum]
  resource:
    - {kind: Backup, type: backup}
    - {kind: Queue, type: queue}
    - {kind: Tunnel, type: tunnel}
    - {kind: Cache, type: cache}
    - {kind: Broker, type: broker}
    - {kind: Mirror, type: mirror}
  size: [2, 3, 5, 8]
drills:
  - id: dr-crd-list
    skills: [crds, api-discovery]
    title: get crd
    par_seconds: 17
    goal: List only the CustomResourceDefinitions of the API group `__SPACE__.example.com` in `/opt/drill/out.txt`.
    tip: 'The name of a CRD is `PLURAL.GROUP`, so `grep` finds all CRDs of an operator.'
    profile: gw
    files: &crd
      crd.yaml: |
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: __TYPE__s.__SPACE__.example.com}
        spec:
          group: __SPACE__.example.com
          scope: Namespaced
          names: {kind: __KIND__, plural: __TYPE__s}
          versions:
            - name: v1
              served: true
              storage: true
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    spec:
                      type: object
                      properties:
                        size: {type: integer, description: The number of instances.}
                        zone: {type: string, description: The zone of the instances.}
    prepare:
      - kubectl create -f crd.yaml
      - sleep 5
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: text
        conditions:
          - that: 'value.contains("__TYPE__s.__SPACE__.example.com") && !value.contains("k8s.io")'
            expect: only the CRDs of that group
            found: value.trim()
    solution:
      - kubectl get crd | grep __SPACE__ > /opt/drill/out.txt
    wrong:
      - ['kubectl get crd > /opt/drill/out.txt']
  - id: dr-crd-explain
    skills: [crds, api-discovery]
    title: explain CRD.FIELD
    par_seconds: 19
    goal: Save the documentation of only the field `spec.size` of the custom resource __KIND__ to `/opt/drill/out.txt`.
    tip: '`explain` reads the schema of the CRD, so it works for custom resources too.'
    files: *crd
    prepare:
      - kubectl create -f crd.yaml
      - sleep 5
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: text
        conditions:
          - that: 'value.contains("The number of instances") && !value.contains("zone")'
            expect: the documentation of that field
            found: value.trim()
    solution:
      - kubectl explain __TYPE__.spec.size > /opt/drill/out.txt
    wrong:
      - ['kubectl explain __TYPE__.spec.zone > /opt/drill/out.txt']
  - id: dr-crd-patch
    skills: [crds]
    title: patch --type=merge
    par_seconds: 23
    goal: Set `spec.size` of the Queue `__APP__` in namespace `__SPACE__` to __SIZE__.
    tip: 'A custom resource has no strategic merge patch, so `patch` needs `--type=merge`. `edit` works too.'
    files:
      crd.yaml: |
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: queues.apps.example.com}
        spec:
          group: apps.example.com
          scope: Namespaced
          names: {kind: Queue, plural: queues}
          versions:
            - name: v1
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      object.yaml: |
        apiVersion: apps.example.com/v1
        kind: Queue
        metadata: {name: __APP__, namespace: __SPACE__}
        spec: {size: 1, zone: east}
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create -f crd.yaml
      - sleep 5
      - kubectl create -f object.yaml
    checks:
      - kind: object
        resource: queues.apps.example.com
        namespace: __SPACE__
        name: __APP__
        conditions:
          - {that: object.spec.size == __SIZE__, expect: the size __SIZE__, found: object.spec.size}
    solution:
      - kubectl patch queue __APP__ -n __SPACE__ --type=merge -p '{"spec":{"size":__SIZE__}}'
    wrong:
      - ['kubectl patch queue __APP__ -n __SPACE__ -p ''{"spec":{"size":__SIZE__}}''']
  - id: dr-kustomize-render
    skills: [kustomize]
    title: kustomize
    par_seconds: 16
    goal: Render the kustomization in `~/__APP__` to `/opt/drill/out.txt`. Do not apply it.
    tip: '`kubectl kustomize` takes the directory, not the file. Read its output before you apply an overlay.'
    files: &overlay
      __APP__/kustomization.yaml: |
        namespace: __SPACE__
        namePrefix: prod-
        resources: [settings.yaml]
      __APP__/settings.yaml: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: __APP__}
        data: {mode: live}
    given: [__APP__/kustomization.yaml, __APP__/settings.yaml]
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: text
        conditions:
          - that: 'value.contains("name: prod-__APP__")'
            expect: the rendered manifest
            found: value.trim()
    solution:
      - kubectl kustomize __APP__ > /opt/drill/out.txt
    wrong:
      - ['cat __APP__/settings.yaml > /opt/drill/out.txt']
  - id: dr-kustomize-apply
    skills: [kustomize]
    title: apply -k
    par_seconds: 9
    goal: Apply the kustomization in `~/__APP__`.
    tip: '`-k` renders the directory first. `-f` applies its files as they are.'
    files: *overlay
    given: [__APP__/kustomization.yaml, __APP__/settings.yaml]
    prepare:
      - kubectl create namespace __SPACE__
    checks:
      - kind: object
        resource: configmaps
        namespace: __SPACE__
        name: prod-__APP__
        conditions:
          - {that: object.data.mode == "live", expect: the data of the kustomization, found: object.data}
    solution:
      - kubectl apply -k __APP__
    also:
      - ['kubectl kustomize __APP__ | kubectl apply -f -']
    wrong:
      - ['kubectl apply -f __APP__']
