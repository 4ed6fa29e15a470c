// A user who types the last hint exactly as it is displayed, again and again, until the task is solved.
import { copyClusterState } from '#cluster/copy.ts';
import { workHostOf } from '#cluster/state.ts';
import { addsFinding } from '#practice/diagnosis/damage.ts';
import { addUserFiles } from '#practice/diagnosis/files.ts';
import { type DiagnosisOptions, diagnose } from '#practice/diagnosis/index.ts';
import { forkCluster, recordReference, scriptInterval } from '#practice/diagnosis/scripts.ts';
import { listFailures } from '#practice/diagnosis/trial.ts';
import type { DiagnosedTask, Diagnosis, RepairStep, Work } from '#practice/diagnosis/types.ts';
import { RepairTerminal, waitFor } from '#practice/diagnosis/typing.ts';
import type { CheckResult } from '#practice/labs/index.ts';
import { candidateHome } from '#practice/runner/userFiles.ts';
import type { SavedShell } from '#practice/terminal/index.ts';

export interface FollowedHints {
  /**
   * `restarted`: a hint led back to the start of the task. `failed` and `mismatch`: a command or a diff did not work.
   * `damage`: a repair added a finding to a check. `ownHints`: there is no repair, so the task's own hints are shown.
   */
  outcome: 'solved' | 'restarted' | 'ownHints' | 'noRepair' | 'loop' | 'failed' | 'mismatch' | 'damage';
  /** One for each round. */
  diagnoses: Diagnosis[];
  /** The number of commands that the hints displayed. An edit counts as one. */
  commandCount: number;
  /** Where the hints have led. */
  work: Work;
}

/** In seconds. A person is slower than the trial of a repair, so a repair that depends on timing fails here. */
const pauses = { beforeCommand: 5, beforeCheck: 30 };

/** Returns the user's latest shell in the home directory of the work host, because a hint can use its variables. */
const findHomeShell = ({ steps, state }: Work): SavedShell | undefined =>
  steps.findLast(({ shell }) => shell?.host === workHostOf(state).name && shell.cwd === candidateHome)?.shell;

function typeSteps({ lab }: DiagnosedTask, work: Work, repair: readonly RepairStep[]): Work | 'failed' | 'mismatch' {
  const terminal = new RepairTerminal(work.state, pauses.beforeCommand, findHomeShell(work));
  const steps = [...work.steps];
  let { state } = work;
  for (const step of [...repair, waitFor(pauses.beforeCheck)]) {
    const before = state;
    const { outcome, effects } = terminal.type(step);
    if (outcome !== 'succeeded') return outcome;
    state = addUserFiles(lab, copyClusterState(terminal.cluster.state));
    const at = (steps.at(-1)?.at ?? 0) + scriptInterval;
    if (step.command)
      steps.push({ kind: 'command', line: step.command, at, effects, hasFailed: false, loadBefore: () => before });
  }
  return { steps, state };
}

function rewind({ steps, state }: Work, number: number): Work {
  const next = steps.slice(number - 1).find((step) => step.loadBefore());
  return { steps: steps.slice(0, number - 1), state: next?.loadBefore() ?? state };
}

function isWorse(result: CheckResult, earlier: readonly CheckResult[]): boolean {
  const before = earlier.find(({ id }) => id === result.id);
  return !before || addsFinding(before, result);
}

/** The work is not modified. It may have no steps, if only its state is known. `first` is its diagnosis, if that is known. */
export function followHints(
  task: DiagnosedTask,
  from: Work,
  options: Pick<DiagnosisOptions, 'maxWork' | 'solution'>,
  first?: Diagnosis,
): FollowedHints {
  const { maxWork, solution = recordReference(task, task.lab.solution) } = options;
  const diagnoses: Diagnosis[] = [];
  let work = from;
  const end = (outcome: FollowedHints['outcome']): FollowedHints => {
    const commandCount = diagnoses.flatMap(({ repair }) => repair).filter(({ command }) => command).length;
    return { outcome, diagnoses, commandCount, work };
  };
  let repaired: CheckResult[] | undefined;
  // Each round gains a check, before and after a retry.
  while (diagnoses.length <= 2 * task.lab.checks.length + 1) {
    const results = listFailures(task, forkCluster(work.state));
    if (results.length === 0) return end('solved');
    if (repaired && results.some((result) => isWorse(result, repaired ?? []))) return end('damage');
    const diagnosis =
      (work === from ? first : undefined) ??
      diagnose(task, work, results, { maxWork, solution, includesStart: true }).diagnosis;
    if (diagnosis) diagnoses.push(diagnosis);
    if (!diagnosis?.repair[0]) return end(diagnosis && task.lab.hints.length > 0 ? 'ownHints' : 'noRepair');
    const { retry } = diagnosis.repair[0];
    if (retry !== undefined && retry <= 1) return end('restarted');
    const next = retry === undefined ? typeSteps(task, work, diagnosis.repair) : rewind(work, retry);
    if (typeof next === 'string') return end(next);
    [work, repaired] = [next, retry === undefined ? results : undefined];
  }
  return end('loop');
}
