// Runs one of an image's native programs as a shell command, which prints on the program's schedule and then exits or
// keeps running.

import { describeCrash } from '#lib/crash.ts';
import type { ShellCommand } from '#linux/shell/index.ts';
import type { ProgramFactory } from '../images/image.ts';
import { dnsPathPrefix, resolveFqdn } from '../nameResolution.ts';
import type { ContainerProgram, ContainerStartContext } from '../program.ts';
import { ReplayLog } from '../replayLog.ts';
import { createFailingProgram } from '../serving.ts';
import { readFileAt, storedTextOf } from './files.ts';
import { blockForever, worldOf } from './tools/common.ts';

/** Whether another writer may change a file, because it is mounted or has already been written. */
const mayChange = (start: ContainerStartContext, path: string): boolean =>
  (start.mounts ?? []).some((mount) => path === mount.path || path.startsWith(`${mount.path}/`)) ||
  (start.changes?.() ?? []).some((change) => change.path === path);

/** If files that the server read have since been written, returns the time and their current contents. */
function findUpdatedFiles(start: ContainerStartContext): ContainerStartContext['renewed'] {
  const { read = {}, renewedAt, readAt = start.at } = start.past ?? {};
  const at =
    renewedAt ?? start.changes?.().findLast((change) => change.at > readAt && Object.hasOwn(read, change.path))?.at;
  return at === undefined ? undefined : { at, file: (path) => readFileAt(start, path, Number.POSITIVE_INFINITY) };
}

/** A server that throws at startup exits, like any other program. */
function runOrCrash(run: ProgramFactory, start: ContainerStartContext): ContainerProgram {
  try {
    return run(start);
  } catch (error) {
    const { message, status } = describeCrash(start.argv[0] ?? '', error);
    return createFailingProgram(start, status, [message]);
  }
}

/** Starts one of the image's native programs. `readFile` performs its initial file reads. */
export function startNativeProgram(
  start: ContainerStartContext,
  run: ProgramFactory,
  replayLog: ReplayLog,
  readFile = (path: string): string | undefined => readFileAt(start, path, start.at),
): ContainerProgram {
  const { readAt } = start.past ?? {};
  // Addresses resolved at startup are snapshotted like file contents.
  const address = (path: string): string | undefined =>
    resolveFqdn(start, path.slice(dnsPathPrefix.length), readAt ?? start.at).address;
  const file = (path: string): string | undefined =>
    path.startsWith(dnsPathPrefix)
      ? address(path)
      : readAt === undefined
        ? readFile(path)
        : readFileAt(start, path, readAt);
  const renewed = findUpdatedFiles(start);
  // Finding the ports in use requires simulating the other programs, so do it only once.
  let others: readonly number[] | undefined;
  const taken = (): readonly number[] => (others ??= start.portsInUse?.() ?? []);
  return replayLog.begin(
    file,
    (path) => path.startsWith(dnsPathPrefix) || mayChange(start, path),
    (read) => runOrCrash(run, { ...start, file: read, portsInUse: taken, ...(renewed ? { renewed } : {}) }),
  );
}

/** A server's file writes within this many ms of its start are applied immediately. */
const startupWindowMs = 1000;

export const nativeCommand = (run: ProgramFactory): ShellCommand =>
  function* (call) {
    const world = worldOf(call);
    const taken = (): number[] => [
      ...(world.mainProcess?.program?.ports ?? []).map(({ port }) => port),
      ...(world.start.portsInUse?.() ?? []),
    ];
    const start: ContainerStartContext = {
      ...world.start,
      argv: [call.name, ...call.args],
      env: call.env,
      at: world.clock,
      portsInUse: taken,
    };
    const readFile = (path: string): string | undefined =>
      path.length > 1 && path.endsWith('/')
        ? world.files.names(path.slice(0, -1) || '/')?.join('\n')
        : storedTextOf(world.files.peek(path));
    const program = startNativeProgram(
      start,
      run,
      (world.mainProcess ? undefined : world.replayLog) ?? new ReplayLog(undefined),
      readFile,
    );
    if (!program.ending) world.child = program;
    for (const change of program.changes?.(world.clock + startupWindowMs) ?? []) world.files.recordChange(change);
    for (const { at, text, stream } of program.logs(Number.POSITIVE_INFINITY)) {
      if (at > world.clock) yield { for: 'instant', at };
      (stream === 'stdout' ? call.out : call.err).push(`${text}\n`);
    }

    for (const { pid, signal } of program.signals ?? []) world.signal(pid + world.before, signal);
    if (program.isDaemon) return 0;
    if (!program.ending) return yield* blockForever();

    yield { for: 'instant', at: program.ending.at };
    return program.ending.code;
  };
