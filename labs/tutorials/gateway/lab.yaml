kind: tutorial
id: gateway
order: 20
title: The Gateway API
summary: Create a Gateway, attach HTTPRoutes to it, split traffic, and read the status of a broken route.
minutes: 15
kubernetes: current
profile: gw
skills: [gateways, http-routes]
drills: [dr-gateway-address, dr-route-weights, dr-route-not-accepted, dr-curl-resolve]
lab: gen-routing/create-httproute
test: [gen-routing/migrate]
testChoices: [prefix, exact, tls, delete]
movedSteps: {class: gateway}
prepare:
  - kubectl apply -f tutorial/backends.yaml
  - >-
    ssh base 'su - candidate -c "openssl req -x509 -newkey rsa:2048 -nodes -days 365 -subj /CN=app.example -addext subjectAltName=DNS:app.example -keyout tls.key -out tls.crt"'
  - settle
steps:
  - id: gateway
    title: Create a Gateway
    text: >-
      The Gateway API, an add-on that this temporary cluster has, is the successor of Ingress. A GatewayClass names an
      installed controller, and a Gateway opens its ports. kubectl cannot generate these kinds, so you write manifests.
    given: [tutorial/gateway.yaml]
    solution: |-
      kubectl get gatewayclass
      cat tutorial/gateway.yaml
      kubectl apply -f tutorial/gateway.yaml
    skip: 30
    eventually: [programmed]
    checks:
      - kind: object
        resource: gateways.gateway.networking.k8s.io
        namespace: default
        name: public
        conditions:
          - {that: 'object.spec.gatewayClassName == "edge"', expect: gateway}
          - {that: 'size(object.?status.?addresses.orValue([])) > 0', expect: programmed}
    explanation: >-
      `gatewayClassName` selects the controller, which started a proxy for this Gateway. Each entry of `listeners` has a
      name, a protocol, and a port. With the optional field `hostname`, a listener accepts only requests for that host.
      The routing rules of each application go into a third kind, the HTTPRoute.
    diagram: |
      GatewayClass <── Gateway <── HTTPRoute ──> Service
  - id: address
    title: Find its address
    text: Here, each Gateway has its own address. Find the address of `public`.
    hints:
      - Use `kubectl get gateway`.
    solution: kubectl get gateway public
    output: ['172\.30\.1\.200']
    explanation: >-
      The address is `172.30.1.200`, and is stored in `.status.addresses[0].value`. `PROGRAMMED` means that the proxy is
      configured. It has no routes yet, so every request gets a 404 error.
  - id: route
    title: Attach an HTTPRoute
    text: This route sends the requests for `app.example` to two Services.
    given: [tutorial/app-route.yaml]
    solution: |-
      cat tutorial/app-route.yaml
      kubectl apply -f tutorial/app-route.yaml
    checks:
      - kind: object
        resource: httproutes.gateway.networking.k8s.io
        namespace: default
        name: app
        conditions:
          - {that: 'object.metadata.name == "app"', expect: route}
    scrollUp: true
    explanation: >-
      `parentRefs` names the Gateway, and `hostnames` the hosts. In each rule, `matches` selects requests, and
      `backendRefs` names a Service and its port. The core path types are `PathPrefix` and `Exact`, and a match can also
      test `headers`. A rule without `matches` matches every request, but the most specific rule wins.
  - id: request
    title: Test the route
    live: connection
    text: Send a request for the host `app.example` to `172.30.1.200`, with a path that reaches the Service `green`.
    hints:
      - >-
        Use `curl -H 'Host: app.example'`, and the path from the first rule.
    solution: "curl -H 'Host: app.example' http://172.30.1.200/beta"
    wrong:
      root: "curl -H 'Host: app.example' http://172.30.1.200/"
    output: ['^green$']
    explanation: >-
      `/beta` and the paths below it go to `green`, and all other paths go to `blue`. The Gateway's proxy applies the
      HTTPRoute. The request then follows the node's IP route to the Pod.
  - id: orphan
    title: A route that does nothing
    text: >-
      A colleague created the HTTPRoute `news`, but its requests get a 404 error. Controllers report problems in the
      status of a route. Describe it.
    prepare: [kubectl apply -f tutorial/news-route.yaml]
    hints:
      - Use `kubectl describe httproute`.
    solution: kubectl describe httproute news
    output: ['pubilc']
    scrollUp: true
    explanation: >-
      There is no status at all, so no controller has processed this route. Look at `Parent Refs`: the name of the
      Gateway is misspelled. The API server does not check references.
  - id: attach
    title: Fix the parent
    text: Attach `news` to the Gateway `public`, and describe the route again.
    hints:
      - Correct the name in `parentRefs` with `kubectl edit httproute news`.
    solution: |-
      kubectl patch httproute news --type=merge -p '{"spec":{"parentRefs":[{"name":"public"}]}}'
      kubectl describe httproute news
    output: ['ResolvedRefs']
    checks:
      - kind: object
        resource: httproutes.gateway.networking.k8s.io
        namespace: default
        name: news
        conditions:
          - {that: 'parentRefs(object).exists(p, p.namespace == object.metadata.namespace && p.name == "public")', expect: attached}
    scrollUp: true
    explanation: >-
      The status now has two conditions. `Accepted` is `True`, so the route is attached. `ResolvedRefs` is `False`, with
      the reason `BackendNotFound`. To patch a kind from an add-on instead of editing it, add `--type=merge`. Such a
      patch replaces each list as a whole.
  - id: backend
    title: Fix the backend
    live: connection
    text: >-
      Find the Service that `news` should use, and correct the route. Then send a request for the host `news.example`.
    hints:
      - Compare `backendRefs` with `kubectl get services`.
    solution: |-
      kubectl patch httproute news --type=merge -p '{"spec":{"rules":[{"backendRefs":[{"name":"news","port":80}]}]}}'
      curl -H 'Host: news.example' http://172.30.1.200/
    output: ['^No news today']
    explanation: >-
      Two routes now share one Gateway. By default, a listener accepts only routes from the namespace of its Gateway.
      For others, set `allowedRoutes` in the listener, and add `namespace` to the route's `parentRefs`.
  - id: weights
    title: Split the traffic
    text: >-
      A rule can have several `backendRefs`, each with a `weight`. Change the last rule of the route `app`, so that it
      sends 80% of its requests to `blue` and 20% to `green`. The file is `tutorial/app-route.yaml`.
    hints:
      - >-
        In `tutorial/app-route.yaml`, add `weight: 80` to `blue`, and a second entry for `green` with `weight: 20`.
        Apply the file.
    solution: |-
      vim tutorial/app-route.yaml
      kubectl apply -f tutorial/app-route.yaml
    edit: |2-
               - name: blue
                 port: 80
      +          weight: 80
      +        - {name: green, port: 80, weight: 20}
    also:
      ratio: |-
        kubectl patch httproute app --type=json -p '[{"op":"replace","path":"/spec/rules/1/backendRefs","value":[{"name":"green","port":80},{"name":"blue","port":80,"weight":4}]}]'
    wrong:
      equal: |-
        echo '        - {name: green, port: 80}' >> tutorial/app-route.yaml
        kubectl apply -f tutorial/app-route.yaml
    checks:
      - kind: object
        resource: httproutes.gateway.networking.k8s.io
        namespace: default
        name: app
        conditions:
          - that: >-
              object.spec.rules.exists(r, r.matches.exists(m, m.path.value == "/") && size(r.backendRefs) == 2 &&
              r.backendRefs.all(b, b.port == 80 && b.weight > 0) && r.backendRefs.exists(b, b.name == "blue" &&
              r.backendRefs.exists(g, g.name == "green" && b.weight == 4 * g.weight)))
            expect: weights
    explanation: >-
      Repeat the request for `/` several times: about one in five reaches `green`. Weights are relative, so 4 and 1 have
      the same effect. This is how you try a new version on a small share of the users, which is called a canary
      release.
  - id: secret
    title: Store a certificate
    text: Your home directory has `tls.crt` and `tls.key` for `app.example`. Store them in a TLS Secret named `app-tls`.
    hints:
      - Use `kubectl create secret tls` with `--cert` and `--key`.
    solution: kubectl create secret tls app-tls --cert=tls.crt --key=tls.key
    remove: kubectl delete secret app-tls
    checks:
      - kind: object
        resource: secrets
        namespace: default
        name: app-tls
        conditions:
          - {that: 'object.type == "kubernetes.io/tls"', expect: secret}
    explanation: >-
      It is the same kind of Secret as for an Ingress. Here, the Gateway refers to it, and the routes do not change.
  - id: https
    title: Add an HTTPS listener
    text: This manifest adds a second listener to the Gateway.
    given: [tutorial/gateway-tls.yaml]
    solution: |-
      cat tutorial/gateway-tls.yaml
      kubectl apply -f tutorial/gateway-tls.yaml
      curl -k --resolve app.example:443:172.30.1.200 https://app.example/beta
    output: ['^(green|blue)$']
    checks:
      - kind: object
        resource: gateways.gateway.networking.k8s.io
        namespace: default
        name: public
        conditions:
          - {that: 'object.spec.listeners.exists(l, l.protocol == "HTTPS")', expect: https}
    explanation: >-
      `mode: Terminate` decrypts requests at the Gateway, and `certificateRefs` names the Secret. A route attaches to
      all listeners that accept its hostnames, unless `sectionName` in `parentRefs` names one.
  - id: migrate
    title: Migrate an Ingress
    text: >-
      Read the Ingress in `tutorial/docs-ingress.yaml`. Replace the uppercase words in `tutorial/docs-route.yaml`, so
      that it routes the same requests, and apply it.
    hints:
      - Copy the host, the path and the backend. The type `Prefix` becomes `PathPrefix`.
    given: [tutorial/docs-ingress.yaml, tutorial/docs-route.yaml]
    solution: |-
      cat tutorial/docs-ingress.yaml
      vim tutorial/docs-route.yaml
      kubectl apply -f tutorial/docs-route.yaml
    edit: |2-
      -  hostnames: [HOST]
      +  hostnames: [docs.example]
      @@
      -        - path: {type: TYPE, value: PATH}
      +        - path: {type: PathPrefix, value: /manual}
             backendRefs:
      -        - {name: SERVICE, port: PORT}
      +        - {name: green, port: 80}
    wrong:
      exact: |-
        sed 's/HOST/docs.example/; s/TYPE/Exact/; s,PATH,/manual,; s/SERVICE/green/; s/PORT/80/' tutorial/docs-route.yaml | kubectl apply -f -
    checks:
      - kind: object
        resource: httproutes.gateway.networking.k8s.io
        namespace: default
        name: docs
        conditions:
          - that: >-
              object.spec.?hostnames.orValue([]) == ["docs.example"] && routeRules(object).all(r, r.matches.map(m,
              m.path.type + m.path.value) in [["PathPrefix/manual"], ["PathPrefix/manual/"]] && r.backendRefs.map(b,
              b.name + ":" + string(b.port)) == ["green:80"])
            expect: migrated
          - that: >-
              parentStatuses(object).exists(p, p.parentRef.name == "public" && hasCondition(p, "Accepted"))
            expect: accepted
    explanation: >-
      Each host of an Ingress becomes an HTTPRoute, and each path a rule. A `tls` entry becomes an HTTPS listener, as in
      the previous step. Test the new route before you delete an Ingress that serves clients.
  - id: challenge
    title: 'Your turn: add a Gateway and a route'
    text: >-
      Create a second Gateway, `staff`, with one HTTP listener on port 80. Attach an HTTPRoute named `portal` to it, for
      the host `portal.example` only. Route only `/today` and the paths below it, to the Service `news`. Start from an
      example: search Docs or kubernetes.io for `gateway api`.
    challenge: true
    prepare:
      - ssh base 'rm -f /home/candidate/tutorial/{gateway,gateway-tls,app-route,docs-route,portal}.yaml'
    hints:
      - >-
        On kubernetes.io, the sections are "Gateway" and "HTTPRoute". Paste both examples into a new file, with `---`
        between them. Use the class of this cluster, and delete any `namespace` and listener `hostname`.
    solution: |-
      vim tutorial/portal.yaml
      kubectl apply -f tutorial/portal.yaml
    edit: |2-
      +apiVersion: gateway.networking.k8s.io/v1
      +kind: Gateway
      +metadata: {name: staff}
      +spec:
      +  gatewayClassName: edge
      +  listeners:
      +    - {name: http, protocol: HTTP, port: 80}
      +---
      +apiVersion: gateway.networking.k8s.io/v1
      +kind: HTTPRoute
      +metadata: {name: portal}
      +spec:
      +  parentRefs: [{name: staff}]
      +  hostnames: [portal.example]
      +  rules:
      +    - matches:
      +        - path: {type: PathPrefix, value: /today}
      +      backendRefs: [{name: news, port: 80}]
    also:
      section: |-
        echo '{"apiVersion": "gateway.networking.k8s.io/v1", "kind": "Gateway", "metadata": {"name": "staff"}, "spec": {"gatewayClassName": "edge", "listeners": [{"name": "web", "protocol": "HTTP", "port": 80, "hostname": "portal.example"}]}}' | kubectl apply -f -
        echo '{"apiVersion": "gateway.networking.k8s.io/v1", "kind": "HTTPRoute", "metadata": {"name": "portal"}, "spec": {"parentRefs": [{"name": "staff", "sectionName": "web"}], "hostnames": ["portal.example"], "rules": [{"matches": [{"path": {"value": "/today"}}], "backendRefs": [{"name": "news", "port": 80}]}]}}' | kubectl apply -f -
    wrong:
      class-of-example: |-
        echo '{"apiVersion": "gateway.networking.k8s.io/v1", "kind": "Gateway", "metadata": {"name": "staff"}, "spec": {"gatewayClassName": "example-class", "listeners": [{"name": "web", "protocol": "HTTP", "port": 80}]}}' | kubectl apply -f -
        echo '{"apiVersion": "gateway.networking.k8s.io/v1", "kind": "HTTPRoute", "metadata": {"name": "portal"}, "spec": {"parentRefs": [{"name": "staff"}], "hostnames": ["portal.example"], "rules": [{"matches": [{"path": {"type": "PathPrefix", "value": "/today"}}], "backendRefs": [{"name": "news", "port": 80}]}]}}' | kubectl apply -f -
      other-gateway: |-
        echo '{"apiVersion": "gateway.networking.k8s.io/v1", "kind": "Gateway", "metadata": {"name": "staff"}, "spec": {"gatewayClassName": "edge", "listeners": [{"name": "web", "protocol": "HTTP", "port": 80}]}}' | kubectl apply -f -
        echo '{"apiVersion": "gateway.networking.k8s.io/v1", "kind": "HTTPRoute", "metadata": {"name": "portal"}, "spec": {"parentRefs": [{"name": "public"}], "hostnames": ["portal.example"], "rules": [{"matches": [{"path": {"type": "PathPrefix", "value": "/today"}}], "backendRefs": [{"name": "news", "port": 80}]}]}}' | kubectl apply -f -
      exact: |-
        echo '{"apiVersion": "gateway.networking.k8s.io/v1", "kind": "Gateway", "metadata": {"name": "staff"}, "spec": {"gatewayClassName": "edge", "listeners": [{"name": "web", "protocol": "HTTP", "port": 80}]}}' | kubectl apply -f -
        echo '{"apiVersion": "gateway.networking.k8s.io/v1", "kind": "HTTPRoute", "metadata": {"name": "portal"}, "spec": {"parentRefs": [{"name": "staff"}], "hostnames": ["portal.example"], "rules": [{"matches": [{"path": {"type": "Exact", "value": "/today"}}], "backendRefs": [{"name": "news", "port": 80}]}]}}' | kubectl apply -f -
      target-port: |-
        echo '{"apiVersion": "gateway.networking.k8s.io/v1", "kind": "Gateway", "metadata": {"name": "staff"}, "spec": {"gatewayClassName": "edge", "listeners": [{"name": "web", "protocol": "HTTP", "port": 80}]}}' | kubectl apply -f -
        echo '{"apiVersion": "gateway.networking.k8s.io/v1", "kind": "HTTPRoute", "metadata": {"name": "portal"}, "spec": {"parentRefs": [{"name": "staff"}], "hostnames": ["portal.example"], "rules": [{"matches": [{"path": {"type": "PathPrefix", "value": "/today"}}], "backendRefs": [{"name": "news", "port": 8080}]}]}}' | kubectl apply -f -
      any-host: |-
        echo '{"apiVersion": "gateway.networking.k8s.io/v1", "kind": "Gateway", "metadata": {"name": "staff"}, "spec": {"gatewayClassName": "edge", "listeners": [{"name": "web", "protocol": "HTTP", "port": 80}]}}' | kubectl apply -f -
        echo '{"apiVersion": "gateway.networking.k8s.io/v1", "kind": "HTTPRoute", "metadata": {"name": "portal"}, "spec": {"parentRefs": [{"name": "staff"}], "rules": [{"matches": [{"path": {"type": "PathPrefix", "value": "/today"}}], "backendRefs": [{"name": "news", "port": 80}]}]}}' | kubectl apply -f -
    checks:
      - kind: object
        resource: gateways.gateway.networking.k8s.io
        namespace: default
        name: staff
        conditions:
          - that: >-
              object.spec.gatewayClassName == "edge" && object.spec.listeners.map(l, l.protocol + ":" + string(l.port)) ==
              ["HTTP:80"]
            expect: staff
      - kind: object
        resource: httproutes.gateway.networking.k8s.io
        namespace: default
        name: portal
        conditions:
          - {that: 'object.spec.?hostnames.orValue([]) == ["portal.example"]', expect: portal}
          - that: parentStatuses(object).exists(p, p.parentRef.name == "staff" && hasCondition(p, "Accepted"))
            expect: joined
          - that: >-
              routeRules(object).all(r, r.backendRefs.map(b, b.name + ":" + string(b.port)) == ["news:80"] &&
              r.matches in [[{"path": {"type": "PathPrefix", "value": "/today"}}], [{"path": {"type": "PathPrefix",
              "value": "/today/"}}]])
            expect: today
    explanation: >-
      To troubleshoot, follow the chain: the Gateway must be `Programmed`, the route must be `Accepted` and have
      `ResolvedRefs`, and the Service must have endpoints. If you forget a field, use `kubectl explain
      httproute.spec.rules`. The official page is "HTTP routing" on gateway-api.sigs.k8s.io.
expectations:
  migrated: HTTPRoute docs with the host, the path prefix and the backend of the Ingress
  gateway: Gateway public of the class edge
  programmed: the Gateway has an address (this takes a few seconds)
  route: HTTPRoute app
  attached: HTTPRoute news refers to the Gateway public
  weights: the rule for all other paths sends 80% to blue:80 and 20% to green:80
  secret: TLS Secret app-tls
  https: an HTTPS listener in the Gateway public
  portal: HTTPRoute portal for only the host portal.example
  accepted: the Gateway public has accepted the route
  today: only /today and the paths below it are routed, to the port of the Service news
  staff: Gateway staff with the class of this cluster, and one HTTP listener on port 80
  joined: the Gateway staff has accepted the route
