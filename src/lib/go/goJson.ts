// Scans JSON as Go's encoding/json does, to report its syntax errors, the end of a value and duplicate keys.

import type { Json } from '../json.ts';
import { goQuote } from './goFormat.ts';
import { parseJson } from './int64.ts';

class JsonSyntaxError extends Error {
  constructor(
    message: string,
    readonly at: number,
    /** Whether the input ended in the middle of a value. */
    readonly ended = false,
  ) {
    super(message);
  }
}

const literal = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null/y;

const quoted = (char: string): string =>
  char === "'" ? `'\\''` : char === '"' ? `'"'` : `'${goQuote(char).slice(1, -1)}'`;

/** Go's maximum nesting depth. */
const maxDepth = 10_000;

/** Only validates the input; JSON.parse decodes the value. */
class Scanner {
  readonly duplicates: string[] = [];
  private depth = 0;

  constructor(
    private readonly text: string,
    public at = 0,
  ) {}

  whole(): void {
    this.value();
    this.space();
    if (this.at < this.text.length) this.fail('after top-level value');
  }

  private fail(where: string): never {
    const char = this.text[this.at];
    if (char === undefined) throw new JsonSyntaxError('unexpected end of JSON input', this.at, true);
    throw new JsonSyntaxError(`invalid character ${quoted(char)} ${where}`, this.at);
  }

  private space(): void {
    while (/[ \t\r\n]/.test(this.text[this.at] ?? 'x')) this.at += 1;
  }

  value(path = ''): void {
    this.space();
    const char = this.text[this.at];
    if (char === '{' || char === '[') {
      this.depth += 1;
      if (this.depth > maxDepth) throw new JsonSyntaxError('exceeded max depth', this.at);
      if (char === '{') this.object(path);
      else this.array(path);
      this.depth -= 1;
    } else if (char === '"') this.string();
    else this.literal();
  }

  private literal(): void {
    literal.lastIndex = this.at;
    const match = literal.exec(this.text);
    if (match) {
      this.at += match[0].length;
      return;
    }

    const word = ['true', 'false', 'null'].find((each) => each[0] === this.text[this.at]);
    if (!word) this.fail('looking for beginning of value');

    let same = 1;
    while (this.text[this.at + same] === word[same]) same += 1;
    this.at += same;
    this.fail(`in literal ${word} (expecting ${quoted(word.charAt(same))})`);
  }

  private string(): string {
    const begin = this.at;
    for (this.at += 1; this.text[this.at] !== '"'; this.at += 1) {
      if (this.text[this.at] === '\\') {
        this.at += 1;
        if (!/["\\/bfnrtu]/.test(this.text[this.at] ?? '')) this.fail('in string escape code');
      }
      const char = this.text[this.at];
      if (char === undefined || char < ' ') this.fail('in string literal');
    }
    this.at += 1;
    return this.text.slice(begin, this.at);
  }

  private object(path: string): void {
    const seen = new Set<string>();
    this.at += 1;
    this.space();
    if (this.skip('}')) return;
    for (;;) {
      this.space();
      if (this.text[this.at] !== '"') this.fail('looking for beginning of object key string');
      const key = this.string().slice(1, -1);
      const field = path ? `${path}.${key}` : key;
      if (seen.has(key)) this.duplicates.push(`duplicate field ${JSON.stringify(field)}`);
      seen.add(key);
      this.space();
      if (!this.skip(':')) this.fail('after object key');
      this.value(field);
      this.space();
      if (this.skip('}')) return;
      if (!this.skip(',')) this.fail('after object key:value pair');
    }
  }

  private array(path: string): void {
    this.at += 1;
    this.space();
    if (this.skip(']')) return;
    for (let i = 0; ; i += 1) {
      this.value(`${path}[${i}]`);
      this.space();
      if (this.skip(']')) return;
      if (!this.skip(',')) this.fail('after array element');
    }
  }

  private skip(char: string): boolean {
    if (this.text[this.at] !== char) return false;
    this.at += 1;
    return true;
  }
}

function attempt<T>(action: () => T): T | JsonSyntaxError {
  try {
    return action();
  } catch (error) {
    if (error instanceof RangeError) return new JsonSyntaxError('exceeded max depth', 0);
    return error as JsonSyntaxError;
  }
}

/** Returns Go's error message for invalid JSON, or else one message per duplicate key. */
export function checkJson(text: string): { error: string } | { duplicates: string[] } {
  const scanner = new Scanner(text);
  const wrong = attempt(() => scanner.whole());
  return wrong ? { error: wrong.message } : { duplicates: scanner.duplicates };
}

/**
 * Reads one value from `start`, as json.Decoder does from a stream. Returns the value and its end offset, or the
 * decoder's error.
 */
export function readJson(text: string, start: number): { value: Json; end: number } | { error: string } {
  const scanner = new Scanner(text, start);
  const wrong = attempt(() => scanner.value());
  if (!wrong) return { value: parseJson(text.slice(start, scanner.at)), end: scanner.at };
  return { error: wrong.ended ? 'unexpected EOF' : `json: offset ${wrong.at + 1}: ${wrong.message}` };
}

/** Returns the name that Go's unmarshal errors use for a JSON value's type. */
export function jsonKind(value: unknown): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  if (typeof value === 'boolean') return 'bool';
  return typeof value === 'bigint' ? 'number' : typeof value;
}

/** Returns the error of json.Unmarshal into a map, or undefined if it succeeds. */
export function findUnmarshalMapError(text: string): string | undefined {
  const checked = checkJson(text);
  if ('error' in checked) return checked.error;
  const value: unknown = JSON.parse(text);
  if (value === null || (typeof value === 'object' && !Array.isArray(value))) return undefined;
  return `json: cannot unmarshal ${jsonKind(value)} into Go value of type map[string]interface {}`;
}
