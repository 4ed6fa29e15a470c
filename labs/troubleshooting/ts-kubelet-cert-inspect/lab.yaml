# yaml-language-server: $schema=../../lab.schema.json
id: ts-kubelet-cert-inspect
title: Inspect the kubelet's certificates
domain: troubleshooting
competency: Troubleshoot cluster components
skills: [certificates, kubelet]
pages: [certificates, kubelet]
docs:
  - {title: PKI certificates and requirements, url: https://kubernetes.io/docs/setup/best-practices/certificates/}
  - {title: TLS bootstrapping, url: https://kubernetes.io/docs/reference/access-authn-authz/kubelet-tls-bootstrapping/}
difficulty: 2
minutes: 6
kubernetes: current
host: __NODE__
values:
  node: [node01, node02]
task: |
  **Context**

  A security review covers two certificates of the kubelet on `__NODE__`: the client certificate for its requests to the
  API server, and the server certificate for incoming connections.

  **Task**

  Write the common name (CN) of each certificate's issuer, and its extended key usage as `openssl` prints it, to
  `~/kubelet-certs.txt` in this format:

  ```
  client-issuer=NAME
  client-usage=USAGE
  server-issuer=NAME
  server-usage=USAGE
  ```
passages:
  1: certificates#check-expiration
hints:
  - '`/etc/kubernetes/kubelet.conf` on the node names the client certificate. The server certificate is in the same directory.'
  - The files are `kubelet-client-current.pem` and `kubelet.crt` in `/var/lib/kubelet/pki`.
  - Run `sudo openssl x509 -noout -text -in FILE`, and read `Issuer` and `X509v3 Extended Key Usage`.
prepare:
  - settle
checks:
  - id: client-issuer
    kind: file
    title: The client certificate's issuer is correct
    why: The API server accepts only client certificates that were issued by a CA that it trusts.
    weight: 25
    items: [1]
    skills: [certificates, kubelet]
    path: kubelet-certs.txt
    as: lines
    conditions:
      - that: >-
          value.map(l, l.lowerAscii().replace(" ", "").replace("\"", "")).filter(l, l.matches("^client-issuer[=:]"))
          .map(l, l.matches("^client-issuer[=:](issuer[=:])?/?(cn=)?kubernetes$")) == [true]
        expect: one client-issuer= line with the common name of the client certificate's issuer
        found: value.filter(l, l.lowerAscii().startsWith("client-issuer"))
  - id: client-usage
    kind: file
    title: The client certificate's usage is correct
    why: A TLS server rejects a certificate whose extended key usage does not allow client authentication.
    weight: 25
    items: [1]
    skills: [certificates]
    path: kubelet-certs.txt
    as: lines
    conditions:
      - that: >-
          value.map(l, l.lowerAscii().replace(" ", "").replace("\"", "")).filter(l, l.matches("^client-usage[=:]"))
          .map(l, l.matches("^client-usage[=:](.*keyusage:)?(tlsweb)?clientauth(entication)?$")) == [true]
        expect: one client-usage= line with the client certificate's extended key usage
        found: value.filter(l, l.lowerAscii().startsWith("client-usage"))
  - id: server-issuer
    kind: file
    title: The server certificate's issuer is correct
    why: Clients such as metrics-server can verify the kubelet only if they trust its certificate's issuer.
    weight: 25
    items: [1]
    skills: [certificates, kubelet]
    path: kubelet-certs.txt
    as: lines
    conditions:
      - that: >-
          value.map(l, l.lowerAscii().replace(" ", "").replace("\"", "")).filter(l, l.matches("^server-issuer[=:]"))
          .map(l, l.matches("^server-issuer[=:](issuer[=:])?/?(cn=)?__NODE__-ca@[0-9]+$")) == [true]
        expect: one server-issuer= line with the common name of the server certificate's issuer
        found: value.filter(l, l.lowerAscii().startsWith("server-issuer"))
  - id: server-usage
    kind: file
    title: The server certificate's usage is correct
    why: A TLS client rejects a certificate whose extended key usage does not allow server authentication.
    weight: 25
    items: [1]
    skills: [certificates]
    path: kubelet-certs.txt
    as: lines
    conditions:
      - that: >-
          value.map(l, l.lowerAscii().replace(" ", "").replace("\"", "")).filter(l, l.matches("^server-usage[=:]"))
          .map(l, l.matches("^server-usage[=:](.*keyusage:)?(tlsweb)?serverauth(entication)?$")) == [true]
        expect: one server-usage= line with the server certificate's extended key usage
        found: value.filter(l, l.lowerAscii().startsWith("server-usage"))
explanation: |
  The kubelet obtains its client certificate through a CertificateSigningRequest, so the issuer is the cluster CA.
  Unless `serverTLSBootstrap` is enabled, it signs its server certificate with a CA of its own. No other component
  trusts that CA, which is why metrics-server often runs with `--kubelet-insecure-tls`.
