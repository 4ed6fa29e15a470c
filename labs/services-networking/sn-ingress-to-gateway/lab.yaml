# yaml-language-server: $schema=../../lab.schema.json
id: sn-ingress-to-gateway
title: Migrate an HTTPS Ingress to Gateway API
domain: services-networking
competency: Use the Gateway API to manage Ingress traffic
skills: [gateways, http-routes, ingress]
pages: [gateway-api, ingress]
docs:
  - title: Migrating from Ingress
    url: https://gateway-api.sigs.k8s.io/guides/getting-started/migrating-from-ingress/
    search: migrating from ingress
    section: Conversion Step 1 - Define Gateway
  - title: Gateway API
    url: https://kubernetes.io/docs/concepts/services-networking/gateway/
    search: gateway api
    section: HTTPRoute
difficulty: 3
minutes: 10
kubernetes: current
profile: gw
namespace: post
values:
  host: [post.lab, mail.lab]
  secret: [post-tls, stamp]
task: |
  **Context**

  The Ingress `parcel` in namespace `post` no longer has a controller, and must be migrated to Gateway API. The
  GatewayClass `edge` is installed. `__HOST__` has no DNS record, so test with `curl --resolve`.

  **Task**

  1. Create a Gateway named `parcel-gw` in namespace `post` that uses the class `edge`. Give it a single HTTPS listener
     on port `443` for the hostname `__HOST__`, with the same TLS Secret as the Ingress.
  2. Create an HTTPRoute named `parcel-route` in namespace `post` that attaches to the Gateway and has the same routing
     rules as the Ingress.
  3. Verify that the Gateway serves all paths of the Ingress, then delete the Ingress.

  Do not modify or recreate the Secret.
passages:
  1: gateway-api#terminate-tls
  2: gateway-api#create-an-httproute
  3: gateway-api#check-the-status
hints:
  - items: [1, 2]
    text: '`kubectl get ingress parcel -n post -o yaml` shows the Secret, the paths and the backends.'
  - items: [1, 2]
    text: 'An HTTPS listener needs a `tls` section with `mode: Terminate` and `certificateRefs`. The path type `Prefix` corresponds to `PathPrefix`.'
  - items: [2, 3]
    text: Get the address from `kubectl get gateway -n post` and test with `curl -k --resolve __HOST__:443:ADDRESS https://__HOST__/letters`.
prepare:
  - ssh controlplane 'openssl req -x509 -newkey rsa:2048 -nodes -days 365 -keyout /tmp/tls.key -out /tmp/tls.crt -subj /CN=__HOST__ -addext subjectAltName=DNS:__HOST__ && kubectl --kubeconfig /etc/kubernetes/admin.conf create namespace post && kubectl --kubeconfig /etc/kubernetes/admin.conf create secret tls __SECRET__ -n post --cert=/tmp/tls.crt --key=/tmp/tls.key && rm /tmp/tls.key /tmp/tls.crt'
  - kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.14.1/deploy/static/provider/cloud/deploy.yaml
  - settle
  - kubectl apply -f post.yaml
checks:
  - id: listener
    kind: converge
    title: Gateway parcel-gw has the HTTPS listener
    why: In Gateway API, the listener defines the port, hostname and certificate, and an attached route defines the paths.
    weight: 30
    items: [1]
    skills: [gateways]
    resource: gateways.gateway.networking.k8s.io
    namespace: post
    name: parcel-gw
    within: 60
    conditions:
      - that: object.spec.listeners.map(l, [l.protocol, string(l.port), l.?hostname.orValue("every name")]) == [["HTTPS", "443", "__HOST__"]]
        expect: a single listener, HTTPS on port 443 for __HOST__
        main: true
        found: object.spec.listeners.map(l, l.protocol + " on port " + string(l.port) + " for " + l.?hostname.orValue("any hostname"))
      - that: hasCondition(object, "Programmed")
        expect: the condition Programmed=True
        found: object.status.conditions.filter(c, c.type == "Programmed").map(c, "Programmed=" + c.status + " (" + c.reason + ")")
      - that: object.spec.listeners[0].tls.certificateRefs.map(r, r.?namespace.orValue("post") + "/" + r.name) == ["post/__SECRET__"]
        expect: the TLS Secret of the Ingress
  - id: route
    kind: converge
    title: HTTPRoute parcel-route has the rules of the Ingress
    why: Clients notice every difference between the rules of the Ingress and those of the route.
    weight: 10
    items: [2]
    skills: [gateways]
    resource: gateways.gateway.networking.k8s.io
    namespace: post
    name: parcel-gw
    within: 60
    with:
      route: {resource: httproutes.gateway.networking.k8s.io, namespace: post, name: parcel-route}
    conditions:
      - that: route != null && parentRefs(route).exists(p, p.namespace == "post" && p.name == "parcel-gw")
        expect: HTTPRoute parcel-route with the parent parcel-gw
        main: true
        found: 'route == null ? "no HTTPRoute named parcel-route in namespace post" : "parentRefs [" + parentRefs(route).map(p, p.namespace + "/" + p.name).join(", ") + "]"'
      - that: >-
          route != null && ["letters", "parcels"].all(name, routeRules(route).exists(r, r.matches.exists(m,
          m.path.value.contains(name) && matchesOnlyPath(m))))
        expect: rules for /letters and /parcels that match any method, headers and query parameters
        found: 'route == null ? ["no HTTPRoute parcel-route"] : describeRouteRules(route)'
      - that: >-
          route != null && routeRules(route).all(r, size(r.backendRefs) == 0 || r.matches.all(m,
          m.path.type == "RegularExpression" || m.path.value.matches("^/(letters|parcels)(/|$)")))
        expect: only the paths of the Ingress
        found: 'route == null ? [] : routeRules(route).map(r, r.matches.map(m, m.path.value)).flatten()'
  - id: answers
    kind: probe
    title: The Gateway serves the same paths and certificate
    why: Any difference in paths, backends or certificate breaks existing clients once the Ingress is deleted.
    weight: 30
    items: [2]
    after: [1]
    skills: [http-routes]
    tries:
      - from: {host: base}
        to: {gateway: parcel-gw, namespace: post, port: 443, tls: true, name: __HOST__, path: /letters, status: 200, body: a letter, secret: __SECRET__}
      - from: {host: base}
        to: {gateway: parcel-gw, namespace: post, port: 443, tls: true, name: __HOST__, path: /letters/new, status: 200, body: a letter}
      - from: {host: base}
        to: {gateway: parcel-gw, namespace: post, port: 443, tls: true, name: __HOST__, path: /parcels/new, status: 200, body: a parcel, secret: __SECRET__}
      - from: {host: base}
        to: {gateway: parcel-gw, namespace: post, port: 443, tls: true, name: __HOST__, path: /stamps, status: 404}
  - id: gone
    kind: absent
    title: The Ingress is deleted
    why: Two entry points for one hostname drift apart over time, and the old controller cannot be removed.
    weight: 20
    items: [3]
    skills: [ingress]
    goal: true
    resource: ingresses.networking.k8s.io
    namespace: post
    name: parcel
    expect: no Ingress named parcel
  - id: secret
    kind: unchanged
    title: The Secret is unchanged
    why: Existing clients trust this certificate, and the process that renews it depends on the original Secret.
    weight: 10
    resource: secrets
    namespace: post
    name: __SECRET__
exemptions:
  - {proof: findings, scripts: [exact.sh], reason: The check sends a request because many sets of rules are correct.}
explanation: |
  The Secret must be in the namespace of the Gateway, unless a ReferenceGrant allows the reference. The Ingress and
  the Gateway have different addresses, so they can run side by side. In production, you test the Gateway, update the
  DNS record, and only then delete the Ingress.
