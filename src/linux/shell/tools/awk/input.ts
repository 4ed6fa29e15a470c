// Input for awk: the file operands and the sources of `getline`.

import type { ShellProgram } from '../../tasks.ts';
import { ignoreFileError, mapFileError } from '../fileErrors.ts';
import type { AwkExpression } from './ast.ts';
import type { AwkEvaluator } from './evaluator.ts';
import { AwkError } from './lexer.ts';
import { AwkRecordReader } from './records.ts';
import { type AwkValue, fromInput, toAwkNumber } from './values.ts';

export class AwkInput {
  private readonly sources = new Map<string, AwkRecordReader>();
  private main: AwkRecordReader | undefined;
  private operand = 1;
  private hasFiles = false;

  constructor(private readonly awk: AwkEvaluator) {}

  /** Abandons the current file, for `nextfile`. */
  leave(): void {
    this.main = undefined;
  }

  private count(names: readonly string[]): void {
    for (const name of names) this.awk.set(name, toAwkNumber(this.awk.get(name)) + 1);
  }

  *getline({ from, source, target }: Extract<AwkExpression, { type: 'getline' }>): ShellProgram<AwkValue> {
    const name = source ? this.awk.toText(yield* this.awk.value(source)) : '';
    let line: string | undefined;
    if (from === 'main') line = yield* this.next();
    else {
      const key = `${from} ${name}`;
      const records = this.sources.get(key) ?? (yield* this.open(from, name));
      if (!records) return -1;
      this.sources.set(key, records);
      line = yield* records.next(this.awk.text('RS'));
      if (line !== undefined && from === 'command') this.count(['NR']);
    }
    if (line === undefined) return 0;
    if (target) yield* this.awk.assign(target, fromInput(line));
    else this.awk.record.set(line);
    return 1;
  }

  private *open(from: 'file' | 'command', name: string): ShellProgram<AwkRecordReader | undefined> {
    if (from === 'command') return AwkRecordReader.of(yield* this.awk.outputs.outputOf(name));
    if (name === '-' || name === '/dev/stdin') return new AwkRecordReader(this.awk.call.input);
    return ignoreFileError(() => this.awk.outputs.opened(name));
  }

  /** Implements `close()` for an input or output file or command. */
  *close(name: string): ShellProgram<number> {
    const wasRead = [`file ${name}`, `command ${name}`].filter((key) => this.sources.delete(key)).length > 0;
    const status = yield* this.awk.outputs.close(name);
    return status ?? (wasRead ? 0 : -1);
  }

  /** Returns the next record from the file operands. `var=value` operands are applied when they are reached. */
  *next(): ShellProgram<string | undefined> {
    const separator = this.awk.text('RS');
    for (;;) {
      let line = this.main?.take(separator);
      if (line === undefined && this.main) {
        yield* this.awk.outputs.flush();
        line = yield* this.main.next(separator);
      }
      if (line !== undefined) {
        this.count(['NR', 'FNR']);
        return line;
      }
      if (!this.nextFile()) return undefined;
    }
  }

  private nextFile(): boolean {
    const names = this.awk.list('ARGV');
    for (; this.operand < toAwkNumber(this.awk.cell('ARGC').value); this.operand += 1) {
      const name = this.awk.toText(names.get(String(this.operand)));
      const [, variable, value = ''] = /^([A-Za-z_]\w*)=([\s\S]*)$/.exec(name) ?? [];
      if (variable) this.awk.set(variable, fromInput(value));
      else if (name !== '') {
        this.operand += 1;
        this.begin(name, name === '-' ? new AwkRecordReader(this.awk.call.input) : this.named(name));
        return true;
      }
    }
    if (this.hasFiles) return false;
    this.begin('', new AwkRecordReader(this.awk.call.input));
    return true;
  }

  private named(name: string): AwkRecordReader {
    return mapFileError(
      () => this.awk.outputs.opened(name),
      (error) => new AwkError(`${error.code === 'EISDIR' ? 'read error' : `cannot open ${name}`} (${error.message})`),
    );
  }

  private begin(name: string, records: AwkRecordReader): void {
    this.hasFiles = true;
    this.main = records;
    this.awk.set('FNR', 0);
    this.awk.set('FILENAME', name);
  }
}
