# yaml-language-server: $schema=../../lab.schema.json
id: sn-dns-name-forms
title: Find the DNS names of Services and Pods
domain: services-networking
competency: Understand and use CoreDNS
skills: [service-dns, endpoints]
pages: [dns]
docs:
  - title: DNS for Services and Pods
    url: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
    search: dns for services and pods
    section: Pod's hostname and subdomain fields
difficulty: 2
minutes: 8
kubernetes: current
profile: solo
namespace: exchange
values:
  names:
    - {ns: front-desk, hostname: east, new: north}
    - {ns: night-shift, hostname: inland, new: overseas}
task: |
  **Task**

  1. Create a Pod named `line-c` with the image `nginx:1.29` in namespace `exchange`. The name
     `__NEW__.trunks.exchange.svc.cluster.local` must resolve to it.
  2. Write these four fully qualified DNS names to `~/names.txt`, one per line:
     - The name of the Service `directory` in namespace `__NS__`
     - The name of the SRV record for that Service's port `8080`
     - The stable name of the Pod `line-b` in namespace `exchange`, independent of its IP address
     - The IP-based name of the Pod `switchboard` in namespace `__NS__`

  You can run `nslookup` in the Pod `switchboard`.

  Do not modify the headless Service `trunks`.
passages:
  1: dns#overview
  2: dns#overview
hints:
  - items: [1]
    text: Look at `hostname`, `subdomain` and the labels of `line-b`. A Pod gets such a record only if the headless Service selects it.
  - items: [2]
    text: A Service is `SERVICE.NAMESPACE.svc.cluster.local`. Its SRV records have the prefix `_PORTNAME._PROTOCOL.`, such as `_http._tcp.`.
  - items: [2]
    text: A Pod is `HOSTNAME.SUBDOMAIN.NAMESPACE.svc.cluster.local`, or `10-244-0-7.NAMESPACE.pod.cluster.local` for the address 10.244.0.7.
prepare:
  - kubectl apply -f exchange.yaml
checks:
  - id: new-pod
    kind: dns
    title: The new name resolves to line-c
    why: A Pod has a stable DNS name only if its subdomain names a Service that selects it.
    weight: 35
    items: [1]
    skills: [service-dns, endpoints]
    with:
      pod: {resource: pods, namespace: exchange, name: line-c}
    within: 45
    lookups:
      - {from: {namespace: __NS__, pod: switchboard}, name: __NEW__.trunks.exchange.svc.cluster.local, addresses: '[pod.status.podIP]'}
  - id: image
    kind: object
    title: line-c has the required image
    why: The DNS record exists only while the Pod is ready, so its container must keep running.
    weight: 4
    items: [1]
    skills: [service-dns]
    resource: pods
    namespace: exchange
    name: line-c
    conditions:
      - that: object.spec.containers.map(c, shortImage(c.image)) == ["nginx:1.29"]
        expect: one container with the image nginx:1.29
  - id: service
    kind: file
    title: names.txt contains the name of the Service
    why: A short name depends on the search domains of the client, whereas a fully qualified name works in every namespace.
    weight: 14
    items: [2]
    skills: [service-dns]
    path: names.txt
    as: column
    conditions:
      - that: size(value) <= 4
        expect: at most four names
      - that: >-
          value.exists(name, ["", "."].exists(dot,
          name.lowerAscii() == "directory.__NS__.svc.cluster.local" + dot))
        expect: the fully qualified name of the Service directory
        main: true
        found: value
  - id: srv
    kind: file
    title: names.txt contains the name of the SRV record
    why: An SRV record lets a client look up the number of a named port.
    weight: 14
    items: [2]
    skills: [service-dns]
    path: names.txt
    as: column
    conditions:
      - that: size(value) <= 4
        expect: at most four names
      - that: >-
          value.exists(name, ["", "."].exists(dot,
          name.lowerAscii() == "_lookup._tcp.directory.__NS__.svc.cluster.local" + dot))
        expect: the fully qualified name of the SRV record for port 8080
        main: true
        found: value
  - id: hostname
    kind: file
    title: names.txt contains the stable name of line-b
    why: A client that uses a name derived from an IP address loses the Pod when it is recreated.
    weight: 14
    items: [2]
    skills: [service-dns]
    path: names.txt
    as: column
    conditions:
      - that: size(value) <= 4
        expect: at most four names
      - that: >-
          value.exists(name, ["", "."].exists(dot,
          name.lowerAscii() == "__HOSTNAME__.trunks.exchange.svc.cluster.local" + dot))
        expect: the fully qualified name of line-b that does not depend on its IP address
        main: true
        found: value
  - id: address
    kind: file
    title: names.txt contains the IP-based name of switchboard
    why: A Pod that no Service selects has only the name that is derived from its IP address.
    weight: 14
    items: [2]
    skills: [service-dns]
    path: names.txt
    as: column
    with:
      pod: {resource: pods, namespace: __NS__, name: switchboard}
    conditions:
      - that: size(value) <= 4
        expect: at most four names
      - that: >-
          value.exists(name, ["", "."].exists(dot,
          name.lowerAscii() == pod.status.podIP.replace(".", "-") + ".__NS__.pod.cluster.local" + dot))
        expect: the fully qualified name for the IP address of switchboard
        main: true
        found: value
  - id: service-kept
    kind: unchanged
    title: The Service trunks is unchanged
    why: The DNS records of the existing Pods depend on the selector of the headless Service.
    weight: 5
    resource: services
    namespace: exchange
    name: trunks
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: services, namespace: exchange, name: trunks, allowRecreate: true}
explanation: |
  The name of a regular Service resolves to its cluster IP, and the name of a headless Service to the addresses of its
  ready Pods. A Pod's own record under a headless Service is `HOSTNAME.SUBDOMAIN.NAMESPACE.svc.cluster.local`. It uses
  `spec.hostname`, not the name of the Pod.
