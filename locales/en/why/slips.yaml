# Errors in a command or a manifest. Records of attempts save these keys, so the file keeps its name.
command: the command
inFile: '{file}'
atLine: '{file}, line {line}'
program: There is no program {word}. Its name is kubectl.
subcommand: '`{command}` has no command {word}. The closest is {meant}.'
noSubcommand: '`{command}` needs one of these words before the name: {names}.'
createPod: '`kubectl create` has no command for a Pod. `kubectl run` creates one.'
needsManifest: '`kubectl create` has no command for the kind {kind}. Write a manifest, and run `kubectl apply -f` with its file.'
separator: '`kubectl exec` needs `--`, with a space on each side, before the command that runs in the container.'
bracket: A closing bracket is missing. Each `{` needs a `}`, and each `[` needs a `]`.
dashes: The flag --{name} needs two dashes.
flag: This command has no flag {word}. The closest is {meant}.
required: This command takes its {word} from the flag --{word}, not from an argument.
fileFlag: A file name needs the flag -f before it.
file: There is no file {word}, but there is {meant}.
noType: '{word} is the name of an object. kubectl needs its type before the name.'
type: The API server has no resource type {word}. The closest is {meant}.
field: There is no field {word} at this path. The closest is {meant}.
container: '`kubectl set image` takes CONTAINER=IMAGE. The containers of this object are: {names}.'
slash: This command takes the name of a Pod without a type, or else TYPE/NAME. It has read {word} as the name.
bareName: This command takes a name without a type. It has read {word} as the name.
onlyName: This command takes a name without a type. Omit {word}.
notPod: '{word} is the name of a {type}. This command reads a name without a type as that of a Pod.'
joinType: 'This command takes the type and the name as one word: TYPE/NAME.'
splitType: This command takes the type and the name as two words, without a slash.
twoTypes: The command has the type twice. Omit {word}.
format: There is no output format {word}. The closest is {meant}.
pair: On the command line, join a key and its value with `=`, and without spaces.
edit: kubectl rejected your edit, and saved a copy as {file}. Edit the object again, or correct the copy and pass it to `kubectl replace -f`.
emptyVariable: The variable {name} is empty, so the request goes to `{url}`.
renamed: '`kubectl edit` cannot change the apiVersion, the kind or the name of an object. Create a new object instead.'
rejected: The manifest {file} is not valid.
message: '{file} contains the message `{line}`, not a manifest. kubectl prints a manifest only with `--dry-run=client -o yaml`, which must come before any `--`.'
tab: This line is indented with a tab, which YAML does not allow. Replace each tab with spaces.
syntax: 'The YAML has a mistake in or before line {line}: {message}. Keys of the same level must start in the same column, and each colon needs a space after it.'
misspelled: The kind {kind} has no field {field}. Replace {name} with {meant}.
elsewhere: 'If the name is right, move it to: {homes}.'
unknownField: The kind {kind} has no field {field}. `kubectl explain {path}` lists the fields at this level.
noKind: The API server does not serve this combination of apiVersion and kind. Both are case-sensitive.
needs:
  object: '{field} must be a map, with one `key: value` on each line.'
  array: '{field} must be a list, in which each item starts with a dash and a space.'
  string: '{field} must be a string. A number, true or false is a string only in quotes.'
  number: '{field} must be a number, without quotes or a unit.'
  bool: '{field} must be true or false, without quotes.'
  quantity: '{field} must be a quantity, such as 500Mi or 1Gi for bytes, and 250m or 2 for CPU. The units are case-sensitive.'
header: Write `{line}`.
colon: A key needs a colon after it, and a space before its value. Write `{line}`.
dashSpace: The dash of a list item needs a space after it. Write `{line}`.
addDash: A list is needed here. Write `{line}`.
removeDash: This line does not start a list item. Replace its dash with a space.
extraDash: This dash starts a new list item, but the line belongs to the item above it. Replace the dash with a space.
quote: The value needs quotes. Write `{line}`.
unquote: The value must not have quotes. Write `{line}`.
closeQuote: The closing quote is missing. Write `{line}`.
shift: This line is indented by {from} spaces. With {to}, it becomes {field}, and the manifest is valid.
shiftBlock: This block of {count} lines is indented by {from} spaces. Shifted to {to}, it becomes {field}, and the manifest is valid.
replaced: '`{usage}` exists only in older versions. Use `{replacement}` instead.'
removed: '`{usage}` exists only in older versions. Omit `{part}`.'
otherVersion: The kind {kind} has the field {field} in {version}, but not in {used}.
needsRoot: The command needs root permissions. With sudo, it succeeds.
releaseNamespace: The release {name} is in namespace {namespace}, and Helm looks in only one namespace.
staleVersion: '{name} has changed since you saved {file}, so the resourceVersion in the file is stale. Without that line, the command succeeds, but it can overwrite the newer change.'
kustomize: A kustomization is not a manifest. Pass the directory that contains it, with -k.
kustomizationField: A kustomization has no field {name} at this level. Check its spelling and its indentation.
patchPath: 'An item of patches is a map, not a file name. Write `- path: {file}`.'
patchTarget: The patch applies to the object in {file}.
patchObject: The patch applies to {object}.
patchContainer: 'The patch names container {name}, which {object} does not have. Containers are merged by name, so the patch adds one without an image. Use one of these names: {names}.'
patchMissingPath: The path {path} of the patch needs {missing}, which {object} does not have. An `add` operation creates only the last part of its path, and `replace` and `remove` need the whole path.
patchNoTarget: The patch names {target}, and no resource matches it.
patchSelector: 'No resource matches the target of the patch ({target}), so the patch changes nothing.'
patchResources: 'When the patch is applied, the kustomization has: {resources}.'
patchResourcesWithoutResources: The kustomization has no resources.
patchAffix: A patch is applied before the namePrefix and nameSuffix of its own kustomization, so use the name without them.
patchMergeKey: 'The item {item} of the patch needs the field {key}, because the items of this list are merged by it. The target has these values: {values}.'
patchMergeKeyWithoutValues: The item {item} of the patch needs the field {key}, because the items of this list are merged by it.
patchLevel: 'The kind {kind} has no field {field}, so the patch cannot set it. Move it to: {homes}.'
patchType:
  json: This patch is a list of operations, so it needs --type=json.
  notJson: With --type=json, a patch is a list of operations, but this one is a part of an object.
  merge: A custom resource does not support the default patch type, a strategic merge. Use --type=merge, with which a list in the patch replaces the whole list.
  strategic: With --type=merge, a list in the patch replaces the whole list. The default type merges the items by their key, such as the name of a container.
onControlPlane: '{host} has no file {path}, but the control plane node {node} has it.'
wrongHost: The command ran on {host}, which is not a control plane node. Log in with `ssh {node}` from the base host, and run it there.
onTaskHost: '{host} has no file {path}, but {node} has it.'
notTaskHost: The command ran on {host}, but the task is on {node}. Log in with `ssh {node}` from the base host, and run it there.
alreadyJoined: The command ran on {host}, which is already a control plane node. `kubeadm join` must run on the host that should join.
notNode: The command ran on {host}, which is not a node of the cluster. It needs {needed} on a node.
logIn: Log in with `ssh {node}`, and run it there.
logInToOne: 'Log in to the node that you mean, and run it there: {logins}.'
upgradeNode: To upgrade a worker node, run `sudo kubeadm upgrade node` on it instead.
