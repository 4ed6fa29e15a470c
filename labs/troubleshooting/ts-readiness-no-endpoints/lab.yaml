# yaml-language-server: $schema=../../lab.schema.json
id: ts-readiness-no-endpoints
title: Pods are Running but never Ready
domain: troubleshooting
competency: Troubleshoot services and networking
skills: [service-failures, probes]
pages: [probes, service-faults]
docs:
  - {title: Debug Pods, url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/}
  - {title: Debug Services, url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/}
difficulty: 2
minutes: 6
kubernetes: current
anywhere: true
namespace: __NS__
values:
  ns: [orchard, vineyard, meadow]
  app: [picker, presser, mower]
  path: [/still-alive, /ripe, /in-shape]
  asked: [/healthz, /health, /ready]
task: |
  **Context**

  All three Pods of the Deployment `__APP__` in namespace `__NS__` are `Running`, but the Service `__APP__` refuses
  every connection. The application logs the path of its health endpoint at startup.

  **Task**

  1. Investigate and fix the Deployment so that all 3 replicas receive traffic from the Service.
  2. Ensure that the Pods have an HTTP readiness probe that uses the application's health endpoint.

  Do not modify the Service or the application's ConfigMap.
passages:
  1: probes#overview
  2: probes#overview
symptoms:
  - {passage: service-faults#overview, tutorial: troubleshooting}
  - {items: [2], passage: probes#overview, tutorial: deployments}
hints:
  - items: [1]
    text: The events in `kubectl describe pod` show which probe fails, and with which status code.
  - items: [2]
    text: '`kubectl logs -n __NS__ deploy/__APP__` shows the health endpoint near the beginning of the log.'
  - items: [2]
    text: Change the path of the `readinessProbe` with `kubectl edit deployment __APP__ -n __NS__`, and wait for the rollout.
prepare:
  - kubectl apply -f app.yaml
checks:
  - id: available
    kind: converge
    title: All 3 replicas are available
    why: A Service sends no traffic to a Pod that is running but not ready.
    weight: 40
    items: [1]
    skills: [service-failures]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    within: 120
    conditions:
      - that: rolloutComplete(object, 3)
        expect: 3 available, up-to-date replicas
        found: describeRollout(object)
      - that: object.spec.replicas == 3
        expect: 'replicas: 3'
        found: '"replicas: " + string(object.spec.replicas)'
  - id: probe
    kind: object
    title: The readiness probe uses the health endpoint
    why: A probe for the wrong endpoint either keeps traffic from healthy Pods or sends it to unhealthy ones.
    weight: 35
    items: [2]
    skills: [probes]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    conditions:
      - that: mainContainer(object, "server").?readinessProbe.?httpGet.hasValue()
        expect: an HTTP readiness probe
        found: 'mainContainer(object, "server").?readinessProbe.hasValue() ? "a readiness probe without httpGet" : "no readiness probe"'
      - that: mainContainer(object, "server").readinessProbe.httpGet.path == "__PATH__"
        expect: a probe for the health endpoint that the application logs
        main: true
        found: mainContainer(object, "server").?readinessProbe.?httpGet.?path.orValue("no HTTP path")
      - that: string(mainContainer(object, "server").?readinessProbe.?httpGet.?port.orValue("")) in ["8080", "http"]
        expect: a probe on the application's port, 8080
        main: true
        found: mainContainer(object, "server").?readinessProbe.?httpGet.?port.orValue("no HTTP port")
  - id: answers
    kind: probe
    title: The Service responds
    why: Clients connect through the Service, which works only if it has ready endpoints.
    weight: 15
    items: [1]
    skills: [service-failures]
    tries:
      - from: {namespace: __NS__}
        to: {host: __APP__, port: 80, status: 200, body: fruit}
    within: 120
  - id: service-kept
    kind: unchanged
    title: The Service is unchanged
    why: A Service that publishes addresses that are not ready sends clients to Pods that cannot handle requests.
    weight: 5
    resource: services
    namespace: __NS__
    name: __APP__
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: services, namespace: __NS__, name: __APP__, allowRecreate: true}
  - id: conf-kept
    kind: unchanged
    title: The application's ConfigMap is unchanged
    why: Other systems may use the same health endpoint and would break if it moved.
    weight: 5
    resource: configmaps
    namespace: __NS__
    name: __APP__-conf
    allowRecreate: true
    fields: [data]
    objects:
      - {resource: configmaps, namespace: __NS__, name: __APP__-conf, allowRecreate: true}
explanation: |
  A Pod that is not ready stays in the EndpointSlice with `ready: false`, and receives no traffic. Removing the probe
  or replacing it with a TCP probe makes the Pods ready, but no longer detects an unhealthy application.
  `publishNotReadyAddresses` only hides the problem.
