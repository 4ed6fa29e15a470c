group: verify
kubernetes: current
values:
  space: [coast, ridge, delta, harbor, meadow, canyon, tundra, lagoon, summit, valley, fjord, mesa]
  app: [arcade, lens, ledger, catalog, billing, gallery, tickets, mailer, parcel, search, wallet, forum]
  pod: [beacon, lantern, buoy, compass, anchor, sextant, rudder, mast, keel, signal, winch, galley]
  account: [gull, tern, heron, robin, finch, swift, crane, raven, stork, egret, wren, ibis]
  port: [9000, 7000, 5050, 3000, 4400, 6060, 8200, 9300, 7443, 5600, 8800, 3100]
drills:
  - id: dr-describe-pending
    skills: [pod-failures, inspect-resources]
    title: describe pod
    par_seconds: 21
    goal: The Pod `__POD__` in namespace `__SPACE__` is Pending. Save output that includes the scheduler's reason to `/opt/drill/out.txt`.
    tip: '`describe` ends with the object''s Events, so read it from the bottom.'
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl run __POD__ -n __SPACE__ --image=nginx:1.29 --overrides='{"spec":{"nodeSelector":{"disk":"tape"}}}'
      - sleep 5
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: text
        conditions:
          - that: 'value.contains("nodes are available")'
            expect: the message of the FailedScheduling Event
            found: value.trim()
    solution:
      - kubectl describe po __POD__ -n __SPACE__ > /opt/drill/out.txt
    also:
      - ['kubectl events -n __SPACE__ > /opt/drill/out.txt']
    wrong:
      - ['kubectl get po __POD__ -n __SPACE__ > /opt/drill/out.txt']
  - id: dr-describe-node
    skills: [resources, node-health]
    title: describe node
    par_seconds: 21
    goal: Save output that shows the total CPU and memory requests on the node `__NODE__`, and on no other node, to `/opt/drill/out.txt`.
    tip: '"Allocated resources" has the requests, which the scheduler uses. `top` shows the actual usage.'
    values:
      node: [node01, node02, controlplane]
    # Only this node's total is not a multiple of 5m, which identifies its section without the hostname.
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: {name: meter}
        spec:
          nodeName: __NODE__
          containers: [{name: meter, image: 'nginx:1.29', resources: {requests: {cpu: 32m}}}]
    prepare:
      - kubectl create -f pod.yaml
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: text
        conditions:
          - that: 'value.findAll("Allocated resources").size() == 1 && value.matches("cpu +[0-9]*[27]m") && value.findAll("Hostname: +[a-z0-9]+").all(line, line.endsWith("__NODE__"))'
            expect: the allocated resources of __NODE__
            found: value.trim()
    solution:
      - kubectl describe no __NODE__ > /opt/drill/out.txt
    also:
      - ['kubectl describe no __NODE__ | grep -A6 Allocated > /opt/drill/out.txt']
    wrong:
      - ['kubectl describe $(kubectl get no -o name | grep -v __NODE__ | tail -1) | grep -A6 Allocated > /opt/drill/out.txt']
      - ['kubectl get no __NODE__ > /opt/drill/out.txt']
  - id: dr-describe-service
    skills: [endpoints, services]
    title: describe svc
    par_seconds: 22
    goal: Save output that shows the selector, the target port and the endpoints of the Service `__APP__` in namespace `__SPACE__` to `/opt/drill/out.txt`.
    tip: 'An empty `Endpoints` line means that the selector matches no ready Pod.'
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create deployment __APP__ -n __SPACE__ --image=nginx:1.29
      - kubectl expose deployment __APP__ -n __SPACE__ --port=__PORT__ --target-port=80
      - settle
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: text
        conditions:
          - that: 'value.matches("app(=|: )__APP__") && value.matches("[0-9][.][0-9]+:80|addresses:|IPv4 +80 ")'
            expect: the selector and an endpoint with its port
            found: value.trim()
    solution:
      - kubectl describe svc __APP__ -n __SPACE__ > /opt/drill/out.txt
    wrong:
      - ['kubectl get svc __APP__ -n __SPACE__ > /opt/drill/out.txt']
  - id: dr-describe-policy
    skills: [network-policies]
    title: describe netpol
    par_seconds: 21
    goal: Save kubectl's readable description of the NetworkPolicy `__APP__` in namespace `__SPACE__` to `/opt/drill/out.txt`.
    tip: 'Each `From:` is one peer. Selectors under the same `From:` must all match, and separate ones are alternatives.'
    files:
      policy.yaml: |
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: __APP__}
        spec:
          podSelector: {matchLabels: {app: __APP__}}
          ingress:
            - from: [{podSelector: {matchLabels: {run: __POD__}}}]
              ports: [{port: __PORT__}]
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create -n __SPACE__ -f policy.yaml
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: text
        conditions:
          - that: 'value.contains("To Port: __PORT__/TCP")'
            expect: the description with the allowed ports and peers
            found: value.trim()
    solution:
      - kubectl describe netpol __APP__ -n __SPACE__ > /opt/drill/out.txt
    wrong:
      - ['kubectl get netpol __APP__ -n __SPACE__ > /opt/drill/out.txt']
  - id: dr-can-i-list
    skills: [rbac, service-accounts]
    title: auth can-i --list
    par_seconds: 29
    goal: Write all permissions that the ServiceAccount `__ACCOUNT__` has in its namespace `__SPACE__` to `/opt/drill/out.txt`.
    tip: '`--list` shows all permissions of the user in `--as`. The username of a ServiceAccount is `system:serviceaccount:NAMESPACE:NAME`.'
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create serviceaccount __ACCOUNT__ -n __SPACE__
      - kubectl create role sync -n __SPACE__ --verb=get,patch --resource=configmaps
      - kubectl create rolebinding sync -n __SPACE__ --role=sync --serviceaccount=__SPACE__:__ACCOUNT__
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: text
        conditions:
          - that: 'value.matches("configmaps .*get patch") && value.contains("selfsubjectaccessreviews")'
            expect: the permissions of the ServiceAccount in that namespace
            found: value.trim()
    solution:
      - kubectl auth can-i --list -n __SPACE__ --as=system:serviceaccount:__SPACE__:__ACCOUNT__ > /opt/drill/out.txt
    wrong:
      - ['kubectl auth can-i --list -n __SPACE__ --as=__ACCOUNT__ > /opt/drill/out.txt']
  - id: dr-rollout-status
    skills: [rollouts]
    title: rollout status
    par_seconds: 25
    goal: Have kubectl confirm that the rollout of the Deployment `__APP__` in namespace `__SPACE__` is complete, and save its message to `/opt/drill/out.txt`.
    tip: 'READY in `get` also counts old Pods. `rollout status` succeeds only when all Pods have the new template.'
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create deployment __APP__ -n __SPACE__ --image=nginx:1.29
      - settle
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: text
        conditions:
          - that: 'value.matches("__APP__. successfully rolled out")'
            expect: the status of the rollout
            found: value.trim()
    solution:
      - kubectl rollout status deploy __APP__ -n __SPACE__ > /opt/drill/out.txt
    wrong:
      - ['kubectl get deploy __APP__ -n __SPACE__ > /opt/drill/out.txt']
  - id: dr-exec-env
    skills: [configmaps, pods]
    title: exec -- printenv
    par_seconds: 26
    goal: Write the value that the variable `PORT` has in the running Pod of the Deployment `__APP__` in namespace `__SPACE__` to `/opt/drill/out.txt`.
    tip: '`exec deploy/NAME` picks a Pod for you. A running container keeps its variables when their ConfigMap changes.'
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create configmap settings -n __SPACE__ --from-literal=PORT=__PORT__
      - kubectl create deployment __APP__ -n __SPACE__ --image=nginx:1.29 --replicas=0
      - kubectl set env deployment __APP__ -n __SPACE__ --from=configmap/settings
      - kubectl scale deployment __APP__ -n __SPACE__ --replicas=1
      - settle
      - kubectl patch configmap settings -n __SPACE__ -p '{"data":{"PORT":"1234"}}'
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: text
        conditions:
          - that: 'value.trim() in ["__PORT__", "PORT=__PORT__"]'
            expect: the value in the container
            found: value.trim()
    solution:
      - kubectl exec deploy/__APP__ -n __SPACE__ -- printenv PORT > /opt/drill/out.txt
    wrong:
      - ['kubectl get cm settings -n __SPACE__ -o jsonpath={.data.PORT} > /opt/drill/out.txt']
  - id: dr-pods-wide
    skills: [pod-placement, inspect-resources]
    title: get -o wide
    par_seconds: 23
    goal: Write a table of the Pods in namespace `__SPACE__`, with their nodes and their labels, to `/opt/drill/out.txt`.
    tip: '`-o wide` adds the address and the node. Use it to verify any task about scheduling.'
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create deployment __APP__ -n __SPACE__ --image=nginx:1.29
      - settle
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: text
        conditions:
          - that: 'value.split("\n").exists(line, line.matches("node0[12]") && line.matches("app[=:]__APP__")) && !value.contains("kube-system")'
            expect: the node and the labels of each Pod in that namespace
            found: value.trim()
    solution:
      - kubectl get po -n __SPACE__ -o wide --show-labels > /opt/drill/out.txt
    wrong:
      - ['kubectl get po -n __SPACE__ > /opt/drill/out.txt']
  - id: dr-nslookup
    skills: [service-dns, dns-failures]
    title: exec -- nslookup
    par_seconds: 35
    goal: From the Pod `__POD__`, look up the Service `__APP__` of namespace `__SPACE__` in DNS. Save the output to `/opt/drill/out.txt`.
    tip: The full name of a Service is `NAME.NAMESPACE.svc.cluster.local`. Only Pods use the cluster's DNS server.
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create service clusterip __APP__ -n __SPACE__ --tcp=80
      - kubectl run __POD__ --image=busybox:1.37 -- sleep 1d
      - settle
    checks:
      - kind: file
        path: /opt/drill/out.txt
        as: text
        with:
          service: {resource: services, namespace: __SPACE__, name: __APP__}
        conditions:
          - that: 'value.contains("__APP__.__SPACE__") && value.contains(service.spec.clusterIP)'
            expect: the DNS name of the Service with its address
            found: value.trim()
    solution:
      - kubectl exec __POD__ -- nslookup __APP__.__SPACE__.svc.cluster.local > /opt/drill/out.txt
    wrong:
      - ['kubectl exec __POD__ -- nslookup __APP__ > /opt/drill/out.txt']
      - ['kubectl get svc __APP__ -n __SPACE__ > /opt/drill/out.txt']
