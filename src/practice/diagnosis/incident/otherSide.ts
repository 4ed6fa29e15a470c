// A mismatch can be repaired on its other side, for example by giving Pods the label that a faulty selector has. Such a
// right repair is a needless change, and fails on the solved cluster.
import { type Difference, isPart } from '../compare/difference.ts';
import { parseObjectId } from '../compare/objects.ts';
import { subtract } from '../compare/values.ts';
import { splitWords } from '../words.ts';
import type { FaultComparison } from './comparison.ts';

/** An object or a file that only one side has is known by its name. */
function listWords(change: Difference, side: 'mine' | 'reference'): string[] {
  if (isPart(change)) return splitWords(change[side]);
  if (change.type === 'object') return change[side] ? splitWords(parseObjectId(change.subject).name) : [];
  return change.type === 'file' && change[side] ? splitWords(change.subject) : [];
}

/** Whether the changes of one command add only words of the fault's wrong value, which is still in place. */
export function adoptsWrongValue(changes: readonly Difference[], { remaining }: FaultComparison): boolean {
  const [own = [], original = []] = (['mine', 'reference'] as const).map((side) =>
    changes.flatMap((change) => listWords(change, side)),
  );
  const added = subtract(own, original);
  const wrong = remaining.flatMap((each) => listWords(each, 'mine'));
  // Two lines can also exchange their values, such as the two ports of etcd.
  const moved = changes
    .filter(isPart)
    .flatMap((each) => subtract(listWords(each, 'mine'), listWords(each, 'reference')));

  return added.every((word) => wrong.includes(word)) && [...added, ...moved].some((word) => wrong.includes(word));
}
