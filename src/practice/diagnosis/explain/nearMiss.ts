// Decides whether a failed command is a near miss, and finds the part of a repair that only corrects that command.
import type { BlameContext } from '../blame/index.ts';
import { listScriptWriters, toPlace } from '../blame/writers.ts';
import { type Difference, isPart, isSameSubject } from '../compare/difference.ts';
import { listScalars } from '../compare/values.ts';
import { findFile } from '../files.ts';
import type { Repair } from '../search/commands.ts';
import { addPreparation } from '../search/preparation.ts';
import type { WorkStep } from '../types.ts';
import type { Necessary, TypedRepair } from '../verifier.ts';
import { hasValue } from '../words.ts';

/** Such as a typo, a missing `-n`, or a syntax error in a manifest. */
export function isNearMiss({ attempts }: BlameContext, step: WorkStep): boolean {
  const { fix, namespaces, kind = '' } = step.findCause?.() ?? {};
  const isExplained = (fix ?? namespaces) !== undefined || ['unparsable', 'syntax', 'wrongHost'].includes(kind);

  return isExplained || attempts.isMisspelled(step);
}

/** How many commands of the solution may follow the corrected one before a check passes. */
const maxLaterCommands = 3;

/** The shortest comes first. Each has the command that the user meant, and the later ones also have those before it. */
function listCommandParts({ task, attempts, comparison }: BlameContext, repair: Repair, step: WorkStep): Repair[] {
  const { commands } = repair;
  const start = commands.findIndex((command) =>
    attempts.listVersionsOf(addPreparation(task, comparison.reference, [command])).includes(step),
  );
  if (start < 0) return [];

  const ends = [...commands.keys()].slice(start, start + maxLaterCommands + 1);

  return [...new Set([start, 0])].flatMap((from) =>
    ends.map((end) => ({ ...repair, commands: commands.slice(from, end + 1) })),
  );
}

/** A failed command is blamed for every edit of its object, although it may have been meant for only some of them. */
export function isMeantFor({ attempts, comparison, work }: BlameContext, step: WorkStep, edit: Difference): boolean {
  if (attempts.listVersionsOf(listScriptWriters(comparison.reference, edit)).includes(step)) return true;

  const files = step.effects?.filesRead.map((file) => findFile(work.state, toPlace(work.state, file))?.text) ?? [];
  const typed = [step.line, step.input, ...files].join(' ');
  return isPart(edit) && listScalars(edit.reference).some((value) => hasValue(typed, value));
}

function selectEdits(context: BlameContext, repair: Repair, step: WorkStep, blamed: readonly Necessary[]): Repair {
  const own = blamed.filter(({ edit }) => isMeantFor(context, step, edit));
  const meant = own.length > 0 ? own : blamed.slice(0, 1);

  const { proof } = repair;
  const items = meant.map(({ check }) => check.items?.[0]);
  const isKept = (edit: Difference): boolean => {
    const check = proof.necessary.find((each) => each.edit === edit)?.check;
    return check ? items.includes(check.items?.[0]) : meant.some((each) => isSameSubject(each.edit, edit));
  };
  const edits = proof.edits.filter(isKept);

  return { ...repair, proof: { ...proof, edits, remaining: proof.remaining + proof.edits.length - edits.length } };
}

/**
 * Returns undefined if no repair ends with the item of the failed command. `blamed` are the edits that are traced to
 * that command.
 */
export function typeCorrection(
  context: BlameContext,
  repair: Repair,
  { step, blamed }: { step: WorkStep; blamed: readonly Necessary[] },
  type: (part: Repair) => TypedRepair | undefined,
): TypedRepair | undefined {
  if (repair.commands.length === 0)
    return blamed.length > 0 ? type(selectEdits(context, repair, step, blamed)) : undefined;

  for (const part of listCommandParts(context, repair, step)) {
    const typed = type(part);
    if (!typed) continue;

    // One command can complete several items.
    const items = new Set(typed.gained.flatMap(({ items }) => items?.[0] ?? []));
    return part.commands.length === 1 || items.size <= 1 ? typed : undefined;
  }
  return undefined;
}
