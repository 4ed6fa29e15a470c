// Commands that run other commands (env, timeout, nohup, nice, bash), plus printenv and sleep.
import { getOwn } from '#lib/json.ts';
import { runScript } from '../lookup.ts';
import type { CommandCall, ShellCommand } from '../machine.ts';
import { signalName, signalNumber } from '../signals.ts';
import { readAll, write } from '../streams.ts';
import { findSyntaxError } from '../syntax.ts';
import { type ShellProgram, ShellTask } from '../tasks.ts';
import { printToolError } from './options.ts';
import { runChildProgram } from './runner.ts';
import {
  defineSyncTool,
  defineTool,
  printHelpHint,
  printOutputLine,
  reportMissingOperand,
  reportUsageError,
} from './tool.ts';
import { splitXargsInput } from './xargs.ts';

export const printenv = defineSyncTool(['0|null'], ({ env: all, out }, { words }) => {
  for (const [name, value] of Object.entries(all)) if (words.length === 0) out.push(`${name}=${value}\n`);
  for (const name of words) if (getOwn(all, name) !== undefined) out.push(`${getOwn(all, name)}\n`);
  return Number(words.some((name) => getOwn(all, name) === undefined));
});

export const env: ShellCommand = defineTool(
  ['i|ignore-environment', 'u|unset=', '0|null', 'C|chdir=', 'S|split-string=', 'v|debug'],
  function* (call, options) {
    const words = [...options.values('S').flatMap((text) => splitXargsInput(text).words), ...options.words];
    const set: Record<string, string> = {};
    for (let [word] = words; word && /^[A-Za-z_]\w*=/.test(word); [word] = words) {
      words.shift();
      set[word.slice(0, word.indexOf('='))] = word.slice(word.indexOf('=') + 1);
    }

    const directory = options.value('C');
    const settings = {
      env: set,
      isBare: options.has('i'),
      without: options.values('u'),
      ...(directory === undefined ? {} : { cwd: call.shell.resolve(directory) }),
    };
    if (words.length > 0) return yield* runChildProgram(call, words, settings);

    const all = { ...(options.has('i') ? {} : call.env), ...set };
    for (const name of options.values('u')) delete all[name];
    yield* write(
      call.out,
      Object.entries(all)
        .map(([name, value]) => `${name}=${value}\n`)
        .join(''),
    );

    return 0;
  },
  { inOrder: true, usageStatus: 125 },
);

const cannotRun =
  ({ name: tool }: CommandCall) =>
  (name: string, reason: string): string =>
    `${tool}: failed to run command ‘${name}’: ${reason}`;

const units: Readonly<Record<string, number>> = { '': 1000, s: 1000, m: 60_000, h: 3600_000, d: 86_400_000 };

/** Parses a duration such as `0.5` or `2m` into milliseconds. */
function parseDuration(text: string): number | undefined {
  const [, count, suffix = ''] = /^(\d*\.?\d+)([smhd]?)$/.exec(text) ?? [];
  const unit = units[suffix];
  return count && unit ? Number(count) * unit : undefined;
}

/** The spellings of an infinite duration. */
const endless = /^inf(inity)?$/i;

export const sleep = defineTool([], function* (call, { words }) {
  if (words.length === 0) return reportMissingOperand(call);
  const wrong = words.find((word) => !endless.test(word) && parseDuration(word) === undefined);
  if (wrong !== undefined) {
    call.err.push(`sleep: invalid time interval ‘${wrong}’\nTry 'sleep --help' for more information.\n`);
    return 1;
  }
  if (words.some((word) => endless.test(word))) for (;;) yield { for: 'change' };
  yield {
    for: 'instant',
    at: call.shell.machine.now() + words.reduce((sum, word) => sum + (parseDuration(word) as number), 0),
  };
  return 0;
});

export const timeout = defineTool(
  ['s|signal=', 'k|kill-after=', 'preserve-status', 'foreground', 'v|verbose'],
  function* (call, options) {
    const [limit, ...argv] = options.words;
    const length = limit === undefined ? undefined : parseDuration(limit);
    if (length === undefined) {
      if (limit !== undefined) printToolError(call, `invalid time interval ‘${limit}’`);
      return printHelpHint(call, 125);
    }

    if (argv.length === 0) return printHelpHint(call, 125);
    const signal = signalName(options.value('s') ?? 'TERM');
    const grace = parseDuration(options.value('k') ?? '0');
    if (signal === undefined || grace === undefined) {
      printToolError(
        call,
        signal === undefined
          ? `${options.value('s')}: invalid signal`
          : `invalid time interval ‘${options.value('k')}’`,
      );
      return printHelpHint(call, 125);
    }

    const { tasks } = call.shell;
    const task = tasks.add(new ShellTask(runChildProgram(call, argv, { missing: cannotRun(call) })));
    const send = (name: string): void => {
      if (options.has('v')) printToolError(call, `sending signal ${name} to command ‘${argv[0]}’`);
      tasks.signal(task, name);
    };
    if (yield* endsWithin(call, task, length)) return task.status as number;

    send(signal);
    // The command may handle the signal and take its time to exit.
    if (!(yield* endsWithin(call, task, grace))) send('KILL');

    const killed = 128 + signalNumber('KILL');
    return task.status === killed || options.has('preserve-status') ? (task.status as number) : 124;
  },
  { inOrder: true, usageStatus: 125 },
);

/** Waits for a task, and returns whether it ended in time. A limit of 0 means no limit. */
function* endsWithin(call: CommandCall, task: ShellTask, limit: number): ShellProgram<boolean> {
  if (task.done) return true;
  const clock =
    limit > 0 ? call.shell.tasks.add(new ShellTask(until(call, call.shell.machine.now() + limit))) : undefined;
  yield { for: 'stream', ready: () => task.done || clock?.done === true };
  clock?.kill(0);
  return task.done;
}

function* until(call: CommandCall, at: number): ShellProgram<number> {
  yield { for: 'instant', at };
  void call;
  return 0;
}

export const nohup = defineTool(
  [],
  function* (call, { words }) {
    return words.length === 0
      ? reportMissingOperand(call) + 124
      : yield* runChildProgram(call, words, { missing: cannotRun(call) });
  },
  { inOrder: true, usageStatus: 125 },
);

/** Priorities are not simulated, so the adjustment has no effect. */
export const nice = defineTool(
  ['n|adjustment=', 'NEGATIVE'],
  function* (call, options) {
    const given = options.value('n') ?? '10';
    if (!/^[-+]?\d+$/.test(given)) return printToolError(call, `invalid adjustment ‘${given}’`, 125);
    if (options.words.length > 0) return yield* runChildProgram(call, options.words);
    if (options.has('n')) return reportUsageError(call, 'a command must be given with an adjustment', 125);
    return printOutputLine(call, '0');
  },
  { inOrder: true, usageStatus: 125 },
);

const optionNames: readonly (readonly [string, string])[] = [
  ['e', 'errexit'],
  ['x', 'xtrace'],
  ['u', 'nounset'],
  ['v', 'verbose'],
  ['f', 'noglob'],
  ['a', 'allexport'],
];

/** Implements `-n`: checks the syntax without running anything. */
// biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
function* checkSyntax(call: CommandCall, text: string, name: string): ShellProgram<number> {
  const problem = findSyntaxError(text);
  if (!problem) return 0;
  call.err.push(
    `${name}: line ${problem.line}: ${problem.problem}\n${problem.shown === undefined ? '' : `${name}: line ${problem.line}: \`${problem.shown}'\n`}`,
  );
  return problem.status;
}

export const bash = defineTool(
  [
    'c',
    'e',
    'x',
    'u',
    'n',
    'v',
    'f',
    'a',
    'i',
    'l|login',
    's',
    'o=',
    'O=',
    'norc',
    'noprofile',
    '!posix',
    '!rcfile=',
    '!init-file=',
    'version',
    'help',
  ],
  function* (call, options) {
    if (options.has('version')) {
      yield* write(call.out, 'GNU bash, version 5.2.15(1)-release (x86_64-pc-linux-gnu)\n');
      return 0;
    }

    const program = call.name.slice(call.name.lastIndexOf('/') + 1);
    const set = [
      ...optionNames.flatMap(([letter, name]) => (options.has(letter) ? [name] : [])),
      ...options.values('o'),
      ...options.values('O'),
    ];
    const execute = (text: string, name: string, args: readonly string[], file?: string): ShellProgram<number> => {
      const from = options.has('c') ? ['c'] : file === undefined ? ['s'] : [];
      return options.has('n')
        ? checkSyntax(call, text, name)
        : runScript(call, text, name, args, { program, options: [...set, ...from], file });
    };
    if (options.has('c')) {
      const [text, name = call.name, ...args] = options.words;
      return text === undefined
        ? printToolError(call, '-c: option requires an argument', 2)
        : yield* execute(text, name, args);
    }

    // A single dash ends the options, as in `curl URL | sh -`.
    const words = options.words.slice(options.words[0] === '-' ? 1 : 0);
    const [path, ...args] = words;
    if (path !== undefined && !options.has('s')) {
      const found = call.shell.machine.files.stat(call.shell.resolve(path));
      if (!found && !path.startsWith('/dev/fd/'))
        return printToolError(call, `${path}: No such file or directory`, program === 'bash' ? 127 : 2);
      if (found?.directory) return printToolError({ err: call.err, name: path }, `${path}: Is a directory`, 126);
      return yield* execute(call.shell.readFile(path), path, args, path);
    }

    if (call.input.terminal) return yield* call.shell.machine.program('bash -i')?.(call) ?? exitSuccessfully();
    // dash and BusyBox read ahead, so their commands do not get the rest of the script.
    if (program === 'bash' && !options.has('n'))
      return yield* runScript(call, undefined, call.name, words, { program, options: [...set, 's'] });

    return yield* execute(yield* readAll(call.input), call.name, words);
  },
  { inOrder: true },
);

// biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
function* exitSuccessfully(): ShellProgram<number> {
  return 0;
}
