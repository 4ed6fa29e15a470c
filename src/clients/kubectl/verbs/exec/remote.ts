// Runs commands in containers. The server responds with the output and the exit code.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { ApiError, isReason } from '#kubernetes/apimachinery/status.ts';
import { type ExecResponse, endOfInputKey } from '#kubernetes/client/index.ts';
import { errorMessage } from '#lib/errors.ts';
import type { Json } from '#lib/json.ts';
import { interruptKey } from '#lib/sim/index.ts';
import { CommandError, type KubectlCall, type Program, readInput } from '../../call.ts';
import { exitError } from '../../errors.ts';

export interface RemoteCommand {
  pod: KubeObject;
  container: string;
  command: readonly string[];
  stdin: boolean;
  tty: boolean;
}

/** Whether to allocate a TTY, which requires a terminal and stdin. Warns if there is no terminal. */
export function negotiateTty(call: KubectlCall): boolean {
  const { flags, environment } = call;
  if (!flags.bool('tty') || !flags.bool('stdin')) return false;
  if (!environment.terminal && !flags.bool('quiet'))
    call.printError('Unable to use a TTY - input is not a terminal or the right kind of file');
  return environment.terminal;
}

export interface RemoteSessionInput {
  stdin?: string;
  session?: Json;
  since?: Json;
}

/**
 * Converts an exec or attach error. Kubelet errors arrive over the stream; API server errors prevent the connection
 * upgrade, and only their Status message is reported.
 */
export function toStreamError(error: unknown): unknown {
  if (isReason(error, 'InternalError')) return new CommandError(errorMessage(error));
  return error instanceof ApiError ? new CommandError(`unable to upgrade connection: ${error.message}`) : error;
}

/** Sends an exec request. `input` is omitted until the user has been prompted for any. */
export function sendExecRequest(
  call: KubectlCall,
  { pod, container, command, stdin, tty }: RemoteCommand,
  input?: RemoteSessionInput,
): ExecResponse {
  const { name, namespace } = pod.metadata;
  const query = {
    container,
    command,
    ...(stdin ? { stdin: 'true' } : {}),
    stdout: 'true',
    ...(tty ? { tty: 'true' } : { stderr: 'true' }),
  };
  try {
    return call.factory.request('POST', `/api/v1/namespaces/${namespace}/pods/${name}/exec`, {
      query,
      body: input ?? {},
    });
  } catch (error) {
    throw toStreamError(error);
  }
}

/** The destination for an interactive session's output. */
export interface RemoteSessionTerminal {
  environment: Pick<KubectlCall['environment'], 'stdout' | 'stderr' | 'now'>;
}

/**
 * Prints each piece of output at the simulated time it was written. In a shell, Ctrl-C interrupts the running command.
 */
function* replayOutput(
  { environment }: RemoteSessionTerminal,
  { output, endsAt, exitCode, wants, since }: ExecResponse,
): Program<string | undefined> {
  const handlesInterrupt = wants === 'line';
  for (const { at, text, stream } of output) {
    if (at > environment.now() && (yield { for: 'instant', at, handlesInterrupt }) === interruptKey)
      return interruptKey;
    environment[stream](text);
  }
  if ((exitCode !== undefined || (handlesInterrupt && !since)) && endsAt > environment.now())
    yield { for: 'instant', at: endsAt, handlesInterrupt };
  return undefined;
}

/**
 * Exchanges input and output until the process exits, and returns its exit code. `sendInput` sends the user's input.
 */
export function* runRemoteSession(
  call: RemoteSessionTerminal,
  first: ExecResponse,
  sendInput: (input: RemoteSessionInput) => ExecResponse,
): Program<number> {
  let result = first;
  while (result.exitCode === undefined) {
    yield* replayOutput(call, result);
    if (result.wants === 'input') result = sendInput({ stdin: yield* readInput() });
    else if (result.wants === 'line') result = yield* typeLine(call, result, sendInput);
    else {
      // A process that never exits keeps running until the user interrupts it.
      yield { for: 'instant', at: result.endsAt };
      const next = sendInput({ stdin: '', ...(result.since ? { since: result.since } : {}) });
      // Without `since`, the command has started again.
      result = { ...next, output: next.output.filter(({ isNotice }) => !isNotice) };
    }
  }
  yield* replayOutput(call, result);
  return result.exitCode;
}

/** Runs the command and prints its output. kubectl exits with the command's exit code. */
export function* runRemote(call: KubectlCall, remote: RemoteCommand): Program<number> {
  const exitCode = yield* runRemoteSession(call, sendExecRequest(call, remote), (input) =>
    sendExecRequest(call, remote, input),
  );
  if (exitCode !== 0) throw exitError(exitCode, `command terminated with exit code ${exitCode}`);
  return 0;
}

/** Reads one line and sends it to the shell. End of input exits the shell with the status of its last command. */
function* typeLine(
  call: RemoteSessionTerminal,
  { prompt = '', session }: ExecResponse,
  sendInput: (input: RemoteSessionInput) => ExecResponse,
): Program<ExecResponse> {
  call.environment.stdout(prompt);
  const line = yield { for: 'line', handlesInterrupt: true };
  if (line === undefined && prompt) call.environment.stdout('\n');
  const input = { stdin: typeof line === 'string' ? line : endOfInputKey, session };
  let result = sendInput(input);
  // A command that follows output runs until Ctrl-C, after which the prompt returns.
  while (result.wants === 'line' && result.since) {
    const isInterrupted =
      (yield* replayOutput(call, result)) === interruptKey ||
      (yield { for: 'instant', at: result.endsAt, handlesInterrupt: true }) === interruptKey;
    result = sendInput({ ...input, since: { ...result.since, ...(isInterrupted ? { isInterrupted } : {}) } });
  }
  return result;
}
