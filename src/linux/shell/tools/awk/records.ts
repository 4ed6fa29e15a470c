// Splits awk input into records and fields, and keeps `$0` and the fields in sync.
import type { CompiledRegex } from '../../regexp/index.ts';
import { type InputSource, LineReader, readAll, TextSource } from '../../streams.ts';
import type { ShellProgram } from '../../tasks.ts';
import { compileAwkRegex } from './lexer.ts';
import { type AwkValue, fromInput } from './values.ts';

/** Splits text on a separator. A space matches any run of whitespace; any other single character is literal. */
export function splitFields(text: string, separator: string | CompiledRegex): string[] {
  if (separator === ' ') return text.match(/[^ \t\n]+/g) ?? [];
  if (text === '') return [];
  if (separator === '') return [...text];
  if (typeof separator === 'string' && separator.length === 1 && separator !== '\\') return text.split(separator);

  const pattern = typeof separator === 'string' ? compileAwkRegex(separator) : separator;
  const out: string[] = [];
  let from = 0;
  for (const { index, end } of pattern.all(text)) {
    if (end === index) continue;
    out.push(text.slice(from, index));
    from = end;
  }

  return [...out, text.slice(from)];
}

/** Reads records from one input: lines, paragraphs, or the text between matches of RS. */
export class AwkRecordReader {
  private lines: LineReader | undefined;
  private rest: string[] | undefined;

  constructor(private readonly source: InputSource) {}

  static of(text: string): AwkRecordReader {
    return new AwkRecordReader(new TextSource(text));
  }

  /** Returns a buffered record, or undefined if reading would block. */
  take(separator: string): string | undefined {
    return separator === '\n' ? this.lines?.take() : this.rest?.shift();
  }

  *next(separator: string): ShellProgram<string | undefined> {
    if (separator.length === 1 && !this.rest) {
      this.lines ??= new LineReader(this.source, separator);
      return yield* this.lines.more();
    }
    this.rest ??= this.split(yield* readAll(this.source), separator);
    return this.rest.shift();
  }

  private split(text: string, separator: string): string[] {
    if (separator === '') {
      const whole = text.replace(/^\n+|\n+$/g, '');
      return whole === '' ? [] : whole.split(/\n{2,}/);
    }
    const out = splitFields(text, compileAwkRegex(separator));
    const last = out.at(-1);
    if (last === '' || last === '\n') out.pop();
    else if (last !== undefined) out[out.length - 1] = last.replace(/\n$/, '');
    return out;
  }

  close(): void {
    this.source.close();
  }
}

/** `$0` and its fields. */
export class AwkRecord {
  private text = '';
  private fields: AwkValue[] | undefined;
  private isStale = false;

  constructor(
    private readonly separator: () => string,
    private readonly outputSeparator: () => string,
    private readonly toText: (value: AwkValue) => string,
    private readonly isParagraph: () => boolean,
  ) {}

  set(text: string): void {
    this.text = text;
    this.fields = undefined;
    this.isStale = false;
  }

  private get all(): AwkValue[] {
    if (!this.fields) {
      const separator = this.separator();
      // In paragraph mode, a newline separates fields in addition to FS.
      const both =
        this.isParagraph() && separator !== ' '
          ? compileAwkRegex(`(${separator.length === 1 ? `[${separator}]` : separator})|\n`)
          : separator;
      this.fields = splitFields(this.text, both).map(fromInput);
    }
    return this.fields;
  }

  get count(): number {
    return this.all.length;
  }

  set count(number: number) {
    const { all } = this;
    while (all.length < number) all.push(undefined);
    all.length = number;
    this.isStale = true;
  }

  get whole(): string {
    if (this.isStale) this.text = this.all.map(this.toText).join(this.outputSeparator());
    this.isStale = false;
    return this.text;
  }

  get(index: number): AwkValue {
    return index === 0 ? fromInput(this.whole) : this.all[index - 1];
  }

  assign(index: number, value: AwkValue): void {
    if (index === 0) {
      this.set(this.toText(value));
      return;
    }
    if (index > this.all.length) this.count = index;
    this.all[index - 1] = value;
    this.isStale = true;
  }
}
