import type { Cluster } from '#cluster/index.ts';
import type { UserTerminal } from '#practice/session/index.ts';
import { generousLimits } from '#practice/terminal/scripts/driver.ts';
import { runInSimulatedTime } from '#practice/terminal/scripts/userScript.ts';

/** Runs a line at a terminal and returns its output, completing waits immediately. */
export async function runLineForOutput(line: string, terminal: UserTerminal, cluster: Cluster): Promise<string> {
  let screen = '';
  const program = terminal.run(line, (text) => {
    screen += text;
  });
  runInSimulatedTime(program, cluster, {}, generousLimits);
  return screen;
}
