// Runs scripts as the user on a cluster's base host in simulated time, so that lab scripts need neither bash nor real
// waiting.

import { connectToApiServer } from '#cluster/connect.ts';
import type { Cluster } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { type EditorResult, type EditorWait, WorkBudget } from '#lib/sim/index.ts';
import { writeFile } from '#linux/host/index.ts';
import type { DriverProgram } from '#linux/shell/index.ts';
import { type TerminalState, UserTerminal } from '../index.ts';
import { EndlessWait, generousLimits, runToCompletion, type ScriptLimits } from './driver.ts';
import type { WaitAnswers } from './unattended.ts';

const minute = 60_000;

/** A repair can wait for a container's longest backoff, which is five minutes. The costliest one needs a third of this work. */
const repairLimits = { time: 8 * minute, work: 200_000 };

/** Runs a non-interactive editor, such as `KUBE_EDITOR='sed -i …'`, on the base host. */
function runScriptedEditor({ command, prefix, extension, text }: EditorWait, cluster: Cluster): EditorResult {
  const path = `/tmp/${prefix}${cluster.now}${extension}`;
  const { base } = cluster.state;
  writeFile(base, path, text, { owner: 'candidate' });

  const shells = [{ host: base.name, user: 'candidate', cwd: '/home/candidate' }];
  const editor = createTerminal(cluster, { shells }).script(`${command} ${path}`, { out: () => {}, err: () => {} });
  const status = runToCompletion(editor, cluster, {}, { total: minute });
  const edited = base.files[path]?.text ?? text;
  delete base.files[path];

  const error = `there was a problem with the editor ${JSON.stringify(command)}`;
  return { text: edited, path, ...(status === 0 ? {} : { error }) };
}

/** Runs a program of the user's terminal. Throws `EndlessWait` if it does not end. */
export const runInSimulatedTime = <Result>(
  program: DriverProgram<Result>,
  cluster: Cluster,
  answers: WaitAnswers,
  limits: ScriptLimits,
): Result =>
  runToCompletion(program, cluster, { edit: (wait) => runScriptedEditor(wait, cluster), ...answers }, limits);

export interface UserScriptResult {
  stdout: string;
  stderr: string;
  status: number;
}

/** Creates a terminal at the default starting location, or from a saved state. */
export const createTerminal = (cluster: Cluster, saved?: TerminalState): UserTerminal =>
  new UserTerminal(
    {
      cluster: () => cluster,
      connect: (server) => connectToApiServer(cluster, server),
      window: () => ({ columns: 80, rows: 24 }),
    },
    saved,
  );

/** Runs a script as if the user typed it in their home directory, or in a saved terminal. */
export function runScript(
  cluster: Cluster,
  text: string,
  saved?: TerminalState,
  limits = generousLimits,
): UserScriptResult {
  const result: UserScriptResult = { stdout: '', stderr: '', status: 0 };
  const collect = (stream: 'stdout' | 'stderr') => (more: string) => {
    result[stream] += more;
  };
  const program = createTerminal(cluster, saved).script(text, { out: collect('stdout'), err: collect('stderr') });
  result.status = runInSimulatedTime(program, cluster, {}, limits);
  return result;
}

/** Runs a task's own script on a copy of the user's cluster, where its waits may never end. Returns whether it has ended. */
export function tryScriptOnUserState(cluster: Cluster, text: string): boolean {
  const shells = [{ host: workHostOf(cluster.state).name, user: 'candidate', cwd: '/home/candidate' }];
  try {
    runScript(cluster, text, { shells }, { total: repairLimits.time, work: new WorkBudget(repairLimits.work) });
    return true;
  } catch (error) {
    if (!(error instanceof EndlessWait)) throw error;
    return false;
  }
}
