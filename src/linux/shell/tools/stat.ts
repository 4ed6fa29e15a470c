// stat: prints file metadata.
import { type MountEntry, mountAt } from '../../host/index.ts';
import { accountIdOf } from '../accounts.ts';
import { expandEscapes } from '../escapes.ts';
import type { CommandCall, FileInfo } from '../machine.ts';
import { systemOf } from '../system.ts';
import { formatFileMode, inodeAt, type LsEntry, linkCount } from './ls.ts';
import { printToolError } from './options.ts';
import { reportUnsimulated } from './realOptions.ts';
import { defineSyncTool, reportMissingOperand } from './tool.ts';

const specialText = ({ special }: Pick<FileInfo, 'special'>): string =>
  special === 'socket' ? 'socket' : `${special} special file`;

const formatTimestamp = ({ info }: LsEntry): string =>
  `${new Date(info.at).toISOString().replace('T', ' ').slice(0, 23)}000000 +0000`;
const seconds = ({ info }: LsEntry): string => String(Math.floor(info.at / 1000));
const blocks = ({ info }: LsEntry): string =>
  String(info.link !== undefined || info.special ? 0 : Math.ceil((info.diskUsage ?? info.size) / 4096) * 8);

type Field = (entry: LsEntry, call: CommandCall) => string;

/** The format specifiers of `stat -c`. */
const fields: Readonly<Record<string, Field>> = {
  a: ({ info }) => (info.mode & 0o7777).toString(8),
  A: ({ info }) => formatFileMode(info),
  b: blocks,
  B: () => '512',
  d: () => '2049',
  D: () => '801',
  f: ({ info }) =>
    ((info.link !== undefined ? 0o120000 : info.directory ? 0o040000 : 0o100000) | info.mode).toString(16),
  F: ({ info }) => {
    if (info.link !== undefined) return 'symbolic link';
    if (info.directory) return 'directory';
    if (info.special) return specialText(info);
    return info.size === 0 ? 'regular empty file' : 'regular file';
  },
  g: ({ info }, { shell }) => accountIdOf(shell.machine.files, '/etc/group', info.group),
  G: ({ info }) => info.group,
  h: linkCount,
  i: ({ path }) => String(inodeAt(path)),
  m: () => '/',
  n: ({ name }) => name,
  N: ({ name, info }) => (info.link !== undefined ? `'${name}' -> '${info.link}'` : `'${name}'`),
  o: () => '4096',
  s: ({ info }) => String(info.link?.length ?? info.size),
  t: () => '0',
  T: () => '0',
  u: ({ info }, { shell }) => accountIdOf(shell.machine.files, '/etc/passwd', info.owner),
  U: ({ info }) => info.owner,
  w: formatTimestamp,
  W: seconds,
  x: formatTimestamp,
  X: seconds,
  y: formatTimestamp,
  Y: seconds,
  z: formatTimestamp,
  Z: seconds,
};

const stringFields = 'AFGmnNUwxyz';

/** Applies the width of a specifier such as `%-10s` or `%04a`, and the precision of a string such as `%.19y`. */
function padField(value: string, letter: string, flags: string, width: number, precision?: string): string {
  const isString = stringFields.includes(letter);
  const text = isString && precision !== undefined ? value.slice(0, Number(precision)) : value;
  if (flags.includes('-')) return text.padEnd(width);
  return text.padStart(width, flags.includes('0') && !isString ? '0' : ' ');
}

/** Formats the output used when no format is given. */
function formatDefaultOutput(entry: LsEntry, call: CommandCall): string {
  const { info, name } = entry;
  const field = (letter: string): string => fields[letter]?.(entry, call) ?? '';
  const formatOwner = (id: string, title: string): string => `(${id.padStart(5)}/${title.padStart(8)})`;
  return `  File: ${info.link === undefined ? name : `${name} -> ${info.link}`}
  Size: ${field('s').padEnd(10)}\tBlocks: ${field('b').padEnd(10)} IO Block: 4096   ${field('F')}
Device: 8,1\tInode: ${field('i').padEnd(11)} Links: ${field('h')}
Access: (${(info.mode & 0o7777).toString(8).padStart(4, '0')}/${field('A')})  Uid: ${formatOwner(field('u'), info.owner)}   Gid: ${formatOwner(field('g'), info.group)}
Access: ${field('x')}
Modify: ${field('y')}
Change: ${field('z')}
 Birth: ${field('w')}
`;
}

const terse = ['n', 's', 'b', 'f', 'u', 'g', 'D', 'i', 'h', 't', 'T', 'X', 'Y', 'Z', 'W', 'o']
  .map((letter) => `%${letter}`)
  .join(' ');

/** The names that stat has for the types in the mount table, where they differ. */
const fileSystemTypeNames: Readonly<Record<string, string>> = {
  cgroup2: 'cgroup2fs',
  devtmpfs: 'tmpfs',
  ext4: 'ext2/ext3',
  overlay: 'overlayfs',
};

const mountOf = ({ path }: LsEntry, call: CommandCall): MountEntry => mountAt(systemOf(call).mounts(), path);
const countBlocks =
  (which: 'size' | 'available'): Field =>
  (entry, call) =>
    String(Math.floor((mountOf(entry, call)[which] ?? 0) / 4));

/** The format specifiers of `stat -f -c`. */
const fileSystemFields: Readonly<Record<string, Field>> = {
  a: countBlocks('available'),
  b: countBlocks('size'),
  l: () => '255',
  n: ({ name }) => name,
  s: () => '4096',
  S: () => '4096',
  T: (entry, call) => {
    const { type } = mountOf(entry, call);
    return fileSystemTypeNames[type] ?? type;
  },
};

export const stat = defineSyncTool(
  ['c|format=', 'printf=', 'L|dereference', 't|terse', 'f|file-system'],
  (call, options) => {
    if (options.words.length === 0) return reportMissingOperand(call);
    const printed = options.value('printf');
    const format = options.value('c') ?? (options.has('t') ? terse : undefined);
    const isFileSystem = options.has('f');
    if (isFileSystem && /%[-#+ .\d]*[cdfit]/.test(printed ?? options.value('c') ?? '%i'))
      return reportUnsimulated(call, '-f', 'Add -c with the specifiers %T, %n, %a, %b, %s, %S or %l.');

    const specifiers = isFileSystem ? fileSystemFields : fields;
    let status = 0;
    for (const name of options.words) {
      const path = call.shell.resolve(name);
      const info = call.shell.machine.files.stat(path, options.has('L'));
      if (!info) {
        status = printToolError(
          call,
          `cannot ${isFileSystem ? 'read file system information for' : 'statx'} '${name}': No such file or directory`,
        );
        continue;
      }
      const entry = { name, path, info };
      const filled = (text: string): string =>
        text.replace(
          /%([-#+ 0]*)(\d*)(?:\.(\d+))?(.)/g,
          (_, flags: string, width: string, precision: string | undefined, letter: string) =>
            letter === '%'
              ? '%'
              : padField(specifiers[letter]?.(entry, call) ?? '?', letter, flags, Number(width), precision),
        );
      const render = (): string => {
        if (printed === undefined)
          return format === undefined ? formatDefaultOutput(entry, call) : `${filled(format)}\n`;
        return filled(expandEscapes(printed).text);
      };
      call.out.push(render());
    }

    return status;
  },
);
