// Saves a text, such as an example from the documentation, in the user's home directory on a simulated host.
import type { ShellMachine } from '#linux/shell/index.ts';
import { getUserAccount } from '#node/commands/index.ts';

/** Returns the location of the file. Picks another name if a file with different content exists. */
export function writeHomeFile(machine: ShellMachine, name: string, text: string): string {
  const { user, hostname, files } = machine;
  const home = machine.homeOf(user) ?? getUserAccount(user).home;
  const [, stem = name, ending = ''] = /^(.*?)(\.\w+)?$/.exec(name) ?? [];
  const isFree = (path: string): boolean =>
    !files.stat(path) || (!files.stat(path)?.directory && files.read(path) === text);
  const candidateName = (count: number): string => (count === 1 ? name : `${stem}-${count}${ending}`);
  let count = 1;
  while (!isFree(`${home}/${candidateName(count)}`)) count++;
  files.write(`${home}/${candidateName(count)}`, text);
  return `~/${candidateName(count)} on ${hostname}`;
}
