// The pgrep and pkill commands, which list or signal the processes that match a pattern.
import { uidOf } from '../../accounts.ts';
import { type CommandCall, deriveCall, type ShellFileSystem } from '../../machine.ts';
import { compilePosixRegex, isPatternError } from '../../regexp/index.ts';
import { extractSignalOption, signalName } from '../../signals.ts';
import type { VisibleProcess } from '../../systemTypes.ts';
import { printToolError, type ToolOptions } from '../options.ts';
import { defineSyncTool } from '../tool.ts';
import { readProcessTable, signalProcess } from './table.ts';

const optionSpecs = [
  'a|list-full',
  'A|ignore-ancestors',
  'c|count',
  'd|delimiter=',
  'e|echo',
  'f|full',
  '!g|pgroup=',
  '!G|group=',
  'i|ignore-case',
  'l|list-name',
  'n|newest',
  'o|oldest',
  'P|parent=',
  'q',
  '!s|session=',
  'signal=',
  't|terminal=',
  'u|euid=',
  'U|uid=',
  'v|inverse',
  'x|exact',
];

/** The kernel truncates process names to this length. */
const maxCommLength = 15;

type Rule = (row: VisibleProcess) => boolean;

const listed = (options: ToolOptions, ...names: string[]): string[] =>
  names.flatMap((name) => options.values(name)).flatMap((text) => text.split(','));

/** Builds one predicate for each kind of criterion given. All of them must match. */
function buildFilters(options: ToolOptions, files: ShellFileSystem): Rule[] {
  const rules: Rule[] = [];
  const [pattern] = options.words;
  if (pattern !== undefined) {
    const wanted = compilePosixRegex(
      pattern,
      { extended: true },
      { ignoreCase: options.has('i'), whole: options.has('x') ? 'line' : undefined },
    );
    rules.push((row) => wanted.test(options.has('f') ? row.argv.join(' ') : row.comm));
  }

  const users = listed(options, 'u', 'U');
  const parents = listed(options, 'P');
  const terminals = listed(options, 't');
  if (users.length > 0)
    rules.push(({ user }) => users.some((each) => each === user || each === String(uidOf(files, user))));
  if (parents.length > 0) rules.push(({ ppid }) => parents.includes(String(ppid)));
  if (terminals.length > 0) rules.push(({ tty }) => tty !== undefined && terminals.includes(tty));
  return rules;
}

const needsCriteria = ({ err, name }: CommandCall): number => {
  err.push(`${name}: no matching criteria specified\nTry \`${name} --help' for more information.\n`);
  return 2;
};

/** Returns the matching processes, excluding this command, or an exit status if the criteria are invalid. */
function findProcesses(call: CommandCall, options: ToolOptions): VisibleProcess[] | number {
  const [pattern, other] = options.words;
  if (other !== undefined) {
    call.err.push(`${call.name}: only one pattern can be provided\nTry \`${call.name} --help' for more information.\n`);
    return 2;
  }

  const { rows, self, machine } = readProcessTable(call);
  let rules: Rule[];
  try {
    rules = buildFilters(options, machine.files);
  } catch (error) {
    if (!isPatternError(error)) throw error;
    return printToolError(call, `regex error: ${error.message}`, 2);
  }

  if (rules.length === 0 && !options.has('n') && !options.has('o')) return needsCriteria(call);
  if (pattern !== undefined && pattern.length > maxCommLength && !options.has('f') && /^[\w-]+$/.test(pattern)) {
    printToolError(
      call,
      `pattern that searches for process name longer than 15 characters will result in zero matches\nTry \`${call.name} -f' option to match against the complete command line.`,
    );
    return 1;
  }

  const fitting = rows.filter((row) => row !== self && rules.every((fits) => fits(row)) !== options.has('v'));
  const byAge = [...fitting].sort((a, b) => a.since - b.since || a.pid - b.pid);
  return options.has('n') ? byAge.slice(-1) : options.has('o') ? byAge.slice(0, 1) : fitting;
}

export const pgrep = defineSyncTool(
  optionSpecs,
  (call, options) => {
    const rows = findProcesses(call, options);
    if (typeof rows === 'number') return rows;
    const shown = ({ pid, comm, argv }: VisibleProcess): string =>
      options.has('a') ? `${pid} ${argv.join(' ')}` : options.has('l') ? `${pid} ${comm}` : String(pid);
    if (options.has('c')) call.out.push(`${rows.length}\n`);
    else if (rows.length > 0) call.out.push(`${rows.map(shown).join(options.value('d') ?? '\n')}\n`);
    return Number(rows.length === 0);
  },
  { usageStatus: 2 },
);

const createPkill = (signal: string): ReturnType<typeof defineSyncTool> =>
  defineSyncTool(
    optionSpecs,
    (call, options) => {
      const option = options.value('signal');
      const named = option === undefined ? signal : signalName(option);
      if (named === undefined) return printToolError(call, `unknown signal "${option}"`, 2);

      const rows = findProcesses(call, options);
      if (typeof rows === 'number') return rows;

      let reached = 0;
      for (const row of rows) {
        const { pid, comm } = row;
        const result = signalProcess(call, row, named);
        if (result === 'refused') printToolError(call, `killing pid ${pid} failed: Operation not permitted`);
        else reached += 1;
        if (result !== 'refused' && options.has('e')) call.out.push(`${comm} killed (pid ${pid})\n`);
      }

      if (options.has('c')) call.out.push(`${rows.length}\n`);
      return Number(reached === 0);
    },
    { usageStatus: 2 },
  );

export const pkill: typeof pgrep = (call) => {
  const { signal, rest } = extractSignalOption(call.args);
  return signal === undefined ? createPkill('TERM')(call) : createPkill(signal)(deriveCall(call, { args: rest }));
};
