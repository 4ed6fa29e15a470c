kind: tutorial
id: troubleshooting
order: 14
title: A method for troubleshooting
summary: Follow a failure from its symptom to its cause, change one thing at a time, and verify the fix.
minutes: 15
kubernetes: current
skills: [pod-failures, service-failures, container-logs, inspect-resources]
drills: [dr-set-image, dr-set-env, dr-set-selector, dr-logs-grep]
lab: ts-service-selector
test: [incident/image-tag, incident/container-command, incident/readiness-port, incident/secret-key]
cleanup:
  - kubectl delete namespace cinema --ignore-not-found --wait=false
steps:
  - id: symptom
    title: Reproduce the problem
    live: connection
    text: >-
      Users report that the Service `tickets` in the namespace `cinema` is down. First, see the failure for yourself. Give
      the client Pod `kiosk` a few seconds to start, and send a request from it.
    given: [tutorial/cinema.yaml]
    prepare: [kubectl apply -f tutorial/cinema.yaml]
    solution: kubectl exec kiosk -n cinema -- wget -qO- http://tickets
    output: ['Connection refused']
    explanation: >-
      You now have a test that shows when the problem is fixed. The error is also evidence: it includes an IP address, so
      DNS works. The method from here is always the same: get an overview, read the evidence, change one thing, and test
      again.
  - id: overview
    title: Get an overview
    text: Go from the general to the specific. Check the nodes, and then the Pods in the namespace `cinema`.
    hints:
      - Use `kubectl get` twice.
    solution: |-
      kubectl get nodes
      kubectl get pods -n cinema
    output: ['^tickets-\S+ +0/1 +(ErrImagePull|ImagePullBackOff)']
    explanation: >-
      The nodes are `Ready`, but the `tickets` Pod is not. Its STATUS tells you where to look. For `Pending`,
      `ErrImagePull`, `ImagePullBackOff`, or `CreateContainerConfigError`, no container has run yet, so read the events.
      For `Error` or `CrashLoopBackOff`, the container started and exited, so read the logs.
    diagram: |
      Pending, ImagePullBackOff ──> kubectl describe
      Error, CrashLoopBackOff ────> kubectl logs
      Running ────────────────────> Service, endpoints
  - id: events
    title: Read the events
    text: The container never started, so it has no logs. Find the failures among the Pod's events.
    hints:
      - Describe the Pod with the label `app=tickets`.
    solution: kubectl describe pod -l app=tickets -n cinema | grep Failed
    output: ['Failed to pull image']
    explanation: >-
      The kubelet `Failed to pull image "busybox:1.366"`, because it was `not found`. Read such messages to the end: a
      missing password or an unreachable registry (the server that stores images) causes the same STATUS. Here, the tag
      is a typo for `1.36`. `kubectl events -n cinema --types=Warning` lists the warnings of a whole namespace.
  - id: image
    title: Fix the image
    text: >-
      Change the image of the container `app` to `busybox:1.36`. Fix the Deployment, not the Pod: a change to the Pod
      would be lost when the Pod is replaced.
    hints:
      - Use `kubectl set image` on the Deployment `tickets`, with `-n cinema`.
    solution: kubectl set image deployment tickets app=busybox:1.36 -n cinema
    eventually: [started]
    checks:
      - kind: object
        resource: deployments.apps
        namespace: cinema
        name: tickets
        conditions:
          - {that: 'object.spec.template.spec.containers[0].image == "busybox:1.36"', expect: image}
      - kind: object
        resource: pods
        namespace: cinema
        selector: app=tickets
        conditions:
          - that: objects.exists(p, containerStatuses(p).exists(s, s.restartCount > 0 || s.ready))
            expect: started
    explanation: >-
      The Deployment created a new Pod with the correct image. A command that succeeds is not yet a fix, because one fault
      often hides another.
  - id: verify
    title: Check the effect
    text: After every change, look again. Check the status of the Pod.
    hints:
      - List the Pods in `cinema`.
    solution: kubectl get pods -n cinema
    output: ['^tickets-\S+ +\d/1 +\w+ +[1-9]']
    explanation: >-
      The symptom has changed, which is progress. The STATUS is `Error` or `CrashLoopBackOff`, and RESTARTS is growing. The
      container starts and exits, and the kubelet restarts it after a delay (the back-off) that doubles each time.
  - id: logs
    title: Read the logs
    text: Kubernetes knows only that the container exited. Find out from the application why it did.
    hints:
      - >-
        `kubectl logs` accepts `deploy/tickets` instead of the name of a Pod.
    solution: kubectl logs deploy/tickets -n cinema
    output: ['^FATAL: ']
    explanation: >-
      The last line names the cause: the variable `SEATS` is not set. If a container has just been restarted and its log
      shows no error yet, add `--previous` to read the log of the run that failed. Its short form is `-p`.
  - id: env
    title: Fix the configuration
    text: Set the missing variable. `kubectl set env` adds a variable with `NAME=VALUE`, and removes one with `NAME-`.
    solution: kubectl set env deployment tickets SEATS=120 -n cinema
    eventually: [ready]
    checks:
      - kind: object
        resource: deployments.apps
        namespace: cinema
        name: tickets
        conditions:
          - {that: 'env(object.spec.template.spec.containers[0]).exists(e, e.name == "SEATS" && e.value != "")', expect: seats}
          - {that: 'rolloutComplete(object, 1)', expect: ready}
    explanation: >-
      The Pod is now `Running` and ready. However, users reported a problem with the Service, so the work is not done until
      your first test passes.
  - id: retest
    title: Repeat the test
    live: connection
    text: Send the request from the first step again.
    prediction:
      question: The Pod is running now. Will the request succeed?
      choices:
        - text: 'Yes, it must'
          feedback: A running Pod does not prove that the Service selects it.
        - {text: Not necessarily, output: 'Connection refused'}
    hints:
      - Press ↑ to find the `wget` command in your command history.
    solution: kubectl exec kiosk -n cinema -- wget -qO- http://tickets
    output: ['Connection refused|seats available']
    explanation: >-
      The connection is still refused. The Pod is healthy and DNS works, so the fault must be between them, in the Service.
  - id: endpoints
    title: Compare the Service with the Pod
    text: >-
      Show the labels of the Pods, and then the selector and endpoints of the Service. With `-E`, grep accepts
      alternatives separated by `|`.
    solution: |-
      kubectl get pods -n cinema --show-labels
      kubectl describe svc tickets -n cinema | grep -E 'Selector|Endpoints'
    output: ['^Selector: +app=ticket', '^Endpoints:']
    explanation: >-
      The Service has no endpoints. Its selector is `app=ticket`, but the Pod's label is `app=tickets`. If there had been
      endpoints, the next thing to compare would be the Service's target port and the port of the application. If a
      request returns HTTP 502, a proxy could not reach the Service behind it, so check every Service on the path.
  - id: selector
    title: Fix the Service and verify
    live: connection
    text: Correct the selector, and repeat the test.
    solution: |-
      kubectl set selector svc tickets app=tickets -n cinema
      kubectl exec kiosk -n cinema -- wget -qO- http://tickets
    output: ['seats available']
    explanation: >-
      The application responds. There were three faults, and you found each in a different place: the events, the logs,
      and the endpoints. At no point did you have to guess. To change other fields of a Service, such as `targetPort`,
      use `kubectl edit svc NAME`.
  - id: challenge
    title: 'Your turn: fix an application'
    text: >-
      The Service `posters` in the namespace `cinema` should serve the default page of nginx on port 80, but it does not.
      Find and fix the two faults. If you are stuck, run `cka-lab why`, which traces a symptom to its cause. The exam
      has no such tool.
    given: [tutorial/posters.yaml]
    prepare: [kubectl apply -f tutorial/posters.yaml]
    challenge: true
    solution: |-
      kubectl set image deployment posters web=nginx:1.27 -n cinema
      kubectl patch svc posters -n cinema -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
    also:
      recreate: |-
        kubectl -n cinema delete deployment,service posters
        kubectl -n cinema create deployment posters --image=nginx
        kubectl -n cinema expose deployment posters --port=80
    wrong:
      image-only: |-
        kubectl set image deployment posters web=nginx:1.27 -n cinema
      port-only: |-
        kubectl patch svc posters -n cinema -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
    checks:
      - kind: object
        resource: pods
        namespace: cinema
        with:
          service: {resource: services, namespace: cinema, name: posters}
        conditions:
          - that: >-
              objects.exists(p, p.spec.containers.exists(c, c.image.matches("(^|/)nginx(:|$)")) && hasCondition(p,
              "Ready"))
            expect: nginx
          - that: >-
              objects.exists(p, p.spec.containers.exists(c, c.image.matches("(^|/)nginx(:|$)") &&
              service.spec.ports.exists(s, s.port == 80 && (string(s.targetPort) == "80" || containerPorts(c).exists(n,
              n.containerPort == 80 && n.?name.orValue("") == string(s.targetPort))))) && service.spec.selector.all(k,
              k in p.metadata.labels && p.metadata.labels[k] == service.spec.selector[k]))
            expect: reachable
    explanation: >-
      Confirm it with `kubectl exec kiosk -n cinema -- wget -qO- http://posters`. The method also works for nodes and
      the control plane: reproduce the problem, get an overview, read the evidence, change one thing, and test again.
      The official page is "Debug Pods" on kubernetes.io.
expectations:
  image: Deployment tickets with the image busybox:1.36
  started: a new Pod (this takes a few seconds)
  seats: the variable SEATS in Deployment tickets
  ready: a ready Pod (this takes a few seconds)
  nginx: a ready nginx Pod in the namespace cinema
  reachable: Service posters reaches nginx on port 80
