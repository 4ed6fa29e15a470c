// Describes an RBAC rule that has to be split. Each of its values is required, so none of them is the mistake.
import type { Origin } from '../blame/index.ts';
import { type Difference, isMissing, isSameSubject } from '../compare/difference.ts';
import { readDocument } from '../compare/index.ts';
import { listScalars, subtract, valueAt } from '../compare/values.ts';
import type { GradedState } from '../inputs.ts';
import { phrase } from '../phrases.ts';
import type { Phrase } from '../types.ts';
import type { Necessary } from '../verifier.ts';
import { nameStep, narrowToEdit } from './origins.ts';
import { nameSubject } from './places.ts';

/** Whether `addition` is a new rule for resources of the edited rule, with all values that `edit` removes there. */
function movesValues({ state }: GradedState, edit: Difference, addition: Difference): boolean {
  if (edit.type !== 'field' || addition.type !== 'field' || !isSameSubject(edit, addition)) return false;
  const [list, index = 0, field] = edit.path;
  if (list !== 'rules' || field === undefined || !isMissing(addition) || addition.path.length !== 2) return false;

  const listAdded = (key: string | number): string[] => listScalars(valueAt(addition.reference, [key]) ?? []);
  const resources = listScalars(valueAt(readDocument(state, edit), [list, index, 'resources']) ?? []);
  const removed = subtract(listScalars(edit.mine ?? []), listScalars(edit.reference ?? []));
  return (
    removed.length > 0 &&
    subtract(removed, listAdded(field)).length === 0 &&
    listAdded('resources').some((resource) => resources.includes(resource))
  );
}

/** Returns undefined unless the `others` of the repair move what the edit removes into a rule of its own. */
export function describeMergedRule(
  view: GradedState,
  { edit }: Necessary,
  others: readonly Difference[],
  origin: Origin,
): Phrase[] | undefined {
  if (origin.kind !== 'wrote' || !others.some((other) => movesValues(view, edit, other))) return undefined;

  const step = narrowToEdit(origin.step, edit);
  const usesFlags = step.effects?.kubectl.some(({ verb }) => /^create (cluster)?role$/.test(verb));
  return [
    phrase('verdict.mergedRule', { subject: nameSubject(view, edit) }),
    ...(origin.isIndirect ? [] : [phrase('origin.result', { step: nameStep(step) })]),
    ...(usesFlags ? [phrase('lesson.mergedFlags')] : []),
  ];
}
