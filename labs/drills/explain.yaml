group: explain
kubernetes: current
skills: [api-discovery]
drills:
  - id: dr-explain-pod-spec
    title: explain po.spec
    par_seconds: 30
    goal: Save the `kubectl explain` output for the Pod field that __WHAT__ to `/opt/drill/out.txt`.
    tip: To find a field, run `k explain po.spec --recursive | grep -i WORD`.
    values:
      target: [{what: sets how long the Pod may take to shut down, field: terminationGracePeriodSeconds}, {what: adds entries to its hosts file, field: hostAliases}, {what: selects its PriorityClass, field: priorityClassName}]
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: text
        conditions:
          - {that: 'value.matches("(FIELD|RESOURCE): +__FIELD__ <")', expect: the documentation for the field that the goal describes, found: 'value.matches("(FIELD|RESOURCE):") ? value.find("(FIELD|RESOURCE): +[A-Za-z]+") : value.split("\n")[0]'}
    solution:
      - kubectl explain po.spec.__FIELD__ > /opt/drill/out.txt
    also:
      - [kubectl explain deployment.spec.template.spec.__FIELD__ > /opt/drill/out.txt]
    wrong:
      - [kubectl explain po.spec > /opt/drill/out.txt]
  - id: dr-explain-probe
    title: explain a probe
    par_seconds: 30
    goal: Save the `kubectl explain` output for the field of a startup probe that sets __WHAT__ to `/opt/drill/out.txt`.
    tip: Startup, liveness and readiness probes have the same fields. `k explain po.spec.containers.startupProbe` lists them.
    values:
      target: [{what: how many failures are tolerated, field: failureThreshold}, {what: how often it runs, field: periodSeconds}, {what: when one attempt times out, field: timeoutSeconds}]
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: text
        conditions:
          - {that: 'value.matches("(FIELD|RESOURCE): +__FIELD__ <")', expect: the documentation for the field that the goal describes, found: 'value.matches("(FIELD|RESOURCE):") ? value.find("(FIELD|RESOURCE): +[A-Za-z]+") : value.split("\n")[0]'}
    solution:
      - kubectl explain po.spec.containers.startupProbe.__FIELD__ > /opt/drill/out.txt
    also:
      - [kubectl explain pods.spec.containers.startupProbe.__FIELD__ > /opt/drill/out.txt]
    wrong:
      - [kubectl explain po.spec.containers.startupProbe > /opt/drill/out.txt]
  - id: dr-explain-deployment
    title: explain deploy.spec
    par_seconds: 30
    goal: Save the `kubectl explain` output for the Deployment field that __WHAT__ to `/opt/drill/out.txt`.
    tip: To find a field, run `k explain deploy.spec --recursive | grep -i WORD`.
    values:
      target: [{what: limits the extra Pods during a rolling update, parent: strategy.rollingUpdate., field: maxSurge}, {what: limits the unavailable Pods during a rolling update, parent: strategy.rollingUpdate., field: maxUnavailable}, {what: sets how many old ReplicaSets are kept, parent: '', field: revisionHistoryLimit}]
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: text
        conditions:
          - {that: 'value.matches("(FIELD|RESOURCE): +__FIELD__ <")', expect: the documentation for the field that the goal describes, found: 'value.matches("(FIELD|RESOURCE):") ? value.find("(FIELD|RESOURCE): +[A-Za-z]+") : value.split("\n")[0]'}
    solution:
      - kubectl explain deploy.spec.__PARENT____FIELD__ > /opt/drill/out.txt
    wrong:
      - [kubectl explain deploy.spec > /opt/drill/out.txt]
  - id: dr-explain-cronjob
    title: explain cj.spec
    par_seconds: 30
    goal: Save the `kubectl explain` output for the CronJob field that __WHAT__ to `/opt/drill/out.txt`.
    tip: To find a field, run `k explain cj.spec --recursive | grep -i WORD`.
    values:
      target: [{what: can forbid overlapping Jobs, field: concurrencyPolicy}, {what: sets how many failed Jobs are kept, field: failedJobsHistoryLimit}, {what: sets the time zone of the schedule, field: timeZone}]
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: text
        conditions:
          - {that: 'value.matches("(FIELD|RESOURCE): +__FIELD__ <")', expect: the documentation for the field that the goal describes, found: 'value.matches("(FIELD|RESOURCE):") ? value.find("(FIELD|RESOURCE): +[A-Za-z]+") : value.split("\n")[0]'}
    solution:
      - kubectl explain cj.spec.__FIELD__ > /opt/drill/out.txt
    also:
      - [kubectl explain cronjobs.spec.__FIELD__ > /opt/drill/out.txt]
    wrong:
      - [kubectl explain cj.spec.schedule > /opt/drill/out.txt]
  - id: dr-explain-recursive
    title: explain --recursive
    par_seconds: 23
    goal: Use `kubectl explain` to save the names of all fields in the spec of __KIND__, at every depth, to `/opt/drill/out.txt`.
    tip: '`--recursive` omits the descriptions and shows how the fields are nested, as in a manifest.'
    values:
      target: [{kind: a NetworkPolicy, short: netpol, nested: endPort}, {kind: an Ingress, short: ing, nested: pathType}, {kind: a HorizontalPodAutoscaler, short: hpa, nested: averageUtilization}]
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: text
        conditions:
          - {that: 'value.matches("(FIELD|RESOURCE): +spec ") && value.matches("\\n +__NESTED__\\s+<")', expect: the fields of the spec at every depth, found: 'value.matches("(FIELD|RESOURCE): +spec ") ? "only the first level, or the spec of another kind" : "no explanation of a spec"'}
    solution:
      - kubectl explain __SHORT__.spec --recursive > /opt/drill/out.txt
    also:
      - [kubectl explain __SHORT__.spec --recursive=true > /opt/drill/out.txt]
      - [kubectl explain __SHORT__.spec --recursive -o plaintext-openapiv2 > /opt/drill/out.txt]
    wrong:
      - [kubectl explain __SHORT__.spec > /opt/drill/out.txt]
  - id: dr-explain-api-version
    title: find an apiVersion
    par_seconds: 24
    goal: Write the `apiVersion` that a manifest for __KIND__ needs to `/opt/drill/out.txt`.
    tip: The `apiVersion` is `GROUP/VERSION`, or only `v1` for the core group. `k api-resources` lists it for every kind.
    values:
      target: [{kind: a PodDisruptionBudget, short: pdb, version: policy/v1}, {kind: a PriorityClass, short: pc, version: scheduling.k8s.io/v1}, {kind: a StorageClass, short: sc, version: storage.k8s.io/v1}]
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: word
        conditions:
          - {that: value == "__VERSION__", expect: 'the group and version, as GROUP/VERSION', found: value}
    solution:
      - kubectl explain __SHORT__ | head -3
      - echo __VERSION__ > /opt/drill/out.txt
    also:
      - ['kubectl api-resources | awk ''$2 == "__SHORT__" {print $3}'' > /opt/drill/out.txt']
    wrong:
      - [echo v1 > /opt/drill/out.txt]
  - id: dr-explain-values
    title: find the valid values
    par_seconds: 27
    goal: Write all valid values of __WHAT__ to `/opt/drill/out.txt`.
    tip: '`explain` lists the valid values of a field under `ENUM` or in its description.'
    values:
      target: [{what: a Service's `externalTrafficPolicy`, path: svc.spec.externalTrafficPolicy, valid: Cluster Local}, {what: a StatefulSet's `podManagementPolicy`, path: sts.spec.podManagementPolicy, valid: OrderedReady Parallel}, {what: a Job's `completionMode`, path: job.spec.completionMode, valid: Indexed NonIndexed}]
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: names
        conditions:
          - {that: value.sort() == "__VALID__".split(" "), expect: 'all valid values, and nothing else', found: value}
    solution:
      - kubectl explain __PATH__
      - echo __VALID__ > /opt/drill/out.txt
    also:
      - [printf '%s\n' __VALID__ | sort -r > /opt/drill/out.txt]
    wrong:
      - [kubectl explain __PATH__ > /opt/drill/out.txt]
  - id: dr-explain-and-set
    skills: [api-discovery, services]
    title: find and set a field
    par_seconds: 45
    goal: Find the Service field that sends all connections from one client IP address to the same Pod, and enable it for the Service `__APP__`.
    tip: If you do not know the name of a field, search the output of `explain` for a word from the task.
    values:
      app: [arcade, lens, ledger]
    prepare:
      - kubectl create service clusterip __APP__ --tcp=80
    checks:
      - kind: object
        resource: services
        namespace: default
        name: __APP__
        conditions:
          - {that: object.spec.sessionAffinity == "ClientIP", expect: connections that stay with one Pod, found: '"connections are distributed among all Pods"'}
    solution:
      - kubectl explain svc.spec | grep -i client
      - kubectl patch svc __APP__ -p '{"spec":{"sessionAffinity":"ClientIP"}}'
    wrong:
      - ['kubectl patch svc __APP__ -p ''{"spec":{"internalTrafficPolicy":"Local"}}''']
    exemptions:
      - {proof: findings, scripts: ['1'], reason: The name of the field is the answer.}
