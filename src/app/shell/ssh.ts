// ssh and scp from the user's computer to the lab's hosts.
import { singleQuoted } from '#lib/formats/stringFormat.ts';
import { restrictEscapes } from '#lib/formats/terminalOutput.ts';
import { newTerminal } from '#practice/session/index.ts';
import { parseSshArguments } from '#node/commands/index.ts';
import type { ShellFileSystem } from '#linux/shell/index.ts';
import { createFileRecorder, formatLocalCommand } from '../store/attempts/localCommand.ts';
import type { RecordedLine } from './lineRecorder.ts';
import { openSession } from '../session/diskSessionStore.ts';
import { openUserLab } from '../run/kubectl.ts';
import { brokenPipeExitStatus, isStderrTerminal, isStdoutTerminal, writeError, writeOut } from '../system/stdio.ts';
import { stdioWindow, type TerminalWindow } from '../system/terminalWindow.ts';
import { localFiles } from './localFiles.ts';
import { InteractiveShell } from './terminal.ts';

/**
 * Builds the ssh command line that runs on the base host; the default destination is base itself. It runs as root,
 * which can log in to any host as any user. The default login user is candidate, unless the lab has its own.
 */
const buildSshCommand = (args: readonly string[], { login }: InteractiveShell): string =>
  ['ssh', '-l', login?.user ?? 'candidate', ...(args.length > 0 ? args : ['base'])].map(singleQuoted).join(' ');

function openBaseShell(user = 'root', cwd = '/root', files?: ShellFileSystem): InteractiveShell {
  return new InteractiveShell(openUserLab(), { shells: [{ host: 'base', user, cwd }] }, () => {}, process.env, files);
}

/**
 * In a lab that has the user start on one of its hosts, returns that terminal if it is the destination. Unlike a new
 * login, it has the directory and the variables that the lab's foreground scripts set.
 */
function openLabTerminal(args: readonly string[], { login }: InteractiveShell): InteractiveShell | undefined {
  const {
    name = args.length === 0 ? login?.host : undefined,
    user = login?.user,
    port,
    fault,
  } = parseSshArguments(args);
  if (!login || name !== login.host || user !== login.user || (port ?? fault) !== undefined) return undefined;
  return new InteractiveShell(openUserLab(), newTerminal(), () => {});
}

/** Whether the arguments request an interactive shell rather than a remote command. */
export const isInteractiveSsh = (args: readonly string[]): boolean => {
  const { name, command } = parseSshArguments(args);
  return args.length === 0 || (name !== undefined && command.length === 0);
};

/** In an exam, connecting to a host of another task opens that task. */
function openExamTaskOf(host: string | undefined): void {
  if (host?.startsWith('cka')) openSession().exam.openTaskOfHost(host);
}

const describeSsh = (args: readonly string[]): RecordedLine => ({
  line: formatLocalCommand(
    'ssh',
    args.length > 0 ? args : ['base'],
    args.length - parseSshArguments(args).command.length,
  ),
  isLocal: true,
});

async function run(shell: InteractiveShell, line: string, recorded: RecordedLine): Promise<number> {
  const restrict = (write: (text: string) => void, isTerminal: () => boolean) =>
    shell.isUntrusted && isTerminal() ? (text: string) => write(restrictEscapes(text)) : write;
  const streams = { out: restrict(writeOut, isStdoutTerminal), err: restrict(writeError, isStderrTerminal) };
  const status = await shell.script(line, streams, stdioWindow, recorded);
  return brokenPipeExitStatus() ?? status;
}

/** Runs a remote command, or the script on standard input. */
export function ssh(args: readonly string[]): Promise<number> {
  openExamTaskOf(parseSshArguments(args).name);
  const base = openBaseShell();
  const terminal = openLabTerminal(args, base);
  const line = terminal ? parseSshArguments(args).command.join(' ') || 'bash' : buildSshCommand(args, base);
  return run(terminal ?? base, line, { ...describeSsh(args), simulatedLine: line });
}

/** Copies files between the user's computer and the lab's hosts. */
export function scp(args: readonly string[]): Promise<number> {
  openExamTaskOf(args.map((arg) => /^(?:[^/:@]+@)?([^/:]+):/.exec(arg)?.[1]).findLast(Boolean));
  let recordFile: ReturnType<typeof createFileRecorder> | undefined;
  const recorded: RecordedLine = {
    line: formatLocalCommand('scp', args),
    isLocal: true,
    onRecord: (recorder) => {
      recordFile = createFileRecorder(recorder, args);
    },
  };
  const read = (path: string): string => {
    const text = localFiles.read(path);
    recordFile?.(path, text);
    return text;
  };
  const open = (user: string): InteractiveShell => openBaseShell(user, process.cwd(), { ...localFiles, read });
  const usual = open('candidate');
  const shell = usual.login ? open(usual.login.user) : usual;
  return run(shell, ['scp', ...args].map(singleQuoted).join(' '), recorded);
}

/** Opens an interactive remote shell. Resolves to ssh's exit status if the login fails. */
export async function sshLogin(args: readonly string[], window: TerminalWindow): Promise<InteractiveShell | number> {
  openExamTaskOf(parseSshArguments(args).name);
  const shell = openBaseShell();
  const terminal = openLabTerminal(args, shell);
  if (terminal) return terminal.attach();
  shell.attach();
  shell.outermost = 1;
  // The leading space keeps the line out of the history.
  const { status } = await shell.run(` ${buildSshCommand(args, shell)}`, window, describeSsh(args)).done;
  if (!shell.hasExited) return shell;
  shell.close();
  return status;
}
