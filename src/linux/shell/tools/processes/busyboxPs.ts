// BusyBox `ps`, which always lists all processes and has different columns from procps.
import { padTwoDigits } from '#lib/formats/calendar.ts';
import { accountNameOf } from '../../accounts.ts';
import type { VisibleProcess } from '../../systemTypes.ts';
import { printToolError } from '../options.ts';
import { formatBusyboxShortSize } from '../system/busyboxSize.ts';
import { defineTool } from '../tool.ts';
import { cpuTimeOf, type ProcessTable, readProcessTable, waitForPipelineStart } from './table.ts';

interface Column {
  head: string;
  width: number;
  value(row: VisibleProcess, table: ProcessTable): string;
}

/** Formats a duration as ` 0:07`, `12h34` or ` 3d04`. */
function formatDuration(milliseconds: number): string {
  const minutes = Math.floor(milliseconds / 60_000);
  const hours = Math.floor(minutes / 60);
  if (hours === 0) return `${String(minutes).padStart(2)}:${padTwoDigits(Math.floor(milliseconds / 1000) % 60)}`;
  return hours < 24
    ? `${String(hours).padStart(2)}h${padTwoDigits(minutes % 60)}`
    : `${String(Math.floor(hours / 24)).padStart(2)}d${padTwoDigits(hours % 24)}`;
}

const column = (head: string, width: number, value: Column['value']): Column => ({ head, width, value });
const number = (head: string, value: (row: VisibleProcess) => number): Column =>
  column(head, 5, (row) => String(value(row)).padStart(5));
const user: Column['value'] = (row) => row.user;
const group: Column['value'] = (_, { machine, system }) =>
  accountNameOf(machine.files, '/etc/group', system.credentials.gid) ?? String(system.credentials.gid);

/** In the order in which BusyBox lists its supported columns. */
const columns: Readonly<Record<string, Column>> = {
  user: column('USER', 8, user),
  group: column('GROUP', 8, group),
  comm: column('COMMAND', 16, (row) => row.comm),
  args: column('COMMAND', 2048, (row) => row.argv.join(' ')),
  pid: number('PID', (row) => row.pid),
  ppid: number('PPID', (row) => row.ppid),
  pgid: number('PGID', (row) => row.pid),
  etime: column('ELAPSED', 7, (row, { now }) => formatDuration(now - row.since)),
  nice: number('NI', () => 0),
  rgroup: column('RGROUP', 8, group),
  ruser: column('RUSER', 8, user),
  time: column('TIME', 5, (row, table) => formatDuration(cpuTimeOf(table, row))),
  tty: column('TT', 6, (row) => (row.tty === undefined ? '?' : `136,${row.tty.replace(/^pts\//, '')}`)),
  vsz: column('VSZ', 4, (row) => formatBusyboxShortSize(row.usage().virtual, 4)),
  sid: number('SID', (row) => row.pid),
  stat: column('STAT', 4, (row, { self }) => (row === self ? 'R' : 'S')),
  rss: column('RSS', 4, (row) => formatBusyboxShortSize(row.usage().resident, 4)),
};

/** Parses `-o` values such as `pid,comm=NAME`. The text after `=` is the header of the last column. */
function parseColumnSpecs(words: readonly string[]): { name: string; head: string | undefined }[] {
  return words.flatMap((word) => {
    const [names = '', head] = word.split(/=(.*)/s);
    const all = names.split(',');
    return all.map((name, i) => ({ name, head: i === all.length - 1 ? head : undefined }));
  });
}

export const busyboxPs = defineTool(['o=', '!T', '!Z', 'a', 'A', 'd', 'e', 'f', 'l'], function* (call, options) {
  yield* waitForPipelineStart();
  const chosen = parseColumnSpecs(options.has('o') ? options.values('o') : ['pid,user,time,args']);
  const unknown = chosen.find(({ name }) => !Object.hasOwn(columns, name));
  if (unknown)
    return printToolError(
      call,
      `bad -o argument '${unknown.name}', supported arguments: ${Object.keys(columns).join(',')}`,
    );

  // A custom header also sets the column's width.
  const shown = chosen.map(({ name, head }) => ({
    ...(columns[name] as Column),
    ...(head === undefined ? {} : { head, ...(head === '' ? {} : { width: head.length }) }),
  }));
  const table = readProcessTable(call);
  const screen = call.out.terminal ? call.shell.machine.columns - 1 : Number.POSITIVE_INFINITY;
  const line = (cells: readonly string[]): string => {
    const fitted = cells.map((cell, i) => (i === cells.length - 1 ? cell : cell.padEnd(shown[i]?.width ?? 0)));
    return `${fitted.join(' ').slice(0, screen)}\n`;
  };
  const heads = shown.map(({ head }) => head);
  if (heads.some((head) => head !== '')) call.out.push(line(heads));
  call.out.push(
    table.rows.map((row) => line(shown.map(({ value, width }) => value(row, table).slice(0, width)))).join(''),
  );

  return 0;
});
