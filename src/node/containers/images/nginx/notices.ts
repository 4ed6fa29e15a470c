// The notices that the nginx master process logs on startup, reload and shutdown.
import type { ContainerStartContext, ProgramLogLine } from '../../program.ts';
import { formatGoLogTime } from '../timestamps.ts';

interface Notice {
  /** Milliseconds since the start. */
  after: number;
  text: string;
  stream: 'stderr';
}

/** Returns the notices for startup and for the most recent reload. */
export function buildStartupNotices(
  { at, past, kernel }: ContainerStartContext,
  version: string,
  workers: readonly number[],
): Notice[] {
  const reloadedAt = past?.readAt;
  const working = ['start worker processes', ...workers.map((pid) => `start worker process ${pid}`)];
  const startupLines = [
    'using the "epoll" event method',
    `nginx/${version}`,
    'built by gcc 14.2.0 (Debian 14.2.0-19) ',
    `OS: Linux ${kernel?.release ?? ''}`,
    'getrlimit(RLIMIT_NOFILE): 1048576:1048576',
    ...working,
  ];
  const reloadLines =
    reloadedAt === undefined
      ? []
      : [
          'signal 1 (SIGHUP) received from 45, reconfiguring',
          'reconfiguring',
          'using the "epoll" event method',
          ...working,
        ];
  const toNotices = (texts: readonly string[], from: number): Notice[] =>
    texts.map((text, i) => ({
      after: from + i,
      text: `${formatGoLogTime(at + from + i)} [notice] 1#1: ${text}`,
      stream: 'stderr',
    }));
  return [...toNotices(startupLines, 40), ...toNotices(reloadLines, (reloadedAt ?? at) - at + 1)];
}

/** Returns the notices for a graceful shutdown. The image's stop signal is SIGQUIT, so in-flight requests complete. */
export function buildShutdownNotices(workers: readonly number[], at: number): ProgramLogLine[] {
  const lines: readonly (readonly [pid: number, text: string])[] = [
    [1, 'signal 3 (SIGQUIT) received, shutting down'],
    ...workers.flatMap((pid) => ['gracefully shutting down', 'exiting', 'exit'].map((text) => [pid, text] as const)),
    ...workers.flatMap((pid) =>
      [`signal 17 (SIGCHLD) received from ${pid}`, `worker process ${pid} exited with code 0`].map(
        (text) => [1, text] as const,
      ),
    ),
    [1, 'exit'],
  ];
  return lines.map(([pid, text]) => ({
    at,
    text: `${formatGoLogTime(at)} [notice] ${pid}#${pid}: ${text}`,
    stream: 'stderr',
  }));
}
