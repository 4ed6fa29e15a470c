// A .deb package file. Only its control fields can be read.
import type { CommandCall } from '#linux/shell/index.ts';

export interface DebArchive {
  name: string;
  version: string;
}

/** Returns undefined if the file is not a Debian package. */
export function readDebArchive({ shell }: CommandCall, path: string): DebArchive | undefined {
  const text = shell.machine.files.read(shell.resolve(path));
  const field = (name: string): string | undefined => new RegExp(`^${name}: (\\S+)$`, 'm').exec(text)?.[1];
  const name = field('Package');
  const version = field('Version');
  return text.startsWith('!<arch>\n') && name && version ? { name, version } : undefined;
}
