# yaml-language-server: $schema=../../lab.schema.json
id: sn-httproute-filters
title: Redirect, rewrite and mirror requests
domain: services-networking
competency: Use the Gateway API to manage Ingress traffic
skills: [http-routes, gateways]
docs:
  - title: HTTP path redirects and rewrites
    url: https://gateway-api.sigs.k8s.io/guides/user-guides/http-redirect-rewrite/
    search: redirects and rewrites
    section: HTTP-to-HTTPS redirects
  - title: HTTP path redirects and rewrites
    url: https://gateway-api.sigs.k8s.io/guides/user-guides/http-redirect-rewrite/
    search: redirects and rewrites
    section: Rewrites
  - {title: HTTP request mirroring, url: https://gateway-api.sigs.k8s.io/guides/user-guides/http-request-mirroring/}
difficulty: 3
minutes: 10
kubernetes: current
profile: gw
namespace: museum
values:
  paths: [{old: exhibits, new: v2/items}, {old: collection, new: api/objects}]
task: |
  **Context**

  The Gateway `museum-gw` in namespace `museum` has an HTTP and an HTTPS listener for `museum.lab`. The Services `catalog`
  and `catalog-next` in this namespace listen on port `80`. The hostname has no DNS record.

  **Task**

  1. Create an HTTPRoute named `to-https` that redirects all HTTP requests to the same URL with HTTPS, using status `301`.
     It must not apply to HTTPS requests.
  2. Create an HTTPRoute named `catalog` that sends HTTPS requests with the path prefix `/__OLD__` to `catalog`. Replace
     the prefix with `/__NEW__`, so that `/__OLD__/7` arrives as `/__NEW__/7`.
  3. Send a copy of each of these requests to `catalog-next`. Clients must only get the responses of `catalog`.

  Create both routes in namespace `museum`.
passages:
  1: gateway-api#redirect-rewrite-and-mirror-requests
  2: gateway-api#redirect-rewrite-and-mirror-requests
  3: gateway-api#redirect-rewrite-and-mirror-requests
hints:
  - items: [1, 2, 3]
    text: '`kubectl explain httproute.spec.rules.filters` lists the filter types. `sectionName` in `parentRefs` attaches a route to a single listener.'
  - items: [1, 2, 3]
    text: The first route needs a `RequestRedirect` filter and no backend. The second needs a `URLRewrite` filter with `ReplacePrefixMatch`, and a `RequestMirror` filter.
  - items: [2, 3]
    text: Get the address from `kubectl get gateway -n museum`. Test with `curl -k --resolve museum.lab:443:ADDRESS https://museum.lab/__OLD__/7`, and read the log of `catalog-next`.
prepare:
  - kubectl create namespace museum
  - >-
    ssh controlplane 'openssl req -x509 -newkey rsa:2048 -nodes -days 365 -keyout /tmp/tls.key -out /tmp/tls.crt
    -subj /CN=museum.lab -addext subjectAltName=DNS:museum.lab &&
    kubectl --kubeconfig /etc/kubernetes/admin.conf create secret tls museum-tls -n museum --cert=/tmp/tls.crt --key=/tmp/tls.key &&
    rm /tmp/tls.key /tmp/tls.crt'
  - kubectl apply -f museum.yaml
  - kubectl wait -n museum --for=condition=Programmed gateway/museum-gw --timeout=120s
checks:
  - id: redirect
    kind: host
    title: Only HTTP requests are redirected to HTTPS
    why: A route that is attached to both listeners causes a redirect loop, or serves content without TLS.
    weight: 35
    items: [1]
    skills: [http-routes, gateways]
    host: controlplane
    with:
      route: {resource: httproutes.gateway.networking.k8s.io, namespace: museum, name: to-https}
    run:
      other: >-
        sleep 5; ip=$(kubectl --kubeconfig /etc/kubernetes/admin.conf get gateway museum-gw -n museum -o jsonpath='{.status.addresses[0].value}');
        curl -s -m 5 -o /dev/null -w '%{http_code} %{redirect_url}' --resolve museum.lab:80:$ip http://museum.lab/hours
      prefixed: >-
        ip=$(kubectl --kubeconfig /etc/kubernetes/admin.conf get gateway museum-gw -n museum -o jsonpath='{.status.addresses[0].value}');
        curl -s -m 5 -o /dev/null -w '%{http_code} %{redirect_url}' --resolve museum.lab:80:$ip http://museum.lab/__OLD__/7
      secure: >-
        ip=$(kubectl --kubeconfig /etc/kubernetes/admin.conf get gateway museum-gw -n museum -o jsonpath='{.status.addresses[0].value}');
        curl -sk -m 5 -o /dev/null -w '%{http_code}' --resolve museum.lab:443:$ip https://museum.lab/hours
    conditions:
      - that: route != null
        expect: HTTPRoute to-https in namespace museum
        found: '"it does not exist"'
      - that: other.stdout == "301 https://museum.lab/hours"
        expect: 301 https://museum.lab/hours for http://museum.lab/hours
      - that: prefixed.stdout == "301 https://museum.lab/__OLD__/7"
        expect: 301 https://museum.lab/__OLD__/7 for http://museum.lab/__OLD__/7
      - that: '!secure.stdout.startsWith("3")'
        expect: no redirect for https://museum.lab/hours
        main: true
        found: '"status " + secure.stdout'
      - that: >-
          route != null && routeRules(route).exists(r, size(r.matches) == 0 || r.matches.exists(m, matchesOnlyPath(m)))
        expect: a redirect for requests with any method, headers and query parameters
        found: '"no rule that matches all of them"'
  - id: route
    kind: object
    title: HTTPRoute catalog is attached to the Gateway
    why: A route with a wrong parentRef is created without an error, but never receives requests.
    weight: 5
    items: [2]
    skills: [http-routes, gateways]
    resource: httproutes.gateway.networking.k8s.io
    namespace: museum
    name: catalog
    conditions:
      - that: parentRefs(object).exists(p, p.namespace == "museum" && p.name == "museum-gw")
        expect: the parent museum-gw
        found: parentRefs(object).map(p, p.namespace + "/" + p.name)
      - that: routeRules(object).exists(r, size(r.matches) == 0 || r.matches.exists(m, matchesOnlyPath(m)))
        expect: a rule for requests with any method, headers and query parameters
        found: '"no rule that matches all of them"'
  - id: rewrite
    kind: probe
    title: catalog responds to the rewritten path
    why: The application knows only the new prefix, and needs the rest of the path to find the requested item.
    weight: 30
    items: [2]
    skills: [http-routes]
    within: 10
    tries:
      - from: {host: base}
        to: {gateway: museum-gw, namespace: museum, port: 443, tls: true, name: museum.lab, path: /__OLD__/7, body: catalog received /__NEW__/7}
        share: {of: 12, least: 1, most: 100}
      - from: {host: base}
        to: {gateway: museum-gw, namespace: museum, port: 443, tls: true, name: museum.lab, path: /__OLD__/maps/12, status: 200, body: received /__NEW__/maps/12}
  - id: mirror
    kind: host
    title: catalog-next receives a copy of each request
    why: Mirroring tests a new release with real traffic, without exposing clients to its responses.
    weight: 30
    items: [3]
    after: [2]
    skills: [http-routes]
    host: controlplane
    # Counts all requests, because a wrong rewrite also changes the path of the copies.
    run:
      earlier: kubectl --kubeconfig /etc/kubernetes/admin.conf logs -n museum deployment/catalog-next | grep -c '"GET '
      responses: >-
        sleep 5; ip=$(kubectl --kubeconfig /etc/kubernetes/admin.conf get gateway museum-gw -n museum -o jsonpath='{.status.addresses[0].value}');
        for i in 1 2 3 4 5 6; do curl -sk -m 5 --resolve museum.lab:443:$ip https://museum.lab/__OLD__/sample-$i; done
      later: kubectl --kubeconfig /etc/kubernetes/admin.conf logs -n museum deployment/catalog-next | grep -c '"GET '
    conditions:
      - that: int(later.stdout.trim()) - int(earlier.stdout.trim()) == 6
        expect: 6 of 6 requests in the log of catalog-next
        main: true
      - that: '!responses.stdout.contains("catalog-next")'
        expect: no responses from catalog-next
        main: true
        found: '"clients get responses from catalog-next"'
explanation: |
  Without `sectionName` or `port`, a route attaches to every listener that accepts it. The redirect would then also
  apply to HTTPS and loop, and the longer path of `catalog` would take precedence over it on the HTTP listener. A second
  entry in `backendRefs` splits the traffic instead of copying it.
