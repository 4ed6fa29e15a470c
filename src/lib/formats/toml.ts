// A TOML parser. The caller supplies the error messages, to match the TOML library of the simulated program.
import { getOwn } from '../json.ts';
import { textAfterLast } from '../strings.ts';

export type TomlTable = { [key: string]: unknown };

/** The kinds of syntax errors, such as unexpected text at the end of a line or key, or an invalid key or value. */
type TomlErrorKind =
  | 'line'
  | 'end'
  | 'noKey'
  | 'key'
  | 'noValue'
  | 'value'
  | 'lineInText'
  | 'text'
  | 'list'
  | 'comma'
  | 'twice'
  | 'noTable';

/**
 * Message formatters by error kind. `found` is the offending character, empty at the end of input. `about` is the
 * expected character or the offending key or value.
 */
export type TomlErrorMessages = Readonly<Record<TomlErrorKind, (found: string, subject: string) => string>>;

export interface TomlParserOptions {
  words: TomlErrorMessages;
  /** Converts an integer literal to a value. */
  whole(text: string): unknown;
}

export class TomlError extends Error {
  constructor(
    message: string,
    readonly row: number,
    readonly column: number,
    /** The key or table that was being parsed. */
    readonly key: string,
  ) {
    super(message);
  }
}

export const isTomlTable = (value: unknown): value is TomlTable =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const escapes: Readonly<Record<string, string>> = { b: '\b', t: '\t', n: '\n', f: '\f', r: '\r', e: '\x1b' };
const unescaped = (text: string): string =>
  text.replace(/\\(?:u([\dA-Fa-f]{4})|U([\dA-Fa-f]{8})|\r?\n\s*|([\s\S]))/g, (_, short, long, one) =>
    short || long
      ? String.fromCodePoint(Number.parseInt(short ?? long, 16))
      : one === undefined
        ? ''
        : (escapes[one] ?? one),
  );

/** Parses a number, or returns a date as its source text. Returns undefined if the token is neither. */
function parseNumberOrDate(word: string, { whole }: TomlParserOptions): unknown {
  if (/^([+-]?\d+|0x[\da-fA-F]+|0o[0-7]+|0b[01]+)$/.test(word)) return whole(word.replace('+', ''));
  const [, sign, name] = /^([+-]?)(inf|nan)$/.exec(word) ?? [];
  if (name) return name === 'nan' ? Number.NaN : sign === '-' ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY;
  if (/^\d{4}-|^\d\d:/.test(word)) return word;
  return /^[+-]?\d/.test(word) && !Number.isNaN(Number(word)) ? Number(word) : undefined;
}

class Reader {
  private at = 0;
  /** The path of the current table and of the key being parsed. */
  private keyPath: readonly string[] = [];

  constructor(
    private readonly text: string,
    private readonly options: TomlParserOptions,
  ) {}

  document(): TomlTable {
    const root: TomlTable = {};
    let table = root;
    for (;;) {
      this.take(/(\s|#.*)*/y);
      if (this.at === this.text.length) return root;
      if (this.text[this.at] === '[') table = this.header(root);
      else this.pair(table);
      this.take(/[ \t]*(#.*)?/y);
      if (this.at < this.text.length && this.take(/\r?\n/y) === undefined) this.fail('line');
    }
  }

  private fail(fault: TomlErrorKind, subject = '', at = this.at): never {
    // An error at the end of input is reported at the last character.
    const before = this.text.slice(0, Math.min(at, this.text.length - 1));
    throw new TomlError(
      this.options.words[fault](this.text[at] ?? '', subject),
      before.split('\n').length,
      textAfterLast(before, '\n').length + 1,
      this.keyPath.join('.'),
    );
  }

  /** Consumes and returns the match at the current position. */
  private take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text)?.[0];
    this.at += found?.length ?? 0;
    return found;
  }

  private expect(character: string): void {
    this.take(/[ \t]*/y);
    if (!this.text.startsWith(character, this.at)) this.fail('end', character);
    this.at += character.length;
  }

  private header(root: TomlTable): TomlTable {
    const isList = this.text.startsWith('[[', this.at);
    this.at += isList ? 2 : 1;

    const path = this.key();
    this.keyPath = [...path];
    for (const _ of isList ? ']]' : ']') this.expect(']');

    const last = path.pop() as string;
    const parent = this.tableAt(root, path);
    if (!isList) return this.tableAt(parent, [last]);

    const table: TomlTable = {};
    parent[last] = [...((getOwn(parent, last) ?? []) as TomlTable[]), table];
    return table;
  }

  /** Returns the table at a path, creating missing tables. An array of tables resolves to its last element. */
  private tableAt(from: TomlTable, path: readonly string[]): TomlTable {
    return path.reduce<TomlTable>((table, name) => {
      if (!Object.hasOwn(table, name)) table[name] = {};
      const found = table[name];
      const inner = Array.isArray(found) ? found.at(-1) : found;
      return isTomlTable(inner) ? inner : this.fail('noTable', name);
    }, from);
  }

  private pair(table: TomlTable): void {
    const from = this.at;
    const path = this.key();
    this.expect('=');
    this.take(/[ \t]*/y);

    const last = path.pop() as string;
    const parent = this.tableAt(table, path);
    if (Object.hasOwn(parent, last)) this.fail('twice', last, from);

    const outer = this.keyPath;
    this.keyPath = [...outer, ...path, last];
    parent[last] = this.value();
    this.keyPath = outer;
  }

  private key(): string[] {
    const path: string[] = [];
    do {
      this.take(/[ \t]*/y);
      const first = this.text[this.at];
      if (first === undefined) this.fail('noKey');
      path.push(first === '"' || first === "'" ? this.string(first) : (this.take(/[\w-]+/y) ?? this.fail('key')));
    } while (this.take(/[ \t]*\./y) !== undefined);
    return path;
  }

  private value(): unknown {
    const first = this.text[this.at];
    if (first === undefined) return this.fail('noValue');
    if (first === '"' || first === "'") return this.string(first);
    if (first === '[') return this.list();
    if (first === '{') return this.inlineTable();

    const from = this.at;
    const word = this.take(/0o[0-7_]+|0b[01_]+|[+-]?(\d[\w.:+-]*|[A-Za-z]+)/y) ?? '';
    if (word === 'true' || word === 'false') return word === 'true';

    return parseNumberOrDate(word.replaceAll('_', ''), this.options) ?? this.fail('value', word || first, from);
  }

  private string(quote: string): string {
    const isBasic = quote === '"';
    const long = this.take(isBasic ? /"""(?:\\[\s\S]|[^\\])*?"""/y : /'''[\s\S]*?'''/y);
    const text =
      long === undefined
        ? this.take(isBasic ? /"(?:\\.|[^"\\\r\n])*"/y : /'[^'\r\n]*'/y)
        : long.slice(2, -2).replace(/^(.)\r?\n/, '$1');
    if (text !== undefined) return isBasic ? unescaped(text.slice(1, -1)) : text.slice(1, -1);
    const end = this.text.indexOf('\n', this.at);
    if (end >= 0) this.fail('lineInText', quote, end);
    return this.fail('text', quote, this.text.length);
  }

  private list(): unknown[] {
    const items: unknown[] = [];
    this.at += 1;
    for (;;) {
      this.take(/(\s|#.*)*/y);
      if (this.at === this.text.length) this.fail('list');
      if (this.take(/\]/y)) return items;
      if (items.length > 0) {
        if (!this.take(/,/y)) this.fail('comma');
        this.take(/(\s|#.*)*/y);
        if (this.take(/\]/y)) return items;
      }
      items.push(this.value());
    }
  }

  private inlineTable(): TomlTable {
    const table: TomlTable = {};
    this.at += 1;
    while (this.take(/[ \t]*\}/y) === undefined) {
      if (Object.keys(table).length > 0) this.expect(',');
      this.take(/[ \t]*/y);
      this.pair(table);
    }
    return table;
  }
}

export const parseToml = (text: string, options: TomlParserOptions): TomlTable => new Reader(text, options).document();
