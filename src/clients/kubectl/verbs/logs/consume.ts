// Reads container logs, either once or by following them.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import { CommandError, type KubectlCall, type Program } from '../../call.ts';
import { streamDeadline } from '../../requestTimeout.ts';
import type { LogQuery } from './options.ts';
import type { ContainerLogStream } from './streams.ts';

const pollIntervalMs = 1000;

const pathOfPod = ({ metadata }: KubeObject): string =>
  `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}`;
const fetchLog = (call: KubectlCall, { pod, container }: ContainerLogStream, query: LogQuery): string =>
  call.factory.request('GET', `${pathOfPod(pod)}/log`, { query: { ...query, container } });

/** Whether a flag is defined and set. Other commands also print logs but lack most of these flags. */
const isFlagSet = ({ flags }: KubectlCall, flag: string): boolean => flags.has(flag) && flags.bool(flag);

function write(call: KubectlCall, { pod, container }: ContainerLogStream, text: string): void {
  const isPrefixed = isFlagSet(call, 'prefix') || isFlagSet(call, 'all-pods');
  call.environment.stdout(
    isPrefixed ? text.replace(/^(?=[^\n]*\n|[^\n])/gm, `[pod/${pod.metadata.name}/${container}] `) : text,
  );
}

/** With --ignore-errors, prints API errors among the log lines; otherwise rethrows. */
function handleLogError(call: KubectlCall, error: unknown): void {
  if (!isFlagSet(call, 'ignore-errors') || !(error instanceof ApiError)) throw error;
  call.print(`error: ${error.message}`);
}

export function printContainerLog(call: KubectlCall, stream: ContainerLogStream, query: LogQuery): void {
  try {
    write(call, stream, fetchLog(call, stream, query));
  } catch (error) {
    handleLogError(call, error);
  }
}

/** The state of a followed log. */
interface FollowedLog {
  stream: ContainerLogStream;
  /** The full log as of the last poll; undefined until it has been read once. */
  seen: string | undefined;
  isOver: boolean;
}

/** Whether this container instance is still running and can produce more output. */
function isRunning(call: KubectlCall, { pod, container }: ContainerLogStream): boolean {
  const { code, body } = call.factory.response('GET', pathOfPod(pod));
  if (code >= 400 || body.metadata.uid !== pod.metadata.uid) return false;
  const { containerStatuses = [], initContainerStatuses = [], ephemeralContainerStatuses = [] } = body.status ?? {};
  return [...containerStatuses, ...initContainerStatuses, ...ephemeralContainerStatuses].some(
    ({ name, state }) => name === container && state?.running !== undefined,
  );
}

const fullLogQuery = ({ previous, timestamps, attached }: LogQuery): LogQuery => ({
  ...(attached ? { attached } : {}),
  ...(previous ? { previous } : {}),
  ...(timestamps ? { timestamps } : {}),
});

/** The first poll prints the requested range; later polls print only new output. */
function pollLog(call: KubectlCall, followed: FollowedLog, query: LogQuery): void {
  const { stream, seen } = followed;
  const runs = isRunning(call, stream);
  const text = fetchLog(call, stream, fullLogQuery(query));
  if (seen === undefined) write(call, stream, fetchLog(call, stream, query));
  else if (text.startsWith(seen)) write(call, stream, text.slice(seen.length));
  followed.isOver = !runs || query.previous !== undefined || (seen !== undefined && !text.startsWith(seen));
  followed.seen = text;
}

/** Retries a container that is not running yet until the deadline. */
function pollLogOrRetry(call: KubectlCall, followed: FollowedLog, query: LogQuery, end: number): void {
  try {
    pollLog(call, followed, query);
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    followed.isOver = followed.seen !== undefined || isFlagSet(call, 'ignore-errors');
    if (followed.seen !== undefined) return;
    if (isFlagSet(call, 'ignore-errors')) call.print(`error: ${error.message}`);
    else call.printError(error.message);
    if (!followed.isOver && call.environment.now() >= end) throw new CommandError('context deadline exceeded');
  }
}

/** Follows the logs. `startTimeoutMs` is how long to wait for a container to start. */
export function* followContainerLogs(
  call: KubectlCall,
  streams: readonly ContainerLogStream[],
  query: LogQuery,
  startTimeoutMs: number,
): Program<void> {
  const end = call.environment.now() + startTimeoutMs;
  const requestDeadline = streamDeadline(call);
  const all: FollowedLog[] = streams.map((stream) => ({ stream, seen: undefined, isOver: false }));
  for (;;) {
    for (const followed of all) if (!followed.isOver) pollLogOrRetry(call, followed, query, end);
    if (all.every(({ isOver }) => isOver)) return;
    if (requestDeadline !== undefined && call.environment.now() >= requestDeadline)
      throw new CommandError('context deadline exceeded');
    yield { for: 'instant', at: call.environment.now() + pollIntervalMs };
  }
}
