// Finds the author's sentence for a mistake: that of a `wrong` script which makes the same one, and no other.

import { deepEqual } from '#lib/json.ts';
import { WorkBudget } from '#lib/sim/index.ts';
import { isReadOnly } from '../../walkthrough/readOnly.ts';
import { listWrites } from '../blame/attempts.ts';
import type { BlameContext, Origin } from '../blame/index.ts';
import { listScriptWriters } from '../blame/writers.ts';
import { type Difference, isRestart, isSameSubject, pathOf, signatureOf } from '../compare/difference.ts';
import { listStateDifferences, readDocument } from '../compare/index.ts';
import { subtract } from '../compare/values.ts';
import { isAnswerFile } from '../files.ts';
import { describeScripts } from '../knownMistakes.ts';
import { recordReference, type ScriptRun, splitScript } from '../scripts.ts';
import { applyEdits, listFailures } from '../trial.ts';
import type { DiagnosedTask, WorkStep } from '../types.ts';
import { hasValue, splitWords } from '../words.ts';

/** Running a script is slow, so only the most similar ones are compared. */
const maxScripts = 3;
const maxScriptWork = 25_000;

const listFlags = (step: WorkStep | undefined): string[] =>
  splitWords(step?.line.match(/(?<=\s)--?\w[\w-]*/g)).filter((flag) => flag !== 'n' && flag !== 'namespace');

const listPrograms = (step: WorkStep | undefined): string[] =>
  step?.effects?.programs.flatMap(({ argv: [name = ''] }) => (/^(ssh|sudo)$/.test(name) ? [] : name)) ?? [];

/** Counts the words that a script shares with the user's work but not with the solution, and those that both leave out. */
function measureResemblance(script: string, mine: readonly string[], reference: readonly string[]): number {
  const words = splitWords(script);
  const added = subtract(mine, reference).filter((word) => words.includes(word));
  return new Set([...added, ...subtract(reference, [...mine, ...words])]).size;
}

/** An insufficient restart leaves no difference, so the script has to end with the same verb, and be right otherwise. */
function findRestartConcept(task: DiagnosedTask, reference: ScriptRun, restart: WorkStep): string | undefined {
  const verb = listWrites(restart).at(-1)?.verb ?? '';
  const lastChangeOf = (script: string): string => splitScript(script).findLast((line) => !isReadOnly(line)) ?? '';

  return describeScripts(task.lab.wrong)
    .filter(({ script }) => hasValue(lastChangeOf(script), verb))
    .slice(0, maxScripts)
    .find(({ script }) =>
      listStateDifferences(task, recordReference(task, script).state, reference.state).every(isRestart),
    )?.description;
}

/** `edits` are those of the whole repair. */
export function findConcept(
  { task, work, comparison }: BlameContext,
  edit: Difference,
  origin: Origin,
  edits: readonly Difference[],
): string | undefined {
  if (origin.kind === 'reconfigured' && origin.restart && edits.every(isRestart))
    return findRestartConcept(task, comparison.reference, origin.restart);
  // An omission or a failed command leaves the same state as many other actions.
  if (origin.kind !== 'wrote' && origin.kind !== 'misplaced') return undefined;

  const { reference, differences, isPending } = comparison;
  // A sentence often states a consequence, which a further mistake in the same object can prevent.
  const related = (differences.includes(edit) ? edits : differences).filter(
    (each) => isSameSubject(each, edit) && !isPending(each) && differences.includes(each),
  );
  const traces = [
    ...new Set([
      ...differences.filter((each) => each === edit),
      ...related,
      ...(origin.kind === 'misplaced' ? [origin.actual] : []),
    ]),
  ];
  const typed = listFlags(origin.step);
  const intended = listFlags(listScriptWriters(reference, edit).at(-1));
  const wordsOf = (side: 'mine' | 'reference'): string[] =>
    traces.flatMap((each) =>
      'mine' in each && each[side] !== undefined ? splitWords([each.subject, pathOf(each), each[side]]) : [],
    );
  const mine = [...wordsOf('mine'), ...typed];
  const theirs = [...wordsOf('reference'), ...intended];
  const makesSameMistake = (script: string): boolean => {
    const run = recordReference(task, script);
    const others = listStateDifferences(task, run.state, reference.state).filter((each) => !isRestart(each));
    const same = traces.flatMap((trace) => others.find((each) => signatureOf(each) === signatureOf(trace)) ?? []);
    if (same.length === 0 || same.length < traces.length) return false;

    // That an object exists does not show the later steps of a script that goes on to change it.
    const writers = listScriptWriters(run, edit);
    const [own, scripted] = [work, run].map(({ state }) => readDocument(state, edit));
    if (edit.type === 'object' && writers.length > 1 && !deepEqual(own, scripted)) return false;

    // Many commands write the same answer, such as an empty one.
    const writer = writers.at(-1);
    const flags = listFlags(writer);
    const hasOtherFlags = intended.some((flag) => flags.includes(flag) !== typed.includes(flag));

    // The sentence says how the answer was obtained, and the user may only have guessed it.
    const [program] = listPrograms(writer);
    const isGuessed = program !== undefined && !work.steps.some((step) => listPrograms(step).includes(program));
    if (isAnswerFile(task, edit) && (hasOtherFlags || isGuessed)) return false;
    if (subtract(others.map(signatureOf), differences.map(signatureOf)).length === 0) return true;

    return listFailures(task, applyEdits(run.state, [...same, ...edits.filter(isRestart)]).cluster).length === 0;
  };
  const budget = new WorkBudget(maxScriptWork);
  return describeScripts(task.lab.wrong)
    .map((each) => ({ ...each, resemblance: measureResemblance(each.script, mine, theirs) }))
    .filter(({ resemblance }) => resemblance > 0)
    .sort((a, b) => b.resemblance - a.resemblance)
    .slice(0, maxScripts)
    .find(({ script }) => !budget.isSpent && makesSameMistake(script))?.description;
}
