// A host's memory statistics, in KiB.
import type { HostState } from './state.ts';

export const parseKibibytes = (text: string): number =>
  Number.parseInt(text, 10) * (text.endsWith('Mi') ? 1024 : text.endsWith('Gi') ? 1024 ** 2 : 1);

/** The usable size of a swap area in KiB, which excludes its header page. An area of unknown size has 2 GiB. */
export const swapAreaKiB = ({ files }: Pick<HostState, 'files'>, area: string): number =>
  Math.floor((files[area]?.size ?? 2 ** 31) / 4096) * 4 - 4;

export interface HostMemoryStats {
  total: number;
  taken: number;
  free: number;
  shared: number;
  /** Includes `buffers`. */
  cached: number;
  buffers: number;
  available: number;
  swap: number;
}

export function getMemoryStats(host: Pick<HostState, 'facts' | 'kernel' | 'files'>): HostMemoryStats {
  const { facts, kernel } = host;
  const total = parseKibibytes(facts.memory);
  const taken = Math.round(total * 0.19);
  const cached = Math.round(total * 0.36);
  return {
    total,
    taken,
    free: total - taken - cached,
    shared: Math.round(total * 0.001),
    cached,
    buffers: Math.round(cached * 0.1),
    available: total - taken,
    swap: (kernel?.swaps ?? []).reduce((sum, area) => sum + swapAreaKiB(host, area), 0),
  };
}
