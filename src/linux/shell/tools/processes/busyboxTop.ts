// BusyBox `top`.
import type { CommandCall } from '../../machine.ts';
import { write } from '../../streams.ts';
import type { VisibleProcess } from '../../systemTypes.ts';
import { formatBusyboxShortSize } from '../system/busyboxSize.ts';
import { defineTool } from '../tool.ts';
import { cpuUtilizationPercent, type ProcessTable, readProcessTable } from './table.ts';

const formatPercent = (part: number, whole: number): string =>
  `${String(Math.round((100 * part) / whole)).padStart(4)}%`;

function renderScreen(table: ProcessTable): string[] {
  const { memory, load, cores } = table.system.kernel;
  const { total, free, shared, buffers, cached } = memory;
  const used = cpuUtilizationPercent(table);
  const percentages = [used * 0.66, used * 0.34, 0, 100 - used, 0, 0, 0].map(
    (figure) => `${String(Math.round(figure)).padStart(3)}%`,
  );
  const names = ['usr', 'sys', 'nic', 'idle', 'io', 'irq', 'sirq'];
  const line = (row: VisibleProcess): string => {
    const { virtual, share } = row.usage();
    const identity = `${String(row.pid).padStart(5)} ${String(row.ppid).padStart(5)} ${row.user.slice(0, 8).padEnd(8)}`;
    return `${identity} ${(row === table.self ? 'R' : 'S').padEnd(4)} ${formatBusyboxShortSize(virtual, 5).padStart(5)}${formatPercent(virtual, total)}${formatPercent(share, cores)} ${row.argv.join(' ')}`;
  };
  const sorted = [...table.rows].sort(
    (a, b) => b.usage().share - a.usage().share || b.usage().virtual - a.usage().virtual || a.pid - b.pid,
  );
  return [
    `Mem: ${total - free}K used, ${free}K free, ${shared}K shrd, ${buffers}K buff, ${cached - buffers}K cached`,
    `CPU: ${percentages.map((figure, i) => `${figure} ${names[i]}`).join(' ')}`,
    `Load average: ${load()
      .map((each) => each.toFixed(2))
      .join(' ')} 1/${table.rows.length} ${table.self.pid}`,
    '  PID  PPID USER     STAT   VSZ %VSZ %CPU COMMAND',
    ...sorted.map(line),
  ];
}

const clear = '\u001b[H\u001b[J';

/** Redraws the screen periodically. With -b, prints each snapshot after the previous one. */
export const busyboxTop = defineTool(['b', 'n=', 'd=', '!m', 'H'], function* (call: CommandCall, options) {
  const most = Number(options.value('n') ?? Number.POSITIVE_INFINITY);
  const { machine } = call.shell;
  for (let round = 1; ; round += 1) {
    const width = call.out.terminal ? machine.columns - 1 : 2048;
    const height = call.out.terminal ? machine.rows - 1 : undefined;
    const lines = renderScreen(readProcessTable(call))
      .slice(0, height)
      .map((text) => text.slice(0, width));
    yield* write(call.out, `${options.has('b') ? '' : clear}${lines.join('\n')}\n`);
    if (round >= most) return 0;
    yield { for: 'instant', at: machine.now() + Number(options.value('d') ?? 5) * 1000 };
  }
});
