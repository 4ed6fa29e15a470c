// The columns of ps, with the names, headers and widths of procps.
import { padTwoDigits, shortDayNames, shortMonthNames } from '#lib/formats/calendar.ts';
import type { Instant } from '#lib/sim/index.ts';
import { exeOf } from '../../../host/index.ts';
import { uidOf } from '../../accounts.ts';
import type { VisibleProcess } from '../../systemTypes.ts';
import { cpuTimeOf, type ProcessTable } from './table.ts';

export interface PsColumn {
  head: string;
  width: number;
  /** Text columns are left-aligned; numeric columns are right-aligned. */
  isText?: boolean;
  value(row: VisibleProcess, table: ProcessTable): string;
}

/** Formats a duration as `00:01:30`, prefixed with the days if there are any. */
function formatDuration(span: number): string {
  const seconds = Math.floor(span / 1000);
  const count = Math.floor(seconds / 86_400);
  return `${count > 0 ? `${count}-` : ''}${padTwoDigits(Math.floor(seconds / 3600) % 24)}:${padTwoDigits(Math.floor(seconds / 60) % 60)}:${padTwoDigits(seconds % 60)}`;
}

/** Formats a duration in the same way, but omits zero hours. */
const elapsed = (span: number): string => formatDuration(span).replace(/^00:/, '');

/** Formats a duration as `0:07` or `123:45`. */
const formatMinutesAndSeconds = (span: number): string =>
  `${Math.floor(span / 60_000)}:${padTwoDigits(Math.floor(span / 1000) % 60)}`;

/** Formats a start time: the time of day if it is today, the date if it is this year, otherwise the year. */
function formatStartTime(at: Instant, now: Instant): string {
  const then = new Date(at);
  const today = new Date(now);
  if (then.getUTCFullYear() !== today.getUTCFullYear()) return String(then.getUTCFullYear());
  if (then.toISOString().slice(0, 10) !== today.toISOString().slice(0, 10))
    return `${shortMonthNames[then.getUTCMonth()]}${padTwoDigits(then.getUTCDate())}`;
  return then.toISOString().slice(11, 16);
}

function longDate(at: Instant): string {
  const date = new Date(at);
  return `${shortDayNames[date.getUTCDay()]} ${shortMonthNames[date.getUTCMonth()]} ${String(date.getUTCDate()).padStart(2)} ${date.toISOString().slice(11, 19)} ${date.getUTCFullYear()}`;
}

const cpuTime = (row: VisibleProcess, table: ProcessTable): number => cpuTimeOf(table, row);
const percent = (row: VisibleProcess, table: ProcessTable): number =>
  row.since < table.now ? (100 * cpuTime(row, table)) / (table.now - row.since) : 0;
const threads = ({ usage }: VisibleProcess): number => usage().threads;

/** Returns the STAT code: running (R) or sleeping (S), session leader (s), multithreaded (l), foreground (+). */
function state(row: VisibleProcess, table: ProcessTable): string {
  const isContained = (): boolean => table.rows.find(({ pid }) => pid === row.ppid)?.comm === 'containerd-shim';
  const leads = row.comm !== 'containerd-shim' && (row.ppid <= 1 || row.comm === 'bash' || isContained());
  const isSelf = row.pid === table.self.pid;
  return `${isSelf ? 'R' : 'S'}${leads ? 's' : ''}${threads(row) > 1 ? 'l' : ''}${row.tty && (isSelf || !leads) ? '+' : ''}`;
}

/** Truncates a name that is too long for its column, ending it with `+`. */
const truncateName = (text: string, width: number): string =>
  text.length > width ? `${text.slice(0, width - 1)}+` : text;

const user = (head: string, width = 8): PsColumn => ({
  head,
  width,
  isText: true,
  value: ({ user: name }) => truncateName(name, width),
});
const number = (head: string, width: number, value: PsColumn['value']): PsColumn => ({ head, width, value });
const text = (head: string, width: number, value: PsColumn['value']): PsColumn => ({
  head,
  width,
  isText: true,
  value,
});
const uid = (head: string): PsColumn => number(head, 5, (row, { machine }) => String(uidOf(machine.files, row.user)));
const comm = (head: string): PsColumn => text(head, 15, (row) => row.comm);
const line = (head: string): PsColumn => text(head, 27, (row) => row.argv.join(' '));
const tty = (head: string): PsColumn => text(head, 8, (row) => row.tty ?? '?');
const memory = (head: string, width: number, which: 'resident' | 'virtual'): PsColumn =>
  number(head, width, (row) => String(row.usage()[which]));

export const psColumns: Readonly<Record<string, PsColumn>> = {
  '%cpu': number('%CPU', 4, (row, table) => percent(row, table).toFixed(1)),
  '%mem': number('%MEM', 4, (row, table) =>
    ((100 * row.usage().resident) / table.system.kernel.memory.total).toFixed(1),
  ),
  args: line('COMMAND'),
  bsdtime: number('TIME', 6, (row, table) => formatMinutesAndSeconds(cpuTime(row, table))),
  c: number('C', 2, (row, table) => String(Math.floor(percent(row, table)))),
  cgroup: text('CGROUP', 27, (row) => `0::${row.cgroup}`),
  cls: text('CLS', 3, () => 'TS'),
  cmd: line('CMD'),
  comm: comm('COMMAND'),
  egid: uid('EGID'),
  egroup: user('EGROUP'),
  etime: number('ELAPSED', 11, (row, { now }) => elapsed(now - row.since)),
  etimes: number('ELAPSED', 7, (row, { now }) => String(Math.floor((now - row.since) / 1000))),
  euid: uid('EUID'),
  euser: user('EUSER'),
  exe: text('EXE', 27, (row) => exeOf(row)),
  f: number('F', 1, (row) => (row.user === 'root' ? '4' : '0')),
  gid: uid('GID'),
  group: user('GROUP'),
  lstart: number('STARTED', 24, (row) => longDate(row.since)),
  lwp: number('LWP', 7, (row) => String(row.pid)),
  ni: number('NI', 3, () => '0'),
  nlwp: number('NLWP', 4, (row) => String(threads(row))),
  pgid: number('PGID', 7, (row) => String(row.pid)),
  pid: number('PID', 7, (row) => String(row.pid)),
  ppid: number('PPID', 7, (row) => String(row.ppid)),
  pri: number('PRI', 3, () => '19'),
  psr: number('PSR', 3, (row, { system }) => String(row.pid % system.kernel.cores)),
  rss: memory('RSS', 5, 'resident'),
  ruser: user('RUSER'),
  s: text('S', 1, (row, table) => state(row, table).slice(0, 1)),
  sid: number('SID', 7, (row) => String(row.pid)),
  start: number('STARTED', 8, (row) => new Date(row.since).toISOString().slice(11, 19)),
  start_time: text('START', 5, (row, { now }) => formatStartTime(row.since, now)),
  stat: text('STAT', 4, state),
  stime: text('STIME', 5, (row, { now }) => formatStartTime(row.since, now)),
  sz: number('SZ', 5, (row) => String(Math.round(row.usage().virtual / 4))),
  time: number('TIME', 8, (row, table) => formatDuration(cpuTime(row, table))),
  tname: tty('TTY'),
  tt: tty('TT'),
  ucmd: comm('CMD'),
  uid: uid('UID'),
  /** The user name under the `UID` header, as used by -f. */
  uid_hack: user('UID'),
  unit: text('UNIT', 31, ({ unit }) => (unit === undefined ? '-' : `${unit}.service`)),
  user: user('USER'),
  vsz: memory('VSZ', 6, 'virtual'),
  wchan: text('WCHAN', 6, () => '-'),
};

/** Alternative column names. */
export const psColumnAliases: Readonly<Record<string, string>> = {
  command: 'args',
  cputime: 'time',
  flags: 'f',
  nice: 'ni',
  pcpu: '%cpu',
  pmem: '%mem',
  rssize: 'rss',
  rsz: 'rss',
  sess: 'sid',
  session: 'sid',
  spid: 'lwp',
  state: 's',
  thcount: 'nlwp',
  tid: 'lwp',
  tty: 'tname',
  ucomm: 'comm',
  uname: 'user',
  vsize: 'vsz',
};
