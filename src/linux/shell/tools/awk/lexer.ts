// The awk lexer. A slash is division after an operand, and otherwise starts a regular expression.
import { type CompiledRegex, compilePosixRegex, isPatternError } from '../../regexp/index.ts';

export interface AwkToken {
  kind: 'number' | 'string' | 'pattern' | 'name' | 'call' | 'builtin' | 'keyword' | 'operator' | 'newline' | 'end';
  text: string;
  line: number;
}

/** A syntax or runtime error in an awk program. */
export class AwkError extends Error {
  constructor(
    message: string,
    readonly status = 2,
  ) {
    super(message);
  }
}

/** Translates an error from the regex compiler to mawk's wording. */
const toMawkRegexError = (message: string): string =>
  message.includes('(') ? "missing ')'" : message.includes('[') ? 'bad class -- [], [^] or [' : message.toLowerCase();

/** Compiles a regular expression. `where` is the prefix of the error message. */
export function compileAwkRegex(source: string, where = 'run time error'): CompiledRegex {
  try {
    return compilePosixRegex(source, { extended: true, escapes: 'all', orphan: 'literal' });
  } catch (error) {
    if (!isPatternError(error)) throw error;
    throw new AwkError(`${where}: regular expression compile failed (${toMawkRegexError(error.message)})\n${source}`);
  }
}

const keywords = new Set(
  'BEGIN END function func if else while for do break continue next nextfile exit return delete in getline print printf'.split(
    ' ',
  ),
);
const builtinNames: ReadonlySet<string> = new Set(
  [
    'length substr index split sub gsub match sprintf sin cos atan2 exp log sqrt int rand srand tolower toupper system close fflush',
    'gensub strftime systime mktime and or xor lshift rshift compl strtonum asort asorti',
  ]
    .join(' ')
    .split(' '),
);
const operator = /\*\*=|\*\*|\+\+|--|\+=|-=|\*=|\/=|%=|\^=|==|<=|>=|!=|!~|&&|\|\||>>|[{}()[\];,+\-*/%^!<>|?:~$=]/y;
const numeral = /0[xX][0-9a-fA-F]+|(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?/y;
const word = /[A-Za-z_]\w*/y;
const blank = /(?:[ \t\r]|\\\r?\n|#[^\n]*)+/y;
const escapes: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  '\\': '\\',
  '"': '"',
  '/': '/',
  a: '\x07',
  b: '\b',
  f: '\f',
  v: '\v',
};

/** Expands backslash escapes in a string. Unknown escapes are kept because regular expressions need them. */
export const expandAwkEscapes = (text: string): string =>
  text.replace(/\\([0-7]{1,3}|x[0-9a-fA-F]{1,2}|[\s\S])/g, (whole, code: string) => {
    if (/^[0-7]/.test(code)) return String.fromCharCode(Number.parseInt(code, 8));
    if (/^x./.test(code)) return String.fromCharCode(Number.parseInt(code.slice(1), 16));
    return code === '\n' ? '' : (escapes[code] ?? whole);
  });

/** Whether the token ends an operand, so that a following slash is division. */
const endsValue = ({ kind, text }: AwkToken): boolean =>
  ['number', 'string', 'pattern', 'name'].includes(kind) ||
  (kind === 'builtin' && text === 'length') ||
  [')', ']', '$', '++', '--'].includes(text);

function classifyName(name: string, nextChar: string | undefined): AwkToken['kind'] {
  if (keywords.has(name)) return 'keyword';
  if (builtinNames.has(name)) return 'builtin';
  return nextChar === '(' ? 'call' : 'name';
}

export function tokenizeAwk(text: string): AwkToken[] {
  const out: AwkToken[] = [];
  let at = 0;
  let line = 1;
  const take = (pattern: RegExp): string | undefined => {
    pattern.lastIndex = at;
    const found = pattern.exec(text)?.[0];
    at += found?.length ?? 0;
    return found;
  };
  const add = (kind: AwkToken['kind'], shown: string): void => {
    out.push({ kind, text: shown, line });
  };
  const takeLiteral = (delimiter: string): string => {
    const literal = readLiteral(text, at, delimiter, line);
    at += literalLength(text, at, delimiter);
    return literal;
  };
  const readToken = (char: string): [AwkToken['kind'], string] => {
    const before = out.at(-1);
    if (char === '"') return ['string', expandAwkEscapes(takeLiteral('"'))];
    if (char === '/' && !(before && endsValue(before))) {
      const source = takeLiteral('/').replaceAll('\\/', '/');
      compileAwkRegex(source, `line ${line}`);
      return ['pattern', source];
    }

    const number = take(numeral);
    if (number !== undefined) return ['number', number];

    const name = take(word);
    if (name !== undefined) return [classifyName(name, text[at]), name];

    const found = take(operator);
    if (found === undefined) throw new AwkError(`line ${line}: unexpected character '${char}'`);

    return ['operator', found];
  };

  for (;;) {
    line += (take(blank) ?? '').split('\n').length - 1;
    const char = text[at];
    if (char === undefined) break;
    if (char === '\n') {
      at += 1;
      add('newline', '\n');
      line += 1;
    } else add(...readToken(char));
  }
  add('end', '');
  return out;
}

/** Returns the length of a string or regex literal including its delimiters, or 0 if it is unterminated. */
function literalLength(text: string, from: number, mark: string): number {
  let inSet = false;
  for (let at = from + 1; at < text.length; at += 1) {
    const char = text[at];
    if (char === '\\') at += 1;
    else if (mark === '/' && char === '[' && !inSet) {
      inSet = true;
      if (text[at + 1] === '^') at += 1;
      if (text[at + 1] === ']') at += 1;
    } else if (char === ']') inSet = false;
    else if (char === mark && !inSet) return at + 1 - from;
    else if (char === '\n') break;
  }
  return 0;
}

function readLiteral(text: string, from: number, mark: string, line: number): string {
  const length = literalLength(text, from, mark);
  const shown = text.slice(from, from + 10).split('\n', 1)[0];
  if (length === 0)
    throw new AwkError(
      mark === '"'
        ? `line ${line}: runaway string constant ${shown} ...`
        : `line ${line}: runaway regular expression ${shown} ...`,
    );
  return text.slice(from + 1, from + length - 1);
}
