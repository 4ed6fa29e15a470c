group: vim
kubernetes: current
skills: [manifests]
values:
  pod: [beacon, lantern, buoy]
  app: [arcade, lens, ledger]
  port: [8080, 9090, 3000]
drills:
  - id: dr-vim-delete-to-end
    title: dG
    par_seconds: 20
    goal: In `~/__POD__.yaml`, delete the whole `status` block, and save the file. Keep everything else.
    tip: '`/^status` and Enter find the block, `dG` deletes to the end of the file, and `ZZ` saves and quits.'
    files:
      __POD__.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: __POD__
        spec:
          containers:
          - name: app
            image: nginx:1.29
        status:
          phase: Running
          podIP: 10.244.1.7
          qosClass: BestEffort
          conditions:
          - type: Ready
            status: "True"
    given: [__POD__.yaml]
    checks:
      - kind: file
        path: __POD__.yaml
        as: yaml
        conditions:
          - {that: 'value.map(k, k).sort() == ["apiVersion", "kind", "metadata", "spec"]', expect: 'only apiVersion, kind, metadata and spec at the top level'}
          - {that: 'value.?spec.orValue({}).map(k, k) == ["containers"]', expect: only containers in the spec}
          - {that: 'value.?spec.?containers.orValue([]).map(c, c.name + " with " + c.image) == ["app with nginx:1.29"]', expect: 'the container app with nginx:1.29'}
    solution:
      - vim __POD__.yaml
    edited:
      __POD__.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: __POD__
        spec:
          containers:
          - name: app
            image: nginx:1.29
    also:
      - [yq -i 'del(.status)' __POD__.yaml]
    wrong:
      - [sed -i '/^status/d' __POD__.yaml]
      - ['sed -i ''/^spec/,$d'' __POD__.yaml']
  - id: dr-vim-copy-lines
    title: yy and p
    par_seconds: 32
    goal: In `~/__POD__.yaml`, add a second container port, __PORT__, with the name `admin`. Save the file.
    tip: '`Gk` goes to the first port, `2yy` copies it, and `Gp` pastes it at the end. `ciw` replaces the word under the cursor.'
    files:
      __POD__.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: __POD__
        spec:
          containers:
          - name: app
            image: nginx:1.29
            ports:
            - name: http
              containerPort: 80
    given: [__POD__.yaml]
    checks:
      - kind: file
        path: __POD__.yaml
        as: yaml
        conditions:
          - {that: 'containerPorts(value.spec.containers[0]).map(p, p.?name.orValue("") + "=" + string(p.containerPort)).sort() == ["admin=__PORT__", "http=80"]', expect: the ports admin=__PORT__ and http=80}
          - {that: 'containerPorts(value.spec.containers[0]).all(p, type(p.containerPort) != string)', expect: port numbers without quotes, found: '"a quoted port number"'}
    solution:
      - vim __POD__.yaml
    edited:
      __POD__.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: __POD__
        spec:
          containers:
          - name: app
            image: nginx:1.29
            ports:
            - name: http
              containerPort: 80
            - name: admin
              containerPort: __PORT__
    wrong:
      - [sed -i 's/http/admin/; s/80/__PORT__/' __POD__.yaml]
  - id: dr-vim-substitute
    title: :%s
    par_seconds: 25
    goal: In `~/deploy.yaml`, replace every occurrence of `sample` with `__APP__`, and save the file.
    tip: '`:%s/sample/__APP__/g` replaces the word in the whole file. `%` means all lines, and `g` all matches in a line.'
    files:
      deploy.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: sample
          labels:
            app: sample
        spec:
          selector:
            matchLabels:
              app: sample
          template:
            metadata:
              labels:
                app: sample
            spec:
              containers:
              - name: sample
                image: nginx:1.29
    given: [deploy.yaml]
    checks:
      - kind: file
        path: deploy.yaml
        as: yaml
        conditions:
          - {that: '[value.metadata.name, value.metadata.labels.app, value.spec.selector.matchLabels.app, value.spec.template.metadata.labels.app, value.spec.template.spec.containers[0].name] == ["__APP__", "__APP__", "__APP__", "__APP__", "__APP__"]', expect: __APP__ in both names and all three labels}
    solution:
      - vim deploy.yaml
    edited:
      deploy.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: __APP__
          labels:
            app: __APP__
        spec:
          selector:
            matchLabels:
              app: __APP__
          template:
            metadata:
              labels:
                app: __APP__
            spec:
              containers:
              - name: __APP__
                image: nginx:1.29
    wrong:
      - ['sed -i ''s/name: sample/name: __APP__/'' deploy.yaml']
      - [sed -i /sample/d deploy.yaml]
  - id: dr-vim-indent-pasted
    title: V and >
    par_seconds: 30
    goal: The Pod spec at the end of `~/__APP__.yaml` was pasted without indentation. Indent it under `template`, and create the Job.
    tip: Run `:set sw=2 et`. `7G` goes to the block, `VG` selects it, and `2>` indents it by two levels.
    files:
      __APP__.yaml: |
        apiVersion: batch/v1
        kind: Job
        metadata:
          name: __APP__
        spec:
          template:
        spec:
          restartPolicy: Never
          containers:
          - name: app
            image: busybox:1.36
            command: [date]
    given: [__APP__.yaml]
    checks:
      - kind: object
        resource: jobs.batch
        namespace: default
        name: __APP__
        conditions:
          - {that: 'object.spec.template.spec.containers.map(c, shortImage(c.image) + " " + c.?command.orValue([]).join(" ")) == ["busybox:1.36 date"]', expect: 'the command date in the image busybox:1.36'}
    solution:
      - vim __APP__.yaml
      - kubectl apply -f __APP__.yaml
    edited:
      __APP__.yaml: |
        apiVersion: batch/v1
        kind: Job
        metadata:
          name: __APP__
        spec:
          template:
            spec:
              restartPolicy: Never
              containers:
              - name: app
                image: busybox:1.36
                command: [date]
    wrong:
      - [kubectl apply -f __APP__.yaml]
      - ['sed -i ''7,$s/^/  /'' __APP__.yaml', kubectl apply -f __APP__.yaml]
      - [kubectl create job __APP__ --image=nginx]
  - id: dr-vim-block-select
    title: Ctrl-V
    par_seconds: 22
    goal: In `~/__POD__.yaml`, remove the comment signs from the `env` block, and save the file.
    tip: '`/#` and Enter find the block. Ctrl-V selects a column, `G` extends it to the last line, and `x` deletes it.'
    files:
      __POD__.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: __POD__
        spec:
          containers:
          - name: app
            image: nginx:1.29
        #    env:
        #    - name: OWNER
        #      value: __APP__
    given: [__POD__.yaml]
    checks:
      - kind: file
        path: __POD__.yaml
        as: yaml
        conditions:
          - {that: 'env(value.spec.containers[0]).map(e, e.name + "=" + e.value) == ["OWNER=__APP__"]', expect: OWNER=__APP__ in the container}
          - {that: 'value.?spec.?containers.orValue([]).map(c, c.name + " with " + c.image) == ["app with nginx:1.29"]', expect: 'the container app with nginx:1.29'}
    solution:
      - vim __POD__.yaml
    edited:
      __POD__.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: __POD__
        spec:
          containers:
          - name: app
            image: nginx:1.29
            env:
            - name: OWNER
              value: __APP__
    wrong:
      - [sed -i 's/^#  //' __POD__.yaml]
      - [sed -i '/^#/d' __POD__.yaml]
