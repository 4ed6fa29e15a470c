// lsb_release: the name and version of the distribution, from /etc/os-release.
import { defineSyncTool, type ShellCommand, tryReadFile } from '#linux/shell/index.ts';

export const lsbRelease: ShellCommand = defineSyncTool(
  ['i|id', 'd|description', 'r|release', 'c|codename', 'a|all', 's|short'],
  ({ shell, out }, options) => {
    const { files } = shell.machine;
    const text = tryReadFile(files, '/etc/os-release') ?? tryReadFile(files, '/usr/lib/os-release') ?? '';
    const value = (key: string): string => new RegExp(`^${key}="?([^"\\n]*)`, 'm').exec(text)?.[1] ?? 'n/a';
    const rows = [
      ['i', 'Distributor ID', value('ID').replace(/^./, (letter) => letter.toUpperCase())],
      ['d', 'Description', value('PRETTY_NAME')],
      ['r', 'Release', value('VERSION_ID')],
      ['c', 'Codename', value('VERSION_CODENAME')],
    ] as const;
    for (const [flag, label, shown] of rows)
      if (options.has(flag) || options.has('a')) out.push(options.has('s') ? `${shown}\n` : `${label}:\t${shown}\n`);
    return 0;
  },
);
