// The pidof and killall commands, which select processes by program name.
import { type CommandCall, deriveCall } from '../../machine.ts';
import { extractSignalOption, signalName } from '../../signals.ts';
import type { VisibleProcess } from '../../systemTypes.ts';
import type { ToolOptions } from '../options.ts';
import { printToolError } from '../options.ts';
import { defineSyncTool } from '../tool.ts';
import { readProcessTable, signalProcess } from './table.ts';

/** Matches the kernel's `comm` name or the path in argv[0]. */
const isNamed = ({ comm, argv: [path = ''] }: VisibleProcess, name: string): boolean =>
  comm === name || path === name || path.split('/').at(-1) === name || (name.length > 15 && comm === name.slice(0, 15));

/** Returns the matching processes, newest first. */
function findProcessesByName(call: CommandCall, name: string): VisibleProcess[] {
  const { rows, self } = readProcessTable(call);
  return rows.filter((row) => row !== self && isNamed(row, name)).reverse();
}

export const pidof = defineSyncTool(
  ['s|single-shot', 'c|check-root', 'q', 'x', 'w', 'o|omit-pid=', 'S|separator=', 'd='],
  (call, options) => {
    const omitted = options.values('o').flatMap((text) => text.split(','));
    const pids = options.words
      .flatMap((name) => findProcessesByName(call, name).map(({ pid }) => String(pid)))
      .filter((pid) => !omitted.includes(pid));
    const shown = options.has('s') ? pids.slice(0, 1) : pids;
    if (shown.length > 0 && !options.has('q'))
      call.out.push(`${shown.join(options.value('S') ?? options.value('d') ?? ' ')}\n`);
    return Number(shown.length === 0);
  },
);

const usage = 'Usage: killall [OPTION]... [--] NAME...\n       killall -l, --list\n       killall -V, --version\n';

function killByName(call: CommandCall, options: ToolOptions, name: string, signal: string): number {
  const rows = findProcessesByName(call, name).filter(({ user }) => !options.has('u') || user === options.value('u'));
  if (rows.length === 0) {
    const isBusybox = call.shell.machine.tools === 'busybox';
    if (!options.has('q'))
      call.err.push(isBusybox ? `killall: ${name}: no process killed\n` : `${name}: no process found\n`);
    return 1;
  }

  let status = 0;
  for (const row of rows) {
    const { pid, comm } = row;
    if (signalProcess(call, row, signal) === 'refused') {
      call.err.push(`${comm}(${pid}): Operation not permitted\n`);
      status = 1;
    } else if (options.has('v')) call.err.push(`Killed ${comm}(${pid}) with signal ${signal}\n`);
  }
  return status;
}

const killAll = (signal: string): typeof pidof =>
  defineSyncTool(
    [
      'e|exact',
      'g',
      'i|interactive',
      '!I|ignore-case',
      'q|quiet',
      '!r|regexp',
      's|signal=',
      'u|user=',
      'v|verbose',
      'w|wait',
      'o=',
      'y=',
    ],
    (call, options) => {
      const option = options.value('s');
      const given = option === undefined ? signal : signalName(option);
      if (given === undefined) return printToolError(call, `${option}: unknown signal; killall -l lists signals.`);
      if (options.words.length === 0) {
        call.err.push(usage);
        return 1;
      }
      let status = 0;
      for (const name of options.words) status = killByName(call, options, name, given) || status;
      return status;
    },
  );

export const killall: typeof pidof = (call) => {
  const { signal, rest } = extractSignalOption(call.args);
  return signal === undefined ? killAll('TERM')(call) : killAll(signal)(deriveCall(call, { args: rest }));
};
