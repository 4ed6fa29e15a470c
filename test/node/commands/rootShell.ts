// A root shell on a host of a new cluster.
import type { ProfileName } from '#cluster/profiles/names.ts';
import type { Release } from '#releases/index.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

/** Returns a function that runs a line and returns its output, without the prompt and the line itself. */
export async function rootShell(
  profile: ProfileName,
  host: string,
  release?: Release,
): Promise<(line: string) => Promise<string>> {
  const driver = new TerminalDriver(initialClusterState(profile, release));
  await driver.session([`ssh ${host}`, 'sudo -i']);
  return async (line) => (await driver.type(line)).replace(/^.*\n/, '');
}
