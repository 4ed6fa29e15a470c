// A host's memory statistics, in KiB.
import type { HostState } from './state.ts';

export const parseKibibytes = (text: string): number =>
  Number.parseInt(text, 10) * (text.endsWith('Mi') ? 1024 : text.endsWith('Gi') ? 1024 ** 2 : 1);

/** The usable size of a swap area in KiB, which excludes its header page. An area of unknown size has 2 GiB. */
export const swapAreaKiB = ({ files }: Pick<HostState, 'files'>, area: string): number =>
  Math.floor((files[area]?.size ?? 2 ** 31) / 4096) * 4 - 4;

export interface HostMemoryStats {
  total: number;
  used: number;
  free: number;
  shared: number;
  /** Includes `buffers`. */
  cached: number;
  buffers: number;
  available: number;
  swap: number;
}

/** The bytes that a host uses without its containers. */
export const systemMemoryBytes = 420 * 1024 ** 2;

/** `usedBytes` includes the containers. If they cannot be measured, the host has a typical load. */
export function getMemoryStats(
  host: Pick<HostState, 'facts' | 'kernel' | 'files'>,
  usedBytes?: number,
): HostMemoryStats {
  const { facts, kernel } = host;
  const total = parseKibibytes(facts.memory);
  const used = usedBytes === undefined ? Math.round(total * 0.19) : Math.min(total, Math.ceil(usedBytes / 1024));
  // The kernel gives up its cache when programs need the memory.
  const cached = Math.round(Math.min(total * 0.36, (total - used) * 0.8));
  return {
    total,
    used,
    free: total - used - cached,
    shared: Math.round(total * 0.001),
    cached,
    buffers: Math.round(cached * 0.1),
    available: total - used,
    swap: (kernel?.swaps ?? []).reduce((sum, area) => sum + swapAreaKiB(host, area), 0),
  };
}
