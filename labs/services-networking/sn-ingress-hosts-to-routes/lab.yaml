# yaml-language-server: $schema=../../lab.schema.json
id: sn-ingress-hosts-to-routes
title: Move a two-host Ingress to an existing Gateway
domain: services-networking
competency: Use the Gateway API to manage Ingress traffic
skills: [http-routes, gateways, ingress]
pages: [gateway-api]
docs:
  - {title: Migrating from Ingress, url: https://gateway-api.sigs.k8s.io/guides/getting-started/migrating-from-ingress/}
  - title: Gateway API
    url: https://kubernetes.io/docs/concepts/services-networking/gateway/
    search: gateway api
    section: HTTPRoute
difficulty: 2
minutes: 9
kubernetes: current
profile: gw
namespace: __NS__
values:
  ns: [aquarium, sealife]
  domain: [reef.lab, lagoon.lab]
  port: [9000, 7070]
task: |
  **Context**

  The controller for the Ingress `visitors` in namespace `__NS__` has been removed. The Gateway `entrance` in the same
  namespace replaces it. It already terminates TLS and redirects all HTTP requests to HTTPS. The hosts have no DNS
  records, so test with `curl --resolve`.

  **Task**

  1. Create HTTPRoutes in `__NS__` so that the Gateway routes HTTPS requests exactly as the Ingress specifies, for both
     of its hosts. Choose their names yourself.
  2. Ensure that HTTP requests for both hosts are still redirected.
  3. Delete the Ingress.

  Do not modify the Gateway, the existing HTTPRoute or the Services.
passages:
  1: gateway-api#create-an-httproute
  2: gateway-api#redirect-rewrite-and-mirror-requests
  3: kubectl#update-and-delete-objects
hints:
  - items: [1]
    text: The `hostnames` of an HTTPRoute apply to all of its rules, so hosts with different rules need separate routes.
  - items: [1]
    text: A `backendRef` needs the number of the Service port. Look up the ports that the Ingress refers to by name.
  - items: [1, 2]
    text: A route attaches to all listeners that accept it, unless its `parentRef` has a `sectionName`. The path types are `PathPrefix` and `Exact`.
prepare:
  - kubectl create namespace __NS__
  - >-
    ssh controlplane 'openssl req -x509 -newkey rsa:2048 -nodes -days 365 -keyout /tmp/tls.key -out /tmp/tls.crt -subj /CN=__DOMAIN__ -addext "subjectAltName=DNS:*.__DOMAIN__" &&
    kubectl --kubeconfig /etc/kubernetes/admin.conf create secret tls wildcard -n __NS__ --cert=/tmp/tls.crt --key=/tmp/tls.key && rm /tmp/tls.key /tmp/tls.crt'
  - kubectl create -f visitors.yaml
checks:
  - id: www
    kind: probe
    title: The Gateway routes www.__DOMAIN__ as the Ingress did
    why: The rules of an HTTPRoute apply to all of its hostnames, whereas each Ingress rule has its own host.
    weight: 30
    items: [1]
    skills: [http-routes, gateways]
    tries:
      - from: {host: base}
        to: {gateway: entrance, namespace: __NS__, port: 443, tls: true, name: www.__DOMAIN__, path: /, status: 200, body: opening hours}
      - from: {host: base}
        to: {gateway: entrance, namespace: __NS__, port: 443, tls: true, name: www.__DOMAIN__, path: /tickets, status: 200, body: opening hours}
  - id: api
    kind: probe
    title: The Gateway routes api.__DOMAIN__ as the Ingress did
    why: A different path type or port changes which requests reach a Service.
    weight: 35
    items: [1]
    skills: [http-routes, gateways]
    tries:
      - from: {host: base}
        to: {gateway: entrance, namespace: __NS__, port: 443, tls: true, name: api.__DOMAIN__, path: /tickets/42, status: 200, body: ticket office}
      - from: {host: base}
        to: {gateway: entrance, namespace: __NS__, port: 443, tls: true, name: api.__DOMAIN__, path: /tides, status: 200, body: high tide}
      - from: {host: base}
        to: {gateway: entrance, namespace: __NS__, port: 443, tls: true, name: api.__DOMAIN__, path: /tides/today, status: 404}
      - from: {host: base}
        to: {gateway: entrance, namespace: __NS__, port: 443, tls: true, name: api.__DOMAIN__, path: /, status: 404}
  - id: redirect
    kind: probe
    title: HTTP requests are still redirected
    why: A route with a matching hostname takes precedence over the redirect, and would serve the site unencrypted.
    weight: 15
    items: [2]
    skills: [http-routes]
    kept: true
    tries:
      - from: {host: base}
        to: {gateway: entrance, namespace: __NS__, port: 80, name: www.__DOMAIN__, path: /, status: 301}
      - from: {host: base}
        to: {gateway: entrance, namespace: __NS__, port: 80, name: api.__DOMAIN__, path: /tickets, status: 301}
  - id: gone
    kind: absent
    title: The Ingress is deleted
    why: An Ingress without a controller has no effect, but it suggests that it still routes the traffic.
    weight: 10
    items: [3]
    skills: [ingress]
    goal: true
    resource: ingresses.networking.k8s.io
    namespace: __NS__
    name: visitors
    expect: no Ingress visitors
  - id: gateway
    kind: unchanged
    title: The Gateway is unchanged
    why: A change to a listener affects every route that is attached to it.
    weight: 2
    resource: gateways.gateway.networking.k8s.io
    namespace: __NS__
    name: entrance
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: gateways.gateway.networking.k8s.io, namespace: __NS__, name: entrance, allowRecreate: true}
  - id: route
    kind: unchanged
    title: The existing HTTPRoute is unchanged
    why: The redirect applies to every host of the Gateway.
    weight: 2
    resource: httproutes.gateway.networking.k8s.io
    namespace: __NS__
    name: to-https
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: httproutes.gateway.networking.k8s.io, namespace: __NS__, name: to-https, allowRecreate: true}
  - id: brochure
    kind: unchanged
    title: The Service brochure is unchanged
    why: Clients inside the cluster depend on the ports of the Service.
    weight: 2
    resource: services
    namespace: __NS__
    name: brochure
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: services, namespace: __NS__, name: brochure, allowRecreate: true}
  - id: tickets
    kind: unchanged
    title: The Service tickets is unchanged
    why: Clients inside the cluster depend on the ports of the Service.
    weight: 2
    resource: services
    namespace: __NS__
    name: tickets
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: services, namespace: __NS__, name: tickets, allowRecreate: true}
  - id: tides
    kind: unchanged
    title: The Service tides is unchanged
    why: Clients inside the cluster depend on the ports of the Service.
    weight: 2
    resource: services
    namespace: __NS__
    name: tides
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: services, namespace: __NS__, name: tides, allowRecreate: true}
exemptions:
  - {proof: findings, scripts: [both-listeners.sh], reason: The check sends a request because many sets of rules are correct.}
explanation: |
  An Ingress has a host in each rule, but an HTTPRoute has one list of hostnames for all of its rules. Two hosts with
  different paths therefore need two routes. If they also attached to the HTTP listener, their hostnames would be more
  specific than the redirect route, and the site would be served without TLS.
