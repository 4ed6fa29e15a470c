// Matches differences with what the checks have read while they were graded.
import type { ClusterState } from '#cluster/index.ts';
import { escapeRegExp } from '#lib/strings.ts';
import { appendPath } from '../labs/checks/differences.ts';
import { coversObject, type ObjectInput } from '../labs/checks/inputs.ts';
import type { CheckResult } from '../labs/index.ts';
import { readStatement, statesPath, statesValue } from '../labs/stated.ts';
import { readsFile } from '../runner/gradedFiles.ts';
import { type Difference, isMissing, isPart, pathOf } from './compare/difference.ts';
import { objectsOf, parseObjectId } from './compare/objects.ts';
import { valueAt } from './compare/values.ts';
import { findFile, parseDocuments } from './files.ts';
import type { DiagnosedTask } from './types.ts';
import { hasValue } from './words.ts';

/** A state of a task, with the results of its failed checks. */
export interface GradedState {
  task: DiagnosedTask;
  state: ClusterState;
  results: readonly CheckResult[];
}

export const listReadObjects = (results: readonly CheckResult[]): ObjectInput[] =>
  results.flatMap(({ inputs }) => inputs?.objects ?? []);

export function readsField(results: readonly CheckResult[], difference: Difference): boolean {
  const path = pathOf(difference);
  const field = (typeof path.at(-1) === 'number' ? path.slice(0, -1) : path).reduce(appendPath, '');
  return results.some(({ inputs }) => inputs?.fields.includes(`${parseObjectId(difference.subject).kind} ${field}`));
}

/** Whether a check reads this very object or file. A list also has scratch objects, so it counts only for an edit. */
export function readsSubject({ task, state, results }: GradedState, difference: Difference): boolean {
  const { host, subject } = difference;
  if (host !== undefined) return results.some((result) => readsFile(task.lab, state, result, { host, path: subject }));
  if (pathOf(difference)[0] === 'metadata' && !readsField(results, difference)) return false;
  const labels = objectsOf(state).get(subject)?.metadata.labels;
  return listReadObjects(results).some(
    (input) => (input.name || isPart(difference)) && coversObject(input, parseObjectId(subject), labels),
  );
}

/** Whether the task has this value, and a failed check expects it. A check without conditions generates its findings. */
export function isRequired({ task: { lab }, results }: GradedState, value: unknown, spelling = String(value)): boolean {
  const expected = results.flatMap(({ kind, inputs, findings }) => [
    ...(inputs?.values ?? []),
    ...(/^(probe|authz|dns)$/.test(kind) ? findings.map((finding) => finding.expected) : []),
  ]);
  const forms = [String(value), spelling, Buffer.from(spelling).toString('base64')].map(escapeRegExp);
  // A literal can join several values, such as a chart and its version.
  const pattern = new RegExp(`(?<![\\w.])(${forms.join('|')})(?![\\w-]|\\.\\w)`);
  return (
    typeof value !== 'object' && hasValue(readStatement(lab), spelling) && expected.some((text) => pattern.test(text))
  );
}

export function isInGivenFile({ lab }: DiagnosedTask, id: string): boolean {
  const { kind, name } = parseObjectId(id);
  const given = Object.values(lab.files).flatMap(parseDocuments);
  return given.some((each) => valueAt(each, ['kind']) === kind && valueAt(each, ['metadata', 'name']) === name);
}

/** Whether the user has to choose this object among those of several given files. */
export function isCandidate(task: DiagnosedTask, id: string): boolean {
  const { kind, name } = parseObjectId(id);
  if (statesValue(task.lab, name) || !isInGivenFile(task, id) || objectsOf(task.start).has(id)) return false;

  const hasKind = (text: string): boolean => parseDocuments(text).some((each) => valueAt(each, ['kind']) === kind);
  const offered = Object.entries(task.lab.files).filter(([path]) => statesPath(task.lab, path));
  return offered.filter(([, text]) => hasKind(text)).length > 1;
}

/** Whether a missing object or drop-in file has a name that only the solution has chosen. */
export function hasFreeName(view: GradedState, difference: Difference): boolean {
  const { task, state, results } = view;
  const { type, subject } = difference;
  if (!isMissing(difference) || readsSubject(view, difference)) return false;
  if (type === 'file') return /\.d\/[^/]+$/.test(subject) && !findFile(task.start, difference);
  if (type !== 'object' || objectsOf(task.start).has(subject)) return false;

  const { kind, name } = parseObjectId(subject);
  if (kind === 'Namespace') return !listReadObjects(results).some(({ namespace }) => namespace === name);

  const reference = new RegExp(
    `${kind.replace(/.*(?=Claim)/, '')}(Name"|\\w*":\\{[^{}]*"name"):"${escapeRegExp(name)}"`,
    'i',
  );
  return (
    ![...objectsOf(state).values()].some(({ spec }) => reference.test(JSON.stringify(spec ?? {}))) &&
    !isInGivenFile(task, subject)
  );
}

/** Whether a sentence may name what is missing. The name could be only the solution's, or the answer to a choice. */
export const mayName = (view: GradedState, difference: Difference): boolean =>
  !hasFreeName(view, difference) &&
  !(difference.type === 'object' && isMissing(difference) && isCandidate(view.task, difference.subject));
