// Proposes the fewest differences from a correct script that make the failed checks pass.
import { deepEqual, isObject } from '#lib/json.ts';
import { type Difference, isExtra, isMissing, isSameSection, isSameSubject, pathOf } from '../compare/difference.ts';
import { readDocument } from '../compare/index.ts';
import { objectsOf } from '../compare/objects.ts';
import { applyValues, listPaths, subtract, valueAt } from '../compare/values.ts';
import { isSameChange, type ProvenRepair, tryWithinBudget, type Verifier } from '../verifier.ts';
import type { Comparison } from './comparison.ts';
import { proposeOwnValues } from './ownValues.ts';
import { listPodRenewals, listRescales, listStaleReaders } from './restarts.ts';

/** Returns a small subset that passes together with `given`, and prefers early items. All items together must pass. */
function bisect<Item>(
  items: readonly Item[],
  passes: (subset: readonly Item[]) => boolean,
  given: readonly Item[] = [],
): Item[] {
  const kept = [...given];
  for (let count = items.length; count > 0 && !(kept.length > 0 && passes(kept));) {
    const passesWith = (length: number): boolean => passes([...items.slice(0, length), ...kept]);
    // The likely items are first, so the steps start small.
    let low = 0;
    let high = count;
    for (let probe = 1; probe < high; probe *= 2)
      if (passesWith(probe)) high = probe;
      else low = probe;
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if (passesWith(middle)) high = middle;
      else low = middle;
    }
    kept.unshift(...items.slice(high - 1, high));
    count = high - 1;
  }
  return kept;
}

/** Returns ever larger sets of differences, of which the first three are the likely ones. */
function listCandidates(
  { task, state }: Verifier,
  { reference, differences, read, isPending }: Comparison,
): (readonly Difference[])[] {
  const all = [...differences, ...listPodRenewals(task, state, reference.state)];
  return [
    read.filter((each) => isSameChange(each, read[0] ?? each)),
    read.filter((each) => isSameSection(each, read[0] ?? each)),
    read,
    differences,
    all,
    // Removing the user's own additions can do harm that a smaller repair would not.
    all.filter((each) => !isExtra(each) || isPending(each)),
    read.filter(isPending),
    [
      ...differences,
      ...listRescales(differences),
      ...listStaleReaders(task, state, differences).filter(({ host }) => !host),
    ],
  ];
}

function reduceCandidates(
  verifier: Verifier,
  candidates: readonly (readonly Difference[])[],
): ProvenRepair | undefined {
  const base = candidates.find((edits) => edits.length > 0 && verifier.repairs(edits));
  if (!base) return undefined;
  const found = bisect(base, (edits) => verifier.repairs(edits));
  if (verifier.solves(found)) return verifier.prove(found);
  // More edits may keep the other checks passing.
  const harmless = candidates.slice(candidates.indexOf(base)).find((edits) => verifier.solves(edits));
  const kept = found.filter((each) => harmless?.includes(each));
  return harmless && verifier.prove(bisect(subtract(harmless, kept), (edits) => verifier.solves(edits), kept));
}

/** If a repair rewrites an entry of a list, the user's entry may be right, and another one missing. */
function proposeAddition({ state }: Verifier, edits: readonly Difference[]): Difference[] | undefined {
  const first = edits.find((each) => each.type === 'field' && !isMissing(each));
  const entry = first ? pathOf(first).slice(0, -1) : [];
  const rewrites = edits
    .filter((each) => each.type === 'field')
    .filter((each) => first && isSameSubject(each, first) && deepEqual(each.path.slice(0, -1), entry));
  const [rewrite] = rewrites;
  if (!rewrite || (rewrites.length < 2 && !isExtra(rewrite))) return undefined;

  const document = readDocument(state, rewrite);
  const list = valueAt(document, entry.slice(0, -1));
  const reference = valueAt(applyValues(document, rewrites), entry);
  if (!Array.isArray(list) || !isObject(reference) || reference.name) return undefined;

  return [{ ...rewrite, path: entry.with(-1, list.length), mine: undefined, reference }, ...subtract(edits, rewrites)];
}

/** If a repair changes a name that the task leaves open, the references to it can change instead. */
function proposeReferences({ task, state }: Verifier, edits: readonly Difference[]): Difference[] | undefined {
  const renaming = edits
    .filter((each) => each.type === 'field')
    .find(
      ({ path, mine, reference }) =>
        path.at(-1) === 'name' && mine && reference && !task.lab.task.includes(`\`${reference}\``),
    );
  if (!renaming) return undefined;
  const { mine: chosen, reference: other } = renaming;
  const references = [...objectsOf(state).keys()].flatMap((subject) => {
    const [document, old] = [state, task.start].map((each) => readDocument(each, { subject }));
    return (document === old ? [] : listPaths(valueAt(document, ['spec']), ['spec']))
      .filter((path) => valueAt(document, path) === other && valueAt(old, path) !== other)
      .map((path): Difference => ({ type: 'field', subject, path, mine: other, reference: chosen }));
  });
  return references.length > 0 ? [...references, ...subtract(edits, [renaming])] : undefined;
}

export function searchEdits(verifier: Verifier, comparison: Comparison): ProvenRepair | undefined {
  const candidates = listCandidates(verifier, comparison);
  const found =
    reduceCandidates(verifier.hurried, candidates.slice(0, 3)) ?? reduceCandidates(verifier, candidates.slice(2));
  if (!found) return undefined;

  const gentler = [
    proposeReferences(verifier, found.edits),
    ...proposeOwnValues(verifier, comparison, found.edits),
    proposeAddition(verifier, found.edits),
  ];
  for (const edits of gentler) {
    const proof = edits && tryWithinBudget(() => verifier.prove(edits));
    if (proof) return proof;
  }
  return found;
}

/** A quantity can pass with the wrong type, such as 1 percent for 1 Pod, so the two are changed together. */
export function addTypes(edits: readonly Difference[], { differences }: Comparison): Difference[] {
  const isTypeOf = (type: Difference, edit: Difference): boolean =>
    isSameSubject(type, edit) &&
    /^(value|averageValue|averageUtilization)$/.test(String(pathOf(edit).at(-1))) &&
    deepEqual(pathOf(type), pathOf(edit).with(-1, 'type'));
  return [...new Set([...edits, ...differences.filter((type) => edits.some((edit) => isTypeOf(type, edit)))])];
}
