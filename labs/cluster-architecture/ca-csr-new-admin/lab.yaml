# yaml-language-server: $schema=../../lab.schema.json
id: ca-csr-new-admin
title: Issue a client certificate for a new user
domain: cluster-architecture
competency: Manage role based access control (RBAC)
skills: [kubeconfig, rbac, certificates]
pages: [certificate-signing, rbac]
docs:
  - title: Issue a Certificate for a Kubernetes API Client Using A CertificateSigningRequest
    url: https://kubernetes.io/docs/tasks/tls/certificate-issue-client-csr/
    search: issue client certificate
    section: Create a Kubernetes CertificateSigningRequest
  - {title: Configure Access to Multiple Clusters, url: https://kubernetes.io/docs/tasks/access-application-cluster/configure-access-multiple-clusters/}
  - {title: Using RBAC Authorization, url: https://kubernetes.io/docs/reference/access-authn-authz/rbac/}
difficulty: 3
minutes: 10
kubernetes: current
namespace: __SPACE__
values:
  space: [quarry, lodge, kiln]
  request: [ines-masonry, ines-login, new-mason]
  days: [7, 10, 14]
  kind: [configmaps, services, secrets]
given: [ines.csr]
task: |
  **Context**

  The user `ines` (group `masonry`) has sent you the certificate request `~/ines.csr`. She keeps the private key,
  `ines.key`.

  **Task**

  1. Create and approve a CertificateSigningRequest named `__REQUEST__` for an API server client certificate that is
     valid for __DAYS__ days.
  2. Create the kubeconfig `~/ines.conf` for this cluster, with the user `ines` and the current context `ines`. Embed
     the CA certificate and her certificate. Reference her key by the path `ines.key`.
  3. Grant `ines` only the permissions to get, list, watch, create, update, patch and delete `__KIND__` in namespace
     `__SPACE__`.

  Do not grant permissions to her group. Do not modify your own kubeconfig or include your credentials in hers.
passages:
  1: certificate-signing#submit-the-certificatesigningrequest
  2: certificate-signing#create-or-read-another-kubeconfig-file
  3: rbac#create-roles-and-bindings-with-kubectl
hints:
  - items: [1]
    text: See `kubectl explain csr.spec`. `request` is the PEM file, base64-encoded on a single line. You also need the right signer and usage for a client certificate.
  - items: [1]
    text: 'Set `signerName: kubernetes.io/kube-apiserver-client`, `usages: [client auth]` and `expirationSeconds`. After `kubectl certificate approve`, the certificate is in `.status.certificate`.'
  - items: [2]
    text: Run `kubectl config --kubeconfig=ines.conf` with `set-cluster` and `set-credentials` (both with `--embed-certs`), `set-context` and `use-context`. You do not have the key, so set its path with `set users.ines.client-key ines.key`.
  - items: [3]
    text: Grant the permissions with `kubectl create role` and `kubectl create rolebinding --user`.
prepare:
  - kubectl create namespace __SPACE__
checks:
  - id: request
    kind: converge
    title: The certificate has been issued
    why: The API server trusts only certificates signed by its client CA, and they cannot be revoked before they expire.
    weight: 30
    items: [1]
    skills: [certificates]
    resource: certificatesigningrequests.certificates.k8s.io
    name: __REQUEST__
    # An approved request is garbage collected after an hour.
    when: ever
    # The request is the same with or without a trailing newline.
    conditions:
      - that: object.spec.request.startsWith("LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIZE1JR0RBZ0VBTUNFeEVEQU9CZ05WQkFvTUIyMWhjMjl1Y25reERUQUxCZ05WQkFNTUJHbHVaWE13V1RBVApCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFUWm9pQ1RIU2lGcDFKV2p3SjJWcGxBMlAvc01iczYyVjJCCm83cXJ5dVdma0RkZ1RyUDMreVN0L3RmcHhHMENuYUhML2RJR0tBZGpkRENpNDdTaHAyWmdvQUF3Q2dZSUtvWkkKemowRUF3SURTUUF3UmdJaEFNdkhOQnR6czhjN25sNDJqTUV0cjNLaWRQcEJOTmt3TUpkci9ZWlUyeFRHQWlFQQp4NUwvODMxR1daQnpoa2s1ZHZ3K1ZiRjQzWmQyeHUyVkpiSU0vRGpQc2IwPQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0")
        expect: the request from ines.csr
        found: '"spec.request contains a different certificate request"'
      - that: object.spec.signerName == "kubernetes.io/kube-apiserver-client"
        expect: signer kubernetes.io/kube-apiserver-client
        main: true
      - that: '"client auth" in object.spec.usages'
        expect: the usage "client auth"
        found: object.spec.usages
      - that: object.spec.expirationSeconds == __DAYS__ * 86400
        expect: an expirationSeconds value equal to __DAYS__ days
        main: true
        found: 'has(object.spec.expirationSeconds) ? string(object.spec.expirationSeconds) + " seconds" : "expirationSeconds is not set"'
      - that: conditions(object).exists(c, c.type == "Approved") && object.?status.?certificate.orValue("") != ""
        expect: an approved request with an issued certificate
        found: 'conditions(object).size() == 0 ? "the request is Pending" : object.status.conditions.map(c, c.type).join(", ") + ", but no certificate was issued"'
  - id: kubeconfig
    kind: file
    title: The kubeconfig is complete
    why: An incomplete kubeconfig cannot authenticate, and one that contains your credentials gives away admin access.
    weight: 20
    items: [2]
    after: [1]
    skills: [kubeconfig]
    path: ines.conf
    as: yaml
    with:
      csr: {resource: certificatesigningrequests.certificates.k8s.io, name: __REQUEST__, when: ever}
      info: {resource: configmaps, namespace: kube-public, name: cluster-info}
    conditions:
      - that: value.?contexts.orValue([]).exists(c, c.name == "ines" && c.context.?user.orValue("") == "ines") && value["current-context"] == "ines"
        expect: the current context ines, with the user ines
        main: true
        found: 'value[?"current-context"].orValue("") == "ines" ? "no context ines with the user ines" : value[?"current-context"].orValue("") == "" ? "no current context" : "the current context is " + value["current-context"]'
      - that: >-
          csr != null && csr.?status.?certificate.orValue("") != "" &&
          value.?users.orValue([]).exists(u, u.name == "ines" && u.user[?"client-certificate-data"].orValue("") == csr.status.certificate)
        expect: the issued certificate embedded for the user ines
        main: true
        found: 'value.?users.orValue([]).exists(u, u.name == "ines" && "client-certificate-data" in u.user) ? "a different certificate is embedded" : "no certificate is embedded for ines"'
      - that: value.?users.orValue([]).exists(u, u.name == "ines" && u.user[?"client-key"].orValue("").matches("(^|/)ines[.]key$"))
        expect: client-key set to ines.key
        main: true
        found: value.?users.orValue([]).filter(u, u.name == "ines").map(u, u.user[?"client-key"].orValue("client-key is not set"))
      - that: >-
          value.?contexts.orValue([]).exists(c, c.name == "ines" && value.?clusters.orValue([]).exists(k, k.name == c.context.?cluster.orValue("") &&
          k.cluster.?server.orValue("").startsWith("https://") && k.cluster[?"certificate-authority-data"].orValue("-") in info.data.kubeconfig.split("certificate-authority-data: ").map(t, t.split("\n")[0])))
        expect: a cluster with an HTTPS server URL and this cluster's CA certificate embedded
        main: true
        found: '"the context ines does not refer to such a cluster"'
  - id: only-hers
    kind: file
    title: Her kubeconfig has no other credentials
    why: Anyone who receives a kubeconfig can use all of the credentials in it.
    weight: 5
    kept: true
    path: ines.conf
    as: yaml
    ifExists: true
    conditions:
      - that: value.?users.orValue([]).all(u, u.name == "ines" || !u.user[?"client-key-data"].hasValue() && !has(u.user.token))
        expect: no credentials of other users
        found: value.?users.orValue([]).map(u, u.name)
  - id: may
    kind: authz
    title: ines has the required permissions
    why: A certificate only authenticates a user; without RBAC permissions, her requests fail with Forbidden.
    weight: 25
    items: [3]
    skills: [rbac]
    user: ines
    groups: [masonry]
    allow:
      - verbs: [get, list, watch, create, update, patch, delete]
        resources: [__KIND__]
        namespace: __SPACE__
    # Granting full access does not count.
    deny:
      - verbs: [delete]
        resources: [pods]
        namespace: __SPACE__
  - id: may-not
    kind: authz
    title: ines has no other permissions
    why: Least privilege limits the damage if her credentials are stolen.
    weight: 10
    items: [3]
    skills: [rbac]
    user: ines
    groups: [masonry]
    deny:
      - verbs: [get, list, create, delete]
        resources: [__KIND__]
        namespace: default
      - verbs: [get, list, create, delete]
        resources: [pods, deployments.apps, serviceaccounts]
        namespace: __SPACE__
      - verbs: [list]
        resources: [nodes, __KIND__]
      - verbs: [deletecollection]
        resources: [__KIND__]
        namespace: __SPACE__
    mayHave:
      - {verbs: [get, list, watch, create, update, patch, delete], resources: [__KIND__], namespace: __SPACE__}
  - id: others
    kind: authz
    title: Other members of her group have no access
    why: Permissions granted to a group apply to all of its current and future members.
    weight: 5
    items: []
    skills: [rbac]
    user: karl
    groups: [masonry]
    deny:
      - verbs: [get, list, create, delete]
        resources: [__KIND__]
        namespace: __SPACE__
    mayGain:
      - {user: ines, verbs: ['*'], resources: ['*.*'], urls: ['*']}
  - id: own-kept
    kind: unchanged
    title: Your own kubeconfig is unchanged
    why: Without --kubeconfig, kubectl config modifies your own file and can replace your admin context.
    weight: 5
    path: /home/candidate/.kube/config
    host: base
explanation: |
  A client certificate authenticates the user in its `CN` as a member of the groups in its `O` fields. The user does not
  have to exist in the cluster. Certificates cannot be revoked, so keep their validity short. Do not hand over a copy of
  your own kubeconfig, which still contains the admin credentials.
