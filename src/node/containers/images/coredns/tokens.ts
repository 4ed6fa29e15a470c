// The Corefile tokenizer, and the reader that plugins use to parse their tokens.

export interface CorefileToken {
  /** The file that the token was imported from. Empty for the Corefile itself. */
  file: string;
  line: number;
  text: string;
}

/** Splits text into whitespace-separated tokens. Quotes preserve whitespace, and `#` starts a comment. */
export function tokenizeCorefile(text: string, file = ''): CorefileToken[] {
  const words: CorefileToken[] = [];
  const pattern = /#[^\n]*|"((?:\\[\s\S]|[^"\\])*)(?:"|$)|[^\s"#][^\s#]*|\n/g;
  let line = 1;
  for (const [found, quoted] of text.replace(/^\uFEFF/, '').matchAll(pattern)) {
    if (quoted !== undefined || !/^[#\n]/.test(found))
      words.push({ file, line, text: quoted?.replaceAll('\\"', '"') ?? found });
    line += found.split('\n').length - 1;
  }
  return words;
}

const countLineBreaks = ({ text }: CorefileToken): number => text.split('\n').length - 1;

/** A cursor over tokens. A block in braces after a plugin's arguments holds its properties. */
export class CorefileTokenReader {
  /** The index of the current token. */
  at = -1;
  private depth = 0;

  constructor(
    readonly words: CorefileToken[],
    readonly file: string,
  ) {}

  get word(): string {
    return this.words[this.at]?.text ?? '';
  }

  is(text: string): boolean {
    return this.word === text;
  }

  next(): boolean {
    if (this.at >= this.words.length - 1) return false;
    this.at += 1;
    return true;
  }

  /** Whether the current token is the first on its line. */
  get isNewLine(): boolean {
    const before = this.words[this.at - 1];
    const word = this.words[this.at];
    return (
      !before ||
      (word !== undefined && (before.file !== word.file || before.line + countLineBreaks(before) < word.line))
    );
  }

  /** Advances to the next token if it is on the same line. */
  nextArgument(): boolean {
    if (!this.next()) return false;
    if (this.at === 0 || !this.isNewLine) return true;
    this.at -= 1;
    return false;
  }

  /** Consumes the rest of the line, up to an opening brace. */
  rest(): string[] {
    const rest: string[] = [];
    while (this.nextArgument()) {
      if (this.is('{')) {
        this.at -= 1;
        break;
      }
      rest.push(this.word);
    }
    return rest;
  }

  /** Advances to the next property in the plugin's block. */
  nextProperty(): boolean {
    if (this.depth > 0) {
      this.next();
      if (!this.is('}')) return true;
      this.depth -= 1;
      return false;
    }
    if (!this.nextArgument()) return false;
    if (!this.is('{')) {
      this.at -= 1;
      return false;
    }
    this.next();
    if (this.is('}')) return false;
    this.depth += 1;
    return true;
  }

  /** Parses and validates a TTL argument, in seconds. */
  ttl(text: string): number {
    if (!/^-?\d+$/.test(text)) throw new Error(`strconv.Atoi: parsing ${JSON.stringify(text)}: invalid syntax`);
    const ttl = Number(text);
    if (ttl < 0 || ttl > 3600) throw this.error(`ttl must be in range [0, 3600]: ${ttl}`);
    return ttl;
  }

  private get place(): string {
    const word = this.words[this.at];
    return `${word?.file || this.file}:${word?.line ?? 0}`;
  }

  error = (what: string): Error => new Error(`${this.place} - Error during parsing: ${what}`);

  /** The error for too few or too many arguments. */
  argumentError = (): Error =>
    this.error(
      this.is('{')
        ? "Unexpected token '{', expecting argument"
        : `Wrong argument count or unexpected line ending after '${this.word}'`,
    );

  syntaxError = (expected: string): Error =>
    new Error(`${this.place} - Syntax error: Unexpected token '${this.word}', expecting '${expected}'`);
}
