# yaml-language-server: $schema=../../lab.schema.json
id: wl-log-stream-container
title: Add a container that streams a log file
domain: workloads-scheduling
competency: Understand the primitives used to create robust, self-healing, application deployments
skills: [pods, volumes, container-logs]
pages: [sidecars]
docs:
  - title: Sidecar Containers
    url: https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/
    search: sidecar containers
    section: Example application
  - title: Logging Architecture
    url: https://kubernetes.io/docs/concepts/cluster-administration/logging/
    search: logging architecture
    section: Streaming sidecar container
difficulty: 2
minutes: 7
kubernetes: current
profile: solo
namespace: estuary
values:
  name: [log-relay, log-reader]
  # The policy is a line that the scripts append to the container's image.
  placement:
    - role: sidecar container
      rule: Kubernetes must start it before the `gauge` container and keep it running.
      field: initContainers
      policy: "\n          restartPolicy: Always"
      other_field: containers
      other_policy: ''
    - role: co-located container
      rule: It must be a second application container, with no guaranteed startup order.
      field: containers
      policy: ''
      other_field: initContainers
      other_policy: "\n          restartPolicy: Always"
task: |
  **Context**

  The Deployment `gauge` in namespace `estuary` writes water levels to the file `/var/log/gauge/readings.log`, which it
  creates at startup. The log collector reads only the output of containers.

  **Task**

  1. Add a __ROLE__ named `__NAME__` with the image `busybox:1.37`. __RULE__
  2. Mount the same `emptyDir` volume at `/var/log/gauge` in both containers.
  3. Configure `__NAME__` to stream the log file to its standard output.

  Do not modify the `gauge` container, other than to add the volume mount.
passages:
  1: sidecars#overview
  2: sidecars#overview
  3: sidecars#overview
hints:
  - items: [1]
    text: 'A sidecar container is an entry in `initContainers` with `restartPolicy: Always`. A co-located container is another entry in `containers`.'
  - items: [2]
    text: Add the shared volume to `volumes`, and to the `volumeMounts` of both containers.
  - items: [3]
    text: Add `__NAME__` to `__FIELD__` with the command `tail -n +1 -F /var/log/gauge/readings.log`. `-F` waits until the file exists.
prepare:
  - kubectl apply -f estuary.yaml
checks:
  - id: placement
    kind: object
    title: __NAME__ is a __ROLE__
    why: Sidecar containers start before the application and stop after it, whereas co-located containers have no order.
    weight: 35
    items: [1]
    skills: [pods]
    resource: deployments.apps
    namespace: estuary
    name: gauge
    conditions:
      - that: >-
          object.spec.template.spec.?__FIELD__.orValue([]).exists(c, c.name == "__NAME__" &&
          ("__FIELD__" == "containers" || c.?restartPolicy.orValue("") == "Always"))
        expect: a __ROLE__ named __NAME__
        found: >-
          (initContainers(object).filter(c, c.name == "__NAME__").map(c, c.?restartPolicy.orValue("") == "Always" ?
          "a sidecar container" : "a regular init container") + object.spec.template.spec.containers.filter(c,
          c.name == "__NAME__").map(c, "a co-located container") + ["no container named __NAME__"])[0]
      - that: allContainers(object).filter(c, c.name == "__NAME__").map(c, shortImage(c.image)) == ["busybox:1.37"]
        expect: the image busybox:1.37 for __NAME__
  - id: volume
    kind: object
    title: Both containers mount the same emptyDir volume
    why: Each container has its own file system, so a file is visible to both only if it is in a shared volume.
    weight: 20
    items: [2]
    after: [1]
    waitsWhile: allContainers(object).all(c, c.name != "__NAME__")
    skills: [volumes]
    resource: deployments.apps
    namespace: estuary
    name: gauge
    conditions:
      - that: >-
          volumes(object).exists(v, has(v.emptyDir) && ["gauge", "__NAME__"].all(name, allContainers(object).exists(c,
          c.name == name && volumeMounts(c).exists(m, m.name == v.name && m.mountPath in ["/var/log/gauge",
          "/var/log/gauge/"]))))
        expect: an emptyDir volume mounted at /var/log/gauge in gauge and __NAME__
        found: 'volumes(object).exists(v, has(v.emptyDir)) ? "a volume mount is missing or has another path" : "no emptyDir volume"'
  - id: streams
    kind: host
    title: __NAME__ streams the log file
    why: kubectl logs and node-level log collectors read only a container's standard output and standard error.
    weight: 35
    items: [3]
    after: [1, 2]
    skills: [container-logs]
    host: controlplane
    run:
      earlier: sleep 70; kubectl --kubeconfig /etc/kubernetes/admin.conf logs -n estuary deployment/gauge -c __NAME__ --tail=3
      later: sleep 25; kubectl --kubeconfig /etc/kubernetes/admin.conf logs -n estuary deployment/gauge -c __NAME__ --tail=3
      stream: cat /var/log/pods/estuary_gauge-*/__NAME__/*.log | grep -c ' stdout F .*water level'
      ready: kubectl --kubeconfig /etc/kubernetes/admin.conf get pods -n estuary -l app=gauge -o jsonpath='{.items[*].status.containerStatuses[*].ready} {.items[*].status.initContainerStatuses[*].ready}'
    conditions:
      - that: later.stdout.contains("water level") && later.stdout != earlier.stdout && !ready.stdout.contains("false")
        expect: a running container __NAME__ that prints each new line of readings.log
        found: >-
          later.status != 0 ? "no log, because the container is missing or has not started" :
          !later.stdout.contains("water level") ? "a log without the lines of readings.log" :
          ready.stdout.contains("false") ? "a container that does not keep running" : "a log that gets no new lines"
      - that: stream.status == 0 || !later.stdout.contains("water level")
        expect: the lines of readings.log on standard output
        main: true
        found: '"the lines are on standard error"'
  - id: gauge-kept
    kind: unchanged
    title: The gauge container is unchanged
    why: A second container adds log streaming without any change to the application itself.
    weight: 10
    objects:
      - resource: deployments.apps
        namespace: estuary
        name: gauge
        allowRecreate: true
        fields: [spec.template.spec.containers.name=gauge]
        ignore: [spec.template.spec.containers.*.volumeMounts]
explanation: |
  A *sidecar container* is an entry in `initContainers` with `restartPolicy: Always`. It starts before the application
  containers and stops after them. A *co-located container* is another entry in `containers`, with no guaranteed order.
  Both can print a log file, so read the wording of the task carefully.
