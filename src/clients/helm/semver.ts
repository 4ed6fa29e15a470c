// Semantic versions and constraints as Helm parses them. Parts may be omitted, and a constraint reports why a version
// does not match. Mirrors Masterminds/semver.

import { tryOr } from '#lib/errors.ts';
import { comparePrerelease, compareVersions } from '#lib/formats/versionOrder.ts';
import { goQuote } from '#lib/go/goFormat.ts';

export interface SemanticVersion {
  major: number;
  minor: number;
  patch: number;
  /** The prerelease identifiers after `-`. */
  pre: string;
  /** The build metadata after `+`. It does not affect precedence. */
  metadata: string;
  original: string;
}

const identifiersPattern = '[0-9A-Za-z-]+(?:\\.[0-9A-Za-z-]+)*';
const suffixPattern = `(?:-(${identifiersPattern}))?(?:\\+(${identifiersPattern}))?`;
const looseVersionPattern = new RegExp(`^v?(\\d+)(?:\\.(\\d+))?(?:\\.(\\d+))?${suffixPattern}$`);

const startsWithZero = (word: string): boolean => /^0\d+$/.test(word);

/** Parses a version of one to three numbers with an optional `v` prefix. Throws if it is invalid. */
export function parseVersion(text: string): SemanticVersion {
  const match = looseVersionPattern.exec(text);
  if (!match) throw new Error('invalid semantic version');
  const [, major, minor = '0', patch = '0', pre = '', metadata = ''] = match;
  if (pre.split('.').some(startsWithZero)) throw new Error('version segment starts with 0');
  return { major: Number(major), minor: Number(minor), patch: Number(patch), pre, metadata, original: text };
}

/** Whether the string is strict SemVer: all three numbers, no `v` prefix and no leading zeros. */
export const isStrictVersion = (text: string): boolean => {
  const match = looseVersionPattern.exec(text);
  const numbers = match?.slice(1, 4) ?? [];
  return (
    match !== null &&
    !text.startsWith('v') &&
    numbers.every((number) => number !== undefined && !startsWithZero(number)) &&
    !(match[4] ?? '').split('.').some(startsWithZero)
  );
};

export const formatSemanticVersion = ({ major, minor, patch, pre, metadata }: SemanticVersion): string =>
  `${major}.${minor}.${patch}${pre && `-${pre}`}${metadata && `+${metadata}`}`;

interface Constraint {
  operator: string;
  /** The version as written, quoted for error messages. */
  text: string;
  version: SemanticVersion;
  /** The first component that is a wildcard or omitted: `minor` for `1.x`. */
  open?: 'major' | 'minor' | 'patch' | undefined;
}

const number = '[0-9|xX*]+';
const constraintVersionPattern = `v?(${number})(\\.${number})?(\\.${number})?${suffixPattern}`;
const operators = '=||!=|>|<|>=|=>|<=|=<|~|~>|\\^';
const hyphenRangePattern = new RegExp(
  `\\s*(${constraintVersionPattern})\\s+-\\s+(${constraintVersionPattern})\\s*`,
  'g',
);
const constraintListPattern = new RegExp(
  `^(?:\\s*(?:${operators})\\s*(?:${constraintVersionPattern})\\s*)(?:(?:\\s+|,\\s*)(?:${operators})\\s*(?:${constraintVersionPattern})\\s*)*$`,
);
// Regular expression alternation takes the first match, in JavaScript as in Go, so longer operators are listed first.
const constraintPattern = new RegExp(`(!=|>=|=>|<=|=<|~>|=|>|<|~|\\^|)\\s*(${constraintVersionPattern})`, 'g');

const isWildcard = (part: string | undefined): boolean => part === undefined || /^\.?[xX*]$/.test(part);

function parseConstraint([, operator = '', text = '', major = '', minor, patch, pre]: RegExpMatchArray): Constraint {
  const open = (['major', 'minor', 'patch'] as const)[[major, minor, patch].findIndex((part) => isWildcard(part))];
  const lowest = { major: '0.0.0', minor: `${major}.0.0`, patch: `${major}${minor}.0` };
  const numbers = open ? lowest[open] : `${major}${minor}${patch}`;
  try {
    return { operator, text: goQuote(text), version: parseVersion(pre ? `${numbers}-${pre}` : numbers), open };
  } catch {
    throw new Error('constraint parser error');
  }
}

const sameMajor = (a: SemanticVersion, b: SemanticVersion): boolean => a.major === b.major;

function checkCaret(version: SemanticVersion, { version: least, text, open }: Constraint): string | undefined {
  if (compareVersions(version, least) < 0) return `is less than ${text}`;
  if (!sameMajor(version, least)) return `does not have same major version as ${text}`;
  if (least.major > 0 || open === 'minor') return undefined;
  if (version.minor !== least.minor) {
    const reason =
      least.minor > 0 || open === 'patch'
        ? '. Expected minor versions to match when constraint major version is 0'
        : '';
    return `does not have same minor version as ${text}${reason}`;
  }
  if (least.minor > 0 || open === 'patch' || version.patch === least.patch) return undefined;
  return `does not equal ${text}. Expect version and constraint to equal when major and minor versions are 0`;
}

function checkTilde(version: SemanticVersion, { version: least, text, open }: Constraint): string | undefined {
  if (compareVersions(version, least) < 0) return `is less than ${text}`;
  const takesAll = least.major === 0 && least.minor === 0 && least.patch === 0 && open !== 'minor' && open !== 'patch';
  if (takesAll) return undefined;
  if (!sameMajor(version, least)) return `does not have same major version as ${text}`;
  return version.minor === least.minor || open === 'minor'
    ? undefined
    : `does not have same major and minor version as ${text}`;
}

/** Whether the version equals that of the constraint, taking wildcards into account. */
const isEqualWithWildcards = (version: SemanticVersion, { version: limit, open }: Constraint): boolean =>
  sameMajor(version, limit) &&
  (open === 'minor' ||
    (version.minor === limit.minor &&
      (open === 'patch' ? comparePrerelease(version.pre, limit.pre) === 0 : compareVersions(version, limit) === 0)));

function isAbove(version: SemanticVersion, { version: limit, open }: Constraint): boolean {
  if (!sameMajor(version, limit)) return version.major > limit.major;
  if (open === 'minor') return false;
  return open === 'patch' ? version.minor > limit.minor : compareVersions(version, limit) > 0;
}

function isAtMost(version: SemanticVersion, { version: limit, open }: Constraint): boolean {
  if (!open) return compareVersions(version, limit) <= 0;
  return (
    version.major < limit.major || (sameMajor(version, limit) && (version.minor <= limit.minor || open === 'minor'))
  );
}

/** Returns the reason why the version violates the constraint, or undefined if it satisfies it. */
function checkConstraint(version: SemanticVersion, limit: Constraint): string | undefined {
  const { text, open, version: other } = limit;
  const unless = (holds: boolean, reason: string): string | undefined => (holds ? undefined : `${reason} ${text}`);
  switch (limit.operator) {
    case '!=':
      return unless(!isEqualWithWildcards(version, limit), 'is equal to');
    case '>':
      return unless(isAbove(version, limit), 'is less than or equal to');
    case '<':
      return unless(compareVersions(version, other) < 0, 'is greater than or equal to');
    case '>=':
    case '=>':
      return unless(compareVersions(version, other) >= 0, 'is less than');
    case '<=':
    case '=<':
      return unless(isAtMost(version, limit), 'is greater than');
    case '^':
      return checkCaret(version, limit);
    case '~':
    case '~>':
      return checkTilde(version, limit);
    default:
      return open ? checkTilde(version, limit) : unless(compareVersions(version, other) === 0, 'is not equal to');
  }
}

/** A version range, such as `>=1.2 <2`, `^1.2` or `1.x || 3.0.0 - 3.2`. */
export class SemverRange {
  private readonly alternatives: readonly (readonly Constraint[])[];

  /** Throws if the text is not a valid range. */
  constructor(text: string) {
    const spelled = text.replace(hyphenRangePattern, (_, from, _1, _2, _3, _4, _5, to) => `>= ${from}, <= ${to} `);
    this.alternatives = spelled.split('||').map((alternative) => {
      if (!constraintListPattern.test(alternative)) throw new Error(`improper constraint: ${goQuote(alternative)}`);
      return [...alternative.matchAll(constraintPattern)].map(parseConstraint);
    });
  }

  /** Returns the first reason why the version is outside the range, or undefined if it is within it. */
  faultOf(version: SemanticVersion): string | undefined {
    let first: string | undefined;
    for (const alternative of this.alternatives) {
      const takesPre = alternative.some((limit) => limit.version.pre !== '');
      const fault =
        version.pre !== '' && !takesPre
          ? 'is a prerelease version and the constraint is only looking for release versions'
          : alternative.map((limit) => checkConstraint(version, limit)).find((each) => each !== undefined);
      if (fault === undefined) return undefined;
      first ??= `${goQuote(formatSemanticVersion(version))} ${fault}`;
    }
    return first;
  }

  has(version: SemanticVersion): boolean {
    return this.faultOf(version) === undefined;
  }
}

/** Whether a version satisfies a range. Returns false if either cannot be parsed. */
export function satisfiesRange(range: string, version: string): boolean {
  return tryOr(() => new SemverRange(range).has(parseVersion(version)), false);
}
