// Checks the flags and feature gates of the kubelet and the control plane components against a release.
import { getOwn } from '#lib/json.ts';
import type { Release } from './release.ts';
import recordedGates from './v1.36/featureGates.json' with { type: 'json' };

/** `isRecorded` is whether the program has the flag in the recorded release. */
export function acceptsFlag({ flags }: Release, program: string, name: string, isRecorded: boolean): boolean {
  return isRecorded ? !flags.removed[program]?.includes(name) : (flags.added[program]?.includes(name) ?? false);
}

/** Returns the flags of a program in a release, given those of the recorded release. */
export const listFlags = (release: Release, program: string, recorded: readonly string[]): string[] => [
  ...recorded.filter((name) => acceptsFlag(release, program, name, true)),
  ...(release.flags.added[program] ?? []),
];

/** The value of --feature-gates, or the featureGates of a configuration file. */
type FeatureGateSetting = string | Readonly<Record<string, unknown>> | null | undefined;

type FeatureGate = [name: string, value: boolean];

/** The prefix `kube:` names the component that a gate belongs to. */
export const parseFeatureGates = (gates: FeatureGateSetting): FeatureGate[] =>
  (typeof gates === 'string'
    ? gates.split(',').flatMap((pair) => (pair ? [pair.replace(/^kube:/, '').split('=')] : []))
    : Object.entries(gates ?? {})
  ).map(([name = '', text]) => [name.trim(), /^(1|t|true)$/i.test(String(text).trim())]);

/** Returns undefined if the release does not have the gate. */
function getGateDefault({ featureGates: { removed, locked, defaults } }: Release, name: string): boolean | undefined {
  if (removed.includes(name)) return undefined;
  return getOwn(locked, name) ?? getOwn(defaults, name) ?? getOwn<boolean>(recordedGates.defaults, name);
}

/** Returns the error for the first gate that the release does not have, or has locked to another value. */
export function findFeatureGateError(release: Release, gates: FeatureGateSetting): string | undefined {
  for (const [name, value] of parseFeatureGates(gates)) {
    const defaultValue = getGateDefault(release, name);
    if (defaultValue === undefined) return `unrecognized feature gate: ${name}`;
    const isLocked = Object.hasOwn(release.featureGates.locked, name) || recordedGates.locked.includes(name);
    if (isLocked && value !== defaultValue)
      return `cannot set feature gate ${name} to ${value}, feature is locked to ${defaultValue}`;
  }
  return undefined;
}

export const listChangedFeatureGates = (release: Release, ...settings: FeatureGateSetting[]): FeatureGate[] =>
  settings.flatMap(parseFeatureGates).filter(([name, value]) => value !== getGateDefault(release, name));

/** A later setting takes precedence. */
export const isFeatureGateOn = (release: Release, name: string, ...settings: FeatureGateSetting[]): boolean =>
  settings.flatMap(parseFeatureGates).findLast(([gate]) => gate === name)?.[1] ?? getGateDefault(release, name) ?? true;
