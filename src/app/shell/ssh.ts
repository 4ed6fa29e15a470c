// ssh and scp from the user's computer to the lab's hosts.

import { parseIpAddress } from '#lib/formats/ip.ts';
import { quoteWord, singleQuoted } from '#lib/formats/stringFormat.ts';
import { restrictEscapes } from '#lib/formats/terminalOutput.ts';
import { HostFiles, type ShellFileSystem } from '#linux/shell/index.ts';
import { getUserAccount, parseSshArguments } from '#node/commands/index.ts';
import { newTerminal, Session, type TerminalState } from '#practice/session/index.ts';
import { findRepairHost } from '#practice/terminal/login.ts';
import { confirmLoss } from '../cluster/confirmLoss.ts';
import type { LabLease } from '../cluster/index.ts';
import { formatConnectQuestion } from '../cluster/runningCommands.ts';
import { openUserLab } from '../run/kubectl.ts';
import { connectSelectedTask } from '../run/selectedTask.ts';
import { createDiskSessionStore } from '../session/diskSessionStore.ts';
import { createFileRecorder, formatLocalCommand } from '../store/attempts/localCommand.ts';
import { brokenPipeExitStatus, isStderrTerminal, isStdoutTerminal, writeError, writeOut } from '../system/stdio.ts';
import { stdioWindow, type TerminalWindow } from '../system/terminalWindow.ts';
import { explainPowerShellChanges, restoreGitBashPaths } from '../system/windowsShells.ts';
import type { CommandLineInterface } from './cliProgram.ts';
import { FollowingShell } from './followingShell.ts';
import type { RecordedLine } from './lineRecorder.ts';
import { localFiles } from './localFiles.ts';
import { createScriptReader, stdinChunks } from './pipedInput.ts';
import { InteractiveShell } from './terminal.ts';

/**
 * Builds the ssh command line that runs on the base host; the default destination is base itself. It runs as root,
 * which can log in to any host as any user. The default login user is candidate, unless the lab has its own.
 */
const buildSshCommand = (args: readonly string[], { login }: InteractiveShell): string =>
  ['ssh', '-l', login?.user ?? 'candidate', ...(args.length > 0 ? args : ['base'])].map(singleQuoted).join(' ');

const createBaseState = (user = 'root', cwd = '/root'): TerminalState => ({ shells: [{ host: 'base', user, cwd }] });

/**
 * In a lab that has the user start on one of its hosts, returns that terminal if it is the destination. Unlike a new
 * login, it has the directory and the variables that the lab's foreground scripts set.
 */
function openLabTerminal(
  args: readonly string[],
  { login, cli }: FollowingShell,
  lease: LabLease,
): FollowingShell | undefined {
  const {
    name = args.length === 0 ? login?.host : undefined,
    user = login?.user,
    port,
    fault,
  } = parseSshArguments(args);
  if (!login || name !== login.host || user !== login.user || (port ?? fault) !== undefined) return undefined;
  return new FollowingShell(lease, newTerminal(), cli);
}

/** Whether the arguments request an interactive shell rather than a remote command. */
export const isInteractiveSsh = (args: readonly string[]): boolean => {
  const { name, command } = parseSshArguments(args);
  return args.length === 0 || (name !== undefined && command.length === 0);
};

/** In an exam, connecting to a host of another task opens that task. Returns false if the user declines. */
function openExamTaskOf(host: string | undefined, lease: LabLease): boolean {
  const { exam } = new Session(createDiskSessionStore(undefined, lease));
  const task = exam.terminal.findTaskOf(host === undefined ? [] : [host]);
  // All tasks use the same addresses.
  if (task === undefined) return !parseIpAddress(host ?? '') || connectSelectedTask(lease);
  const question = task !== exam.terminal.connectedTask && formatConnectQuestion(lease, task);
  if (question && !confirmLoss(question)) return false;
  exam.logIn(task);
  return true;
}

const describeSsh = (args: readonly string[]): RecordedLine => ({
  line: formatLocalCommand(
    'ssh',
    args.length > 0 ? args : ['base'],
    args.length - parseSshArguments(args).command.length,
  ),
  isLocal: true,
});

/** Matches a remote command that runs its standard input as a script. Other commands get their input unchanged. */
const scriptCommand =
  /^(?:sudo(?: -\w+)*(?: |$))?(?:(?:\S*\/)?(?:ba)?sh(?:(?: -[abd-z]*)* -[abd-z]*s[abd-z]* .*|(?: -[abd-z]*)*))?$/;

async function run(
  shell: InteractiveShell,
  line: string,
  recorded: RecordedLine,
  command?: readonly string[],
): Promise<number> {
  const restrict = (write: (text: string) => void, isTerminal: () => boolean) => (text: string) =>
    write(shell.isUntrusted && isTerminal() ? restrictEscapes(text) : text);
  let errors = '';
  const collectError = (text: string): void => {
    errors = (errors + text).slice(-4096);
    writeError(text);
  };
  const streams = { out: restrict(writeOut, isStdoutTerminal), err: restrict(collectError, isStderrTerminal) };
  const readsScript = command !== undefined && scriptCommand.test(command.join(' '));
  const input = readsScript ? createScriptReader() : stdinChunks;
  const status = await shell.script(line, streams, stdioWindow, { ...recorded, readsScript }, input);
  if (command && status !== 0) writeError(explainPowerShellChanges(command, errors));
  return brokenPipeExitStatus() ?? status;
}

/** Runs a remote command, or the script on standard input. */
export async function ssh(received: readonly string[], lease: LabLease, cli: CommandLineInterface): Promise<number> {
  const repaired =
    received.length === 0
      ? createDiskSessionStore(undefined, lease).withCluster(({ state }) => findRepairHost(state))
      : undefined;
  const args = repaired ? [repaired.name] : restoreGitBashPaths(received, 0);
  const { name, command } = parseSshArguments(args);
  if (!openExamTaskOf(name, lease)) return 1;
  const base = new FollowingShell(lease, createBaseState(), cli);
  const terminal = openLabTerminal(args, base, lease);
  const line = terminal ? command.join(' ') || 'bash' : buildSshCommand(args, base);
  return run(terminal ?? base, line, { ...describeSsh(args), simulatedLine: line }, command);
}

/** Copies files between the user's computer and the lab's hosts. */
export async function scp(args: readonly string[]): Promise<number> {
  const lease = openUserLab();
  if (!openExamTaskOf(args.map((arg) => /^(?:[^/:@]+@)?([^/:]+):/.exec(arg)?.[1]).findLast(Boolean), lease)) return 1;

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
  const open = (user: string): InteractiveShell =>
    new InteractiveShell(lease, createBaseState(user, process.cwd()), () => {}, process.env, {
      ...localFiles,
      read,
    });

  // Only root can log in as root.
  const usual = open(args.some((arg) => /^root@[^/:]+:/.test(arg)) ? 'root' : 'candidate');
  const shell = usual.login ? open(usual.login.user) : usual;
  return run(shell, ['scp', ...args].map(singleQuoted).join(' '), recorded);
}

/** The files from which the base host resolves names and finds its programs. */
const systemPath = /^\/(?:etc\/(?:hosts|resolv\.conf)$|(?:usr\/(?:local\/)?)?s?bin\/)/;

/** Runs curl, wget or nc with the network of the base host, and the files of the user's computer. */
export async function runNetworkProgram(name: string, args: readonly string[]): Promise<number> {
  const lease = openUserLab();
  if (!connectSelectedTask(lease)) return 1;
  const systemFiles = () =>
    new HostFiles(lease.cluster.state.base, getUserAccount('candidate'), () => lease.cluster.now);
  const filesOf = (path: string): ShellFileSystem => (systemPath.test(path) ? systemFiles() : localFiles);
  const shell = new InteractiveShell(lease, createBaseState('candidate', process.cwd()), () => {}, process.env, {
    ...localFiles,
    stat: (path, follows) => filesOf(path).stat(path, follows),
    read: (path) => filesOf(path).read(path),
  });
  const line = [name, ...args].map(quoteWord).join(' ');
  return run(shell, line, { line, isLocal: true, simulatedLine: line });
}

/** Opens an interactive remote shell. Resolves to ssh's exit status if the login fails. */
export async function sshLogin(
  args: readonly string[],
  window: TerminalWindow,
  lease: LabLease,
  cli: CommandLineInterface,
): Promise<FollowingShell | number> {
  if (args.length === 0) return new FollowingShell(lease, newTerminal(), cli).attach();
  if (!openExamTaskOf(parseSshArguments(args).name, lease)) return 1;

  const shell = new FollowingShell(lease, createBaseState(), cli);
  const terminal = openLabTerminal(args, shell, lease);
  if (terminal) return terminal.attach();

  shell.attach();
  shell.outermost = 1;

  // The leading space keeps the line out of the history.
  const { status } = await shell.run(` ${buildSshCommand(args, shell)}`, window, describeSsh(args)).done;
  if (!shell.hasExited) return shell;

  shell.close();
  return status;
}
