kind: tutorial
id: ingress
order: 19
title: HTTP routing with Ingress
summary: Route requests from outside the cluster to Services by hostname and path, and add TLS.
minutes: 15
kubernetes: current
profile: ing
skills: [ingress]
drills: [dr-ingress, dr-ingress-tls, dr-secret-tls, dr-ingress-default-class, dr-curl-host]
lab: sn-ingress-paths
test: [gen-routing/create-ingress]
testChoices: [prefix, exact, host, tls]
prepare:
  - kubectl apply -f tutorial/sites.yaml
  - >-
    ssh base 'su - candidate -c "openssl req -x509 -newkey rsa:2048 -nodes -days 365 -subj /CN=pay.example -addext subjectAltName=DNS:pay.example -keyout tls.key -out tls.crt"'
  - settle
steps:
  - id: class
    title: Find the controller
    text: >-
      An Ingress is a set of rules that route HTTP requests to Services. A proxy, the Ingress controller, carries them
      out. An IngressClass names an installed controller. List the IngressClasses.
    hints:
      - Use `kubectl get` with the type `ingressclass`.
    solution: kubectl get ingressclass
    output: ['(^|/|[Nn]ame: +)edge\b']
    explanation: >-
      This temporary cluster has the class `edge`. Kubernetes does not include an Ingress controller. Without one, you
      can create an Ingress, but it has no effect.
  - id: address
    title: Find its address
    text: >-
      Clients reach the controller through a Service of type `LoadBalancer`. Find its external IP address. It is not in
      the default namespace.
    hints:
      - List the Services in all namespaces with `-A`.
    solution: kubectl get services -A | grep LoadBalancer
    output: ['172\.30\.1\.200']
    explanation: >-
      The address is `172.30.1.200`. All sites share it, so their own Services, such as `shop` and `cart`, can have the
      type `ClusterIP`.
    diagram: |2
                                 ┌─> Service shop
      client ──> 172.30.1.200 ───┤
                 (controller)    └─> Service cart
  - id: create
    title: Create an Ingress
    text: >-
      A rule has the form `HOST/PATH=SERVICE:PORT`, and `*` after the path makes it a prefix. Route all paths of
      `shop.example` to the Service `shop`.
    solution: kubectl create ingress shop --class=edge --rule='shop.example/*=shop:80'
    remove: kubectl delete ingress shop
    checks:
      - kind: object
        resource: ingresses.networking.k8s.io
        namespace: default
        name: shop
        conditions:
          - that: >-
              object.spec.ingressClassName == "edge" && object.spec.rules.exists(r, r.host == "shop.example" &&
              r.http.paths.exists(p, p.path == "/" && p.pathType == "Prefix" && p.backend.service == {"name": "shop",
              "port": {"number": 80}}))
            expect: shop
    explanation: >-
      The Service of a rule is called its backend, and must be in the same namespace as the Ingress. The port is the
      Service's `port`, not its `targetPort`. Repeat `--rule` to add more hosts or paths.
  - id: request
    title: Send a request
    live: connection
    text: >-
      `curl` sends an HTTP request. No DNS server knows `shop.example`, so use the address, and set the hostname in the
      `Host` header with `-H`.
    solution: "curl -H 'Host: shop.example' http://172.30.1.200/"
    output: ['^Welcome to the shop']
    explanation: >-
      A header is a named value that is sent with a request. curl normally takes `Host` from the URL. The controller
      compared this header and the path with the rules of all Ingresses in its class, and forwarded the request to a Pod
      of `shop`.
  - id: nohost
    title: Leave out the hostname
    live: connection
    text: Send the same request without the header.
    prediction:
      question: What will the response be?
      choices:
        - text: 'The shop''s page'
          feedback: The rule applies only to the host `shop.example`.
        - {text: '404 Not Found', output: '404 Not Found'}
        - text: Connection refused
          feedback: The controller accepts the connection before it sees a hostname.
    hints:
      - Run `curl` with only the URL.
    solution: curl http://172.30.1.200/
    output: ['404 Not Found|^HTTP/\S+ 404|^404$']
    explanation: >-
      The controller itself responded with `404 Not Found`, because no rule matches. When you see this error, compare
      the host, the path, and the class.
  - id: exact
    title: Add a path
    live: connection
    text: A second Ingress routes `/cart` to the Service `cart`. Its rule has no `*`.
    prediction:
      question: Which Service responds to /cart/items?
      choices:
        - {text: shop, output: '^Welcome to the shop'}
        - text: cart
          feedback: Its rule does not cover the paths below `/cart`.
        - text: 'Neither: 404'
          feedback: The rule of the first Ingress matches every path of this host.
    solution: |-
      kubectl create ingress cart --class=edge --rule=shop.example/cart=cart:80
      curl -H 'Host: shop.example' http://172.30.1.200/cart/items
    output: ['^(Welcome to the shop|Your cart is empty)']
    checks:
      - kind: object
        resource: ingresses.networking.k8s.io
        namespace: default
        name: cart
        conditions:
          - {that: 'object.metadata.name == "cart"', expect: cart}
    explanation: >-
      `shop` responded. Without `*`, the rule has `pathType: Exact`, and matches only `/cart`. With `pathType: Prefix`,
      it would also match `/cart/items`, but not `/cartoon`. If several rules match, the longest path wins.
  - id: prefix
    title: Match a prefix
    live: connection
    text: Change the Ingress `cart`, so that `/cart/items` reaches the Service `cart`. Then repeat the request.
    hints:
      - Change `pathType` with `kubectl edit ingress cart`, or delete the Ingress and create it with `*`.
    solution: |-
      kubectl delete ingress cart
      kubectl create ingress cart --class=edge --rule='shop.example/cart*=cart:80'
      curl -H 'Host: shop.example' http://172.30.1.200/cart/items
    wrong:
      other-path: "curl -H 'Host: shop.example' http://172.30.1.200/cart"
    output: ['^Your cart is empty']
    checks:
      - kind: object
        resource: ingresses.networking.k8s.io
        namespace: default
        name: cart
        conditions:
          - {that: 'object.spec.rules.exists(r, r.http.paths.exists(p, p.path in ["/cart", "/cart/"] && p.pathType == "Prefix"))', expect: prefix}
    explanation: >-
      Both `/` and `/cart` now match, and the longer one wins. The controller forwards the path unchanged, so the
      application receives `/cart/items`.
  - id: backend
    title: Break the backend
    live: connection
    text: Scale the Deployment `cart` to 0 replicas, and repeat the request.
    prediction:
      question: What will the response be?
      choices:
        - text: '404 Not Found'
          feedback: The rule still matches, even without Pods.
        - text: 'The shop''s page'
          feedback: The controller does not fall back to another rule.
        - {text: A server error, output: '503 Service'}
    hints:
      - Use `kubectl scale`, and then the same `curl` command.
    solution: |-
      kubectl scale deployment cart --replicas=0
      curl -H 'Host: shop.example' http://172.30.1.200/cart/items
    output: ['503 Service|^HTTP/\S+ 503|^503$']
    explanation: >-
      `503` means that a rule matched, but its backend has no ready endpoints. A wrong Service name or port has the same
      effect. `kubectl describe ingress cart` shows the endpoints of each backend in parentheses.
  - id: default
    title: Set a default class
    text: This controller ignores an Ingress that has no class. An annotation on an IngressClass makes it the default.
    solution: kubectl annotate ingressclass edge ingressclass.kubernetes.io/is-default-class=true
    checks:
      - kind: object
        resource: ingressclasses.networking.k8s.io
        name: edge
        conditions:
          - {that: 'object.metadata.annotations["ingressclass.kubernetes.io/is-default-class"] == "true"', expect: default}
    explanation: >-
      The API server now sets `spec.ingressClassName` to `edge` in each new Ingress that has no class. It does not
      change existing ones.
  - id: secret
    title: Store a certificate
    text: >-
      HTTPS is HTTP that is encrypted with TLS. The server proves its identity with a certificate for its hostname, and
      the matching private key. Store the certificate and key of `pay.example` in a Secret.
    solution: kubectl create secret tls pay-tls --cert=tls.crt --key=tls.key
    remove: kubectl delete secret pay-tls
    checks:
      - kind: object
        resource: secrets
        namespace: default
        name: pay-tls
        conditions:
          - {that: 'object.type == "kubernetes.io/tls"', expect: secret}
    explanation: >-
      A TLS Secret has the keys `tls.crt` and `tls.key`, and must be in the namespace of the Ingress. To use it, append
      `,tls=SECRET` to a rule. In the manifest, this adds an entry with `hosts` and `secretName` to `spec.tls`.
  - id: tls
    title: Serve HTTPS
    text: >-
      Create an Ingress named `pay` that routes all paths of `pay.example` to the Service `pay` on port 80, with the TLS
      Secret `pay-tls`.
    hints:
      - The rule has the form `HOST/*=SERVICE:PORT,tls=SECRET`.
    solution: kubectl create ingress pay --rule='pay.example/*=pay:80,tls=pay-tls'
    remove: kubectl delete ingress pay
    wrong:
      plain: kubectl create ingress pay --rule='pay.example/*=pay:80'
    checks:
      - kind: object
        resource: ingresses.networking.k8s.io
        namespace: default
        name: pay
        conditions:
          - that: >-
              object.spec.ingressClassName == "edge" && object.spec.rules.exists(r, r.host == "pay.example" &&
              r.http.paths.exists(p, p.path == "/" && p.pathType == "Prefix" && p.backend.service.name == "pay" &&
              p.backend.service.port.number == 80))
            expect: pay
          - {that: 'ingressTls(object).exists(t, t.secretName == "pay-tls" && "pay.example" in t.hosts)', expect: tls}
    explanation: >-
      `kubectl get ingress` shows the ports 80 and 443 for `pay`. The controller decrypts each request and forwards it
      as plain HTTP, so the backend still uses port 80.
  - id: https
    title: Test HTTPS
    live: connection
    text: >-
      TLS needs the hostname before any header is sent. `--resolve` maps the name to an address, and `-k` accepts an
      untrusted certificate.
    solution: curl -k --resolve pay.example:443:172.30.1.200 https://pay.example/
    output: ['^Payment accepted']
    explanation: >-
      Add `-v` to see which certificate the controller presented. If the Secret is missing, this controller uses a
      placeholder certificate, and `-k` hides that mistake.
  - id: challenge
    title: 'Your turn: publish a site'
    text: >-
      Create an Ingress named `help` for the host `help.example`. Route `/docs` and all paths below it to the Service
      `docs`, and only the path `/buy` to the Service `shop`. Do not route anything else. Look up the ports yourself.
    challenge: true
    solution: kubectl create ingress help --rule='help.example/docs*=docs:3000' --rule=help.example/buy=shop:80
    remove: kubectl delete ingress help
    also:
      with-class: kubectl create ing help --class=edge --rule=help.example/buy=shop:80 --rule='help.example/docs/*=docs:3000'
    wrong:
      exact: kubectl create ingress help --rule=help.example/docs=docs:3000 --rule=help.example/buy=shop:80
      prefix: kubectl create ingress help --rule='help.example/docs*=docs:3000' --rule='help.example/buy*=shop:80'
      target-port: kubectl create ingress help --rule='help.example/docs*=docs:8080' --rule=help.example/buy=shop:80
      any-host: kubectl create ingress help --rule='/docs*=docs:3000' --rule=/buy=shop:80
      other-class: kubectl create ing help --class=nginx --rule='help.example/docs*=docs:3000' --rule=help.example/buy=shop:80
    checks:
      - kind: object
        resource: ingresses.networking.k8s.io
        namespace: default
        name: help
        conditions:
          - {that: 'object.spec.ingressClassName == "edge"', expect: help}
          - that: >-
              object.spec.rules.exists(r, r.http.paths.exists(p, p.path in ["/docs", "/docs/"] && p.pathType == "Prefix" &&
              p.backend.service == {"name": "docs", "port": {"number": 3000}}))
            expect: docs
          - that: >-
              object.spec.rules.exists(r, r.http.paths.exists(p, p.path == "/buy" && p.pathType == "Exact" &&
              p.backend.service == {"name": "shop", "port": {"number": 80}}))
            expect: buy
          - that: >-
              !has(object.spec.defaultBackend) && object.spec.rules.all(r, r.?host.orValue("") == "help.example") &&
              object.spec.rules.map(r, size(r.http.paths)).sum() == 2
            expect: only
    explanation: >-
      The API server does not check that a backend exists, so always test an Ingress with `curl`. `404` points to the
      host, the path, or the class, and `503` points to the Service or its Pods. The official page is "Ingress" on
      kubernetes.io.
expectations:
  shop: Ingress shop of the class edge that routes shop.example to shop:80
  cart: Ingress cart
  prefix: Ingress cart matches the prefix /cart
  default: edge is the default IngressClass
  secret: TLS Secret pay-tls
  pay: Ingress pay that routes all paths of pay.example to pay:80
  tls: the Ingress uses the Secret pay-tls for pay.example
  help: Ingress help of the class edge
  docs: /docs and the paths below it are routed to the port of the Service docs
  buy: only the path /buy is routed to the port of the Service shop
  only: no other host than help.example, and no other paths
