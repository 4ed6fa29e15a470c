# yaml-language-server: $schema=../../lab.schema.json
id: sn-httproute-canary
title: Split traffic for a canary with an HTTPRoute
domain: services-networking
competency: Use the Gateway API to manage Ingress traffic
skills: [http-routes]
docs:
  - title: HTTP traffic splitting
    url: https://gateway-api.sigs.k8s.io/guides/user-guides/traffic-splitting/
    search: traffic splitting
    section: Canary traffic rollout
  - title: HTTP traffic splitting
    url: https://gateway-api.sigs.k8s.io/guides/user-guides/traffic-splitting/
    search: traffic splitting
    section: Blue-green traffic rollout
  - {title: HTTP routing, url: https://gateway-api.sigs.k8s.io/guides/user-guides/http-routing/}
difficulty: 2
minutes: 7
kubernetes: current
profile: gw
namespace: market
values:
  header: [x-tester, x-preview]
  split: [{share: 10, rest: 90}, {share: 20, rest: 80}]
task: |
  **Context**

  In namespace `market`, the Service `till-v1` serves the stable release of an application and `till-v2` serves a canary
  release. Both listen on port `8080`. The Gateway `shop-gw` already exists in this namespace.

  **Task**

  Create an HTTPRoute named `till` in namespace `market`, attach it to `shop-gw`, and configure it as follows:

  1. Send all requests with the header `__HEADER__: yes` to `till-v2`.
  2. Send __SHARE__% of the remaining traffic to `till-v2`, and the rest to `till-v1`.

  Do not create any other HTTPRoute, and do not scale the Deployments.
passages:
  1: gateway-api#match-headers-and-split-traffic
  2: gateway-api#match-headers-and-split-traffic
hints:
  - items: [1, 2]
    text: Each rule has `matches`, which select requests, and `backendRefs`, each of which can have a `weight`.
  - items: [1]
    text: '`kubectl explain httproute.spec.rules.matches.headers` shows how to match a header. Quote `"yes"` so that YAML does not read it as a boolean.'
  - items: [1, 2]
    text: 'Use two rules: one with the header match and `till-v2` as its only backend, and one without `matches` that has both Services with weights.'
prepare:
  - kubectl apply -f market.yaml
  - kubectl wait -n market --for=condition=Programmed gateway/shop-gw --timeout=120s
checks:
  - id: testers
    kind: probe
    title: Requests with the header always reach till-v2
    why: Testers can only verify the canary release if the header match takes precedence over the weighted rule.
    weight: 40
    items: [1]
    tries:
      - from: {host: base}
        to: {gateway: shop-gw, namespace: market, port: 80, headers: {__HEADER__: 'yes'}, body: till two}
        share: {of: 15, least: 100, most: 100}
  - id: others
    kind: probe
    title: Other requests are split between both Services
    why: Sending only a small share of the traffic to a new release limits the impact if it is faulty.
    weight: 40
    items: [2]
    tries:
      - from: {host: base}
        to: {gateway: shop-gw, namespace: market, port: 80, body: till two}
        share: {of: 120, least: 2, most: 34}
      - from: {host: base}
        to: {gateway: shop-gw, namespace: market, port: 80, headers: {__HEADER__: 'no'}, body: till one}
        share: {of: 20, least: 50, most: 100}
  - id: route
    kind: object
    title: HTTPRoute till sends __SHARE__% of the traffic to till-v2
    why: Weights only apply within one rule, and they set the traffic ratio independently of the number of replicas.
    weight: 15
    items: [2]
    resource: httproutes.gateway.networking.k8s.io
    namespace: market
    name: till
    conditions:
      # Weights are relative, so 9:1 equals 90:10. Earlier releases drew share and rest independently, so in a saved
      # attempt they may not add up to 100. Accept both the ratio in the task and the ratio that those releases required.
      - that: >-
          routeRules(object).exists(u, u.backendRefs.exists(one, one.name == "till-v1" &&
          u.backendRefs.exists(two, two.name == "till-v2" && two.weight > 0 &&
          one.weight * __SHARE__ in [two.weight * (100 - __SHARE__), two.weight * __REST__])))
        expect: a rule that sends __SHARE__% to till-v2 and the rest to till-v1
        main: true
        found: routeRules(object).map(u, u.backendRefs.map(b, b.name + " with weight " + string(b.weight)))
  - id: nothing-else
    kind: object
    title: There is no other HTTPRoute, and the Deployments are not scaled
    why: The weights of one route control the split, regardless of the number of Pods.
    weight: 5
    kept: true
    resource: httproutes.gateway.networking.k8s.io
    with:
      one: {resource: deployments.apps, namespace: market, name: till-v1}
      two: {resource: deployments.apps, namespace: market, name: till-v2}
    conditions:
      - that: objects.all(r, r.metadata.namespace == "market" && r.metadata.name == "till")
        expect: no HTTPRoute other than market/till
        main: true
        found: objects.map(r, r.metadata.namespace + "/" + r.metadata.name)
      - that: one.spec.replicas == 2 && two.spec.replicas == 1
        expect: 2 replicas of till-v1 and 1 replica of till-v2
        main: true
        found: '(one == null ? "0" : string(one.spec.replicas)) + " and " + (two == null ? "0" : string(two.spec.replicas))'
explanation: |
  Weights divide requests independently of the number of Pods, and only their ratio matters. When several rules match,
  the most specific one wins, so the header rule takes precedence regardless of its position. If you add the header
  match to the weighted rule instead, requests without the header get a 404 response.
