# The diagnosis of a failed task: where the mistake is, what differs, which command caused it, and the repair.
label:
  mistake: 'Mistake:'
  irreversible: 'Mistake:'
  probable: 'Probable mistake:'
  unfinished: 'Not done yet:'
  hidden: 'Cause:'
  repair: 'Repair:'
others:
  one: There is one more mistake.
  other: There are {count} more mistakes.
subject:
  same: the {kind}
  sameFile: 'the same file'
  object: '{kind} {name}'
  namespaced: '{kind} {name} in namespace {namespace}'
  volume: the PersistentVolume of PVC {name}
  field: '{field} of {subject}'
  ownFile: '{name}'
  file: '{name} on {host}'
  unit: '{name} on {host}'
  package: '{name} on {host}'
  kernel: '{name} in the kernel of {host}'
  requirement: the requirement "{title}"
next: The next requirement is "{title}".
missing: '{subject} does not exist.'
extra: '{subject} must not exist.'
remains: '{subject} still exists.'
deleted: '{subject} was deleted, but the task needs it.'
lostVolume: '{subject} was deleted together with its data, because its reclaim policy was still `Delete`.'
lostHistory: '{subject} was uninstalled without `--keep-history`, but the task needs its history.'
permanent: 'This cannot be undone.'
untolerated: '{subject} does not tolerate the taint {taint} of node {node}.'
otherRevision: '{subject} was rolled back to another revision than the one that the task needs.'
staleJob: '{subject} must be created again, because a Job keeps the template that its CronJob had at the time.'
bootstrap:
  separate: '{host} has a cluster of its own, because `kubeadm init` ran instead of `kubeadm join`.'
  flag: The cluster on {host} was initialized without the {flag} that the task needs.
  worker: '{host} joined the cluster as a worker node, because `kubeadm join` ran without `--control-plane`.'
unset: '{subject} is not set.'
field:
  changed: In {subject}, {field} was changed from {old} to {value}, but it must stay as it was.
  removed: In {subject}, {field} was removed, but it must stay as it was.
  missing: '{subject} has no {field}.'
  lacksEntry: In {subject}, {field} lacks an entry.
  lacksStated: In {subject}, {field} lacks an entry for {value}.
  incomplete: In {subject}, {field} is {value}, which lacks an entry.
  wrong: In {subject}, {field} is {value}, but the task needs another value.
  unchanged: In {subject}, {field} is still {value}.
  extra: In {subject}, {field} is {value}, which does not belong there.
  remains: '{subject} still has {field}, which is {value}.'
  unwanted: '{subject} has {field}, which must be removed.'
  mismatch: '{other} refers to {name}, but {place} is {value}.'
  defaulted: '{subject} was created without {field}, so it got the default, {value}.'
  unit: 'In {subject}, {field} is {value}, which has the wrong unit.'
  order: 'In {subject}, the entries of {field} are in the wrong order.'
  extraEntries: 'In {subject}, {field} has the entries {value}, which do not belong there.'
  wrongEntry: In {subject}, {field} has {value}, but the task needs another entry.
  extraEntry: In {subject}, {field} has {value}, which does not belong there.
  command: In {subject}, container {name} runs {value}, which does not do what the task needs.
  split: In {subject}, the entries [{first}] and [{second}] of {field} are separate, but belong in one entry. Each dash starts a new one.
  ineffective: In {subject}, {field} is {value}, which does not meet the requirement.
lines:
  removed: The line {line} was removed from {place}, but it must stay.
  missing:
    one: '{place} lacks a line.'
    other: '{place} lacks some lines.'
  missingKey: '{place} lacks a line with {key}.'
  wrong: In {place}, the line {line} is not what the task needs.
  extra: In {place}, the line {line} does not belong where it is.
  indentation: In {place}, the line {line} has the wrong indentation.
  unchanged: '{place} still has the line {line}.'
answer:
  empty: '{subject} is empty.'
  wrong: '{subject} contains {line}, which is not what the task asks for.'
  otherPem: '{subject} contains another certificate or key than the one that the task asks for.'
  stderr: 'Without `2>&1`, a pipe or `>` does not capture standard error.'
  column: 'That value is in the right row, but in the column {column}.'
  allWrong: The lines of {subject}, such as {line}, are not what the task asks for.
  extra:
    one: '{subject} has a line that does not belong: {line}.'
    other: '{subject} has {count} lines that do not belong, such as {line}.'
  missing:
    one: '{subject} lacks one line.'
    other: '{subject} lacks {count} lines.'
  repeated: '{subject} has some lines more than once.'
  order: The lines of {subject} are in the wrong order.
  spacing: '{subject} has the right text, but with other spaces or line breaks.'
file:
  content: '{subject} does not have the content that the task needs.'
  unchanged: '{subject} still has its old content.'
  owner: '{subject} is owned by {owner}, but the task needs another owner.'
  permissions: '{subject} has the mode {mode} and the owner {owner}, which is not what the task needs.'
package:
  missing: The package {subject} is not installed.
  version: The package {subject} has version {version}, but the task needs another one.
  held: The package {subject} is on hold.
  notHeld: The package {subject} is not on hold.
restart:
  unit: '{subject} has not been restarted since its configuration changed.'
  pods: '{subject} has not been restarted, so its containers still use the old configuration.'
  oldPods: The Pods of {subject} have not been recreated.
stopped: '{subject} is not running.'
running: '{subject} is still running.'
setting: '{subject} is {value}, which is not what the task needs.'
revision: '{subject} is at revision {revision}, and its history is not what the task needs.'
toolFile: A {tool} command updates {subject}, but that has not happened.
missingTool: A {tool} command is still needed.
missingStep: A step is still needed.
lastFailed: Your last change, {command}, failed.
failedStep: The task needs the effect of {command}, which failed.
violated: The check "{title}" has failed since {command}.
irreversible: The check "{title}" has failed since {command}. This cannot be undone.
command:
  typed: command {number}, {line}
  save: your edit of {file}
  earlier: an earlier command
origin:
  wrote: Caused by {command}.
  refused: The change was not made, because of an error in {command}.
  dryRun: The change was not made, because of `--dry-run` in {command}.
  createdElsewhere: You created {actual} instead, with {command}.
  misplaced: You put the value in {actual} instead, with {command}.
  onlyInFile: The change is only in the file {file}, which has not been applied.
  notRestarted: The change was made by {command}.
repair:
  solution: 'The solution does this with:'
  immutable: The field cannot be changed, so recreate the object.
  deletePods: Delete the Pods of {subject}, so that they are recreated.
  restart: 'Restart {name}, which reads the file only when it starts, and wait until it is ready.'
  move: It belongs in {place}.
  wait: Wait about {seconds} seconds.
  rescale: The old Pods leave no room for new ones, so scale to zero, wait until they are gone, and scale back.
  unproven: If the task still fails, continue from the state before command {number}.
  retry: Continue from the state before that command.
hint:
  where: where to look
  what: what differs
  repair: the repair
  look: Look at {place}.
  find: Find what is wrong there, with a command of your own.
  failing: Something still fails.
  findCause: Find out why, with a command of your own.
  found: 'You found it:'
  compare: Compare this line with the task.
  noRepair: No small repair was found. Run `cka-lab reset` to start again, or compare your work with the solution.
