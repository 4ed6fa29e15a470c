kind: tutorial
id: pods
order: 4
title: Pods and manifests
summary: Run a Pod, generate a manifest, and change the Pod with kubectl apply.
minutes: 15
kubernetes: current
skills: [pods, manifests, api-discovery]
terms: [emptyDir, Environment variable, Immutable, Restart policy, Sidecar, Volume]
drills: [dr-run-pod, dr-dryrun-yaml, dr-exec-file]
lab: gen-workloads/create-pod
test: [gen-workloads/sidecar]
testChoices: [container, volume]
cleanup:
  - kubectl delete pod homepage blog journal sessions --ignore-not-found --wait=false
steps:
  - id: run
    title: Run a Pod
    live: components
    text: >-
      A Pod is the smallest unit that Kubernetes runs: one or more containers that share an IP address. A container starts
      from an image, a packaged application. Run a Pod named `homepage` with the image of the nginx web server.
    solution: kubectl run homepage --image=nginx:1.27
    remove: kubectl delete pod homepage
    eventually: [ready]
    checks:
      - kind: object
        resource: pods
        namespace: default
        name: homepage
        conditions:
          - {that: 'object.spec.containers[0].image == "nginx:1.27"', expect: homepage}
      - kind: object
        resource: pods
        namespace: default
        name: homepage
        conditions:
          - &ready {that: 'hasCondition(object, "Ready")', expect: ready}
    explanation: >-
      `pod/homepage created` means only that the API server stored the Pod. The scheduler then chose a node, and the
      kubelet on that node pulled the image and started the container. Run `kubectl get pods` to see that it is `Running`.
      The part of the image name after the colon is the tag, which selects a version.
  - id: exec
    title: Run a command in the container
    text: >-
      `kubectl exec` runs a command inside a container. Everything after `--` is that command. Check the version of nginx.
    solution: kubectl exec homepage -- nginx -v
    output: ['^nginx version: nginx/1\.27']
    explanation: >-
      The version matches the image's tag. The command ran in the container, which has its own files and programs. For an
      interactive shell, use `kubectl exec -it homepage -- sh`, and leave it with `exit`.
  - id: release
    title: Read a file in the container
    text: >-
      `cat FILE` prints a file. Print the file `/etc/os-release` of the container, to see which Linux distribution its
      image is based on.
    hints:
      - Put the `cat` command after `kubectl exec homepage --`.
    solution: kubectl exec homepage -- cat /etc/os-release
    output: ['^PRETTY_NAME=']
    explanation: >-
      The file comes from the image, not from the node. `kubectl run` can also configure the container:
      `--env=NAME=VALUE` sets an environment variable, `--port` records its port, and `--labels` (or `-l`) sets the
      labels of the Pod.
  - id: delete
    title: Delete the Pod
    live: components
    text: Delete the Pod `homepage`. No Deployment manages it.
    prediction:
      question: Will the Pod be replaced?
      verify: kubectl get pod homepage
      choices:
        - text: 'Yes, by a new Pod'
          feedback: Only a controller replaces Pods, and this one has none.
        - {text: 'No, it is gone', output: 'NotFound'}
        - text: The kubelet restarts it
          feedback: The kubelet restarts containers only while their Pod exists.
    hints:
      - Use `kubectl delete TYPE NAME`.
    solution: kubectl delete pod homepage
    checks:
      - kind: object
        resource: pods
        namespace: default
        conditions:
          - {that: 'objects.all(p, p.metadata.name != "homepage")', expect: deleted}
    explanation: >-
      The Pod is gone, and nothing recreates it. Its settings are lost too, because they existed only in your command. To
      keep the definition of an object, write it in a manifest: a YAML file that describes the object.
  - id: generate
    title: Generate a manifest
    text: >-
      You rarely need to write a manifest from scratch. With `--dry-run=client`, kubectl builds the object but does not
      create it, and `-o yaml` prints it. Save the result to a file.
    prepare:
      - ssh base 'cd /home/candidate; mkdir -p tutorial; chown candidate tutorial; rm -f tutorial/blog.yaml'
    solution: kubectl run blog --image=nginx --dry-run=client -o yaml > tutorial/blog.yaml
    checks:
      - kind: file
        path: tutorial/blog.yaml
        as: yaml
        conditions:
          - {that: 'value.kind == "Pod" && value.metadata.name == "blog"', expect: generated}
    explanation: >-
      Nothing was printed, because `>` sent the output to the file, and no Pod exists yet. This is the fastest way to start
      a manifest in the exam. It also works with `kubectl create` and `kubectl expose`.
  - id: read
    title: Read the manifest
    text: >-
      Print the file. In YAML, indentation shows which field belongs to which, and a dash starts a list item. On one
      line, fields are written as `{a: 1, b: 2}`, and a list as `[a, b]`.
    solution: cat tutorial/blog.yaml
    output: ['^kind: Pod$', '^  name: blog$']
    explanation: >-
      `kind` is the type, and `metadata` has the name and the label `run: blog`. `spec` is the desired state: a list of
      `containers`, each with an `image`.
  - id: apply
    title: Apply the manifest
    text: >-
      `kubectl apply` makes the cluster match the file that you name with `-f`. It creates the object if it does not
      exist.
    solution: kubectl apply -f tutorial/blog.yaml
    checks:
      - kind: object
        resource: pods
        namespace: default
        name: blog
        conditions:
          - {that: 'object.metadata.name == "blog"', expect: blog}
    explanation: >-
      The output is `pod/blog created`. Unlike `kubectl run`, you can repeat this command safely: if the Pod exists,
      `apply` changes only what differs from the file.
  - id: update
    title: Change the manifest
    text: 'In the editor, replace the label `run: blog` with `tier: web`. Save the file, and apply it again.'
    solution: |-
      vim tutorial/blog.yaml
      kubectl apply -f tutorial/blog.yaml
    edit: |2-
      -    run: blog
      +    tier: web
    checks:
      - kind: object
        resource: pods
        namespace: default
        name: blog
        conditions:
          - {that: 'object.metadata.labels.tier == "web"', expect: updated}
    explanation: >-
      This time the output is `pod/blog configured`. `apply` added the new label and removed the one that is no longer
      in the file, while the container kept running. Confirm this with `kubectl get pods --show-labels`.
  - id: explain
    title: Look up a field
    text: >-
      `kubectl explain` documents every field of a manifest, and is available in the exam. Look up `restartPolicy`, which
      is in the `spec` of a Pod.
    solution: kubectl explain pod.spec.restartPolicy
    output: ['^FIELD: +restartPolicy']
    explanation: >-
      The output describes the field, and lists its possible values: `Always`, `Never`, and `OnFailure`. With
      the default, `Always`, the kubelet restarts a container whenever it exits. If you do not know the name of a field,
      list the candidates with `kubectl explain pod.spec`.
  - id: lookup
    title: Look up a nested field
    text: >-
      Each entry of `containers`, in the `spec` of a Pod, can have the field `imagePullPolicy`. Look up its possible
      values.
    hints:
      - Join the type and the three field names with dots.
    solution: kubectl explain pod.spec.containers.imagePullPolicy
    output: ['IfNotPresent']
    explanation: >-
      The field determines when the kubelet pulls (downloads) the image. `--recursive` prints all fields below a path as
      a tree, and `kubectl api-resources` lists all types with their short names.
  - id: immutable
    title: Change the restart policy
    text: In `tutorial/blog.yaml`, change the restart policy from `Always` to `Never`, and apply the file.
    prediction:
      question: What will apply do?
      choices:
        - text: Update the Pod
          feedback: Labels are metadata, but this field is in the `spec`.
        - text: Recreate the Pod
          feedback: >-
            `apply` does not delete an object to change it.
        - {text: Fail with an error, output: 'pod updates may not change fields'}
    hints:
      - Edit the file with `vim`, and run `kubectl apply -f` again.
    solution: |-
      vim tutorial/blog.yaml
      kubectl apply -f tutorial/blog.yaml
    edit: |2-
      -  restartPolicy: Always
      +  restartPolicy: Never
    output: ['pod updates may not change fields']
    scrollUp: true
    explanation: >-
      The lines with `-` and `+` show the rejected change. Most of a Pod's `spec` is immutable: it cannot change after
      the Pod is created. The error starts with `pod updates may not change fields other than` the image and a few
      others.
  - id: replace
    title: Replace the Pod
    text: To change an immutable field, delete the Pod and create it again. `replace --force` does both.
    solution: kubectl replace --force -f tutorial/blog.yaml
    checks:
      - kind: object
        resource: pods
        namespace: default
        name: blog
        conditions:
          - {that: 'object.spec.restartPolicy == "Never"', expect: replaced}
    explanation: >-
      The old Pod was deleted, and a new one with the same name replaced it. The application was down in between. The
      next tutorial introduces Deployments, which replace Pods for you without downtime. `kubectl edit deployment NAME`
      opens one in vim, with the `spec` of its Pods under `spec.template`.
  - id: sidecar
    title: A Pod with two containers
    text: >-
      A sidecar is a helper container that runs beside the application. Read this manifest, and apply it. `command` sets
      what a container runs.
    given: [tutorial/journal.yaml]
    solution: |-
      cat tutorial/journal.yaml
      kubectl apply -f tutorial/journal.yaml
    eventually: [ready]
    checks:
      - kind: object
        resource: pods
        namespace: default
        name: journal
        conditions:
          - {that: 'object.metadata.name == "journal"', expect: journal}
          - {that: 'hasCondition(object, "Ready")', expect: ready}
    explanation: >-
      `initContainers` start first, and normally must exit before the others start. With `restartPolicy: Always`, one
      keeps running as a sidecar. `volumes` defines an `emptyDir`, a directory that lasts as long as the Pod, and
      `volumeMounts` makes it appear in both containers at `/logs`.
    diagram: |
      app ──> emptyDir (/logs/app.log) ──> shipper
  - id: container
    title: Choose a container
    text: >-
      The container `app` writes only to a file, which `shipper` prints. Read the log of the container `shipper` in the
      Pod `journal`.
    hints:
      - >-
        `kubectl logs` selects a container with `-c NAME`.
    solution: kubectl logs journal -c shipper
    wrong: {default-container: kubectl logs journal}
    output: ['^entry saved$']
    explanation: >-
      Without `-c`, kubectl usually picks the first entry of `containers`. `kubectl exec` has the same flag. `kubectl
      get pods` shows `2/2` for this Pod, because both containers are ready. Both use `busybox`, a small image with
      common tools, and `sh -c`, which runs a line of shell commands. `tail -f` prints a file as it grows, and `tail -F`
      also waits for a missing file.
  - id: challenge
    title: 'Your turn: create a Pod'
    text: >-
      Create a Pod named `sessions` with the label `tier=cache` and two containers. One runs the image `redis:7`. The
      other is named `web`, and runs `nginx:1.27`.
    challenge: true
    prepare:
      - ssh base rm -f /home/candidate/sessions.yaml
    solution: |-
      kubectl run sessions --image=redis:7 --labels=tier=cache --dry-run=client -o yaml > sessions.yaml
      vim sessions.yaml
      kubectl apply -f sessions.yaml
    edit: |2-
           name: sessions
           resources: {}
      +  - name: web
      +    image: nginx:1.27
    remove: kubectl delete pod sessions
    also:
      label: |-
        kubectl run sessions --image=docker.io/library/redis:7 --dry-run=client -o yaml > sessions.yaml
        sed -i 's/^  containers:/&\n  - {name: web, image: "nginx:1.27"}/' sessions.yaml
        kubectl apply -f sessions.yaml
        kubectl label pod sessions tier=cache
    wrong:
      one-container: |-
        kubectl run sessions --image=redis:7 --labels=tier=cache
      no-label: |-
        kubectl run sessions --image=redis:7 --dry-run=client -o yaml > sessions.yaml
        sed -i 's/^  containers:/&\n  - {name: web, image: "nginx:1.27"}/' sessions.yaml
        kubectl apply -f sessions.yaml
    eventually: [ready]
    skip: 20
    checks:
      - kind: object
        resource: pods
        namespace: default
        name: sessions
        conditions:
          - {that: 'object.spec.containers.exists(c, c.image.matches("(^|/)redis:7$"))', expect: sessions}
          - that: >-
              (object.spec.containers + object.spec.?initContainers.orValue([])).exists(c, c.name == "web" &&
              c.image.matches("(^|/)nginx:1[.]27$"))
            expect: second
      - kind: object
        resource: pods
        namespace: default
        name: sessions
        conditions:
          - {that: 'object.metadata.labels.tier == "cache"', expect: label}
          - *ready
    explanation: >-
      Both containers are running. Use a single command when its flags cover what you need. Otherwise, generate a manifest
      with `--dry-run=client -o yaml`, edit it, and apply it. The official page is "Pods" on kubernetes.io.
expectations:
  homepage: Pod homepage with the image nginx:1.27
  ready: the Pod is ready (this takes a few seconds)
  deleted: Pod homepage is deleted
  generated: the manifest of Pod blog in `tutorial/blog.yaml`
  blog: Pod blog exists
  updated: Pod blog with the label tier=web
  replaced: Pod blog with the restart policy Never
  sessions: Pod sessions with the image redis:7
  label: the label tier=cache on Pod sessions
  journal: Pod journal exists
  second: a container web with the image nginx:1.27 in Pod sessions
