// Go regular expressions (RE2): Go's character classes and flags, no lookahead, and linear-time matching for any
// pattern.

import { RE2JS } from 're2js';
import { getOwn } from '../json.ts';

export interface GoRegexp {
  /** Whether the pattern matches anywhere in the string. */
  test(text: string): boolean;
  /** Returns up to `most` successive matches, or all of them if `most` is negative. */
  findAll(text: string, most?: number): string[];
  /** Like `findAll`, but each match is a list of the whole text and its groups. An unmatched group starts at -1. */
  findAllGroups(text: string, most: number): { text: string; start: number; name: string }[][];
  /** Returns the first match and its groups, keyed by index and by name, or undefined if there is no match. */
  groups(text: string): Readonly<Record<string, string>> | undefined;
  /** Replaces all matches. In `by`, `$1` and `${name}` refer to groups. */
  replaceAll(text: string, by: string): string;
  /** Splits at the matches into at most `most` parts, without a limit if `most` is negative. */
  split(text: string, most: number): string[];
  /** The number of capture groups. */
  readonly count: number;
}

interface Match {
  start: number;
  end: number;
  groups: readonly string[];
  /** Valid until the next match is requested. */
  startOf(group: number): number;
}

const cache = new Map<string, GoRegexp>();
const maxCacheSize = 1000;

/** Yields successive matches, skipping an empty match that directly follows another match. */
function* matchesIn(compiled: RE2JS, text: string): Generator<Match> {
  const matcher = compiled.matcher(text);
  let last = -1;
  while (matcher.find()) {
    const start = matcher.start();
    const end = matcher.end();
    if (start === end && start === last) continue;
    last = end;
    const groups = Array.from({ length: compiled.groupCount() + 1 }, (_, i) => matcher.group(i) ?? '');
    yield { start, end, groups, startOf: (group) => matcher.start(group) };
  }
}

function compile(pattern: string): GoRegexp {
  const compiled = RE2JS.compile(pattern);
  const numberOf = (name: string): number =>
    /^\d+$/.test(name) ? Number(name) : (getOwn(compiled.namedGroups(), name) ?? -1);
  return {
    test: (text) => compiled.matcher(text).find(),
    findAll(text, most = -1) {
      const found: string[] = [];
      if (most === 0) return found;
      for (const { groups } of matchesIn(compiled, text)) {
        found.push(groups[0] as string);
        if (found.length === most) break;
      }
      return found;
    },
    findAllGroups(text, most) {
      const names = new Map(Object.entries(compiled.namedGroups()).map(([name, number]) => [number, name]));
      const found = [];
      for (const { groups, startOf } of matchesIn(compiled, text)) {
        if (found.length === most) break;
        found.push(groups.map((group, i) => ({ text: group, start: startOf(i), name: names.get(i) ?? '' })));
      }
      return found;
    },
    replaceAll(text, by) {
      let out = '';
      let at = 0;
      for (const { start, end, groups } of matchesIn(compiled, text)) {
        out +=
          text.slice(at, start) +
          by.replace(
            /\$(?:(\$)|(\w+)|\{(\w+)\})/g,
            (_, sign, short, name) => sign ?? groups[numberOf(short ?? name)] ?? '',
          );
        at = end;
      }
      return out + text.slice(at);
    },
    split(text, most) {
      if (most === 0) return [];
      const parts: string[] = [];
      let at = 0;
      let last = -1;
      for (const { start, end } of matchesIn(compiled, text)) {
        if (parts.length === most - 1) break;
        last = start;
        // An empty match at the start or end does not split.
        if (end > 0) parts.push(text.slice(at, start));
        at = end;
      }
      return last === text.length && text !== '' ? parts : [...parts, text.slice(at)];
    },
    groups(text) {
      const matcher = compiled.matcher(text);
      if (!matcher.find()) return undefined;
      const numbered = Array.from({ length: compiled.groupCount() + 1 }, (_, i) => [String(i), matcher.group(i) ?? '']);
      const named = Object.entries(compiled.namedGroups()).map(([name, i]) => [name, matcher.group(i) ?? '']);
      return Object.fromEntries([...numbered, ...named]);
    },
    count: compiled.groupCount(),
  };
}

/**
 * Compiles a pattern. Throws with Go's message if it is invalid, such as `error parsing regexp: missing closing ]:
 * ...`.
 */
export function goRegexp(pattern: string): GoRegexp {
  let found = cache.get(pattern);
  if (!found) {
    if (cache.size >= maxCacheSize) cache.clear();
    found = compile(pattern);
    cache.set(pattern, found);
  }
  return found;
}
