// free: reports memory usage. In a container it shows the node's memory, regardless of the container's limit.
import type { CommandCall } from '../../machine.ts';
import { systemOf } from '../../system.ts';
import type { ToolOptions } from '../options.ts';
import { defineSyncTool, gnuOrBusybox } from '../tool.ts';
import { formatBusyboxSize } from './busyboxSize.ts';

const units: readonly (readonly [number, string])[] = [
  [1024 ** 2, 'Gi'],
  [1024, 'Mi'],
  [1, 'Ki'],
];

/** Formats KiB like procps with -h: at most three digits. */
function short(kib: number): string {
  if (kib === 0) return '0B';
  const [length, name] = units.find(([each]) => kib >= each) as readonly [number, string];
  const count = kib / length;
  return `${count < 10 ? count.toFixed(1) : Math.round(count)}${name}`;
}

const kibibytesPerUnit = [
  ['g', 1024 ** 2],
  ['m', 1024],
  ['b', 1 / 1024],
] as const;

/** `first` is the position where the first numeric column ends; procps uses one character more than BusyBox. */
function printMemoryTable(
  call: CommandCall,
  options: ToolOptions,
  { first, short: shorten }: { first: number; short(kib: number): string },
): number {
  const { total, used, free: left, shared, cached, available, swap } = systemOf(call).kernel.memory;
  const unit = kibibytesPerUnit.find(([option]) => options.has(option))?.[1] ?? 1;
  const shown = (kib: number): string => (options.has('h') ? shorten(kib) : String(Math.floor(kib / unit)));
  const row = (name: string, cells: readonly string[]): string =>
    `${name}${cells.map((cell, i) => cell.padStart(i === 0 ? first - name.length : 12)).join('')}\n`;
  call.out.push(row('', ['total', 'used', 'free', 'shared', 'buff/cache', 'available']));
  call.out.push(
    row('Mem:', [total, used, left, shared, cached, available].map(shown)) + row('Swap:', [swap, 0, swap].map(shown)),
  );

  if (options.has('t')) call.out.push(row('Total:', [total + swap, used, left + swap].map(shown)));
  return 0;
}

export const free = gnuOrBusybox({
  gnu: defineSyncTool(
    [
      'b|bytes',
      'k|kibi',
      'm|mebi',
      'g|gibi',
      'h|human',
      't|total',
      '!l|lohi',
      '!w|wide',
      '!s|seconds=',
      '!c|count=',
      '!si',
    ],
    (call, options) => printMemoryTable(call, options, { first: 20, short }),
  ),
  busybox: defineSyncTool(['b', 'k', 'm', 'g', 'h'], (call, options) =>
    printMemoryTable(call, options, { first: 19, short: formatBusyboxSize }),
  ),
});
