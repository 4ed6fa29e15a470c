# yaml-language-server: $schema=../../lab.schema.json
id: wl-native-sidecar
title: Add a logging sidecar container
domain: workloads-scheduling
competency: Understand the primitives used to create robust, self-healing, application deployments
skills: [pods, volumes, manifests]
pages: [sidecars]
docs:
  - title: Sidecar Containers
    url: https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/
    search: sidecar containers
    section: Example application
difficulty: 2
minutes: 7
kubernetes: current
anywhere: true
namespace: __NS__
values:
  ns: [abbey, registry-office, minutes]
  helper: [shipper, courier, herald]
  folder: [/var/log/scribe, /data/journal]
task: |
  **Context**

  The Deployment `scribe` in namespace `__NS__` writes its log to the file `__FOLDER__/out.log`, so `kubectl logs` shows nothing.

  **Task**

  1. Add a native sidecar container named `__HELPER__`, with the image `busybox:1.37`. It must start before the `scribe` container.
  2. Configure the sidecar to stream the log file to its standard output. It must keep running even if the file does not exist yet.
  3. Share the log directory between the two containers, using a volume that is deleted together with the Pod.

  Do not change the replica count. Do not modify the `scribe` container, other than to add the volume mount.
passages:
  1: sidecars#overview
  2: sidecars#overview
  3: sidecars#overview
hints:
  - items: [1]
    text: A native sidecar is an init container with one additional field. See `kubectl explain pod.spec.initContainers.restartPolicy`.
  - items: [3]
    text: Use an `emptyDir` volume, and add it to the `volumeMounts` of both containers.
  - items: [2]
    text: Run `tail -n +1 -F __FOLDER__/out.log`. Unlike `-f`, `-F` waits for a file that does not exist yet.
prepare:
  - kubectl apply -f scribe.yaml
checks:
  - id: sidecar
    kind: object
    title: __HELPER__ is a native sidecar container
    why: A regular container has no guaranteed startup order, and a regular init container blocks the Pod until it exits.
    weight: 30
    items: [1]
    skills: [pods, manifests]
    resource: deployments.apps
    namespace: __NS__
    name: scribe
    conditions:
      - that: sidecars(object).exists(c, c.name == "__HELPER__")
        expect: __HELPER__ defined as a native sidecar container
        main: true
        found: 'initContainers(object).exists(c, c.name == "__HELPER__") ? "a regular init container" : object.spec.template.spec.containers.exists(c, c.name == "__HELPER__") ? "a regular container" : "no container named __HELPER__"'
      - that: initContainers(object).exists(c, c.name == "__HELPER__" && shortImage(c.image) == "busybox:1.37")
        expect: the image busybox:1.37 for the sidecar
        found: initContainers(object).map(c, c.image)
      - that: size(object.spec.template.spec.containers) == 1
        expect: scribe as the only regular container
        main: true
        found: object.spec.template.spec.containers.map(c, c.name)
  - id: shared
    kind: object
    title: Both containers share an ephemeral volume
    why: Each container has its own file system, and files in a hostPath volume remain on the node after the Pod is deleted.
    weight: 15
    items: [3]
    after: [1]
    waitsWhile: allContainers(object).all(c, c.name != "__HELPER__")
    skills: [volumes]
    resource: deployments.apps
    namespace: __NS__
    name: scribe
    conditions:
      - that: >-
          volumes(object).exists(v, (has(v.emptyDir) || has(v.ephemeral)) &&
          object.spec.template.spec.containers.exists(c, c.name == "scribe" && volumeMounts(c).exists(m,
          m.name == v.name && "__FOLDER__/".startsWith(m.mountPath.endsWith("/") ? m.mountPath : m.mountPath + "/"))) &&
          allContainers(object).exists(c, c.name == "__HELPER__" && volumeMounts(c).exists(m, m.name == v.name)))
        expect: an emptyDir volume mounted in __HELPER__ and at __FOLDER__ in scribe
        found: 'volumes(object).exists(v, has(v.emptyDir)) ? "a volume mount is missing or has the wrong path" : "no emptyDir volume"'
  - id: runs
    kind: converge
    title: The sidecar keeps running alongside scribe
    why: Log lines are not collected while the sidecar is crashing or waiting to restart.
    weight: 10
    items: [2]
    after: [1, 3]
    skills: [pods]
    resource: pods
    namespace: __NS__
    selector: app=scribe
    first:
      - sleep 60
    within: 30
    hold: 45
    conditions: &running
      - that: size(objects) > 0 && objects.all(p, p.status.phase == "Running" && p.status.containerStatuses.all(c, c.ready))
        expect: only ready Pods
        found: 'objects.map(p, p.status.phase + (hasCondition(p, "Ready") ? " and ready" : " and not ready"))'
      - that: objects.all(p, p.status.?initContainerStatuses.orValue([]).exists(c, c.name == "__HELPER__" && has(c.state.running) && c.restartCount == 0))
        expect: a running sidecar with 0 restarts in each Pod
        main: true
        found: 'objects.map(p, p.status.?initContainerStatuses.orValue([]).filter(c, c.name == "__HELPER__")).map(s, size(s) == 0 ? "no sidecar" : (s[0].?state.?running.hasValue() ? "running" : "not running") + " (restarts: " + string(s[0].restartCount) + ")")'
    onRealCluster:
      title: The sidecar is running in both Pods
      resource: pods
      namespace: __NS__
      selector: app=scribe
      within: 120
      conditions: *running
  - id: prints
    kind: host
    title: The sidecar streams the log file
    why: kubectl logs and node-level log collectors read only a container's standard output and standard error.
    weight: 35
    items: [2]
    after: [1, 3]
    skills: [pods]
    host: controlplane
    run:
      log: sleep 70; kubectl --kubeconfig /etc/kubernetes/admin.conf logs -n __NS__ deployment/scribe -c __HELPER__
    conditions:
      - that: log.stdout.contains(" wrote page 5\n")
        expect: the lines of out.log in the log of container __HELPER__
        found: 'log.status != 0 ? "no log, because the container is missing or has not started" : log.stdout == "" ? "an empty log" : "a log that lacks lines of out.log"'
    onRealCluster:
      title: The sidecar reads from its volume
      resource: deployments.apps
      namespace: __NS__
      name: scribe
      conditions:
        - that: >-
            allContainers(object).exists(c, c.name == "__HELPER__" && (!commandLine(c).join(" ").contains("__FOLDER__/out.log") ||
            volumeMounts(c).exists(m, commandLine(c).join(" ").contains(m.mountPath) || has(c.workingDir))))
          expect: a container __HELPER__ that reads out.log where it mounts the volume
          found: describeMounts(object)
  - id: scribe-kept
    kind: unchanged
    title: The scribe container is unchanged
    why: A sidecar adds log streaming without any change to the application itself.
    weight: 10
    objects:
      - resource: deployments.apps
        namespace: __NS__
        name: scribe
        allowRecreate: true
        fields: [spec.replicas, spec.template.spec.containers.name=scribe]
        ignore: [spec.template.spec.containers.*.volumeMounts]
explanation: |
  The kubelet starts the next container as soon as a sidecar has started, restarts the sidecar if it exits, and stops it
  after the main containers. A second entry in `containers` would print the same log, but has no startup order. Without
  `restartPolicy`, the Pod stays in `Init:0/1`, because `tail -F` never exits.
