# yaml-language-server: $schema=../../lab.schema.json
id: ts-node-disk-pressure
title: Pods are evicted from a node
domain: troubleshooting
competency: Monitor cluster and application resource usage
skills: [node-health, resource-usage]
pages: [nodes]
docs:
  - {title: Troubleshooting Clusters, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/}
  - {title: Node Status, url: https://kubernetes.io/docs/reference/node/node-status/}
difficulty: 2
minutes: 7
kubernetes: current
host: node01
values:
  file: [nightly.trace, replay.dump, import.debug]
task: |
  **Context**

  The Deployment `press` in namespace `batch` must run on `node01`. Since last night, its Pods have been evicted, and
  their replacements stay `Pending`.

  **Task**

  1. Investigate why `node01` evicts Pods, and fix the cause.
  2. Ensure that all 3 replicas of `press` are available on `node01`.
  3. Delete the evicted Pods in namespace `batch`.

  Do not change the kubelet's eviction thresholds. Do not modify or delete `/var/log/batch/summary.log` on `node01`.
passages:
  1: nodes#free-disk-space
  3: nodes#free-disk-space
symptoms:
  - {passage: nodes#overview, tutorial: node}
  - {items: [3], passage: kubectl#update-and-delete-objects}
hints:
  - items: [1]
    text: '`kubectl describe node node01` shows the node''s conditions, taints and events.'
  - items: [1]
    text: On the node, `df -h /` shows the disk usage, and `sudo du -ah /var/log | sort -h | tail` shows the largest files.
  - items: [1, 3]
    text: Delete the large file in `/var/log/batch`. The condition clears after five minutes, or immediately if you restart the kubelet. Then run `kubectl delete pods -n batch --field-selector status.phase!=Running`.
prepare:
  - kubectl create -f batch.yaml
  - settle
  - ssh node01 'mkdir -p /var/log/batch; echo "1204 pages, 3 errors" > /var/log/batch/summary.log; fallocate -l 14G /var/log/batch/__FILE__'
  - sleep 60
checks:
  - id: relieved
    kind: converge
    title: node01 is healthy and schedulable
    why: A node under resource pressure evicts its Pods and is tainted so that no ordinary Pods are scheduled on it.
    weight: 15
    items: [1]
    skills: [node-health]
    resource: nodes
    name: node01
    within: 400
    hold: 30
    conditions:
      - that: object.status.conditions.exists(c, c.type == "DiskPressure" && c.status == "False")
        expect: node condition DiskPressure=False
        found: object.status.conditions.filter(c, c.type == "DiskPressure").map(c, "DiskPressure=" + c.status)
      - that: '!taints(object).exists(t, t.effect == "NoSchedule")'
        expect: no NoSchedule taint on node01
        found: taints(object).map(t, "taint " + t.key + ":" + t.effect)
  - id: cause
    kind: host
    title: The cause of the evictions is fixed
    why: Lowering the eviction thresholds frees no space and lets the disk fill up until the node fails.
    weight: 30
    items: [1]
    skills: [node-health, resource-usage]
    host: node01
    run:
      used: df / | awk 'NR == 2 {print $5 + 0}'
    conditions:
      - that: int(used.stdout.trim()) <= 85
        expect: at most 85% of the root filesystem in use
        found: used.stdout.trim() + "% in use"
  - id: thresholds
    kind: host
    title: The eviction thresholds are unchanged
    why: Lower thresholds stop the evictions, but let the disk fill up completely.
    weight: 5
    kept: true
    host: node01
    conditions:
      - that: host.kubelet.?evictionHard.orValue(null) == null
        expect: the kubelet's default eviction thresholds
        main: true
        found: '"custom hard eviction thresholds are configured"'
      - that: host.kubelet.?evictionSoft.orValue(null) == null
        expect: no soft eviction thresholds
        main: true
        found: '"soft eviction thresholds are configured"'
  - id: press
    kind: converge
    title: press has 3 available replicas on node01
    why: The workload is down until its Pods run again, and moving them to another node leaves node01 broken.
    weight: 25
    items: [2]
    after: [1]
    skills: [node-health]
    resource: deployments.apps
    namespace: batch
    name: press
    within: 460
    conditions:
      - that: replicas(object).available == 3 && object.spec.template.spec.nodeSelector["kubernetes.io/hostname"] == "node01"
        expect: 3 available replicas, with the node selector for node01
        found: 'string(replicas(object).available) + " available, with " + (has(object.spec.template.spec.nodeSelector) ? "the node selector " + object.spec.template.spec.nodeSelector.map(k, k + "=" + object.spec.template.spec.nodeSelector[k]).join(",") : "no node selector")'
  - id: failed
    kind: object
    title: No failed Pods remain in namespace batch
    why: Evicted Pods stay in the API until they are deleted, and they make new failures harder to notice.
    weight: 15
    items: [3]
    skills: [node-health]
    resource: pods
    namespace: batch
    selector: app=press
    conditions:
      - that: objects.all(pod, pod.status.phase != "Failed")
        expect: no Pods in the Failed phase
        found: '"failed Pods: " + string(objects.filter(pod, pod.status.phase == "Failed").size())'
  - id: summary
    kind: unchanged
    title: summary.log is unchanged
    why: Deleting a whole directory to free space also destroys data that is still needed.
    weight: 10
    host: node01
    path: /var/log/batch/summary.log
explanation: |
  The kubelet reports `DiskPressure` when less than 10% of the node's filesystem, or 15% of the image filesystem, is
  free. Evicting Pods did not help here, because the file belongs to no Pod. A manually removed taint returns as long
  as the condition is true, and lower thresholds only hide the problem.
