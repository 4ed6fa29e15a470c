// Simulates csi-driver-host-path as its sidecar containers see it: its name, its node, and whether it has capacity for
// a volume.
import { parseQuantity } from '../../../apimachinery/quantity.ts';
import type { PersistentVolume } from '../../../apis/types.ts';
import type { ComponentContext, ComponentInstance } from '../../../client/index.ts';

export interface CsiHostPathDriver {
  name: string;
  node: string;
  /** Capacity in bytes for each kind of storage. Empty if capacity tracking is disabled. */
  capacity: ReadonlyMap<string, number>;
}

export const topologyKey = 'topology.hostpath.csi/node';

/** Parses flags such as `--capacity=fast=100Gi`, one for each kind of storage. */
const parseCapacityFlags = (argv: readonly string[]): Map<string, number> =>
  new Map(
    argv.flatMap((word) => {
      const [, kind, size] = /^--?capacity=([^=]+)=(.+)$/.exec(word) ?? [];
      return kind && size ? [[kind, parseQuantity(size).value()] as const] : [];
    }),
  );

export function findDriverInPod(
  { pod }: ComponentInstance,
  { instances }: ComponentContext,
): CsiHostPathDriver | undefined {
  const [driver] = instances?.('csi-hostpath', pod.metadata) ?? [];
  return (
    driver && {
      name: driver.flags.text('drivername') ?? 'hostpath.csi.k8s.io',
      node: driver.flags.text('nodeid') ?? pod.spec.nodeName!,
      capacity: parseCapacityFlags(driver.argv),
    }
  );
}

const formatBinarySize = (bytes: number): string => {
  const unit = ['Ti', 'Gi', 'Mi', 'Ki'].findIndex((_, i) => bytes >= 1024 ** (4 - i) && bytes % 1024 ** (4 - i) === 0);
  return unit === -1 ? String(bytes) : `${bytes / 1024 ** (4 - unit)}${['Ti', 'Gi', 'Mi', 'Ki'][unit]}`;
};

const sizeOf = ({ spec }: PersistentVolume): number => parseQuantity(spec.capacity!.storage!).value();

/**
 * Returns the driver's gRPC error if it cannot create a volume of this size and kind. `provisioned` lists the volumes
 * that it has already created.
 */
export function checkDriverCapacity(
  { capacity }: CsiHostPathDriver,
  size: number,
  kind: string | undefined,
  provisioned: readonly PersistentVolume[],
): string | undefined {
  const refuse = (code: string, reason: string): string => `rpc error: code = ${code} desc = ${reason}`;
  if (capacity.size === 0)
    return kind
      ? refuse('InvalidArgument', `capacity tracking disabled, specifying kind ${JSON.stringify(kind)} is invalid`)
      : undefined;
  const usedOf = (each: string): number =>
    provisioned
      .filter(({ spec }) => (spec.csi?.volumeAttributes?.kind ?? '') === each)
      .reduce((sum, volume) => sum + sizeOf(volume), 0);
  if (!kind) {
    const hasCapacity = [...capacity].some(([each, all]) => usedOf(each) + size <= all);
    return hasCapacity
      ? undefined
      : refuse('ResourceExhausted', `requested capacity ${size} of arbitrary storage exceeds all remaining capacity`);
  }
  const used = usedOf(kind);
  const all = capacity.get(kind) ?? 0;
  return used + size <= all
    ? undefined
    : refuse(
        'ResourceExhausted',
        `requested capacity ${size} exceeds remaining capacity for ${JSON.stringify(kind)}, ${formatBinarySize(used)} out of ${formatBinarySize(all)} already used`,
      );
}
