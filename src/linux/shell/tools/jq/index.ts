// The `jq` command.
import { textBefore } from '#lib/strings.ts';
import { KilledBySignal } from '../../flow.ts';
import { type CommandCall, FileError, type ShellCommand } from '../../machine.ts';
import { BufferedWriter, readAll, yieldToScheduler } from '../../streams.ts';
import type { ShellProgram } from '../../tasks.ts';
import { reportUnsimulated } from '../realOptions.ts';
import type { JqNode } from './ast.ts';
import type { JqHost } from './evaluator.ts';
import { jqNativeFunctions } from './functions.ts';
import { JqInterpreter, JqOutOfMemory } from './interpreter.ts';
import { formatJqJson, JqJsonError, JqJsonReader } from './json.ts';
import { JqSyntaxError } from './lexer.ts';
import { getJqLibrary } from './library.ts';
import { callsInput, checkNames } from './names.ts';
import { JqHalt } from './native.ts';
import { type JqOptions, JqUnsimulatedOption, JqUsageError, parseJqOptions, usage } from './options.ts';
import { parseJqProgram } from './parser.ts';
import { createRootScope } from './scope.ts';
import { isTrue, JqError, type JqValue } from './values.ts';

const knownNames = (): Set<string> =>
  new Set([
    ...Object.keys(jqNativeFunctions),
    ...getJqLibrary().map(({ name, parameters }) => `${name}/${parameters.length}`),
    '$ENV',
    '$__loc__',
  ]);

/** Formats a compile error as jq does, with carets under the offending part of the line. */
function formatCompileError(text: string, problem: JqSyntaxError): string {
  if (problem.at < 0) return `jq: error: ${problem.message}\njq: 1 compile error\n`;
  const line = text.slice(0, problem.at).split('\n').length;
  const begin = text.lastIndexOf('\n', problem.at - 1) + 1;
  const shown = textBefore(text.slice(begin), '\n');
  const marks =
    ' '.repeat(problem.at - begin) + '^'.repeat(Math.max(1, Math.min(problem.end, begin + shown.length) - problem.at));
  return `jq: error: ${problem.message} at <top-level>, line ${line}, column ${problem.at - begin + 1}:\n    ${shown}\n    ${marks}\njq: 1 compile error\n`;
}

/** Reads the values of all inputs in sequence. */
class Inputs {
  status = 0;
  line = 0;
  fileName: JqValue = null;
  private reader: JqJsonReader | undefined;
  private lines: string[] = [];

  constructor(
    private readonly call: CommandCall,
    private readonly texts: { name: JqValue; text: string }[],
    private readonly isRaw: boolean,
  ) {}

  next(): JqValue | undefined {
    for (;;) {
      const value = this.isRaw ? this.lines.shift() : this.value();
      if (value !== undefined) return value;
      const file = this.texts.shift();
      if (!file) return undefined;
      this.fileName = file.name;
      if (this.isRaw) this.lines = file.text === '' ? [] : file.text.replace(/\n$/, '').split('\n');
      else this.reader = new JqJsonReader(file.text);
    }
  }

  private value(): JqValue | undefined {
    try {
      const value = this.reader?.next();
      this.line = this.reader?.line ?? 0;
      return value;
    } catch (error) {
      if (!(error instanceof JqJsonError)) throw error;
      this.call.err.push(`jq: parse error: ${error.message}\n`);
      this.status = 5;
      this.texts.length = 0;
      this.reader = undefined;
      return undefined;
    }
  }
}

function* readInputs(
  call: CommandCall,
  { files }: JqOptions,
): ShellProgram<{ texts: { name: JqValue; text: string }[]; status: number }> {
  const texts: { name: JqValue; text: string }[] = [];
  let status = 0;
  if (files.length === 0) texts.push({ name: null, text: yield* readAll(call.input) });
  for (const name of files) {
    try {
      texts.push({ name, text: name === '-' ? yield* readAll(call.input) : call.shell.readFile(name) });
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      call.err.push(`jq: error: Could not open file ${name}: ${error.message}\n`);
      status = 2;
    }
  }
  return { texts, status };
}

class JqRunner {
  private last: JqValue | undefined;
  status = 0;

  constructor(
    private readonly call: CommandCall,
    private readonly settings: JqOptions,
    private readonly jq: JqInterpreter,
    private readonly inputs: Inputs,
    private readonly printer: BufferedWriter,
  ) {}

  *each(program: JqNode): ShellProgram<void> {
    const { settings, inputs } = this;
    if (settings.isNull) yield* this.one(program, null);
    else if (settings.slurps) {
      const all: JqValue[] = [];
      for (let value = inputs.next(); value !== undefined; value = inputs.next()) all.push(value);
      if (inputs.status === 0) yield* this.one(program, settings.isRaw ? all.map((line) => `${line}\n`).join('') : all);
    } else for (let value = inputs.next(); value !== undefined; value = inputs.next()) yield* this.one(program, value);
  }

  private *one(program: JqNode, value: JqValue): ShellProgram<void> {
    const { settings, printer } = this;
    try {
      for (const item of this.jq.allWithPauses(program, value)) {
        if (item === 'pause') {
          yield* yieldToScheduler(50);
          continue;
        }

        const out = item.value;
        this.last = out;
        const isText = settings.printsRaw && typeof out === 'string';
        const text = isText ? out : formatJqJson(out, settings.style);
        if (printer.add((settings.isSequence ? '\x1e' : '') + text + settings.end)) yield* printer.flush();
        if (this.jq.shouldYield) yield* yieldToScheduler(50);
      }
    } catch (error) {
      if (!(error instanceof JqError)) throw error;
      yield* printer.flush();
      const where = settings.isNull ? '<unknown>' : `${this.inputs.fileName ?? '<stdin>'}:${this.inputs.line}`;
      const detail =
        typeof error.value === 'string' ? `: ${error.value}` : ` (not a string): ${formatJqJson(error.value)}`;
      this.call.err.push(`jq: error (at ${where})${detail}\n`);
      this.status = 5;
    }
  }

  /** The exit status. With `-e`, it depends on the last output value. */
  get result(): number {
    if (this.status !== 0 || !this.settings.setsExitStatus) return this.status;
    return this.last === undefined ? 4 : isTrue(this.last) ? 0 : 1;
  }
}

function* run(call: CommandCall, settings: JqOptions): ShellProgram<number> {
  const program = parseJqProgram(settings.program);
  const variables = new Map<string, JqValue>(settings.named);
  variables.set(
    'ARGS',
    new Map<string, JqValue>([
      ['positional', settings.positional],
      ['named', new Map(settings.named)],
    ]),
  );

  checkNames(program, new Set([...knownNames(), ...[...variables.keys()].map((name) => `$${name}`)]));
  // With -n, the rest of a piped script or of a loop's input must stay unread.
  const hasInput = !settings.isNull || callsInput(program);
  const { texts, status } = hasInput ? yield* readInputs(call, settings) : { texts: [], status: 0 };
  const inputs = new Inputs(call, texts, settings.isRaw);
  const host: JqHost = {
    input: () => inputs.next(),
    debug: (text) => call.err.push(text),
    now: () => call.shell.machine.now() / 1000,
    environment: new Map(Object.entries(call.env)),
    get line() {
      return inputs.line;
    },
    get fileName() {
      return inputs.fileName;
    },
  };
  const printer = new BufferedWriter(call.out);
  const runner = new JqRunner(
    call,
    settings,
    new JqInterpreter(host, { parent: createRootScope(getJqLibrary()), variables }),
    inputs,
    printer,
  );
  try {
    yield* runner.each(program);
  } catch (error) {
    if (error instanceof JqOutOfMemory) {
      yield* printer.flush();
      call.err.push('jq: error: cannot allocate memory\n');
      throw new KilledBySignal('ABRT');
    }
    if (!(error instanceof JqHalt)) throw error;
    yield* printer.flush();
    if (error.value !== undefined && error.value !== null)
      call.err.push(typeof error.value === 'string' ? error.value : `${formatJqJson(error.value)}\n`);
    return error.status;
  }

  yield* printer.flush();
  return inputs.status || status || runner.result;
}

export const jq: ShellCommand = function* (call) {
  let text = '';
  try {
    const settings = parseJqOptions(call);
    if (typeof settings === 'string') {
      call.out.push(settings);
      return 0;
    }
    text = settings.program;
    return yield* run(call, settings);
  } catch (error) {
    if (error instanceof JqUnsimulatedOption) return reportUnsimulated(call, error.message, 'Use tostream.');
    if (error instanceof JqUsageError) {
      call.err.push(
        error.message === ''
          ? usage
          : `jq: ${error.message}\n${error.isBare ? '' : 'Use jq --help for help with command-line options,\nor see the jq manpage, or online docs at https://jqlang.org\n'}`,
      );
      return 2;
    }
    if (!(error instanceof JqSyntaxError)) throw error;
    call.err.push(formatCompileError(text, error));
    return 3;
  }
};
