# yaml-language-server: $schema=../../lab.schema.json
id: ts-crictl-forensics
title: Inspect a container with crictl
domain: troubleshooting
competency: Manage and evaluate container output streams
skills: [crictl, container-logs]
pages: [crictl]
docs:
  - {title: Debugging Kubernetes nodes with crictl, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/crictl/}
  - {title: Logging Architecture, url: https://kubernetes.io/docs/concepts/cluster-administration/logging/}
difficulty: 2
minutes: 6
kubernetes: current
hosts: [node01, node02]
values:
  node: [node02, node01]
  level: [412, 388]
task: |
  **Context**

  An audit requires details of the Pod that has the label `probe=tide`. The Pod has one container and can be in any
  namespace.

  **Task**

  Find the node that runs this Pod, and create these files on that node:

  1. Write the container ID and its runtime type, as reported by `crictl inspect`, to `/opt/report/container.txt`. Use
     one line, with a space between the two values.
  2. Write the container's complete log, both stdout and stderr, to `/opt/report/container.log`.
passages:
  1: crictl#overview
  2: crictl#overview
hints:
  - items: [1, 2]
    text: '`kubectl get pods -A -l probe=tide -o wide` shows the node.'
  - items: [1]
    text: On that node, `sudo crictl ps` lists the containers. Look for `runtimeType` in the output of `sudo crictl inspect ID`.
  - items: [2]
    text: '`crictl logs` keeps the container''s stdout and stderr separate. Redirect both with `> FILE 2>&1`.'
prepare:
  - ssh node01 'mkdir -m 777 /opt/report'
  - ssh node02 'mkdir -m 777 /opt/report'
  - kubectl create -f gauge.yaml
  - sleep 60
checks:
  - id: container
    kind: file
    title: container.txt contains the container ID and runtime type
    why: A Pod's sandbox has a separate ID, and container names are not unique on a node, so only the container ID is unambiguous.
    weight: 50
    items: [1]
    skills: [crictl]
    host: __NODE__
    path: /opt/report/container.txt
    as: lines
    with:
      gauge: {resource: pods, namespace: harbour, name: gauge}
    conditions:
      - that: 'size(value) == 1 && value[0].matches("^[0-9a-f]{12,64} \\S+$") && gauge.status.containerStatuses[0].containerID.startsWith("containerd://" + value[0].split(" ")[0])'
        expect: one line with the container's ID, a space and the runtime type
        found: 'size(value) == 1 ? value[0] : string(size(value)) + " lines"'
      - that: 'size(value) == 1 && value[0].endsWith(" io.containerd.runc.v2")'
        expect: the runtime type from crictl inspect at the end of the line
        found: 'size(value) == 1 ? value[0] : string(size(value)) + " lines"'
  - id: log
    kind: file
    title: container.log contains the complete log
    why: Errors are usually written to stderr, which a plain > redirection does not capture.
    weight: 50
    items: [2]
    skills: [crictl, container-logs]
    host: __NODE__
    path: /opt/report/container.log
    as: lines
    conditions:
      - that: '["gauge 7 ready", "level __LEVEL__ cm", "level 407 cm"].all(l, value.exists(v, v.endsWith(l)))'
        expect: all 3 lines that the container wrote to stdout
        found: string(size(["gauge 7 ready", "level __LEVEL__ cm", "level 407 cm"].filter(l, value.exists(v, v.endsWith(l))))) + " of the 3 lines"
      - that: '["no echo, measuring again", "battery below 20 %"].all(l, value.exists(v, v.endsWith(l)))'
        expect: both lines that the container wrote to stderr
        main: true
        found: string(size(["no echo, measuring again", "battery below 20 %"].filter(l, value.exists(v, v.endsWith(l))))) + " of the 2 lines"
exemptions:
  - {proof: findings, scripts: [one-stream.sh], reason: The missing lines are the answer.}
explanation: |
  Each Pod has a sandbox with its own ID (`crictl pods`), and each container in the sandbox has another ID
  (`crictl ps`). Unlike `kubectl logs`, `crictl logs` writes each line to the stream that it came from, so `>` without
  `2>&1` loses the stderr lines.
