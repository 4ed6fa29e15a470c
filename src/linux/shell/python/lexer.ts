// The Python tokenizer, including newline, indent and dedent tokens.
export type PythonToken =
  | { type: 'name' | 'op'; text: string; line: number }
  | { type: 'number'; value: bigint | number; line: number }
  | { type: 'string'; value: string; isBytes: boolean; isFormat: boolean; isRaw: boolean; line: number }
  | { type: 'newline' | 'indent' | 'dedent' | 'end'; line: number };

export class PythonSyntaxError extends Error {
  constructor(
    message: string,
    readonly line: number,
    /** The syntax is valid, but not simulated. */
    readonly isUnsupported = false,
  ) {
    super(message);
  }
}

const operators =
  /^(\*\*=|\/\/=|>>=|<<=|\.\.\.|\*\*|\/\/|>>|<<|<=|>=|==|!=|->|:=|\+=|-=|\*=|\/=|%=|&=|\|=|\^=|@=|[-+*/%&|^~<>()[\]{},:.;@=])/;
const escapes: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  a: '\x07',
  b: '\b',
  f: '\f',
  v: '\v',
  '\\': '\\',
  "'": "'",
  '"': '"',
  '\n': '',
};

const decodeEscapes = (text: string): string =>
  text.replace(
    /\\(?:(x[\da-fA-F]{2}|u[\da-fA-F]{4}|U000[\da-fA-F]{5})|([0-7]{1,3})|([\s\S]))/g,
    (whole, hex?: string, octal?: string, char = '') =>
      hex || octal
        ? String.fromCodePoint(Number.parseInt(hex?.slice(1) ?? octal ?? '', hex ? 16 : 8))
        : (escapes[char] ?? whole),
  );

function readString(text: string, line: number): { token: PythonToken; length: number } | undefined {
  const [head, prefix = '', quote = ''] = /^([rRbBfFuU]{0,2})('''|"""|'|")/.exec(text) ?? [];
  if (head === undefined) return undefined;
  const rest = text.slice(head.length);
  const end = new RegExp(`^(?:\\\\[\\s\\S]|(?!${quote})[\\s\\S])*`).exec(rest)?.[0] ?? '';
  if (!rest.slice(end.length).startsWith(quote) || (quote.length === 1 && /(^|[^\\])\n/.test(end)))
    throw new PythonSyntaxError(
      `unterminated ${quote.length === 3 ? 'triple-quoted ' : ''}string literal (detected at line ${line})`,
      line,
    );
  const value = /[rf]/i.test(prefix) ? end : decodeEscapes(end);
  return {
    token: {
      type: 'string',
      value,
      isBytes: /b/i.test(prefix),
      isFormat: /f/i.test(prefix),
      isRaw: /r/i.test(prefix),
      line,
    },
    length: head.length + end.length + quote.length,
  };
}

/** Unescapes the literal text of an f-string. The expressions in braces are parsed separately. */
export const unescapeFStringText = decodeEscapes;

function parseNumber(text: string): bigint | number {
  const digits = text.replaceAll('_', '');
  return /^(0x[\da-f]+|0o[0-7]+|0b[01]+|\d+)$/i.test(digits) ? BigInt(digits) : Number(digits);
}

const bracketSteps: Readonly<Record<string, number>> = { '(': 1, '[': 1, '{': 1, ')': -1, ']': -1, '}': -1 };

/** Updates the stack of indentation depths for a new line, and returns the tokens that open or close blocks. */
function changeDepth(depths: number[], indentation: string, line: number): PythonToken[] {
  const depth = indentation.replaceAll('\t', '        ').length;
  if (depth > (depths.at(-1) as number)) {
    depths.push(depth);
    return [{ type: 'indent', line }];
  }
  const tokens: PythonToken[] = [];
  for (; depth < (depths.at(-1) as number); depths.pop()) tokens.push({ type: 'dedent', line });
  if (depth !== depths.at(-1)) throw new PythonSyntaxError('unindent does not match any outer indentation level', line);
  return tokens;
}

function readToken(text: string, line: number): { token: PythonToken; length: number } {
  if (text.startsWith('\n')) return { token: { type: 'newline', line }, length: 1 };
  const string = readString(text, line);
  if (string) return string;

  const [word] = /^[\p{L}_][\p{L}\p{N}_]*/u.exec(text) ?? [];
  if (word) return { token: { type: 'name', text: word, line }, length: word.length };

  const [digits] = /^(?:0[xXoObB][\da-fA-F_]+|(?:\d[\d_]*\.?[\d_]*|\.\d[\d_]*)(?:[eE][-+]?\d+)?)/.exec(text) ?? [];
  if (digits) return { token: { type: 'number', value: parseNumber(digits), line }, length: digits.length };

  const [operator] = operators.exec(text) ?? [];
  if (operator) return { token: { type: 'op', text: operator, line }, length: operator.length };

  throw new PythonSyntaxError('invalid syntax', line);
}

export function tokenizePython(source: string): PythonToken[] {
  const tokens: PythonToken[] = [];
  const depths = [0];
  let text = source.replaceAll('\r\n', '\n');
  let line = 1;
  let open = 0;
  let isLineStart = true;
  const take = (length: number): void => {
    line += text.slice(0, length).split('\n').length - 1;
    text = text.slice(length);
  };
  while (text !== '') {
    if (isLineStart && open === 0) {
      const [blank] = /^[ \t]*(?:#.*)?(?:\n|$)/.exec(text) ?? [];
      if (blank) {
        take(blank.length);
        continue;
      }
      const indentation = /^[ \t]*/.exec(text)?.[0] ?? '';
      take(indentation.length);
      tokens.push(...changeDepth(depths, indentation, line));
      isLineStart = false;
    }

    // Inside brackets, a line break is only white space.
    const [space] = (open > 0 ? /^(?:[ \t\n]+|\\\n|#.*)/ : /^(?:[ \t]+|\\\n|#.*)/).exec(text) ?? [];
    if (space) {
      take(space.length);
      continue;
    }

    const { token, length } = readToken(text, line);
    tokens.push(token);
    take(length);
    if (token.type === 'op') open += bracketSteps[token.text] ?? 0;
    isLineStart = token.type === 'newline';
  }
  if (!isLineStart) tokens.push({ type: 'newline', line });
  for (; depths.length > 1; depths.pop()) tokens.push({ type: 'dedent', line });
  return [...tokens, { type: 'end', line }];
}
