// Computes a running program's CPU and memory usage from its image, the current time and its limits.
import { type Instant, seededInt } from '#lib/sim/index.ts';
import type { ContainerProgram, ContainerStartContext } from './program.ts';
import { imageOfStart } from './registry.ts';

export interface ProgramUsage {
  /** CPU usage in nanocores. */
  cpu: number;
  /** Working set in bytes. */
  memory: number;
}

const milli = 1_000_000;
const mebi = 1_048_576;

/** Sampling interval in milliseconds. Metrics vary slightly from one sample to the next. */
const sampleIntervalMs = 15_000;
const jitterFactor = (percent: number, at: Instant, ...key: readonly (string | number)[]): number =>
  1 + (seededInt(2 * percent + 1, 'usage', Math.floor(at / sampleIntervalMs), ...key) - percent) / 100;

/** `requests` is in requests received per second; `cpuLimit` is in cores. */
export function computeProgramUsage(
  start: ContainerStartContext,
  program: ContainerProgram | undefined,
  at: Instant,
  { requests = 0, cpuLimit }: { requests?: number; cpuLimit?: number } = {},
): ProgramUsage {
  const image = imageOfStart(start);
  const [cpu, memory] = program?.serves ? (image.idle ?? [1, 9]) : [0.05, 0.5];
  const stated = program?.usage?.(at);
  const wanted = (stated?.cpu ?? cpu * milli) + requests * (image.perRequest ?? 0.3) * milli;
  const used = Math.round(wanted * jitterFactor(9, at, 'cpu', ...start.key));
  const held = Math.round((stated?.memory ?? memory * mebi) * jitterFactor(2, at, 'memory', ...start.key));
  return {
    cpu:
      cpuLimit === undefined
        ? used
        : Math.min(used, Math.round(cpuLimit * 1e9 * jitterFactor(1, at, 'limit', ...start.key))),
    memory: start.memoryLimit === undefined ? held : Math.min(held, start.memoryLimit),
  };
}
