// Commands that operate on parts of lines: cut, tr, rev.
import { getOwn } from '#lib/json.ts';
import { fromBytes, toBytes } from '../bytes.ts';
import { expandEscapes } from '../escapes.ts';
import { write } from '../streams.ts';
import { printToolError, type ToolOptions } from './options.ts';
import {
  defineTool,
  readInputFiles,
  reportExtraOperand,
  reportMissingOperand,
  reportUsageError,
  splitIntoLines,
  withDirectoryMessage,
} from './tool.ts';

type PositionFilter = (place: number) => boolean;

/** Parses a `cut` list such as `1`, `2-` or `1,3-4`. Returns an error message if it is invalid. */
function parsePositionList(list: string, isFields: boolean): PositionFilter | string {
  const bounds: { from: number; to: number }[] = [];
  for (const part of list.split(/[, ]/)) {
    const [, from = '', dash = '', to = ''] = /^(\d*)(-?)(\d*)$/.exec(part) ?? [];
    if (part === '-') return 'invalid range with no endpoint: -';
    if (from === '' && to === '') return `invalid ${isFields ? 'field value' : 'byte/character position'} ‘${part}’`;
    if (Number(from || 1) === 0)
      return isFields ? 'fields are numbered from 1' : 'byte/character positions are numbered from 1';
    const end = dash === '' ? Number(from) : to === '' ? Number.POSITIVE_INFINITY : Number(to);
    if (end < Number(from)) return 'invalid decreasing range';
    bounds.push({ from: Number(from || 1), to: end });
  }
  return (place) => bounds.some(({ from, to }) => place >= from && place <= to);
}

export const cut = defineTool(
  [
    'f|fields=',
    'd|delimiter=',
    'c|characters=',
    'b|bytes=',
    's|only-delimited',
    'complement',
    'output-delimiter=',
    'n',
    'z|zero-terminated',
  ],
  function* (call, options) {
    const lists = ['f', 'c', 'b'].flatMap((name) => options.values(name));
    const isFields = options.has('f');
    if (lists.length !== 1)
      return reportUsageError(
        call,
        lists.length > 1 ? 'only one list may be specified' : 'you must specify a list of bytes, characters, or fields',
      );

    if (!isFields && (options.has('d') || options.has('s')))
      return reportUsageError(
        call,
        options.has('d')
          ? 'an input delimiter may be specified only when operating on fields'
          : 'suppressing non-delimited lines makes sense\n\tonly when operating on fields',
      );

    const delimiter = options.value('d') === '' ? '\0' : (options.value('d') ?? '\t');
    if (delimiter.length > 1) return reportUsageError(call, 'the delimiter must be a single character');

    const places = parsePositionList(lists[0] as string, isFields);
    if (typeof places === 'string') return reportUsageError(call, places);

    const chosen: PositionFilter = options.has('complement') ? (place) => !places(place) : places;
    const kept = (pieces: readonly string[]): string[] => pieces.filter((_, i) => chosen(i + 1));
    const all = yield* readInputFiles(call, options.words);
    const end = options.has('z') ? '\0' : '\n';
    for (const { text } of all) {
      for (const line of splitIntoLines(text, end)) {
        if (!isFields) yield* write(call.out, `${kept([...line]).join(options.value('output-delimiter') ?? '')}${end}`);
        else if (line.includes(delimiter))
          yield* write(
            call.out,
            `${kept(line.split(delimiter)).join(options.value('output-delimiter') ?? delimiter)}${end}`,
          );
        else if (!options.has('s')) yield* write(call.out, `${line}${end}`);
      }
    }

    return all.length < Math.max(options.words.length, 1) ? 1 : 0;
  },
);

/** An invalid `tr` character set. */
class SetError extends Error {}

const characterRange = (from: string, to: string): string => {
  const first = from.codePointAt(0) as number;
  const last = to.codePointAt(0) as number;
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => String.fromCodePoint(first + i)).join('');
};

const classes: Readonly<Record<string, string>> = {
  upper: characterRange('A', 'Z'),
  lower: characterRange('a', 'z'),
  digit: characterRange('0', '9'),
  alpha: characterRange('A', 'Z') + characterRange('a', 'z'),
  alnum: characterRange('0', '9') + characterRange('A', 'Z') + characterRange('a', 'z'),
  space: ' \t\n\v\f\r',
  blank: ' \t',
  punct: characterRange('!', '/') + characterRange(':', '@') + characterRange('[', '`') + characterRange('{', '~'),
  xdigit: characterRange('0', '9') + characterRange('A', 'F') + characterRange('a', 'f'),
  cntrl: `${characterRange('\0', '\x1f')}\x7f`,
  print: characterRange(' ', '~'),
  graph: characterRange('!', '~'),
};

/** Returns one character for each byte. */
const splitBytes = (text: string): string => Buffer.from(toBytes(text)).toString('latin1');

const expandSetEscape = (part: string): string =>
  part.startsWith('\\') ? splitBytes(expandEscapes(part).text.replace(/^\\(.)$/, '$1')) : part;

/**
 * Expands `a-z`, `[:upper:]`, `[x*3]` and `\n` to characters. A repeat without a count pads the set to length `wanted`.
 * Throws SetError.
 */
function expandSet(text: string, wanted = 0): string[] {
  const parts = text.match(/\[:\w+:\]|\[=.=\]|\[[^\\]\*\d*\]|\\(?:[0-7]{1,3}|.)|[\s\S]/gu) ?? [];
  const out: string[] = [];
  for (let i = 0; ; i += 1) {
    const part = parts[i];
    if (part === undefined) break;
    const name = /^\[:(\w+):\]$/.exec(part)?.[1];
    const [, repeated, count = ''] = /^\[(.)\*(\d*)\]$/su.exec(part) ?? [];
    const single = /^\[=(.)=\]$/su.exec(part)?.[1] ?? expandSetEscape(part);
    const [to] = parts.slice(i + 2, i + 3).map(expandSetEscape);
    if (name !== undefined) {
      const members = getOwn(classes, name);
      if (members === undefined) throw new SetError(`invalid character class ‘${name}’`);
      out.push(...members);
    } else if (repeated !== undefined)
      out.push(...Array.from({ length: Number(count) || Math.max(0, wanted - out.length) }, () => repeated));
    else if (parts[i + 1] === '-' && to !== undefined) {
      if (to < single)
        throw new SetError(`range-endpoints of '${single}-${to}' are in reverse collating sequence order`);
      out.push(...characterRange(single, to));
      i += 2;
    } else out.push(single);
  }
  return out;
}

/** Parses and validates the two sets of `tr`. Throws SetError. */
function parseSets(options: ToolOptions, isBytewise: boolean): [string[], string[]] {
  const [first = '', second] = isBytewise ? options.words.map(splitBytes) : options.words;
  const from = expandSet(first);
  if (second === undefined) return [from, []];

  const to = expandSet(second, from.length);
  if (options.has('d')) return [from, to];

  const invalid = [...second.matchAll(/\[:(\w+):\]/g)].some(([, name]) => name !== 'upper' && name !== 'lower');
  if (invalid)
    throw new SetError(
      "when translating, the only character classes that may appear in\nstring2 are 'upper' and 'lower'",
    );

  if (/\[:(?:upper|lower):\]/.test(second) && !/\[:(?:upper|lower):\]/.test(first))
    throw new SetError('misaligned [:upper:] and/or [:lower:] construct');
  if (to.length === 0 && !options.has('t')) throw new SetError('when not truncating set1, string2 must be non-empty');

  return [options.has('t') ? from.slice(0, to.length) : from, to];
}

export const tr = defineTool(
  ['d|delete', 's|squeeze-repeats', 'c|C|complement', 't|truncate-set1'],
  function* (call, options) {
    const [first, second, third] = options.words;
    if (first === undefined) return reportMissingOperand(call);

    const isOne = options.has('d') && !options.has('s');
    if (second === undefined && !options.has('d') && !options.has('s'))
      return reportUsageError(call, `missing operand after ‘${first}’\nTwo strings must be given when translating.`);
    if (isOne && second !== undefined && third === undefined)
      return reportUsageError(
        call,
        `extra operand ‘${second}’\nOnly one string may be given when deleting without squeezing repeats.`,
      );

    if (third !== undefined) return reportExtraOperand(call, third);

    // An escape such as \303 stands for a part of a character.
    const isBytewise = options.words.some((word) => /\\[23][0-7]{2}/.test(word));
    let sets: [string[], string[]];
    try {
      sets = parseSets(options, isBytewise);
    } catch (error) {
      if (error instanceof SetError) return printToolError(call, error.message);
      throw error;
    }

    const [from, to] = sets;
    const members = new Map(from.map((char, i) => [char, i]));
    const isIn = (char: string): boolean => members.has(char) !== options.has('c');
    const translated = (char: string): string => {
      const last = to.at(-1);
      if (options.has('d') || last === undefined || !isIn(char)) return char;
      // With -c, only characters outside the set get here.
      const index = members.get(char);
      return index === undefined ? last : (to[index] ?? last);
    };
    const squeezed = new Set(second === undefined ? [] : to);
    const isSqueezed = (char: string): boolean =>
      options.has('s') && (second === undefined ? isIn(char) : squeezed.has(char));
    let last: string | undefined;
    for (let text = yield* call.input.read(); text !== undefined; text = yield* call.input.read()) {
      const out: string[] = [];
      for (const char of isBytewise ? splitBytes(text) : text) {
        if (options.has('d') && isIn(char)) continue;
        const changed = translated(char);
        if (changed === last && isSqueezed(changed)) continue;
        out.push(changed);
        last = changed;
      }
      yield* write(call.out, isBytewise ? fromBytes(Buffer.from(out.join(''), 'latin1')) : out.join(''));
    }

    return 0;
  },
  { inOrder: true },
);

export const rev = defineTool([], function* (call, { words }) {
  const all = yield* readInputFiles(
    call,
    words,
    withDirectoryMessage(
      (name) => `${name}: 0: Is a directory`,
      (name, reason) => `cannot open ${name}: ${reason}`,
    ),
  );
  for (const { text } of all) {
    yield* write(
      call.out,
      splitIntoLines(text)
        .map((line) => `${[...line].reverse().join('')}\n`)
        .join(''),
    );
  }
  return all.length < Math.max(words.length, 1) ? 1 : 0;
});
