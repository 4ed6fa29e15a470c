// Opens the user's real editor or pager on the files of a simulated host.
import type { EditorResult, EditorWait } from '#lib/sim/index.ts';
import {
  type CommandCall,
  FileError,
  findProgram,
  readAll,
  type ShellCommand,
  type ShellProgram,
  write,
} from '#linux/shell/index.ts';
import { machineOf } from './commandEnvironment.ts';

const printError = ({ err, name }: CommandCall, text: string): number => {
  err.push(`${name}: ${text}\n`);
  return 1;
};

/** `editor` resolves to $EDITOR; any other command name is used as is. */
const editorFor = ({ name, env }: CommandCall): string => (name === 'editor' ? (env.EDITOR ?? 'vi') : name);

/** Passes the arguments through unchanged; `-` edits standard input. */
export const editor: ShellCommand = function* (call) {
  const { args, shell, env } = call;
  const [program = 'vi', ...options] = editorFor(call).trim().split(/\s+/);
  // EDITOR names a program of this host. The driver decides whether any other name may open a real editor.
  if (call.name === 'editor' && !/(?:^|\/)editor$/.test(program) && typeof findProgram(shell, program) === 'function')
    return yield* shell
      .subshell()
      .call([program, ...options, ...args], { input: call.input, out: call.out, err: call.err, more: new Map() });
  const input = args.includes('-') && !call.input.terminal ? { input: yield* readAll(call.input) } : {};
  // `why` repeats the command without an editor, and must still see which files it was for.
  for (const arg of args.filter((each) => !/^[-+]/.test(each))) shell.machine.files.stat(shell.resolve(arg));

  const done = yield {
    for: 'editing',
    command: editorFor(call),
    args,
    cwd: shell.cwd,
    env,
    machine: shell.machine,
    ...input,
  };
  for (const message of done.complaints) printError(call, message);
  return done.status;
};

/**
 * Edits a file for kubectl, with a program of this host if there is one, otherwise with an editor on the user's
 * computer. In a lab from a path, that editor opens like any other on the host, without the user's settings.
 */
export function* editOnHost(call: CommandCall, wait: EditorWait): ShellProgram<EditorResult> {
  const { shell, input, out, err } = call;
  const { files } = shell.machine;
  const words = wait.command.split(/\s+/).filter((word) => word !== '');
  const isOnHost = typeof findProgram(shell, words[0] ?? 'vi') === 'function';
  if (!isOnHost && !machineOf(call).environment.isUntrusted?.()) return (yield wait) as EditorResult;

  let mark = shell.machine.now() % 1e10;
  while (files.stat(`/tmp/${wait.prefix}${mark}${wait.extension}`)) mark += 1;
  const path = `/tmp/${wait.prefix}${mark}${wait.extension}`;
  files.write(path, wait.text);
  files.chmod(path, 0o600);
  const io = { input, out, err, more: new Map() };
  let status: number;
  if (!isOnHost) status = yield* editor({ ...call, name: wait.command, args: [path] });
  // As in kubectl, an editor command that contains quotes is run through the shell.
  else if (/["'\\]/.test(wait.command)) status = yield* shell.subshell().run(`${wait.command} "${path}"`, io);
  else status = yield* shell.subshell().call([...words, path], io);

  const text = shell.machine.files.read(path);
  return status === 0
    ? { text, path }
    : { text, path, error: `there was a problem with the editor ${JSON.stringify(wait.command)}` };
}

/**
 * Pages output as systemd tools do on a terminal: output that fits is printed directly, long lines are truncated, and
 * Ctrl-C exits.
 */
export function* writeWithPager({ out }: CommandCall, text: string, more: readonly string[] = []): ShellProgram<void> {
  const wasPaged =
    out.terminal && text !== '' && ((yield { for: 'pager', text, args: ['-FRSMK', ...more] }) as boolean | undefined);
  if (!wasPaged) yield* write(out, text);
}

/**
 * less and more: uses the user's real less if available; otherwise prints everything and relies on terminal scrollback.
 */
export const pager: ShellCommand = function* (call) {
  const words = call.args.filter((arg) => !/^[-+]/.test(arg));
  let text = words.length === 0 ? yield* readAll(call.input) : '';
  for (const word of words) {
    try {
      text += call.shell.readFile(word);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      return printError(call, `${word}: ${error.message}`);
    }
  }
  const args = call.args.filter((arg) => /^[-+]/.test(arg));
  const wasPaged = call.out.terminal && ((yield { for: 'pager', text, args }) as boolean | undefined);
  if (!wasPaged) yield* write(call.out, text);
  return 0;
};
