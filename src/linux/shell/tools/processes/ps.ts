// The `ps` command: process selection, sorting and column layout.

import { getOwn } from '#lib/json.ts';
import { accountExists, uidOf } from '../../accounts.ts';
import type { ShellCommand, ShellFileSystem } from '../../machine.ts';
import { write } from '../../streams.ts';
import type { VisibleProcess } from '../../systemTypes.ts';
import { isRealOption, reportUnsimulated } from '../realOptions.ts';
import { gnuOrBusybox } from '../tool.ts';
import { busyboxPs } from './busyboxPs.ts';
import { type PsColumn, psColumnAliases, psColumns } from './columns.ts';
import { type PsColumnSpec, PsError, type PsOptions, type PsSelector, parsePsOptions } from './psOptions.ts';
import { type ProcessTable, readProcessTable, waitForPipelineStart } from './table.ts';

const help = `
Usage:
 ps [options]

 Try 'ps --help <simple|list|output|threads|misc|all>'
  or 'ps --help <s|l|o|t|m|a>'
 for additional help text.

For more details see ps(1).
`;

/** The predefined column sets. The names of a combination are sorted. */
const formats: Readonly<Record<string, string>> = {
  '': 'pid,tname,time,ucmd',
  bsd: 'pid,tname,stat,bsdtime,args',
  bsdj: 'ppid,pid,pgid,sid,tname,tpgid,stat,uid,bsdtime,args',
  bsdl: 'f,uid,pid,ppid,pri,ni,vsz,rss,wchan,stat,tname,bsdtime,args',
  F: 'uid_hack,pid,ppid,c,sz,rss,psr,stime,tname,time,cmd',
  f: 'uid_hack,pid,ppid,c,stime,tname,time,cmd',
  fj: 'uid_hack,pid,ppid,pgid,sid,c,stime,tname,time,cmd',
  fl: 'f,s,uid_hack,pid,ppid,c,pri,ni,addr,sz,wchan,stime,tname,time,cmd',
  fly: 's,uid_hack,pid,ppid,c,pri,ni,rss,sz,wchan,stime,tname,time,cmd',
  j: 'pid,pgid,sid,tname,time,ucmd',
  l: 'f,s,uid,pid,ppid,c,pri,ni,addr,sz,wchan,tname,time,ucmd',
  ly: 's,uid,pid,ppid,c,pri,ni,rss,sz,wchan,tname,time,ucmd',
  u: 'user,pid,%cpu,%mem,vsz,rss,tname,stat,start_time,bsdtime,args',
};

/** Columns that appear only in the predefined sets. */
const internalColumns: Readonly<Record<string, PsColumn>> = {
  addr: { head: 'ADDR', width: 4, isText: true, value: () => '-' },
  tpgid: { head: 'TPGID', width: 7, value: (row, { self }) => (row.tty ? String(self.pid) : '-1') },
};

type OutputColumn = PsColumn & { column: PsColumnSpec };

const columnNamed = (name: string): PsColumn | undefined => getOwn(psColumns, getOwn(psColumnAliases, name) ?? name);

function listPredefinedColumns({ formats: names, isBsd }: PsOptions): PsColumnSpec[] {
  const key = [...new Set(names.filter((name) => name !== 'f' || !names.includes('F')))].sort().join('');
  const list = getOwn(formats, key || (isBsd ? 'bsd' : ''));
  if (list === undefined && /bsd|u/.test(key)) throw new PsError('conflicting format options');
  if (list === undefined) throw new PsError('unsupported SysV option', `-${key}`);
  const withState = isBsd && key === 'f' ? list.replace('time,cmd', 'stat,bsdtime,cmd') : list;
  return withState.split(',').map((name) => ({ name }));
}

function resolveColumns(options: PsOptions): OutputColumn[] {
  const wanted = options.columns.length > 0 ? options.columns : listPredefinedColumns(options);
  return wanted.map((one) => {
    const column = columnNamed(one.name) ?? getOwn(internalColumns, one.name);
    if (!column) throw new PsError(`unknown user-defined format specifier "${one.name}"`);
    const head = one.head ?? column.head;
    const isName = options.showsNames && /^(args|cmd|command)$/.test(one.name);
    const value: PsColumn['value'] = isName ? ({ comm }) => comm : column.value;
    return { ...column, value, head, width: one.width ?? Math.max(column.width, head.length), column: one };
  });
}

const fits: Readonly<Record<PsSelector['by'], (row: VisibleProcess, word: string, files: ShellFileSystem) => boolean>> =
  {
    // The kernel keeps only the first 15 characters of a process name.
    comm: ({ comm }, word) => comm === word.slice(0, 15),
    pid: ({ pid }, word) => String(pid) === word,
    ppid: ({ ppid }, word) => String(ppid) === word,
    sid: ({ pid }, word) => String(pid) === word,
    tty: ({ tty }, word) => tty !== undefined && (tty === word || tty === word.replace(/^\/dev\//, '')),
    user: ({ user }, word, files) => user === word || String(uidOf(files, user)) === word,
  };

function selectProcesses(
  { chosen, everyProcess, allUsers, withoutTerminal, isBsd, onlyRunning, inverted }: PsOptions,
  { rows, machine, self }: ProcessTable,
): VisibleProcess[] {
  const isSelected = (row: VisibleProcess): boolean => {
    if (onlyRunning && row !== self) return false;
    if (everyProcess || (allUsers && (withoutTerminal || row.tty !== undefined))) return true;
    if (withoutTerminal && row.user === self.user) return true;
    if (chosen.length > 0 || allUsers)
      return chosen.some(({ by, list }) => list.some((word) => fits[by](row, word, machine.files)));
    return row.user === self.user && (isBsd ? row.tty !== undefined : row.tty === self.tty);
  };
  return rows.filter((row) => isSelected(row) !== inverted);
}

/** Sorts by keys such as `-%cpu,pid`. The first key that differs decides. */
function sortProcesses(
  rows: readonly VisibleProcess[],
  keys: readonly string[],
  table: ProcessTable,
): VisibleProcess[] {
  const rules = keys.map((key) => {
    const name = key.replace(/^[+-]/, '');
    const column = columnNamed(name);
    if (!column) throw new PsError('unknown sort specifier');
    return { column, sign: key.startsWith('-') ? -1 : 1 };
  });
  return [...rows].sort((a, b) => {
    for (const { column, sign } of rules) {
      const one = column.value(a, table);
      const other = column.value(b, table);
      const order =
        column.isText || one.includes(':') ? Number(one > other) - Number(one < other) : Number(one) - Number(other);
      if (order !== 0) return sign * order;
    }
    return 0;
  });
}

/** Arranges processes under their parents with tree lines. Children of systemd are not indented. */
function asForest(rows: readonly VisibleProcess[]): { row: VisibleProcess; lines: string }[] {
  const isRoot = ({ ppid }: VisibleProcess): boolean => ppid <= 1 || !rows.some(({ pid }) => pid === ppid);
  const under = (row: VisibleProcess, lines: string, edge: string): { row: VisibleProcess; lines: string }[] => {
    const children = rows.filter((each) => each.ppid === row.pid && !isRoot(each));
    return [
      { row, lines },
      ...children.flatMap((child, i) =>
        under(child, `${edge} \\_ `, `${edge}${i === children.length - 1 ? '    ' : ' |  '}`),
      ),
    ];
  };
  return rows.filter(isRoot).flatMap((row) => under(row, '', ''));
}

/** Joins cells into a row. A text column at the end is not padded. */
const formatRow = (cells: readonly string[], shown: readonly OutputColumn[]): string =>
  cells
    .map((cell, i) => {
      if (shown[i]?.isText) return i === cells.length - 1 ? cell : cell.padEnd(shown[i]?.width ?? 0);
      return cell.padStart(shown[i]?.width ?? 0);
    })
    .join(' ');

function linesOf(options: PsOptions, table: ProcessTable, chosen: readonly VisibleProcess[]): string[] {
  const shown = resolveColumns(options);
  const rows = sortProcesses(chosen, options.sort, table);
  const tree = options.forest ? asForest(rows) : rows.map((row) => ({ row, lines: '' }));
  const isLine = ({ head, column: asked }: OutputColumn): boolean =>
    ['args', 'cmd', 'command', 'comm', 'ucmd', 'ucomm'].includes(asked.name) || head === 'CMD';
  const lines = tree.map((each) =>
    formatRow(
      shown.map((column) => `${isLine(column) ? each.lines : ''}${column.value(each.row, table)}`),
      shown,
    ),
  );
  const isHeadless = options.headless || shown.every(({ head }) => head === '');
  return isHeadless
    ? lines
    : [
        formatRow(
          shown.map(({ head }) => head),
          shown,
        ),
        ...lines,
      ];
}

const gnu: ShellCommand = function* (call) {
  if (call.args.some((arg) => arg === '--help' || arg === '-V' || arg === '--version')) {
    call.out.push(call.args.includes('--help') ? help : 'ps from procps-ng 4.0.4\n');
    return 0;
  }
  yield* waitForPipelineStart();
  try {
    const table = readProcessTable(call);
    const options = parsePsOptions(
      call.args,
      (name) => accountExists(table.machine.files, '/etc/passwd', name) || table.rows.some(({ user }) => user === name),
    );
    const rows = selectProcesses(options, table);
    const lines = linesOf(options, table, rows);
    const { columns: width } = table.machine;
    const longest = call.out.terminal && options.wide < 2 ? width * (options.wide + 1) : Number.POSITIVE_INFINITY;
    yield* write(call.out, lines.map((line) => `${line.slice(0, longest)}\n`).join(''));
    return Number(rows.length === 0);
  } catch (error) {
    if (!(error instanceof PsError)) throw error;
    const { option = '' } = error;
    // A combination of column sets is not listed as an option.
    if (/^-\w\w/.test(option) || (option && isRealOption(call, option)))
      return reportUnsimulated(call, option, 'Use "ps aux", "ps -ef" or "ps -eo COLUMNS".');
    call.err.push(`error: ${error.message}\n${help}`);
    return 1;
  }
};

export const ps = gnuOrBusybox({ gnu, busybox: busyboxPs });
