// Runs scripts as the user on a cluster's base host in simulated time, so that lab scripts need neither bash nor real
// waiting.
import type { Cluster } from '#cluster/index.ts';
import { writeFile } from '#linux/host/index.ts';
import type { DriverProgram, DriverWait } from '#linux/shell/index.ts';
import { EndlessWait, UserTerminal, type TerminalState } from '#practice/session/labs/index.ts';
import type { EditorResult, EditorWait } from '#lib/sim/index.ts';
import { connectToApiServer } from '../cluster/index.ts';

/** A command that waits longer than this is considered to wait forever. */
const maxWait = 24 * 3600_000;

const needsTerminal = 'an editor can be opened only from an interactive terminal';

/** The port assigned when a program requests any free port. */
const ephemeralPort = 40_000;

/**
 * Runs a non-interactive editor, such as `KUBE_EDITOR='sed -i …'`, on the base host. Interactive editors are not
 * supported.
 */
async function runScriptedEditor(
  { command, prefix, extension, text }: EditorWait,
  cluster: Cluster,
): Promise<EditorResult> {
  const path = `/tmp/${prefix}${cluster.now}${extension}`;
  const { base } = cluster.state;
  writeFile(base, path, text, { owner: 'candidate' });
  const status = await runInSimulatedTime(
    createTerminal(cluster, { shells: [{ host: base.name, user: 'candidate', cwd: '/home/candidate' }] }).script(
      `${command} ${path}`,
      { out: () => {}, err: () => {} },
    ),
    cluster,
    true,
  );
  const after = base.files[path]?.text ?? text;
  delete base.files[path];
  return {
    text: after,
    path,
    ...(status === 0 ? {} : { error: `there was a problem with the editor ${JSON.stringify(command)}` }),
  };
}

async function satisfyWait(
  wait: DriverWait,
  cluster: Cluster,
  isEditing: boolean,
): Promise<Parameters<DriverProgram<void>['next']>[0]> {
  switch (wait.for) {
    case 'instant':
      cluster.advance(wait.at);
      return undefined;
    case 'change':
      if (!cluster.step(wait.until ?? cluster.now + maxWait) && wait.until === undefined) throw new EndlessWait();
      return undefined;
    case 'editor':
      return isEditing
        ? { text: wait.text, path: `/tmp/${wait.prefix}${wait.extension}`, error: needsTerminal }
        : runScriptedEditor(wait, cluster);
    case 'editing':
      return { status: 1, complaints: [needsTerminal] } as Parameters<DriverProgram<void>['next']>[0];
    // No real port is opened; only clients such as curl on the simulated host connect to it.
    case 'listen':
      return { port: wait.port || ephemeralPort };
    case 'input':
      return '';
    default:
      return undefined;
  }
}

/** Runs a program to completion, satisfying each wait immediately. */
export async function runInSimulatedTime<Result>(
  program: DriverProgram<Result>,
  cluster: Cluster,
  isEditing = false,
): Promise<Result> {
  const startedAt = cluster.now;
  for (let step = program.next(); ; ) {
    if (step.done) return step.value;
    if (cluster.now - startedAt > maxWait) throw new EndlessWait();
    step = program.next(await satisfyWait(step.value, cluster, isEditing));
  }
}

export interface UserScriptResult {
  stdout: string;
  stderr: string;
  status: number;
}

/** Creates a terminal at the default starting location, or from a saved state. */
export const createTerminal = (cluster: Cluster, kept?: TerminalState): UserTerminal =>
  new UserTerminal(
    {
      cluster: () => cluster,
      connect: (server) => connectToApiServer(cluster, server),
      window: () => ({ columns: 80, rows: 24 }),
    },
    kept,
  );

/** Runs a script as if the user typed it in their home directory. */
export async function runScript(cluster: Cluster, text: string): Promise<UserScriptResult> {
  const result: UserScriptResult = { stdout: '', stderr: '', status: 0 };
  const write = {
    out: (more: string) => {
      result.stdout += more;
    },
    err: (more: string) => {
      result.stderr += more;
    },
  };
  result.status = await runInSimulatedTime(createTerminal(cluster).script(text, write), cluster);
  return result;
}
