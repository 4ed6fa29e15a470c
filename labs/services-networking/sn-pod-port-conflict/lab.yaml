# yaml-language-server: $schema=../../lab.schema.json
id: sn-pod-port-conflict
title: Second container in a Pod keeps crashing
domain: services-networking
competency: Understand connectivity between Pods
skills: [pod-connectivity, pod-failures]
docs:
  - {title: Debug Running Pods, url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/}
  - title: Service
    url: https://kubernetes.io/docs/concepts/services-networking/service/
    search: service
    section: Multi-port Services
difficulty: 2
minutes: 6
kubernetes: current
anywhere: true
namespace: __NS__
values:
  ns: [velodrome, racetrack, roadshow]
  pod: [tandem, sidecar, duo]
  port: [8081, 8090, 9080]
  env: [LISTEN_PORT, SERVE_ON, HTTP_PORT]
  second: [stoker, navigator, mate]
hidesFault: true
task: |
  **Context**

  The Pod `__POD__` in namespace `__NS__` runs two web servers, in the containers `captain` and `__SECOND__`. The
  container `__SECOND__` keeps crashing. It reads its listening port from the environment variable `__ENV__`.

  **Task**

  1. Investigate the crash and fix the Pod so that both containers are ready, with `captain` on port `80` and
     `__SECOND__` on port `__PORT__`. You may recreate the Pod.
  2. Update the Service `__POD__` to have two ports: port `80`, named `captain`, and port `__PORT__`, named
     `__SECOND__`. Forward each to the container of that name.

  Do not rename the Pod or its containers, and do not remove a container.
statedItems: [2]
passages:
  1: pod-connectivity#common-mistakes
  2: services#overview
symptoms:
  - {passage: pods#overview, tutorial: troubleshooting}
hints:
  - items: [1]
    text: '`kubectl logs -n __NS__ __POD__ -c __SECOND__ --previous` shows why the container exited.'
  - items: [1]
    text: All containers in a Pod share one network namespace, so only one of them can listen on a port. `containerPort` does not change the port that a process uses.
  - items: [1]
    text: The environment of a running Pod is immutable. Save the Pod with `-o yaml`, set `__ENV__` to `"__PORT__"` in the second container, and run `kubectl replace --force -f FILE`.
prepare:
  - kubectl apply -f pod.yaml
  - sleep 60
checks:
  - id: both
    kind: converge
    title: Both containers are ready and stay ready
    why: A Pod is only ready when all of its containers are, so one crashing container removes the whole Pod from its Service.
    weight: 20
    items: [1]
    skills: [pod-connectivity, pod-failures]
    resource: pods
    namespace: __NS__
    name: __POD__
    within: 90
    hold: 60
    conditions:
      - that: containerStatuses(object).filter(s, s.ready).size() == 2
        expect: 2 ready containers
        main: true
        found: string(containerStatuses(object).filter(s, s.ready).size())
  - id: answers
    kind: probe
    title: The Service reaches both web servers
    why: Each Service port must target the port that its container actually listens on.
    weight: 30
    items: [2]
    after: [1]
    skills: [pod-connectivity]
    tries:
      - from: {namespace: __NS__}
        to: {host: __POD__, port: 80, status: 200, body: captain of __POD__}
      - from: {namespace: __NS__}
        to: {host: __POD__, port: __PORT__, status: 200, body: __SECOND__ of __POD__}
    within: 90
    onRealCluster:
      title: The Service forwards each port to the right port of the Pod
      resource: endpointslices.discovery.k8s.io
      namespace: __NS__
      selector: kubernetes.io/service-name=__POD__
      within: 90
      conditions:
        - that: endpoints(objects).exists(e, e.ready)
          expect: a ready endpoint
          found: '"no ready endpoints"'
        - that: objects.all(s, s.?ports.orValue([]).all(p, p.?name.orValue("") + " " + string(p.port) in ["captain 80", "__SECOND__ __PORT__"]))
          expect: captain forwarded to port 80, and __SECOND__ to port __PORT__
          found: objects.map(s, s.?ports.orValue([]).map(p, p.?name.orValue("unnamed") + " forwarded to " + string(p.port))).flatten()
  - id: listening
    kind: probe
    title: Each web server listens on its own port
    why: The containers of a Pod share one network namespace, so only one of them can listen on a port.
    weight: 20
    items: [1]
    skills: [pod-connectivity]
    tries:
      - from: {namespace: __NS__}
        to: {namespace: __NS__, selector: app=__POD__, port: 80, status: 200, body: captain of __POD__}
      - from: {namespace: __NS__}
        to: {namespace: __NS__, selector: app=__POD__, port: __PORT__, status: 200, body: __SECOND__ of __POD__}
  - id: service
    kind: object
    title: The Service has both named ports
    why: A Service with several ports must name them, and Ingresses and monitoring tools refer to those names.
    weight: 20
    items: [2]
    skills: [pod-connectivity]
    resource: services
    namespace: __NS__
    name: __POD__
    conditions:
      - that: object.spec.ports.map(p, p.?name.orValue("unnamed") + " " + string(p.port)).sort() == ["captain 80", "__SECOND__ __PORT__"].sort()
        expect: the ports captain (80) and __SECOND__ (__PORT__)
        found: object.spec.ports.map(p, p.?name.orValue("unnamed") + " (" + string(p.port) + ")")
  - id: names
    kind: object
    title: The containers have their original names
    why: Commands and tools select a container's logs and metrics by its name.
    weight: 10
    kept: true
    resource: pods
    namespace: __NS__
    conditions:
      - that: objects.filter(p, p.metadata.name == "__POD__").all(p, p.spec.containers.map(c, c.name).sort() == ["captain", "__SECOND__"].sort())
        expect: the containers captain and __SECOND__
        found: objects.filter(p, p.metadata.name == "__POD__")[0].spec.containers.map(c, c.name)
      - that: objects.exists(p, p.metadata.name == "__POD__") || !objects.exists(p, volumes(p).exists(v, "servers" in v.configMaps))
        expect: the Pod name __POD__
        found: objects.map(p, p.metadata.name)
explanation: |
  The containers in a Pod share one network namespace, so two of them cannot use the same port and protocol. `containerPort`
  is informational, and changing it does not help. The port that a process listens on depends on its own
  configuration.
