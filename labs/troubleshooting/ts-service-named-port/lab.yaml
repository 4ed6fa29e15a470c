# yaml-language-server: $schema=../../lab.schema.json
id: ts-service-named-port
title: Service has endpoints but refuses connections
domain: troubleshooting
competency: Troubleshoot services and networking
skills: [service-failures, services]
docs:
  - {title: Debug Services, url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/}
  - {title: Service, url: https://kubernetes.io/docs/concepts/services-networking/service/}
difficulty: 2
minutes: 6
kubernetes: current
namespace: __NS__
values:
  ns: [loom, spindle, shuttle]
  app: [weaver, knitter, felter]
  web: [8085, 7070, 5005]
  stats: [9102, 9400, 9191]
  name: [page, portal, front]
task: |
  **Context**

  The Pods of the Deployment `__APP__` in namespace `__NS__` serve HTTP on port `__WEB__`. The Service `__APP__` has
  endpoints, but requests to its port `80` fail. You can test with `wget` in the Pod `visitor` in namespace `default`.

  **Task**

  1. In the Deployment, declare container port `__WEB__` with the name `__NAME__`. Ensure that both replicas are
     updated.
  2. Fix the Service so that it forwards port `80` to that port by name.

  Do not change or remove the container port that is already declared. Do not modify the application's ConfigMap or
  add ports to the Service.
passages:
  1: services#overview
  2: services#overview
symptoms:
  - {passage: services#overview, tutorial: services}
hints:
  - items: [2]
    text: '`kubectl describe service __APP__ -n __NS__` shows the endpoints and their port. Which container port is that?'
  - items: [1]
    text: A named `targetPort` is looked up in the container ports of each Pod. The application's port is not declared there yet.
  - items: [1, 2]
    text: 'Add `{name: __NAME__, containerPort: __WEB__}` to the container''s `ports` with `kubectl edit deployment`. Then set the Service''s `targetPort` to `__NAME__`.'
prepare:
  - kubectl apply -f app.yaml
checks:
  - id: page
    kind: probe
    title: The Service serves the application's page
    why: Endpoints are listed even if nothing listens on the target port, so only a request proves that a Service works.
    weight: 35
    items: [2]
    after: [1]
    skills: [service-failures]
    tries:
      - from: {namespace: default, pod: visitor}
        to: {host: __APP__.__NS__, port: 80, status: 200, body: the page of __APP__}
  - id: by-name
    kind: object
    title: The Service refers to the application's port by name
    why: With a named target port, the port number can change in the Pods without a change to the Service.
    weight: 15
    items: [2]
    skills: [service-failures, services]
    resource: services
    namespace: __NS__
    name: __APP__
    conditions:
      - that: object.spec.ports.exists(p, p.port == 80 && p.targetPort == "__NAME__")
        expect: 'port 80 with targetPort: __NAME__'
        found: 'object.spec.ports.map(p, "port " + string(p.port) + " with targetPort: " + string(p.targetPort))'
  - id: declared
    kind: object
    title: The container declares the named port
    why: With a named target port, the port number can change in the Pods without a change to the Service.
    weight: 25
    items: [1]
    skills: [service-failures, services]
    resource: services
    namespace: __NS__
    name: __APP__
    with:
      deployment: {resource: deployments.apps, namespace: __NS__, name: __APP__}
    conditions:
      - that: deployment != null && mainContainer(deployment, "server").ports.exists(p, p.?name.orValue("") == "__NAME__" && p.containerPort == __WEB__)
        expect: container port __WEB__ named __NAME__
        found: 'deployment == null ? "the Deployment does not exist" : "container ports [" + containerPorts(mainContainer(deployment, "server")).map(p, p.?name.orValue("unnamed") + ": " + string(p.containerPort)).join(", ") + "]"'
  - id: stats-kept
    kind: object
    title: The existing container port is unchanged, and the Service has one port
    why: Other clients, such as a monitoring system, find this port by its name.
    weight: 5
    kept: true
    resource: services
    namespace: __NS__
    name: __APP__
    with:
      deployment: {resource: deployments.apps, namespace: __NS__, name: __APP__}
    conditions:
      - that: deployment != null && mainContainer(deployment, "server").ports.exists(p, p.?name.orValue("") == "stats" && p.containerPort == __STATS__)
        expect: container port __STATS__ still named stats
        found: 'deployment == null ? "the Deployment does not exist" : "container ports [" + containerPorts(mainContainer(deployment, "server")).map(p, p.?name.orValue("unnamed") + ": " + string(p.containerPort)).join(", ") + "]"'
      - that: size(object.spec.ports) == 1
        expect: only one port on the Service
        found: object.spec.ports.map(p, "port " + string(p.port))
  - id: rolled-out
    kind: converge
    title: All Pods have the named port
    why: The Service sends no traffic to a Pod that does not declare the named port.
    weight: 10
    items: [1]
    skills: [services]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    within: 90
    conditions:
      - that: mainContainer(object, "server").ports.exists(p, p.?name.orValue("") == "__NAME__")
        expect: a container port named __NAME__ in the Pod template
        found: '"no port with that name"'
      - that: rolloutComplete(object, 2)
        expect: 2 available, up-to-date replicas
        found: describeRollout(object)
  - id: listens
    kind: unchanged
    title: The application's ConfigMap is unchanged
    why: Moving the application to another port to suit one Service breaks the clients that use the original port.
    weight: 10
    resource: configmaps
    namespace: __NS__
    name: __APP__-conf
    allowRecreate: true
    fields: [data]
    objects:
      - {resource: configmaps, namespace: __NS__, name: __APP__-conf, allowRecreate: true}
explanation: |
  Each Pod resolves a port name separately, so the number can change in a rollout without a change to the Service. An
  undeclared container port is still reachable, but has no name for a Service to refer to. The `name` in a Service's
  own `ports` is unrelated, and only distinguishes the ports of that Service.
