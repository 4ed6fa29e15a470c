// df: reports the usage of a host's disk and in-memory file systems.
import { type MountEntry, mountAt } from '../../../host/index.ts';
import type { CommandCall } from '../../machine.ts';
import { systemOf } from '../../system.ts';
import { printToolError, type ToolOptions } from '../options.ts';
import { defineSyncTool, gnuOrBusybox } from '../tool.ts';
import { formatBusyboxSize } from './busyboxSize.ts';
import { formatUsagePercent } from './size.ts';

/** A file system that has a size. */
type SizedMount = MountEntry & { size: number; used: number; available: number };

/** Formats KiB for -h: rounded up, with one decimal place below 10. */
function formatHumanSize(kib: number, power = 1024): string {
  if (kib === 0) return '0';
  let [count, unit] = power === 1024 ? [kib, 0] : [kib * 1.024, 0];
  while (count >= power && unit < 3) [count, unit] = [count / power, unit + 1];
  const tenths = Math.ceil(count * 10 - 1e-9) / 10;
  return `${tenths < 10 ? tenths.toFixed(1) : Math.ceil(count - 1e-9)}${power === 1024 ? 'KMGT'[unit] : 'kMGT'[unit]}`;
}

/** Converts sizes to inode counts: ext4 has one inode per 16 KiB, tmpfs one per page. */
function toInodeCounts(one: SizedMount): SizedMount {
  const size = Math.floor(one.size / (one.type === 'tmpfs' ? 4 : 16));
  const used = one.type === 'tmpfs' ? Math.ceil(one.used / 4) + 1 : 60_000 + Math.ceil(one.used / 64);
  return { ...one, size, used, available: size - used };
}

/**
 * Selects all file systems that have a size, or those that contain the operands. `missing` is the error message for an
 * operand that does not exist.
 */
function selectMounts(
  call: CommandCall,
  options: ToolOptions,
  missing: string,
): { chosen: SizedMount[]; status: number } {
  const { files } = call.shell.machine;
  const all = systemOf(call).mounts();
  const types = options.values('t');
  const without = options.values('x');
  const isWanted = (one: MountEntry): one is SizedMount =>
    one.size !== undefined && (types.length === 0 || types.includes(one.type)) && !without.includes(one.type);
  if (options.words.length === 0) return { chosen: all.filter(isWanted), status: 0 };

  const chosen: SizedMount[] = [];
  let status = 0;
  for (const word of options.words) {
    const path = call.shell.resolve(word);
    const found = all.find(({ source }) => source === path) ?? mountAt(all, path);
    if (!files.stat(path) && found.path !== path && found.source !== path)
      status = printToolError(call, `${word}: ${missing}`);
    else if (isWanted(found)) chosen.push(found);
    else chosen.push({ ...found, size: 0, used: 0, available: 0 });
  }

  return { chosen, status };
}

interface OutputFormat {
  size(kib: number): string;
  heads: readonly [string, string, string, string];
}

function outputFormatOf(options: ToolOptions): OutputFormat {
  const isHuman = options.has('h') || options.has('H');
  const size = isHuman
    ? (kib: number) => formatHumanSize(kib, options.has('H') ? 1000 : 1024)
    : (kib: number) => String(options.has('m') ? Math.ceil(kib / 1024) : kib);
  if (options.has('i')) return { size: isHuman ? size : String, heads: ['Inodes', 'IUsed', 'IFree', 'IUse%'] };
  if (isHuman) return { size, heads: ['Size', 'Used', 'Avail', 'Use%'] };
  return {
    size,
    heads: [
      options.has('m') ? '1M-blocks' : options.has('P') ? '1024-blocks' : '1K-blocks',
      'Used',
      'Available',
      options.has('P') ? 'Capacity' : 'Use%',
    ],
  };
}

const gnu = defineSyncTool(
  [
    'h|human-readable',
    'H|si',
    'T|print-type',
    'k',
    'm',
    'a|all',
    'i|inodes',
    't|type=',
    'x|exclude-type=',
    'l|local',
    'P|portability',
    'total',
    'sync',
    'no-sync',
  ],
  (call, options) => {
    const { chosen, status } = selectMounts(call, options, 'No such file or directory');
    if (chosen.length === 0)
      return status || (options.words.length > 0 ? 0 : printToolError(call, 'no file systems processed'));

    const { size, heads } = outputFormatOf(options);
    const shown = options.has('i') ? chosen.map(toInodeCounts) : chosen;
    const sum = (which: 'size' | 'used' | 'available'): number => shown.reduce((all, one) => all + one[which], 0);
    const total: SizedMount[] = options.has('total')
      ? [
          {
            source: 'total',
            path: '-',
            type: '-',
            options: '',
            size: sum('size'),
            used: sum('used'),
            available: sum('available'),
          },
        ]
      : [];
    const type = (text: string): string[] => (options.has('T') ? [text] : []);
    const rows = [
      ['Filesystem', ...type('Type'), ...heads, 'Mounted on'],
      ...[...shown, ...total].map((one) => [
        one.source,
        ...type(one.type),
        size(one.size),
        size(one.used),
        size(one.available),
        formatUsagePercent(one),
        one.path,
      ]),
    ];
    const isHuman = options.has('h') || options.has('H');
    const least = ['Filesystem'.length + 4, ...type('').map(() => 4), ...(isHuman ? [5, 5, 5] : [0, 5, 5]), 4, 0];
    const widths = least.map((width, i) => Math.max(width, ...rows.map((row) => row[i]?.length ?? 0)));
    const isLeft = (i: number): boolean => i === 0 || (options.has('T') && i === 1);
    call.out.push(
      rows
        .map(
          (row) =>
            `${row.map((cell, i) => (i === row.length - 1 ? cell : isLeft(i) ? cell.padEnd(widths[i] ?? 0) : cell.padStart(widths[i] ?? 0))).join(' ')}\n`,
        )
        .join(''),
    );

    return status;
  },
);

/** Formats one row. A name too long for its column moves the numbers to the next line. */
function busyboxRow({ source, type, path, size, used, available }: SizedMount, options: ToolOptions): string {
  const shown = (kib: number): string =>
    (options.has('h') ? formatBusyboxSize(kib) : String(options.has('m') ? Math.round(kib / 1024) : kib)).padStart(9);
  const name = source.length > 20 && !options.has('P') ? `${source}\n${''.padEnd(20)}` : source.padEnd(20);
  const percent = used + available === 0 ? 0 : Math.round((100 * used) / (used + available));
  return `${name}${options.has('T') ? ` ${type.padEnd(10)}` : ''} ${shown(size)} ${shown(used)} ${shown(available)} ${String(percent).padStart(3)}% ${path}\n`;
}

const sizeHeaders = [
  ['h', '     Size'],
  ['i', '   Inodes'],
  ['m', '1M-blocks'],
  ['P', '1024-blocks'],
] as const;

const busybox = defineSyncTool(['k', 'P', 'h', 'm', 'T', 'a', 'i', 't=', '!B='], (call, options) => {
  const { chosen, status } = selectMounts(call, options, "can't find mount point");
  const unit = sizeHeaders.find(([option]) => options.has(option))?.[1] ?? '1K-blocks';
  call.out.push(
    `Filesystem           ${options.has('T') ? 'Type       ' : ''}${unit.padEnd(15)}Used Available ${options.has('P') ? 'Capacity' : 'Use%'} Mounted on\n`,
  );
  call.out.push(chosen.map((one) => busyboxRow(options.has('i') ? toInodeCounts(one) : one, options)).join(''));
  return status;
});

export const df = gnuOrBusybox({ gnu, busybox });
