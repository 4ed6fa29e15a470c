// mount, umount and findmnt.

import { getOwn } from '#lib/json.ts';
import { type MountEntry, mountAt } from '../../../host/index.ts';
import type { CommandCall, ShellCommand } from '../../machine.ts';
import { systemOf } from '../../system.ts';
import type { MountOperations } from '../../systemTypes.ts';
import { printToolError, type ToolOptions } from '../options.ts';
import { reportUnsimulated } from '../realOptions.ts';
import { defineSyncTool } from '../tool.ts';
import { formatUsagePercent, formatUtilLinuxSize } from './size.ts';

/** Matches a mount against a -t list such as `nfs,tmpfs`, or a negated one such as `notmpfs`. */
function hasType({ type }: MountEntry, wanted: string | undefined): boolean {
  if (wanted === undefined) return true;
  const isOut = wanted.startsWith('no') && !wanted.startsWith('none');
  return (
    wanted
      .slice(isOut ? 2 : 0)
      .split(',')
      .includes(type) !== isOut
  );
}

/** Prints the error for a failed mount system call and returns the exit status. */
function reportMountFailure(call: CommandCall, path: string, reason: string): number {
  printToolError(call, `${path}: ${reason}.`);
  if (call.shell.machine.tools !== 'busybox')
    call.err.push('       dmesg(1) may have more information after failed mount system call.\n');
  return 32;
}

/** Parses `size=10m` or `size=50%` into KiB. Defaults to half of the total memory. */
function parseSizeOption(options: readonly string[], total: number): number {
  const [, count, unit = ''] =
    /^size=(\d+)([kmg%]?)$/i.exec(options.find((one) => one.startsWith('size=')) ?? '') ?? [];
  if (count === undefined) return Math.floor(total / 2);
  const size =
    unit === '%'
      ? (total * Number(count)) / 100
      : Number(count) * ({ '': 1 / 1024, k: 1, m: 1024, g: 1024 ** 2 }[unit.toLowerCase()] ?? 1);
  return 4 * Math.ceil(size / 4);
}

/**
 * Supports only tmpfs and bind mounts, because the host's single disk is already mounted. Pod volumes are mounted by
 * the kubelet.
 */
function mountFileSystem(call: CommandCall, options: ToolOptions, mounting: MountOperations): number {
  const { shell } = call;
  const { files } = shell.machine;
  const [source = '', target] = options.words;
  if (target === undefined) return printToolError(call, `${source}: can't find in /etc/fstab.`);

  const path = shell.resolve(target);
  const given = options.values('o').flatMap((text) => text.split(','));
  const type = options.value('t');
  if (!files.stat(path)) return reportMountFailure(call, target, 'mount point does not exist');
  if (!files.stat(path)?.directory) return reportMountFailure(call, target, 'mount point is not a directory');
  if (options.has('B') || given.includes('bind') || given.includes('rbind')) {
    const from = shell.resolve(source);
    if (!files.stat(from)) return reportMountFailure(call, target, `special device ${source} does not exist`);
    mounting.bind(from, path);
    return 0;
  }

  if (type === 'tmpfs') {
    const size = parseSizeOption(given, systemOf(call).kernel.memory.total);
    const shown = [
      options.has('r') || given.includes('ro') ? 'ro' : 'rw',
      'relatime',
      ...(given.some((one) => one.startsWith('size=')) ? [`size=${size}k`] : []),
      'inode64',
    ];
    mounting.memory({ source, path, type, options: shown.join(','), size, used: 0, available: size });
    return 0;
  }

  if (type !== undefined && /^(nfs|cifs)/.test(type))
    return reportMountFailure(
      call,
      target,
      `bad option; for several filesystems (e.g. nfs, cifs) you might need a /sbin/mount.${type} helper program`,
    );

  if (!files.stat(shell.resolve(source)))
    return reportMountFailure(call, target, `special device ${source} does not exist`);
  return reportMountFailure(
    call,
    target,
    files.stat(shell.resolve(source))?.special === 'block'
      ? `${source} already mounted or mount point busy`
      : `${source} is not a block device`,
  );
}

export const mount: ShellCommand = defineSyncTool(
  ['a|all', 'l|show-labels', 't|types=', 'o|options=', 'v|verbose', 'B|bind', '!R|rbind', 'r|read-only', 'w', 'n'],
  (call, options) => {
    if (options.has('a')) return 0;
    const { mounting, mounts, may } = systemOf(call);
    if (options.words.length > 0) {
      const [source = '', target = source] = options.words;
      const { user, tools } = call.shell.machine;
      if (!may('SYS_ADMIN')) {
        if (tools === 'busybox') return printToolError(call, 'permission denied (are you root?)');
        return user === 'root'
          ? printToolError(call, `${target}: permission denied.`, 32)
          : printToolError(call, `${target}: must be superuser to use mount.`);
      }
      return mounting
        ? mountFileSystem(call, options, mounting)
        : reportUnsimulated(call, call.args.join(' '), 'Only tmpfs and bind mounts are.');
    }
    const shown = mounts().filter((one) => hasType(one, options.value('t')));
    call.out.push(shown.map((one) => `${one.source} on ${one.path} type ${one.type} (${one.options})\n`).join(''));
    return 0;
  },
);

/** Mounts created by the system or the kubelet are reported as busy. */
export const umount: ShellCommand = defineSyncTool(
  ['f|force', 'l|lazy', '!R|recursive', 'v|verbose', 'n', 'r', 't|types=', 'a|all'],
  (call, options) => {
    const { may, mounting, mounts } = systemOf(call);
    if (options.words.length === 0) return printToolError(call, 'bad usage');
    let status = 0;
    for (const word of options.words) {
      const path = call.shell.resolve(word);
      const found = mounts().findLast((one) => one.path === path || one.source === word);
      const tryUnmount = (): string | undefined => {
        if (found === undefined)
          return call.shell.machine.files.stat(path) ? 'not mounted.' : 'no mount point specified.';
        if (!may('SYS_ADMIN')) return 'must be superuser to unmount.';
        if (!`${call.shell.cwd}/`.startsWith(`${found.path}/`) && mounting?.unmount(found.path)) return undefined;
        return 'target is busy.';
      };
      const reason = tryUnmount();
      if (reason !== undefined) status = printToolError(call, `${word}: ${reason}`, 32);
    }
    return status;
  },
);

const cells: Readonly<Record<string, (one: MountEntry) => string>> = {
  TARGET: ({ path }) => path,
  SOURCE: ({ source, root }) => (root ? `${source}[${root}]` : source),
  FSTYPE: ({ type }) => type,
  OPTIONS: ({ options }) => options,
  SIZE: ({ size }) => (size === undefined ? '0' : formatUtilLinuxSize(size)),
  USED: ({ used }) => (used === undefined ? '0' : formatUtilLinuxSize(used)),
  AVAIL: ({ available }) => (available === undefined ? '0' : formatUtilLinuxSize(available)),
  'USE%': formatUsagePercent,
};

/** Nests the mounts by path and returns each with its tree prefix. */
function buildMountTree(mounts: readonly MountEntry[]): { one: MountEntry; lines: string }[] {
  const isIn = (inner: MountEntry, outer: MountEntry): boolean =>
    inner !== outer && inner.path.startsWith(outer.path === '/' ? '/' : `${outer.path}/`);
  const parents = new Map(
    mounts.map((one) => [
      one,
      mounts.filter((other) => isIn(one, other)).sort((a, b) => b.path.length - a.path.length)[0],
    ]),
  );
  const under = (one: MountEntry, lines: string, edge: string): { one: MountEntry; lines: string }[] => {
    const inside = mounts.filter((other) => parents.get(other) === one);
    return [
      { one, lines },
      ...inside.flatMap((each, i) =>
        i === inside.length - 1 ? under(each, `${edge}└─`, `${edge}  `) : under(each, `${edge}├─`, `${edge}│ `),
      ),
    ];
  };
  return mounts.filter((one) => parents.get(one) === undefined).flatMap((one) => under(one, '', ''));
}

const matchesMount = (
  one: MountEntry,
  words: readonly string[],
  options: ToolOptions,
  within: string | undefined,
): boolean => {
  const target = options.value('M') ?? within;
  const source = options.value('S');
  return (
    hasType(one, options.value('t')) &&
    (target === undefined || one.path === target) &&
    (source === undefined || one.source === source) &&
    words.every((word) => one.path === word || one.source === word)
  );
};

export const findmnt: ShellCommand = defineSyncTool(
  [
    'n|noheadings',
    'o|output=',
    't|types=',
    'l|list',
    'r|raw',
    'T|target=',
    'M|mountpoint=',
    'S|source=',
    'u|notruncate',
    'f|first-only',
    'D|df',
    'v',
    'a',
    'k',
    'm',
    's',
  ],
  (call, options) => {
    const words = options.words.map((word) => (word.startsWith('/') ? word.replace(/(.)\/$/, '$1') : word));
    const names = (
      options.value('o') ??
      (options.has('D') ? 'SOURCE,FSTYPE,SIZE,USED,AVAIL,USE%,TARGET' : 'TARGET,SOURCE,FSTYPE,OPTIONS')
    )
      .toUpperCase()
      .split(',');
    const unknown = names.find((name) => getOwn(cells, name) === undefined);
    if (unknown !== undefined) return printToolError(call, `unknown column: ${unknown}`);

    const mounts = systemOf(call).mounts();
    const target = options.value('T');
    const within = target === undefined ? undefined : mountAt(mounts, call.shell.resolve(target)).path;
    const found = mounts.filter((one) => matchesMount(one, words, options, within));
    const isList =
      options.has('l') ||
      options.has('r') ||
      options.has('D') ||
      words.length > 0 ||
      ['t', 'T', 'M', 'S'].some((name) => options.has(name));
    const tree = isList ? found.map((one) => ({ one, lines: '' })) : buildMountTree(found);
    const rows = [
      ...(options.has('n') ? [] : [names]),
      ...tree.map(({ one, lines }) =>
        names.map((name) => `${name === 'TARGET' ? lines : ''}${getOwn(cells, name)?.(one)}`),
      ),
    ];
    const widths = names.map((_, i) => Math.max(...rows.map((row) => (row[i] ?? '').length)));
    if (tree.length > 0)
      call.out.push(
        rows
          .map(
            (row) =>
              `${row.map((cell, i) => (i === row.length - 1 || options.has('r') ? cell : cell.padEnd(widths[i] ?? 0))).join(' ')}\n`,
          )
          .join(''),
      );

    return Number(tree.length === 0);
  },
);
