// Glob matching: Go's path/filepath patterns, and the gobwas/glob patterns of Helm's .Files.Glob.

import { escapeRegExp } from '../strings.ts';
import { goRegexp } from './goRegexp.ts';

/**
 * Parses the character class that starts at `at` into regular expression source and its end index. Returns undefined if
 * it is unterminated.
 */
function parseCharacterClass(
  pattern: string,
  at: number,
  negation: string,
): { source: string; end: number } | undefined {
  const end = pattern.indexOf(']', at + 2);
  if (end < 0) return undefined;
  const inside = pattern.slice(at + 1, end);
  const isNegative = inside.startsWith(negation);
  const members = (isNegative ? inside.slice(1) : inside).replace(/[\\[\]^]/g, '\\$&');
  return { source: `[${isNegative ? '^' : ''}${members}]`, end };
}

/** Compiles a path/filepath pattern, in which `*` does not match `/`. Throws if the pattern is malformed. */
export function compilePathPattern(pattern: string): (path: string) => boolean {
  let source = '';
  for (let i = 0; i < pattern.length; i++) {
    const char = pattern.charAt(i);
    const escaped = char === '\\' ? pattern[++i] : undefined;
    const found = char === '[' ? parseCharacterClass(pattern, i, '^') : undefined;
    if ((char === '[' && !found) || (char === '\\' && escaped === undefined))
      throw new Error('syntax error in pattern');
    if (found) i = found.end;
    source += found?.source ?? (char === '*' ? '[^/]*' : char === '?' ? '[^/]' : escapeRegExp(escaped ?? char));
  }
  const regexp = goRegexp(`(?s)^${source}$`);
  return (path) => regexp.test(path);
}

const wildcardSources: Readonly<Record<string, string>> = { '*': '[^/]*', '?': '[^/]' };

/**
 * Compiles a .Files.Glob pattern, in which `**` also matches `/` and `{a,b}` lists alternatives. A pattern with
 * unclosed braces matches everything.
 */
export function compileFilesGlob(pattern: string): (path: string) => boolean {
  let source = '';
  let depth = 0;
  for (let i = 0; i < pattern.length; i++) {
    const char = pattern.charAt(i);
    const found = char === '[' ? parseCharacterClass(pattern, i, '!') : undefined;
    if (found) {
      source += found.source;
      i = found.end;
    } else if (char === '*' && pattern[i + 1] === '*') {
      source += '.*';
      i++;
    } else if (char === '\\') source += escapeRegExp(pattern[++i] ?? '');
    else if (char === '{') {
      source += '(?:';
      depth++;
    } else if (char === '}' && depth > 0) {
      source += ')';
      depth--;
    } else if (char === ',' && depth > 0) source += '|';
    else source += wildcardSources[char] ?? escapeRegExp(char);
  }
  if (depth > 0) return () => true;
  const regexp = goRegexp(`(?s)^${source}$`);
  return (path) => regexp.test(path);
}
