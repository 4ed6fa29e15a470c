# yaml-language-server: $schema=../../lab.schema.json
id: sn-ingress-paths
title: Create an Ingress with two paths
domain: services-networking
competency: Know how to use Ingress controllers and Ingress resources
skills: [ingress]
docs:
  - {title: Ingress, url: https://kubernetes.io/docs/concepts/services-networking/ingress/}
difficulty: 1
minutes: 5
kubernetes: current
namespace: __NS__
values:
  ns: [bar, teahouse, roastery]
  name: [bar-menu, drinks, counter]
  host: [bar.example, drinks.example, menu.example]
  class: [edge, rim, outer]
  tea: [8080, 8081, 8090]
  coffee: [9090, 9091, 9010]
task: |
  **Context**

  The Services `tea` and `coffee` in namespace `__NS__` must be exposed outside the cluster under one hostname.
  No Ingress controller is installed yet, so you cannot send test requests.

  **Task**

  Create an Ingress named `__NAME__` in namespace `__NS__` as follows:

  1. Use the IngressClass `__CLASS__`.
  2. For the host `__HOST__`, route the path prefix `/tea` to the Service `tea` on port `__TEA__`.
  3. For the same host, route the path prefix `/coffee` to the Service `coffee` on port `__COFFEE__`.

  Do not add rules for any other host.
passages:
  1: ingress#overview
  2: ingress#overview
  3: ingress#overview
hints:
  - items: [1, 2, 3]
    text: '`kubectl create ingress --help` has examples with a class, a host and paths.'
  - items: [2, 3]
    text: 'In `--rule`, an asterisk at the end of the path sets `pathType: Prefix`. Without it, the path type is `Exact`.'
  - items: [2, 3]
    text: Run `kubectl create ingress __NAME__ -n __NS__ --class=__CLASS__ --rule="__HOST__/tea*=tea:__TEA__"` with a second `--rule` for `/coffee`.
prepare:
  - kubectl apply -f drinks.yaml
checks:
  - id: tea
    kind: object
    title: /tea is routed to the Service tea
    why: A wrong host, path or port causes a 404 or 503 response even though the Pods are healthy.
    weight: 30
    items: [2]
    resource: ingresses.networking.k8s.io
    namespace: __NS__
    name: __NAME__
    conditions:
      - that: >-
          ingressPaths(object).exists(p, p.host == "__HOST__" && p.path.matches("^/tea/?$") && p.pathType == "Prefix" &&
          p.backend in ["tea:__TEA__", "tea:pot"])
        expect: __HOST__/tea (Prefix) to tea:__TEA__
        found: describeIngressRules(object)
  - id: coffee
    kind: object
    title: /coffee is routed to the Service coffee
    why: Each path has its own backend, which must name a port of the Service rather than a container port.
    weight: 30
    items: [3]
    resource: ingresses.networking.k8s.io
    namespace: __NS__
    name: __NAME__
    conditions:
      - that: >-
          ingressPaths(object).exists(p, p.host == "__HOST__" && p.path.matches("^/coffee/?$") &&
          p.pathType == "Prefix" && p.backend in ["coffee:__COFFEE__", "coffee:cup"])
        expect: __HOST__/coffee (Prefix) to coffee:__COFFEE__
        found: describeIngressRules(object)
  - id: class
    kind: object
    title: The Ingress has the correct class
    why: A controller ignores an Ingress of another class, so nothing is served and no error is reported.
    weight: 35
    items: [1]
    resource: ingresses.networking.k8s.io
    namespace: __NS__
    name: __NAME__
    conditions:
      - that: object.spec.ingressClassName == "__CLASS__"
        expect: ingressClassName __CLASS__
        found: object.spec.?ingressClassName.orValue("no ingressClassName")
  - id: other-hosts
    kind: object
    title: The Ingress has no rules for other hosts
    why: A rule for another host, or for any host, exposes the Services under names that were not intended.
    weight: 5
    slight: true
    kept: true
    resource: ingresses.networking.k8s.io
    namespace: __NS__
    conditions:
      - that: objects.filter(i, i.metadata.name == "__NAME__").all(i, i.spec.?rules.orValue([]).all(r, r.?host.orValue("") == "__HOST__"))
        expect: rules for __HOST__ only
        found: objects.filter(i, i.metadata.name == "__NAME__")[0].spec.rules.map(r, r.?host.orValue("a rule for any host"))
explanation: |
  An Ingress has no effect until a controller implements it, and `ingressClassName` selects that controller. The
  backend port is a port of the Service, not the port that the Pods listen on. `Prefix` matches whole path segments:
  `/tea` matches `/tea/green` but not `/teapot`.
