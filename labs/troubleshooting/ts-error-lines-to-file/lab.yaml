# yaml-language-server: $schema=../../lab.schema.json
id: ts-error-lines-to-file
title: Extract error lines from a container log
domain: troubleshooting
competency: Manage and evaluate container output streams
skills: [container-logs]
docs:
  - {title: Logging Architecture, url: https://kubernetes.io/docs/concepts/cluster-administration/logging/}
  - {title: kubectl Quick Reference, url: https://kubernetes.io/docs/reference/kubectl/quick-reference/}
difficulty: 1
minutes: 4
kubernetes: current
anywhere: true
namespace: __NS__
values:
  ns: [depot, turnpike, boathouse]
  pod: [gatekeeper, tollbooth, wicket]
  checker: [verifier, examiner, reader]
  code: [E-417, E-230, E-655]
task: |
  **Context**

  The Pod `__POD__` in namespace `__NS__` has three containers. The log of the container `__CHECKER__` has more than
  1,000 lines.

  **Task**

  Write all log lines of the container `__CHECKER__` that contain the error code `__CODE__` to `~/failures.log`. Keep
  the lines unchanged and in their original order. The file must contain no other lines.
passages:
  1: logs#overview
hints:
  - '`kubectl logs` shows one container of a Pod by default. `kubectl logs --help` shows how to select it.'
  - Filter the output with `grep` and redirect it to the file.
  - '`kubectl logs -n __NS__ __POD__ -c __CHECKER__ | grep __CODE__` prints the lines.'
prepare:
  - kubectl apply -f pod.yaml
  - sleep 60
checks:
  - id: only
    kind: file
    title: failures.log contains only matching lines of the container
    why: Lines from another container attribute errors to the wrong process and mislead the investigation.
    weight: 40
    items: [1]
    path: failures.log
    as: lines
    conditions:
      - that: value.all(l, l.matches("^seq=[0-9]+ __CHECKER__ __CODE__ card refused at gate [0-9]$"))
        expect: only unmodified lines of container __CHECKER__ that contain __CODE__
        found: '"the line \"" + value.filter(l, !l.matches("^seq=[0-9]+ __CHECKER__ __CODE__ card refused at gate [0-9]$"))[0] + "\""'
      - that: size(value) <= 26
        expect: each matching line only once
        found: 'string(size(value)) + (size(value) == 1 ? " line" : " lines")'
  - id: all
    kind: file
    title: failures.log contains all matching lines in order
    why: A missing line may be the one that explains the failure, and the order shows which error came first.
    weight: 60
    items: [1]
    path: failures.log
    as: lines
    conditions:
      - that: value.all(l, l.contains("__CODE__"))
        expect: no lines without __CODE__
        found: '"lines without the code: " + string(size(value.filter(l, !l.contains("__CODE__"))))'
      - that: >-
          value.filter(l, l.contains("__CHECKER__ __CODE__")).map(l, int(l.split(" ")[0].replace("seq=", ""))) == [19, 66, 113, 160, 207, 254, 301, 348,
          395, 442, 489, 536, 583, 630, 677, 724, 771, 818, 865, 912, 959, 1006, 1053, 1100, 1147, 1194]
        expect: all matching lines of the container, oldest first
        main: true
        found: 'size(value.filter(l, l.contains("__CHECKER__ __CODE__"))) == 26 ? "the lines are modified or in a different order" : "matching lines: " + string(size(value.filter(l, l.contains("__CHECKER__ __CODE__"))))'
exemptions:
  - {proof: findings, scripts: [tail.sh], reason: The missing lines are the answer.}
explanation: |
  With a label selector instead of a Pod name, `kubectl logs` shows only the last 10 lines of each container unless
  you add `--tail=-1`. `--tail` and `--since` also omit lines, and `--timestamps` changes them.
