// The `cka-lab` program of `cka-lab shell` and `cka-lab ssh`. It runs the commands of the command line, in
// this process if it can, because loading the code takes longer than most of them.

import { spawn } from 'node:child_process';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import {
  type CommandCall,
  readAll,
  runProgram,
  type ShellCommand,
  type ShellProgram,
  toBytes,
} from '#linux/shell/index.ts';
import type { SavedShell } from '#practice/terminal/index.ts';
import { packageDirectory } from '../content/packageFolder.ts';
import { simulatedShellVariables } from '../system/callingShell.ts';
import { toExitStatus } from '../system/spawn.ts';
import { QuestionPending, type StreamRedirect } from '../system/stdio.ts';
import { declareTyped } from '../system/typedCommand.ts';
import type { Dotfiles } from './dotfiles.ts';
import { exportShellSettings } from './drillShells.ts';
import type { CommandLineContext } from './waits.ts';

/** The simulated shell in which a command was typed. */
export interface SimulatedCaller {
  args: readonly string[];
  shell: SavedShell;
  /** The names of the files in its directory that are not empty. */
  files: readonly string[];
}

/** The command line, which is in a higher layer than the shell. */
export interface CommandLineInterface {
  canRunInProcess(args: readonly string[]): boolean;
  /** The input of any other command must remain for the next one, as in a piped script. */
  readsInput(args: readonly string[]): boolean;
  /** Returns the output of a `__complete` command. */
  complete(args: readonly string[]): string;
  /** Resolves to the exit status. Rejects only with a `QuestionPending` from `streams.ask`. */
  run(caller: SimulatedCaller, streams: StreamRedirect): Promise<number>;
}

interface OutputChunk {
  stream: 'out' | 'err';
  text: string;
}

/** `chunks` is the output that did not go to the terminal. */
export interface CliResult {
  status: number;
  question?: string;
  chunks: readonly OutputChunk[];
}

export interface CliProgramHost {
  readonly cli: CommandLineInterface;
  readonly line: CommandLineContext;
  readonly isUntrusted: boolean;
  readonly dotfiles: Dotfiles;
  /** The host of the displayed exam task. */
  readonly taskHost: string | undefined;
  describeShell(call: CommandCall): SavedShell;
  /** Runs a command that may replace the cluster. The lease is not held. */
  runCommand(call: CommandCall, run: () => Promise<CliResult>): Promise<CliResult>;
  /** Called after each command, while the lease is held. */
  afterCommand(call: CommandCall): void;
}

/** These run the host's own program, so that their files and their input are those of the shell. */
const hostPrograms = ['kubectl', 'helm', 'ssh'];

/** A scenario can type any command for the user, so it gets only those that use no real files or programs. */
const scenarioCommands = 'check hint why solution task skip reset stop start status labs next help --help'.split(' ');

const refusal =
  'cka-lab: this command is not available on the hosts of a lab from a file or a directory.\n' +
  'Run it outside this shell, or run "cka-lab stop" first.\n';

function listFiles({ shell: { machine, cwd } }: CommandCall): string[] {
  const { files } = machine;
  if (!files.allows(cwd, 'r') || !files.allows(cwd, 'x')) return [];
  return (files.names(cwd) ?? []).filter((name) => {
    const info = files.stat(`${cwd}/${name}`, false);
    return info && !info.directory && info.size > 0;
  });
}

/** Output for the terminal is written at once, because a slow command prints its first part early. */
function createOutput(call: CommandCall, { window }: CommandLineContext) {
  const chunks: OutputChunk[] = [];
  const write = (stream: OutputChunk['stream'], text: string): void =>
    call[stream].terminal ? window.write(text) : void chunks.push({ stream, text });
  return { chunks, write };
}

const isTyped = ({ shell }: CommandCall, line: CommandLineContext): boolean =>
  shell.atPrompt && line.isInteractive && !line.isBackground;

async function runInProcess(
  { cli, line }: CliProgramHost,
  call: CommandCall,
  caller: SimulatedCaller,
  answers: readonly string[],
): Promise<CliResult> {
  const { chunks, write } = createOutput(call, line);
  // The output before the last answered question was shown by an earlier run.
  const unused = [...answers];
  const ask = (question: string): string => {
    const answer = unused.shift();
    if (answer === undefined) throw new QuestionPending(question);
    return answer;
  };
  const streams: StreamRedirect = {
    out: (text) => void (unused.length === 0 && write('out', text)),
    err: (text) => write('err', text),
    isOutTerminal: call.out.terminal === true,
    isErrorTerminal: call.err.terminal === true,
    columns: line.window.columns,
    ...(isTyped(call, line) && { ask }),
  };
  try {
    return { status: await cli.run(caller, streams), chunks };
  } catch (error) {
    if (error instanceof QuestionPending) return { status: 1, question: error.message, chunks };
    throw error;
  }
}

/** The paths of these commands are on the user's computer, but the shell has expanded `~` to the simulated home. */
const withRealHome = (args: readonly string[]): readonly string[] =>
  args.map((arg) => arg.replace(/^\/home\/candidate(?=\/|$)/, () => homedir()));

/** For the commands that open a screen, wait for something, or use real files. */
async function runInChildProcess(
  { line, dotfiles }: CliProgramHost,
  call: CommandCall,
  { shell }: SimulatedCaller,
  input: string,
): Promise<CliResult> {
  const { chunks, write } = createOutput(call, line);
  const streams = [call.input, call.out, call.err];
  // A typed command can ask at the terminal, also in a pipeline.
  const hasTerminal = isTyped(call, line) || (line.isInteractive && streams.every(({ terminal }) => terminal));
  const run = (): Promise<number> =>
    new Promise((resolve, reject) => {
      const child = spawn(
        process.execPath,
        [join(packageDirectory(), 'bin', 'cka-lab.js'), ...withRealHome(call.args)],
        {
          stdio: streams.map(({ terminal }) => (hasTerminal && terminal ? 'inherit' : 'pipe')),
          env: {
            ...process.env,
            ...simulatedShellVariables,
            ...declareTyped(isTyped(call, line)),
            ...exportShellSettings(shell, dotfiles),
          },
        },
      );

      // The command may exit before it has read everything.
      child.stdin?.on('error', () => {}).end(toBytes(input));
      child.stdout?.setEncoding('utf8').on('data', (text: string) => write('out', text));
      child.stderr?.setEncoding('utf8').on('data', (text: string) => write('err', text));

      const interrupt = (): boolean => child.kill('SIGINT');
      const { signal: abortSignal } = line.control;
      abortSignal.addEventListener('abort', interrupt);
      child.once('close', () => abortSignal.removeEventListener('abort', interrupt));
      child.once('error', reject);
      child.once('close', (status, signal) => resolve(toExitStatus(status, signal)));
    });
  return { status: await (hasTerminal ? line.window.handOver(run) : run()), chunks };
}

/** The streams of the command can belong to a pipeline. */
export async function askAtWindow(
  { window, input, control }: CommandLineContext,
  prompt: string,
): Promise<string | undefined> {
  window.write(prompt);
  return input.next(control.signal);
}

function* runCli(host: CliProgramHost, call: CommandCall): ShellProgram<number> {
  const { args } = call;
  const [name = ''] = args;
  if (hostPrograms.includes(name)) {
    // The base host of an exam has neither kubectl nor helm.
    const taskHost = call.shell.machine.program(name) ? undefined : host.taskHost;
    if (taskHost)
      return yield* runProgram(call, ['ssh', call.input.terminal ? '-qt' : '-q', taskHost, ...args.map(quoteWord)]);
    return yield* runProgram(call, args.join() === 'ssh' ? ['ssh', 'base'] : args);
  }

  const isInProcess = host.cli.canRunInProcess(args);
  if (host.isUntrusted && !(isInProcess && scenarioCommands.includes(name))) {
    call.err.push(refusal);
    return 1;
  }

  const caller = { args, shell: host.describeShell(call), files: listFiles(call) };
  const input = !call.input.terminal && host.cli.readsInput(args) ? yield* readAll(call.input) : '';
  const answers: string[] = [];
  const run = (): Promise<CliResult> =>
    isInProcess ? runInProcess(host, call, caller, answers) : runInChildProcess(host, call, caller, input);
  for (;;) {
    const { status, question, chunks }: CliResult = yield { for: 'callback', run: () => host.runCommand(call, run) };
    host.afterCommand(call);
    for (const { stream, text } of chunks) call[stream].push(text);
    if (question === undefined) return status;
    answers.push((yield { for: 'callback', run: () => askAtWindow(host.line, question) }) ?? '');
  }
}

export const createCliProgram =
  (host: () => CliProgramHost): ShellCommand =>
  (call) =>
    runCli(host(), call);
