# yaml-language-server: $schema=../../lab.schema.json
id: ts-service-selector
title: Service is unreachable after a release
domain: troubleshooting
competency: Troubleshoot services and networking
skills: [service-failures, services]
docs:
  - {title: Debug Services, url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/}
  - {title: Service, url: https://kubernetes.io/docs/concepts/services-networking/service/}
difficulty: 1
minutes: 4
kubernetes: current
namespace: __NS__
values:
  ns: [mill, forge, quarry]
  app: [grinder, hammer, sieve]
  port: [80, 8100, 9000]
  old: [blue, amber, silver]
  new: [green, violet, copper]
task: |
  **Context**

  Since the last release, the Service `__APP__` in namespace `__NS__` refuses connections on port `__PORT__`, although
  all Pods of the Deployment `__APP__` are ready. You can test with `wget` in the Pod `client` in the same namespace.

  **Task**

  Investigate and fix the Service. Ensure that it sends traffic to all Pods of the Deployment `__APP__` and to no
  other Pods, including after the Pods are recreated.

  Do not recreate the Service or change its ports. Do not modify the Deployment.
passages:
  1: services#common-mistakes
symptoms:
  - {passage: service-faults#overview, tutorial: troubleshooting}
hints:
  - Does the Service have endpoints? Check with `kubectl get endpointslices -n __NS__` or `kubectl describe service __APP__ -n __NS__`.
  - Compare the Service's selector with the output of `kubectl get pods -n __NS__ --show-labels`.
  - Change the selector with `kubectl set selector` or `kubectl edit service`. Use labels that only the Pods of the Deployment `__APP__` have.
prepare:
  - kubectl apply -f release.yaml
checks:
  - id: answers
    kind: probe
    title: The Service responds
    why: A Service without endpoints refuses every connection, even if the application is healthy.
    weight: 45
    items: [1]
    skills: [service-failures]
    tries:
      - from: {namespace: __NS__, pod: client}
        to: {host: __APP__, port: __PORT__, status: 200, body: __APP__ at work}
  - id: members
    kind: converge
    title: The endpoints are exactly the Deployment's Pods
    why: A selector that is too broad sends some requests to the wrong application, and static endpoints go stale.
    weight: 35
    items: [1]
    skills: [service-failures, services]
    resource: endpointslices.discovery.k8s.io
    namespace: __NS__
    selector: kubernetes.io/service-name=__APP__
    with:
      pods: {resource: pods, namespace: __NS__, selector: 'app=__APP__,release=__NEW__'}
    # The fix must also work for new Pods.
    first:
      - settle
      - run: kubectl rollout restart deployment __APP__ -n __NS__
        expect: Deployment __APP__ can be rolled out again
        found: the Deployment is missing or paused
    within: 90
    conditions:
      - that: size(pods) == 3 && endpoints(objects).map(e, e.address).sort() == pods.map(p, p.?status.?podIP.orValue("")).sort()
        expect: the Deployment's 3 Pods as the only endpoints, including after a rollout
        found: string(size(endpoints(objects))) + " in total, " + string(objects.map(s, size(endpoints(s).filter(e, pods.exists(p, p.?status.?podIP.orValue("") == e.addresses[0])))).sum()) + " from the Deployment"
  - id: service-kept
    kind: unchanged
    title: The Service has its original cluster IP and ports
    why: A recreated Service gets a new cluster IP, which breaks clients that cached the old one.
    weight: 10
    resource: services
    namespace: __NS__
    name: __APP__
    fields: [spec.clusterIP, spec.ports]
  - id: deployment-kept
    kind: unchanged
    title: The Deployment is unchanged
    why: The next apply of the Deployment's manifest resets the labels that it sets.
    weight: 10
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: deployments.apps, namespace: __NS__, name: __APP__, allowRecreate: true}
explanation: |
  A Pod must have all labels in a Service's selector. Connections to a Service without endpoints are refused
  immediately, whereas traffic blocked by a NetworkPolicy times out. Relabeling the Pods does not last, because new
  Pods get the labels from the template.
