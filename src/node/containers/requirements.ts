// Checks a server's runtime requirements: free ports, memory and writable paths. If one is missing, the server logs the
// reason and exits.
import { hasCapability } from '#linux/host/index.ts';
import type { Image } from './images/image.ts';
import type { ContainerProgram, ContainerProgramMount, ContainerStartContext } from './program.ts';
import { createFailingProgram } from './serving.ts';

/** Returns the innermost mount that contains the path. */
export const findMount = ({ mounts = [] }: ContainerStartContext, path: string): ContainerProgramMount | undefined =>
  mounts
    .filter((each) => path === each.path || path.startsWith(`${each.path}/`))
    .sort((a, b) => b.path.length - a.path.length)[0];

/** Returns the errno and message for a path that is not writable, or undefined if it is writable. */
export function getWriteError(start: ContainerStartContext, path: string): string | undefined {
  const { readOnly, user } = start;
  const mount = findMount(start, path);
  if (mount ? mount.readOnly : readOnly) return '30: Read-only file system';
  return mount || !user || user.uid === 0 || /^\/(tmp|var\/tmp|dev)(\/|$)/.test(path)
    ? undefined
    : '13: Permission denied';
}

/** Whether the program runs as root and has this Linux capability. */
export const hasRootCapability = ({ user, privileges }: ContainerStartContext, capability: string): boolean =>
  (user?.uid ?? 0) === 0 && (privileges === undefined || hasCapability(privileges.capabilities, capability));

/** Returns the errno and message if the program cannot listen on the port, or undefined if it can. */
export function getListenError(
  { lowestPort = 0, portsInUse: taken }: ContainerStartContext,
  port: number,
): string | undefined {
  if (port < lowestPort) return '13: Permission denied';
  return taken?.().includes(port) ? '98: Address already in use' : undefined;
}

/** The fraction of a server's memory that cannot be reclaimed. The rest is file-backed pages. */
const unreclaimableFraction = 0.75;
const mebi = 1_048_576;

/** Returns the program as it behaves when it is OOM-killed during startup. */
function withStartupOomKill(program: ContainerProgram, start: ContainerStartContext): ContainerProgram {
  const listens = Math.min(...program.ports.map(({ since }) => since));
  const at = start.at + Math.max(200, Math.round((listens - start.at) / 2));
  const { logs, stopsIn, stopCode, processes } = program;
  return {
    stopsIn,
    stopCode,
    ...(processes ? { processes } : {}),
    ports: [],
    ending: { at, code: 137 },
    outOfMemory: true,
    logs: (until) => logs(Math.min(until, at - 1)),
  };
}

/** Returns the program unchanged if its requirements are met, and a failing program otherwise. */
export function applyRuntimeRequirements(
  program: ContainerProgram,
  start: ContainerStartContext,
  { idle: [, memory] = [0, 0], cannotListen, writes = {}, becomes }: Omit<Image, 'repositories'>,
): ContainerProgram {
  if (program.ports.length === 0 || program.ending) return program;
  if (
    becomes !== undefined &&
    (start.user?.uid ?? 0) === 0 &&
    !(hasRootCapability(start, 'SETUID') && hasRootCapability(start, 'SETGID'))
  )
    return createFailingProgram(start, 1, [
      `error: failed switching to ${JSON.stringify(becomes)}: operation not permitted`,
    ]);
  for (const [path, formatError] of Object.entries(writes)) {
    const [number, reason] = getWriteError(start, path)?.split(': ') ?? [];
    const lines = reason === undefined ? undefined : formatError(reason, start.at + 60, Number(number));
    if (lines) return createFailingProgram(start, 1, lines);
  }
  for (const { port } of program.ports) {
    const [, reason] = getListenError(start, port)?.split(': ') ?? [];
    if (reason)
      return createFailingProgram(
        start,
        1,
        cannotListen?.(port, reason, start.at + 60) ?? [`listen tcp :${port}: bind: ${reason.toLowerCase()}`],
      );
  }
  return start.memoryLimit !== undefined && start.memoryLimit < memory * unreclaimableFraction * mebi
    ? withStartupOomKill(program, start)
    : program;
}
