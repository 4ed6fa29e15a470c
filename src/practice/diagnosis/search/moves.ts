// Proposes to move the objects that the user has created in another namespace than the task's.
import { type Difference, isExtra, isMissing } from '../compare/difference.ts';
import { formatObjectId, objectsOf, parseObjectId } from '../compare/objects.ts';
import type { GradedState } from '../inputs.ts';

function haveSameName(a: Difference, b: Difference): boolean {
  const first = parseObjectId(a.subject);
  const second = parseObjectId(b.subject);
  return a.type === 'object' && b.type === 'object' && first.kind === second.kind && first.name === second.name;
}

/** Returns the user's new object that has the kind and the name of a missing one. */
export const findNamesake = (changes: readonly Difference[], missing: Difference): Difference | undefined =>
  changes.find((each) => isMissing(missing) && isExtra(each) && haveSameName(each, missing));

/** Returns at most one repair. It copies each object to where the user has deleted its original, or else to the task's namespace. */
export function listMoves({ task, state }: GradedState, changes: readonly Difference[]): Difference[][] {
  const copies = changes.flatMap((change): Difference[] => {
    if (change.type !== 'object' || !isExtra(change) || !change.mine?.metadata.namespace) return [];

    const { kind, metadata } = change.mine;
    const original = changes.find((each) => isMissing(each) && haveSameName(each, change));
    const namespace = original ? parseObjectId(original.subject).namespace : task.lab.namespace;
    const subject = formatObjectId({ kind, name: metadata.name, namespace });
    // A test Pod repairs nothing, and a trial of an incident is slow.
    if (!namespace || objectsOf(state).has(subject) || (kind === 'Pod' && !original)) return [];

    const reference = { ...change.mine, metadata: { ...metadata, namespace } };
    return [{ type: 'object', subject, mine: undefined, reference }];
  });
  return copies.length > 0 ? [copies] : [];
}
