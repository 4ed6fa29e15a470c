kind: tutorial
id: editor
order: 3
title: Edit YAML in vim
summary: Change manifests in vim or nano, repair their indentation, and recover a rejected kubectl edit.
minutes: 15
kubernetes: current
skills: [manifests]
terms: [Manifest]
drills: [dr-vim-delete-to-end, dr-vim-copy-lines, dr-edit-indent, dr-edit-missing-space]
lab: gen-workloads/create-deployment
test: [gen-workloads/create-deployment]
testChoices: [variable, spec.minReadySeconds, spec.revisionHistoryLimit]
cleanup:
  - kubectl delete pod sketch poster --ignore-not-found --wait=false
  - kubectl delete deployment mural --ignore-not-found --wait=false
steps:
  - id: quit
    title: Open a file and quit
    text: >-
      Open this file in the editor vim, and press `dd` to delete a line. Type `:q!` and Enter to quit without saving.
      Then print the file with `cat`.
    solution: |-
      vim tutorial/quit.yaml
      cat tutorial/quit.yaml
    given: [tutorial/quit.yaml]
    output: ['^apiVersion: v1\nkind: Pod\nmetadata:\n  name: draft\nspec:\n  containers:\n  - name: web\n    image: nginx:1\.27$']
    wrong:
      saved: |-
        sed -i 1d tutorial/quit.yaml
        cat tutorial/quit.yaml
    explanation: >-
      The file is unchanged. Esc, `:q!` and Enter always get you out of vim. The file is a manifest: it describes an
      object in YAML. Each practice file repeats its instructions in comments (`#`). If you prefer `nano`, use it in
      every step, because only the files are checked. In nano, you just type. Ctrl-O and Enter save, and Ctrl-X quits.
  - id: insert
    title: Insert text and save
    text: >-
      In vim, keys are commands until `i` starts Insert mode. Move to `draft` with the arrow keys, press `i`, and change
      the name to `first-draft`. Press Esc to leave Insert mode. Then type `:wq` and Enter to write (save) and quit.
    solution: vim tutorial/insert.yaml
    edit: |2-
      -  name: draft
      +  name: first-draft
    given: [tutorial/insert.yaml]
    checks:
      - kind: file
        path: tutorial/insert.yaml
        as: yaml
        conditions:
          - {that: 'value.kind == "Pod" && value.apiVersion == "v1" && value.spec.containers[0].image == "nginx:1.27"', expect: valid}
          - {that: 'value.metadata.name == "first-draft"', expect: renamed}
    explanation: >-
      vim has two main modes. In Insert mode, the last line shows `-- INSERT --`, and you type text. Esc returns to
      Normal mode, where keys are commands. If you are not sure which mode is active, press Esc.
  - id: line
    title: Add a line
    text: >-
      `o` opens a new line below the cursor, in Insert mode. In `tutorial/line.yaml`, add the label `tier: web` below
      `app: draft`. Align the two with spaces.
    hints:
      - >-
        Run `vim tutorial/line.yaml`. On the line of `app`, press `o`, and type four spaces and the label. Press Esc,
        and type `:wq`.
    solution: vim tutorial/line.yaml
    edit: |2-
           app: draft
      +    tier: web
    given: [tutorial/line.yaml]
    wrong:
      outdented: |-
        sed -i 's/^    app: draft/&\n  tier: web/' tutorial/line.yaml
    checks:
      - kind: file
        path: tutorial/line.yaml
        as: yaml
        conditions:
          - {that: 'value.kind == "Pod" && value.apiVersion == "v1" && value.spec.containers[0].image == "nginx:1.27"', expect: valid}
          - {that: 'value.metadata.labels == {"app": "draft", "tier": "web"}', expect: labeled}
    explanation: >-
      In YAML, indentation shows which field belongs to which. Both labels have four spaces, so both belong to `labels`.
      A colon needs a space after it, and a dash starts a list item. Tab characters are not allowed.
  - id: search
    title: Search and delete
    text: >-
      `/` searches. Type `/stdin` and Enter to jump to that word, and press `dd` to delete its line. Save and quit.
    solution: vim tutorial/search.yaml
    edit: |2-
      -    stdin: true
    given: [tutorial/search.yaml]
    wrong:
      more: |-
        sed -i '/stdin/,$d' tutorial/search.yaml
    checks:
      - kind: file
        path: tutorial/search.yaml
        as: yaml
        conditions:
          - {that: 'value.kind == "Pod" && value.apiVersion == "v1" && value.spec.containers[0].image == "nginx:1.27"', expect: valid}
          - {that: 'value.spec.containers[0].map(k, k).sort() == ["image", "name", "ports", "workingDir"]', expect: deleted}
    explanation: >-
      In a long manifest, searching is much faster than the arrow keys. `n` jumps to the next match, and `x` deletes one
      character. In nano, Ctrl-W searches (Ctrl-Alt-W in the exam), and Ctrl-K deletes a line.
  - id: undo
    title: Undo a mistake
    text: >-
      `dG` deletes from the cursor's line to the end, and `u` undoes a change. In `tutorial/undo.yaml`, try both on line
      1. Then delete only the `status` block.
    hints:
      - >-
        Run `vim tutorial/undo.yaml`. Search with `/status`, press `dG`, and type `:wq`.
    solution: vim tutorial/undo.yaml
    edit: |2-
      -status:
      -  phase: Running
      -  podIP: 10.244.1.7
    given: [tutorial/undo.yaml]
    wrong:
      heading: |-
        sed -i '/^status/d' tutorial/undo.yaml
    checks:
      - kind: file
        path: tutorial/undo.yaml
        as: yaml
        conditions:
          - {that: 'value.kind == "Pod" && value.apiVersion == "v1" && value.spec.containers[0].image == "nginx:1.27"', expect: valid}
          - {that: '!has(value.status) && value.spec.size() == 1 && value.metadata.name == "draft"', expect: trimmed}
    explanation: >-
      Each `u` undoes one more change, and Ctrl-R redoes it. `gg` jumps to the first line, and `G` to the last. In nano,
      Esc and then U undoes a change.
  - id: copy
    title: Copy and paste lines
    text: >-
      Add a second variable. On the line of `COLOR`, `2yy` copies (yanks) two lines, and `P` pastes them above. Move to
      one `COLOR`, press `cw` (change word), and type `BORDER`. Press Esc, save and quit.
    solution: vim tutorial/copy.yaml
    edit: |2-
           env:
      +    - name: BORDER
      +      value: blue
    given: [tutorial/copy.yaml]
    wrong:
      renamed: |-
        sed -i 's/COLOR/BORDER/' tutorial/copy.yaml
    checks:
      - kind: file
        path: tutorial/copy.yaml
        as: yaml
        conditions:
          - {that: 'value.kind == "Pod" && value.apiVersion == "v1" && value.spec.containers[0].image == "nginx:1.27"', expect: valid}
          - {that: 'value.spec.containers[0].env.map(e, e.name + "=" + e.value).sort() == ["BORDER=blue", "COLOR=blue"]', expect: copied}
    explanation: >-
      A copied entry already has the right indentation. A number before a command repeats it, so `5yy` copies five
      lines. `P` pastes above the cursor, and `p` below it. `:%s/OLD/NEW/g` replaces text in the whole file. In nano,
      Esc and then 6 copies a line, and Ctrl-U pastes.
  - id: move
    title: Move a block
    text: >-
      Lines that you delete with `dd` can be pasted too. In `tutorial/move.yaml`, the two lines of the labels are in
      `spec`. Move them to `metadata`.
    hints:
      - >-
        On the line of `labels`, press `2dd`. Move to the line `name: draft`, and press `p`.
    solution: vim tutorial/move.yaml
    edit: |2-
      -  labels:
      -    app: draft
      @@
         name: draft
      +  labels:
      +    app: draft
    given: [tutorial/move.yaml]
    wrong:
      copied: |-
        sed -i 's/^  name: draft/&\n  labels: {app: draft}/' tutorial/move.yaml
    checks:
      - kind: file
        path: tutorial/move.yaml
        as: yaml
        conditions:
          - {that: 'value.kind == "Pod" && value.apiVersion == "v1" && value.spec.containers[0].image == "nginx:1.27"', expect: valid}
          - {that: 'value.metadata.labels.app == "draft" && value.metadata.name == "draft" && value.spec.size() == 1', expect: moved}
    explanation: >-
      `metadata` identifies an object, with its name and labels. `spec` is its desired state. In nano, press Ctrl-K once
      for each line, and paste them all with Ctrl-U.
  - id: indent
    title: Indent a block
    text: >-
      `ports` belongs to the container, so it must align with `image`. On its line, press `V` to select lines, `j` to
      extend the selection down, and `>` to indent it. Save and quit.
    solution: vim tutorial/indent.yaml
    edit: |2-
      -  ports:
      -  - containerPort: 80
      +    ports:
      +    - containerPort: 80
    given: [tutorial/indent.yaml]
    wrong:
      one: |-
        sed -i 's/^  ports/    ports/' tutorial/indent.yaml
    checks:
      - kind: file
        path: tutorial/indent.yaml
        as: yaml
        conditions:
          - {that: 'value.kind == "Pod" && value.apiVersion == "v1" && value.spec.containers[0].image == "nginx:1.27"', expect: valid}
          - {that: 'value.spec.containers[0].ports[0].containerPort == 80 && value.spec.size() == 1', expect: indented}
    explanation: >-
      `>` moved both lines by two spaces, and `<` moves them back. The width comes from `set ts=2 sw=2 expandtab` in
      `~/.vimrc`. On a host where `>` inserts a tab, type `:set ts=2 sw=2 expandtab` first. In nano, add the spaces to
      each line yourself.
  - id: paste
    title: Paste an example
    text: >-
      Copy the example with the mouse, and add it below `image`: `:set paste`, `o`, paste, Esc, and `:set nopaste`. Then
      select the new lines with `V`, and press `2>`.
    solution: |-
      cat tutorial/example.yaml
      vim tutorial/paste.yaml
    edit: |2-
           image: nginx:1.27
      +    env:
      +    - name: COLOR
      +      value: blue
    given: [tutorial/example.yaml, tutorial/paste.yaml]
    wrong:
      unindented: |-
        sed -i '/^    image/r tutorial/example.yaml' tutorial/paste.yaml
    checks:
      - kind: file
        path: tutorial/paste.yaml
        as: yaml
        conditions:
          - {that: 'value.kind == "Pod" && value.apiVersion == "v1" && value.spec.containers[0].image == "nginx:1.27"', expect: valid}
          - {that: 'value.spec.containers[0].env == [{"name": "COLOR", "value": "blue"}]', expect: pasted}
    explanation: >-
      In the exam, you paste examples from the documentation. Without `:set paste`, vim may indent each pasted line
      further than the last. Always turn it off afterward, because `>` inserts tabs while it is on. An example rarely has
      the indentation that you need, so shift it as a block: `2>` shifts twice. `:r FILE` inserts a file. nano pastes
      text unchanged.
  - id: error
    title: Read a YAML error
    text: >-
      `kubectl apply -f` creates the object that a manifest describes. This manifest has a mistake. Apply it, and find
      the line number in the error.
    solution: kubectl apply -f tutorial/sketch.yaml
    given: [tutorial/sketch.yaml]
    output: ['error parsing \S*sketch\.yaml.*line \d+|^pod/sketch ']
    explanation: >-
      kubectl could not parse the file, so it created nothing. `mapping values are not allowed` and `did not find
      expected key` usually mean wrong indentation, on the reported line or next to it.
  - id: repair
    title: Repair the indentation
    text: >-
      In vim, `:11` and Enter jump to line 11. Fix the indentation in `tutorial/sketch.yaml`, and apply the file again.
    hints:
      - >-
        `workingDir` must align with `image`. Delete one space before it with `x`, save, and run `kubectl apply -f`
        again.
    solution: |-
      vim tutorial/sketch.yaml
      kubectl apply -f tutorial/sketch.yaml
    edit: |2-
      -     workingDir: /tmp
      +    workingDir: /tmp
    checks:
      - kind: object
        resource: pods
        namespace: default
        name: sketch
        conditions:
          - {that: 'object.metadata.labels.stage != "" && object.spec.containers[0].workingDir == "/tmp"', expect: sketch}
    explanation: >-
      The Pod was created. One extra space was enough to break the file. `:set number` shows line numbers. In nano,
      `nano +11 FILE` opens a file at line 11.
  - id: live
    title: Edit an object in the cluster
    text: >-
      `kubectl edit` opens an object in vim, and applies your change when you save and quit. Search with `/stage:
      draft`, and change the label to `stage: final`.
    solution: kubectl edit pod sketch
    edit: |2-
      -    stage: draft
      +    stage: final
    checks:
      - kind: object
        resource: pods
        namespace: default
        name: sketch
        conditions:
          - {that: 'object.metadata.labels.stage == "final"', expect: final}
    explanation: >-
      `pod/sketch edited` confirms the change. If you save invalid YAML, kubectl reopens the editor with the error in a
      comment at the top. Fix it, or cancel with `:q!`. To use nano, run `export KUBE_EDITOR=nano` first.
  - id: rejected
    title: An edit that is rejected
    text: >-
      Edit the Pod again, change `workingDir: /tmp` to `workingDir: /usr`, and save. The editor reopens with an error.
      Read it, and quit with `:q!`.
    hints:
      - >-
        Run `kubectl edit pod sketch`, and search with `/workingDir: `, including the space.
    solution: kubectl edit pod sketch
    edit: |2-
      -    workingDir: /tmp
      +    workingDir: /usr
    prepare:
      - >-
        ssh base 'grep -lsx "  name: sketch" /tmp/kubectl-edit-*.yaml | xargs rm -f'
    output: ['pods "sketch" is invalid', 'A copy of your changes has been stored']
    explanation: >-
      The API server rejected the change, because most of a Pod's `spec` cannot change after the Pod is created. Your
      work is not lost: kubectl printed the path of a copy in `/tmp`.
  - id: recover
    title: Recover the rejected edit
    text: >-
      `kubectl replace --force -f FILE` deletes an object, and creates it again from a file. Use it with the copy that
      kubectl saved in `/tmp`.
    hints:
      - >-
        The path starts with `/tmp/kubectl-edit-`. Type that much, and press Tab.
    solution: kubectl replace --force -f /tmp/kubectl-edit-*.yaml
    # The user may have other copies, from edits of other objects.
    replay: |-
      kubectl replace --force -f $(grep -lx '  name: sketch' /tmp/kubectl-edit-*.yaml)
    checks:
      - kind: object
        resource: pods
        namespace: default
        name: sketch
        conditions:
          - {that: 'object.spec.containers[0].workingDir == "/usr"', expect: replaced}
    explanation: >-
      The new Pod has your change. This is the fastest way to change such a field in the exam: edit, save, quit, and
      replace the Pod from the copy.
  - id: generate
    title: Edit a generated manifest
    text: >-
      `--dry-run=client -o yaml` prints a manifest instead of creating the object. Generate one, and rename its container
      to `web`. Below `replicas`, add `minReadySeconds: 5` and `revisionHistoryLimit: 3`.
    prepare: [ssh base rm -f /home/candidate/mural.yaml]
    solution: |-
      kubectl create deploy mural --image=nginx --dry-run=client -o yaml > mural.yaml
      vim mural.yaml
    edit: |2-
       spec:
         replicas: 1
      +  minReadySeconds: 5
      +  revisionHistoryLimit: 3
      @@
             containers:
             - image: nginx
      -        name: nginx
      +        name: web
               resources: {}
    wrong:
      pod-template: |-
        kubectl create deploy mural --image=nginx --dry-run=client -o yaml > mural.yaml
        sed -i 's/name: nginx/name: web/; s/^    spec:/&\n      minReadySeconds: 5\n      revisionHistoryLimit: 3/' mural.yaml
    checks:
      - kind: file
        path: mural.yaml
        as: yaml
        conditions:
          - {that: 'value.kind == "Deployment" && value.spec.template.spec.containers[0].name == "web"', expect: container}
          - {that: 'value.spec.minReadySeconds == 5 && value.spec.revisionHistoryLimit == 3', expect: settings}
    explanation: >-
      `kubectl apply -f` would now create the Deployment. Most exam tasks start like this: generate what the flags
      cover, and add the rest in vim. The Deployment counts a new Pod as available after it has been ready for
      `minReadySeconds`, and keeps `revisionHistoryLimit` old revisions for rollbacks.
  - id: challenge
    title: 'Your turn: repair a manifest'
    text: >-
      In `tutorial/poster.yaml`, `env` must belong to the container. Fix it, add a second variable `SIZE` with the value
      `large`, and create the Pod.
    solution: |-
      vim tutorial/poster.yaml
      kubectl apply -f tutorial/poster.yaml
    edit: |2-
      -  env:
      -  - name: COLOR
      -    value: blue
      +    env:
      +    - name: COLOR
      +      value: blue
      +    - name: SIZE
      +      value: large
    challenge: true
    remove: kubectl delete pod poster
    given: [tutorial/poster.yaml]
    also:
      nano: |-
        nano tutorial/poster.yaml
        kubectl create -f tutorial/poster.yaml
    wrong:
      one-variable: |-
        sed -i '9,$s/^/  /' tutorial/poster.yaml
        kubectl apply -f tutorial/poster.yaml
    checks:
      - kind: object
        resource: pods
        namespace: default
        name: poster
        conditions:
          - {that: 'env(object.spec.containers[0]).map(e, e.name + "=" + e.value).sort() == ["COLOR=blue", "SIZE=large"]', expect: poster}
    explanation: >-
      You can now make the common edits: search, insert, delete, copy, indent, and undo. The drills make these keys
      automatic. The official page is "Objects In Kubernetes" on kubernetes.io.
expectations:
  valid: valid YAML that still describes the Pod and its image. Check the indentation, or restore the step
  renamed: the name first-draft in the saved file
  labeled: the labels app and tier, aligned below labels
  deleted: the line with stdin is deleted, and all other lines are kept
  trimmed: the three lines of status are deleted, and the lines above are kept
  copied: the variables BORDER and COLOR, both with the value blue
  moved: the labels in metadata, and no longer in spec
  indented: both lines of ports indented by two more spaces
  pasted: the three lines of the example in the container, with env aligned with image
  sketch: Pod sketch with the working directory /tmp
  final: Pod sketch with the label stage=final
  replaced: Pod sketch with the working directory /usr
  poster: Pod poster with the variables COLOR=blue and SIZE=large
  container: a Deployment with the container web in `mural.yaml`
  settings: minReadySeconds 5 and revisionHistoryLimit 3, aligned with replicas
