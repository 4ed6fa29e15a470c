// Shell glob patterns (`*`, `?`, `[a-z]`, `@(a|b)`) and brace expansion (`{a,b}`, `{1..3}`).

import { getOwn } from '#lib/json.ts';
import { escapeRegExp } from '#lib/strings.ts';
import { cleanPath } from '../host/index.ts';
import type { ShellFileSystem } from './machine.ts';
import {
  type CompiledRegex,
  compilePerlRegex,
  isPatternError,
  type RegexFlags,
  type RegexMatch,
} from './regexp/index.ts';

const escapeRegexChar = (char: string): string => (char === '-' ? '\\-' : escapeRegExp(char));

/** The index of the `]` that closes the bracket expression at `from`, or -1 if it is unclosed. */
function bracketEnd(pattern: string, from: number): number {
  let at = from + 1;
  if (pattern[at] === '!' || pattern[at] === '^') at += 1;
  if (pattern[at] === ']') at += 1;
  for (; at < pattern.length; at += 1) {
    if (pattern.startsWith('[:', at)) {
      const end = pattern.indexOf(':]', at);
      if (end > 0) at = end + 1;
    } else if (pattern[at] === '\\') at += 1;
    else if (pattern[at] === ']') return at;
  }
  return -1;
}

/** POSIX character classes in JavaScript's character class syntax. */
const characterClasses: Readonly<Record<string, string>> = {
  alpha: 'a-zA-Z',
  digit: '0-9',
  alnum: 'a-zA-Z0-9',
  upper: 'A-Z',
  lower: 'a-z',
  space: '\\s',
  blank: ' \\t',
  punct: '!-\\/:-@\\[-`{-~',
  xdigit: '0-9A-Fa-f',
  word: '\\w',
  cntrl: '\\x00-\\x1f\\x7f',
  print: '\\x20-\\x7e',
  graph: '\\x21-\\x7e',
};

/** Translates a bracket expression's characters, classes and ranges. A reversed range matches no character. */
const translateBracket = (text: string): string => {
  const negated = /^[!^]/.test(text);
  const body = (negated ? text.slice(1) : text).replace(
    /\[:(\w+):\]|\\?(.)(?:-\\?(.))?/gsu,
    (_, name?: string, from = '', to = from) =>
      name
        ? (getOwn(characterClasses, name) ?? '')
        : from > to
          ? ''
          : [from, ...(from === to ? [] : [to])].map(escapeRegexChar).join('-'),
  );
  if (body === '') return negated ? '[\\s\\S]' : '[^\\s\\S]';
  return `[${negated ? '^' : ''}${body}]`;
};

function groupEnd(pattern: string, from: number): number {
  for (let at = from, depth = 0; at < pattern.length; at += 1) {
    if (pattern[at] === '\\') at += 1;
    else if (pattern[at] === '(') depth += 1;
    else if (pattern[at] === ')' && --depth === 0) return at;
  }
  return -1;
}

const repeats: Readonly<Record<string, string>> = { '?': '?', '*': '*', '+': '+', '@': '' };

function translateExtglob(operator: string, body: string, path: boolean): string {
  const choices = body
    .split('|')
    .map((choice) => globToRegexSource(choice, path))
    .join('|');
  return operator === '!' ? `(?:(?!(?:${choices})$)${path ? '[^/]*' : '.*'})` : `(?:${choices})${repeats[operator]}`;
}

/** Translates a glob pattern, in which quoted characters are backslash-escaped, to a regular expression source. */
function globToRegexSource(pattern: string, path = false): string {
  let out = '';
  for (let at = 0; at < pattern.length; at += 1) {
    const char = pattern.charAt(at);
    if ('?*+@!'.includes(char) && pattern[at + 1] === '(') {
      const end = groupEnd(pattern, at + 1);
      if (end > 0) {
        out += translateExtglob(char, pattern.slice(at + 2, end), path);
        at = end;
        continue;
      }
    }
    if (char === '\\') out += escapeRegexChar(pattern[++at] ?? '\\');
    else if (char === '*') out += path ? '[^/]*' : '[\\s\\S]*';
    else if (char === '?') out += path ? '[^/]' : '[\\s\\S]';
    else if (char === '[' && bracketEnd(pattern, at) > 0) {
      const end = bracketEnd(pattern, at);
      out += translateBracket(pattern.slice(at + 1, end));
      at = end;
    } else out += escapeRegexChar(char);
  }
  return out;
}

/** Compiles a glob that must match the whole string. An invalid pattern, such as a reversed range, never matches. */
export function compileGlob(pattern: string, ignoreCase = false, path = false): Pick<CompiledRegex, 'test'> {
  try {
    return compilePerlRegex(globToRegexSource(pattern, path), { ignoreCase, whole: 'line' });
  } catch (error) {
    if (!isPatternError(error)) throw error;
    return { test: () => false };
  }
}

/**
 * Finds the leftmost match, which is the longest one unless `isPerl` is set. Returns undefined for no match or an
 * invalid pattern.
 */
function findMatch(source: string, value: string, flags: RegexFlags = {}, from = 0): RegexMatch | undefined {
  try {
    return compilePerlRegex(source, { isPerl: false, ...flags }).exec(value, from);
  } catch (error) {
    if (!isPatternError(error)) throw error;
    return undefined;
  }
}

/** Removes a matching prefix or suffix, as in `${x#pattern}` and `${x%%pattern}`. */
export function removeMatchingAffix(value: string, operator: string, pattern: string): string {
  const isFront = operator.startsWith('#');
  const isLong = operator.length === 2;
  if (/[?*+@!]\(/.test(pattern)) {
    // Try cut points from the start for the shortest prefix and from the end for the longest, and the reverse for
    // suffixes.
    const fits = compileGlob(pattern);
    const cuts = Array.from({ length: value.length + 1 }, (_, i) => i);
    const cut = (isLong === isFront ? cuts.reverse() : cuts).find((at) =>
      fits.test(isFront ? value.slice(0, at) : value.slice(at)),
    );
    return cut === undefined ? value : isFront ? value.slice(cut) : value.slice(0, cut);
  }

  const source = globToRegexSource(pattern);
  if (isLong)
    return isFront
      ? value.slice(findMatch(`^${source}`, value)?.end ?? 0)
      : value.slice(0, findMatch(`${source}$`, value)?.index);

  const isPerl = true;
  if (isFront)
    return value.slice(findMatch(`^${source.replaceAll('[\\s\\S]*', '[\\s\\S]*?')}`, value, { isPerl })?.end ?? 0);

  return findMatch(`^([\\s\\S]*)${source}$`, value, { isPerl })?.groups[1] ?? value;
}

/** Implements `${x/pattern/text}` and its `//`, `/#` and `/%` forms. */
export function replaceGlobMatches(
  value: string,
  operator: string,
  pattern: string,
  by: (match: string) => string,
  ignoreCase: boolean,
): string {
  const source = pattern === '' ? '' : `(?:${globToRegexSource(pattern)})`;
  const anchored = operator === '/#' ? `^${source}` : operator === '/%' ? `${source}$` : source;
  if (anchored === '') return value;
  let out = '';
  let from = 0;
  for (
    let next = findMatch(anchored, value, { ignoreCase });
    next;
    next = findMatch(anchored, value, { ignoreCase }, from)
  ) {
    const { index, end } = next;
    out += value.slice(from, index) + by(value.slice(index, end));
    // After an empty match, copy the next character unchanged.
    if (end === index) out += value.slice(end, end + 1);
    from = Math.max(end, index + 1);
    if (operator !== '//' || from >= value.length) break;
  }
  return out + value.slice(from);
}

export const hasPattern = (pattern: string): boolean => /(^|[^\\])(\\\\)*(\*|\?|\[.*\]|[@+!]\()/.test(pattern);
export const quotePattern = (text: string): string => text.replace(/[\\*?[\]@+!()|^-]/g, '\\$&');

/** The `shopt` options for pathname expansion: dotglob (`hidden`), globstar (`deep`) and nocaseglob (`ignoreCase`). */
export interface GlobOptions {
  hidden: boolean;
  deep: boolean;
  ignoreCase: boolean;
}

/** The paths that a pattern matches, sorted. */
export function expandPaths(
  pattern: string,
  cwd: string,
  files: Pick<ShellFileSystem, 'names' | 'stat'>,
  { hidden, deep, ignoreCase }: GlobOptions,
): string[] {
  const at = (base: string): readonly string[] | undefined =>
    files.names(base === '' ? cwd : resolveShellPath(cwd, base));
  const isLink = (path: string): boolean => files.stat(resolveShellPath(cwd, path), false)?.link !== undefined;
  const join = (base: string, name: string): string =>
    base === '' || base.endsWith('/') ? base + name : `${base}/${name}`;
  const shown = (base: string): readonly string[] => (at(base) ?? []).filter((name) => hidden || !name.startsWith('.'));
  // `**` matches symlinks to directories but does not descend into them.
  const below = (base: string): string[] =>
    shown(base).flatMap((name) => [join(base, name), ...(isLink(join(base, name)) ? [] : below(join(base, name)))]);
  const all = pattern.split('/').filter((step, i, { length }) => step !== '' || (i > 0 && i === length - 1));
  const steps = all.filter((step, i) => !(deep && step === '**' && all[i + 1] === '**'));
  const matchGlobstar = (base: string, i: number): string[] => {
    if (base !== '' && !at(base)) return [];
    // A directory named literally is listed with a trailing slash, and one matched by a pattern without.
    if (i === steps.length - 1)
      return [base && !steps.slice(0, i).some(hasPattern) ? `${base}/`.replace('//', '/') : base, ...below(base)];
    // The path components after a `**` are also matched inside symlinked directories, unless the pattern starts with
    // that `**`.
    const isFirst = base === '' && steps[i + 1] !== '';
    return [base, ...below(base).filter((path) => at(path) && !(isFirst && isLink(path)))];
  };
  const matchName = (base: string, step: string): string[] => {
    if (!hasPattern(step)) {
      const plain = step.replace(/\\(.)/g, '$1');
      return plain === '.' || plain === '..' || at(base)?.includes(plain) ? [join(base, plain)] : [];
    }
    const fits = compileGlob(step, ignoreCase, true);
    const names = step.startsWith('.') ? (at(base) ?? []) : shown(base);
    return names.filter((name) => fits.test(name)).map((name) => join(base, name));
  };
  const matchStep = (base: string, step: string, i: number): string[] => {
    if (step === '') return base !== '' && at(base) ? [`${base}/`.replace(/^\/\//, '/')] : [];
    return step === '**' && deep ? matchGlobstar(base, i) : matchName(base, step);
  };

  let found = [pattern.startsWith('/') ? '/' : ''];
  for (const [i, step] of steps.entries()) found = found.flatMap((base) => matchStep(base, step, i));
  return found.filter((path) => path !== '').sort();
}

/** Resolves a path against `cwd` to an absolute path without `.` and `..`. */
export function resolveShellPath(cwd: string, path: string): string {
  return cleanPath(path.startsWith('/') ? path : `${cwd}/${path}`);
}

/** The maximum number of words that a brace expansion may produce. */
const maxElements = 2_000_000;
export class BraceExpansionLimitError extends Error {}
function checkCount(count: number): void {
  if (count > maxElements)
    throw new BraceExpansionLimitError(`brace expansion: failed to allocate memory for ${count} elements`);
}

function range(from: string, to: string, by: string | undefined): string[] | undefined {
  const step = Math.abs(Number(by ?? 1)) || 1;
  const numbers = /^-?\d+$/.test(from) && /^-?\d+$/.test(to);
  if (!numbers && !(/^[a-zA-Z]$/.test(from) && /^[a-zA-Z]$/.test(to))) return undefined;

  const [a, b] = numbers ? [Number(from), Number(to)] : [from.charCodeAt(0), to.charCodeAt(0)];
  const width = numbers && (/^-?0\d/.test(from) || /^-?0\d/.test(to)) ? Math.max(from.length, to.length) : 0;
  const count = Math.floor(Math.abs(b - a) / step) + 1;
  checkCount(count);

  const out: string[] = [];
  for (let n = a; a <= b ? n <= b : n >= b; n += a <= b ? step : -step) {
    const padded = n < 0 ? `-${String(-n).padStart(width - 1, '0')}` : String(n).padStart(width, '0');
    out.push(numbers ? padded : String.fromCharCode(n));
  }

  return out;
}

/**
 * Skips a construct in which braces are not special (quotes, `${...}`, `$(...)`, possibly nested) and returns the index
 * of its last character.
 */
function skip(text: string, at: number): number {
  const char = text[at];
  if (char === '\\') return at + 1;
  if (char === "'" || char === '`') return Math.max(text.indexOf(char, at + 1), at);
  if (char === '"') return findClosing(text, at + 1, '', '"') ?? at;
  if (char !== '$' || (text[at + 1] !== '{' && text[at + 1] !== '(')) return at;
  return (text[at + 1] === '{' ? findClosing(text, at + 2, '{', '}') : findClosing(text, at + 2, '(', ')')) ?? at;
}

/** The index of the matching closing delimiter. Single quotes are literal inside double quotes. */
function findClosing(text: string, from: number, open: string, close: string): number | undefined {
  for (let end = from, depth = 1; end < text.length; end += 1) {
    const char = text[end];
    if (char === open) depth += 1;
    else if (char === close && --depth === 0) return end;
    else if (char !== close && !(close === '"' && char === "'")) end = skip(text, end);
  }
  return undefined;
}

/** Splits the braces that open at `from` at their own commas. Returns undefined if they never close. */
function splitBraces(text: string, from: number): { to: number; pieces: string[] } | undefined {
  const pieces: string[] = [''];
  for (let at = from + 1, depth = 1; at < text.length; at += 1) {
    const end = skip(text, at);
    const part = text.slice(at, end + 1);
    at = end;
    if (part === '{') depth += 1;
    if (part === '}' && --depth === 0) return { to: at, pieces };
    if (part === ',' && depth === 1) pieces.push('');
    else pieces[pieces.length - 1] += part;
  }
  return undefined;
}

/** Braces without a comma expand only if they hold a range, such as `1..5`. */
function listAlternatives(pieces: string[]): string[] | undefined {
  if (pieces.length > 1) return pieces;
  const [low, high, by] = pieces.flatMap((piece) => piece.split('..'));
  return low !== undefined && high !== undefined ? range(low, high, by) : undefined;
}

/** Finds the first valid brace expression, and returns its position and alternatives. */
function findBraceExpression(text: string): { from: number; to: number; pieces: string[] } | undefined {
  for (let from = 0; from < text.length; from += 1) {
    const skipped = skip(text, from);
    if (skipped > from) {
      from = skipped;
      continue;
    }
    const braces = text[from] === '{' ? splitBraces(text, from) : undefined;
    const pieces = braces && listAlternatives(braces.pieces);
    if (braces && pieces) return { from, to: braces.to, pieces };
  }
  return undefined;
}

/** Performs brace expansion on a word's source text. Quoting is preserved in the results. */
export function expandBraces(text: string): string[] {
  const found = findBraceExpression(text);
  if (!found) return [text];

  const before = text.slice(0, found.from);
  const after = text.slice(found.to + 1);
  const pieces = found.pieces.flatMap((piece) => expandBraces(piece));
  const rests = expandBraces(after);
  checkCount(pieces.length * rests.length);
  return pieces.flatMap((piece) => rests.map((rest) => before + piece + rest));
}
