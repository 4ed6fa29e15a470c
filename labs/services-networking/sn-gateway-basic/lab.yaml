# yaml-language-server: $schema=../../lab.schema.json
id: sn-gateway-basic
title: Create a Gateway and an HTTPRoute
domain: services-networking
competency: Use the Gateway API to manage Ingress traffic
skills: [gateways, http-routes]
docs:
  - title: Gateway API
    url: https://kubernetes.io/docs/concepts/services-networking/gateway/
    search: gateway api
    section: Gateway
  - title: Gateway API
    url: https://kubernetes.io/docs/concepts/services-networking/gateway/
    search: gateway api
    section: HTTPRoute
  - {title: HTTP routing, url: https://gateway-api.sigs.k8s.io/guides/user-guides/http-routing/}
difficulty: 2
minutes: 7
kubernetes: current
profile: gw
namespace: bistro
values:
  host: [bistro.lab, trattoria.lab]
  path: [food, kitchen]
task: |
  **Context**

  The Services `menu` and `drinks` in namespace `bistro` listen on port `8080`. A Gateway API controller is installed
  and provides the GatewayClass `edge`. The hostname below has no DNS record, so test with `curl --resolve`.

  **Task**

  1. Create a Gateway named `bistro-gw` in namespace `bistro` that uses the GatewayClass `edge`. Give it a single HTTP
     listener on port `80` for the hostname `__HOST__`.
  2. Create an HTTPRoute named `bistro` in the same namespace and attach it to the Gateway. Route the path prefix
     `/__PATH__` to `menu`, and all other paths to `drinks`.

  Do not attach any other route to the Gateway.
passages:
  1: gateway-api#overview
  2: gateway-api#create-an-httproute
hints:
  - items: [1, 2]
    text: '`kubectl explain gateway.spec.listeners` and `kubectl explain httproute.spec.rules` list the fields that you need.'
  - items: [2]
    text: An HTTPRoute names its Gateway in `parentRefs`, and each rule names its Services in `backendRefs`. A rule without `matches` handles all remaining requests.
  - items: [2]
    text: '`kubectl describe` shows whether the route was accepted. Get the address from `kubectl get gateway -n bistro` and test with `curl --resolve __HOST__:80:ADDRESS http://__HOST__/`.'
prepare:
  - kubectl apply -f bistro.yaml
checks:
  - id: programmed
    kind: converge
    title: Gateway bistro-gw is programmed
    why: A route with a wrong parentRef is created without an error but never attaches, so clients get a 404 response.
    weight: 15
    items: [1]
    skills: [gateways]
    resource: gateways.gateway.networking.k8s.io
    namespace: bistro
    name: bistro-gw
    within: 60
    conditions:
      - that: hasCondition(object, "Programmed")
        expect: the condition Programmed=True
        found: object.status.conditions.filter(c, c.type == "Programmed").map(c, "Programmed=" + c.status + " (" + c.reason + ")")
  - id: attached
    kind: converge
    title: HTTPRoute bistro is attached to the Gateway
    why: A route has no effect until it is attached to a listener.
    weight: 5
    items: [2]
    after: [1]
    skills: [gateways]
    resource: gateways.gateway.networking.k8s.io
    namespace: bistro
    name: bistro-gw
    within: 60
    with:
      route: {resource: httproutes.gateway.networking.k8s.io, namespace: bistro, name: bistro}
    conditions:
      - that: object.status.?listeners.orValue([]).map(l, l.attachedRoutes).sum() > 0
        expect: an attached route
        main: true
        found: object.status.?listeners.orValue([]).map(l, l.attachedRoutes).sum()
      - that: route != null && parentRefs(route).exists(p, p.namespace == "bistro" && p.name == "bistro-gw")
        expect: HTTPRoute bistro with the parent bistro-gw
        main: true
        found: 'route == null ? "no HTTPRoute named bistro in namespace bistro" : "parentRefs [" + parentRefs(route).map(p, p.namespace + "/" + p.name).join(", ") + "]"'
  - id: answers
    kind: probe
    title: Each path is routed to the correct Service
    why: The path match type and the backend of each rule determine which application receives a request.
    weight: 50
    items: [2]
    after: [1]
    skills: [http-routes]
    tries:
      - from: {host: base}
        to: {gateway: bistro-gw, namespace: bistro, port: 80, name: __HOST__, path: /__PATH__, status: 200, body: the menu}
      - from: {host: base}
        to: {gateway: bistro-gw, namespace: bistro, port: 80, name: __HOST__, path: /__PATH__/today, status: 200, body: the menu}
      - from: {host: base}
        to: {gateway: bistro-gw, namespace: bistro, port: 80, name: __HOST__, path: /wine, status: 200, body: the drinks}
      - from: {host: base}
        to: {gateway: bistro-gw, namespace: bistro, port: 80, name: __HOST__, path: /, status: 200, body: the drinks}
  - id: others
    kind: object
    title: The listener only accepts requests for __HOST__
    why: A listener without a hostname accepts requests for any host that resolves to the address of the Gateway.
    weight: 20
    items: [1]
    skills: [gateways]
    resource: gateways.gateway.networking.k8s.io
    namespace: bistro
    name: bistro-gw
    conditions:
      - that: object.spec.gatewayClassName == "edge"
        expect: GatewayClass edge
      - that: object.spec.listeners.map(l, [l.protocol, string(l.port), l.?hostname.orValue("every name")]) == [["HTTP", "80", "__HOST__"]]
        expect: a single listener, HTTP on port 80 for __HOST__
        main: true
        found: object.spec.listeners.map(l, l.protocol + " on port " + string(l.port) + " for " + l.?hostname.orValue("any hostname"))
  - id: other-routes
    kind: object
    title: No other route is attached to the Gateway
    why: The rules of all attached routes are merged, so another route can take over requests.
    weight: 10
    slight: true
    kept: true
    resource: httproutes.gateway.networking.k8s.io
    with:
      gateways: {resource: gateways.gateway.networking.k8s.io, namespace: bistro}
    conditions:
      - that: objects.all(r, (r.metadata.namespace == "bistro" && r.metadata.name == "bistro") || !parentRefs(r).exists(p, p.namespace == "bistro" && p.name == "bistro-gw"))
        expect: no route other than bistro/bistro with the parent bistro-gw
        found: objects.filter(r, parentRefs(r).exists(p, p.namespace == "bistro" && p.name == "bistro-gw")).map(r, r.metadata.namespace + "/" + r.metadata.name)
      - that: gateways.filter(g, g.metadata.name == "bistro-gw").all(g, g.?status.?listeners.orValue([]).all(l, l.attachedRoutes <= 1))
        expect: at most 1 attached route of any kind
        found: 'gateways.filter(g, g.metadata.name == "bistro-gw")[0].status.listeners.map(l, "attachedRoutes: " + string(l.attachedRoutes))'
exemptions:
  - {proof: findings, scripts: [exact.sh], reason: The check sends a request because many sets of rules are correct.}
explanation: |
  A route attaches when its `parentRefs` name a Gateway whose listener allows it. If requests fail, read the route's
  `Accepted` and `ResolvedRefs` conditions with `kubectl describe`. When several rules match, the longest path wins
  regardless of their order.
