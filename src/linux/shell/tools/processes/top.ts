// The top and vmstat commands, which show a host's CPU and memory usage.
import { getOwn } from '#lib/json.ts';
import type { CommandCall, ShellCommand } from '../../machine.ts';
import { write } from '../../streams.ts';
import type { VisibleProcess } from '../../systemTypes.ts';
import { printToolError } from '../options.ts';
import { formatUptimeLine } from '../system/uptime.ts';
import { defineTool, gnuOrBusybox } from '../tool.ts';
import { busyboxTop } from './busyboxTop.ts';
import { psColumns } from './columns.ts';
import { cpuTimeOf, cpuUtilizationPercent, type ProcessTable, readProcessTable } from './table.ts';

const fixed = (count: number, width: number, digits = 1): string => count.toFixed(digits).padStart(width);
const mebibytes = (kib: number): string => fixed(kib / 1024, 8);

/** Formats a size in KiB if it fits the width, otherwise with an `m` or `g` suffix. */
function size(kib: number, width: number): string {
  if (String(kib).length <= width) return String(kib).padStart(width);
  return (kib < 1024 ** 2 ? `${(kib / 1024).toFixed(1)}m` : `${(kib / 1024 ** 2).toFixed(1)}g`).padStart(width);
}

/** Formats CPU time as `0:04.12`. */
function formatCpuTime(span: number): string {
  const hundredths = Math.floor(span / 10);
  return `${Math.floor(hundredths / 6000)}:${String(Math.floor(hundredths / 100) % 60).padStart(2, '0')}.${String(hundredths % 100).padStart(2, '0')}`;
}

function formatSummary(call: CommandCall, table: ProcessTable): string[] {
  const { rows } = table;
  const used = cpuUtilizationPercent(table) * 0.66;
  const system = cpuUtilizationPercent(table) * 0.34;
  const { total, free, used: taken, cached, available, swap } = table.system.kernel.memory;
  return [
    `top - ${formatUptimeLine(call)}`,
    `Tasks: ${String(rows.length).padStart(3)} total,   1 running, ${String(rows.length - 1).padStart(3)} sleeping,   0 stopped,   0 zombie`,
    `%Cpu(s): ${fixed(used, 4)} us, ${fixed(system, 4)} sy,  0.0 ni, ${fixed(100 - used - system, 4)} id,  0.0 wa,  0.0 hi,  0.0 si,  0.0 st `,
    `MiB Mem : ${mebibytes(total)} total, ${mebibytes(free)} free, ${mebibytes(taken)} used, ${mebibytes(cached)} buff/cache     `,
    `MiB Swap: ${mebibytes(swap)} total, ${mebibytes(swap)} free, ${mebibytes(0)} used. ${mebibytes(available)} avail Mem `,
    '',
    '    PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND',
  ];
}

function line(table: ProcessTable, row: VisibleProcess, whole: boolean): string {
  const { resident, virtual, share } = row.usage();
  const cells = [
    String(row.pid).padStart(7),
    (psColumns.user?.value(row, table) ?? '').padEnd(8),
    ' 20   0',
    size(virtual, 7),
    size(resident, 6),
    size(Math.round(resident * 0.6), 6),
    row === table.self ? 'R' : 'S',
    fixed(100 * share, 5),
    fixed((100 * resident) / table.system.kernel.memory.total, 5),
    formatCpuTime(cpuTimeOf(table, row)).padStart(9),
    whole ? row.argv.join(' ') : row.comm,
  ];
  return cells.join(' ');
}

type Order = (row: VisibleProcess, table: ProcessTable) => number;
const orders: Readonly<Record<string, Order>> = {
  '%CPU': (row) => row.usage().share,
  '%MEM': (row) => row.usage().resident,
  RES: (row) => row.usage().resident,
  VIRT: (row) => row.usage().virtual,
  PID: (row) => row.pid,
  'TIME+': (row, table) => cpuTimeOf(table, row),
};

/** Redraws the screen periodically. With -b, prints each snapshot after the previous one. */
const gnu: ShellCommand = defineTool(
  [
    'b|batch',
    'n|iterations=',
    'd|delay=',
    'p|pid=',
    'u|filter-any-user=',
    'U=',
    'o|sort-override=',
    'c|cmdline-toggle',
    'w|width=?',
    'H',
    'i',
    'S',
    's',
    '1',
    'E=',
    'e=',
  ],
  function* (call, options) {
    const isBatch = options.has('b');
    if (!isBatch && !call.out.terminal) return printToolError(call, 'failed tty get');

    const order = getOwn(orders, (options.value('o') ?? '%CPU').replace(/^[+-]/, '').toUpperCase());
    if (!order) return printToolError(call, `unrecognized field name '${options.value('o')}'`);

    const pids = options.values('p').flatMap((text) => text.split(','));
    const user = options.value('u') ?? options.value('U');
    const most = Number(options.value('n') ?? Number.POSITIVE_INFINITY);
    for (let round = 1; ; round += 1) {
      const table = readProcessTable(call);
      const rows = table.rows.filter(
        (row) => (pids.length === 0 || pids.includes(String(row.pid))) && (user === undefined || row.user === user),
      );
      const sorted = [...rows].sort((a, b) => order(b, table) - order(a, table) || a.pid - b.pid);
      const lines = [...formatSummary(call, table), ...sorted.map((row) => line(table, row, options.has('c')))];
      const { columns, rows: height } = call.shell.machine;
      const text = isBatch
        ? `${round > 1 ? '\n' : ''}${lines.join('\n')}\n`
        : `\u001b[H\u001b[2J${lines
            .slice(0, height)
            .map((each) => each.slice(0, columns))
            .join('\n')}`;
      yield* write(call.out, text);
      if (round >= most) return 0;
      yield { for: 'instant', at: call.shell.machine.now() + Number(options.value('d') ?? 3) * 1000 };
    }
  },
);

export const top = gnuOrBusybox({ gnu, busybox: busyboxTop });

const vmstatHead = `procs -----------memory---------- ---swap-- -----io---- -system-- ------cpu-----
 r  b   swpd   free   buff  cache   si   so    bi    bo   in   cs us sy id wa st
`;

/** Prints one line, or `count` lines at intervals of `delay` seconds. */
export const vmstat: ShellCommand = defineTool(['a', 'n', 'S=', 's', 'w', 't', 'd'], function* (call, { words }) {
  const [delay, count = delay === undefined ? 1 : Number.POSITIVE_INFINITY] = words.map(Number);
  call.out.push(vmstatHead);
  for (let round = 1; ; round += 1) {
    const table = readProcessTable(call);
    const { free, cached, buffers } = table.system.kernel.memory;
    const used = Math.round(cpuUtilizationPercent(table));
    const statistics = [
      1,
      0,
      0,
      free,
      buffers,
      cached - buffers,
      0,
      0,
      4,
      38,
      410 + used * 20,
      820 + used * 40,
      Math.round(used * 0.66),
      Math.round(used * 0.34),
      100 - used,
      0,
      0,
    ];
    const widths = [2, 2, 6, 6, 6, 6, 4, 4, 5, 5, 4, 4, 2, 2, 2, 2, 2];
    yield* write(call.out, `${statistics.map((figure, i) => String(figure).padStart(widths[i] ?? 0)).join(' ')}\n`);
    if (round >= count) return 0;
    yield { for: 'instant', at: call.shell.machine.now() + (delay ?? 1) * 1000 };
  }
});
