# yaml-language-server: $schema=../../lab.schema.json
id: sn-gateway-cross-namespace
title: Route across namespaces with a shared Gateway
domain: services-networking
competency: Use the Gateway API to manage Ingress traffic
skills: [gateways, http-routes]
docs:
  - title: Cross-Namespace routing
    url: https://gateway-api.sigs.k8s.io/guides/user-guides/multiple-ns/
    search: cross-namespace routing
    section: Shared Gateway
  - {title: Gateway API, url: https://kubernetes.io/docs/concepts/services-networking/gateway/}
  - title: ReferenceGrant
    url: https://gateway-api.sigs.k8s.io/reference/api-types/referencegrant/
    search: referencegrant
    section: Example
difficulty: 3
minutes: 8
kubernetes: current
profile: gw
namespace: ward
values:
  label: [town, public]
task: |
  **Context**

  The HTTPRoute `supply` in namespace `ward` is meant to expose the Service `stock` in namespace `store` at
  `http://ward.lab/`, through the Gateway `town-gw` in namespace `infra`. The Gateway only allows routes from its own
  namespace.

  **Task**

  1. Configure the Gateway to allow routes only from namespaces labeled `gw=__LABEL__`. Add this label to `ward` and to
     no other namespace.
  2. Allow references into `store` only from HTTPRoutes in `ward`, and only to the Service `stock`.
  3. Ensure that `http://ward.lab/` responds at the Gateway's address.

  Do not modify the HTTPRoute.
passages:
  1: gateway-api#overview
  2: gateway-api#route-to-another-namespace
  3: gateway-api#check-the-status
hints:
  - items: [1, 2, 3]
    text: The conditions in `kubectl describe httproute supply -n ward` show why the route does not work. There are two problems.
  - items: [1]
    text: '`kubectl explain gateway.spec.listeners.allowedRoutes.namespaces` shows how a listener selects namespaces by label.'
  - items: [2]
    text: Create a ReferenceGrant in the namespace of the Service. Its `from` names the kind and namespace of the route, and its `to` names the Service.
prepare:
  - kubectl apply -f town.yaml
checks:
  - id: accepted
    kind: converge
    title: The route is accepted and its references are resolved
    why: A route only serves traffic when a listener accepts it and it is permitted to reference its backends.
    weight: 10
    items: [3]
    after: [1, 2]
    skills: [gateways, http-routes]
    resource: httproutes.gateway.networking.k8s.io
    namespace: ward
    name: supply
    within: 30
    conditions:
      - that: parentStatuses(object).exists(p, hasCondition(p, "Accepted"))
        expect: the condition Accepted=True
        main: true
        found: parentStatuses(object).map(p, p.conditions.filter(c, c.type == "Accepted").map(c, "Accepted=" + c.status + " (" + c.reason + ")")).flatten()
      - that: parentStatuses(object).exists(p, hasCondition(p, "ResolvedRefs"))
        expect: the condition ResolvedRefs=True
        main: true
        found: parentStatuses(object).map(p, p.conditions.filter(c, c.type == "ResolvedRefs").map(c, "ResolvedRefs=" + c.status + " (" + c.reason + ")")).flatten()
  - id: answers
    kind: probe
    title: Requests for ward.lab reach the Service stock
    why: Status conditions only describe the configuration, while a request also tests the Gateway and the backend Pods.
    weight: 15
    items: [3]
    after: [1, 2]
    skills: [http-routes]
    tries:
      - from: {host: base}
        to: {gateway: town-gw, namespace: infra, port: 80, name: ward.lab, status: 200, body: the stock}
  - id: label
    kind: object
    title: Only namespaces labeled gw=__LABEL__ can attach routes
    why: Any namespace that can attach routes to a shared Gateway can take over the hostnames and paths of other teams.
    weight: 35
    items: [1]
    skills: [gateways]
    resource: gateways.gateway.networking.k8s.io
    namespace: infra
    name: town-gw
    with:
      homes: {resource: namespaces, selector: gw=__LABEL__}
    conditions:
      - that: >-
          object.spec.listeners.all(l, l.allowedRoutes.namespaces.from == "Selector" && (l.allowedRoutes.namespaces.selector == {"matchLabels": {"gw": "__LABEL__"}} ||
          l.allowedRoutes.namespaces.selector == {"matchExpressions": [{"key": "gw", "operator": "In", "values": ["__LABEL__"]}]}))
        expect: listeners that allow routes from namespaces labeled gw=__LABEL__
        main: true
        found: 'object.spec.listeners.map(l, l.allowedRoutes.namespaces.from != "Selector" ? "from: " + l.allowedRoutes.namespaces.from : "the selector [" + (l.allowedRoutes.namespaces.?selector.?matchLabels.orValue({}).map(k, k + "=" + l.allowedRoutes.namespaces.selector.matchLabels[k]) + l.allowedRoutes.namespaces.?selector.?matchExpressions.orValue([]).map(e, e.key + " " + e.operator + " " + e.?values.orValue([]).join(","))).join(", ") + "]")'
      - that: homes.map(n, n.metadata.name) == ["ward"]
        expect: the label gw=__LABEL__ on namespace ward only
        main: true
        found: 'size(homes) == 0 ? "no namespace with this label" : "the label on " + homes.map(n, n.metadata.name).join(", ")'
  - id: grant
    kind: object
    title: Access to namespace store is limited to the required Service
    why: A grant that does not name a Service lets routes expose every Service in the namespace, including internal ones.
    weight: 35
    items: [2]
    skills: [gateways]
    resource: referencegrants.gateway.networking.k8s.io
    namespace: store
    selector: '!hidden'
    conditions:
      - that: size(objects) > 0 && objects.all(g, g.spec.from.all(f, f.kind == "HTTPRoute" && f.namespace == "ward") && g.spec.to.all(t, t.kind == "Service" && t.?name.orValue("all") == "stock"))
        expect: permission for HTTPRoutes in ward to reference only Service stock
        found: 'size(objects) == 0 ? "no such permission in namespace store" : objects.map(g, "from " + g.spec.from.map(f, f.kind + " in " + f.namespace).join(", ") + " to " + g.spec.to.map(t, t.kind + " " + t.?name.orValue("(any name)")).join(", ")).join("; ")'
  - id: route-kept
    kind: unchanged
    title: The HTTPRoute is unchanged
    why: The route belongs to another team, and only lacks permission to attach and to reach its backend.
    weight: 5
    objects:
      - {resource: httproutes.gateway.networking.k8s.io, namespace: ward, name: supply, allowRecreate: true}
explanation: |
  A reference across namespaces must be allowed by the owner of its target. A listener's `allowedRoutes` controls
  which routes may attach to the Gateway, and a ReferenceGrant controls which routes may use a Service as a backend.
  Neither replaces the other.
