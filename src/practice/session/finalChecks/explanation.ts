// Explains a submitted final check with the task's Verify step, which runs on copies of the answer and of a right one.
import type { ClusterState } from '#cluster/index.ts';
import type { LabScore } from '../../labs/index.ts';
import { addUserFiles } from '../../diagnosis/files.ts';
import { forkCluster } from '../../diagnosis/scripts.ts';
import { listFailures } from '../../diagnosis/trial.ts';
import type { DiagnosedTask } from '../../diagnosis/types.ts';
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
  /** `found` has lost points if the repair has broken something else. `broken` was right before the user's change. */
  outcome: 'found' | 'missed' | 'right' | 'broken';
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
  state: ClusterState;
  /** Of the working directory. */
  files: Readonly<Record<string, string | undefined>>;
}

/** Omits the login that precedes each command on another host, which its prompt shows. */
const linesOf = (commands: readonly VerifyingCommand[]): TypedLine[] =>
  commands.flatMap(({ lines }) =>
    lines.filter(({ prompt, output }, i) => output.length > 0 || prompt === (lines[i + 1]?.prompt ?? prompt)),
  );

function compareOutputs(task: string, own: readonly TypedLine[], right: readonly TypedLine[]): OutputDifference {
  const normalize = (line: string): string => normalizeOutputs([[line]], task).join();
  const subtract = (a: readonly TypedLine[], b: readonly TypedLine[]): string[] => {
    const known = new Set(['', ...b.flatMap(({ output }) => output).map(normalize)]);
    return a.flatMap(({ output }) => output).filter((line) => !known.has(normalize(line)));
  };
  const [missing, extra] = [subtract(right, own), subtract(own, right)];
  if (missing.length > 0) return { kind: extra.length > 0 ? 'instead' : 'also', lines: missing };
  if (extra.length > 0) return { kind: 'without', lines: extra };
  return { kind: 'instead', lines: right.flatMap(({ output }) => output) };
}

/** `name` is the script that has answered the task. */
export function explainFinalCheck(task: DiagnosedTask, name: string, submission: Submission): FinalCheckExplanation {
  const { lab } = task;
  const { score, state, files } = submission;
  const wasRight = isRightAnswer(name);
  const planted = wasRight ? undefined : plantAnswer(task, name).state;
  const failed = lab.checks.filter(({ id }) => score.results.some((one) => one.id === id && one.findings.length > 0));
  const isFound = planted && (score.passed || listFailures(task, forkCluster(planted), failed).length === 0);
  const outcome = wasRight ? (score.passed ? 'right' : 'broken') : isFound ? 'found' : 'missed';
  const verdict = { outcome, mistake: wasRight ? undefined : describeAnswer(lab, name) } as const;
  const own = runVerification(lab, isFound ? planted : addUserFiles(lab, state, files));
  const right =
    outcome === 'right' ? own : runVerification(lab, plantAnswer(task, wasRight ? name : solutionName).state);
  const revealing = findRevealingCommands(lab, right, own);
  const position = revealing.find((i) => !own[i]?.isAsExpected) ?? revealing[0];
  if (position === undefined) return { ...verdict, commands: linesOf(own), difference: undefined, otherCommands: [] };
  const commands = linesOf(own.slice(position, position + 1));
  return {
    ...verdict,
    commands,
    difference: compareOutputs(lab.task, commands, right[position]?.lines ?? []),
    otherCommands: linesOf(own.toSpliced(position, 1)),
  };
}
