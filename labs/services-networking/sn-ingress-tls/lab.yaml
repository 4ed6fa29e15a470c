# yaml-language-server: $schema=../../lab.schema.json
id: sn-ingress-tls
title: Enable TLS on an Ingress
domain: services-networking
competency: Know how to use Ingress controllers and Ingress resources
skills: [ingress, secrets]
docs:
  - title: Ingress
    url: https://kubernetes.io/docs/concepts/services-networking/ingress/
    search: ingress
    section: TLS
  - {title: Secrets, url: https://kubernetes.io/docs/concepts/configuration/secret/}
difficulty: 2
minutes: 6
kubernetes: current
namespace: __NS__
values:
  ns: [scroll, parchment, papyrus]
  host: [scroll.example, reading.example, library.example]
  secret: [scroll-tls, house-tls, front-door]
task: |
  **Context**

  The Ingress `reader` in namespace `__NS__` routes `__HOST__` without TLS. A certificate for this host and its
  private key are in `~/star.crt` and `~/star.key`. No Ingress controller is installed yet, so you cannot send
  test requests.

  **Task**

  1. Create a TLS Secret named `__SECRET__` in namespace `__NS__` from these files.
  2. Configure the Ingress to terminate TLS with this Secret. List the host `__HOST__` in the TLS configuration.
  3. Redirect HTTP requests to HTTPS by adding the annotation `edge.example/force-https: "true"` to the Ingress.

  Do not change the rules or the class of the Ingress. Do not remove its backend or the IngressClass.
given: [star.crt, star.key]
passages:
  1: ingress#terminate-tls
  2: ingress#terminate-tls
  3: kubectl#update-and-delete-objects
hints:
  - items: [1]
    text: '`kubectl create secret --help` lists three types of Secret. An Ingress can only use a Secret in the same namespace.'
  - items: [2]
    text: '`kubectl explain ingress.spec.tls` shows that each entry has a `secretName` and a list of `hosts`.'
  - items: [2, 3]
    text: Add the `tls` entry with `kubectl edit ingress reader -n __NS__`, and the annotation with `kubectl annotate`.
prepare:
  - kubectl apply -f reader.yaml
checks:
  - id: secret
    kind: object
    title: The certificate and key are in a TLS Secret
    why: Ingress controllers read the certificate and private key from the tls.crt and tls.key entries of a TLS Secret.
    weight: 35
    items: [1]
    skills: [secrets]
    resource: secrets
    namespace: __NS__
    name: __SECRET__
    # The comparisons use startsWith so that a trailing newline is optional.
    conditions:
      - that: object.type == "kubernetes.io/tls"
        expect: type kubernetes.io/tls
      - that: object.?data["tls.crt"].orValue("").startsWith("LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJYVENDQVFPZ0F3SUJBZ0lDQ2w0d0NnWUlLb1pJemowRUF3SXdGREVTTUJBR0ExVUVBd3dKS2k1bGVHRnQKY0d4bE1CNFhEVEkxTURFd01UQXdNREF3TUZvWERUUTFNREV3TVRBd01EQXdNRm93RkRFU01CQUdBMVVFQXd3SgpLaTVsZUdGdGNHeGxNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVsd0NNTjFuTGY0bWo5YStlCnZ3aHJ4RXBZcmYvSW5SVnJzOVdoaE12VE5zTEVYQmdGdXlaQmJHbDgxNTkzbVhhUElxMGZDYlNLOVAvcDlaR1AKV3EvT0k2TkZNRU13REFZRFZSMFRBUUgvQkFJd0FEQVVCZ05WSFJFRURUQUxnZ2txTG1WNFlXMXdiR1V3SFFZRApWUjBPQkJZRUZKa25rSWFmSXpXWlBYd0JkdFNyWVo2YkYxWDBNQW9HQ0NxR1NNNDlCQU1DQTBnQU1FVUNJUURsCnUrTGM5S2ZZQ0U3VXAvMlNLNHY0WXZaZjFTT3dONTUyTVBuck9vaWZ3UUlnYmVjamY1Y3EzK0tlOStzZ1JlT0sKVXZVOU8yYmJvVWxZNW5vTm91L1ltVlE9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0")
        expect: the contents of star.crt in tls.crt
        main: true
        found: '"tls.crt" in object.?data.orValue({}) ? "tls.crt differs from star.crt" : "no tls.crt key"'
      - that: object.?data["tls.key"].orValue("").startsWith("LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0tCk1JR0hBZ0VBTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEJHMHdhd0lCQVFRZ3JPQlU3MW1pcmI2cUk2UEsKTVhSZlkrTHYyR245bC9TMHM4RStTRkw2R21paFJBTkNBQVNYQUl3M1djdC9pYVAxcjU2L0NHdkVTbGl0LzhpZApGV3V6MWFHRXk5TTJ3c1JjR0FXN0prRnNhWHpYbjNlWmRvOGlyUjhKdElyMC8rbjFrWTlhcjg0agotLS0tLUVORCBQUklWQVRFIEtFWS0tLS0t")
        expect: the contents of star.key in tls.key
        main: true
        found: '"tls.key" in object.?data.orValue({}) ? "tls.key differs from star.key" : "no tls.key key"'
  - id: tls
    kind: object
    title: The Ingress uses the Secret for __HOST__
    why: For a host without a TLS entry, the controller serves its default certificate, which clients reject.
    weight: 30
    items: [2]
    skills: [ingress]
    resource: ingresses.networking.k8s.io
    namespace: __NS__
    name: reader
    conditions:
      - that: ingressTls(object).exists(t, t.secretName == "__SECRET__" && "__HOST__" in t.hosts)
        expect: a TLS entry with Secret __SECRET__ for __HOST__
        found: 'object.spec.?tls.orValue([]).map(t, (has(t.secretName) ? "Secret " + t.secretName : "no Secret") + " for " + (t.?hosts.orValue([]).size() == 0 ? "no host" : t.hosts.join(", ")))'
  - id: backend
    kind: converge
    title: The backend and the IngressClass still work
    why: An Ingress serves nothing without its backend and its class.
    weight: 5
    kept: true
    resource: ingresses.networking.k8s.io
    namespace: __NS__
    name: reader
    with:
      classes: {resource: ingressclasses.networking.k8s.io}
    # The cluster has no Ingress controller, so the request goes to the backend.
    first:
      - settle
      - run: kubectl exec -n __NS__ deployment/reader -- curl -fsS --max-time 3 http://reader
        expect: a response from the Ingress's backend, the Service reader
        found: the request fails
    within: 5
    conditions:
      - that: 'classes.exists(c, c.metadata.name == "edge")'
        expect: the Ingress's class, edge
        found: '"the IngressClass was deleted"'
  - id: redirect
    kind: object
    title: The Ingress has the HTTPS redirect annotation
    why: Without a redirect, clients that use an http:// URL continue to send their data unencrypted.
    weight: 20
    items: [3]
    skills: [ingress]
    resource: ingresses.networking.k8s.io
    namespace: __NS__
    name: reader
    conditions:
      - that: object.metadata.annotations["edge.example/force-https"] == "true"
        expect: the annotation edge.example/force-https=true
        found: '"edge.example/force-https" in object.metadata.?annotations.orValue({}) ? "the value " + object.metadata.annotations["edge.example/force-https"] : "no such annotation"'
  - id: rules
    kind: unchanged
    title: The rules and class of the Ingress are unchanged
    why: TLS is independent of routing, and changing the rules or the class can make existing URLs unreachable.
    weight: 10
    resource: ingresses.networking.k8s.io
    namespace: __NS__
    name: reader
    allowRecreate: true
    fields: [spec.rules, spec.ingressClassName]
explanation: |
  The hosts in `spec.tls` must match the hosts in the rules. For a host that is not listed, the controller serves its
  own default certificate. The Ingress API has no field for redirects, so each controller defines its own annotation.
  The one in this lab is fictional.
