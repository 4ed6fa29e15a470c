// Traces a difference to the command that caused it, or finds out why no command had the intended effect.
import type { ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { isSimilarName } from '#lib/formats/editDistance.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import { fileAt } from '#linux/host/index.ts';
import { findHost, isRestart, objectsOf, readObject } from './differences.ts';
import { isScratchFile } from './files.ts';
import { isReadOnly, isWait, summarizeCommand } from './lines.ts';
import { parseObjectId, summarizeRelease, toWritten } from './objects.ts';
import type { ScriptRun } from './scripts.ts';
import type { DiagnosedTask, Difference, Origin, Work, WorkStep } from './types.ts';
import { listScalars, measureSimilarity, sharesValues, valueAt } from './values.ts';

export const baseNameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** Reads the place of a difference in any state. For something that is missing, it reads what would contain it. */
function readPlace(state: ClusterState, difference: Difference): Json {
  const { type, host: name, subject, path, line, mine, reference } = difference;
  const countLines = (text: Json): Json =>
    typeof text === 'string' &&
    [mine, reference].map((lines) => lines.filter((each: string) => text.split('\n').includes(each)).length);
  if (type === 'release') return summarizeRelease(objectsOf(state), subject);
  if (type === 'object' || type === 'pods') return objectsOf(state).get(subject)?.metadata.uid;
  if (type === 'field') {
    const object = readObject(state, difference);
    if (line !== undefined) return countLines(valueAt(object, path));
    return [valueAt(object, path.slice(0, -1)) !== undefined, valueAt(object, path)];
  }
  const host = findHost(state, name);
  if (type === 'kernel') return valueAt(host?.kernel, path);
  if (type === 'package') return host?.packages?.[subject];
  if (type === 'unit') return host?.units[subject]?.active === 'active';
  const file = host && fileAt(host, subject);
  return type === 'lines' ? countLines(file?.text) : file && [file.text, file.mode, file.owner];
}

/** A plain `ssh HOST` runs its standard input. */
const mayChangeState = ({ kind, line, input, writesFile }: WorkStep): boolean =>
  kind === 'save' ||
  writesFile ||
  (/^ssh \S+$/.test(line) && input ? !isReadOnly(input) : !(isReadOnly(line) || isWait(line)));

/** A change that takes effect during a wait belongs to the step before it. Returns the number of that step. */
export const findActingStep = (steps: readonly WorkStep[], index: number): number | undefined =>
  steps.slice(0, index + 1).findLastIndex(mayChangeState) + 1 || undefined;

/** Returns the number of the last step that changed what `read` returns. */
export function findLastChange({ steps, state }: Work, read: (state: ClusterState) => Json): number | undefined {
  const now = read(state);
  const index = steps.findLastIndex((step) => {
    const before = step.loadBefore();
    return before !== undefined && !deepEqual(read(before), now);
  });
  return findActingStep(steps, index);
}

/** Reads the whole object or file. */
const readSubject = (state: ClusterState, difference: Difference): Json =>
  difference.type === 'field'
    ? readObject(state, difference)
    : readPlace(state, difference.type === 'lines' ? { ...difference, type: 'file' } : difference);

/** If no step changed the place itself, the last one that changed its object or file has left it out. */
export const findWriter = (work: Work, difference: Difference): number | undefined =>
  findLastChange(work, (state) => readPlace(state, difference)) ??
  findLastChange(work, (state) => readSubject(state, difference));

export const findWritingLine = (work: Work, difference: Difference): string =>
  work.steps[(findWriter(work, difference) ?? 0) - 1]?.line ?? '';

/** Several commands can build one file, such as a kubeconfig. */
export function listWriters(script: ScriptRun, difference: Difference): (number | undefined)[] {
  const last = findWriter(script, difference);
  if (difference.type !== 'file') return [last];
  const lastAbsence = script.steps.findLastIndex(({ after }) => !readPlace(after, difference));
  const earlier = script.steps.flatMap(({ line, loadBefore, after }, i) => {
    const before = i > lastAbsence && line.includes(baseNameOf(difference.subject)) && loadBefore();
    return before && !deepEqual(readPlace(before, difference), readPlace(after, difference)) ? [i + 1] : [];
  });
  return [...earlier, last];
}

const contentOf = (value: Json): Json => value?.text?.trim().split(/\s+/) ?? { ...value, metadata: undefined };

const wordsOf = (value: Json): string[] => [value].flat().join(' ').trim().split(/\s+/);

/** Whether the user's `extra` has what `missing` lacks, in another namespace, object, field, file or host. */
function isMisplaced(missing: Difference, extra: Difference): boolean {
  if (missing.type === 'object' || missing.type === 'release') {
    if (extra.type !== missing.type || missing.mine || extra.reference) return false;
    const [wanted, found] = [parseObjectId(missing.subject), parseObjectId(extra.subject)];
    const isSameKind = wanted.kind === found.kind;
    if (wanted.name === found.name)
      return isSameKind || wanted.kind.replace('Cluster', '') === found.kind.replace('Cluster', '');
    const similarity = measureSimilarity(contentOf(missing.reference), contentOf(extra.mine));
    return isSameKind && (isSimilarName(found.name, wanted.name) || similarity > 0.8);
  }
  if (missing.type === 'file') {
    if (extra.type !== 'file' || missing.mine || extra.reference || missing.reference.directory) return false;
    const isSameName = isSimilarName(baseNameOf(extra.subject), baseNameOf(missing.subject));
    return (
      isSameName ||
      baseNameOf(extra.subject) === baseNameOf(missing.subject) ||
      (extra.mine.text !== '' && extra.mine.text === missing.reference.text)
    );
  }
  if (missing.line !== undefined) {
    if (missing.reference.join('').trim().length < 8 || extra.mine === undefined || missing.subject !== extra.subject)
      return false;
    if (extra.line !== undefined && missing.host === extra.host && deepEqual(missing.path, extra.path)) return false;
    return measureSimilarity(wordsOf(missing.reference), wordsOf(extra.mine)) > 0.6;
  }
  if (extra.type !== missing.type || missing.reference === undefined || extra.mine === undefined) return false;
  const keyOf = ({ path }: Difference): Json => path.findLast((key) => typeof key === 'string');
  const isSibling = missing.subject === extra.subject && deepEqual(missing.path.slice(0, -1), extra.path.slice(0, -1));
  if (isSibling && typeof missing.path.at(-1) === 'number') return false;
  const isSameSetting =
    missing.type === 'field'
      ? keyOf(missing) === keyOf(extra) || (isSibling && extra.reference === undefined)
      : missing.subject === extra.subject;
  return isSameSetting && measureSimilarity([missing.reference].flat(), [extra.mine].flat()) > 0.7;
}

/** Whether the user's `extra` has the values that `missing` lacks in another form, such as affinity for a `nodeSelector`. */
export const isSubstitute = (missing: Difference, extra: Difference): boolean =>
  [missing, extra].every(
    ({ type, subject, line }) => type === 'field' && subject === missing.subject && line === undefined,
  ) &&
  missing.mine === undefined &&
  extra.reference === undefined &&
  typeof extra.mine === 'object' &&
  sharesValues(extra.mine, missing.reference);

/** Returns the scratch files of the user by path. */
function listScratchFiles(task: DiagnosedTask, { state }: Work): [path: string, text: string][] {
  const { name, files } = workHostOf(state);
  return Object.entries(files).flatMap(([path, { text }]): [string, string][] =>
    isScratchFile(task, name, path) ? [[path, text]] : [],
  );
}

const hasWord = (text: string, word: string): boolean => text.split(/[^\w.-]+/).includes(word);

export interface TracingContext {
  task: DiagnosedTask;
  work: Work;
  /** The commands of the solution. Typing one of them is never a mistake. */
  solution: readonly WorkStep[];
  /** All differences, and whether one of them is on the way to the solution. */
  differences: readonly Difference[];
  isPending(difference: Difference): boolean;
  /** The differences of the repair. */
  repaired: readonly Difference[];
}

/** Finds a later command that was meant to make the change, but failed or was a dry run. */
function findIneffective({ task, work, solution }: TracingContext, difference: Difference): Origin | undefined {
  const { host, subject } = difference;
  const { kind, name } = host ? { kind: '', name: baseNameOf(subject) } : parseObjectId(subject);
  const scratch = listScratchFiles(task, work);
  const isAbout = ({ line, input = '' }: WorkStep): boolean => {
    const manifests = [
      input,
      line.replace(/ -- .*/, ''),
      ...scratch.flatMap(([path, text]) => (line.includes(baseNameOf(path)) ? [text] : [])),
    ].join('\n');
    const hasOtherKind = /\bkind: /.test(manifests) && !hasWord(manifests, kind);
    return hasWord(manifests.replace(/(-n|--namespace)[ =]\S+/g, ''), name) && (host !== undefined || !hasOtherKind);
  };
  const isDryRun = ({ line }: WorkStep): boolean =>
    /--dry-run/.test(line) && !/[|>]|-o ?=?(yaml|json)/.test(line.split('\n')[0] ?? '');
  const isWrite = ({ line }: WorkStep): boolean =>
    !isReadOnly(line) &&
    (host !== undefined || /\b(k|kubectl|helm) (?!.*\b(exec|get|describe|logs)\b)/.test(line.split('\n')[0] ?? ''));
  const isOfSolution = (step: WorkStep): boolean =>
    solution.some(({ line, hasFailed }) => line === step.line && hasFailed === step.hasFailed);
  const index = work.steps.findLastIndex(
    (step) => (step.hasFailed || isDryRun(step)) && isWrite(step) && isAbout(step) && !isOfSolution(step),
  );
  const step = work.steps[index];
  if (!step || index < (findLastChange(work, (state) => readSubject(state, difference)) ?? 0)) return undefined;
  return { kind: step.hasFailed ? 'refused' : 'dryRun', command: index + 1 };
}

function findUnappliedFile(
  { task, work }: TracingContext,
  { type, host, subject, reference }: Difference,
): Origin | undefined {
  if (host !== undefined || (type !== 'object' && type !== 'field') || reference === undefined) return undefined;
  const { kind, name } = parseObjectId(subject);
  const values = type === 'field' ? (JSON.stringify(reference).match(/(?<=:|^)"?[\w./-]+/g) ?? []) : [];
  const hasChange = (text: string): boolean =>
    values.length === 0 || values.filter((value) => text.includes(value.replace('"', ''))).length > values.length / 2;
  const [path] =
    listScratchFiles(task, work).find(
      ([, text]) => text.includes(`kind: ${kind}\n`) && hasWord(text, name) && hasChange(text),
    ) ?? [];
  if (path === undefined) return undefined;
  const isApplied = ({ line, hasFailed }: WorkStep): boolean =>
    !hasFailed && line.includes(baseNameOf(path)) && /\b(apply|create|replace) .*-f/.test(line);
  return work.steps.some(isApplied) ? undefined : { kind: 'onlyInFile', path };
}

/** Finds a file that this command has applied, and that the user has since corrected. */
function findCorrectedFile(work: Work, { host, reference }: Difference, command = 0): Origin | undefined {
  const step = work.steps[command - 1];
  const source = / (?:-[fk]|--filename)[ =]+(?:~\/|\.\/)?([\w./-]+)/.exec(step?.line ?? '')?.[1];
  const before = step?.loadBefore();
  if (host !== undefined || reference === undefined || !source || !before) return undefined;
  const { files } = workHostOf(before);
  const hasValues = (text = ''): boolean =>
    listScalars(reference).every((value) => text.split(/[\s"',[\]{}]+/).includes(value));
  const [path] =
    Object.entries(workHostOf(work.state).files).find(
      ([each, { text }]) => each.includes(source) && files[each] && hasValues(text) && !hasValues(files[each].text),
    ) ?? [];
  return path === undefined ? undefined : { kind: 'onlyInFile', path };
}

/** A solution can show an error on purpose. */
const hasFailedAlone = (step: WorkStep | undefined, solution: readonly WorkStep[]): boolean =>
  step?.hasFailed === true && !solution.some(({ line, hasFailed }) => line === step.line && hasFailed);

/** Finds the user's attempt at this command of the solution, if the last one failed. */
export function findFailedAttempt({ work, solution }: TracingContext, { line }: WorkStep): number | undefined {
  const index = work.steps.findLastIndex((step) => summarizeCommand(step.line) === summarizeCommand(line));
  return hasFailedAlone(work.steps[index], solution) ? index + 1 : undefined;
}

const changingCommand =
  /\b(kubeadm|helm|apt(-get)?|dpkg|etcd[uc]tl|systemctl|(k|kubectl) .*\b(apply|create|replace|patch|edit|set|delete|expose|drain))\b|sudo \$/;

/** Returns the number of the last command that was meant to change something, if it failed. */
export function findLastFailure({ work, solution }: TracingContext): number | undefined {
  const index = work.steps.findLastIndex(({ line }) => changingCommand.test(line) && !isReadOnly(line));
  return hasFailedAlone(work.steps[index], solution) ? index + 1 : undefined;
}

/** A process needs a restart only because of an earlier change, which is the last one on its host or in its namespace. */
function traceRestart({ task, work }: TracingContext, { host, subject }: Difference): Origin {
  const read = (state: ClusterState): Json => {
    const files = Object.entries(findHost(state, host)?.files ?? {}).filter(
      ([path]) => path.includes(subject) && !/\/(pods|pki|log|run)\//.test(path),
    );
    const { namespace } = parseObjectId(subject);
    const configs = [...objectsOf(state).values()].filter(
      ({ kind, metadata }) => /^(ConfigMap|Secret)$/.test(kind) && metadata.namespace === namespace,
    );
    return host ? files.map(([path, { text }]) => [path, text]) : configs.map(toWritten);
  };
  return deepEqual(read(task.start), read(work.state))
    ? { kind: 'untouched' }
    : { kind: 'notRestarted', command: findLastChange(work, read) };
}

export function traceOrigin(context: TracingContext, difference: Difference): Origin {
  const { work, differences, isPending, repaired } = context;
  if (isRestart(difference)) return traceRestart(context, difference);
  const isOpen = isPending(difference);
  const isStated = (value: Json): boolean => typeof value !== 'object' && hasWord(context.task.lab.task, String(value));
  const isSwapped = ({ mine, line }: Difference): boolean =>
    line === undefined && deepEqual(mine, difference.reference) && isStated(mine) && !isStated(difference.mine);
  const isCandidate = (other: Difference): boolean =>
    isOpen ||
    (repaired.includes(other) && other.subject === difference.subject && isSwapped(other)) ||
    (difference.mine === undefined && other.reference === undefined && other.subject === difference.subject);
  const actual = differences.find(
    (other) => other !== difference && isCandidate(other) && isMisplaced(difference, other) && !isPending(other),
  );
  if (actual) {
    const command = findWriter(work, actual);
    const isLeftover =
      actual.type === 'file' &&
      actual.subject.startsWith(difference.subject) &&
      (actual.subject.endsWith('.part') || work.steps[(command ?? 0) - 1]?.hasFailed);
    return isLeftover ? { kind: 'refused', command } : { kind: 'misplaced', command, actual };
  }
  const substitute = repaired.find((other) => !isPending(other) && isSubstitute(difference, other));
  if (substitute) return { kind: 'substituted', command: findWriter(work, substitute), actual: substitute };
  if (!isOpen) {
    const command = findWriter(work, difference);
    return findCorrectedFile(work, difference, command) ?? { kind: 'wrote', command };
  }
  return findIneffective(context, difference) ?? findUnappliedFile(context, difference) ?? { kind: 'untouched' };
}

/** Whether the user did something wrong, rather than not having done something yet. */
export const isMistake = ({ kind }: Origin): boolean =>
  ['wrote', 'refused', 'dryRun', 'misplaced', 'substituted'].includes(kind);
