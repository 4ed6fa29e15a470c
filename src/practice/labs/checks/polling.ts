// Polls checks that observe a cluster while time passes. A poll computes only the verdict, and findings are computed
// for the last poll alone.
import type { Instant } from '#lib/sim/index.ts';
import type { LabCluster } from '../labCluster.ts';
import { catchApiErrors, describeApiError } from './apiErrors.ts';
import { type InputLog, recordInputs } from './inputs.ts';
import type { CheckContext, CheckObservation, CheckPolling, CheckPolls, CheckSpec, Finding } from './kind.ts';

export const pollIntervalMs = 1000;

export const failedObservation = (describe: () => readonly Finding[]): CheckObservation => ({
  passes: false,
  describe,
});

/** An API failure makes the observation fail, so a check that polls also waits for the API server. */
export function observeWithApi(spec: CheckSpec, observe: () => CheckObservation): CheckObservation {
  try {
    const { passes, describe } = observe();
    return { passes, describe: () => (passes ? [] : catchApiErrors(spec, describe)) };
  } catch (error) {
    const finding = describeApiError(spec, error);
    return failedObservation(() => [finding]);
  }
}

/** Polls checks on one cluster, and gives up on the failing ones once `isSettled` returns true. */
export function pollTogether<Spec>(
  checks: ReadonlyMap<Spec, CheckPolls>,
  world: LabCluster,
  { isSettled, logs }: { isSettled?(): boolean; logs?: ReadonlyMap<Spec, InputLog> | undefined },
): Map<Spec, readonly Finding[]> {
  const found = new Map<Spec, readonly Finding[]>();
  for (let waiting = [...checks]; waiting.length > 0;) {
    const hasSettled = isSettled?.();
    const times: Instant[] = [];
    waiting = waiting.filter(([spec, polls]) => {
      const { done, value } = recordInputs(logs?.get(spec), () => polls.next());
      const isOver = done || (hasSettled && !value.passes);
      if (isOver) found.set(spec, done ? value : value.describe());
      else times.push(value.nextPollAt);
      return !isOver;
    });
    if (times.length > 0) world.advance(Math.min(...times));
  }
  return found;
}

/**
 * Polls checks with the same `copyKey` on one new copy. If the copy cannot be prepared, only the first check gets a
 * result, because the finding has that check's texts.
 */
export function pollOnCopy<Spec extends CheckSpec>(
  polling: CheckPolling<Spec>,
  specs: readonly [Spec, ...Spec[]],
  { world, files }: CheckContext,
  logs?: ReadonlyMap<Spec, InputLog>,
): Map<Spec, readonly Finding[]> {
  const copy = world.fork();
  const failure = recordInputs(logs?.get(specs[0]), () => polling.prepareCopy(specs[0], copy, files));
  if (failure) return new Map([[specs[0], [failure]]]);
  return pollTogether(new Map(specs.map((spec) => [spec, polling.poll(spec, copy, world)])), copy, { logs });
}

/** The `run` of a check that polls. */
export const runAlone =
  <Spec extends CheckSpec>(polling: CheckPolling<Spec>) =>
  (spec: Spec, context: CheckContext): readonly Finding[] =>
    [...pollOnCopy(polling, [spec], context).values()].flat();
