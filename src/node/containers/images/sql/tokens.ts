// The SQL tokenizer and token reader.
export type SqlToken = { sort: 'name' | 'sign' | 'string' | 'number'; text: string };

/** An SQL error, with both PostgreSQL's message and MySQL's code and message. */
export class SqlError extends Error {
  constructor(
    readonly postgres: string,
    readonly mysql: readonly [code: number, state: string, text: string],
    /** The token at which the error was detected. */
    readonly near = '',
  ) {
    super(postgres);
  }
}

/** Tokenizes SQL. Double quotes delimit a string in MySQL and an identifier in PostgreSQL. */
export function tokenizeSql(text: string, dialect: 'postgres' | 'mysql'): SqlToken[] {
  const found = text.matchAll(
    /--[^\n]*|\/\*[\s\S]*?\*\/|'((?:[^']|'')*)'|"([^"]*)"|`([^`]*)`|(\d+(?:\.\d+)?)|([\p{L}_][\p{L}\p{N}_$]*)|(<>|<=|>=|!=|\|\||::|[^\s])/gu,
  );
  return [...found].flatMap(([, string, quoted, ticked, number, name, sign]): SqlToken[] => {
    if (string !== undefined) return [{ sort: 'string', text: string.replaceAll("''", "'") }];
    if (number !== undefined) return [{ sort: 'number', text: number }];
    if (sign !== undefined) return [{ sort: 'sign', text: sign }];
    if (quoted !== undefined && dialect === 'mysql') return [{ sort: 'string', text: quoted }];
    const own = quoted ?? ticked;
    return own !== undefined
      ? [{ sort: 'name', text: own }]
      : name !== undefined
        ? [{ sort: 'name', text: name.toLowerCase() }]
        : [];
  });
}

/** Splits SQL into statements, without their semicolons. */
export const splitSqlStatements = (text: string): string[] =>
  (text.match(/(?:'(?:[^']|'')*'|"[^"]*"|`[^`]*`|[^;'"`])+/g) ?? []).map((each) => each.trim()).filter(Boolean);

/** A cursor over a list of tokens. */
export class SqlTokenReader {
  /** The number of tokens consumed. */
  at = 0;

  constructor(private readonly words: readonly SqlToken[]) {}

  get next(): SqlToken | undefined {
    return this.words[this.at];
  }

  /** Consumes these tokens if they come next, and returns whether it did. */
  take(...texts: readonly string[]): boolean {
    const fits = texts.every(
      (text, i) => this.words[this.at + i]?.sort !== 'string' && this.words[this.at + i]?.text.toLowerCase() === text,
    );
    if (fits) this.at += texts.length;
    return fits;
  }

  need(text: string): void {
    if (!this.take(text)) throw this.wrong();
  }

  word(): SqlToken {
    const found = this.next;
    if (!found) throw this.wrong();
    this.at++;
    return found;
  }

  /** Reads `name` or `schema.name` and returns the last part. */
  name(): string {
    return this.qualifiedName().at(-1) as string;
  }

  /** Returns the parts of a name such as `test.messages`. */
  qualifiedName(): string[] {
    const { text, sort } = this.word();
    if (sort === 'sign' || sort === 'number') throw this.wrong();
    const parts = [text];
    while (this.take('.')) parts.push(this.word().text);
    return parts;
  }

  /** Returns the source text of the tokens consumed since an index, without spaces. */
  since(from: number): string {
    return this.words
      .slice(from, this.at)
      .map(({ text, sort }) => (sort === 'string' ? `'${text}'` : text))
      .join('');
  }

  /** Skips past the matching closing parenthesis. */
  skipBrackets(): void {
    for (let depth = 1; depth > 0;) {
      const { text, sort } = this.word();
      if (sort === 'sign') depth += text === '(' ? 1 : text === ')' ? -1 : 0;
    }
  }

  wrong(): SqlError {
    const near = this.next?.text;
    const rest = this.words
      .slice(this.at)
      .map(({ text }) => text)
      .join(' ');
    return new SqlError(
      near === undefined ? 'syntax error at end of input' : `syntax error at or near "${near}"`,
      [
        1064,
        '42000',
        `You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '${rest}' at line 1`,
      ],
      near ?? '',
    );
  }
}
