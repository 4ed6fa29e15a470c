kind: tutorial
id: network-policies
order: 18
title: Network policies
summary: Isolate Pods, and allow only the connections that they need, by label, namespace, and port.
minutes: 15
kubernetes: current
skills: [network-policies, egress-policies]
drills: [dr-edit-network-policy, dr-temp-pod-curl]
lab: sn-netpol-single-port
test: [gen-network-policy/restrict-ingress]
testChoices: [ingress, 'own-pods:TCP', 'named:TCP', 'named-pods:TCP', 'team:TCP', 'team-pods:TCP']
movedSteps: {blocked: deny}
cleanup:
  - kubectl delete namespace bazaar audit --ignore-not-found --wait=false
steps:
  - id: open
    title: Everything is allowed
    live: connection
    text: >-
      The namespace `bazaar` has the Services `api` and `db`, and the client Pods `web` and `guest`. Connect from
      `guest` to `api`. `-T 2` is a timeout in seconds.
    given: [tutorial/bazaar.yaml]
    prepare: [kubectl apply -f tutorial/bazaar.yaml]
    solution: kubectl exec -n bazaar guest -- wget -qO- -T 2 http://api
    output: ['^Hello from the API']
    explanation: >-
      By default, every Pod can connect to every other Pod, even in other namespaces. A NetworkPolicy (`netpol` for
      short) restricts this. It selects Pods by their labels. In this tutorial, each Pod has the label `app` with its
      name, such as `app=web`.
  - id: deny
    title: Isolate the Pods
    live: connection
    text: >-
      Ingress means connections to a Pod, and egress means connections from it. Read and apply a policy for ingress, and
      connect from the Pod `web` to `api`.
    prediction:
      question: What will happen to the connection?
      choices:
        - text: It is refused
          feedback: A refusal is a reply, and a policy sends none.
        - {text: It times out, output: 'timed out'}
        - text: It works
          feedback: The policy also isolates `api` from Pods in its own namespace.
    given: [tutorial/deny.yaml]
    solution: |-
      cat tutorial/deny.yaml
      kubectl apply -f tutorial/deny.yaml
      kubectl exec -n bazaar web -- wget -qO- -T 2 http://api
    output: ['timed out']
    checks:
      - kind: object
        resource: networkpolicies.networking.k8s.io
        namespace: bazaar
        name: deny
        conditions:
          - {that: 'object.metadata.name == "deny"', expect: deny}
    explanation: >-
      `podSelector` selects the Pods that the policy applies to, and `{}` selects all in its namespace. `policyTypes`
      lists the directions in which they are isolated. An isolated Pod accepts only what a rule allows, and this policy
      has no rules, so the network plugin drops the packets. `Connection refused` would point to a wrong port or a
      Service without endpoints.
  - id: allow
    title: Allow one client
    text: A second policy is meant to allow `web` to connect to `api`.
    given: [tutorial/api-web.yaml]
    solution: |-
      cat tutorial/api-web.yaml
      kubectl apply -f tutorial/api-web.yaml
    checks:
      - kind: object
        resource: networkpolicies.networking.k8s.io
        namespace: bazaar
        name: api-web
        conditions:
          - {that: 'object.metadata.name == "api-web"', expect: allow}
    explanation: >-
      `matchLabels` lists the labels that a Pod must have. Each entry of `ingress` is a rule. A connection must match
      both its `from` and its `ports` (TCP by default). A rule without `from` allows every source, and one without
      `ports` allows every port. Policies only add permissions, so their order does not matter.
    diagram: |
      from.podSelector    ports    spec.podSelector
      app=web ─────────── 80 ────> app=api
  - id: service
    title: It still times out
    text: >-
      `web` still cannot connect, although it uses port 80. Find out to which port of the Pod the Service `api` forwards
      the connection.
    hints:
      - Describe the Service, and look for `TargetPort`.
    solution: kubectl describe service api -n bazaar
    output: ['([Tt]argetPort"?: +|\d:|^api-\S+ +IPv4 +)8080']
    explanation: >-
      The Service forwards port 80 to port 8080. A policy applies to Pods, and does not know about Services, so it must
      name the port on which the Pod listens.
  - id: port
    title: Fix the port
    live: connection
    text: >-
      Correct the port in `tutorial/api-web.yaml`, apply the policy, and connect from the Pod `web` again.
    hints:
      - Edit `tutorial/api-web.yaml` and apply it, or use `kubectl edit netpol api-web -n bazaar`.
    solution: |-
      vim tutorial/api-web.yaml
      kubectl apply -f tutorial/api-web.yaml
      kubectl exec -n bazaar web -- wget -qO- -T 2 http://api
    edit: |2-
      -        - port: 80
      +        - port: 8080
    output: ['^Hello from the API']
    checks:
      - kind: object
        resource: networkpolicies.networking.k8s.io
        namespace: bazaar
        name: api-web
        conditions:
          - {that: 'object.spec.ingress.exists(r, r.?ports.orValue([]).exists(p, p.port == 8080))', expect: port}
    explanation: >-
      `web` can connect, and `guest` still times out. Always test both. The response needs no rule of its own, although
      `web` is isolated too: replies on an allowed connection are always allowed.
  - id: namespace
    title: Allow another namespace
    text: The namespace `audit` has the Pods `scanner` and `intern`. The next policy is meant to allow only `scanner`.
    given: [tutorial/api-audit.yaml]
    solution: |-
      cat tutorial/api-audit.yaml
      kubectl apply -f tutorial/api-audit.yaml
    checks:
      - kind: object
        resource: networkpolicies.networking.k8s.io
        namespace: bazaar
        name: api-audit
        conditions:
          - {that: 'object.metadata.name == "api-audit"', expect: audit}
    explanation: >-
      A `podSelector` alone matches Pods in the namespace of the policy. `namespaceSelector` matches namespaces by their
      labels, and every namespace has the label `kubernetes.io/metadata.name` with its name. A third kind of source,
      `ipBlock`, matches a range of IP addresses.
  - id: leak
    title: Test the wrong client
    live: connection
    text: >-
      Connect from the Pod `intern` in `audit` to `http://api.bazaar`.
    prediction:
      question: What will happen to the connection?
      choices:
        - text: It times out
          feedback: A client needs to match only one of the two selectors.
        - text: It works
          output: ^Hello from the API
    hints:
      - Use `kubectl exec -n audit intern` with the same `wget` flags.
    solution: kubectl exec -n audit intern -- wget -qO- -T 2 http://api.bazaar
    output: ['^Hello from the API']
    explanation: >-
      `intern` can connect. Each dash in `from` starts a separate source, so the policy allows all Pods in `audit`, and
      also `scanner` Pods in `bazaar`. To require both selectors, put them in the same entry.
    diagram: |
      OR                       AND
      - namespaceSelector:     - namespaceSelector:
      - podSelector:             podSelector:
  - id: both
    title: Require both selectors
    text: >-
      Fix the policy `api-audit`, so that it allows only the `scanner` Pods in `audit`. The file is
      `tutorial/api-audit.yaml`.
    hints:
      - In `tutorial/api-audit.yaml`, replace the dash before `podSelector` with a space, and apply the file.
    solution: |-
      vim tutorial/api-audit.yaml
      kubectl apply -f tutorial/api-audit.yaml
    edit: |2-
      -        - podSelector:
      +          podSelector:
    wrong:
      no-namespace: |-
        kubectl patch netpol api-audit -n bazaar --type=json -p '[{"op":"remove","path":"/spec/ingress/0/from/0"}]'
    checks:
      - kind: object
        resource: networkpolicies.networking.k8s.io
        namespace: bazaar
        name: api-audit
        conditions:
          - that: >-
              object.spec.?ingress.orValue([]).map(r, r.?from.orValue([])) == [[{
              "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "audit"}},
              "podSelector": {"matchLabels": {"app": "scanner"}}}]]
            expect: both
    explanation: >-
      Now `scanner` can connect and `intern` cannot. `kubectl describe netpol -n bazaar` shows how the API server
      understood a policy: each `From:` is one source.
  - id: egress
    title: Restrict egress
    live: connection
    text: >-
      Rules for egress have `to` instead of `from`. Read and apply `tutorial/web-out.yaml`, which allows `web` to
      connect only to `api`. Then test that connection.
    prediction:
      question: What will happen to the request?
      choices:
        - text: It works
          feedback: >-
            `web` needs another connection before the one to `api`.
        - text: api drops it
          feedback: The request never gets that far.
        - {text: The name is not resolved, output: 'bad address'}
    given: [tutorial/web-out.yaml]
    hints:
      - Use `kubectl apply -f`, and repeat the request from `web` to `http://api`.
    solution: |-
      kubectl apply -f tutorial/web-out.yaml
      kubectl exec -n bazaar web -- wget -qO- -T 2 http://api
    output: ['bad address|timed out']
    checks:
      - kind: object
        resource: networkpolicies.networking.k8s.io
        namespace: bazaar
        name: web-out
        conditions:
          - {that: '"Egress" in object.spec.policyTypes', expect: egress}
    explanation: >-
      `bad address` means that the name was not resolved. To resolve the name, `web` must connect to the cluster's DNS
      server, and the policy blocks that too. Almost every egress policy needs a rule for DNS, which uses port 53 with
      both UDP and TCP.
  - id: dns
    title: Allow DNS
    live: connection
    text: >-
      Add a second rule to `web-out` that allows port 53 to any destination, with `protocol: UDP` and `protocol: TCP`.
      Then test again. The file is `tutorial/web-out.yaml`.
    hints:
      - >-
        Add an entry without `to` to `egress`: `- ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]`.
    solution: |-
      vim tutorial/web-out.yaml
      kubectl apply -f tutorial/web-out.yaml
      kubectl exec -n bazaar web -- wget -qO- -T 2 http://api
    edit: |2-
               - port: 8080
      +    - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
    wrong:
      deleted: |-
        kubectl delete netpol web-out -n bazaar
        kubectl exec -n bazaar web -- wget -qO- -T 2 http://api
    output: ['^Hello from the API']
    checks:
      - kind: object
        resource: networkpolicies.networking.k8s.io
        namespace: bazaar
        name: web-out
        conditions:
          - that: >-
              ["UDP", "TCP"].all(protocol, object.spec.?egress.orValue([]).exists(r,
              r.?ports.orValue([]).exists(p, p.?port.orValue(0) == 53 && p.protocol == protocol)))
            expect: dns
    explanation: >-
      The request works again. When both Pods are isolated, a connection needs two permissions: an egress rule for the
      client, and an ingress rule for the server.
    diagram: |
      web ──> egress ──> ingress ──> api
              web-out    api-web
  - id: challenge
    title: 'Your turn: protect the database'
    text: >-
      Create a NetworkPolicy named `db-api` in `bazaar`. It must allow only the `api` Pods of that namespace to connect
      to the `db` Pods, and only on the TCP port that is behind the Service `db`. Do not restrict egress. Start from an
      example: search Docs or kubernetes.io for `network policies`.
    prepare:
      - ssh base 'rm -f /home/candidate/tutorial/{deny,api-web,api-audit,web-out,db-api}.yaml'
    challenge: true
    hints:
      - >-
        On kubernetes.io, the section is "The NetworkPolicy resource". Paste its example into a new file, and delete its
        other sources, its `egress` rules and the type `Egress`.
    solution: |-
      vim tutorial/db-api.yaml
      kubectl apply -f tutorial/db-api.yaml
    edit: |2-
      +apiVersion: networking.k8s.io/v1
      +kind: NetworkPolicy
      +metadata: {name: db-api, namespace: bazaar}
      +spec:
      +  podSelector:
      +    matchLabels: {app: db}
      +  policyTypes: [Ingress]
      +  ingress:
      +    - from:
      +        - podSelector:
      +            matchLabels: {app: api}
      +      ports:
      +        - port: 8080
    also:
      explicit-namespace: |-
        echo '{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "db-api", "namespace": "bazaar"}, "spec": {"podSelector": {"matchLabels": {"app": "db"}}, "ingress": [{"from": [{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "bazaar"}}, "podSelector": {"matchLabels": {"app": "api"}}}], "ports": [{"port": 8080}]}]}}' | kubectl apply -f -
      expression: |-
        echo '{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "db-api", "namespace": "bazaar"}, "spec": {"podSelector": {"matchLabels": {"app": "db"}}, "ingress": [{"from": [{"podSelector": {"matchExpressions": [{"key": "app", "operator": "In", "values": ["api"]}]}}], "ports": [{"port": 8080}]}]}}' | kubectl apply -f -
    wrong:
      service-port: |-
        echo '{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "db-api", "namespace": "bazaar"}, "spec": {"podSelector": {"matchLabels": {"app": "db"}}, "ingress": [{"from": [{"podSelector": {"matchLabels": {"app": "api"}}}], "ports": [{"port": 5432}]}]}}' | kubectl apply -f -
      swapped-selectors: |-
        echo '{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "db-api", "namespace": "bazaar"}, "spec": {"podSelector": {"matchLabels": {"app": "api"}}, "ingress": [{"from": [{"podSelector": {"matchLabels": {"app": "db"}}}], "ports": [{"port": 8080}]}]}}' | kubectl apply -f -
      whole-namespace: |-
        echo '{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "db-api", "namespace": "bazaar"}, "spec": {"podSelector": {"matchLabels": {"app": "db"}}, "ingress": [{"from": [{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "bazaar"}}}, {"podSelector": {"matchLabels": {"app": "api"}}}], "ports": [{"port": 8080}]}]}}' | kubectl apply -f -
      egress: |-
        echo '{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "db-api", "namespace": "bazaar"}, "spec": {"podSelector": {"matchLabels": {"app": "db"}}, "policyTypes": ["Ingress", "Egress"], "ingress": [{"from": [{"podSelector": {"matchLabels": {"app": "api"}}}], "ports": [{"port": 8080}]}]}}' | kubectl apply -f -
    checks:
      - kind: object
        resource: networkpolicies.networking.k8s.io
        namespace: bazaar
        name: db-api
        conditions:
          - that: >-
              object.spec.podSelector in
              [{"matchLabels": {"app": "db"}}, {"matchExpressions": [{"key": "app", "operator": "In", "values": ["db"]}]}]
            expect: selected
          - that: >-
              size(object.spec.?ingress.orValue([])) > 0 && object.spec.ingress.all(r, size(r.?from.orValue([])) > 0 &&
              r.from.all(peer, peer.?podSelector.orValue({}) in
              [{"matchLabels": {"app": "api"}}, {"matchExpressions": [{"key": "app", "operator": "In", "values": ["api"]}]}] &&
              (!has(peer.namespaceSelector) || peer.namespaceSelector in [{"matchLabels": {"kubernetes.io/metadata.name": "bazaar"}},
              {"matchExpressions": [{"key": "kubernetes.io/metadata.name", "operator": "In", "values": ["bazaar"]}]}])))
            expect: source
          - that: >-
              object.spec.?ingress.orValue([]).all(r, size(r.?ports.orValue([])) > 0 &&
              r.ports.all(p, p.protocol == "TCP" && p.?port.orValue(0) == 8080 && p.?endPort.orValue(8080) == 8080))
            expect: target
          - {that: 'object.spec.policyTypes == ["Ingress"]', expect: direction}
    explanation: >-
      For every policy, decide four things: which Pods it selects, the direction, the other end of the connection, and
      the port of the Pod. kubectl cannot generate a NetworkPolicy, so in the exam, copy the example from "Network
      Policies" on kubernetes.io.
expectations:
  deny: NetworkPolicy deny in bazaar
  allow: NetworkPolicy api-web in bazaar
  port: api-web allows port 8080
  audit: NetworkPolicy api-audit in bazaar
  both: one source in api-audit that has both selectors
  egress: NetworkPolicy web-out in bazaar
  dns: web-out allows port 53 with UDP and TCP
  selected: NetworkPolicy db-api that applies to the db Pods
  source: the api Pods in bazaar are the only source
  target: only the TCP port on which the db Pods listen is allowed
  direction: the policy restricts only ingress
