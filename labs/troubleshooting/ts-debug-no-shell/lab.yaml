# yaml-language-server: $schema=../../lab.schema.json
id: ts-debug-no-shell
title: Inspect a container that has no shell
domain: troubleshooting
competency: Troubleshoot clusters and nodes
skills: [inspect-resources, pod-failures]
pages: [pods]
docs:
  - {title: Share Process Namespace between Containers in a Pod, url: https://kubernetes.io/docs/tasks/configure-pod-container/share-process-namespace/}
  - title: Debug Running Pods
    url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/
    search: debug running pods
    section: Debugging with an ephemeral debug container
difficulty: 2
minutes: 6
kubernetes: current
profile: solo
namespace: arcade
values:
  pod: [jukebox, pinball]
  session: [7c41e9d2a0b6, e5083bf17d94]
task: |
  **Context**

  The vendor of the application in the Pod `__POD__` in namespace `arcade` needs its session ID for a support case. The ID
  is in the file `/run/app/session-id` in the container `app`, whose image has no shell or other tools.

  **Task**

  1. Add an ephemeral container with the image `busybox:1.37` to the Pod. It must be able to see the processes of the
     container `app`.
  2. Write the session ID to `~/session-id.txt`.

  Do not restart or recreate the Pod, because that would end the session.
passages:
  1: pods#debug-a-container-without-a-shell
  2: pods#debug-a-container-without-a-shell
hints:
  - items: [1]
    text: '`kubectl debug` adds an ephemeral container to a running Pod. `--target` shares the process namespace of another container.'
  - items: [2]
    text: An ephemeral container has its own file system. The files of another process are available under `/proc/PID/root`.
  - items: [1, 2]
    text: Run `kubectl debug __POD__ -n arcade -it --image=busybox:1.37 --target=app --profile=general`, and then `cat /proc/1/root/run/app/session-id`.
prepare:
  - kubectl apply -f arcade.yaml
  # The ID is written while the init container runs, so that it is not in the Pod's spec.
  - sleep 20
  - kubectl exec __POD__ -n arcade -c register -- sh -c 'echo __SESSION__ > /run/app/session-id'
  - kubectl wait pod __POD__ -n arcade --for=condition=Ready --timeout=60s
checks:
  - id: ephemeral
    kind: object
    title: An ephemeral container can see the processes of app
    why: By default, an ephemeral container shares the network of the Pod, but not the processes of other containers.
    weight: 40
    items: [1]
    skills: [inspect-resources, pod-failures]
    resource: pods
    namespace: arcade
    name: __POD__
    conditions:
      - that: >-
          object.spec.?ephemeralContainers.orValue([]).exists(c, c.?targetContainerName.orValue("") == "app" &&
          c.image in ["busybox:1.37", "docker.io/library/busybox:1.37"])
        expect: an ephemeral container with the image busybox:1.37 that shares the process namespace of app
        found: >-
          object.spec.?ephemeralContainers.orValue([]).map(c, c.image +
          (has(c.targetContainerName) ? " sharing with " + c.targetContainerName : " with its own process namespace"))
  - id: session
    kind: file
    title: session-id.txt contains the session ID
    why: The ID exists only in the running Pod, so it cannot be read from the manifest or from a copy of the Pod.
    weight: 45
    items: [2]
    skills: [inspect-resources]
    path: session-id.txt
    as: text
    conditions:
      # Redirected output of kubectl debug can also contain its messages.
      - that: value.contains("__SESSION__")
        expect: the contents of /run/app/session-id
        found: value
  - id: pod-kept
    kind: unchanged
    title: The Pod was not restarted
    why: Restarting a Pod to add debugging tools destroys the state that you want to inspect.
    weight: 15
    resource: pods
    namespace: arcade
    name: __POD__
    condition:
      that: object.status.containerStatuses[0].containerID == old.status.containerStatuses[0].containerID
      expect: the original container app
explanation: |
  An ephemeral container brings its own tools into a running Pod, and has its own file system. It cannot be changed or
  removed, but you can add another one. `kubectl debug --copy-to` creates a new Pod instead, which does not have the
  state of the original.

  Following `/proc/PID/root` requires the user of that process, or the capability `SYS_PTRACE`. `--profile=general` adds
  it. With the profile `legacy`, the default of older kubectl versions, the result is `Permission denied`.
