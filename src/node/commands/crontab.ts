// crontab: lists, installs, edits and removes a user's table of cron jobs.
import { readFile, removeFile, writeFile } from '#linux/host/index.ts';
import {
  type CommandCall,
  defineTool,
  FileError,
  readAll,
  runProgram,
  type ShellCommand,
  type ShellProgram,
} from '#linux/shell/index.ts';
import { loginUsers, machineOf } from './commandEnvironment.ts';

const fields = ['minute', 'hour', 'day-of-month', 'month', 'day-of-week'];
const limits = [59, 23, 31, 12, 7];

function fail({ err }: CommandCall, message: string): number {
  err.push(`${message}\n`);
  return 1;
}

/** The first field of a line that is invalid. */
function invalidField(line: string): string | undefined {
  const words = line.trim().split(/\s+/);
  if (/^\s*(#|$|\w+\s*=|@(reboot|yearly|annually|monthly|weekly|daily|midnight|hourly)\s+\S)/.test(line))
    return undefined;
  const isValid = (range: string, i: number): boolean => {
    const [, first = 0, last = 0] = /^(?:\*|(\d+)(?:-(\d+))?)(?:\/\d+)?$/.exec(range) ?? [
      undefined,
      i > 2 && /^[a-z]{3}(-[a-z]{3})?$/i.test(range) ? 0 : 99,
    ];
    return Math.max(Number(first), Number(last)) <= (limits[i] as number);
  };
  return (
    fields.find((_, i) => !(words[i] ?? '').split(',').every((range) => isValid(range, i))) ??
    (words.length > 5 ? undefined : 'command')
  );
}

function install(call: CommandCall, path: string, user: string, text: string, source: string): number {
  const machine = machineOf(call);
  for (const [i, line] of text.split('\n').entries()) {
    const field = invalidField(line);
    if (field) return fail(call, `"${source}":${i}: bad ${field}\nerrors in crontab file, can't install.`);
  }
  writeFile(machine.host, path, text, { mode: 0o600, owner: user, at: machine.now() });
  return 0;
}

function* edit(call: CommandCall, path: string, user: string): ShellProgram<number> {
  const machine = machineOf(call);
  const saved = readFile(machine.host, path);
  const before = saved ?? '# m h  dom mon dow   command\n';
  const copy = `/tmp/crontab.${machine.user}`;
  if (saved === undefined) call.err.push(`no crontab for ${user} - using an empty one\n`);
  machine.files.write(copy, before);

  const status = yield* runProgram(call, [...(call.env.VISUAL || call.env.EDITOR || 'editor').split(/\s+/), copy]);
  const text = readFile(machine.host, copy) ?? before;
  removeFile(machine.host, copy);
  if (status !== 0) return 1;

  call.err.push(text === before ? 'No modification made\n' : 'crontab: installing new crontab\n');
  return text === before ? 0 : install(call, path, user, text, copy);
}

export const crontab: ShellCommand = defineTool(['u=', 'l', 'r', 'e'], function* (call, options) {
  const machine = machineOf(call);
  const user = options.value('u') ?? machine.user;
  if (user !== machine.user && machine.user !== 'root') return fail(call, 'must be privileged to use -u');
  if (!loginUsers.includes(user)) return fail(call, `crontab:  user \`${user}' unknown`);

  const path = `/var/spool/cron/crontabs/${user}`;
  if (options.has('e')) return yield* edit(call, path, user);
  if (options.has('l') || options.has('r')) {
    const text = readFile(machine.host, path);
    if (text === undefined) return fail(call, `no crontab for ${user}`);
    if (options.has('r')) removeFile(machine.host, path);
    else call.out.push(text);
    return 0;
  }

  const [source = '-'] = options.words;
  try {
    return install(call, path, user, source === '-' ? yield* readAll(call.input) : call.shell.readFile(source), source);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return fail(call, `${source}: ${error.message}`);
  }
});
