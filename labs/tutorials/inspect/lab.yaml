kind: tutorial
id: inspect
order: 2
title: Inspect a cluster
summary: Find objects with kubectl get, examine them with describe and logs, and choose the output format.
minutes: 15
kubernetes: current
skills: [inspect-resources, container-logs, output-formats]
terms: [Event, JSONPath, Log, Namespace, Selector, YAML, CoreDNS]
drills: [dr-label-selector, dr-logs-grep, dr-jsonpath-pod-ip, dr-custom-columns, dr-sort-by-age]
lab: ts-error-lines-to-file
test: [gen-queries/table]
testChoices: [ascending, pods, '.spec.containers[0].image', .spec.restartPolicy, services, '.spec.ports[0].port',
  '.spec.ports[0].targetPort']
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
    hints:
      - The type is `namespaces`.
    solution: kubectl get namespaces
    output: ['^NAME +STATUS +AGE', '^bookshop ']
    explanation: >-
      `kube-system` holds the components of Kubernetes itself, and `default` is used when you do not name a namespace.
      This tutorial added `bookshop`. Many types have a short name, and `k` is an alias for kubectl, so `k get ns` does
      the same.
    diagram: |
      cluster ─┬─ nodes
               └─ namespaces ─┬─ kube-system ── Pods
                              └─ bookshop ───── Pods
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
      If you do not know where an object is, use `-A` (all namespaces). The list is long, so filter it with `| grep
      WORD`, which keeps the lines that contain a word. Find the cluster's DNS server, CoreDNS.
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
  - id: exclude
    title: Exclude a label
    text: >-
      In a selector, `!=` means "is not". Put such a selector in single quotes. List the Pods in `bookshop` whose `tier`
      is not `backend`.
    hints:
      - Use `-n bookshop` and `-l 'KEY!=VALUE'`.
    solution: kubectl get pods -n bookshop -l 'tier!=backend'
    wrong: {unfiltered: kubectl get pods -n bookshop}
    output: ['^NAME .*\nweb .*\n(?!worker)']
    explanation: >-
      Only `web` is listed. A comma combines conditions, all of which must match: `-l 'app=shop,tier!=backend'`.
      Selectors also work with `kubectl delete`, where `--now` gives Pods only one second to shut down.
  - id: describe
    title: Describe a Pod
    text: >-
      `get` prints one line per object. `describe` prints the details of an object, followed by its recent events.
      Describe the Pod `web`.
    solution: kubectl describe pod web -n bookshop
    output: ['^Name: +web$', '^Events:']
    scrollUp: true
    explanation: >-
      Read the Events at the end first. The scheduler assigned the Pod to a node, and the kubelet on that node pulled
      (downloaded) the image and started the container. When a Pod does not start, the reason is usually here. The lines
      above them have the Pod's node, labels, image, and state.
  - id: logs
    title: Read the logs
    text: >-
      Events show what Kubernetes did with a Pod. Logs show what the application printed. `logs` takes the name of a Pod,
      without a type. `-c` chooses a container, because a Pod can have several.
    solution: kubectl logs worker -n bookshop -c worker
    output: ['^ERROR order 1002']
    explanation: >-
      These lines are the container's standard output and standard error. Order 1002 failed, although the Pod is
      `Running`: Kubernetes does not interpret logs. Use `--tail=10` for the last ten lines, and `-f` to follow new lines.
      The default container is usually the first. `describe` lists their names.
  - id: errors
    title: Filter the logs
    text: Print only the lines of the same log that contain `ERROR`.
    hints:
      - Add `| grep WORD` to the previous command.
    solution: kubectl logs worker -n bookshop | grep ERROR
    wrong: {unfiltered: kubectl logs worker -n bookshop}
    output: ['(?<!shipped\n)^ERROR order 1002.*\n(?!INFO)']
    explanation: >-
      The pipe, `|`, passes the output of one command to the next. `grep -i` ignores case, and `grep -v` keeps the lines
      that do not match.
  - id: wide
    title: Show more columns
    text: >-
      The flag `-o` selects the output format, and `-o wide` adds columns to the table. Find out on which nodes the Pods
      in `bookshop` run.
    hints:
      - Combine `-n` and `-o wide`.
    solution: kubectl get pods -n bookshop -o wide
    output: ['^NAME(SPACE)? .* IP +NODE', '^(bookshop +)?web ']
    explanation: >-
      The column IP has the Pod's own IP address, and NODE shows where the Pod runs. In a narrow window, each row wraps
      onto a second line.
  - id: yaml
    title: See the whole object
    text: >-
      Tables are summaries. `-o yaml` prints the fields of the object in YAML, a text format
      with `field: value` lines. It is long, so show only the first lines with `head`.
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
      The output is just the address, and `{"\n"}` ends the line. A task can require you to save a value or a log to
      a file. To do that, add `> FILE` to the command, and check the result with `cat FILE`.
  - id: field
    title: Extract another field
    text: Print only the name of the node on which the Pod `web` runs. It is the field `nodeName` in the section `spec`.
    hints:
      - Change the path in the previous command to `.spec.nodeName`.
    solution: kubectl get pod web -n bookshop -o jsonpath='{.spec.nodeName}{"\n"}'
    wrong: {table: kubectl get pod web -n bookshop -o wide}
    output: ['^node0\d$']
    explanation: >-
      To find a path, read the output of `-o yaml` first. In a list, `[0]` selects the first item and `[*]` selects all
      items. For example, `{.spec.containers[*].name}` prints the names of all containers of a Pod.
  - id: columns
    title: Choose the columns
    text: >-
      `-o custom-columns` builds a table from pairs of the form `HEADER:PATH`.
    solution: kubectl get pods -n bookshop -o custom-columns=POD:.metadata.name,IP:.status.podIP
    output: ['^POD +IP', '^web +\d+\.']
    explanation: >-
      The paths are the same as for jsonpath, without the braces. `--no-headers` omits the first row. If you need only
      the names, use `-o name`.
  - id: sorted
    title: Sort the list
    text: >-
      `--sort-by=PATH` sorts a list by a field. List the Pods in `bookshop`, sorted by the value of their label
      `tier`, which is in `metadata` under `labels`. Show the labels too.
    hints:
      - Use `--sort-by=.metadata.labels.tier` and `--show-labels`.
    solution: kubectl get pods -n bookshop --sort-by=.metadata.labels.tier --show-labels
    wrong: {unsorted: kubectl get pods -n bookshop --show-labels}
    output: ['backend.*\n.*backend.*\nweb .*frontend']
    explanation: >-
      The order is always ascending, so `web`, the frontend, is now last. To list objects from the oldest to the newest,
      use `--sort-by=.metadata.creationTimestamp`.
  - id: challenge
    title: 'Your turn: find a Pod and save its log'
    text: >-
      A Pod with the label `app=ledger` is running somewhere in the cluster. Find it, and save its log to the file
      `ledger.log` in your home directory.
    given: [tutorial/ledger.yaml]
    prepare:
      - kubectl apply -f tutorial/ledger.yaml
      - ssh base rm -f /home/candidate/ledger.log
    challenge: true
    solution: |-
      kubectl get pods -A -l app=ledger
      kubectl logs nightly-report -n accounting > ledger.log
    also:
      selector: |-
        kubectl get pods -A --show-labels
        kubectl -n accounting logs -l app=ledger | tee ~/ledger.log
    wrong:
      other-pod: |-
        kubectl logs worker -n bookshop > ledger.log
      no-namespace: |-
        kubectl logs nightly-report > ledger.log
    checks:
      - kind: file
        path: ledger.log
        as: text
        conditions:
          - {that: 'value.contains("42 invoices checked") && value.contains("ledger balanced")', expect: log}
    explanation: >-
      You found an object, inspected it, and saved the result. Almost every task starts in the same way: `get` to see
      what exists, `describe` for the details and events, and `logs` for the application's own output. The official page
      is "kubectl Quick Reference" on kubernetes.io.
expectations:
  log: the Pod's log in `~/ledger.log`
