# The diagnosis of a failed task: where the mistake is, what differs, which command caused it, and the repair.
label:
  mistake: 'Mistake:'
  # For a mistake in work that is not submitted, which may be a step of the user's method.
  reason: 'Why it fails:'
  irreversible: 'Mistake:'
  probable: 'Observed:'
  unfinished: 'Not done yet:'
  hidden: 'Cause:'
  repair: 'Repair:'
next: The next requirement is "{title}".
waiting: The cluster needs a moment. The checks pass within about a minute, without another change.
subject:
  object: '{kind} {name}'
  namespaced: '{kind} {name} in namespace {namespace}'
  volume: the PersistentVolume of PVC {name}
  field: '{field} of {subject}'
  setting: '{code} under {section}'
  ownFile: '{name}'
  onHost: '{name} on {host}'
  kernel: the kernel of {host}
  requirement: the requirement "{title}"
# Clauses that describe a place and judge nothing. A verdict makes a sentence of one.
state:
  missing: '{subject} does not exist'
  missingKind: A suitable {kind} is missing
  missingFile: A suitable file is missing in {subject}
  notEnabled: '{subject} is not enabled'
  exists: '{subject} exists'
  patchFile: '{subject} applies the patch in {file}'
  orphaned: '{subject} no longer belongs to its controller'
  unselected: '{subject} no longer matches the selector of its controller'
  remains: '{subject} still exists'
  field: '{subject} has {setting}'
  noField: '{subject} has no {setting}'
  changed: '{place} was changed from {old} to {value}'
  removed: '{place} was removed'
  entry: '{subject} has {value} in {field}'
  noEntry: '{subject} lacks an entry in {field}'
  noEntryFor: '{subject} has no entry for {value} in {field}'
  order: '{subject} has the entries of {field} in another order'
  split: '{subject} has two separate entries in {field} instead of one combined entry'
  secret: The key {key} of {subject} decodes to {value}
  released: '{subject} still refers to the deleted PVC {claim}, so no new PVC can bind to it'
  cordoned: '{name} is still cordoned'
  nowCordoned: '{name} is cordoned'
  notCordoned: '{name} is not cordoned'
  line: '{subject} has the line {line}'
  lines: '{subject} has the lines {lines}'
  noLine: '{subject} lacks a line'
  noLineWith: '{subject} lacks a line with {key}'
  indentation: '{subject} has the line {line} at another indentation'
  oldContent: '{subject} still has its old content'
  newContent: '{subject} has other content'
  permissions: '{subject} has the mode {mode} and the owner {owner}'
  chartVersion: '{subject} uses version {version} of its chart'
  history: '{subject} has another history of revisions'
  credentials: '{subject} has other credentials'
  notInstalled: The package {subject} is not installed
  version: The package {subject} has version {version}
  held: The package {subject} is on hold
  notHeld: The package {subject} is not on hold
  swap: '{host} still has swap turned on'
  rule: The firewall of {host} has the rule {rule}
  otherRules: The firewall of {host} no longer has its original rules
  running: '{subject} is still running'
  stopped: '{subject} is not running'
  staleUnit: '{subject} needs a restart'
  staleUnitFile: '{subject} needs `systemctl daemon-reload`, and then a restart'
  stalePods: The Pods of {subject} need a restart
  overlappingPods: A rolling restart of {subject} is not enough, because all its Pods must stop before new ones start
  staleObject: '{subject} needs to be recreated'
  worker: '{host} joined as a worker node, without `--control-plane`'
  separateCluster: '{host} has a cluster of its own instead of joining this one'
  initFlag: The cluster on {host} was initialized without the {flag} that the task states
answer:
  empty: '{subject} is empty'
  value: '{subject} contains {line}'
  lines: '{subject} has lines such as {line}'
  otherPem: '{subject} contains another certificate or key'
  incomplete: '{subject} has only a part of the answer'
  repeated: '{subject} has some lines more than once'
  order: '{subject} has the right lines in another order'
  spacing: '{subject} has the right text with other spaces or line breaks'
verdict:
  none: '{state}.'
  change: '{state}, which has to change.'
  remove: '{state}, and has to be removed.'
  stated: '{state}, but the task asks for {value}.'
  typo: '{state}, and {word} is misspelled.'
  fails: '{state}, which fails the check "{title}".'
  mergedRule: '{subject} has one rule for permissions that need separate rules.'
  swapped: '{subject} has {first} and {second}, and these two values are swapped.'
  partial: '{step} changed {subject}, but that is only a part of the repair, so the check "{title}" still fails.'
  moduleNotAtBoot: '{step} loaded the module {name} on {host}, but it is not loaded at boot, so the check "{title}" still fails.'
  undo: Undoing this makes the check "{title}" pass.
  harm: This change would fail the check "{title}" even if everything else were repaired.
  traced: '{state}, and the present failure leads back to this value.'
  namespace: '{subject} is in namespace {found}, but it belongs in {wanted}.'
item:
  numbered: item {number}
  constraints: the constraints
  next: Continue with {item}.
  fails: '{state}, which fails {item}.'
  check: A check of {item} fails.
  since: A check of {item} has failed since {step}.
observed:
  check: The check "{title}" fails.
  since: The check "{title}" has failed since {step}.
  sameSince: It has failed since {step}.
  finding: 'Expected: {expected}. Found: {found}.'
  permanent: This cannot be undone.
  blocking: A change of yours will block the repair of the fault.
  standing: These changes of yours are still in place, and the task can be solved without them.
step:
  command: your {line} at {time}
  save: your edit of {line} at {time}
  withCommand: at {time}, with {line}
  inEditor: at {time}, in the editor
# Facts from the record of the commands.
origin:
  set: You set it {action}.
  setBoth: You set them {action}.
  viaFile: You wrote that in {file} {action}, and {step} read the file.
  result: This comes from {step}.
  created: You created it {action}.
  deleted: You deleted it {action}.
  # These four state what the user did, and not what it was meant for. Saved diagnoses have their keys.
  createdInstead: You created {actual} {action}.
  setInstead: You set {actual} {action}.
  drainedInstead: You drained {name} {action}.
  cordonedInstead: You cordoned {name} {action}.
  reconfigured: You changed {subject} {action}.
  enabled: You enabled it {action}.
  error: '{step} failed: {error}'
  failed: '{step} failed.'
  namespace: It looked in namespace {found}, and not in {wanted}.
  noNamespace: '{step} has no `-n {wanted}`, so {subject} has the result for another namespace.'
  unscoped: '{step} has no `-n {wanted}`, so it ran in another namespace.'
  unscopedScript: '{subject} has a command without `-n {wanted}`, which runs in another namespace.'
  warning: '{step} warned: {warning}'
  dryRun: '{step} was only a dry run.'
  otherHost: '{step} ran on {found}, and not on {wanted}.'
  onlyDefined: Your file {file} defines it, but you have not applied the file.
  unapplied: You have changed this in {file}, but you have not applied that version.
# The rules behind common traps. text/lessons.ts selects them.
lesson:
  octalMode: 'A file mode is octal only with a leading zero: YAML reads `0440` as 288, and `440` as another mode.'
  quotedTag: '`newTag` must be a string, and YAML reads a tag such as 1.27 as a number unless it is in quotes.'
  peers: Selectors in one entry must all match (AND). Each dash starts another entry, and any one entry is enough (OR).
  dash: In YAML, each dash starts a new entry of the list.
  commandWords: Each word of `command` and `args` is its own list item, and the first is the program. Only a shell splits a line, as in `[sh, -c, "LINE"]`.
  policyTypes: A policy restricts only the directions in `policyTypes`, and allows nothing in a listed direction that has no rules.
  peerNamespace: Without a `namespaceSelector`, a `podSelector` matches only Pods in the policy's own namespace.
  newline: '`echo` adds a newline, which becomes part of the value. Use `echo -n`, or `--from-literal`.'
  encodedTwice: '`--from-literal` and `stringData` take plain text, and encode it themselves.'
  chartVersion: Without `--version`, Helm takes the newest chart. That flag names the chart's version, not the application's, and `helm search repo --versions` lists both.
  header: kubectl prints a header line above a table, also with `-o custom-columns`, unless you add `--no-headers`.
  helmValues: With `--set` or `-f`, `helm upgrade` drops the earlier values unless you add `--reuse-values`.
  helmHistory: '`helm uninstall` also deletes the history of a release, unless you add `--keep-history`.'
  memoryUnit: '`Mi` and `Gi` are powers of 1024, `M` and `G` are powers of 1000, and `m` is a thousandth of a byte.'
  cpuUnit: A CPU value without a unit counts whole cores, and `100m` is a tenth of one.
  targetPort: Clients connect to `port`. `targetPort` is where the container listens, and it defaults to `port`.
  selector: A Service sends traffic only to Pods that have every label of its selector.
  backendPort: The port of a backend must be a `port` of its Service.
  pathType: '`Exact` matches one path, and `Prefix` also those below it. In `--rule`, a final `*` selects `Prefix`.'
  apiGroup: A rule covers a resource only in its API group, and `""` is the core group. `kubectl api-resources` lists the groups.
  subject: A subject matches by kind and name, and a ServiceAccount also by its own namespace. Nothing checks that it exists.
  storageClass: A PVC binds only to a volume of the same class. Without `storageClassName`, it gets the default class.
  accessModes: A PVC binds only to a volume that offers every access mode that it requests.
  mergedFlags: kubectl merges repeated flags, so every `--verb` and `--resource-name` applies to every `--resource`.
  toleration: 'Each taint needs a toleration that matches its key, value and effect. `operator: Exists` matches any value.'
  providers: The first provider encrypts new data. The others only read existing data.
  namespace: Without `-n` or `metadata.namespace`, a command uses the namespace of the current context.
  enable: '`systemctl enable` starts a unit only at the next boot, unless you add `--now`.'
  daemonReload: A restart uses a changed unit file only after `systemctl daemon-reload`.
  environment: A container gets its environment variables when it starts, and most programs read their files only then.
  staticPodPath: The kubelet reads static Pods only from the `staticPodPath` in its configuration, `/var/lib/kubelet/config.yaml`.
  manifestCopy: The kubelet reads every file in this directory whose name does not start with a dot, so keep backups elsewhere.
  standardError: '`crictl logs` prints a container''s errors to standard error, which a pipe or `>` captures only with `2>&1`.'
repair:
  immutable: The field cannot be changed, so recreate the object.
  restart: Restart {name}, which reads the file only when it starts.
  wait: Wait about {seconds} seconds.
  rescale: A rolling update is not enough here, so scale to zero and back.
  retry: Continue from the state before {step}. The task can be solved from there.
  reset: No repair was found for this state, so start the task again.
  onlyUndoes: This only undoes what you changed, so checks may still fail.
  remaining:
    one: After this, one check still fails.
    other: After this, {count} checks still fail.
# What a check adds to its diagnosis.
check:
  cause: '{step} failed. {cause}'
  others:
    one: There is another cause, which the next check names once you have corrected this one.
    other: There are {count} more causes. Correct this one, and check again to see the next.
  unexplained:
    one: There is more to do. After you correct this, one check still fails.
    other: There is more to do. After you correct this, {count} checks still fail.
  stoppedAfterOne: The search stopped early, so it may have missed something else.
hint:
  where: where to look
  what: what differs
  rule: the rule
  cause: the cause
  repair: the repair
  passage: Docs > {passage}
  goBack: Press {key} to go back.
  look: Look at {place}.
  find: Find what is wrong there, with a command of your own.
  found: 'You found it:'
  compare: Compare this line with the task.
  sideEffects: '`cka-lab review` lists your commands, and can retry from any of them.'
  backup: You left {backup} among the static Pod manifests on {host}. The kubelet reads files with any extension, and runs this one instead of {original}. Move it out of the directory.
  actions: 'What to do: {actions}.'
  solution: Solution
  solutionCost: If you open the solution, this attempt will not count as practiced.
