// Types commands on copies of a drill's cluster: the solution, to learn what a right answer writes, and corrections.
import type { Cluster, ClusterState } from '#cluster/index.ts';
import { type CommandEffects, EffectLog, type WriteRequest } from '#lib/effects.ts';
import { WorkBudget } from '#lib/sim/index.ts';
import { forkCluster, splitScript } from '../../../diagnosis/scripts.ts';
import type { ObjectInput } from '../../../labs/checks/inputs.ts';
import { scoreLab } from '../../../runner/score.ts';
import { EndlessWait } from '../../../terminal/scripts/driver.ts';
import { createTerminal, runInSimulatedTime } from '../../../terminal/scripts/userScript.ts';
import { listAcceptedWrites, listWrittenFiles } from './steps.ts';
import type { DrillTask, HostPath } from './types.ts';

const maxCommandTime = 600_000;
const maxCommandWork = 5_000_000;

/** Returns a function that types a line at the prompt, so that `ssh HOST` logs in. */
export function openPrompt(cluster: Cluster): (line: string) => CommandEffects {
  const terminal = createTerminal(cluster);
  return (line) => {
    const log = new EffectLog();
    const program = terminal.observer.log(
      log,
      terminal.run(line, () => {}),
    );
    try {
      const limits = { total: maxCommandTime, work: new WorkBudget(maxCommandWork) };
      return log.summarize(runInSimulatedTime(program, cluster, {}, limits));
    } catch (error) {
      if (error instanceof EndlessWait) return log.summarize(1);
      throw error;
    }
  };
}

export const listFailedChecks = ({ lab, before }: DrillTask, cluster: Cluster): string[] =>
  scoreLab(lab, cluster, before, () => undefined).results.flatMap(({ id, findings }) =>
    findings.length > 0 ? id : [],
  );

/** What the solution writes. */
interface RightAnswer {
  state: ClusterState;
  lines: readonly CommandEffects[];
  writes: readonly WriteRequest[];
  files: readonly HostPath[];
  /** The IDs of the checks that fail at the start. */
  failedAtStart: readonly string[];
  /** The objects that the checks read at the start, including those that do not exist yet. */
  gradedObjects: readonly ObjectInput[];
}

export function runSolution(task: DrillTask, from: ClusterState): { cluster: Cluster; lines: CommandEffects[] } {
  const cluster = forkCluster(from);
  return { cluster, lines: splitScript(task.lab.solution).map(openPrompt(cluster)) };
}

const rightAnswers = new WeakMap<DrillTask, RightAnswer>();

/** The solution runs only once, and only if a line has written something without solving the drill. */
export function loadRightAnswer(task: DrillTask): RightAnswer {
  const known = rightAnswers.get(task);
  if (known) return known;
  const { cluster, lines } = runSolution(task, task.start);
  const { results } = scoreLab(task.lab, forkCluster(task.start), task.before, () => undefined);
  const answer: RightAnswer = {
    state: cluster.state,
    lines,
    writes: lines.flatMap(listAcceptedWrites),
    files: lines.flatMap((effects) => listWrittenFiles(effects, task.start, cluster.state)),
    failedAtStart: results.flatMap(({ id, findings }) => (findings.length > 0 ? id : [])),
    gradedObjects: results.flatMap(({ inputs }) => inputs?.objects ?? []),
  };
  rightAnswers.set(task, answer);
  return answer;
}
