group: rbac
kubernetes: current
skills: [rbac]
values:
  space: [coast, ridge, delta, harbor, meadow, canyon, tundra, lagoon, summit, valley, fjord, mesa]
  role: [reader, viewer, watcher, auditor, observer, lister, monitor, scout, checker, browser, tracker, spotter]
  account: [gull, tern, heron, robin, finch, swift, crane, raven, stork, egret, wren, ibis]
  hours: [2, 3, 6]
drills:
  - id: dr-role
    title: create role
    par_seconds: 29
    goal: Create a Role named `__ROLE__` in namespace `__SPACE__` that allows only `get`, `list` and `watch` on `pods` and `__MORE__`.
    tip: '`--verb` and `--resource` take lists. The Role allows every listed verb on every listed resource.'
    values:
      more: [services, configmaps]
    prepare:
      - kubectl create namespace __SPACE__
    checks:
      - kind: authz
        role:
          name: __ROLE__
          namespace: __SPACE__
          grants:
            - {verbs: [get, list, watch], resources: [pods, __MORE__]}
    solution:
      - kubectl create role __ROLE__ -n __SPACE__ --verb=get,list,watch --resource=pods,__MORE__
    wrong:
      - ['kubectl create clusterrole __ROLE__ --verb=get,list,watch --resource=pods,__MORE__']
      - ['kubectl create role __ROLE__ -n __SPACE__ --verb="*" --resource=pods,__MORE__']
  - id: dr-rolebinding-sa
    skills: [rbac, service-accounts]
    title: create rolebinding
    par_seconds: 26
    goal: In namespace `__SPACE__`, bind the Role `__ROLE__` to the ServiceAccount `__ACCOUNT__`.
    tip: '`--serviceaccount` takes `NAMESPACE:NAME`, even if the RoleBinding is in the same namespace.'
    prepare: &coast
      - kubectl create namespace __SPACE__
      - kubectl create serviceaccount __ACCOUNT__ -n __SPACE__
      - kubectl create role __ROLE__ -n __SPACE__ --verb=get,list,watch --resource=pods
    checks:
      - kind: authz
        user: system:serviceaccount:__SPACE__:__ACCOUNT__
        allow:
          - {verbs: [list], resources: [pods], namespace: __SPACE__}
        deny:
          - {verbs: [list], resources: [pods], namespace: default}
          - {verbs: [delete], resources: [pods], namespace: __SPACE__}
          - {verbs: [list], resources: [services], namespace: __SPACE__}
        mayGain:
          - {verbs: [get, watch], resources: [pods], namespace: __SPACE__}
      - kind: object
        resource: rolebindings.rbac.authorization.k8s.io
        namespace: __SPACE__
        conditions:
          - {that: 'objects.exists(b, b.roleRef.kind == "Role" && b.roleRef.name == "__ROLE__")', expect: a RoleBinding for Role __ROLE__, found: 'objects.map(b, "RoleBinding " + b.metadata.name + " for " + b.roleRef.kind + " " + b.roleRef.name)'}
    solution:
      - kubectl create rolebinding __ACCOUNT__ -n __SPACE__ --role=__ROLE__ --serviceaccount=__SPACE__:__ACCOUNT__
    wrong:
      - ['kubectl create rolebinding __ACCOUNT__ -n __SPACE__ --role=__ROLE__ --user=__SPACE__:__ACCOUNT__']
      - ['kubectl create rolebinding __ACCOUNT__ -n __SPACE__ --clusterrole=view --serviceaccount=__SPACE__:__ACCOUNT__']
      - ['kubectl create rolebinding __ACCOUNT__ -n __SPACE__ --role=__ROLE__ --group=system:serviceaccounts:__SPACE__']
  - id: dr-clusterrolebinding-group
    title: create clusterrolebinding
    par_seconds: 23
    goal: Grant the ClusterRole `view` to the group `__GROUP__` in all namespaces.
    tip: Only a ClusterRoleBinding applies in all namespaces. Groups are not API objects, so you do not create them.
    values:
      group: [auditors, reviewers, support]
    prepare:
      - kubectl create namespace __SPACE__
    checks:
      - kind: authz
        user: jane
        groups: [__GROUP__]
        allow:
          - {verbs: [list], resources: [deployments.apps], namespace: __SPACE__}
          - {verbs: [list], resources: [deployments.apps], namespace: kube-system}
        deny:
          - {verbs: [get], resources: [secrets], namespace: __SPACE__}
          - {verbs: [create], resources: [deployments.apps], namespace: __SPACE__}
        mayGain: [{clusterRole: view}]
    solution:
      - kubectl create clusterrolebinding g --clusterrole=view --group=__GROUP__
    wrong:
      - ['kubectl create rolebinding g -n __SPACE__ --clusterrole=view --group=__GROUP__']
      - ['kubectl create clusterrolebinding g --clusterrole=view --user=__GROUP__']
      - ['kubectl create clusterrolebinding g --clusterrole=view --group=system:authenticated']
  - id: dr-can-i
    skills: [rbac, service-accounts]
    title: auth can-i
    par_seconds: 59
    goal: Check whether the ServiceAccount `__ACCOUNT__` in namespace `__SPACE__` can `__FIRST__` Pods there, and whether it can `__SECOND__` them. Write both answers, `yes` or `no`, to `/opt/drill/cani.txt`.
    tip: The user name of a ServiceAccount is `system:serviceaccount:NAMESPACE:NAME`. `--list` shows all of its permissions.
    values:
      request:
        - {first: delete, second: list, granted: list, answers: no yes}
        - {first: create, second: watch, granted: create, answers: yes no}
        - {first: get, second: patch, granted: patch, answers: no yes}
        - {first: watch, second: update, granted: watch, answers: yes no}
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create serviceaccount __ACCOUNT__ -n __SPACE__
      - kubectl create role __ROLE__ -n __SPACE__ --verb=__GRANTED__ --resource=pods
      - kubectl create rolebinding __ACCOUNT__-__ROLE__ -n __SPACE__ --role=__ROLE__ --serviceaccount=__SPACE__:__ACCOUNT__
    checks:
      - kind: file
        path: /opt/drill/cani.txt
        as: text
        conditions:
          - {that: 'value.findAll("[a-z]+").join(" ") == "__ANSWERS__"', expect: 'the two results, in this order', found: 'value.findAll("[a-z]+").join(" ")'}
    solution:
      - kubectl auth can-i __FIRST__ pods -n __SPACE__ --as=system:serviceaccount:__SPACE__:__ACCOUNT__ > /opt/drill/cani.txt
      - kubectl auth can-i __SECOND__ pods -n __SPACE__ --as=system:serviceaccount:__SPACE__:__ACCOUNT__ >> /opt/drill/cani.txt
    wrong:
      - ['for verb in __FIRST__ __SECOND__; do kubectl auth can-i $verb pods -n __SPACE__ --as=__ACCOUNT__; done > /opt/drill/cani.txt']
      - ['for verb in __FIRST__ __SECOND__; do kubectl auth can-i $verb pods -n __SPACE__; done > /opt/drill/cani.txt']
    exemptions:
      - {proof: findings, scripts: ['1', '2'], reason: The missing result is the answer.}
  - id: dr-sa-token
    skills: [service-accounts]
    title: create token
    par_seconds: 24
    goal: Write a token for the ServiceAccount `__ACCOUNT__` in namespace `__SPACE__`, valid for __HOURS__ hours, to `/opt/drill/__ACCOUNT__.jwt`.
    tip: '`create token` prints the token and stores nothing. Without `--duration`, it is valid for one hour.'
    prepare: *coast
    checks:
      - kind: file
        path: /opt/drill/__ACCOUNT__.jwt
        as: word
        conditions:
          - {that: 'value.matches("^[A-Za-z0-9_-]+[.][A-Za-z0-9_-]+[.][A-Za-z0-9_-]+$")', expect: a JSON Web Token, found: '"text that is not a token"'}
      - kind: host
        host: base
        run:
          claims: jwt=$(cat /opt/drill/__ACCOUNT__.jwt); jwt=${jwt#*.}; echo "${jwt%%.*}" | openssl base64 -d
        conditions:
          - {that: 'claims.stdout.contains("\"system:serviceaccount:__SPACE__:__ACCOUNT__\"")', expect: a token for system:serviceaccount:__SPACE__:__ACCOUNT__, found: 'claims.stdout.contains("system:serviceaccount:") ? claims.stdout.find("system:serviceaccount:[a-z:-]+") : "no ServiceAccount token"'}
          - that: int(claims.stdout.find("\"exp\":[0-9]+").replace("\"exp\":", "")) - int(claims.stdout.find("\"iat\":[0-9]+").replace("\"iat\":", "")) == __HOURS__ * 3600
            expect: a token that is valid for __HOURS__ hours
            found: 'claims.stdout.contains("\"exp\"") ? string(int(claims.stdout.find("\"exp\":[0-9]+").replace("\"exp\":", "")) - int(claims.stdout.find("\"iat\":[0-9]+").replace("\"iat\":", ""))) + " seconds" : "no token with an expiration time"'
    solution:
      - kubectl create token __ACCOUNT__ -n __SPACE__ --duration=__HOURS__h > /opt/drill/__ACCOUNT__.jwt
    wrong:
      - ['kubectl create token __ACCOUNT__ --duration=__HOURS__h > /opt/drill/__ACCOUNT__.jwt']
      - ['kubectl create token default -n __SPACE__ --duration=__HOURS__h > /opt/drill/__ACCOUNT__.jwt']
      - ['kubectl create token __ACCOUNT__ -n __SPACE__ --duration=10h > /opt/drill/__ACCOUNT__.jwt']
    exemptions:
      - {proof: findings, scripts: ['2', '3'], reason: The values are encoded in the token.}
  - id: dr-clusterrole
    title: create clusterrole
    par_seconds: 21
    goal: Create a ClusterRole named `__ROLE__` that allows only `get` and `list` on `__RESOURCE__`.
    tip: Cluster-scoped resources need a ClusterRole. `--resource` accepts short names.
    values:
      target: [{resource: nodes, short: 'no'}, {resource: persistentvolumes, short: pv}, {resource: namespaces, short: ns}]
    checks:
      - kind: authz
        role:
          name: __ROLE__
          grants:
            - {verbs: [get, list], resources: [__RESOURCE__]}
    solution:
      - kubectl create clusterrole __ROLE__ --verb=get,list --resource=__SHORT__
    also:
      - [kubectl create clusterrole __ROLE__ --verb list --verb get --resource __RESOURCE__]
    wrong:
      - ['kubectl create role __ROLE__ --verb=get,list --resource=__RESOURCE__']
      - ['kubectl create clusterrole __ROLE__ --verb=get,list,watch --resource=__RESOURCE__']
  - id: dr-rolebinding-clusterrole
    title: rolebinding --clusterrole
    par_seconds: 23
    goal: Grant the ClusterRole `edit` to the user `__USER__` in namespace `__SPACE__` only.
    tip: A RoleBinding can refer to a ClusterRole. The permissions then apply only in the RoleBinding's namespace.
    values:
      user: [ines, omar, mei, sven, priya, tariq, lucia, kofi, hana, pablo, noor, emil]
    prepare:
      - kubectl create namespace __SPACE__
    checks:
      - kind: authz
        user: __USER__
        allow:
          - {verbs: [create], resources: [deployments.apps], namespace: __SPACE__}
        deny:
          - {verbs: [create], resources: [deployments.apps], namespace: default}
          - {verbs: [create], resources: [roles.rbac.authorization.k8s.io], namespace: __SPACE__}
        mayGain: [{clusterRole: edit, namespace: __SPACE__}]
    solution:
      - kubectl create rolebinding __USER__ -n __SPACE__ --clusterrole=edit --user=__USER__
    wrong:
      - [kubectl create clusterrolebinding __USER__ --clusterrole=edit --user=__USER__]
      - [kubectl create rolebinding __USER__ -n __SPACE__ --role=edit --user=__USER__]
      - [kubectl create rolebinding __USER__ -n __SPACE__ --clusterrole=edit --group=system:authenticated]
