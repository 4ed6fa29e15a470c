group: context
kubernetes: current
skills: [kubeconfig]
values:
  app: [arcade, lens, ledger, catalog, billing, gallery, tickets, mailer, parcel, search, wallet, forum]
  pod: [beacon, lantern, buoy, compass, anchor, sextant, rudder, mast, keel, signal, winch, galley]
  user: [ines, omar, mei, sven, priya, tariq, lucia, kofi, hana, pablo, noor, emil]
  node: [node01, node02]
  file: [report, answer, result, output, summary, listing, notes, found, export, review, survey, audit]
  team: [optics, billing, search]
  space: [coast, ridge, delta, harbor, meadow, canyon, tundra, lagoon, summit, valley, fjord, mesa]
drills:
  - id: dr-context-namespace
    title: config set-context
    par_seconds: 18
    goal: Set the default namespace of the current context to `__SPACE__`.
    tip: '`--current` changes the current context, so you need not look up its name.'
    values:
      space: [mill, coast]
    prepare:
      - kubectl create namespace __SPACE__
    checks:
      - kind: file
        path: .kube/config
        as: yaml
        conditions:
          - {that: 'value.contexts.exists(c, c.name == value["current-context"] && c.context.?namespace.orValue("default") == "__SPACE__")', expect: namespace __SPACE__ in the current context, found: 'value.contexts.filter(c, c.name == value["current-context"]).map(c, c.context.?namespace.orValue("default"))'}
    solution:
      - kubectl config set-context --current --namespace=__SPACE__
    wrong:
      - ['kubectl config set-context other --namespace=__SPACE__']
    exemptions:
      - {proof: findings, scripts: ['1'], reason: The same line is written to another context.}
  - id: dr-context-list
    title: config get-contexts
    par_seconds: 29
    goal: Write the names of all contexts, followed by the name of the current context, to `/opt/drill/__FILE__.txt`, one per line.
    tip: '`-o name` prints only the names. Parentheses redirect the output of both commands.'
    checks:
      - kind: file
        path: /opt/drill/__FILE__.txt
        as: lines
        conditions:
          - {that: 'value == ["kubernetes-admin@kubernetes", "kubernetes-admin@kubernetes"]', expect: 'all context names, then the current context, one per line', found: value}
    solution:
      - (kubectl config get-contexts -o name; kubectl config current-context) > /opt/drill/__FILE__.txt
    also:
      - ['kubectl config get-contexts -o name > /opt/drill/__FILE__.txt', 'kubectl config current-context >> /opt/drill/__FILE__.txt']
    wrong:
      - ['kubectl config get-contexts > /opt/drill/__FILE__.txt']
  - id: dr-approve-csr
    title: certificate approve
    par_seconds: 19
    goal: Approve the CertificateSigningRequest `__USER__`, and deny the other pending one.
    tip: '`k get csr` lists the requests and their conditions. A decision cannot be reversed.'
    files:
      requests.yaml: |
        apiVersion: certificates.k8s.io/v1
        kind: CertificateSigningRequest
        metadata: {name: __USER__}
        spec: {request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlJQ1lqQ0NBVW9DQVFBd0hURU5NQXNHQTFVRUF3d0VhVzVsY3pFTU1Bb0dBMVVFQ2d3RGJHRmlNSUlCSWpBTgpCZ2txaGtpRzl3MEJBUUVGQUFPQ0FROEFNSUlCQ2dLQ0FRRUF2YUM0SEhQOW40aHoxMnJwUWVJeVVQeDRpNWg4CnpRQU5iWmkycFZrbmJYY0xWNlB1RWNQSTZPZFhOTVhkSzZRQ3NwR2Vra1B2eC9wZFpFdUxmdGsyWFNKcHR1aGcKVE5hZ2pOM3krc2dZTG14RldrdVFmRTFGOStpcXR6OXoyNTFwcDhlR1VnNkJ3QVlraWRtNmpJb3R6OTNRWVNDcAplOFZFbTB6Z3VZS2FVa2JkeklEeTZWVmNZRHhFanQ4R2plQURUaDdoOVNOV2c2MWhhSUtYSDAzc3BjR0E0OWN2CnpoMDRlWjFPY1JDczRYd1ZMN3g5amdDb0YyWGFRZisvNXJxdmdrbEthOTZjc3kyNk0rVTBvbVpTQzR3ZTgxbWYKMGx4Y2ZHdVc5RnIyL2ROdWxqWm5RdVVqbHp5bVZUL2FpMEVPL3JhU1dWdjluVHlCZ05Edi9kbzUzd0lEQVFBQgpvQUF3RFFZSktvWklodmNOQVFFTEJRQURnZ0VCQUZPWEh3RFY2Z1hVckx1NEhEZUQ1T3BXNnVXNmxuR3M4eXI1ClZmLzVPN0xKdnVkSlRUcWpkc3kzSkd4UlYyb3ZKSnhYRFZZMjBLeklEc3g4MFJ0elo2aUtqL3lWTzdNRi9nL2IKRDhIb0xYYnpXZ2lYYkNTQWt6WUpsQ0QrWHZmVlpzTUtCaVFkUStMYUFtUForSGRuWGFoc1hCUk5mRTQvcjdHQgozTWFHZHNzMlVPT0J3Wk41VFg5bE1XYWZPYUFhYlNyUy8yZitndkV6Vk15ZUtNMUdMM2VpR0FtRWUzaE5DSjRaCkY2bU5KalQyN2tyQnFORXh4U3lvZjFXSVNML1VxanRNNFM3WDg2cWJFY1hjdDJwTUtzb1FkRUYvT2xhWUdBNkQKRUhVSHVPUkJZRlYvb29Ma3B6dHN3eXp0Zzc3bzNzTlkwV0NNcDN0ekU1VnBtYUlFMGY4PQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K, signerName: kubernetes.io/kube-apiserver-client, usages: [client auth]}
        ---
        apiVersion: certificates.k8s.io/v1
        kind: CertificateSigningRequest
        metadata: {name: stranger}
        spec: {request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlJQ1lqQ0NBVW9DQVFBd0hURU5NQXNHQTFVRUF3d0VhVzVsY3pFTU1Bb0dBMVVFQ2d3RGJHRmlNSUlCSWpBTgpCZ2txaGtpRzl3MEJBUUVGQUFPQ0FROEFNSUlCQ2dLQ0FRRUF2YUM0SEhQOW40aHoxMnJwUWVJeVVQeDRpNWg4CnpRQU5iWmkycFZrbmJYY0xWNlB1RWNQSTZPZFhOTVhkSzZRQ3NwR2Vra1B2eC9wZFpFdUxmdGsyWFNKcHR1aGcKVE5hZ2pOM3krc2dZTG14RldrdVFmRTFGOStpcXR6OXoyNTFwcDhlR1VnNkJ3QVlraWRtNmpJb3R6OTNRWVNDcAplOFZFbTB6Z3VZS2FVa2JkeklEeTZWVmNZRHhFanQ4R2plQURUaDdoOVNOV2c2MWhhSUtYSDAzc3BjR0E0OWN2CnpoMDRlWjFPY1JDczRYd1ZMN3g5amdDb0YyWGFRZisvNXJxdmdrbEthOTZjc3kyNk0rVTBvbVpTQzR3ZTgxbWYKMGx4Y2ZHdVc5RnIyL2ROdWxqWm5RdVVqbHp5bVZUL2FpMEVPL3JhU1dWdjluVHlCZ05Edi9kbzUzd0lEQVFBQgpvQUF3RFFZSktvWklodmNOQVFFTEJRQURnZ0VCQUZPWEh3RFY2Z1hVckx1NEhEZUQ1T3BXNnVXNmxuR3M4eXI1ClZmLzVPN0xKdnVkSlRUcWpkc3kzSkd4UlYyb3ZKSnhYRFZZMjBLeklEc3g4MFJ0elo2aUtqL3lWTzdNRi9nL2IKRDhIb0xYYnpXZ2lYYkNTQWt6WUpsQ0QrWHZmVlpzTUtCaVFkUStMYUFtUForSGRuWGFoc1hCUk5mRTQvcjdHQgozTWFHZHNzMlVPT0J3Wk41VFg5bE1XYWZPYUFhYlNyUy8yZitndkV6Vk15ZUtNMUdMM2VpR0FtRWUzaE5DSjRaCkY2bU5KalQyN2tyQnFORXh4U3lvZjFXSVNML1VxanRNNFM3WDg2cWJFY1hjdDJwTUtzb1FkRUYvT2xhWUdBNkQKRUhVSHVPUkJZRlYvb29Ma3B6dHN3eXp0Zzc3bzNzTlkwV0NNcDN0ekU1VnBtYUlFMGY4PQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K, signerName: kubernetes.io/kube-apiserver-client, usages: [client auth]}
    prepare:
      - kubectl apply -f requests.yaml
    checks:
      - kind: object
        resource: certificatesigningrequests.certificates.k8s.io
        when: ever
        name: __USER__
        conditions:
          - {that: 'conditions(object).exists(c, c.type == "Approved")', expect: __USER__ approved, found: 'object.status.?conditions.orValue([{"type": "Pending"}]).map(c, c.type)'}
      - kind: object
        resource: certificatesigningrequests.certificates.k8s.io
        when: ever
        name: stranger
        conditions:
          - {that: 'conditions(object).exists(c, c.type == "Denied")', expect: the other request denied, found: 'object.status.?conditions.orValue([{"type": "Pending"}]).map(c, c.type)'}
    solution:
      - kubectl certificate approve __USER__
      - kubectl certificate deny stranger
    also:
      - [kubectl certificate approve __USER__, kubectl certificate deny stranger, sleep 4200]
    wrong:
      - ['kubectl certificate approve __USER__ stranger']
  - id: dr-node-debug
    skills: [output-formats]
    title: kernel version
    par_seconds: 27
    goal: Use kubectl to write only the kernel version of `__NODE__` to `/opt/drill/kernel.txt`.
    tip: '`status.nodeInfo` has the versions of the kernel, the kubelet and the container runtime. `-o wide` also shows them.'
    checks:
      - kind: file
        path: /opt/drill/kernel.txt
        as: lines
        with:
          node: {resource: nodes, name: __NODE__}
        conditions:
          - {that: 'value.filter(l, !l.startsWith("Creating debugging pod")) == [node.status.nodeInfo.kernelVersion]', expect: the kernel version of __NODE__, found: value}
    solution:
      - kubectl get no __NODE__ -o jsonpath={.status.nodeInfo.kernelVersion} > /opt/drill/kernel.txt
    also:
      - ['kubectl debug node/__NODE__ -it --image=busybox:1.36 -- uname -r > /opt/drill/kernel.txt']
    wrong:
      - ['kubectl get node __NODE__ -o jsonpath={.status.nodeInfo.kubeletVersion} > /opt/drill/kernel.txt']
  - id: dr-patch-json
    skills: [manifests]
    title: label KEY-
    par_seconds: 33
    goal: In namespace `__SPACE__`, remove the label `legacy` from the Deployment `__APP__` and add the annotation `owner=__TEAM__`. Do not recreate it or change its Pod template.
    tip: '`KEY-` removes a label. `label` and `annotate` change the Deployment''s own metadata, not its Pod template.'
    files:
      __APP__.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: __APP__, labels: {legacy: "yes"}}
        spec:
          replicas: 2
          selector: {matchLabels: {app: __APP__}}
          template:
            metadata: {labels: {app: __APP__}}
            spec:
              containers: [{name: app, image: 'nginx:1.29'}]
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl apply -n __SPACE__ -f __APP__.yaml
      - settle
    checks:
      - kind: object
        resource: deployments.apps
        namespace: __SPACE__
        name: __APP__
        conditions:
          - {that: '!("legacy" in object.metadata.?labels.orValue({}))', expect: no label legacy, found: '"legacy=" + object.metadata.labels.legacy'}
          - {that: 'object.metadata.annotations.owner == "__TEAM__"', expect: the annotation owner=__TEAM__}
      - {kind: unchanged, resource: deployments.apps, namespace: __SPACE__, name: __APP__, fields: [metadata.uid, spec.template]}
    solution:
      - kubectl label deploy __APP__ -n __SPACE__ legacy-
      - kubectl annotate deploy __APP__ -n __SPACE__ owner=__TEAM__
    also:
      - ['kubectl patch deploy __APP__ -n __SPACE__ -p ''{"metadata":{"labels":{"legacy":null},"annotations":{"owner":"__TEAM__"}}}''']
    wrong:
      - ['kubectl label deploy __APP__ -n __SPACE__ legacy- owner=__TEAM__']
  - id: dr-resize-pod
    skills: [resources]
    title: patch --subresource
    par_seconds: 43
    goal: In namespace `__SPACE__`, increase the CPU request of the Pod `__POD__` to `__CPU__m` without restarting or recreating it.
    tip: A running Pod's resources can be changed only through the `resize` subresource.
    values:
      cpu: [300, 250, 350, 400, 150, 450]
    files:
      __POD__.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: {name: __POD__}
        spec:
          containers: [{name: __POD__, image: 'nginx:1.29', resources: {requests: {cpu: 100m}}}]
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl apply -n __SPACE__ -f __POD__.yaml
      - settle
    checks:
      - kind: converge
        resource: pods
        namespace: __SPACE__
        name: __POD__
        conditions:
          - {that: 'quantity(object.spec.containers[0].resources.requests.cpu) == quantity("__CPU__m")', expect: a CPU request of __CPU__m, found: 'object.spec.containers[0].resources.requests.cpu'}
          - {that: 'object.status.containerStatuses[0].restartCount == 0', expect: 0 restarts}
      - {kind: unchanged, resource: pods, namespace: __SPACE__, name: __POD__, fields: [metadata.uid]}
    solution:
      - 'kubectl patch po __POD__ -n __SPACE__ --subresource resize -p ''{"spec":{"containers":[{"name":"__POD__","resources":{"requests":{"cpu":"__CPU__m"}}}]}}'''
    wrong:
      - ['kubectl get pod __POD__ -n __SPACE__ -o yaml | sed "s/cpu: 100m/cpu: __CPU__m/" | kubectl replace -n __SPACE__ --force -f -']
  - id: dr-context-use
    title: config use-context
    par_seconds: 16
    goal: In the kubeconfig `~/team.conf`, make `__SPACE__` the current context.
    tip: '`use` is an alias of `use-context`. Without `--kubeconfig`, kubectl changes your default file.'
    files:
      team.conf: |
        apiVersion: v1
        kind: Config
        clusters:
          - {name: main, cluster: {server: "https://main.example.com:6443"}}
          - {name: __SPACE__, cluster: {server: "https://10.20.0.5:6443"}}
        users:
          - {name: dev, user: {token: example}}
        contexts:
          - {name: main, context: {cluster: main, user: dev}}
          - {name: __SPACE__, context: {cluster: __SPACE__, user: dev}}
        current-context: main
    given: [team.conf]
    checks:
      - kind: file
        path: team.conf
        as: yaml
        conditions:
          - {that: 'value["current-context"] == "__SPACE__"', expect: __SPACE__ as the current context}
    solution:
      - kubectl config use __SPACE__ --kubeconfig team.conf
    also:
      - [KUBECONFIG=team.conf kubectl config use-context __SPACE__]
    wrong:
      - [kubectl config use-context __SPACE__]
