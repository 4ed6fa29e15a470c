// Parses the Pod Security labels of a namespace and evaluates a Pod against a level.

import type { Release } from '#releases/index.ts';
import { type FieldError, invalidValue } from '../../../apimachinery/fieldErrors.ts';
import { baselineChecks } from './baseline.ts';
import type { PodLike, PodSecurityCheck, PodSecurityViolation } from './checks.ts';
import { restrictedChecks } from './restricted.ts';

const levels = ['privileged', 'baseline', 'restricted'] as const;
type PodSecurityLevel = (typeof levels)[number];

export interface LevelVersion {
  level: PodSecurityLevel;
  /** `latest` or `v1.x`. */
  version: string;
}

export interface PodSecurityPolicyLevels {
  enforce: LevelVersion;
  audit: LevelVersion;
  warn: LevelVersion;
}

const prefix = 'pod-security.kubernetes.io/';
const strictness = (level: PodSecurityLevel): number => levels.indexOf(level);

export const formatLevelVersion = ({ level, version }: LevelVersion): string => `${level}:${version}`;
export const isSameLevelVersion = (a: LevelVersion, b: LevelVersion): boolean =>
  a.level === b.level && a.version === b.version;
/** Whether the new level is no stricter at the same version, so that existing Pods do not need to be checked. */
export const isRelaxed = (now: LevelVersion, before: LevelVersion): boolean =>
  now.version === before.version && strictness(now.level) <= strictness(before.level);

/**
 * Parses a namespace's policy. An invalid level is treated as restricted for enforce and as privileged for audit and
 * warn.
 */
export function parsePodSecurityLabels(labels: Record<string, string> | undefined): {
  policy: PodSecurityPolicyLevels;
  errors: FieldError[];
} {
  const errors: FieldError[] = [];
  const wrong = (label: string, value: string, detail: string): number =>
    errors.push(invalidValue(`metadata.labels[${label}]`, value, detail));
  const read = (mode: keyof PodSecurityPolicyLevels, fallback: LevelVersion): LevelVersion => {
    const levelLabel = `${prefix}${mode}`;
    const versionLabel = `${prefix}${mode}-version`;
    let { level, version } = fallback;
    const levelValue = labels?.[levelLabel];
    if (levelValue !== undefined) {
      const known = levels.find((l) => l === levelValue);
      level = known ?? (mode === 'enforce' ? 'restricted' : 'privileged');
      if (!known) wrong(levelLabel, levelValue, `must be one of ${levels.join(', ')}`);
    }

    const at = labels?.[versionLabel];
    if (at !== undefined) {
      const known = at === 'latest' || /^v1\.(0|[1-9][0-9]*)$/.test(at);
      version = known ? at : 'latest';
      if (!known) wrong(versionLabel, at, 'must be "latest" or "v1.x"');
    }

    return { level, version };
  };
  const privilegedLatest: LevelVersion = { level: 'privileged', version: 'latest' };
  const enforce = read('enforce', privilegedLatest);
  const audit = read('audit', privilegedLatest);
  // The warn level defaults to the enforce level.
  return { policy: { enforce, audit, warn: read('warn', enforce) }, errors };
}

const minorOf = (version: string): number =>
  version === 'latest' ? Number.POSITIVE_INFINITY : Number(version.slice('v1.'.length));

function checksOf(level: PodSecurityLevel, minor: number): PodSecurityCheck[] {
  const appliesToVersion = ({ since = 0 }: PodSecurityCheck): boolean => minor >= since;
  if (level === 'privileged') return [];
  if (level === 'baseline') return baselineChecks.filter(appliesToVersion);
  const strict = restrictedChecks.filter(appliesToVersion);
  const overridden = new Set(strict.flatMap(({ overrides = [] }) => overrides));
  return [...baselineChecks.filter((check) => appliesToVersion(check) && !overridden.has(check.id)), ...strict];
}

/** A policy version that is newer than the API server's release means `latest`. */
export function evaluatePodSecurity(
  { level, version }: LevelVersion,
  pod: PodLike,
  release: Release,
): PodSecurityViolation[] {
  const minor = Math.min(minorOf(version), minorOf(`v${release.name}`));
  return checksOf(level, minor).flatMap((check) => check.find(pod, minor) ?? []);
}

export const formatViolationDetails = (violations: readonly PodSecurityViolation[]): string =>
  violations.map(({ reason, detail }) => `${reason} (${detail})`).join(', ');
export const formatViolationReasons = (violations: readonly PodSecurityViolation[]): string =>
  violations.map(({ reason }) => reason).join(', ');
