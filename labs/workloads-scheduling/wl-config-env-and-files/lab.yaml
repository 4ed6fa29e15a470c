# yaml-language-server: $schema=../../lab.schema.json
id: wl-config-env-and-files
title: Configure a Deployment with a ConfigMap and Secret
domain: workloads-scheduling
competency: Use ConfigMaps and Secrets to configure applications
skills: [configmaps, secrets]
pages: [configmaps, secrets]
docs:
  - title: Configure a Pod to Use a ConfigMap
    url: https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-configmap/
    search: configure pod configmap
    section: Define a container environment variable with data from a single ConfigMap
  - title: Configure a Pod to Use a ConfigMap
    url: https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-configmap/
    search: configure pod configmap
    section: Populate a Volume with data stored in a ConfigMap
  - {title: Secrets, url: https://kubernetes.io/docs/concepts/configuration/secret/}
  - title: Distribute Credentials Securely Using Secrets
    url: https://kubernetes.io/docs/tasks/inject-data-application/distribute-credentials-secure/
    search: distribute credentials
    section: Set POSIX permissions for Secret keys
difficulty: 1
minutes: 7
kubernetes: current
anywhere: true
namespace: __NS__
values:
  ns: [bakery, patisserie, pizzeria]
  app: [baker, kneader, oven-master]
  speed: [slow, fast, full]
  folder: [/etc/oven, /config/oven]
  mode: ['0400', '0440']
task: |
  **Task**

  Configure the Deployment `__APP__` in namespace `__NS__` as follows:

  1. Create a ConfigMap named `oven` with two keys: `oven.properties`, containing the file `~/oven.properties`, and `fan`, with the value `__SPEED__`.
  2. Create a Secret named `pantry` with the key `password`, containing the exact contents of the file `~/pantry.pass`.
  3. Set the container's environment variable `FAN` from the ConfigMap key `fan`.
  4. Mount all keys of the ConfigMap as files in `__FOLDER__`.
  5. Mount the Secret read-only at `/etc/pantry`, with file mode `__MODE__`.
  6. Ensure that both replicas are updated and available.

  Do not add any other environment variables.
given: [oven.properties, pantry.pass]
passages:
  1: configmaps#overview
  2: secrets#overview
  3: configmaps#use-a-configmap-in-a-pod
  4: configmaps#use-a-configmap-in-a-pod
  5: secrets#use-a-secret-in-a-pod
  6: deployments#update-a-deployment
hints:
  - items: [1, 2]
    text: '`kubectl create configmap` and `kubectl create secret generic` both accept `--from-file=[KEY=]FILE` and `--from-literal=KEY=VALUE`.'
  - items: [3]
    text: To set one variable from one key, use `valueFrom` in `env`. See `kubectl explain pod.spec.containers.env.valueFrom`.
  - items: [4, 5]
    text: Each volume needs an entry in the Pod's `volumes` and one in the container's `volumeMounts`. Set `defaultMode` on the volume and `readOnly` on the mount.
prepare:
  - kubectl apply -f baker.yaml
checks:
  - id: configmap
    kind: object
    title: ConfigMap oven contains the file and the value
    why: Applications look up configuration by key, so a wrong key or altered file contents break them at run time.
    weight: 20
    items: [1]
    skills: [configmaps]
    resource: configmaps
    namespace: __NS__
    name: oven
    conditions:
      - that: object.data["oven.properties"] == "degrees=230\nminutes=35\nsteam=early\n"
        expect: key oven.properties with the exact contents of the file
        main: true
        found: '"oven.properties" in object.?data.orValue({}) ? "different contents in that key" : describeKeys(object)'
      - that: object.data.fan == "__SPEED__"
        expect: key fan with the value __SPEED__
        main: true
        found: object.?data.?fan.orValue(describeKeys(object))
      - that: size(object.?data.orValue({})) + size(object.?binaryData.orValue({})) <= 2
        expect: no more than two keys
        found: object.data.map(key, key)
  - id: secret
    kind: object
    title: Secret pantry contains the exact password
    why: Secret data is used byte for byte, so even a trailing newline makes authentication fail.
    weight: 20
    items: [2]
    skills: [secrets]
    resource: secrets
    namespace: __NS__
    name: pantry
    conditions:
      - that: object.data.password == "cnllLWFuZC1zb3VyLTcx"
        expect: key password with the exact contents of pantry.pass
        found: 'has(object.data) && has(object.data.password) ? (object.data.password == "cnllLWFuZC1zb3VyLTcxCg==" ? "the password followed by a newline" : "a different value in that key") : describeKeys(object)'
  - id: variable
    kind: object
    title: FAN is set from the ConfigMap
    why: A literal value ignores the ConfigMap, and envFrom imports every key instead of only the one that is needed.
    weight: 15
    items: [3]
    skills: [configmaps]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    conditions:
      - that: >-
          env(mainContainer(object, "__APP__")).exists(e, e.name == "FAN" && e.configMap == "oven" &&
          e.key == "fan")
        expect: FAN set from key fan of ConfigMap oven
        found: 'env(mainContainer(object, "__APP__")).map(e, e.name + (e.key == "" ? "=" + e.value : " from key " + e.key + " of " + e.configMap + e.secret))'
  - id: files
    kind: object
    title: The ConfigMap is mounted in __FOLDER__
    why: The application reads its configuration from a fixed path and cannot find files that are mounted elsewhere.
    weight: 15
    items: [4]
    skills: [configmaps]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    conditions:
      # The volume can be projected, list its items, or be mounted file by file.
      - that: >-
          ["oven.properties", "fan"].all(key, mounts(object).exists(m, m.container == mainContainer(object, "__APP__").name &&
          m.volume.?projected.?sources.orValue([m.volume]).filter(s, s.?configMap.?name.orValue("") == "oven").exists(s,
          s.configMap.?items.orValue([{"key": key, "path": key}]).exists(i, i.key == key && i.path.startsWith(m.subPath) &&
          m.mountPath + (m.subPath == "" ? "/" : "") + i.path.substring(size(m.subPath)) == "__FOLDER__/" + key))))
        expect: all keys of ConfigMap oven mounted in __FOLDER__
        found: describeMounts(object)
  - id: pantry
    kind: object
    title: The Secret is mounted as specified
    why: Secret files default to mode 0644, which lets every user in the container read them.
    weight: 15
    items: [5]
    skills: [secrets]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    conditions:
      - that: >-
          volumes(object).exists(v, "pantry" in v.secrets &&
          volumeMounts(mainContainer(object, "__APP__")).exists(m, m.name == v.name &&
          (m.mountPath.matches("^/etc/pantry/?$") || m.mountPath == "/etc/pantry/password" && m.subPath == "password")))
        expect: Secret pantry mounted at /etc/pantry
        found: describeMounts(object)
      - that: volumeMounts(mainContainer(object, "__APP__")).exists(m, m.mountPath.startsWith("/etc/pantry") && m.readOnly)
        expect: a read-only mount at /etc/pantry
        found: describeMounts(object)
      - that: >-
          volumes(object).exists(v, v.?secret.?secretName.orValue("") == "pantry" && v.secret.?items.orValue([{"key":
          "all"}]).all(i, i.?mode.orValue(v.secret.defaultMode) == {"0400":256, "0440":288}["__MODE__"]) ||
          v.?projected.?sources.orValue([]).exists(s, s.?secret.?name.orValue("") == "pantry" &&
          s.secret.?items.orValue([{"key": "all"}]).all(i, i.?mode.orValue(v.projected.defaultMode) == {"0400":256,
          "0440":288}["__MODE__"])))
        expect: file mode __MODE__ for Secret pantry
        main: true
        found: volumes(object).filter(v, v.?secret.?secretName.orValue("") == "pantry" || has(v.projected)).map(v, v.?secret.?defaultMode.orValue(v.?projected.?defaultMode.orValue(420))).map(m, "defaultMode 0" + string(m / 64) + string(m / 8 % 8) + string(m % 8) + " (decimal " + string(m) + ")")
  - id: rolled-out
    kind: converge
    title: Both replicas are updated and available
    why: A change to the Pod template takes effect only when new Pods start and become ready.
    weight: 10
    items: [6]
    after: [1, 2, 3, 4, 5]
    skills: [configmaps, secrets]
    kept: true
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    first:
      - sleep 90
      # The mounted file has the current value by now. A wrong value or a missing variable belongs to another item.
      - run: kubectl exec -n __NS__ deployment/__APP__ -- sh -c 'test "${FAN:-__SPEED__}" = __SPEED__ || ! grep -qsx __SPEED__ __FOLDER__/fan'
        expect: running Pods with the current value of FAN
        found: no running Pod, or one that started with another value
    within: 0
    conditions:
      - that: rolloutComplete(object, 2)
        expect: 2 updated and available replicas
        found: describeRollout(object)
    onRealCluster:
      title: Both replicas are updated and available
      resource: deployments.apps
      namespace: __NS__
      name: __APP__
      within: 60
      conditions:
        - that: rolloutComplete(object, 2)
          expect: 2 updated and available replicas
          found: describeRollout(object)
  - id: other-variables
    kind: object
    title: The container has no other environment variables
    why: Importing a whole ConfigMap or Secret exposes keys that the container does not need.
    weight: 5
    slight: true
    kept: true
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    conditions:
      - that: env(mainContainer(object, "__APP__")).all(e, e.name == "FAN") && size(envFrom(mainContainer(object, "__APP__"))) == 0
        expect: no environment variable other than FAN
        found: env(mainContainer(object, "__APP__")).map(e, e.name) + envFrom(mainContainer(object, "__APP__")).map(f, "all keys of " + f.configMap + f.secret)
explanation: |
  Environment variables are set once, when the container starts, whereas files in a ConfigMap volume are updated when
  the ConfigMap changes. A common mistake with Secrets is `echo secret | base64`, which encodes the trailing newline as
  part of the value.
