// A YAML document with source positions, so that every error can be reported with its file, line and column.
import { type Document, type ErrorCode, isNode, isPair, isScalar, LineCounter, parseDocument, visit } from 'yaml';
import { isNestedDeeperThan, type Json } from '#lib/json.ts';
import { maxNestingDepth, nestingLimitMessage } from '#lib/limits.ts';
import type { SchemaValuePath, SchemaViolation } from './validate.ts';

export class LabError extends Error {
  override name = 'LabError';

  constructor(readonly faults: readonly string[]) {
    super(faults.join('\n'));
  }
}

/** Replacements for parser messages that only a programmer would understand. */
const friendlyMessages: Readonly<Partial<Record<ErrorCode, string>>> = {
  BLOCK_AS_IMPLICIT_KEY:
    'unexpected second key on this line: quote strings that contain a colon, and indent sibling keys equally',
  MULTILINE_IMPLICIT_KEY: 'this line has no key; check for a missing space after the colon',
  MULTIPLE_DOCS: 'only one YAML document is allowed',
};

/** Invisible characters that are not line breaks. Joiners, which emoji and some languages need, are allowed. */
const invisible = /[\x01-\x08\x0b\x0c\x0e-\x1f\x7f\u0085\u00ad\u200b\u2028\u2029]|(?!^)\ufeff/g;

/** Manifests often end with a separator, which starts an empty document. */
function withoutEmptyDocuments(text: string): string {
  const lines = text.split('\n');
  const last = lines.findLastIndex((line) => !/^((---|\.\.\.)(?!\S))?\s*(#|$)/.test(line));
  const separator = lines.findIndex((line, i) => i > last && line.startsWith('---'));
  return separator < 0 ? text : `${lines.slice(0, separator).join('\n')}\n`;
}

export class PositionedYaml {
  private readonly counter = new LineCounter();
  private readonly document: Document.Parsed;
  readonly value: Json;

  constructor(
    private readonly file: string,
    text: string,
  ) {
    const tooDeep = (): LabError => new LabError([`${file}: the file ${nestingLimitMessage}`]);
    try {
      this.document = parseDocument(withoutEmptyDocuments(text), { lineCounter: this.counter });
      if (this.document.errors.some(({ code }) => code === 'RESOURCE_EXHAUSTION')) throw tooDeep();
      this.value = this.readValue(text);
    } catch (error) {
      // The yaml package is recursive, and it refuses aliases that expand to too many nodes.
      if (error instanceof RangeError) throw tooDeep();
      throw error instanceof ReferenceError ? new LabError([`${file}: ${error.message}`]) : error;
    }
    if (isNestedDeeperThan(this.value, maxNestingDepth)) throw tooDeep();
  }

  private readValue(text: string): Json {
    const { errors } = this.document;
    const invalid = this.findInvalidCharacters(text);
    if (invalid.length > 0) throw new LabError(invalid);
    const faults = [
      ...errors.map(({ pos, message, code }) =>
        this.formatError(
          pos[0],
          friendlyMessages[code] ?? message.replace(/\n.*/s, '').replace(/ at line \d+, column \d+:?$/, ''),
        ),
      ),
      ...this.findUndefinedAliases(),
    ];
    if (faults.length > 0) throw new LabError(faults);
    return this.document.toJS();
  }

  /**
   * Finds characters that look right but are parsed differently or not at all: bytes in another encoding, and spaces
   * that YAML does not treat as whitespace.
   */
  private findInvalidCharacters(text: string): string[] {
    const other = text.indexOf('\0');
    if (other >= 0) return [this.formatError(other, 'invalid UTF-8; save the file as UTF-8')];
    const found = [...text.matchAll(invisible)].map(({ index, 0: letter }) =>
      this.formatError(
        index,
        `invisible character U+${letter.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}; remove it`,
      ),
    );
    visit(this.document, {
      Scalar: (_, { type, range }) => {
        const [from, to] = range ?? [0, 0];
        const at =
          type === 'PLAIN'
            ? text.slice(from, to).search(/^[\u00a0\u2007\u202f\u3000]|(?<=[:,-])[\u00a0\u2007\u202f\u3000]/)
            : -1;
        if (at >= 0)
          found.push(
            this.formatError(from + at, 'no-break space; replace it with a regular space, or quote the string'),
          );
      },
    });
    return found;
  }

  /** Finds aliases whose anchor is not defined. */
  private findUndefinedAliases(): string[] {
    const lost: string[] = [];
    visit(this.document, {
      Alias: (_, alias) => {
        if (!alias.resolve(this.document))
          lost.push(
            this.formatError(
              alias.range?.[0] ?? 0,
              `anchor &${alias.source} is not defined; quote strings that start with *`,
            ),
          );
      },
    });
    return lost;
  }

  /** Throws a LabError if there are any errors. */
  throwIfInvalid(faults: readonly SchemaViolation[]): void {
    if (faults.length > 0) throw new LabError(faults.map((fault) => this.describeViolation(fault)));
  }

  /** Requires the value of this key to match the file name. */
  requireFileName(key: string): void {
    const name = this.file.slice(this.file.lastIndexOf('/') + 1).replace(/\.yaml$/, '');
    if (this.value[key] !== name) this.throwIfInvalid([{ path: [key], message: `must match the file name "${name}"` }]);
  }

  /** Requires the IDs in a list to be unique. `noun` is the noun for one entry in the error message. */
  requireUniqueIds(list: string, noun: string): void {
    const ids: string[] = this.value[list].map(({ id }: Json) => id);
    this.throwIfInvalid(
      ids.flatMap((id, i): SchemaViolation[] =>
        ids.indexOf(id) === i ? [] : [{ path: [list, i, 'id'], message: `duplicate ${noun} id "${id}"` }],
      ),
    );
  }

  describeViolation({ path, message, key }: SchemaViolation): string {
    return this.formatError(key ? this.keyAt(path) : this.valueAt(path), message);
  }

  private formatError(offset: number, message: string): string {
    const { line, col } = this.counter.linePos(offset);
    return `${this.file}:${line}:${col}: ${message}`;
  }

  private valueAt(path: SchemaValuePath): number {
    // A key such as `1` is a number in the document, but a string in its value.
    const withNumbers = path.map((step) => (/^\d+$/.test(String(step)) ? Number(step) : step));
    const node =
      path.length === 0
        ? this.document.contents
        : (this.document.getIn(path, true) ?? this.document.getIn(withNumbers, true));
    return isNode(node) ? (node.range?.[0] ?? 0) : 0;
  }

  private keyAt(path: SchemaValuePath): number {
    const parent = this.document.getIn(path.slice(0, -1), true);
    let found = this.valueAt(path);
    const map = path.length === 1 ? this.document.contents : parent;
    if (isNode(map)) {
      visit(map, {
        Pair(_, pair) {
          if (isPair(pair) && isScalar(pair.key) && pair.key.value === path.at(-1))
            found = pair.key.range?.[0] ?? found;
          return visit.SKIP;
        },
      });
    }
    return found;
  }
}
