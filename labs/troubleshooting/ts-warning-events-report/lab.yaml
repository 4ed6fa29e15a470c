# yaml-language-server: $schema=../../lab.schema.json
id: ts-warning-events-report
title: Report Warning events in chronological order
domain: troubleshooting
competency: Manage and evaluate container output streams
skills: [output-formats, inspect-resources]
pages: [usage, output]
docs:
  - {title: kubectl Quick Reference, url: https://kubernetes.io/docs/reference/kubectl/quick-reference/}
  - {title: Field Selectors, url: https://kubernetes.io/docs/concepts/overview/working-with-objects/field-selectors/}
difficulty: 2
minutes: 6
kubernetes: current
namespace: __NS__
values:
  ns: [harbor-ops, quay-ops, dock-ops]
  first: [winch, ropes, tackle]
  second: [crane, barrow, davit]
  third: [beacon, anchor, buoy]
  fourth: [gangway, bollard, fender]
task: |
  **Context**

  Test workloads in namespace `__NS__` failed and were deleted. Only their events remain, and events expire after one
  hour.

  **Task**

  1. Write all events of type `Warning` in this namespace to `~/warnings.txt`, sorted by creation time with the oldest
     first. Use one line per event, with the kind and name of the involved object and the event's reason, for example
     `Pod lighthouse-1 FailedMount`.
  2. Count the distinct objects that have `Warning` events. Write only the number to `~/warn-count.txt`.
passages:
  1: usage#events
  2: usage#events
hints:
  - items: [1]
    text: Events are ordinary API objects. `kubectl get events` supports `--field-selector` and `--sort-by`.
  - items: [1]
    text: 'Select the output fields with `-o custom-columns=`. `kubectl get events -o yaml` shows their names: `involvedObject`, `reason` and `metadata.creationTimestamp`.'
  - items: [2]
    text: One object can have several events. Keep only the kind and name, and count the lines that remain after `sort -u`.
prepare:
  - kubectl apply -f base.yaml
  - sleep 7
  - kubectl apply -f fourth.yaml
  - sleep 9
  - kubectl apply -f second.yaml
  - sleep 50
  - kubectl apply -f first.yaml
  - sleep 8
  - kubectl apply -f third.yaml
  - sleep 40
  - kubectl delete -f fourth.yaml -f second.yaml -f first.yaml -f third.yaml --wait=false
  - sleep 50
checks:
  - id: warnings
    kind: file
    title: warnings.txt contains exactly the Warning events
    why: Events expire after an hour, so the report is the only lasting record of what failed.
    weight: 30
    items: [1]
    skills: [output-formats, inspect-resources]
    path: warnings.txt
    as: lines
    with:
      events: {resource: events, namespace: __NS__, when: start}
      all: {resource: events, namespace: __NS__, when: ever}
    conditions:
      - that: size(events) > 0
        expect: events in namespace __NS__
        found: '"the events have expired; reset the lab to recreate them"'
      # Events that the user's own test Pods caused are optional.
      - that: >-
          [events.filter(e, e.type == "Warning").map(e, e.involvedObject.kind + " " + e.involvedObject.name + " " + e.reason)].all(required,
          required.all(w, size(value.filter(l, l == w)) >= size(required.filter(l, l == w)))) &&
          [all.filter(e, e.type == "Warning").map(e, e.involvedObject.kind + " " + e.involvedObject.name + " " + e.reason)].all(possible,
          value.all(w, w.matches("^[A-Z-]+ [A-Z-]+ [A-Z-]+$") || size(value.filter(l, l == w)) <= size(possible.filter(l, l == w))))
        expect: one line with the kind, name and reason for each Warning event
        main: true
        found: '[events.filter(e, e.type == "Warning").map(e, e.involvedObject.kind + " " + e.involvedObject.name + " " + e.reason)].map(warnings, "lines that match a Warning event: " + string(size(value.filter(l, l in warnings))) + " of " + string(size(value)) + "; Warning events: " + string(size(warnings)))'
  - id: order
    kind: file
    title: The events are sorted by creation time
    why: An early failure often causes the later ones, so the order helps to tell cause from effect.
    weight: 30
    items: [1]
    skills: [output-formats]
    path: warnings.txt
    as: lines
    with:
      events: {resource: events, namespace: __NS__, when: ever}
    conditions:
      - that: size(events) > 0
        expect: events in namespace __NS__
        found: '"the events have expired; reset the lab to recreate them"'
      - that: size(value.filter(l, !l.matches("^[A-Z-]+ [A-Z-]+ [A-Z-]+$")).distinct()) > 3
        expect: a line for each Warning event
        found: '"distinct lines: " + string(size(value.distinct()))'
      # Events can share an object and a reason, so a line has no single creation time. The pattern has a group for each
      # creation time, oldest first, which matches the lines of its Events in any order.
      - that: >-
          [events.filter(e, e.type == "Warning")].all(warnings,
          value.filter(l, !l.matches("^[A-Z-]+ [A-Z-]+ [A-Z-]+$")).map(l, l + ";").join("").matches("^" +
          warnings.map(e, e.metadata.creationTimestamp).distinct().sort()
          .map(t, warnings.filter(e, e.metadata.creationTimestamp == t).map(e, e.involvedObject.kind + " " + e.involvedObject.name + " " + e.reason + ";"))
          .map(lines, "(?:" + lines.distinct().join("|") + "){0," + string(size(lines)) + "}").join("") + "$"))
        expect: the Warning events sorted by creation time, oldest first
        main: true
        found: 'value.filter(l, !l.matches("^[A-Z-]+ [A-Z-]+ [A-Z-]+$")).all(l, size(events.filter(e, e.type == "Warning" && e.involvedObject.kind + " " + e.involvedObject.name + " " + e.reason == l)) >= size(value.filter(m, m == l))) ? "a newer event is listed before an older one" : "lines that match no Warning event"'
  - id: count
    kind: file
    title: warn-count.txt contains the number of objects
    why: One object can have several events, so counting events overstates how many objects failed.
    weight: 40
    items: [2]
    skills: [inspect-resources]
    path: warn-count.txt
    as: word
    with:
      events: {resource: events, namespace: __NS__, when: start}
      all: {resource: events, namespace: __NS__, when: ever}
    conditions:
      - that: size(events) > 0
        expect: events in namespace __NS__
        found: '"the events have expired; reset the lab to recreate them"'
      - that: >-
          int(value) >= size(events.filter(e, e.type == "Warning").map(e, e.involvedObject.kind + "/" + e.involvedObject.name).distinct()) &&
          int(value) <= size(all.filter(e, e.type == "Warning").map(e, e.involvedObject.kind + "/" + e.involvedObject.name).distinct())
        expect: the number of distinct objects with Warning events
        main: true
        found: value
exemptions:
  - {proof: findings, scripts: [last-seen.sh, unsorted.sh], reason: Only the order differs and it is the answer.}
  - {proof: images, reason: Two other solutions cause Warning events with an image that does not exist.}
explanation: |
  By default, `kubectl get events` lists events by name, which starts with the name of the involved object. Neither
  `--sort-by=.lastTimestamp` nor `kubectl events` gives the creation order, because both use the time when an event
  last repeated.
