# yaml-language-server: $schema=../../lab.schema.json
id: ca-kubeconfig-inspect
title: Extract information from a kubeconfig file
domain: cluster-architecture
competency: Manage role based access control (RBAC)
skills: [kubeconfig, output-formats]
pages: [certificate-signing, output]
docs:
  - {title: Organizing Cluster Access Using kubeconfig Files, url: https://kubernetes.io/docs/concepts/configuration/organize-cluster-access-kubeconfig/}
  - {title: kubectl Quick Reference, url: https://kubernetes.io/docs/reference/kubectl/quick-reference/}
difficulty: 1
minutes: 6
kubernetes: current
values:
  contexts:
    - {extra: terrace-canary, current: cellar-deploy}
    - {extra: terrace-harvest, current: terrace-harvest}
  # The signature is a part of the certificate's PEM text that no other certificate in the file has.
  certificate:
    - {context: cellar-audit, username: tobias, signature: c0NMCIQDoZKo}
    - {context: terrace-support, username: renske, signature: Gk2PR0IdGf1u}
given: [vineyard.conf]
task: |
  **Context**

  Another team has sent you its kubeconfig file, `~/vineyard.conf`, for review. Its clusters are not reachable.

  **Task**

  1. Write the names of all contexts in this file to `~/contexts.txt`, one per line.
  2. Write only the name of its current context to `~/current.txt`.
  3. Write the client certificate that the context `__CONTEXT__` uses to `~/user.crt`, decoded to PEM format.
  4. Write only the common name (CN) of this certificate's subject to `~/username.txt`.

  Do not modify `~/vineyard.conf`.
passages:
  1: certificate-signing#create-or-read-another-kubeconfig-file
  2: certificate-signing#create-or-read-another-kubeconfig-file
  3: certificate-signing#create-or-read-another-kubeconfig-file
  4: certificates#check-expiration
hints:
  - items: [1, 2]
    text: Every `kubectl config` command accepts `--kubeconfig FILE`. See `get-contexts` and `current-context`.
  - items: [3]
    text: A context refers to an entry in `users`. `kubectl config view` shows its certificate only with `--raw`.
  - items: [3, 4]
    text: Decode `client-certificate-data` with `base64 -d`. `openssl x509 -noout -subject -in user.crt` prints the subject.
prepare:
  - settle
checks:
  - id: contexts
    kind: file
    title: contexts.txt lists all contexts
    why: Without --kubeconfig, kubectl reads your own kubeconfig instead of the file under review.
    weight: 20
    items: [1]
    skills: [kubeconfig]
    path: contexts.txt
    as: column
    conditions:
      - that: value.sort() == ["cellar-audit", "cellar-deploy", "__EXTRA__", "terrace-support"].sort()
        expect: the names of all contexts in vineyard.conf
        found: value
  - id: current
    kind: file
    title: current.txt names the current context
    why: The current context decides which cluster a command changes when it has no --context flag.
    weight: 20
    items: [2]
    skills: [kubeconfig]
    path: current.txt
    as: word
    conditions:
      - that: value == "__CURRENT__"
        expect: the current context of vineyard.conf
  - id: certificate
    kind: file
    title: user.crt contains the decoded certificate
    why: Tools such as openssl read PEM, whereas a kubeconfig stores that text encoded in base64.
    weight: 30
    items: [3]
    skills: [kubeconfig, output-formats]
    path: user.crt
    as: lines
    conditions:
      - that: size(value.filter(l, l == "-----BEGIN CERTIFICATE-----")) == 1 && "-----END CERTIFICATE-----" in value
        expect: one certificate in PEM format
        found: string(size(value.filter(l, l == "-----BEGIN CERTIFICATE-----"))) + " PEM headers"
      - that: value.join("").contains("__SIGNATURE__")
        expect: the client certificate of the context __CONTEXT__
        found: '"other content"'
  - id: username
    kind: file
    title: username.txt contains the common name
    why: The API server takes the username from the certificate, not from the name of the kubeconfig entry.
    weight: 20
    items: [4]
    skills: [kubeconfig]
    path: username.txt
    as: text
    conditions:
      - that: value.matches("^(CN *= *)?__USERNAME__$")
        expect: the common name of the certificate's subject
        found: value
  - id: untouched
    kind: unchanged
    title: vineyard.conf is unchanged
    why: Switching the context rewrites the file, and sends its owner's next command to another cluster.
    weight: 10
    slight: true
    path: vineyard.conf
explanation: |
  The `kubectl config` commands work only on the file and need no cluster. The name of an entry in `users` is only a
  local label. The API server takes the username from the certificate's common name (CN), and the groups from its
  organization (O) fields.
