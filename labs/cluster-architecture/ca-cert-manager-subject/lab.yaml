# yaml-language-server: $schema=../../lab.schema.json
id: ca-cert-manager-subject
title: Look up a cert-manager field and request a certificate
domain: cluster-architecture
competency: Understand CRDs, install and configure operators
skills: [api-discovery, crds]
pages: [custom-resources, operators]
docs:
  - {title: Custom Resources, url: https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/custom-resources/}
  - {title: kubectl explain, url: https://kubernetes.io/docs/reference/kubectl/generated/kubectl_explain/}
difficulty: 2
minutes: 7
kubernetes: current
namespace: __SPACE__
values:
  space: [billing, payroll, ledger]
  name: [portal, gateway, reports]
  unit: [Finance, Accounting, Treasury]
task: |
  **Context**

  cert-manager is installed in the cluster. Namespace `__SPACE__` contains an Issuer.

  **Task**

  1. Using kubectl, extract the documentation of the field `spec.subject` of cert-manager's Certificate resource. Save
     it to `~/subject.txt`.
  2. Create a Certificate named `__NAME__` in namespace `__SPACE__`. Ensure that:
     - it is signed by the existing Issuer and stored in the Secret `__NAME__-tls`
     - it is valid for the DNS name `__NAME__.example.com`
     - its subject has the organizational unit `__UNIT__`

  Do not create the Secret yourself.
passages:
  1: custom-resources#explore-an-unfamiliar-api
  2: operators#create-a-custom-resource
hints:
  - items: [1]
    text: '`kubectl explain` also documents custom resources. `kubectl api-resources --api-group=cert-manager.io` lists their names.'
  - items: [2]
    text: '`kubectl explain certificate.spec` marks the required fields, and `kubectl get issuers -n __SPACE__` shows the name of the Issuer.'
  - items: [2]
    text: Set `secretName`, `issuerRef.name`, `dnsNames` and `subject.organizationalUnits`. The last two are lists.
prepare:
  - kubectl apply -f https://github.com/cert-manager/cert-manager/releases/download/v1.19.2/cert-manager.yaml
  - kubectl create namespace __SPACE__
  - kubectl apply -f issuer.yaml
  - kubectl wait issuer/internal -n __SPACE__ --for=condition=Ready --timeout=120s
checks:
  - id: documentation
    kind: file
    title: subject.txt documents spec.subject
    why: A CRD carries the documentation of its fields, so it is available without the project's website.
    weight: 35
    items: [1]
    skills: [api-discovery]
    path: subject.txt
    as: lines
    conditions:
      - that: '["organizationalUnits", "postalCodes", "X.509 subject attributes"].all(word, value.join(" ").contains(word))'
        expect: the description of spec.subject and of its fields
        found: '"subject.txt does not describe spec.subject and its fields"'
      - that: '!value.join(" ").contains("secretName")'
        expect: the documentation of spec.subject only
        found: '"subject.txt also documents other fields"'
  - id: certificate
    kind: object
    title: The Certificate has the required Issuer and Secret
    why: The Issuer signs the certificate, and applications read it from the Secret.
    weight: 10
    items: [2]
    skills: [crds]
    resource: certificates.cert-manager.io
    namespace: __SPACE__
    name: __NAME__
    conditions:
      - that: object.spec.secretName == "__NAME__-tls"
        expect: the Secret name __NAME__-tls
        main: true
        found: object.?spec.?secretName.orValue("no Secret name")
      - that: object.spec.issuerRef.name == "internal" && object.spec.issuerRef.?kind.orValue("Issuer") == "Issuer"
        expect: a reference to the Issuer internal
        main: true
        found: object.spec.issuerRef.?kind.orValue("Issuer") + " " + object.spec.issuerRef.name
  - id: dns-name
    kind: object
    title: The Certificate has the DNS name
    why: Clients reject a certificate that lacks the name that they connect to.
    weight: 10
    items: [2]
    skills: [crds]
    resource: certificates.cert-manager.io
    namespace: __SPACE__
    name: __NAME__
    conditions:
      - that: '"__NAME__.example.com" in object.spec.?dnsNames.orValue([])'
        expect: the DNS name __NAME__.example.com
        found: object.spec.?dnsNames.orValue(["no DNS name"])
  - id: subject
    kind: object
    title: The Certificate has the required subject
    why: The organization and the organizational unit are different parts of a subject.
    weight: 20
    items: [2]
    skills: [crds]
    resource: certificates.cert-manager.io
    namespace: __SPACE__
    name: __NAME__
    conditions:
      - that: >-
          object.spec.?subject.?organizationalUnits.orValue([]) + object.spec.?literalSubject.orValue("").split(",")
          .map(part, part.trim()).filter(part, part.startsWith("OU=")).map(part, part.substring(3)) == ["__UNIT__"]
        expect: the organizational unit __UNIT__
        found: object.spec.?subject.?organizationalUnits.orValue(["no organizational unit"])
  - id: issued
    kind: object
    title: The certificate has been issued
    why: The API server accepts a Certificate even if its issuer does not exist. Only its status shows that it was issued.
    weight: 20
    items: [2]
    skills: [crds]
    resource: certificates.cert-manager.io
    namespace: __SPACE__
    name: __NAME__
    conditions:
      - that: hasCondition(object, "Ready")
        expect: the condition Ready=True
        found: conditions(object).map(c, c.type + "=" + c.status)
  - id: own-secret
    kind: object
    title: The Secret was not created manually
    why: cert-manager creates the Secret with the type and the keys that TLS clients expect.
    weight: 5
    kept: true
    resource: certificates.cert-manager.io
    namespace: __SPACE__
    name: __NAME__
    with:
      secret: {resource: secrets, namespace: __SPACE__, name: __NAME__-tls}
    ifExists: true
    conditions:
      - that: secret == null || !secret.metadata.?managedFields.orValue([]).exists(f, f.manager.startsWith("kubectl") && "f:type" in f.fieldsV1)
        expect: a Secret that cert-manager created
        found: '"the Secret was created with kubectl"'
exemptions:
  - {proof: findings, scripts: [own-secret.sh], reason: Only the creator of the Secret differs.}
explanation: |
  `kubectl explain` reads the schema in the CRD, so it always matches the installed version of the operator. The
  controller creates a CertificateRequest for each new Certificate, and writes the Secret once the issuer has signed it.
  If a Certificate does not become ready, `kubectl describe certificaterequest` shows why.
