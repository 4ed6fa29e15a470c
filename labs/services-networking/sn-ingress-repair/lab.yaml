# yaml-language-server: $schema=../../lab.schema.json
id: sn-ingress-repair
title: Two Ingress hosts return 404 and 503
domain: services-networking
competency: Know how to use Ingress controllers and Ingress resources
skills: [ingress, service-failures]
pages: [ingress, service-faults]
docs:
  - {title: Ingress, url: https://kubernetes.io/docs/concepts/services-networking/ingress/}
  - {title: Ingress Controllers, url: https://kubernetes.io/docs/concepts/services-networking/ingress-controllers/}
difficulty: 2
minutes: 7
kubernetes: current
profile: ing
namespace: bar
values:
  class: [nginx, front]
  port: [80, 8000]
hidesFault: true
task: |
  **Context**

  Two Ingresses in namespace `bar` expose the applications `tea` and `coffee` through the ingress controller in
  namespace `ingress-nginx`. All Pods are running, but `http://tea.lab` returns 404 and `http://coffee.lab` returns 503.

  **Task**

  Investigate and fix the problems, so that each host returns 200 from the matching application. You can test with the
  external IP of the controller's Service: `curl --resolve tea.lab:80:ADDRESS http://tea.lab`

  Do not create additional Ingresses or change the hosts of the existing ones. Do not modify the Deployment `coffee`.
passages:
  1: ingress#overview
symptoms:
  - {passage: ingress#troubleshooting, tutorial: ingress}
hints:
  - The controller returns 404 for a host that it does not know. Compare the classes in `kubectl get ingress,ingressclass -A`.
  - A 503 response means that the backend has no endpoints. `kubectl describe ingress coffee -n bar` shows the endpoints of each backend.
  - '`coffee.lab` has two problems. Compare the Ingress port with the Service port, and the Service selector with the Pod labels.'
prepare:
  - kubectl apply -f bar.yaml
checks:
  - id: tea
    kind: probe
    title: tea.lab returns 200 from the tea application
    why: An ingress controller returns 404 for any host that is not in one of the Ingresses that it handles.
    weight: 40
    items: [1]
    skills: [ingress, service-failures]
    tries:
      - from: {host: base}
        to: {service: ingress-nginx-controller, namespace: ingress-nginx, port: 80, name: tea.lab, status: 200, body: a cup of tea}
  - id: coffee
    kind: probe
    title: coffee.lab returns 200 from the coffee application
    why: An ingress controller returns 503 when it finds no ready endpoints for the backend of a rule.
    weight: 40
    items: [1]
    skills: [ingress, service-failures]
    tries:
      - from: {host: base}
        to: {service: ingress-nginx-controller, namespace: ingress-nginx, port: 80, name: coffee.lab, status: 200, body: a cup of coffee}
  - id: ingresses
    kind: absent
    title: No Ingress was added, and the hosts are unchanged
    why: An additional Ingress hides the original problem and leaves conflicting rules for the same host.
    weight: 10
    resource: ingresses.networking.k8s.io
    where: 'object.metadata.namespace != "bar" || !((object.metadata.name + " " + object.spec.?rules.orValue([]).map(r, r.?host.orValue("every host")).join(" ")) in ["tea tea.lab", "coffee coffee.lab"])'
    expect: only the Ingresses tea (for tea.lab) and coffee (for coffee.lab)
  - id: deployments
    kind: unchanged
    title: Deployment coffee is unchanged
    why: Changing the Pod template replaces healthy Pods and can break other objects that depend on them.
    weight: 10
    resource: deployments.apps
    namespace: bar
    name: coffee
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: deployments.apps, namespace: bar, name: coffee, allowRecreate: true}
exemptions:
  - {proof: findings, scripts: [unknown-controller.sh], reason: The check sends a request because many sets of rules are correct.}
explanation: |
  The API server accepts an Ingress even if its class, Service or port does not exist. A controller ignores Ingresses
  of other classes, and sends requests for unknown hosts to its default backend, which returns 404. Either of the two
  problems of `coffee.lab` is enough to cause the 503.
