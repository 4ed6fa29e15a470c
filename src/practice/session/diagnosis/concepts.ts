// Finds the author's sentence for a mistake: that of a `wrong` script which makes the same one.
import type { Json } from '#lib/json.ts';
import { WorkBudget } from '#lib/sim/index.ts';
import { describeScripts } from '../review/knownMistakes.ts';
import { isRestart, signatureOf } from './differences.ts';
import { isAnswerFile } from './files.ts';
import { summarizeCommand } from './lines.ts';
import { findWritingLine } from './origins.ts';
import type { Repair } from './repair.ts';
import { forkCluster, recordReference, recordScript, splitScript } from './scripts.ts';
import { compareWith, type SearchGoal } from './search.ts';
import { applyDifferences, listFailures, passesChecks } from './trial.ts';
import type { DiagnosedTask, Difference, TracedDifference, Work } from './types.ts';

/** Running a script is slow, so only the most similar ones are compared. */
const maxScripts = 3;
const maxScriptWork = 25_000;

const listWords = (value: Json): string[] =>
  (typeof value === 'string' ? value : JSON.stringify(value ?? '').replaceAll('\\n', ' ')).match(
    /-{0,2}[\w/][\w./-]*/g,
  ) ?? [];

const listOptions = (line: string): string[] =>
  listWords(line).filter((word) => /^-/.test(word) && !/^(-n|--namespace)$/.test(word));

/** Counts the words that a script shares with the user's work but not with the solution, and those that both leave out. */
function measureResemblance(script: string, mine: readonly string[], reference: readonly string[]): number {
  const words = new Set(listWords(script));
  const added = new Set(mine.filter((word) => !reference.includes(word) && words.has(word)));
  const omitted = new Set(reference.filter((word) => !mine.includes(word) && !words.has(word)));
  return added.size + omitted.size;
}

const lineOf = ({ steps }: Work, number: number | undefined): string => steps[(number ?? 0) - 1]?.line ?? '';

/** The differences that identify a mistake, which include where misplaced work is. */
const listTraces = (shown: readonly TracedDifference[]): Difference[] =>
  shown.flatMap((each) => ('actual' in each.origin ? [each, each.origin.actual] : [each]));

/** A script that computes nothing can repeat a value that the user typed only if it, or a given file, has that value. */
function mayWrite({ lab }: DiagnosedTask, script: string, { type, mine }: Difference, typed: string): boolean {
  if (type !== 'field' || !/^(string|number)$/.test(typeof mine) || !typed.includes(mine)) return true;
  return script.includes('$(') || `${script} ${JSON.stringify(lab.files)}`.includes(mine);
}

export function findConcept(
  goal: SearchGoal,
  work: Work,
  repair: Repair,
  shown: readonly TracedDifference[],
): string | undefined {
  const { task } = goal;
  const { reference, differences, isPending } = repair.comparison;
  const [first] = shown;
  // An omission or a failed command leaves the same state as many other actions.
  if (!first || !['wrote', 'misplaced', 'substituted'].includes(first.origin.kind)) return undefined;
  const traces = listTraces(shown);
  const [typed, intended] = [lineOf(work, first.origin.command), findWritingLine(reference, first)];
  const isAnswer = isAnswerFile(task, first.host, first.subject);
  const wordsOf = (side: 'mine' | 'reference'): string[] =>
    traces.flatMap((each) =>
      each[side] === undefined ? [] : listWords([each.subject.split('/'), each.path, each[side].text ?? each[side]]),
    );
  const [mine, theirs] = [
    [...wordsOf('mine'), ...listOptions(typed)],
    [...wordsOf('reference'), ...listOptions(intended)],
  ];
  const mistakes = (repair.replaced ?? repair.differences).filter(
    (each) => !isPending(each) && each.subject === first.subject,
  );
  const all = new Set(differences.map(signatureOf));
  const makesSameMistake = (script: string): boolean => {
    const run = recordReference(task, script);
    const other = compareWith({ ...goal, state: run.state }, reference);
    const same = traces.map((trace) => other.differences.find((each) => signatureOf(each) === signatureOf(trace)));
    if (same.includes(undefined)) return false;
    // A sentence often states a consequence, which a further mistake of the user's can prevent.
    const signatures = other.differences.map(signatureOf);
    if (mistakes.some((each) => !signatures.includes(signatureOf(each)))) return false;
    // Many commands write the same answer, such as an empty one.
    if (isAnswer && first.mine) {
      const options = listOptions(findWritingLine(run, first));
      if (listOptions(intended).some((option) => options.includes(option) !== listOptions(typed).includes(option)))
        return false;
    }
    // The script must have no further mistake, which its sentence could be about.
    if (other.differences.every((each) => isRestart(each) || all.has(signatureOf(each)))) return true;
    const fixes = [
      ...same.slice(0, traces.length).flatMap((each) => each ?? []),
      ...repair.differences.filter(isRestart),
    ];
    return passesChecks(task, applyDifferences(run.state, reference.state, fixes).cluster, task.lab.checks, true);
  };
  const budget = new WorkBudget(maxScriptWork);
  return describeScripts(task.lab.wrong)
    .filter(({ script }) => traces.every((trace) => mayWrite(task, script, trace, typed)))
    .map((each) => ({ ...each, resemblance: measureResemblance(each.script, mine, theirs) }))
    .filter(({ resemblance }) => resemblance > 0)
    .sort((a, b) => b.resemblance - a.resemblance)
    .slice(0, maxScripts)
    .find(({ script }) => !goal.budget.isSpent && !budget.isSpent && makesSameMistake(script))?.description;
}

/** For a command that has broken a check for good: the only script that breaks just this check with the same command. */
export function findConceptOfCommand(task: DiagnosedTask, line: string, check: string): string | undefined {
  const isSame = (other: string): boolean =>
    summarizeCommand(other) === summarizeCommand(line) && listOptions(other).join() === listOptions(line).join();
  const [only, ...others] = describeScripts(task.lab.wrong).filter(({ script }) => splitScript(script).some(isSame));
  if (!only || others.length > 0) return undefined;
  const { steps } = recordScript(task, only.script);
  const checks = task.lab.checks.filter(({ id }) => id === check);
  const breaking = steps.find(
    ({ after, loadBefore }) => loadBefore() && listFailures(task, forkCluster(after), checks).length > 0,
  );
  return breaking && isSame(breaking.line) ? only.description : undefined;
}
