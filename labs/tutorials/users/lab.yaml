kind: tutorial
id: users
order: 25
title: Users, certificates and kubeconfig
summary: Read a kubeconfig, issue a certificate to a new user, switch contexts, and renew a certificate.
minutes: 15
kubernetes: current
profile: standard
skills: [kubeconfig, certificates]
drills: [dr-approve-csr, dr-context-use, dr-cert-end, dr-certs-renew, dr-rolebinding-clusterrole]
lab: gen-cluster/certificates
test: [gen-cluster/kubeconfig]
testChoices: [namespace, server, switch]
steps:
  - id: view
    title: Read your kubeconfig
    text: >-
      kubectl reads the API server's address and your credentials from a kubeconfig file, by default `~/.kube/config`.
      Show it.
    solution: kubectl config view
    output: ['^current-context:']
    explanation: >-
      The file has three lists. A cluster is an address and the certificate authority (CA) that signed the server's
      certificate. A user is a set of credentials. A context pairs a cluster with a user, and can add a default
      namespace. kubectl uses the one that `current-context` names.
    diagram: |
      current-context ─> context ─┬─> cluster
                                  ├─> user
                                  └─> namespace
  - id: contexts
    title: List the contexts
    text: >-
      The `kubectl config` commands only read and edit a file, so they work without a cluster. `--kubeconfig` selects
      the file, in any kubectl command. List the contexts.
    solution: kubectl config get-contexts --kubeconfig ~/.kube/config
    output: ['^CURRENT +NAME']
    explanation: >-
      The `*` marks the current context. `-o name` prints only the names, and `kubectl config current-context` prints
      only the current one. This file is the default, so the next steps omit the flag. For any other file, repeat the
      flag in every command.
  - id: extract
    title: Extract your certificate
    text: >-
      `--raw` shows the omitted data, and `--minify` keeps only the current context. Decode your client certificate into
      a file.
    solution: >-
      kubectl config view --raw --minify -o jsonpath='{.users[0].user.client-certificate-data}' | base64 -d > admin.crt
    checks:
      - kind: file
        path: admin.crt
        as: lines
        conditions:
          - {that: '"-----BEGIN CERTIFICATE-----" in value', expect: extracted}
    explanation: >-
      `admin.crt` is in PEM format: text that starts with `BEGIN CERTIFICATE`. A certificate contains a name and a
      public key, and is signed by a CA. You can use it only with the matching private key. Add `--context NAME` to
      extract the certificate of another context.
  - id: subject
    title: Find your username
    text: >-
      `openssl x509` reads the certificate that `-in` names. `-noout` omits the PEM text, `-subject` prints its owner,
      and `-enddate` prints when it expires.
    solution: openssl x509 -in admin.crt -noout -subject -enddate
    output: ['CN ?= ?kubernetes-admin']
    explanation: >-
      Kubernetes has no User objects. The API server accepts a valid client certificate that the cluster's CA signed. The
      common name (`CN`) is the username, and each organization (`O`) is a group. The user's name in the kubeconfig is
      only a local label. `-text` prints all fields.
  - id: request
    title: Request a certificate
    text: >-
      A new user, mina, is in the group dev. Generate her 2048-bit private key, and a certificate signing request (CSR)
      with her subject.
    solution: |-
      openssl genrsa -out mina.key 2048
      openssl req -new -key mina.key -subj /CN=mina/O=dev -out mina.csr
    checks:
      - kind: file
        path: mina.csr
        as: lines
        conditions:
          - {that: '"-----BEGIN CERTIFICATE REQUEST-----" in value', expect: requested}
    explanation: >-
      `-out` names the file to write, and `-subj` sets the subject. The request contains the subject and the public key.
      The private key stays with the user, and is never sent to the cluster.
    diagram: |
      mina.key ─> mina.csr ─> CA ─> mina.crt
  - id: submit
    title: Submit the request
    text: >-
      Insert the request into the provided manifest, and apply it. `$(...)` inserts the output of a command, and `base64
      -w0` encodes a file on one line.
    given: [tutorial/csr.yaml]
    solution: |-
      sed -i "s|REQUEST|$(base64 -w0 mina.csr)|" tutorial/csr.yaml
      kubectl apply -f tutorial/csr.yaml
    checks:
      - kind: object
        resource: certificatesigningrequests.certificates.k8s.io
        name: mina
        conditions:
          - {that: 'true', expect: submitted}
    explanation: >-
      `kubectl get csr` shows the CertificateSigningRequest as `Pending`. In `tutorial/csr.yaml`, `request` now contains
      the encoded file. `signerName` and `usages` request a client certificate for the API server, and
      `expirationSeconds` sets how long it is valid.
  - id: review
    title: Review the request
    text: >-
      The object's name proves nothing, because a request can contain any subject. Show the details of the CSR `mina`,
      and find its subject.
    hints:
      - Use `kubectl describe` with the type `csr`.
    solution: kubectl describe csr mina
    output: ['Common Name: +mina|CN ?= ?mina']
    explanation: >-
      `Common Name` and `Organization` are the identity that the certificate would grant. Always read them first. An
      administrator then runs `kubectl certificate approve NAME` or `kubectl certificate deny NAME`.
  - id: approve
    title: Approve the request
    text: The subject is correct. Approve the CSR `mina` with `kubectl certificate`.
    hints:
      - The subcommand is `approve`, followed by the name.
    solution: kubectl certificate approve mina
    eventually: [issued]
    checks:
      - kind: object
        resource: certificatesigningrequests.certificates.k8s.io
        name: mina
        conditions:
          - {that: 'conditions(object).exists(c, c.type == "Approved")', expect: approved}
          - {that: 'has(object.status.certificate)', expect: issued}
    explanation: >-
      The controller manager signed the certificate with the key of the cluster's CA, and the CSR is now
      `Approved,Issued`. Kubernetes cannot revoke a certificate, so keep its validity short.
  - id: download
    title: Save the certificate
    text: >-
      The CSR's field `.status.certificate` contains the certificate, encoded in base64. Save it in PEM format as
      `mina.crt`.
    hints:
      - Select the field with `-o jsonpath`, and pipe it to `base64 -d`.
    solution: kubectl get csr mina -o jsonpath='{.status.certificate}' | base64 -d > mina.crt
    wrong:
      encoded: kubectl get csr mina -o jsonpath='{.status.certificate}' > mina.crt
      request: kubectl get csr mina -o jsonpath='{.spec.request}' | base64 -d > mina.crt
      admin: cp admin.crt mina.crt
    checks:
      - kind: host
        host: base
        conditions:
          - that: >-
              host.files[?"/home/candidate/mina.crt"].?certificates.orValue([]).exists(c, c.subject.CN == "mina")
            expect: saved
    explanation: >-
      mina now has a private key and a certificate. Save the certificate promptly, because an issued CSR is deleted
      after an hour.
  - id: context
    title: Add a user and a context
    text: Add her credentials to your kubeconfig, and pair them with the cluster.
    solution: |-
      kubectl config set-credentials mina --client-key=mina.key --client-certificate=mina.crt
      kubectl config set-context mina --cluster=kubernetes --user=mina
    checks:
      - kind: file
        path: .kube/config
        as: yaml
        conditions:
          - that: >-
              value.users.exists(u, u.name == "mina" && ["client-key", "client-certificate"].all(k, k in u.user || (k +
              "-data") in u.user))
            expect: credentials
          - that: >-
              value.contexts.exists(c, c.name == "mina" && c.context.user == "mina" && c.context.cluster ==
              "kubernetes")
            expect: context
    explanation: >-
      The kubeconfig refers to the two files. With `--embed-certs`, it would contain their data. `set-context` also
      changes existing contexts: `kubectl config set-context --current --namespace=NAME` sets your default namespace.
  - id: forbidden
    title: Send a request as mina
    live: components
    text: >-
      `--context` selects a context for one command. List the Pods as mina.
    prediction:
      question: What will mina get?
      choices:
        - text: The list of Pods
          feedback: A certificate proves an identity, but grants no permissions.
        - text: Unauthorized
          feedback: The cluster's CA signed her certificate, so it is accepted.
        - {text: Forbidden, output: '\(Forbidden\)'}
    solution: kubectl get pods --context=mina
    output: ['User "mina" cannot']
    explanation: >-
      The error names the user, so authentication succeeded. `Forbidden` comes from the next stage, authorization: no
      role is bound to mina. Credentials that the API server does not accept cause `Unauthorized` instead.
    diagram: |
      certificate ─> authentication ─> authorization
                     Unauthorized      Forbidden
  - id: grant
    title: Grant her permissions
    text: >-
      Allow mina to list Pods in the namespace `default`, and in no other namespace. You can bind the built-in
      ClusterRole `view`.
    hints:
      - Use `kubectl create rolebinding` with `--clusterrole` and `--user`.
    solution: kubectl create rolebinding mina-view --clusterrole=view --user=mina
    also:
      group: kubectl create rolebinding dev-view --clusterrole=view --group=dev
    wrong:
      everywhere: kubectl create clusterrolebinding mina-view --clusterrole=view --user=mina
    checks:
      - kind: authz
        title: granted
        user: mina
        groups: [dev]
        allow: [{verbs: [list], resources: [pods], namespace: default}]
        deny: [{verbs: [list], resources: [pods], namespace: kube-system}]
    explanation: >-
      The binding's user must match the certificate's `CN` exactly. A binding with `--group=dev` would apply to every
      certificate that has `O=dev`.
  - id: switch
    title: Switch the context
    text: >-
      `kubectl config use-context NAME` changes the context for all later commands. Switch to the context that you
      created.
    hints:
      - >-
        `kubectl config get-contexts` lists the names.
    solution: kubectl config use-context mina
    checks:
      - kind: file
        path: .kube/config
        as: yaml
        conditions:
          - {that: 'value["current-context"] == "mina"', expect: switched}
    explanation: >-
      Every kubectl command now runs as mina, which `kubectl auth whoami` confirms. She can list Pods, but not nodes.
      `kubectl config use` is a short form of the same command.
  - id: expiry
    title: The components' certificates
    text: >-
      The components authenticate with certificates too. kubeadm, the tool that installed this cluster, stores them in
      `/etc/kubernetes/pki`. List when they expire.
    host: any
    solution: ssh controlplane sudo kubeadm certs check-expiration
    output: ['^CERTIFICATE +EXPIRES']
    scrollUp: true
    explanation: >-
      The certificates are valid for one year, and the CAs for ten. If the certificate `apiserver` expires, no client
      can connect. `kubeadm certs renew NAME` renews one certificate, and `kubeadm certs renew all` renews all of them.
  - id: renew
    title: Renew a certificate
    text: Renew the certificate `apiserver` on controlplane.
    host: any
    hints:
      - Run `kubeadm certs renew` on that node, with `sudo`.
    solution: ssh controlplane sudo kubeadm certs renew apiserver
    wrong:
      other: ssh controlplane sudo kubeadm certs renew apiserver-etcd-client
    output: ['serving the Kubernetes API renewed']
    explanation: >-
      kubeadm replaced `apiserver.crt` with a certificate that is valid for another year. After a renewal, restart the
      static Pods that use the certificate: move their manifests away, wait until they stop, and move them back.
  - id: challenge
    title: 'Your turn: review two requests'
    text: >-
      Switch back to the administrator's context. Two CSRs are pending. Approve the one that requests the username
      `omar`, and deny the other one.
    prepare:
      - >-
        ssh controlplane 'cd /root; export KUBECONFIG=/etc/kubernetes/admin.conf; kubectl get csr omar-desktop || {
        openssl genrsa -out k.key 2048; openssl req -new -key k.key -subj /CN=system:kube-controller-manager -out k.csr;
        echo "{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: omar-desktop},
        spec: {request: $(base64 -w0 k.csr), signerName: kubernetes.io/kube-apiserver-client, usages: [client auth]}}" |
        sed "1i ---" | kubectl create -f - && rm k.key k.csr; }'
      - >-
        ssh controlplane 'cd /root; export KUBECONFIG=/etc/kubernetes/admin.conf; kubectl get csr omar-laptop || {
        openssl genrsa -out k.key 2048; openssl req -new -key k.key -subj /CN=omar -out k.csr; echo "{apiVersion:
        certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: omar-laptop}, spec: {request: $(base64
        -w0 k.csr), signerName: kubernetes.io/kube-apiserver-client, usages: [client auth]}}" | sed "1i ---" | kubectl
        create -f - && rm k.key k.csr; }'
    challenge: true
    solution: |-
      kubectl config use-context kubernetes-admin@kubernetes
      kubectl describe csr omar-desktop omar-laptop
      kubectl certificate approve omar-laptop
      kubectl certificate deny omar-desktop
    also:
      context-flag: |-
        kubectl certificate deny omar-desktop --context kubernetes-admin@kubernetes
        kubectl certificate approve omar-laptop --context kubernetes-admin@kubernetes
        kubectl config use kubernetes-admin@kubernetes
    wrong:
      as-mina: |-
        kubectl certificate approve omar-laptop
        kubectl certificate deny omar-desktop
      both: |-
        kubectl config use kubernetes-admin@kubernetes
        kubectl certificate approve omar-laptop omar-desktop
      swapped: |-
        kubectl config use kubernetes-admin@kubernetes
        kubectl certificate approve omar-desktop
        kubectl certificate deny omar-laptop
    checks:
      - kind: file
        path: .kube/config
        as: yaml
        conditions:
          - {that: 'value["current-context"] == "kubernetes-admin@kubernetes"', expect: administrator}
      - kind: object
        resource: certificatesigningrequests.certificates.k8s.io
        name: omar-laptop
        conditions:
          - {that: 'conditions(object).exists(c, c.type == "Approved")', expect: genuine}
      - kind: object
        resource: certificatesigningrequests.certificates.k8s.io
        name: omar-desktop
        conditions:
          - {that: 'conditions(object).exists(c, c.type == "Denied")', expect: denied}
    explanation: >-
      `omar-desktop` requested the controller manager's username, and would have received its permissions. A certificate
      establishes who a user is, RBAC decides what that user may do, and a context selects the credentials that kubectl
      sends. The official page is "Issue a Certificate for a Kubernetes API Client Using A CertificateSigningRequest" on
      kubernetes.io.
expectations:
  extracted: a PEM certificate in `admin.crt`
  requested: a certificate signing request in `mina.csr`
  submitted: a CertificateSigningRequest named mina
  approved: the CSR mina is approved
  issued: the certificate is issued (this takes a few seconds)
  saved: mina's certificate in PEM format in `mina.crt`
  credentials: a kubeconfig user mina with a key and a certificate
  context: a context mina with the cluster kubernetes and the user mina
  granted: mina can list Pods in default, and only there
  switched: mina is the current context
  administrator: the administrator's context is the current context
  genuine: the CSR for the username omar is approved (a decision is final, so restart the tutorial if you denied it)
  denied: the other CSR is denied (a decision is final, so restart the tutorial if you approved it)
