// crictl logs: reads the log file that the runtime reports for a container. Lines have the format `TIME stdout F text`.

import { parseGoDuration } from '#lib/go/duration.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { ShellProgram } from '#linux/shell/index.ts';
import { mapFileError } from '#linux/shell/tools/fileErrors.ts';
import type { CriContainerStatus } from '../../runtime/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { writeLogrusLine } from '../logrus.ts';
import { type UrfaveAction, UrfaveCommandError, type UrfaveContext } from '../urfave/index.ts';
import { getRuntimeService } from './connect.ts';
import { requireId } from './containers.ts';
import { callRuntime, withErrorContext } from './errors.ts';

/** Parses --since: a duration before now, a full or partial RFC 3339 timestamp, or Unix seconds. */
function parseSince(text: string, now: Instant): Instant {
  if (text === '') return Number.NEGATIVE_INFINITY;
  try {
    if (text !== '0') return now - parseGoDuration(text);
  } catch {
    // Not a duration; try the other formats.
  }
  const [, day, hour, rest = '', zone = 'Z'] =
    /^(\d{4}-\d\d-\d\d)(?:T(\d\d)(:\d\d(?::\d\d(?:\.\d+)?)?)?)?(Z|[+-]\d\d:\d\d)?$/.exec(text) ?? [];
  if (day) return Date.parse(`${day}T${hour ?? '00'}${rest || ':00'}${zone}`);
  if (/^\d+(\.\d+)?$/.test(text)) return Number(text) * 1000;
  throw new UrfaveCommandError(`failed to parse value as time or duration: ${JSON.stringify(text)}`);
}

interface LogOptions {
  since: Instant;
  timestamps: boolean;
  stream: string;
}

/** Writes log lines until the byte limit is reached. */
class LogWriter {
  constructor(
    private readonly context: UrfaveContext,
    private readonly wanted: LogOptions,
    private left: number,
  ) {}

  get isFull(): boolean {
    return this.left <= 0;
  }

  write(line: string): void {
    const [, time = '', stream = '', tag = '', text = ''] = /^(\S+) (stdout|stderr) (\S+) ?([\s\S]*)$/.exec(line) ?? [];
    const { since, timestamps, stream: only } = this.wanted;
    if (this.isFull || time === '' || Date.parse(time) < since || (only && only !== stream)) return;
    const whole = `${timestamps ? `${time} ` : ''}${text}${tag.startsWith('P') ? '' : '\n'}`;
    const shown = this.left === Number.POSITIVE_INFINITY ? whole : Buffer.from(whole).subarray(0, this.left).toString();
    this.left -= Buffer.byteLength(whole);
    this.context.call[stream === 'stderr' ? 'err' : 'out'].push(shown);
  }
}

function readLogFile({ call }: UrfaveContext, path: string): string {
  return mapFileError(
    () => machineOf(call).files.read(path),
    () =>
      new UrfaveCommandError(
        `failed to try resolving symlinks in path ${JSON.stringify(path)}: lstat ${path}: no such file or directory`,
      ),
  );
}

/** Returns the log path of the previous attempt, which is in the same directory as the current log. */
function previousLogPath({ metadata, logPath }: CriContainerStatus): string {
  if (metadata.attempt === 0) throw new UrfaveCommandError(`previous terminated container ${metadata.name} not found`);
  return logPath.replace(/\d+\.log$/, `${metadata.attempt - 1}.log`);
}

function optionsOf({ call, flags }: UrfaveContext): LogOptions {
  const since = parseSince(flags.string('since'), machineOf(call).now());
  const stream = flags.string('stream');
  if (!['', 'stdout', 'stderr'].includes(stream))
    throw new UrfaveCommandError(`invalid stream ${JSON.stringify(stream)}, must be "stdout" or "stderr"`);
  if (flags.isSet('tail') && flags.isSet('stream'))
    throw new UrfaveCommandError('--tail and --stream are mutually exclusive');
  return { since, timestamps: flags.bool('timestamps'), stream };
}

/** Prints new log lines until the container exits. */
function* follow(
  context: UrfaveContext,
  { id }: CriContainerStatus,
  path: string,
  shown: number,
  writer: LogWriter,
): ShellProgram<void> {
  let from = shown;
  while (!writer.isFull) {
    const isRunning = getRuntimeService(context).listContainers({ id, state: 'CONTAINER_RUNNING' }).length > 0;
    const text = readLogFile(context, path);
    // The log was rotated.
    if (text.length < from) from = 0;
    for (const line of text.slice(from).split('\n').slice(0, -1)) writer.write(line);
    from = text.lastIndexOf('\n') + 1;
    if (!isRunning) return;
    yield { for: 'instant', at: machineOf(context.call).now() + 1_000 };
  }
}

/** Streams a container's output from now on, for a read-only attach. */
export function* followContainerOutput(context: UrfaveContext, id: string): ShellProgram<void> {
  const { status } = getRuntimeService(context).containerStatus(id);
  const writer = new LogWriter(
    context,
    { since: Number.NEGATIVE_INFINITY, timestamps: false, stream: '' },
    Number.POSITIVE_INFINITY,
  );
  yield* follow(context, status, status.logPath, readLogFile(context, status.logPath).length, writer);
}

export const logs: UrfaveAction = function* (context) {
  const { call, flags, args } = context;
  requireId(context);

  const [id] = args;
  if (id === undefined || args.length > 1) return context.showHelp();

  const runtime = getRuntimeService(context);
  if (flags.bool('reopen')) {
    withErrorContext('reopen container logs', () =>
      callRuntime(call, 'ReopenContainerLog from runtime service failed', { containerID: id }, () =>
        runtime.reopenContainerLog(id),
      ),
    );
    writeLogrusLine(call, 'info', 'Container logs reopened');
  }

  const wanted = optionsOf(context);
  const { status } = callRuntime(call, 'ContainerStatus from runtime service failed', { containerID: id }, () =>
    runtime.containerStatus(id),
  );
  if (!status.logPath) throw new UrfaveCommandError('the container has not set log path');

  const path = flags.bool('previous') ? previousLogPath(status) : status.logPath;
  const text = readLogFile(context, path);
  const lines = text.split('\n').slice(0, -1);
  const tail = flags.int('tail');
  const writer = new LogWriter(
    context,
    wanted,
    flags.int('limit-bytes') < 0 ? Number.POSITIVE_INFINITY : flags.int('limit-bytes'),
  );
  for (const line of tail < 0 ? lines : tail === 0 ? [] : lines.slice(-tail)) writer.write(line);
  if (flags.bool('follow')) yield* follow(context, status, path, text.lastIndexOf('\n') + 1, writer);
};
