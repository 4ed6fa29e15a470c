// Gives the explainers a copy of a cluster, and runs commands on further copies while it observes what they do.
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { observeTraffic } from '#cluster/trafficLog.ts';
import { maxScriptWork } from '#lib/limits.ts';
import { WorkBudget } from '#lib/sim/index.ts';
import { CallbackSink, type ShellIo, TextSource } from '#linux/shell/index.ts';
import type { CommandTrace, WhyContext } from '../../why/types.ts';
import { EndlessWait, runToCompletion } from '../scripts/driver.ts';
import { openScriptShell } from '../scripts/run.ts';
import { runWithFileWatch } from '../terminal/hostFileWatcher.ts';
import { loginOf } from '../terminal/login.ts';
import { copyClusterState, createLabWorld } from '../world.ts';

/** How long a command may run, in simulated milliseconds. A TCP connection times out sooner. */
const commandTimeout = 300_000;

/** Runs a command line as the user. It changes `cluster`. */
function traceCommand(cluster: Cluster, host: string, command: string): CommandTrace {
  const { state } = cluster;
  const requests: CommandTrace['requests'][number][] = [];
  const trace: CommandTrace = { host, command, status: undefined, output: '', flows: [], requests };
  cluster.catchUp();
  delete state.overheard;
  observeTraffic(state, { isComplete: true });
  // Components make requests too. Only the user and programs in Pods present a credential.
  const serve = cluster.server.request.bind(cluster.server);
  cluster.server.request = (request) => {
    const response = serve(request);
    if (request.credential.kind !== 'component') requests.push({ request, response });
    return response;
  };
  const out = new CallbackSink((text) => {
    trace.output += text;
  });
  const io: ShellIo = { input: new TextSource(), out, err: out, more: new Map() };
  const work = new WorkBudget(maxScriptWork);
  const shell = openScriptShell(
    cluster,
    { host: host === 'base' ? workHostOf(state).name : host },
    loginOf(state).user,
  );
  shell.tasks.observer = {
    onCommand: () => (work.isSpent ? { for: 'instant', at: cluster.now + 1 } : undefined),
    onFailure: () => {},
  };
  try {
    const program = runWithFileWatch(() => cluster, shell.run(command, io));
    trace.status = runToCompletion(program, cluster, {}, { work, total: commandTimeout });
  } catch (error) {
    if (!(error instanceof EndlessWait)) throw error;
  }
  return { ...trace, flows: cluster.state.overheard?.talks ?? [] };
}

/** `state` is not changed. */
export function createWhyContext(state: ClusterState): WhyContext {
  const cluster = new Cluster(copyClusterState(state), false);
  cluster.settle();
  return {
    cluster,
    client: createLabWorld(cluster).client,
    run: (host, command) => traceCommand(new Cluster(copyClusterState(cluster.state), false), host, command),
  };
}
