// Reports a process that `exec` or `attach` leaves running. Only a container's own command is saved with the cluster, so
// such a process loads no CPU, serves no port and sends no requests once its request has been answered.
import type { Instant } from '#lib/sim/index.ts';
import { formatLimitNotice } from '#lib/unsimulated/notice.ts';
import type { ContainerExecResult } from './conversation.ts';
import type { FileChange } from './program.ts';
import type { ContainerWorld } from './shell/world.ts';

/** A load that lasts this long would show in the metrics. */
const measurableMs = 15_000;
/** In nanocores. */
const spinningCpu = 500_000_000;
/** The writes of a lasting process are kept for this long. */
const keptWritesMs = 1_000;
/** Each future version of a file is stored whole, so a loop that appends needs space by the square of its length. */
const maxFutureCharacters = 8_000_000;

const notice = formatLimitNotice(
  'the lasting effect of a process that is started in a running container',
  'Make it the command of a Pod, as in "kubectl run NAME --image=IMAGE -- COMMAND".',
);

function isLasting(world: ContainerWorld): boolean {
  const holdsResources = world.cores > 0 || world.memory > 0;
  const laterWrites = world.files.written.filter(({ at }) => at > world.start.at + keptWritesMs);
  if (world.child || world.hasBackgroundTask) return true;
  if (laterWrites.reduce((sum, { text = '' }) => sum + text.length, 0) > maxFutureCharacters) return true;
  if (!world.isHalted) return holdsResources && world.age >= measurableMs;

  const hasEffects = world.requests.size > 0 || laterWrites.length > 0;
  const isSpinning = world.age >= measurableMs && world.usage().cpu >= spinningCpu;
  return holdsResources || isSpinning || world.ports.length > 0 || (world.isInEndlessLoop && hasEffects);
}

/** The notice is dated at the command's start, so that a client that polls receives it only once. */
export function reportLastingProcess(
  result: ContainerExecResult,
  worlds: readonly ContainerWorld[],
  startedAt: Instant,
): ContainerExecResult {
  if (!worlds.some(isLasting)) return result;
  const isKept = ({ at }: FileChange): boolean => at <= startedAt + keptWritesMs;
  return {
    ...result,
    chunks: [{ at: startedAt, text: notice, stream: 'stderr', isNotice: true }, ...result.chunks],
    changes: result.changes.filter(isKept),
  };
}
