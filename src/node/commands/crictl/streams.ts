// crictl exec and attach.
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import type { ExecResponse } from '#kubernetes/client/index.ts';
import type { ShellProgram } from '#linux/shell/index.ts';
import { CriError } from '../../runtime/index.ts';
import type { ContainerInput, HostContainerRuntime } from '../commandEnvironment.ts';
import { relayExecSession } from '../containerdClient.ts';
import { writeLogrusLine } from '../logrus.ts';
import { type UrfaveAction, UrfaveCommandError, type UrfaveContext, UrfaveExitError } from '../urfave/index.ts';
import { connectStreamingRuntime, getImageService } from './connect.ts';
import { requireId, selectContainers } from './containers.ts';
import { callRuntime, withErrorContext } from './errors.ts';
import { followContainerOutput } from './logs.ts';
import { parseLabelFlags } from './print.ts';

const filters = ['name', 'pod', 'image', 'state', 'label', 'latest', 'last'];

/** Converts an API error to a plain message, since no API server is involved to return it as a Status. */
function withStreamErrors(start: () => ExecResponse): ExecResponse {
  try {
    return start();
  } catch (error) {
    throw error instanceof ApiError
      ? new UrfaveCommandError(error.message.replace(/^Internal error occurred: (?=Internal error)/, ''))
      : error;
  }
}

/** Returns whether to allocate a TTY, which requires interactive mode and a local terminal. */
function checkTerminal({ call, flags }: UrfaveContext, input: string): boolean {
  if (!flags.bool('tty')) return false;
  if (!flags.bool(input)) throw new UrfaveCommandError('tty=true must be specified with interactive=true');
  if (!call.input.terminal) throw new UrfaveCommandError('input is not a terminal');
  return true;
}

/** The input of the first call. Without a TTY or interactive mode, stdin is empty. */
const initialInput = (terminal: boolean, isInteractive: boolean): ContainerInput => ({
  terminal,
  ...(terminal || isInteractive ? {} : { input: '' }),
});

function* execAndRelay(
  context: UrfaveContext,
  streams: HostContainerRuntime,
  id: string,
  command: readonly string[],
): ShellProgram<number> {
  const { call, flags } = context;
  const target = callRuntime(call, 'Exec cmd from runtime service failed', { containerID: id, cmd: command }, () =>
    streams.runtime.exec(id),
  );
  const terminal = checkTerminal(context, 'interactive');
  const run = (typed: Omit<ContainerInput, 'terminal'>): ExecResponse =>
    withStreamErrors(() => streams.exec(target, { command, ...typed, terminal }));
  return yield* relayExecSession(call, run(initialInput(terminal, flags.bool('interactive'))), run);
}

function* execute(
  context: UrfaveContext,
  streams: HostContainerRuntime,
  id: string,
  command: readonly string[],
): ShellProgram<void> {
  const isSync = context.flags.bool('sync');
  try {
    const status = yield* execAndRelay(context, streams, id, command);
    if (status === 0) return;
    if (isSync) throw new UrfaveExitError('non-zero exit code', status);
    throw new UrfaveCommandError(`command terminated with exit code ${status}`);
  } catch (error) {
    if (!(error instanceof UrfaveCommandError || error instanceof CriError)) throw error;
    throw new UrfaveCommandError(
      `execing command in container ${id}${isSync ? ' synchronously' : ''}: ${error.message}`,
    );
  }
}

export const exec: UrfaveAction = function* (context) {
  const { call, flags, args } = context;
  const isFiltered = filters.some((name) => flags.isSet(name));
  if (args.length < (isFiltered ? 1 : 2)) return context.showHelp();

  const streams = connectStreamingRuntime(context);
  const images = getImageService(context);
  const isQuiet = flags.bool('quiet');
  if (flags.bool('ignore-errors') && !isQuiet)
    writeLogrusLine(
      call,
      'warning',
      'The `--ignore-errors` option has been set all errors returned by the command will be ignored.',
    );

  const labels = parseLabelFlags(context);
  const ids = isFiltered
    ? withErrorContext('listing containers', () => selectContainers(context, streams.runtime, images, labels)).map(
        ({ id }) => id,
      )
    : args.slice(0, 1);
  if (ids.length === 0) {
    writeLogrusLine(call, 'error', 'No containers found per filter flags');
    return context.showHelp();
  }

  for (const id of ids) {
    if (isFiltered && !isQuiet && !flags.bool('parallel')) call.out.push(`${id}:\n`);
    try {
      yield* execute(context, streams, id, isFiltered ? args : args.slice(1));
    } catch (error) {
      if (!flags.bool('ignore-errors')) throw error;
    }
  }
};

export const attach: UrfaveAction = function* (context) {
  const { call, flags, args } = context;
  requireId(context);

  const [id] = args;
  if (id === undefined || args.length > 1) return context.showHelp();

  const streams = connectStreamingRuntime(context);
  const target = withErrorContext('attaching running container failed', () =>
    callRuntime(call, 'Attach container from runtime service failed', { containerID: id }, () =>
      streams.runtime.attach(id),
    ),
  );
  const terminal = withErrorContext('attaching running container failed', () => checkTerminal(context, 'stdin'));
  const sendInput = (typed: Omit<ContainerInput, 'terminal'>): ExecResponse =>
    withStreamErrors(() => streams.attach(target, { ...typed, terminal }) as ExecResponse);
  const first = streams.attach(target, initialInput(terminal, flags.bool('stdin')));

  // The container's process does not read stdin, so stream its output until it exits.
  if (first.follow) yield* followContainerOutput(context, id);
  else yield* relayExecSession(call, first as ExecResponse, sendInput);
};
