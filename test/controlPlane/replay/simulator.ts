// Runs a solution in the simulator, for the few commands whose exit status the script does not imply.
import { Cluster } from '#cluster/index.ts';
import { declaredReleaseOf, type Lab } from '#practice/labs/index.ts';
import { prepareLabCluster } from '#practice/runner/prepare.ts';
import { ScriptShell } from '#practice/walkthrough/shell.ts';
import { startingTerminalOf } from '#practice/walkthrough/typing.ts';
import { settledClusterState } from '../../initialClusters.ts';

/** Returns the exit status of the last command. */
export function simulateCommands(lab: Lab, commands: readonly string[]): number | undefined {
  const { state } = prepareLabCluster(
    lab,
    settledClusterState(lab.profile, '2026-03-02T10:00:00Z', declaredReleaseOf(lab)),
  );
  const shell = new ScriptShell(new Cluster(state, false), startingTerminalOf(state));
  return commands.map((command) => shell.run(command).status).at(-1);
}
