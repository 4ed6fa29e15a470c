# yaml-language-server: $schema=../../lab.schema.json
id: wl-readiness-dependency
title: Make readiness depend on another Service
domain: workloads-scheduling
competency: Understand the primitives used to create robust, self-healing, application deployments
skills: [probes, services]
pages: [probes]
docs:
  - title: 'Configure Liveness, Readiness and Startup Probes'
    url: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
    search: configure probes
    section: Define readiness probes
difficulty: 2
minutes: 6
kubernetes: current
profile: solo
namespace: theater
values:
  backend: [{back: seat-map, port: 8080}, {back: price-list, port: 9090}]
task: |
  **Context**

  In namespace `theater`, the Deployment `box-office` cannot serve requests without the Service `__BACK__`. The
  Deployment behind that Service is scaled to 0, but the `box-office` Pod is still reported as ready.

  **Task**

  1. Add an `exec` probe to `box-office`, so that its Pod is ready only while the Service `__BACK__` responds to HTTP
     requests. It must notice an outage or a recovery within 60 seconds. The image includes `wget` and `curl`.
  2. Scale the Deployment `__BACK__` to 1 replica, and ensure that `box-office` becomes ready.

  Do not let an outage of `__BACK__` restart the container.
passages:
  1: probes#overview
  2: kubectl#update-and-delete-objects
hints:
  - items: [1]
    text: A readiness probe controls whether a Pod receives traffic. A liveness probe restarts the container.
  - items: [1]
    text: An `exec` probe runs in the container, so it can use the DNS name of the Service. Look up the port with `kubectl get service -n theater`.
  - items: [1]
    text: 'Use a `readinessProbe` with the command `wget -q -T 2 -O /dev/null http://__BACK__:__PORT__`, and set `timeoutSeconds` to 3.'
prepare:
  - kubectl apply -f theater.yaml
checks:
  - id: ready
    kind: converge
    title: box-office is ready while __BACK__ responds
    why: A probe that never succeeds keeps the Pod out of its Service and blocks every rollout.
    weight: 25
    items: [2]
    skills: [probes, services]
    resource: deployments.apps
    namespace: theater
    name: box-office
    with:
      backend: {resource: deployments.apps, namespace: theater, name: __BACK__}
    within: 90
    conditions:
      - that: replicas(backend).available == 1
        expect: 1 available replica of __BACK__
      - that: replicas(object).ready > 0 && object.status.readyReplicas == object.status.replicas && replicas(object).updated == object.status.replicas
        expect: a ready, up-to-date Pod
        main: true
        found: describeRollout(object)
  - id: probe
    kind: object
    title: box-office has an exec readiness probe
    why: Only a readiness probe removes a Pod from the endpoints of its Service without a restart.
    weight: 10
    items: [1]
    skills: [probes, services]
    resource: deployments.apps
    namespace: theater
    name: box-office
    conditions:
      - that: object.spec.template.spec.containers.exists(c, c.?readinessProbe.?exec.hasValue())
        expect: an exec probe that controls the readiness of box-office
        found: >-
          object.spec.template.spec.containers.map(c, c.filter(key, key.endsWith("Probe")).map(key,
          "a " + key + ("exec" in c[key] ? " with" : " without") + " exec")).flatten()
  - id: outage
    kind: converge
    title: box-office is not ready during an outage
    why: A ready Pod keeps receiving requests that it cannot serve.
    weight: 20
    items: [1]
    skills: [probes]
    first:
      - kubectl scale deployment __BACK__ -n theater --replicas=1
      - sleep 70
      - kubectl scale deployment __BACK__ -n theater --replicas=0
    resource: pods
    namespace: theater
    selector: app=box-office
    within: 65
    hold: 40
    conditions:
      - that: size(objects) > 0 && !objects.exists(p, hasCondition(p, "Ready"))
        expect: no ready box-office Pod 60 seconds after __BACK__ stops responding
        found: 'size(objects) == 0 ? "no Pods" : "a ready Pod"'
  - id: keeps-running
    kind: converge
    title: An outage does not restart the container
    why: A restart does not fix another application.
    weight: 10
    kept: true
    first:
      - kubectl scale deployment __BACK__ -n theater --replicas=1
      - sleep 70
      - kubectl scale deployment __BACK__ -n theater --replicas=0
    resource: pods
    namespace: theater
    selector: app=box-office
    within: 0
    hold: 105
    conditions:
      - that: objects.all(p, p.status.containerStatuses.all(c, has(c.state.running) && c.restartCount == 0))
        expect: a container that keeps running during the outage
        found: '"the container was restarted"'
  - id: http
    kind: converge
    title: box-office is not ready while __BACK__ only accepts connections
    why: An open port does not show that the application behind it responds to requests.
    weight: 15
    items: [1]
    skills: [probes]
    first:
      - kubectl scale deployment __BACK__ -n theater --replicas=1
      - sleep 70
      - >-
        kubectl patch deployment __BACK__ -n theater --patch '{"spec": {"template": {"spec": {"containers":
        [{"name": "__BACK__", "image": "redis:7", "args": ["--port", "80"]}]}}}}'
      - sleep 30
    resource: pods
    namespace: theater
    selector: app=box-office
    within: 65
    hold: 20
    conditions:
      - that: size(objects) > 0 && !objects.exists(p, hasCondition(p, "Ready"))
        expect: no ready box-office Pod while __BACK__ does not respond to HTTP requests
        found: 'size(objects) == 0 ? "no Pods" : "a ready Pod"'
  - id: recovery
    kind: converge
    title: box-office becomes ready again after an outage
    why: A replacement Pod has a new IP address, so only a probe that uses the Service can succeed again.
    weight: 20
    items: [1]
    skills: [probes]
    first:
      - kubectl scale deployment __BACK__ -n theater --replicas=0
      - sleep 45
      - kubectl scale deployment __BACK__ -n theater --replicas=1
    resource: pods
    namespace: theater
    selector: app=box-office
    within: 75
    conditions:
      - that: objects.exists(p, p.spec.containers.exists(c, has(c.readinessProbe)) && hasCondition(p, "Ready"))
        expect: a Pod whose probe succeeds within 60 seconds after __BACK__ responds again
        found: '"no ready Pod with such a probe"'
explanation: |
  A failing readiness probe removes the Pod from the endpoints of its Services, whereas a failing liveness probe would
  restart the container. The probe must use `exec`, because the kubelet sends `httpGet` probes itself and does not use
  the cluster DNS. Use this pattern with care: an outage of the dependency makes all replicas unready at the same time.
