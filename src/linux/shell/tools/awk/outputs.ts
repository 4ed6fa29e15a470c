// Output for awk: stdout, files and pipes to commands. A command runs on its buffered input when the pipe is closed.
import { type CommandCall, FileError } from '../../machine.ts';
import { BufferedWriter, CallbackSink, TextSource } from '../../streams.ts';
import type { ShellProgram } from '../../tasks.ts';
import { AwkError } from './lexer.ts';
import { AwkRecordReader } from './records.ts';

interface OutputTarget {
  how: '>' | '>>' | '|';
  name: string;
}

export class AwkOutputs {
  private readonly printer: BufferedWriter;
  private readonly files = new Map<string, string[]>();
  private readonly commands = new Map<string, string[]>();

  constructor(private readonly call: CommandCall) {
    this.printer = new BufferedWriter(call.out);
  }

  *flush(): ShellProgram<void> {
    yield* this.printer.flush();
  }

  *print(text: string, to: OutputTarget | undefined): ShellProgram<void> {
    if (!to || to.name === '/dev/stdout' || to.name === '-') {
      if (this.printer.add(text)) yield* this.printer.flush();
    } else if (to.name === '/dev/stderr') {
      yield* this.printer.flush();
      this.call.err.push(text);
    } else if (to.how === '|') this.partsOf(this.commands, to.name, () => []).push(text);
    else this.partsOf(this.files, to.name, () => this.openOutput(to)).push(text);
  }

  private partsOf(all: Map<string, string[]>, name: string, begin: () => string[]): string[] {
    return all.getOrInsertComputed(name, begin);
  }

  /** Opens an output file, creating it on the first write. Returns its initial contents. */
  private openOutput({ how, name }: OutputTarget): string[] {
    const { files } = this.call.shell.machine;
    const path = this.call.shell.resolve(name);
    try {
      const before = how === '>>' && files.stat(path) ? files.read(path) : '';
      files.write(path, before);
      return [before];
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      throw new AwkError(`cannot open "${name}" for output (${error.message})`);
    }
  }

  private save(name: string): void {
    const parts = this.files.get(name);
    if (parts && name !== '/dev/null')
      this.call.shell.machine.files.write(this.call.shell.resolve(name), parts.join(''));
    this.files.delete(name);
  }

  *run(command: string, input: string | undefined, capture?: (text: string) => void): ShellProgram<number> {
    yield* this.flush();
    for (const [name, parts] of this.files)
      if (name !== '/dev/null') this.call.shell.machine.files.write(this.call.shell.resolve(name), parts.join(''));
    const out = capture ? new CallbackSink(capture) : this.call.out;
    const child = this.call.shell.subshell();
    return yield* child.guarded(command, {
      input: input === undefined ? this.call.input : new TextSource(input),
      out,
      err: this.call.err,
      more: new Map(),
    });
  }

  *outputOf(command: string): ShellProgram<string> {
    const parts: string[] = [];
    yield* this.run(command, undefined, (text) => parts.push(text));
    return parts.join('');
  }

  /** Opens a file for reading records, after flushing pending output to it. */
  /** Throws FileError. */
  opened(name: string): AwkRecordReader {
    this.save(name);
    return AwkRecordReader.of(this.call.shell.readFile(name));
  }

  *close(name: string): ShellProgram<number | undefined> {
    const given = this.commands.get(name);
    this.commands.delete(name);
    if (given) return yield* this.run(name, given.join(''));
    if (!this.files.has(name)) return undefined;
    this.save(name);
    return 0;
  }

  *end(): ShellProgram<void> {
    yield* this.flush();
    for (const name of [...this.files.keys()]) this.save(name);
    for (const name of [...this.commands.keys()]) yield* this.close(name);
  }
}
