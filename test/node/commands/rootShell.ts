// A root shell on a host of a new cluster.
import type { ProfileName } from '#cluster/profiles/names.ts';
import type { Release } from '#releases/index.ts';
import { bornOnce } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

/** Returns a function that runs a line and returns its output, without the prompt and the line itself. */
export async function rootShell(
  profile: ProfileName,
  host: string,
  release?: Release,
): Promise<(line: string) => Promise<string>> {
  const typist = new TerminalDriver(bornOnce(profile, release));
  await typist.session([`ssh ${host}`, 'sudo -i']);
  return async (line) => (await typist.type(line)).replace(/^.*\n/, '');
}
