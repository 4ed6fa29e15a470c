// Runs scripts non-interactively as root on a host, in simulated time only. Used to prepare labs.
import type { Cluster } from '#cluster/index.ts';
import type { LabCommandResult } from '../../labs/index.ts';
import { createHostCommands, buildLoginEnvironment, SimulatedHostMachine } from '#node/commands/index.ts';
import { type DriverWait, CallbackSink, ShellInterpreter, TextSource } from '#linux/shell/index.ts';
import { createCommandEnvironment } from '../terminal/commandEnvironment.ts';
import { runWithFileWatch } from '../terminal/hostFileWatcher.ts';

/**
 * A busy loop yields without letting time pass. After this many such yields in a row, each further one takes a second,
 * so that `timeout` can end the loop.
 */
const maxInstantYields = 100;

/** Advances the simulated clock to satisfy a wait. Returns the reason if that is not possible. */
function advanceForWait(wait: DriverWait, cluster: Cluster): string | undefined {
  if (wait.for === 'instant') cluster.advance(wait.at);
  else if (wait.for === 'change' && wait.until !== undefined) cluster.step(wait.until);
  else
    return wait.for === 'change'
      ? 'the command never exits'
      : `the command requires an interactive terminal (${wait.for})`;
  return undefined;
}

export function runScriptOnHost(cluster: Cluster, hostName: string, text: string): LabCommandResult {
  const result: LabCommandResult = { status: 255, stdout: '', stderr: '' };
  const land = createCommandEnvironment(() => cluster);
  const host = hostName === 'base' ? cluster.state.base : land.hosts().find(({ name }) => name === hostName);
  if (!host) return { ...result, stderr: `host ${hostName} not found` };
  const machine = new SimulatedHostMachine(land, host, 'root', createHostCommands({ enter: () => {} }), () => ({
    columns: 80,
    rows: 24,
  }));
  const shell = new ShellInterpreter({ machine, environment: buildLoginEnvironment(machine), cwd: '/root' });
  const out = new CallbackSink((more) => {
    result.stdout += more;
  });
  const err = new CallbackSink((more) => {
    result.stderr += more;
  });
  const program = runWithFileWatch(
    () => cluster,
    shell.run(text, { input: new TextSource(''), out, err, more: new Map() }),
  );
  let step = program.next();
  let givenUp: string | undefined;
  let instantYields = 0;
  for (; !step.done; step = givenUp === undefined ? program.next() : program.return(255)) {
    instantYields = step.value.for === 'instant' && step.value.at <= cluster.now ? instantYields + 1 : 0;
    if (instantYields > maxInstantYields) cluster.advance(cluster.now + 1000);
    else givenUp = advanceForWait(step.value, cluster);
  }
  cluster.touch(hostName);
  if (givenUp !== undefined) return { ...result, status: 255, stderr: `${result.stderr}${givenUp}\n`, givenUp };
  return { ...result, status: step.value };
}
