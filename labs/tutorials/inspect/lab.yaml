kind: tutorial
id: inspect
order: 2
title: Inspect a cluster
summary: Find objects with kubectl get, examine them with describe and logs, and choose the output format.
minutes: 10
kubernetes: current
skills: [inspect-resources, container-logs, output-formats]
drills: [dr-label-selector, dr-logs-grep, dr-jsonpath-pod-ip, dr-custom-columns, dr-sort-by-age]
lab: ts-error-lines-to-file
cleanup:
  - kubectl delete namespace bookshop accounting --ignore-not-found --wait=false
steps:
  - id: nodes
    title: List the nodes
    text: >-
      kubectl is the command-line client for Kubernetes. Most commands have the form `kubectl VERB TYPE [NAME]`. The verb
      `get` lists objects. Start with the nodes, the computers that make up the cluster.
    given: [tutorial/bookshop.yaml]
    # Server-side apply adds no annotation, which would clutter the YAML in a later step.
    prepare: [kubectl apply --server-side -f tutorial/bookshop.yaml]
    solution: kubectl get nodes
    output: ['^NAME +STATUS +ROLES', '^node01 ']
    explanation: >-
      Each row is one node. The STATUS `Ready` means that the node can run Pods. The node with the role `control-plane`
      runs the components that manage the cluster. The other two are worker nodes, which run your applications.
  - id: namespaces
    title: List the namespaces
    text: >-
      A namespace is a named group of objects, such as those of one team or application. List the namespaces. The same
      verb works for every type of object.
    solution: kubectl get namespaces
    output: ['^NAME +STATUS +AGE', '^bookshop ']
    explanation: >-
      `kube-system` holds the components of Kubernetes itself, and `default` is used when you do not name a namespace.
      This tutorial added `bookshop`. Many types have a short name, and `k` is an alias for kubectl, so `k get ns` does
      the same.
  - id: pods
    title: List the Pods in a namespace
    text: >-
      A Pod is one or more containers that run together on a node. `kubectl get pods` looks only in the namespace
      `default`. Select another namespace with `-n`.
    solution: kubectl get pods -n bookshop
    output: ['^cache +\d/1 ', '^web +\d/1 ', '^worker +\d/1 ']
    explanation: >-
      READY counts the Pod's containers: `1/1` means that one of one is ready. STATUS is `ContainerCreating` for the
      first seconds, and then `Running`. RESTARTS counts how often a container was restarted. If an object seems to be
      missing, check the namespace first.
  - id: all
    title: Search all namespaces
    text: >-
      If you do not know where an object is, use `-A` (all namespaces). The list is long, so filter it with `grep` to find
      the cluster's DNS server, CoreDNS.
    solution: kubectl get pods -A | grep coredns
    output: ['^kube-system +coredns-']
    explanation: >-
      With `-A`, the first column is the namespace. The two CoreDNS Pods are in `kube-system`. `-A` is for searching: to
      work with one of these Pods by name, you still need `-n kube-system`.
  - id: labels
    title: Select by label
    text: >-
      Labels are key-value pairs that you attach to objects. `-l` selects the objects that have a label, and
      `--show-labels` prints their labels.
    solution: kubectl get pods -n bookshop -l tier=backend --show-labels
    output: ['^cache .*tier=backend\n(?!web )worker .*tier=backend']
    explanation: >-
      Only `cache` and `worker` are listed, because `web` has the label `tier=frontend`. Kubernetes uses labels in the same
      way. For example, a Service uses a label selector to find the Pods that receive its traffic.
  - id: describe
    title: Describe a Pod
    text: >-
      `get` prints one line per object. `describe` prints the details of an object, followed by its recent events.
      Describe the Pod `web`.
    solution: kubectl describe pod web -n bookshop
    output: ['^Name: +web$', '^Events:']
    explanation: >-
      Read the Events at the end first. The scheduler assigned the Pod to a node, and the kubelet on that node pulled the
      image and started the container. When a Pod does not start, the reason is usually here. Press Shift-↑ to scroll up
      to the Pod's node, labels, image, and state.
  - id: logs
    title: Read the logs
    text: >-
      Events show what Kubernetes did with a Pod. Logs show what the application printed. `logs` takes the name of a Pod,
      without a type.
    solution: kubectl logs worker -n bookshop
    output: ['^ERROR order 1002']
    explanation: >-
      These lines are the container's standard output and standard error. Order 1002 failed, although the Pod is
      `Running`: Kubernetes does not interpret logs. Use `--tail=10` for the last ten lines, `-f` to follow new lines, and
      `-c NAME` to choose one of several containers.
  - id: wide
    title: Show more columns
    text: The flag `-o` selects the output format. `-o wide` adds columns to the table.
    solution: kubectl get pods -n bookshop -o wide
    output: ['^NAME .* IP +NODE', '^web ']
    explanation: >-
      The column IP has the Pod's own IP address, and NODE shows where the Pod runs. In a narrow window, each row wraps
      onto a second line.
  - id: yaml
    title: See the whole object
    text: >-
      Tables are summaries. `-o yaml` prints the object exactly as the API server returns it. It is long, so show only the
      first lines with `head`.
    solution: kubectl get pod web -n bookshop -o yaml | head -11
    output: ['^kind: Pod$', '^  name: web$']
    explanation: >-
      `apiVersion` and `kind` identify the type, and `metadata` has the name, namespace, and labels. Two more sections
      follow: `spec` is the desired state, which you write, and `status` is the current state, which Kubernetes reports.
      Run the command without `| head -11` to see them.
  - id: jsonpath
    title: Extract one field
    text: >-
      `-o jsonpath` prints only the field that you name. Write the path through the YAML with dots. The Pod's IP address
      is the field `podIP` in the section `status`.
    solution: kubectl get pod web -n bookshop -o jsonpath='{.status.podIP}{"\n"}'
    output: ['^\d+\.\d+\.\d+\.\d+$']
    explanation: >-
      The output is just the address, and `{"\n"}` ends the line. Exam tasks often require you to save a value or a log to
      a file. To do that, add `> FILE` to the command, and check the result with `cat FILE`.
  - id: challenge
    title: 'Your turn: find a Pod and save its log'
    text: >-
      A Pod with the label `app=ledger` is running somewhere in the cluster. Find it, and save its log to the file
      `ledger.log` in your home directory.
    given: [tutorial/ledger.yaml]
    prepare:
      - kubectl apply -f tutorial/ledger.yaml
      - ssh base rm -f /home/candidate/ledger.log
    hints:
      - Combine `-A` and `-l` to find the Pod's name and namespace. Then redirect the output of `kubectl logs` with `>`.
    solution: |-
      kubectl get pods -A -l app=ledger
      kubectl logs nightly-report -n accounting > ledger.log
    also:
      selector: |-
        kubectl get pods -A --show-labels
        kubectl -n accounting logs -l app=ledger | tee ~/ledger.log
    checks:
      - kind: file
        path: ledger.log
        as: text
        conditions:
          - {that: 'value.contains("42 invoices checked") && value.contains("ledger balanced")', expect: log}
    explanation: >-
      You found an object, inspected it, and saved the result. Almost every task starts in the same way: `get` to see what
      exists, `describe` for the details and events, and `logs` for the application's own output.
expectations:
  log: the Pod's log in `~/ledger.log`
