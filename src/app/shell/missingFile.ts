// Advice for a kubectl or helm command that lacks a file, which the user has on their own computer.
import { join, posix } from 'node:path';
import type { EffectLog } from '#lib/effects.ts';
import { printable } from '#lib/formats/printable.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import type { ShellMachine } from '#linux/shell/index.ts';
import { ignoreFileError } from '#linux/shell/tools/fileErrors.ts';
import { getUserAccount } from '#node/commands/index.ts';
import { isRealKubePath, localFiles } from './localFiles.ts';

const isWithin = (directory: string, path: string): boolean => !/^\.\.(?:\/|$)/.test(posix.relative(directory, path));

/** A path can also be a part of an argument, as in `-fa.yaml,b.yaml` and `--from-file=key=a.txt`. */
const listRelativePaths = (args: readonly string[]): string[] =>
  args.flatMap((arg) => arg.replace(/^-[a-z]/, '').split(/[=,]/)).filter((word) => word && !word.startsWith('/'));

/** Returns the files below `cwd` that a failed client looked for, because of a relative path in its arguments. */
function listWantedFiles(effects: EffectLog, host: string, cwd: string): string[] {
  const named = effects
    .summarize()
    .programs.filter(
      (run) => run.host === host && run.status !== 0 && /(?:^|\/)(?:kubectl|k|helm)$/.test(run.argv[0] ?? ''),
    )
    .flatMap(({ argv }) => listRelativePaths(argv.slice(1)))
    .map((path) => posix.join(cwd, path));

  return effects.lookups
    .filter((file) => file.host === host && isWithin(cwd, file.path) && named.some((path) => isWithin(path, file.path)))
    .map(({ path }) => posix.relative(cwd, path));
}

function formatTarget({ hostname, user }: ShellMachine, directory: string): string {
  const { home } = getUserAccount(user);
  const path = isWithin(home, directory) ? posix.relative(home, directory) : directory;
  return `${user === 'candidate' ? '' : `${user}@`}${hostname}:${path}`;
}

/** Returns one line, or an empty string. `cwd` is the simulated shell's directory. */
export function suggestCopy(effects: EffectLog, machine: ShellMachine, cwd: string): string {
  const isOnHost = (name: string): boolean => !!ignoreFileError(() => machine.files.stat(posix.join(cwd, name)));
  const statLocal = (name: string) => ignoreFileError(() => localFiles.stat(join(process.cwd(), name)));
  const name = listWantedFiles(effects, machine.hostname, cwd).find(
    (wanted) => !isOnHost(wanted) && statLocal(wanted) && !isRealKubePath(wanted),
  );
  if (name === undefined) return '';

  // scp creates no parent directory, so a missing one is copied whole.
  let source = name;
  while (source.includes('/') && !isOnHost(posix.dirname(source))) source = posix.dirname(source);

  const words = [
    ...(statLocal(source)?.directory ? ['-r'] : []),
    // scp would read such a name as an option or a host.
    /^-|^[^/]*:/.test(source) ? `./${source}` : source,
    formatTarget(machine, posix.join(cwd, posix.dirname(source))),
  ];
  const command = `cka-lab scp ${words.map(quoteWord).join(' ')}`;
  return `${printable(`cka-lab: ${name} is on your own computer. To copy it here, run \`${command}\`.`)}\n`;
}
