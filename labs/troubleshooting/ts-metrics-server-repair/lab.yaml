# yaml-language-server: $schema=../../lab.schema.json
id: ts-metrics-server-repair
title: kubectl top fails
domain: troubleshooting
competency: Monitor cluster and application resource usage
skills: [resource-usage, pod-failures]
docs:
  - {title: Resource metrics pipeline, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/resource-metrics-pipeline/}
  - {title: Debug Pods, url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/}
difficulty: 2
minutes: 8
kubernetes: current
namespace: kube-system
values:
  port: [http, metrics, web]
task: |
  **Context**

  metrics-server was reinstalled in namespace `kube-system` from a manifest that was written for another cluster.
  Since then, `kubectl top` fails. The kubelets in this cluster use self-signed serving certificates.

  **Task**

  1. Investigate and fix metrics-server so that the Metrics API is available.
  2. Write the `kubectl top` output for all nodes to `~/nodes.txt`, sorted by memory usage with the highest first.

  Do not remove or change the readiness probe of metrics-server.
passages:
  1: usage#repair-metrics-server
  2: usage#overview
symptoms:
  - {passage: usage#if-metrics-are-missing}
  - {items: [2], passage: usage#overview, tutorial: autoscaling}
hints:
  - items: [1]
    text: '`kubectl get apiservice v1beta1.metrics.k8s.io` shows why the API is unavailable. Also check the status and logs of the metrics-server Pod.'
  - items: [1]
    text: There are two problems. After the Pod is ready, check the endpoints of its Service.
  - items: [1]
    text: Add the argument `--kubelet-insecure-tls` to metrics-server, and set the Service's `targetPort` to the container's port name, `https`. `kubectl top nodes` has a `--sort-by` flag.
prepare:
  - kubectl apply -f cache.yaml
  - kubectl scale deployment metrics-server -n kube-system --replicas=0
  - kubectl patch deployment metrics-server -n kube-system --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/args/5"}]'
  - kubectl patch service metrics-server -n kube-system --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":"__PORT__"}]'
  - kubectl scale deployment metrics-server -n kube-system --replicas=1
  - sleep 300
checks:
  - id: available
    kind: converge
    title: The Metrics API is available
    why: kubectl top and HorizontalPodAutoscalers get their CPU and memory data from the Metrics API.
    weight: 45
    items: [1]
    skills: [resource-usage]
    resource: apiservices.apiregistration.k8s.io
    name: v1beta1.metrics.k8s.io
    within: 120
    hold: 60
    conditions:
      - that: hasCondition(object, "Available")
        expect: APIService v1beta1.metrics.k8s.io is Available
        found: '"not available (" + conditions(object).map(c, c.?reason.orValue("no reason")).join(", ") + ")"'
  - id: probed
    kind: converge
    title: metrics-server is ready and serves metrics
    why: The Service of the Metrics API sends requests only to Pods that are ready.
    weight: 10
    items: [1]
    skills: [pod-failures]
    resource: deployments.apps
    namespace: kube-system
    name: metrics-server
    within: 120
    first:
      - sleep 120
      - {run: kubectl top nodes, expect: metrics for the nodes}
    conditions:
      - that: replicas(object).available >= 1 && replicas(object).updated == object.spec.replicas && object.status.?unavailableReplicas.orValue(0) == 0
        expect: all metrics-server replicas available and up to date
        found: describeRollout(object)
  - id: probe-kept
    kind: converge
    title: metrics-server keeps its readiness probe
    why: Without the probe, the Pod is reported as ready even when it cannot collect any metrics.
    weight: 10
    kept: true
    resource: deployments.apps
    namespace: kube-system
    name: metrics-server
    conditions:
      - that: mainContainer(object, "metrics-server").readinessProbe.httpGet.path == "/readyz"
        expect: an HTTP readiness probe for /readyz
        found: 'mainContainer(object, "metrics-server").?readinessProbe.hasValue() ? "a readiness probe for " + mainContainer(object, "metrics-server").readinessProbe.?httpGet.?path.orValue("a port or command") : "no readiness probe"'
        main: true
      - that: >-
          [mainContainer(object, "metrics-server").readinessProbe].all(p, string(p.httpGet.port) in ["https", "10250"] &&
          p.httpGet.scheme == "HTTPS" && [p.?initialDelaySeconds.orValue(0), p.periodSeconds, p.timeoutSeconds, p.failureThreshold] == [20, 10, 1, 3])
        expect: the original port, scheme and timing of the readiness probe
        found: '"the probe was modified"'
        main: true
  - id: file
    kind: file
    title: nodes.txt lists the nodes by memory usage
    why: kubectl top sorts by name by default, so the first line is not necessarily the busiest node.
    weight: 35
    items: [2]
    after: [1]
    skills: [resource-usage]
    path: nodes.txt
    as: lines
    conditions:
      - that: 'size(value.filter(l, l.matches("^(controlplane|node01|node02)\\s+\\d+m\\s+\\d+%\\s+\\d+Mi\\s+\\d+%$"))) == 3'
        expect: one line of kubectl top output for each of the 3 nodes
        found: '"lines with node metrics: " + string(size(value.filter(l, l.matches("^\\S+\\s+\\d+m\\s+\\d+%\\s+\\d+Mi\\s+\\d+%$"))))'
      - that: 'value.filter(l, l.contains("Mi")).map(l, -int(l.find("[0-9]+Mi").replace("Mi", ""))).isSorted()'
        expect: the nodes sorted by memory usage, highest first
        found: 'value.filter(l, l.contains("Mi")).map(l, l.find("^[a-z0-9]+") + " " + l.find("[0-9]+Mi"))'
explanation: |
  `kubectl top` depends on two connections: the API server reaches metrics-server through its Service, and
  metrics-server scrapes each kubelet. The readiness probe fails until metrics have been collected. Removing it makes
  the Pod ready, but `kubectl top` still fails.
