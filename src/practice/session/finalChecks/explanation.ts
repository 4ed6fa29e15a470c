// Explains a submitted final check with the task's Verify step, which runs on copies of the answer and of a right one.
import type { ClusterState } from '#cluster/index.ts';
import { type Difference, isRestart, isSameSubject, pathOf } from '../../diagnosis/compare/difference.ts';
import { listStateDifferences } from '../../diagnosis/compare/index.ts';
import { forkCluster } from '../../diagnosis/scripts.ts';
import { applyEdits, listFailures } from '../../diagnosis/trial.ts';
import type { DiagnosedTask } from '../../diagnosis/types.ts';
import type { LabScore } from '../../labs/index.ts';
import { normalizeOutputs } from '../../walkthrough/normalize.ts';
import type { TypedLine } from '../../walkthrough/types.ts';
import { findRevealingCommands, runVerification, type VerifyingCommand } from '../../walkthrough/verification.ts';
import { describeAnswer, isRightAnswer, plantAnswer, solutionName } from './answer.ts';

/** What a right answer prints in addition, prints instead, or does not print. */
interface OutputDifference {
  kind: 'also' | 'instead' | 'without';
  lines: string[];
}

export interface FinalCheckExplanation {
  /** With `broken`, the user has made a mistake of their own: in a right answer, or while repairing the planted one. */
  outcome: 'found' | 'missed' | 'right' | 'broken';
  wasRight: boolean;
  /** The description of the planted mistake. */
  mistake: string | undefined;
  /** The command that shows the mistake, or else the whole verification. With `found`, it ran before the repair. */
  commands: TypedLine[];
  difference: OutputDifference | undefined;
  /** The rest of the verification, which may show the value to compare with. */
  otherCommands: TypedLine[];
}

interface Submission {
  score: LabScore;
  /** With the files of the working directory. */
  submitted: ClusterState;
}

/** Omits the login that precedes each command on another host, which its prompt shows. */
const linesOf = (commands: readonly VerifyingCommand[]): TypedLine[] =>
  commands.flatMap(({ lines }) =>
    lines.filter(({ prompt, output }, i) => output.length > 0 || prompt === (lines[i + 1]?.prompt ?? prompt)),
  );

const listOutput = (lines: readonly TypedLine[]): string[] => lines.flatMap(({ output }) => output);

/** Returns undefined unless some lines are in only one of the outputs, after `normalize`. */
function compareLines(
  own: readonly string[],
  right: readonly string[],
  normalize: (line: string) => string,
): OutputDifference | undefined {
  const subtract = (a: readonly string[], b: readonly string[]): string[] => {
    const known = new Set(['', ...b.map(normalize)]);
    return a.filter((line) => !known.has(normalize(line)));
  };
  const missing = subtract(right, own);
  const extra = subtract(own, right);
  if (missing.length > 0) return { kind: extra.length > 0 ? 'instead' : 'also', lines: missing };
  return extra.length > 0 ? { kind: 'without', lines: extra } : undefined;
}

const collapseSpaces = (line: string): string => line.replace(/(?<=\S)\s+/g, ' ').trimEnd();

/**
 * Finds the command whose two outputs differ most plainly. A command can be revealing although it prints the same for both
 * answers, because another one no longer repeats its ID or address. Then that other one has the visible difference.
 */
function findVisibleDifference(
  task: string,
  own: readonly VerifyingCommand[],
  right: readonly VerifyingCommand[],
): { position: number; difference: OutputDifference } | undefined {
  const revealing = findRevealingCommands({ task }, right, own);
  const positions = [...revealing.filter((i) => !own[i]?.isAsExpected), ...revealing];
  const comparisons: ((a: string[], b: string[]) => OutputDifference | undefined)[] = [
    (a, b) => compareLines(a, b, (line) => normalizeOutputs([[line]], task).join()),
    (a, b) => compareLines(a, b, collapseSpaces),
    // Only the order or the number of lines differs.
    (a, b) =>
      a.map(collapseSpaces).join('\n') === b.map(collapseSpaces).join('\n') ? undefined : { kind: 'instead', lines: b },
  ];
  for (const compare of comparisons)
    for (const position of positions) {
      const difference = compare(listOutput(own[position]?.lines ?? []), listOutput(right[position]?.lines ?? []));
      if (difference) return { position, difference };
    }
  return undefined;
}

/** One path leads to the other, or both are in the same object, file or setting without a path. */
const isOverlapping = (a: Difference, b: Difference): boolean =>
  isSameSubject(a, b) &&
  pathOf(a)
    .slice(0, pathOf(b).length)
    .every((key, i) => key === pathOf(b)[i]);

/**
 * One check can grade both the planted mistake and the user's own. Then the planted answer gets only those of the user's
 * changes that are in the places where it differs from the solution, and must pass with them.
 */
function isRepaired(
  task: DiagnosedTask,
  planted: ClusterState,
  solution: ClusterState,
  submitted: ClusterState,
  score: LabScore,
): boolean {
  const failed = task.lab.checks.filter(({ id }) =>
    score.results.some((one) => one.id === id && one.findings.length > 0),
  );
  if (listFailures(task, forkCluster(planted), failed).length === 0) return true;
  const places = listStateDifferences(task, planted, solution);
  const changes = listStateDifferences(task, planted, submitted);
  const repairs = changes.filter((change) => isRestart(change) || places.some((place) => isOverlapping(change, place)));
  // Without another change, the user's repair is incomplete or wrong.
  if (repairs.length === changes.length) return false;
  return listFailures(task, applyEdits(planted, repairs).cluster).length === 0;
}

/** Runs the verification on an answer and on a right one, and chooses the command that tells them apart. */
export function compareVerifications(
  { lab }: DiagnosedTask,
  answer: ClusterState,
  right: ClusterState | undefined,
): Pick<FinalCheckExplanation, 'commands' | 'difference' | 'otherCommands'> {
  const own = runVerification(lab, answer);
  const { position, difference } = (right && findVisibleDifference(lab.task, own, runVerification(lab, right))) ?? {};
  if (position === undefined) return { commands: linesOf(own), difference: undefined, otherCommands: [] };
  return {
    commands: linesOf(own.slice(position, position + 1)),
    difference,
    otherCommands: linesOf(own.toSpliced(position, 1)),
  };
}

/** `name` is the script that has answered the task. */
export function explainFinalCheck(task: DiagnosedTask, name: string, submission: Submission): FinalCheckExplanation {
  const { lab } = task;
  const { score, submitted } = submission;
  const wasRight = isRightAnswer(name);
  const facts = { wasRight, mistake: wasRight ? undefined : describeAnswer(lab, name) };
  if (wasRight && score.passed)
    return { outcome: 'right', ...facts, ...compareVerifications(task, submitted, undefined) };

  const right = plantAnswer(task, wasRight ? name : solutionName).state;
  if (wasRight) return { outcome: 'broken', ...facts, ...compareVerifications(task, submitted, right) };

  const planted = plantAnswer(task, name).state;
  if (score.passed) return { outcome: 'found', ...facts, ...compareVerifications(task, planted, right) };

  const outcome = isRepaired(task, planted, right, submitted, score) ? 'broken' : 'missed';
  return { outcome, ...facts, ...compareVerifications(task, submitted, right) };
}
