// Turns a repair into what the user would do: commands, and the changes to make in an editor.
import type { ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { groupBy } from '#lib/groupBy.ts';
import type { Json } from '#lib/json.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import { fileAt } from '#linux/host/index.ts';
import { isEarlyAnswer } from './answers.ts';
import { listResetCommands } from './bootstrap.ts';
import { namespaceFlag, resourceArgument } from '../../why/steps.ts';
import { diffEdit } from '../walkthrough/editDiff.ts';
import { findHost, isRescale, isRestart, objectsOf, readObject, signatureOf } from './differences.ts';
import { parseObjectId, toManifest } from './objects.ts';
import { listWriters } from './origins.ts';
import { phrase } from './phrases.ts';
import { namePlace, nameSubject, shortenPath } from './places.ts';
import type { Repair } from './repair.ts';
import type { ScriptStep } from './scripts.ts';
import { applyDifferences, formatUninstall, isScalable, listStaticReaders, listUsers } from './trial.ts';
import { listTypedSteps } from './typed.ts';
import type { DiagnosedTask, Difference, RepairStep, TracedDifference } from './types.ts';
import { applyLines, applyValues } from './values.ts';

function formatTarget(state: ClusterState, id: string): string {
  const { kind, name, namespace } = parseObjectId(id);
  return `${resourceArgument(kind)} ${quoteWord(objectsOf(state).get(id)?.metadata.name ?? name)}${namespaceFlag(namespace)}`;
}

const onHost = (state: ClusterState, host: string | undefined, command: string, ssh = 'ssh'): string =>
  host === workHostOf(state).name ? command : `${ssh} ${host} ${command}`;

const stopContainer = (name: string): string => `sudo crictl stop $(sudo crictl ps -q --name ${name})`;

/** The API server does not print empty maps and lists. */
const formatManifest = (object: Json): string =>
  toYaml(toManifest(object)).replace(/^ *(labels|annotations|taints): (\{\}|\[\])\n/gm, '');

/** `kubectl replace --force` would wait for the users of a volume, and a saved manifest would keep its binding. */
function recreateStorage(state: ClusterState, stored: KubeObject, fixed: Json): RepairStep[] {
  const all = listUsers(state, stored);
  const [scaled, users] = [all.filter(isScalable), all.filter((each) => !isScalable(each))];
  const nameOf = ({ kind, metadata }: KubeObject): string => `${resourceArgument(kind)}/${quoteWord(metadata.name)}`;
  const names = `${users.map(nameOf).join(' ')}${namespaceFlag(users[0]?.metadata.namespace)}`;
  const ifUsed = (...commands: string[]): RepairStep[] =>
    users.length > 0 ? commands.map((command) => ({ command })) : [];
  const scale = (workload: KubeObject, replicas: number): RepairStep => ({
    command: `kubectl scale ${nameOf(workload)}${namespaceFlag(workload.metadata.namespace)} --replicas=${replicas}`,
  });
  const volume =
    stored.status?.phase === 'Bound' && objectsOf(state).get(`PersistentVolume//${stored.spec.volumeName}`);
  return [
    { text: phrase('repair.immutable') },
    ...scaled.map((each) => scale(each, 0)),
    ...ifUsed(`kubectl get ${names} -o yaml > users.yaml`, `kubectl delete ${names}`),
    { command: `kubectl delete ${nameOf(stored)}${namespaceFlag(stored.metadata.namespace)}` },
    ...(volume ? [{ command: `kubectl patch ${nameOf(volume)} -p '{"spec":{"claimRef":null}}'` }] : []),
    { command: 'vim fixed.yaml', edit: diffEdit('', formatManifest(fixed)) },
    { command: 'kubectl create -f fixed.yaml' },
    ...ifUsed('kubectl create -f users.yaml'),
    ...scaled.map((each) => scale(each, each.spec.replicas)),
  ];
}

function editObject(
  state: ClusterState,
  group: readonly Difference[],
  first: Difference,
  isRecreated: boolean,
): RepairStep[] {
  const object = readObject(state, first);
  const edit = diffEdit(formatManifest(object), formatManifest(applyValues(object, group)));
  const target = formatTarget(state, first.subject);
  if (!isRecreated) return [{ command: `kubectl edit ${target}`, edit }];
  const stored = objectsOf(state).get(first.subject);
  if (
    stored &&
    /^PersistentVolume/.test(stored.kind) &&
    (stored.status?.phase === 'Bound' || listUsers(state, stored).length > 0)
  )
    return recreateStorage(state, stored, applyValues(object, group));
  return [
    { text: phrase('repair.immutable'), command: `kubectl get ${target} -o yaml > fixed.yaml` },
    { command: 'vim fixed.yaml', edit },
    { command: 'kubectl replace --force -f fixed.yaml' },
  ];
}

/** For an object that the solution does not create, because the task has given it. */
function createObject({ type, reference }: Difference): RepairStep[] {
  if (type !== 'object' || !reference) return [];
  return [
    { command: 'vim restored.yaml', edit: diffEdit('', formatManifest(reference)) },
    { command: 'kubectl apply -f restored.yaml' },
  ];
}

function renewPods(state: ClusterState, renewal: Difference, differences: readonly Difference[]): RepairStep[] {
  const { subject } = renewal;
  const target = formatTarget(state, subject);
  if (isRescale(renewal)) {
    const edits = differences.filter((each) => each.subject === subject && each.type === 'field');
    const { replicas } = applyValues(readObject(state, renewal), edits).spec;
    return [
      { text: phrase('repair.rescale'), command: `kubectl scale ${target} --replicas=0` },
      { command: `kubectl scale ${target} --replicas=${replicas}` },
    ];
  }
  if (subject.startsWith('Deployment/')) return [{ command: `kubectl rollout restart ${target}` }];
  return /^(Pod|Job)\//.test(subject)
    ? [{ command: `kubectl get ${target} -o yaml | kubectl replace --force -f -` }]
    : [{ text: phrase('repair.deletePods', { subject: nameSubject(state, renewal) }) }];
}

/** Returns undefined if the solution's command is the way to make the change. */
function instruct(
  state: ClusterState,
  group: readonly Difference[],
  { differences, recreated, steps }: Repair,
): RepairStep[] | undefined {
  const [first] = group;
  if (!first) return [];
  const { type, host, subject, reference } = first;
  const path = quoteWord(shortenPath(state, first));
  const sudo = subject.startsWith('/home/') ? '' : 'sudo ';
  if (type === 'field' && host === undefined) return editObject(state, group, first, recreated.includes(subject));
  if (type === 'field' || type === 'lines') {
    const [machine, document] = [findHost(state, host), readObject(state, first)];
    const text = type === 'field' ? toYaml(document) : ((machine && fileAt(machine, subject)?.text) ?? '');
    const edit = diffEdit(text, type === 'field' ? toYaml(applyValues(document, group)) : applyLines(text, group));
    return [
      { command: onHost(state, host, `${sudo}vim ${path}`, 'ssh -t'), edit },
      ...listStaticReaders(state, first).map((name) => ({
        text: phrase('repair.restart', { name }),
        command: onHost(
          state,
          host,
          host === workHostOf(state).name ? stopContainer(name) : quoteWord(stopContainer(name)),
        ),
      })),
    ];
  }
  if (type === 'bootstrap') return listResetCommands(state, first).map((command) => ({ command }));
  if (type === 'unit') {
    const action = `sudo systemctl ${reference === 'active' ? 'restart' : 'stop'} ${subject}`;
    return [{ command: onHost(state, host, 'sudo systemctl daemon-reload') }, { command: onHost(state, host, action) }];
  }
  if (type === 'pods') return renewPods(state, first, differences);
  if (reference !== undefined) return undefined;
  if (type === 'release') return [{ command: formatUninstall(subject) }];
  if (type === 'file') return [{ command: onHost(state, host, `${sudo}mv ${path} /tmp/`) }];
  // A volume remains until a later step has stopped its users.
  const flag = subject.startsWith('PersistentVolume') && steps.length > 0 ? ' --wait=false' : '';
  return type === 'object' ? [{ command: `kubectl delete ${formatTarget(state, subject)}${flag}` }] : undefined;
}

/** `shown` are the differences of the first mistake. The others are left for later hints. */
export function listInstructions(
  task: DiagnosedTask,
  state: ClusterState,
  repair: Repair,
  shown: readonly TracedDifference[],
): RepairStep[] {
  const { reference } = repair.comparison;
  const listCommands = (steps: readonly ScriptStep[], applied: readonly Difference[]): RepairStep[] => {
    const loadState = (): ClusterState =>
      applied.length > 0 ? applyDifferences(state, reference.state, applied).cluster.state : state;
    const typed = listTypedSteps(task, loadState, reference, steps);
    return typed.length > 0 ? [{ text: phrase('repair.solution') }, ...typed] : [];
  };
  const restarts = repair.differences.filter(
    (each) => isRestart(each) && !shown.some(({ subject, type }) => subject === each.subject && type === each.type),
  );
  // Removing the user's attempt is no repair without what replaces it, and an object is recreated only once.
  const isRemoval = shown.every((each) => each.reference === undefined || each.reference.length === 0);
  const replacements = repair.differences.filter(
    (each) =>
      (isRemoval || repair.recreated.includes(each.subject)) &&
      each.subject === shown[0]?.subject &&
      !isRestart(each) &&
      !shown.some((other) => signatureOf(other) === signatureOf(each)),
  );
  const edits = repair.steps.length > 0 ? repair.undone : [...shown, ...replacements, ...restarts];
  const writers = new Set<number | undefined>();
  const groups = [...groupBy(edits, ({ type, host, subject }) => `${type} ${host} ${subject}`).values()];
  const instructions = groups.flatMap((group) => {
    const { type, subject = '' } = group[0] ?? {};
    // The values of a Secret are encoded, so one that the user has created is easier to create again.
    const isOwnSecret = type === 'field' && subject.startsWith('Secret/') && !objectsOf(task.start).has(subject);
    const creation = reference.steps.filter(
      ({ line }) =>
        line.includes(' secret ') && line.includes(` ${parseObjectId(subject).name} `) && line.includes(' create '),
    );
    if (isOwnSecret && creation.length === 1)
      return [{ command: `kubectl delete ${formatTarget(state, subject)}` }, ...listCommands(creation, [])];
    const own = instruct(state, group, repair);
    const numbers = own
      ? []
      : group.flatMap((each) => listWriters(reference, each)).filter((number) => !writers.has(number));
    for (const number of numbers) writers.add(number);
    if (own) return own;
    const commands = listCommands(
      reference.steps.filter((_, i) => numbers.includes(i + 1)),
      [],
    );
    return commands.length > 0 || numbers.length === 0 ? commands : group.flatMap(createObject);
  });
  const [first] = shown;
  const move: RepairStep[] =
    first?.origin.kind === 'misplaced' && first.host !== undefined
      ? [{ text: phrase('repair.move', { place: namePlace(state, first) }) }]
      : [];
  return [...move, ...instructions, ...listCommands(repair.steps, repair.undone)];
}

export const adviseRetry = (command: number | undefined, text = phrase('repair.retry')): RepairStep => ({
  text,
  command: command ? `cka-lab review --retry ${command}` : 'cka-lab reset',
});

/** A repair that has not passed all checks may not be enough. If it deletes something, it may also cost points. */
export function addFallback(
  task: DiagnosedTask,
  { proof, recreated, differences, comparison }: Repair,
  instructions: RepairStep[],
  command: number,
): RepairStep[] {
  const isEarly = (each: Difference): boolean => isEarlyAnswer(task, comparison.reference, each);
  if (proof === 'steps' || (proof === 'edit' && !differences.some(isEarly))) return instructions;
  if ((proof !== 'edit' && recreated.length > 0) || instructions.length === 0) return [adviseRetry(command)];
  return [...instructions, adviseRetry(command, phrase('repair.unproven', { number: command }))];
}
