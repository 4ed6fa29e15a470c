// Describes mistakes for which the fields that differ from the solution would mislead, or say too little.
import type { ClusterState } from '#cluster/index.ts';
import { toleratesAll } from '#kubernetes/scheduler/selectors.ts';
import { describeBootstrap } from './bootstrap.ts';
import { explainAnswer } from './answers.ts';
import { describeDifference } from './describe.ts';
import { objectsOf, readObject } from './differences.ts';
import { isAnswerFile } from './files.ts';
import { hasWritten, toWritten } from './objects.ts';
import { asCode, phrase } from './phrases.ts';
import { namePlace, nameSubject } from './places.ts';
import type { Repair } from './repair.ts';
import type { DiagnosedTask, Difference, Phrase, TracedDifference, Work, WorkStep } from './types.ts';
import { valueAt } from './values.ts';

/** A solution may tolerate every taint, which does not make the user's toleration of one taint wrong. */
function describeTolerations(state: ClusterState, group: readonly Difference[]): Phrase | undefined {
  const widened = group.find(({ path, reference }) =>
    path.at(-2) === 'tolerations'
      ? reference && !reference.key
      : path.at(-3) === 'tolerations' && path.at(-1) === 'key' && !reference,
  );
  if (!widened) return undefined;
  const tolerations = valueAt(
    readObject(state, widened),
    widened.path.slice(0, widened.path.indexOf('tolerations') + 1),
  );
  for (const node of objectsOf(state).values())
    for (const taint of node.kind === 'Node' ? toWritten(node).spec.taints : [])
      if (taint.effect !== 'PreferNoSchedule' && !toleratesAll(tolerations, [taint]))
        return phrase('untolerated', {
          subject: nameSubject(state, widened),
          taint: asCode(`${taint.key}${taint.value ? `=${taint.value}` : ''}:${taint.effect}`),
          node: node.metadata.name,
        });
  return undefined;
}

/** Admission adds the default class, which the user has not written. */
function describeDefaultClass(state: ClusterState, difference: Difference): Phrase | undefined {
  const { subject, path, mine } = difference;
  const [object, field] = [objectsOf(state).get(subject), path.join('.')];
  if (!/^spec\.\w+ClassName$/.test(field) || !mine || !object?.metadata.managedFields) return undefined;
  const params = { subject: nameSubject(state, difference), field: asCode(field), value: asCode(mine) };
  return hasWritten(object, String(path[1])) ? undefined : phrase('field.defaulted', params);
}

/** The user may choose the name of a listener or a port, as long as the references to it agree. */
function describeNameMismatch(
  { lab }: DiagnosedTask,
  state: ClusterState,
  { differences, isPending }: Repair['comparison'],
  difference: Difference,
): Phrase | undefined {
  const { path, mine, reference } = difference;
  if (path.at(-1) !== 'name' || !mine || !reference || lab.task.includes(`\`${reference}\``)) return undefined;
  const user = differences.find((each) => each.mine === reference && each.path.at(-1) !== 'name' && !isPending(each));
  if (!user) return undefined;
  const [place, other] = [namePlace(state, difference), namePlace(state, user)];
  return phrase('field.mismatch', { place, value: asCode(mine), other, name: asCode(reference) });
}

/** `group` has the differences of one mistake. */
export function describeSpecialCase(
  task: DiagnosedTask,
  work: Work,
  { comparison }: Repair,
  group: readonly [TracedDifference, ...TracedDifference[]],
): Phrase[] | undefined {
  const [first] = group;
  const { type, host, subject, mine, reference, origin } = first;
  if (type === 'bootstrap') return [describeBootstrap(first)];
  const untolerated = ['wrote', 'omitted'].includes(origin.kind) && describeTolerations(work.state, group);
  if (untolerated) return [untolerated];
  if (origin.kind !== 'wrote') return undefined;
  const isRollback = (step: WorkStep | undefined): boolean => /\brollout\b.* undo\b/.test(step?.line ?? '');
  if (
    type === 'field' &&
    isRollback(work.steps[(origin.command ?? 0) - 1]) &&
    comparison.reference.steps.some(isRollback)
  )
    return [phrase('otherRevision', { subject: nameSubject(work.state, first) })];
  if (type === 'file' && mine && reference && isAnswerFile(task, host, subject)) {
    const reason = explainAnswer(work, comparison.reference, first);
    return reason && [describeDifference(task, work.state, first), reason];
  }
  const found = describeDefaultClass(work.state, first) ?? describeNameMismatch(task, work.state, comparison, first);
  return found && [found];
}
