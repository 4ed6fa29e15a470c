// A user who types the last hint exactly as it is displayed, again and again, until the task is solved.
import { EndlessWait } from '../scripts/driver.ts';
import { createTerminal } from '../scripts/userScript.ts';
import { applyEditStrictly, EditMismatch } from '../walkthrough/editDiff.ts';
import { lastLineOf, startingTerminalOf, typeLine } from '../walkthrough/typing.ts';
import { copyClusterState } from '../world.ts';
import { addUserFiles } from './files.ts';
import { diagnose, type DiagnosisOptions } from './index.ts';
import { forkCluster } from './scripts.ts';
import { listFailures } from './trial.ts';
import type { DiagnosedTask, Diagnosis, RepairStep, Work } from './types.ts';

export interface FollowedHints {
  /** `restarted` means that a hint led back to the start of the task. */
  outcome: 'solved' | 'restarted' | 'noRepair' | 'loop' | 'mismatch';
  diagnoses: Diagnosis[];
}

function typeRepair({ lab }: DiagnosedTask, work: Work, repair: readonly RepairStep[]): Work {
  const cluster = forkCluster(work.state);
  const terminal = createTerminal(cluster, startingTerminalOf(cluster.state));
  const steps = [...work.steps];
  let copied = '';
  for (const { text, command, edit } of repair) {
    if (text?.key === 'repair.wait') cluster.advance(cluster.now + 1000 * Number(text.params.seconds));
    if (!command) continue;
    const before = addUserFiles(lab, copyClusterState(cluster.state));
    const line = command.replace(/<the \w+ printed above>/, () => copied);
    const { status, output } = typeLine(cluster, terminal, line, edit && ((old) => applyEditStrictly(old, edit)));
    if (!/^(exit|ssh \S+)$/.test(line)) copied = lastLineOf(output);
    steps.push({ kind: 'command', line, hasFailed: status !== 0, loadBefore: () => before });
    cluster.advance(cluster.now + (/rescale|restart/.test(text?.key ?? '') ? 45_000 : 5000));
  }
  cluster.advance(cluster.now + 60_000);
  return { steps, state: addUserFiles(lab, cluster.state) };
}

export function followHints(task: DiagnosedTask, from: Work, options: DiagnosisOptions): FollowedHints {
  const diagnoses: Diagnosis[] = [];
  for (let work = from; diagnoses.length < 10; ) {
    const results = listFailures(task, forkCluster(work.state));
    if (results.length === 0) return { outcome: 'solved', diagnoses };
    const { diagnosis, hasStarted } = diagnose(task, work, results, options);
    if (!hasStarted) return { outcome: 'restarted', diagnoses };
    if (diagnoses.some(({ repair }) => JSON.stringify(repair) === JSON.stringify(diagnosis?.repair))) break;
    if (diagnosis) diagnoses.push(diagnosis);
    if (!diagnosis?.repair.length) return { outcome: 'noRepair', diagnoses };
    const typed = diagnosis.repair.filter(({ command }) => !command?.startsWith('cka-lab '));
    const kept = (diagnosis.command ?? 1) - 1;
    try {
      work =
        typed.length > 0
          ? typeRepair(task, work, typed)
          : { steps: work.steps.slice(0, kept), state: work.steps[kept]?.loadBefore() ?? task.start };
    } catch (error) {
      if (error instanceof EditMismatch) return { outcome: 'mismatch', diagnoses };
      if (error instanceof EndlessWait) break;
      throw error;
    }
  }
  return { outcome: 'loop', diagnoses };
}
