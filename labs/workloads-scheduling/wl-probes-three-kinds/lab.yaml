# yaml-language-server: $schema=../../lab.schema.json
id: wl-probes-three-kinds
title: Configure startup, liveness and readiness probes
domain: workloads-scheduling
competency: Understand the primitives used to create robust, self-healing, application deployments
skills: [probes, manifests]
pages: [probes]
docs:
  - title: 'Configure Liveness, Readiness and Startup Probes'
    url: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
    search: configure probes
    section: Protect slow starting containers with startup probes
difficulty: 2
minutes: 7
kubernetes: current
namespace: __NS__
values:
  ns: [laundry, bathhouse, greenhouse]
  port: [8085, 9090, 8180]
  warmup: [100, 85, 115]
  alive: [/flame, /valve, /spark]
  ready: [/pressure, /steam]
task: |
  **Context**

  The application in the Deployment `boiler` in namespace `__NS__` is slow to start and is restarted before it finishes. The
  container's log shows its port and its health endpoints.

  **Task**

  Configure the container's probes. Each probe must run every 5 seconds.

  1. Add a startup probe that allows a total of 150 seconds for startup.
  2. Ensure that the liveness probe restarts the container after 3 consecutive failures when the application hangs.
  3. Add a readiness probe that removes the Pod from the Service `boiler` after 1 failure when the application cannot serve traffic. This alone must not restart the container.
passages:
  1: probes#overview
  2: probes#overview
  3: probes#overview
hints:
  - items: [1, 2, 3]
    text: Read the log with `kubectl logs`. If the current container has not logged anything yet, add `--previous`.
  - items: [1]
    text: The liveness and readiness probes do not run until the startup probe has succeeded. A startup probe allows `periodSeconds` times `failureThreshold` seconds.
  - items: [1, 2, 3]
    text: 'Use `__ALIVE__` for the startup probe (`failureThreshold: 30`) and the liveness probe, and `__READY__` for the readiness probe, all on port __PORT__.'
prepare:
  - kubectl apply -f boiler.yaml
  - sleep 90
checks:
  - id: startup
    kind: object
    title: The startup probe allows 150 seconds
    why: Without a startup probe, the liveness probe kills a slow application before it has finished starting.
    weight: 20
    items: [1]
    skills: [probes, manifests]
    resource: deployments.apps
    namespace: __NS__
    name: boiler
    conditions:
      - that: mainContainer(object, "boiler").?startupProbe.?tcpSocket.hasValue() || size(mainContainer(object, "boiler").startupProbe.?exec.?command.orValue([])) > 0 || mainContainer(object, "boiler").startupProbe.httpGet.path in ["__ALIVE__", "__READY__"]
        expect: a startup probe on the port or an endpoint from the log
        main: true
        found: 'mainContainer(object, "boiler").?startupProbe.hasValue() ? mainContainer(object, "boiler").startupProbe.?httpGet.?path.orValue("a gRPC probe") : "no startup probe"'
      - that: mainContainer(object, "boiler").startupProbe.periodSeconds == 5
        expect: a startup probe that runs every 5 seconds
        main: true
        found: 'mainContainer(object, "boiler").?startupProbe.hasValue() ? "every " + string(mainContainer(object, "boiler").startupProbe.periodSeconds) + " seconds" : "no startup probe"'
      - that: mainContainer(object, "boiler").startupProbe.periodSeconds * mainContainer(object, "boiler").startupProbe.failureThreshold + mainContainer(object, "boiler").startupProbe.?initialDelaySeconds.orValue(0) == 150
        expect: a total of 150 seconds for startup
        main: true
        found: 'object.spec.template.spec.containers.map(c, has(c.startupProbe) ? string(c.startupProbe.periodSeconds * c.startupProbe.failureThreshold + c.startupProbe.?initialDelaySeconds.orValue(0)) + " seconds" : "no startup probe")[0]'
  - id: two-questions
    kind: object
    title: The liveness probe is configured
    why: If both probes use the same endpoint, either a temporary overload causes a restart or a hang goes undetected.
    weight: 10
    items: [2]
    skills: [probes, manifests]
    kept: true
    resource: deployments.apps
    namespace: __NS__
    name: boiler
    conditions:
      - that: size(mainContainer(object, "boiler").livenessProbe.?exec.?command.orValue([])) > 0 || mainContainer(object, "boiler").livenessProbe.httpGet.path == "__ALIVE__"
        expect: a liveness probe on the endpoint that fails when the application hangs
        main: true
        found: 'mainContainer(object, "boiler").?livenessProbe.hasValue() ? mainContainer(object, "boiler").livenessProbe.?httpGet.?path.orValue("a probe without an HTTP path") : "no liveness probe"'
      - that: mainContainer(object, "boiler").livenessProbe.periodSeconds == 5 && mainContainer(object, "boiler").livenessProbe.failureThreshold == 3
        expect: a liveness probe every 5 seconds with a failure threshold of 3
        found: 'object.spec.template.spec.containers.map(c, has(c.livenessProbe) ? "every " + string(c.livenessProbe.periodSeconds) + " seconds with a threshold of " + string(c.livenessProbe.failureThreshold) : "no liveness probe")[0]'
  - id: readiness
    kind: object
    title: The readiness probe is configured
    why: If both probes use the same endpoint, either a temporary overload causes a restart or a hang goes undetected.
    weight: 10
    items: [3]
    skills: [probes, manifests]
    resource: deployments.apps
    namespace: __NS__
    name: boiler
    conditions:
      - that: size(mainContainer(object, "boiler").readinessProbe.?exec.?command.orValue([])) > 0 || mainContainer(object, "boiler").readinessProbe.httpGet.path == "__READY__"
        expect: a readiness probe on the endpoint that fails when the application cannot serve traffic
        main: true
        found: 'mainContainer(object, "boiler").?readinessProbe.hasValue() ? mainContainer(object, "boiler").readinessProbe.?httpGet.?path.orValue("a probe without an HTTP path") : "no readiness probe"'
      - that: mainContainer(object, "boiler").readinessProbe.periodSeconds == 5 && mainContainer(object, "boiler").readinessProbe.failureThreshold == 1
        expect: a readiness probe every 5 seconds with a failure threshold of 1
        found: 'object.spec.template.spec.containers.map(c, has(c.readinessProbe) ? "every " + string(c.readinessProbe.periodSeconds) + " seconds with a threshold of " + string(c.readinessProbe.failureThreshold) : "no readiness probe")[0]'
  - id: starts
    kind: converge
    title: A new Pod starts without restarts
    why: Restarts during startup delay every rollout and make real crashes harder to notice.
    weight: 20
    items: [1]
    skills: [probes]
    resource: pods
    namespace: __NS__
    selector: app=boiler
    first:
      - run: kubectl rollout restart deployment boiler -n __NS__
        expect: a Deployment boiler that can be restarted
        found: the Deployment is missing or paused
      - sleep 100
    within: 80
    hold: 30
    conditions:
      - that: size(objects) == 1 && containerStatuses(objects[0]).all(c, c.ready && c.restartCount == 0)
        expect: 1 ready Pod with 0 restarts
        found: 'objects.map(p, containerStatuses(p).map(c, (c.ready ? "ready" : "not ready") + " (restarts: " + string(c.restartCount) + ")").join(", "))'
  - id: jam
    kind: converge
    title: The container is restarted when it hangs
    why: A hung process does not exit, so the kubelet restarts it only if a liveness probe fails.
    weight: 20
    items: [2]
    after: [1]
    skills: [probes]
    resource: pods
    namespace: __NS__
    selector: app=boiler
    first:
      - run: kubectl rollout restart deployment boiler -n __NS__
        expect: a Deployment boiler that can be restarted
        found: the Deployment is missing or paused
      - sleep 160
      - run: kubectl exec -n __NS__ deployment/boiler -- rm /usr/share/nginx/html__ALIVE__
        expect: an application that has started after 160 seconds
        found: the application has not finished starting
    within: 40
    conditions:
      - that: size(objects) == 1 && containerStatuses(objects[0]).exists(c, c.restartCount == 1)
        expect: 1 Pod with 1 restart after the application hangs
        found: 'objects.map(p, containerStatuses(p).map(c, "restarts: " + string(c.restartCount)).join(", "))'
  - id: pressure
    kind: converge
    title: The Pod gets no traffic while it is not ready
    why: A Service keeps sending requests to a Pod that cannot handle them unless a readiness probe fails.
    weight: 20
    items: [3]
    after: [1]
    skills: [probes]
    resource: endpointslices.discovery.k8s.io
    namespace: __NS__
    selector: kubernetes.io/service-name=boiler
    first:
      - run: kubectl rollout restart deployment boiler -n __NS__
        expect: a Deployment boiler that can be restarted
        found: the Deployment is missing or paused
      - sleep 160
      - run: kubectl exec -n __NS__ deployment/boiler -- rm /usr/share/nginx/html__READY__
        expect: an application that has started after 160 seconds
        found: the application has not finished starting
    with:
      pods: {resource: pods, namespace: __NS__, selector: app=boiler}
    within: 15
    hold: 40
    conditions:
      - that: size(objects) == 1 && endpoints(objects[0]).all(e, !e.ready)
        expect: no ready endpoints while the application cannot serve traffic
        found: 'size(objects) == 0 ? "no EndpointSlice for Service boiler" : "the Pod is still a ready endpoint"'
      - that: size(pods) == 1 && containerStatuses(pods[0]).all(c, c.restartCount == 0)
        expect: 1 Pod with 0 restarts while the application cannot serve traffic
        found: 'pods.map(p, containerStatuses(p).map(c, "restarts: " + string(c.restartCount)).join(", "))'
explanation: |
  A startup probe suspends the other two probes until it succeeds once, so the liveness probe can stay strict. A long
  `initialDelaySeconds` is a poor substitute, because the full delay applies even when the application starts quickly.
  If the liveness probe used the readiness endpoint, every temporary overload would cause a restart.
