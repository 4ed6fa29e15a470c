// Checks the flags and feature gates of the kubelet and the control plane components against a release.
import { getOwn } from '#lib/json.ts';
import type { Release } from './release.ts';

/** `isRecorded` is whether the program has the flag in the recorded release. */
export function acceptsFlag({ flags }: Release, program: string, name: string, isRecorded: boolean): boolean {
  return isRecorded ? !flags.removed[program]?.includes(name) : (flags.added[program]?.includes(name) ?? false);
}

/**
 * Returns the error for the first gate that the release has removed or locked. Other names are not checked. `gates` is
 * the value of --feature-gates, or the featureGates of a configuration file.
 */
export function findFeatureGateError(
  { featureGates: { removed, locked } }: Release,
  gates: string | Readonly<Record<string, unknown>> | null | undefined,
): string | undefined {
  const pairs =
    typeof gates === 'string' ? gates.split(',').map((pair) => pair.split('=')) : Object.entries(gates ?? {});
  for (const [key = '', text] of pairs) {
    const name = key.trim();
    if (removed.includes(name)) return `unrecognized feature gate: ${name}`;
    const value = /^(1|t|true)$/i.test(String(text).trim());
    if (getOwn(locked, name) === !value)
      return `cannot set feature gate ${name} to ${value}, feature is locked to ${!value}`;
  }
  return undefined;
}
