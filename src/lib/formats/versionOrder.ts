// The precedence of semantic versions.
import { byCodePoint } from '../go/goFormat.ts';

interface OrderedVersion {
  major: number;
  minor: number;
  patch: number;
  /** The prerelease identifiers after `-`. Empty for a release. */
  pre: string;
}

/**
 * Compares prerelease strings. Numeric identifiers sort before alphanumeric ones, and a shorter list sorts before a
 * longer one.
 */
export function comparePrerelease(left: string, right: string): number {
  if (left === right) return 0;
  if (left === '' || right === '') return left === '' ? 1 : -1;
  const a = left.split('.');
  const b = right.split('.');
  for (let i = 0; i < Math.max(a.length, b.length); i++) {
    const x = a[i];
    const y = b[i];
    if (x === undefined || y === undefined) return x === undefined ? -1 : 1;
    const isNumber = /^\d+$/.test(x);
    const isOther = /^\d+$/.test(y);
    if (isNumber !== isOther) return isNumber ? -1 : 1;
    const difference = isNumber ? Number(x) - Number(y) : byCodePoint(x, y);
    if (difference !== 0) return Math.sign(difference);
  }
  return 0;
}

/** Returns -1 if `a` is older than `b`. A prerelease is older than its release. */
export const compareVersions = (a: OrderedVersion, b: OrderedVersion): number =>
  Math.sign(a.major - b.major || a.minor - b.minor || a.patch - b.patch) || comparePrerelease(a.pre, b.pre);
