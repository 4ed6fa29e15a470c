// Python's re module, on top of the shell's Perl-compatible engine.

import type { ShellProgram } from '../../program.ts';
import { type CompiledRegex, compilePerlRegex, isPatternError, type RegexMatch } from '../../regexp/index.ts';
import { repr, str } from '../format.ts';
import { callValue, iterateOver } from '../objects.ts';
import {
  createModule,
  createObject,
  getExceptionClass,
  nativeFunction,
  type PyArguments,
  PyDict,
  PyFunction,
  PyInstance,
  type PyKeywords,
  type PyModule,
  PyTuple,
  type PyValue,
  raise,
  textOf,
} from '../values.ts';

const flagValues = { I: 2n, IGNORECASE: 2n, M: 8n, MULTILINE: 8n, S: 16n, DOTALL: 16n };

function compile(pattern: string, flags: bigint, suffix = ''): CompiledRegex {
  const [, inline = '', body = ''] = /^(?:\(\?([ims]+)\))?([\s\S]*)$/.exec(pattern) ?? [];
  const has = (letter: 'I' | 'M' | 'S'): boolean =>
    (flags & flagValues[letter]) > 0n || inline.includes(letter.toLowerCase());
  // Without MULTILINE, `$` also matches before a final newline.
  const source = body.replace(/\\.|\[\^?\]?(?:\\.|[^\]])*\]|[$.]/gs, (part) => {
    if (part === '.') return has('S') ? '[\\s\\S]' : '[^\\n]';
    return part === '$' && !has('M') ? '(?=\\n?$)' : part;
  });
  try {
    return compilePerlRegex(`(?:${source})${suffix}`, { ignoreCase: has('I'), multiline: has('M') });
  } catch (error) {
    if (isPatternError(error)) raise('re.error', error.message);
    throw error;
  }
}

function groupOf({ names }: CompiledRegex, { groups }: RegexMatch, key: PyValue): string | null {
  const index = typeof key === 'string' ? names.get(key) : Number(key);
  return index !== undefined && index < groups.length ? (groups[index] ?? null) : raise('IndexError', 'no such group');
}

function createMatch(regex: CompiledRegex, match: RegexMatch | undefined): PyValue {
  if (!match) return null;
  const group = (key: PyValue = 0n): PyValue => groupOf(regex, match, key);
  const span = new PyTuple([BigInt(match.index), BigInt(match.end)]);
  return createObject(
    'Match',
    {
      __getitem__: ([key]) => group(key),
      group: (keys) => (keys.length > 1 ? new PyTuple(keys.map((key) => group(key))) : group(keys[0])),
      groups: ([fallback = null]) => new PyTuple(match.groups.slice(1).map((each) => each ?? fallback)),
      groupdict: () => new PyDict([...regex.names.keys()].map((name) => [name, group(name)])),
      start: () => span.items[0],
      end: () => span.items[1],
      span: () => span,
    },
    `<re.Match object; span=${repr(span)}, match=${repr(group())}>`,
  );
}

const firstMatches = (regex: CompiledRegex, text: string, count: PyValue | undefined): RegexMatch[] =>
  [...regex.all(text)].slice(0, Number(count) || undefined);

function* substitute(
  regex: CompiledRegex,
  [replacement = null, given, count]: PyArguments,
  named: PyKeywords,
): ShellProgram<PyValue> {
  const text = textOf(given);
  let result = '';
  let at = 0;
  for (const match of firstMatches(regex, text, count ?? named.get('count'))) {
    const expand = (whole: string, name?: string, char = ''): string => {
      const key = name ?? (/\d/.test(char) ? char : undefined);
      if (key === undefined) return { n: '\n', t: '\t', '\\': '\\' }[char] ?? whole;
      return groupOf(regex, match, /^\d+$/.test(key) ? BigInt(key) : key) ?? '';
    };
    result += text.slice(at, match.index);
    result +=
      typeof replacement === 'string'
        ? replacement.replace(/\\(?:g<(\w+)>|(.))/gs, expand)
        : str(yield* callValue(replacement, [createMatch(regex, match)]));
    at = match.end;
  }
  return result + text.slice(at);
}

function split(regex: CompiledRegex, text: string, count: PyValue | undefined): PyValue {
  const parts: PyValue[] = [];
  let at = 0;
  for (const { index, end, groups } of firstMatches(regex, text, count)) {
    parts.push(text.slice(at, index), ...groups.slice(1).map((each) => each ?? null));
    at = end;
  }
  return [...parts, text.slice(at)];
}

function createPattern(given: PyValue, flags: PyValue = 0n): PyInstance {
  if (given instanceof PyInstance) return given;
  const pattern = textOf(given);
  const regex = compile(pattern, BigInt(Number(flags)));
  const matchAtStart = (each: CompiledRegex, text: string): PyValue => {
    const match = each.exec(text);
    return createMatch(each, match?.index === 0 ? match : undefined);
  };
  return createObject('Pattern', {
    pattern,
    search: ([text]) => createMatch(regex, regex.exec(textOf(text))),
    match: ([text]) => matchAtStart(regex, textOf(text)),
    fullmatch: ([text]) => matchAtStart(compile(pattern, BigInt(Number(flags)), '(?![\\s\\S])'), textOf(text)),
    finditer: ([text]) => iterateOver([...regex.all(textOf(text))].map((match) => createMatch(regex, match))),
    findall: ([text]) =>
      [...regex.all(textOf(text))].map(({ groups }) =>
        groups.length > 2 ? new PyTuple(groups.slice(1).map((each) => each ?? '')) : (groups.at(-1) ?? ''),
      ),
    split: ([text, count], named) => split(regex, textOf(text), count ?? named.get('maxsplit')),
    sub: new PyFunction('sub', (args, named) => substitute(regex, args, named)),
  });
}

/** For each function, the position of `flags` among the arguments after the pattern. */
const flagPositions = { search: 1, match: 1, fullmatch: 1, finditer: 1, findall: 1, split: 2, sub: 3 };

export function createRegexModule(): PyModule {
  const module = createModule('re', {
    ...flagValues,
    error: getExceptionClass('re.error'),
    compile: nativeFunction('compile', ([pattern = null, flags], named) =>
      createPattern(pattern, flags ?? named.get('flags')),
    ),
    escape: ([text]) => textOf(text).replace(/[()[\]{}?*+\-|^$\\.&~#\s]/g, '\\$&'),
  });
  for (const [name, position] of Object.entries(flagPositions))
    module.members.set(
      name,
      new PyFunction(name, ([pattern = null, ...args], named) =>
        callValue(createPattern(pattern, args[position] ?? named.get('flags')).fields.get(name) ?? null, args, named),
      ),
    );
  return module;
}
