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
          - {that: 'containerPorts(value.spec.containers[0]).all(p, type(p.?containerPort.orValue(0)) != string)', expect: port numbers without quotes, found: '"a quoted port number"'}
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
    tip: '`:%s/OLD/NEW/g` replaces a word in the whole file. `%` means all lines, and `g` all matches in a line.'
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
  - id: dr-vim-move-block
    title: move a block
    par_seconds: 35
    goal: 'In `~/__POD__.yaml`, move `volumes` from the container to the `spec` of the Pod. Save the file.'
    tip: '`/volumes` and Enter find the block. `3dd` cuts it, `Gp` pastes it at the end, and `3<<` removes one level of indentation.'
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
            volumes:
            - name: data
              emptyDir: {}
            volumeMounts:
            - name: data
              mountPath: /data
    given: [__POD__.yaml]
    checks:
      - kind: file
        path: __POD__.yaml
        as: yaml
        conditions:
          - {that: 'value.?spec.?volumes.orValue([]) == [{"name": "data", "emptyDir": {}}]', expect: 'the emptyDir volume data in the spec of the Pod'}
          - {that: 'value.?spec.?containers.orValue([]).map(c, c.map(k, k).sort()) == [["image", "name", "volumeMounts"]]', expect: 'one container with only name, image and volumeMounts'}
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
            volumeMounts:
            - name: data
              mountPath: /data
          volumes:
          - name: data
            emptyDir: {}
    also:
      - ['yq -i ''.spec.volumes = .spec.containers[0].volumes | del(.spec.containers[0].volumes)'' __POD__.yaml']
    wrong:
      - ['yq -i ''.spec.volumes = .spec.containers[0].volumes'' __POD__.yaml']
      - ['sed -i ''9,$s/^  //'' __POD__.yaml']
  - id: dr-vim-reorder
    title: reorder a list
    par_seconds: 25
    goal: 'In `~/__POD__.yaml`, make the init container `fetch` run before `unpack`. Save the file.'
    tip: 'Init containers run in the order of the list. On the first line of `fetch`, `2dd` cuts it. On that of `unpack`, `P` pastes it above.'
    files:
      __POD__.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: __POD__
        spec:
          initContainers:
          - name: unpack
            image: busybox:1.36
          - name: fetch
            image: alpine:3.22
          containers:
          - name: app
            image: nginx:1.29
    given: [__POD__.yaml]
    checks:
      - kind: file
        path: __POD__.yaml
        as: yaml
        conditions:
          - {that: 'value.?spec.?initContainers.orValue([]).map(c, c.name + " with " + c.image) == ["fetch with alpine:3.22", "unpack with busybox:1.36"]', expect: 'fetch with alpine:3.22, and then unpack with busybox:1.36'}
          - {that: 'value.?spec.?containers.orValue([]).map(c, c.name + " with " + c.image).sort() == ["app with nginx:1.29"]', expect: 'only app with nginx:1.29'}
    solution:
      - vim __POD__.yaml
    edited:
      __POD__.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: __POD__
        spec:
          initContainers:
          - name: fetch
            image: alpine:3.22
          - name: unpack
            image: busybox:1.36
          containers:
          - name: app
            image: nginx:1.29
    also:
      - ['sed -i ''7{N;h;d}; 10G'' __POD__.yaml']
    wrong:
      - ['sed -i ''7s/unpack/fetch/; 9s/fetch/unpack/'' __POD__.yaml']
      - ['sed -i 7,8d __POD__.yaml']
  - id: dr-vim-delete-entry
    title: delete a container
    par_seconds: 22
    goal: 'In `~/__POD__.yaml`, delete the container `debug`. Keep the other two, and save the file.'
    tip: '`/debug` and Enter find the entry. Select it with `V` and `j`, up to the line before the next dash at its level, and press `d`.'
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
          - name: debug
            image: busybox:1.36
            command:
            - sleep
            - infinity
          - name: cache
            image: redis:7
    given: [__POD__.yaml]
    checks:
      - kind: file
        path: __POD__.yaml
        as: yaml
        conditions:
          - {that: 'value.?spec.?containers.orValue([]).map(c, c.name + " with " + c.image).sort() == ["app with nginx:1.29", "cache with redis:7"]', expect: 'only app with nginx:1.29 and cache with redis:7'}
          - {that: 'value.?spec.?containers.orValue([]).all(c, c.size() == 2)', expect: 'no fields of debug in another container', found: 'value.?spec.?containers.orValue([]).map(c, c.name + " with " + c.map(k, k).sort().join(", "))'}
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
          - name: cache
            image: redis:7
    also:
      - ['yq -i ''del(.spec.containers[1])'' __POD__.yaml']
    wrong:
      - ['sed -i 9,10d __POD__.yaml']
      - ['sed -i ''9,$d'' __POD__.yaml']
  - id: dr-vim-copy-container
    title: copy a container
    par_seconds: 40
    goal: 'In `~/__POD__.yaml`, add a container `cache` with the image `redis:7` and the same mount as `app`. Save the file.'
    tip: 'On the first line of the container, `yG` copies to the end of the file, and `Gp` pastes it. `C` replaces the rest of a line.'
    files:
      __POD__.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: __POD__
        spec:
          volumes:
          - name: data
            emptyDir: {}
          containers:
          - name: app
            image: nginx:1.29
            volumeMounts:
            - name: data
              mountPath: /data
    given: [__POD__.yaml]
    checks:
      - kind: file
        path: __POD__.yaml
        as: yaml
        conditions:
          - {that: 'value.?spec.?containers.orValue([]).map(c, c.name + " with " + c.image).sort() == ["app with nginx:1.29", "cache with redis:7"]', expect: 'only app with nginx:1.29 and cache with redis:7'}
          - {that: 'value.?spec.?containers.orValue([]).all(c, c.?volumeMounts.orValue([]) == [{"name": "data", "mountPath": "/data"}])', expect: 'the volume data at /data in both containers', found: 'value.?spec.?containers.orValue([]).filter(c, c.?volumeMounts.orValue([]) != [{"name": "data", "mountPath": "/data"}]).map(c, "other mounts or none in " + c.name)'}
    solution:
      - vim __POD__.yaml
    edited:
      __POD__.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: __POD__
        spec:
          volumes:
          - name: data
            emptyDir: {}
          containers:
          - name: app
            image: nginx:1.29
            volumeMounts:
            - name: data
              mountPath: /data
          - name: cache
            image: redis:7
            volumeMounts:
            - name: data
              mountPath: /data
    also:
      - ['sed -i ''9a\  - {name: cache, image: "redis:7", volumeMounts: [{name: data, mountPath: /data}]}'' __POD__.yaml']
    wrong:
      - ['sed -i ''9a\  - {name: cache, image: "redis:7"}'' __POD__.yaml']
      - ['sed -i ''s/app/cache/; s/nginx:1.29/redis:7/'' __POD__.yaml']
  - id: dr-vim-copy-rule
    title: add a Role rule
    par_seconds: 40
    goal: 'In `~/__APP__.yaml`, add a second rule with the same verbs for `deployments` in the API group `apps`. Save the file.'
    tip: 'On the first line of the rule, `3yy` copies it, and `Gp` pastes it at the end. `ci"` replaces the text between quotes.'
    files:
      __APP__.yaml: |
        apiVersion: rbac.authorization.k8s.io/v1
        kind: Role
        metadata:
          name: __APP__
        rules:
        - apiGroups: [""]
          resources: ["pods"]
          verbs: ["get", "list"]
    given: [__APP__.yaml]
    checks:
      - kind: file
        path: __APP__.yaml
        as: yaml
        conditions:
          - {that: 'value.?rules.orValue([]).size() == 2 && value.?rules.orValue([]).exists(r, r.apiGroups == [""] && r.resources == ["pods"]) && value.?rules.orValue([]).exists(r, r.apiGroups == ["apps"] && r.resources == ["deployments"])', expect: 'one rule for pods in the core group, and one for deployments in apps', found: 'value.?rules.orValue([]).map(r, r.resources.join(",") + " in [" + r.apiGroups.join(",") + "]")'}
          - {that: 'value.?rules.orValue([]).all(r, r.verbs.sort() == ["get", "list"])', expect: 'the verbs get and list in both rules', found: 'value.?rules.orValue([]).map(r, r.verbs.join(",") + " for " + r.resources.join(","))'}
    solution:
      - vim __APP__.yaml
    edited:
      __APP__.yaml: |
        apiVersion: rbac.authorization.k8s.io/v1
        kind: Role
        metadata:
          name: __APP__
        rules:
        - apiGroups: [""]
          resources: ["pods"]
          verbs: ["get", "list"]
        - apiGroups: ["apps"]
          resources: ["deployments"]
          verbs: ["get", "list"]
    also:
      - ['sed -i ''5a- {apiGroups: [apps], resources: [deployments], verbs: [list, get]}'' __APP__.yaml']
    wrong:
      - ['sed -i ''5a- {apiGroups: [""], resources: [deployments], verbs: [get, list]}'' __APP__.yaml']
      - ['sed -i ''5a- {apiGroups: [apps], resources: [deployments], verbs: [get]}'' __APP__.yaml']
  - id: dr-vim-service-port
    title: add a Service port
    par_seconds: 40
    goal: 'In `~/__APP__.yaml`, add a port named `admin` that forwards port 81 to __PORT__. Save the file.'
    tip: 'Copy the first port with `3yy`, paste it with `P`, and change each value with `cw`. A Service with several ports needs a name for each.'
    files:
      __APP__.yaml: |
        apiVersion: v1
        kind: Service
        metadata:
          name: __APP__
        spec:
          ports:
          - name: http
            port: 80
            targetPort: 80
          selector:
            app: __APP__
    given: [__APP__.yaml]
    checks:
      - kind: file
        path: __APP__.yaml
        as: yaml
        conditions:
          - {that: 'value.?spec.?ports.orValue([]).size() == 2 && value.?spec.?ports.orValue([]).exists(p, p.name == "http" && p.port == 80 && p.targetPort == 80)', expect: 'two ports, of which http is unchanged', found: 'value.?spec.?ports.orValue([]).map(p, p.?name.orValue("no name") + " from " + string(p.port) + " to " + string(p.?targetPort.orValue(p.port)))'}
          - {that: 'value.?spec.?ports.orValue([]).exists(p, p.name == "admin" && p.port == 81 && p.targetPort == __PORT__)', expect: 'admin from port 81 to __PORT__', found: 'value.?spec.?ports.orValue([]).map(p, p.?name.orValue("no name") + " from " + string(p.port) + " to " + string(p.?targetPort.orValue(p.port)))'}
          - {that: 'value.?spec.?selector.orValue({}) == {"app": "__APP__"}', expect: 'the selector app=__APP__'}
    solution:
      - vim __APP__.yaml
    edited:
      __APP__.yaml: |
        apiVersion: v1
        kind: Service
        metadata:
          name: __APP__
        spec:
          ports:
          - name: http
            port: 80
            targetPort: 80
          - name: admin
            port: 81
            targetPort: __PORT__
          selector:
            app: __APP__
    also:
      - ['sed -i ''6a\  - {name: admin, port: 81, targetPort: __PORT__}'' __APP__.yaml']
    wrong:
      - ['sed -i ''6a\  - {name: admin, port: __PORT__, targetPort: 81}'' __APP__.yaml']
      - ['sed -i ''7s/http/admin/; 8s/80/81/; 9s/80/__PORT__/'' __APP__.yaml']
  - id: dr-vim-repair-paste
    title: repair a paste
    par_seconds: 35
    goal: 'In `~/__POD__.yaml`, each pasted line of the probe is indented too far. Repair the probe, and save the file.'
    tip: '`<<` removes one level of indentation from a line, and `.` repeats it. `path` and `port` belong to `httpGet`. To prevent this, paste with `:set paste`.'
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
            readinessProbe:
                httpGet:
                    path: /ready
                        port: __PORT__
    given: [__POD__.yaml]
    checks:
      - kind: file
        path: __POD__.yaml
        as: yaml
        conditions:
          - {that: 'value.?spec.?containers.orValue([]).map(c, c.name + " with " + c.image).sort() == ["app with nginx:1.29"]', expect: 'only app with nginx:1.29'}
          - {that: 'value.spec.containers[0].?readinessProbe.orValue({}) == {"httpGet": {"path": "/ready", "port": __PORT__}}', expect: 'a readiness probe with httpGet on /ready and port __PORT__', found: '"httpGet with " + value.spec.containers[0].readinessProbe.httpGet.map(k, k).sort().join(" and ")'}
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
            readinessProbe:
              httpGet:
                path: /ready
                port: __PORT__
    also:
      - ['sed -i ''$s/^    //'' __POD__.yaml']
    wrong:
      - ['sed -i ''$s/^        //'' __POD__.yaml']
      - ['sed -i ''$d'' __POD__.yaml']
  - id: dr-vim-strip-metadata
    title: clean an export
    par_seconds: 30
    goal: 'In `~/__APP__.yaml`, delete `creationTimestamp`, `resourceVersion` and `uid`. Keep everything else, and save the file.'
    tip: '`dd` deletes a line, and `.` repeats that on another line. Remove these fields before you create a copy of an exported object.'
    files:
      __APP__.yaml: |
        apiVersion: v1
        data:
          port: "__PORT__"
        kind: ConfigMap
        metadata:
          creationTimestamp: "2026-03-02T10:00:00Z"
          name: __APP__
          namespace: default
          resourceVersion: "4711"
          uid: 3f6c1b52-7a0e-4d19-9c44-0b8e5d2a6f71
    given: [__APP__.yaml]
    checks:
      - kind: file
        path: __APP__.yaml
        as: yaml
        conditions:
          - {that: 'value.?metadata.orValue({}) == {"name": "__APP__", "namespace": "default"}', expect: 'only name=__APP__ and namespace=default in metadata'}
          - {that: 'value.?data.orValue({}) == {"port": "__PORT__"}', expect: 'unchanged data'}
    solution:
      - vim __APP__.yaml
    edited:
      __APP__.yaml: |
        apiVersion: v1
        data:
          port: "__PORT__"
        kind: ConfigMap
        metadata:
          name: __APP__
          namespace: default
    also:
      - ['sed -i -E ''/creation|resourceV|uid/d'' __APP__.yaml']
    wrong:
      - ['sed -i ''/resourceV/,$d'' __APP__.yaml']
      - ['sed -i ''/creation/d; /namespace/,$d'' __APP__.yaml']
