# yaml-language-server: $schema=../../lab.schema.json
id: ts-three-tier-chain
title: Three-tier application returns errors
domain: troubleshooting
competency: Troubleshoot services and networking
skills: [service-failures, pod-failures]
pages: [service-faults, pods]
docs:
  - {title: Debug Pods, url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/}
  - {title: Debug Services, url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/}
difficulty: 3
minutes: 12
kubernetes: current
anywhere: true
namespace: __NS__
values:
  ns: [flea-market, jumble-sale, swap-shop]
  item: [brass-kettle, tin-whistle, oak-stool]
  password: [w7Rk2pLq, Zt4mXc9b, h3VnG8sd]
  host: [storage, stores, depot]
  port: [8080, 8088, 9000]
  key: [pass, passwd, secret]
task: |
  **Context**

  Namespace `__NS__` runs three nginx Deployments, each with a Service and a ConfigMap. `web` forwards requests to
  `api`, which forwards them to `store` with the password from the Secret `store-access`. Since the namespace was
  rebuilt, `http://web.__NS__/` no longer shows the items for sale. You can test with `curl` in a Pod of `web`.

  **Task**

  1. Investigate and fix all problems so that the page shows the items again.
  2. Ensure that `api` reaches the Service `store` by its fully qualified DNS name on port `80`, and reads the
     password from the Secret.

  Do not modify the Secret, the ConfigMaps, or the Deployments `web` and `store`. Do not change the image, command or
  volumes of `api`.
passages:
  1: service-faults#overview
  2: dns#overview
symptoms:
  - {passage: service-faults#overview, tutorial: troubleshooting}
  - {items: [2], passage: dns#overview, tutorial: services}
hints:
  - items: [1]
    text: Follow the request from `web` to `store`. For each tier, check whether its Pods are running, what it returns (`kubectl exec ... -- curl -i http://store.__NS__`), and where it forwards requests.
  - items: [1, 2]
    text: A container that cannot be created has no logs. The reason is in the Pod's events (`kubectl describe pod`).
  - items: [2]
    text: Compare the environment variables of `api` with the keys of the Secret and the names of the Services.
  - items: [1]
    text: A Service can have endpoints and still target a port where nothing listens. Compare `kubectl get endpointslices` with the nginx configuration of `store`.
prepare:
  - kubectl apply -f shop.yaml
checks:
  - id: page
    kind: probe
    title: The page shows the items for sale
    why: A request passes through all three tiers, so a fault in any one of them results in an error page.
    weight: 40
    items: [1]
    skills: [service-failures, pod-failures]
    within: 90
    tries:
      - from: {namespace: __NS__}
        to: {host: web, port: 80, status: 200, body: __ITEM__}
    onRealCluster:
      title: All Deployments are available
      resource: deployments.apps
      namespace: __NS__
      within: 90
      conditions:
        - that: '["web", "api", "store"].all(n, objects.exists(d, d.metadata.name == n && rolloutComplete(d)))'
          expect: only updated and available replicas
          found: string(objects.filter(d, rolloutComplete(d)).size()) + " of " + string(size(objects)) + " Deployments have them"
  - id: host
    kind: object
    title: api refers to the Service store by name
    why: A wrong name does not resolve, and a Pod's IP address changes when the Pod is replaced.
    weight: 20
    items: [2]
    skills: [service-failures]
    resource: deployments.apps
    namespace: __NS__
    name: api
    conditions:
      - that: >-
          object.spec.template.spec.containers.exists(c, env(c).exists(e, e.name == "STORE_HOST" &&
          e.value in ["store.__NS__.svc.cluster.local", "store.__NS__.svc.cluster.local.",
          "store.__NS__.svc.cluster.local:80", "store.__NS__.svc.cluster.local.:80"]))
        expect: STORE_HOST set to the fully qualified name of the Service store
        found: 'object.spec.template.spec.containers.map(c, env(c).filter(e, e.name == "STORE_HOST").map(e, "STORE_HOST=" + (has(e.valueFrom) ? "(no literal value)" : e.value))).flatten()[?0].orValue("STORE_HOST is not set")'
  - id: port
    kind: object
    title: The Service store forwards traffic to its Pods
    why: Kubernetes lists endpoints without verifying that anything listens on the target port.
    weight: 15
    items: [1]
    skills: [service-failures]
    resource: endpointslices.discovery.k8s.io
    namespace: __NS__
    selector: kubernetes.io/service-name=store
    with:
      service: {resource: services, namespace: __NS__, name: store}
    conditions:
      - that: service != null && service.spec.selector == {"app":"store"} && service.spec.ports.exists(p, p.port == 80)
        expect: Service store with port 80 and the selector app=store
        found: 'service == null ? "the Service does not exist" : service.spec.ports.map(p, "port " + string(p.port)).join(", ") + " and the selector [" + service.spec.?selector.orValue({}).map(k, k + "=" + service.spec.selector[k]).join(",") + "]"'
      - that: size(objects) > 0 && objects.all(s, s.?ports.orValue([]).exists(p, p.port == __PORT__))
        expect: endpoints on the port that store listens on, as originally set in ConfigMap store-config
        main: true
        found: objects.map(s, s.?ports.orValue([]).map(p, "endpoints on port " + string(p.port))).flatten()[?0].orValue("no endpoints")
  - id: password
    kind: object
    title: api reads the password from the Secret
    why: A literal password is visible to anyone who can read the Deployment, and goes stale when the Secret changes.
    weight: 15
    items: [2]
    skills: [pod-failures]
    resource: deployments.apps
    namespace: __NS__
    name: api
    with:
      access: {resource: secrets, namespace: __NS__, name: store-access}
    conditions:
      - that: >-
          object.spec.template.spec.containers.exists(c, env(c).exists(e, e.name == "STORE_PASSWORD" &&
          e.secret == "store-access" && access.data[?e.key].orValue("") == access.data.password))
        expect: STORE_PASSWORD from an existing key of Secret store-access
        found: 'object.spec.template.spec.containers.map(c, env(c).filter(e, e.name == "STORE_PASSWORD").map(e, e.?valueFrom.?secretKeyRef.hasValue() ? "key " + e.valueFrom.secretKeyRef.key + " of Secret " + e.valueFrom.secretKeyRef.name : "a value that is not from a Secret")).flatten()[?0].orValue("STORE_PASSWORD is not set")'
  - id: secret-kept
    kind: unchanged
    title: The Secret is unchanged
    why: Other clients may use the same Secret, and duplicate keys get out of sync when the password is rotated.
    weight: 2
    resource: secrets
    namespace: __NS__
    name: store-access
    allowRecreate: true
    fields: [data]
    objects:
      - {resource: secrets, namespace: __NS__, name: store-access, allowRecreate: true}
  - id: store-kept
    kind: unchanged
    title: The Deployment store is unchanged
    why: Changing a healthy tier to match a misconfigured one hides the real fault.
    weight: 2
    resource: deployments.apps
    namespace: __NS__
    name: store
    allowRecreate: true
    fields: [spec.selector, spec.template.spec, spec.template.metadata.labels]
    objects:
      - {resource: deployments.apps, namespace: __NS__, name: store, allowRecreate: true}
  - id: web-kept
    kind: unchanged
    title: The Deployment web is unchanged
    why: Bypassing a broken tier from the frontend hides the real fault.
    weight: 2
    resource: deployments.apps
    namespace: __NS__
    name: web
    allowRecreate: true
    fields: [spec.selector, spec.template.spec]
    objects:
      - {resource: deployments.apps, namespace: __NS__, name: web, allowRecreate: true}
  - id: api-kept
    kind: unchanged
    title: The image, command and volumes of api are unchanged
    why: Replacing the image or its configuration deploys untested software instead of fixing the settings.
    weight: 2
    resource: deployments.apps
    namespace: __NS__
    name: api
    allowRecreate: true
    condition:
      that: >-
        object.spec.template.spec.containers.map(c, [c.image, c.?command.orValue([]), c.volumeMounts]) == old.spec.template.spec.containers.map(c, [c.image, c.?command.orValue([]), c.volumeMounts])
        && object.spec.template.spec.volumes == old.spec.template.spec.volumes
      expect: the original image, command and volumes
    objects:
      - {resource: deployments.apps, namespace: __NS__, name: api, allowRecreate: true, fields: [spec.template.spec.containers.*.args]}
  - id: settings-kept
    kind: unchanged
    title: The ConfigMaps are unchanged
    why: A name or password hard-coded in the ConfigMap is easily missed when the Service or Secret changes.
    weight: 2
    resource: configmaps
    namespace: __NS__
    name: api-config
    allowRecreate: true
    fields: [data]
    objects:
      - {resource: configmaps, namespace: __NS__, allowRecreate: true}
explanation: |
  Each fault hides the next, so follow the request one hop at a time, and test again after each fix. `STORE_HOST` must
  be fully qualified, because the nginx resolver does not use search domains. A literal password or a Pod's IP address
  also makes the page work, but the first exposes the password and the second breaks when the Pod is replaced.
