# yaml-language-server: $schema=../../lab.schema.json
id: wl-tls-config-immutable
title: Update an immutable ConfigMap
domain: workloads-scheduling
competency: Use ConfigMaps and Secrets to configure applications
skills: [configmaps, rollouts]
pages: [configmaps]
docs:
  - {title: ConfigMaps, url: https://kubernetes.io/docs/concepts/configuration/configmap/}
difficulty: 3
minutes: 8
kubernetes: current
anywhere: true
namespace: __NS__
values:
  ns: [citadel, bastion, keep]
  app: [gatehouse, portcullis, drawbridge]
  conf: [gate-conf, entrance, door-rules]
  old: [TLSv1.2, TLSv1.1 TLSv1.2]
  port: [8443, 9443]
task: |
  **Context**

  The Deployment `__APP__` in namespace `__NS__` serves HTTPS with NGINX. Its configuration is in the immutable ConfigMap `__CONF__`,
  which allows the protocols `__OLD__ TLSv1.3`.

  **Task**

  1. Update the `ssl_protocols` directive in `__CONF__` to allow only `TLSv1.3`.
  2. Ensure that the ConfigMap is immutable when you finish.
  3. Ensure that all 3 replicas of `__APP__` are available and use the new configuration.

  Do not rename the ConfigMap or change anything else in it. Do not change the Deployment's container or volumes. A short outage
  is acceptable.
passages:
  1: configmaps#change-a-configmap
  2: configmaps#overview
  3: configmaps#change-a-configmap
hints:
  - items: [1]
    text: The data of an immutable ConfigMap cannot be edited, and `immutable` cannot be unset. You have to recreate the ConfigMap.
  - items: [1]
    text: Save the manifest to a file and edit it. `kubectl replace --force -f FILE` deletes and recreates the object.
  - items: [3]
    text: A kubelet keeps its copy of an immutable ConfigMap while any Pod on its node uses it. Scale the Deployment to 0, wait until the Pods are gone, and scale it back to 3.
prepare:
  - kubectl create namespace __NS__
  - kubectl create secret tls gate-tls -n __NS__ --cert=tls.crt --key=tls.key
  - kubectl create -f app.yaml
checks:
  - id: setting
    kind: object
    title: ConfigMap __CONF__ allows only TLSv1.3
    why: As long as the server accepts older TLS versions, clients can connect with weaker protocols and ciphers.
    weight: 40
    items: [1]
    skills: [configmaps]
    resource: configmaps
    namespace: __NS__
    name: __CONF__
    conditions:
      - that: object.?data[?"default.conf"].orValue("").matches("(^|\n)\\s*ssl_protocols\\s+TLSv1\\.3\\s*;")
        expect: ssl_protocols TLSv1.3
        found: object.?data[?"default.conf"].orValue("").find("ssl_protocols[^;]*")
      - that: object.?data[?"default.conf"].orValue("").findAll("(^|\n)\\s*ssl_protocols\\s").size() <= 1
        expect: one ssl_protocols directive
        found: object.data["default.conf"].findAll("ssl_protocols[^;]*")
  - id: rest-kept
    kind: object
    title: The rest of the ConfigMap is unchanged
    why: Recreating a ConfigMap from an incomplete copy silently drops its other settings.
    weight: 5
    kept: true
    resource: configmaps
    namespace: __NS__
    name: __CONF__
    conditions:
      - that: object.data["owner"] == "watch-of-__NS__" && size(object.data) == 2
        expect: the keys default.conf and owner, with owner unchanged
        found: 'object.?data.orValue({}).map(k, k == "owner" ? "owner=" + object.data.owner : k)'
        main: true
      - that: >-
          object.?data[?"default.conf"].orValue("").split("\n").map(l, l.split("#")[0]).join(" ").findAll("[^\\s;]+").join(" ") ==
          "server { listen __PORT__ ssl ssl_certificate /etc/nginx/tls/tls.crt ssl_certificate_key /etc/nginx/tls/tls.key " +
          "ssl_protocols TLSv1.3 location / { return 200 \"__APP__ is open\" } }"
          || !object.?data[?"default.conf"].orValue("").matches("(^|\n)\\s*ssl_protocols\\s+TLSv1\\.3\\s*;")
        expect: no other changes to default.conf
        found: '"a directive was added, changed or removed"'
        main: true
  - id: frozen
    kind: object
    title: The ConfigMap is immutable
    why: An immutable ConfigMap is protected from accidental edits, and kubelets do not need to watch it.
    weight: 10
    items: [2]
    skills: [configmaps]
    kept: true
    resource: configmaps
    namespace: __NS__
    name: __CONF__
    conditions:
      - that: object.?immutable.orValue(false)
        expect: an immutable ConfigMap
        found: '"the ConfigMap is mutable"'
  - id: used
    kind: converge
    title: All Pods use the new configuration
    why: A kubelet caches an immutable ConfigMap while any Pod on its node uses it, so even a new Pod can get the old file.
    weight: 40
    items: [3]
    after: [1]
    skills: [rollouts]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    with:
      pods: {resource: pods, namespace: __NS__, selector: app=__APP__}
    first:
      - sleep 45
      - run: >-
          ssh controlplane 'export KUBECONFIG=/etc/kubernetes/admin.conf; for pod in $(kubectl get pods -n __NS__ -l app=__APP__ -o name); do
          kubectl exec -n __NS__ $pod -- grep -E "^\s*ssl_protocols\s+TLSv1.3\s*;" /etc/nginx/conf.d/default.conf || exit 1; done'
        expect: ssl_protocols TLSv1.3 in the configuration file of every Pod
        found: a Pod has a different configuration or is not running
    within: 60
    conditions:
      - that: object.spec.template.spec.volumes.exists(v, v.?configMap.?name.orValue("") == "__CONF__")
        expect: a volume for ConfigMap __CONF__
        why: The Pods get their configuration only from the ConfigMap that their volume names.
        found: object.spec.template.spec.volumes.filter(v, has(v.configMap)).map(v, v.configMap.name)
      - that: rolloutComplete(object, 3)
        expect: 3 updated and available replicas
        main: true
        found: describeRollout(object)
      - that: size(ownedPods(object, pods)) == 3
        expect: exactly 3 Pods
        found: string(size(ownedPods(object, pods))) + " Pods"
    onRealCluster:
      title: The Pods were replaced, and mount the ConfigMap
      resource: deployments.apps
      namespace: __NS__
      name: __APP__
      with:
        pods: {resource: pods, namespace: __NS__, selector: app=__APP__}
        space: {resource: namespaces, name: __NS__}
      within: 90
      conditions:
        - that: volumes(object).exists(v, "__CONF__" in v.configMaps)
          expect: a volume for ConfigMap __CONF__
          found: volumes(object).map(v, v.configMaps).flatten()
        - that: rolloutComplete(object, 3)
          expect: 3 updated and available replicas
        # The setup creates its Pods right after the Namespace.
        - that: >-
            ownedPods(object, pods).all(p, containerStatuses(p).exists(s, s.restartCount > 0) ||
            timestamp(p.metadata.creationTimestamp) > timestamp(space.metadata.creationTimestamp) + duration("5s"))
          expect: Pods that have loaded the new configuration
          found: '"a Pod has been running since the start of the lab"'
  - id: deployment-kept
    kind: unchanged
    title: The Deployment's container and volumes are unchanged
    why: New Pods are enough to load the new configuration, and any other change adds risk to the rollout.
    weight: 5
    objects:
      - {resource: deployments.apps, namespace: __NS__, name: __APP__, allowRecreate: true, fields: [spec.template.spec.containers, spec.template.spec.volumes]}
explanation: |
  `immutable: true` protects a ConfigMap or Secret from changes, and kubelets stop watching the object. It cannot be
  unset. A kubelet drops its copy only when no Pod on its node uses the name. In production, give each version of a
  ConfigMap a new name instead, so that updating the reference triggers a rollout without an outage.
