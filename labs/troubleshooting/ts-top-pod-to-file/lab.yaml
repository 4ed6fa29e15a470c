# yaml-language-server: $schema=../../lab.schema.json
id: ts-top-pod-to-file
title: Find the Pod with the highest CPU usage
domain: troubleshooting
competency: Monitor cluster and application resource usage
skills: [resource-usage]
docs:
  - {title: kubectl Quick Reference, url: https://kubernetes.io/docs/reference/kubectl/quick-reference/}
  - {title: Resource metrics pipeline, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/resource-metrics-pipeline/}
difficulty: 1
minutes: 3
kubernetes: current
values:
  ns: [foundry, smithy, ironworks]
  yard: [coolyard, slagyard, loadyard]
  line: [casting, rolling, forging]
  set: [ladle, anvil, bellows]
  hot: [1, 2, 0]
task: |
  **Context**

  Pods with the label `line=__LINE__` run in several namespaces. One of them uses much more CPU than the others.

  **Task**

  Find the Pod with the label `line=__LINE__` that currently uses the most CPU. Write only its name to
  `~/hot-pod.txt`.
passages:
  1: usage#overview
hints:
  - Which command shows the resource usage of Pods, and how do you include all namespaces?
  - See the flags `-A`, `-l` and `--sort-by` in `kubectl top pods --help`.
  - '`kubectl top pods -A -l line=__LINE__ --sort-by=cpu` lists the Pod first.'
prepare:
  - kubectl apply -f lines.yaml
  - settle
  - sleep 60
checks:
  - id: name
    kind: file
    title: hot-pod.txt contains the name of the Pod
    why: Acting on the wrong Pod disrupts a healthy workload and leaves the cause of the CPU load in place.
    weight: 100
    items: [1]
    path: hot-pod.txt
    as: names
    conditions:
      - that: value == ["__SET__-__HOT__"]
        expect: only the name of the Pod with the label line=__LINE__ that uses the most CPU
        found: 'size(value) <= 3 ? value.join(", ") : string(size(value)) + " words"'
explanation: |
  `kubectl top` reads the current usage from the Metrics API, which metrics-server provides. Without `-l`, the first
  Pod would be one that uses more CPU but has a different label. Without `-A`, the busiest Pod with the label can be
  missing.
