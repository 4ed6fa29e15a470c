kind: tutorial
id: configuration
order: 7
title: ConfigMaps and Secrets
summary: Keep settings and passwords out of the image, and pass them to containers as variables or files.
minutes: 12
kubernetes: current
skills: [configmaps, secrets]
terms: [Base64, ConfigMap, Secret]
drills: [dr-cm-literal, dr-secret-generic, dr-secret-decode, dr-set-env-from-cm, dr-rollout-restart]
lab: gen-workloads/configmap
test: [gen-workloads/config-file]
testChoices: [tls, cache, backend, immutable-afterward]
movedSteps: {variables: references}
cleanup:
  - kubectl delete deployment portal kiosk --ignore-not-found --wait=false
  - kubectl delete pod db-client reporter --ignore-not-found --wait=false
  - kubectl delete configmap portal-settings kiosk --ignore-not-found
  - kubectl delete secret db-login portal-api kiosk-tls --ignore-not-found
steps:
  - id: configmap
    title: Create a ConfigMap
    text: >-
      The same image should run in every environment, so its settings are stored separately. A ConfigMap holds settings as
      keys and values. Create one with the key `COLOR`.
    given: [tutorial/portal.yaml]
    prepare: [kubectl apply -f tutorial/portal.yaml]
    solution: kubectl create configmap portal-settings --from-literal=COLOR=blue
    remove: kubectl delete configmap portal-settings
    checks:
      - kind: object
        resource: configmaps
        namespace: default
        name: portal-settings
        conditions:
          - {that: 'object.data.COLOR == "blue"', expect: blue}
    explanation: >-
      Repeat `--from-literal` for more keys, or use `--from-file=KEY=FILE` to store a whole file under one key. A
      ConfigMap has no effect until a Pod in the same namespace refers to it.
  - id: env
    title: Pass it as environment variables
    text: >-
      This tutorial started a Deployment named `portal`. Add each key of the ConfigMap to its container as an environment
      variable.
    solution: kubectl set env deployment portal --from=configmap/portal-settings
    eventually: [available]
    checks:
      - kind: object
        resource: deployments.apps
        namespace: default
        name: portal
        conditions:
          - that: >-
              object.spec.template.spec.containers.exists(c, env(c).exists(e, e.configMap == "portal-settings") ||
              envFrom(c).exists(e, e.configMap == "portal-settings"))
            expect: env
          - &available
            that: rolloutComplete(object)
            expect: available
    explanation: >-
      The container now has an `env` entry with `valueFrom.configMapKeyRef`, which refers to the key instead of copying
      its value. Because the Pod template changed, the Deployment replaced its Pod. To add only some keys, use
      `--keys=KEY`. The key `log-level` would become `LOG_LEVEL`.
  - id: printenv
    title: Check the variable
    text: >-
      `printenv NAME` prints a variable. Print `COLOR` in the container. Instead of the name of a Pod, you can write
      `deploy/portal`, and kubectl picks one of its Pods.
    hints:
      - Put the command after `kubectl exec deploy/portal --`.
    solution: kubectl exec deploy/portal -- printenv COLOR
    output: ['^blue$']
    explanation: >-
      The value is `blue`. The kubelet read the ConfigMap when it started the container. The application sees an ordinary
      environment variable, and needs no knowledge of Kubernetes.
  - id: change
    title: Change the ConfigMap
    text: >-
      Change `COLOR` to `green` in the ConfigMap (`cm` for short), where the keys are under `data`. Then print the
      variable again.
    prediction:
      question: Which value will the container print?
      choices:
        - {text: blue, output: '^blue$'}
        - text: green
          feedback: A running process does not receive new environment variables.
    hints:
      - >-
        `kubectl edit cm portal-settings` opens the ConfigMap in vim. You can also use `kubectl patch`.
    solution: |-
      kubectl patch cm portal-settings -p '{"data": {"COLOR": "green"}}'
      kubectl exec deploy/portal -- printenv COLOR
    output: ['^(blue|green)$']
    checks:
      - kind: object
        resource: configmaps
        namespace: default
        name: portal-settings
        conditions:
          - {that: 'object.data.COLOR == "green"', expect: green}
    explanation: >-
      The container still has the value `blue`. Environment variables are set once, when the container starts, and
      changing a ConfigMap does not restart anything.
  - id: restart
    title: Restart the Pods
    text: >-
      Get the new value into the application: replace the Pod, wait a few seconds, and print the variable again.
    hints:
      - >-
        `kubectl rollout restart` replaces the Pods of a Deployment.
    solution: |-
      kubectl rollout restart deployment portal
      kubectl exec deploy/portal -- printenv COLOR
    output: ['^green$']
    explanation: >-
      The new container has the value `green`. `rollout restart` replaces the Pods with a rolling update. Use it after you
      change a ConfigMap or Secret that supplies environment variables.
  - id: secret
    title: Create a Secret
    text: >-
      A Secret is like a ConfigMap, but is meant for passwords, tokens, and keys. The type `generic` holds any keys and
      values.
    solution: kubectl create secret generic db-login --from-literal=password=tulip42
    remove: kubectl delete secret db-login
    checks:
      - kind: object
        resource: secrets
        namespace: default
        name: db-login
        conditions:
          - {that: 'object.data.password == "dHVsaXA0Mg=="', expect: secret}
    explanation: >-
      Because Secrets are a separate type, you can let a user read ConfigMaps but not Secrets. `kubectl describe secret`
      shows only the size of each value, and `-o yaml` shows the values encoded as base64 text. `kubectl set env` reads
      a Secret with `--from=secret/NAME`.
  - id: decode
    title: Decode the Secret
    text: >-
      Extract the key `password`, which is under `data`, from the Secret `db-login`. Decode it by adding `| base64 -d`.
    hints:
      - Use `-o jsonpath='{.data.password}'`.
    solution: kubectl get secret db-login -o jsonpath='{.data.password}' | base64 -d
    output: ['^tulip42']
    explanation: >-
      The password appears just before the prompt, because it has no newline at the end. Base64 is an encoding, not
      encryption. Anyone who has permission to read a Secret can read its values.
  - id: references
    title: Variables in a manifest
    text: >-
      A manifest can take all keys of a ConfigMap or Secret as variables, or a single key. Read and apply this example,
      wait a few seconds, and print its variables.
    given: [tutorial/reporter.yaml]
    solution: |-
      cat tutorial/reporter.yaml
      kubectl apply -f tutorial/reporter.yaml
      kubectl exec reporter -- printenv COLOR DB_PASSWORD
    output: ['^(COLOR=)?green$', '^(DB_PASSWORD=)?tulip42$']
    explanation: >-
      `envFrom` created one variable for each key, here `COLOR`. An `env` entry with `valueFrom` takes one key, and can
      give it another name. For the other kind of object, write `secretRef` or `configMapKeyRef`.
  - id: manifest
    title: Files instead of variables
    text: A ConfigMap or Secret can also appear in a container as files. This requires a manifest. Read this example.
    given: [tutorial/db-client.yaml]
    solution: cat tutorial/db-client.yaml
    output: ['secretName: db-login']
    explanation: >-
      Two parts are needed. `volumes` defines a volume named `login`, whose content comes from the Secret.
      `volumeMounts` refers to that name, and mounts the volume: it appears in the container at `/etc/db`. The volume
      `settings` does the same for the ConfigMap.
    diagram: |
      Secret ──> volumes ──> volumeMounts
      db-login   login       /etc/db/password
  - id: mount
    title: Read the mounted file
    text: >-
      Create the Pod `db-client` from `tutorial/db-client.yaml`, and wait a few seconds for it to start. Then print the
      password from the mounted file in its container.
    hints:
      - Apply `tutorial/db-client.yaml`. The file is `/etc/db/password`.
    solution: |-
      kubectl apply -f tutorial/db-client.yaml
      kubectl exec db-client -- cat /etc/db/password
    output: ['^tulip42']
    checks:
      - kind: object
        resource: pods
        namespace: default
        name: db-client
        conditions:
          - {that: 'object.metadata.name == "db-client"', expect: client}
    explanation: >-
      Each key became a file that contains the decoded value. Unlike environment variables, these files are updated
      without a restart, about a minute after you change the Secret or ConfigMap. `defaultMode: 0400`, next to
      `secretName`, sets the files' permissions, and `readOnly: true`, next to `mountPath`, makes a mount read-only.
  - id: file
    title: Change a configuration file
    text: >-
      The ConfigMap `kiosk` holds the configuration file of NGINX. Its directive (setting) `ssl_protocols` lists the
      accepted versions of TLS, the encryption of HTTPS. Keep only `TLSv1.3`, and add `immutable: true` below `kind`.
      Then restart the Deployment, and connect with at most TLS 1.2.
    given: [tutorial/kiosk.yaml]
    prepare:
      - kubectl delete configmap/kiosk secret/kiosk-tls --ignore-not-found
      - >-
        ssh base 'su - candidate -c "cd tutorial && openssl req -x509 -newkey rsa:2048 -nodes -days 365 -subj /CN=kiosk
        -keyout kiosk.key -out kiosk.crt && kubectl create secret tls kiosk-tls -n default --cert=kiosk.crt --key=kiosk.key"'
      - kubectl apply -f tutorial/kiosk.yaml
    solution: |-
      kubectl edit cm kiosk
      kubectl rollout restart deployment kiosk
      kubectl exec deploy/kiosk -- curl -k --tls-max 1.2 https://localhost
    edit: |2-
      -      ssl_protocols TLSv1.2 TLSv1.3;
      +      ssl_protocols TLSv1.3;
      @@
       kind: ConfigMap
      +immutable: true
    wrong:
      not-restarted: |-
        kubectl get cm kiosk -o yaml | sed 's/TLSv1.2 //; $a immutable: true' | kubectl replace -f -
        kubectl exec deploy/kiosk -- curl -k --tls-max 1.2 https://localhost
    output: ['alert protocol version']
    checks:
      - kind: object
        resource: configmaps
        namespace: default
        name: kiosk
        conditions:
          - {that: 'object.data["default.conf"].matches("ssl_protocols +TLSv1[.]3 *;")', expect: protocols}
          - {that: 'object.?immutable.orValue(false)', expect: immutable}
    explanation: >-
      The connection failed, as intended. NGINX reads its file only at startup, so it needed the restart. `-k` accepts
      any certificate, and `--tlsv1.3` would connect. The data of an immutable ConfigMap cannot be changed, so in a
      task, set that field last. To correct one, save it to a file, edit that, and use `kubectl replace --force -f`.
  - id: challenge
    title: 'Your turn: pass a Secret to an application'
    text: >-
      Create a Secret named `portal-api` with the key `TOKEN` and the value `abc123`. Make the Deployment `portal` get
      the environment variable `TOKEN` from this Secret. Then print the variable in its container.
    challenge: true
    solution: |-
      kubectl create secret generic portal-api --from-literal=TOKEN=abc123
      kubectl set env deployment portal --from=secret/portal-api
      kubectl exec deploy/portal -- printenv TOKEN
    output: ['^(TOKEN=)?abc123$']
    remove: kubectl delete secret portal-api
    also:
      env-file: |-
        echo TOKEN=abc123 > api.env && kubectl create secret generic portal-api --from-env-file=api.env
        kubectl patch deployment portal -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","envFrom":[{"secretRef":{"name":"portal-api"}}]}]}}}}'
        kubectl exec deploy/portal -- env
    wrong:
      literal: |-
        kubectl create secret generic portal-api --from-literal=TOKEN=abc123
        kubectl set env deployment portal TOKEN=abc123
        kubectl exec deploy/portal -- printenv TOKEN
      not-restarted: |-
        kubectl create secret generic portal-api --from-literal=TOKEN=abc
        kubectl set env deployment portal --from=secret/portal-api
        kubectl delete secret portal-api
        kubectl create secret generic portal-api --from-literal=TOKEN=abc123
        kubectl exec deploy/portal -- printenv TOKEN
    eventually: [available]
    checks:
      - kind: object
        resource: secrets
        namespace: default
        name: portal-api
        conditions:
          - {that: 'object.data.TOKEN == "YWJjMTIz"', expect: token}
      - kind: object
        resource: deployments.apps
        namespace: default
        name: portal
        conditions:
          - that: >-
              object.spec.template.spec.containers.exists(c, env(c).exists(e, e.name == "TOKEN" &&
              e.secret == "portal-api" && e.key == "TOKEN") || envFrom(c).exists(e, e.secret == "portal-api" &&
              e.prefix == ""))
            expect: reference
          - *available
    explanation: >-
      The new Pod has the value. If you change the Secret later, the Pod must be restarted again. If a variable refers
      to a Secret or key that does not exist, the Pod does not start, and has the status `CreateContainerConfigError`.
      The official page is "Configure a Pod to Use a ConfigMap" on kubernetes.io.
expectations:
  blue: ConfigMap portal-settings with COLOR=blue
  env: a variable from the ConfigMap in Deployment portal
  available: the new Pod is ready (this takes a few seconds)
  green: ConfigMap portal-settings with COLOR=green
  secret: Secret db-login with password=tulip42
  client: Pod db-client exists
  token: Secret portal-api with TOKEN=abc123
  reference: TOKEN from the Secret in Deployment portal
  protocols: ssl_protocols in ConfigMap kiosk lists only TLSv1.3
  immutable: ConfigMap kiosk is immutable
