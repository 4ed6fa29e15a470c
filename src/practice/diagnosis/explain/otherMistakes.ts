// Counts the mistakes that a proven repair corrects besides the first one. What may follow from one does not count.
import { type BlameContext, isMistake, type Origin } from '../blame/index.ts';
import { findOwnValue } from '../blame/writers.ts';
import { type Difference, isPart, isRestart, isSameSection, isSameSubject, isSwap } from '../compare/difference.ts';
import { parseObjectId } from '../compare/objects.ts';
import { isAnswerFile } from '../files.ts';
import type { WorkStep } from '../types.ts';
import { isSameChange } from '../verifier.ts';
import { hasValue } from '../words.ts';

interface Mistake {
  edit: Difference;
  origin: Origin;
}

/** Returns the wrong value if the user has typed it, and has not only got it as a default. */
function findTypedValue({ edit, origin }: Mistake): string | undefined {
  if (origin.kind !== 'wrote' || !isPart(edit)) return undefined;
  const value = findOwnValue(edit);
  const { kind, line, input } = origin.step;
  return origin.via || kind === 'save' || hasValue(`${line} ${input}`, value ?? '') ? value : undefined;
}

/** One flag can set several fields, but each value in a command or a manifest is a decision of its own. */
function areSeparateValues(a: Mistake, b: Mistake): boolean {
  const first = findTypedValue(a);
  const second = findTypedValue(b);
  if (first === undefined || second === undefined) return false;
  const isOneEntry = isSameSection(a.edit, b.edit) && a.edit.type === 'field' && typeof a.edit.path.at(-2) === 'number';
  return !first.includes(second) && !second.includes(first) && !isOneEntry;
}

/** Undefined if the step has no record of the files that it read. */
function readsOutput({ effects }: WorkStep, { origin }: Mistake): boolean | undefined {
  const written = origin.step?.effects?.filesWritten.map(({ path }) => path) ?? [];
  return effects?.filesRead.some(({ path }) => written.includes(path));
}

const isPrerequisite = ({ subject }: Difference): boolean =>
  /^(Namespace|CustomResourceDefinition)$/.test(parseObjectId(subject).kind);

/** A command can fail because of an object, a file or a host that an earlier one has left in another state. */
function mayDependOn(step: WorkStep, earlier: Mistake): boolean {
  const { edit } = earlier;
  const { name } = parseObjectId(edit.subject);
  const isFoundation = edit.host !== undefined || isPrerequisite(edit);
  return (readsOutput(step, earlier) ?? true) || isFoundation || hasValue(step.line, name);
}

function isIndependent({ task }: BlameContext, earlier: Mistake, later: Mistake): boolean {
  const { step, kind } = later.origin;
  if (!step || isSameChange(earlier.edit, later.edit) || isSwap(earlier.edit, later.edit)) return false;
  if (step === earlier.origin.step) return areSeparateValues(earlier, later);
  // An answer reports a state, and a value that was not typed may have been copied from the earlier mistake.
  if (isAnswerFile(task, later.edit) && !isAnswerFile(task, earlier.edit)) return false;
  // A file that is generated from the output of a failed command has values that nobody typed.
  if (earlier.origin.kind === 'failed' && readsOutput(step, earlier)) return false;
  if (kind === 'failed')
    return isAnswerFile(task, earlier.edit) ? !isSameSubject(earlier.edit, later.edit) : !mayDependOn(step, earlier);
  return findTypedValue(later) !== undefined || isAnswerFile(task, later.edit) || !mayDependOn(step, earlier);
}

/** `origin` is the one that the diagnosis states for the first edit. */
export function countOtherMistakes(
  context: BlameContext,
  [first, ...rest]: readonly Mistake[],
  origin: Origin,
): number {
  const counted: Mistake[] = first ? [{ edit: first.edit, origin }] : [];
  // Leaving out a prerequisite is not a mistake, but it makes later commands fail.
  const lacksPrerequisite = rest.some((each) => isPrerequisite(each.edit) && !isMistake(each.origin));
  for (const later of rest)
    if (
      !(lacksPrerequisite && later.origin.kind === 'failed') &&
      isMistake(later.origin) &&
      !isRestart(later.edit) &&
      counted.every((each) => isIndependent(context, each, later))
    )
      counted.push(later);
  return Math.max(0, counted.length - 1);
}
