// The python3 command: its options, the source of the program, and CPython's error messages.
import { FileError } from '../machine.ts';
import type { ShellProgram } from '../program.ts';
import { readAll } from '../streams.ts';
import type { CommandCall } from '../types.ts';
import { createPythonBuiltins } from './builtins.ts';
import { str } from './format.ts';
import { PythonInterpreter } from './interpreter.ts';
import { PythonSyntaxError } from './lexer.ts';
import { createModuleLoader } from './modules/index.ts';
import { jsonToolSource } from './modules/json.ts';
import { parsePython } from './parser.ts';
import { type PythonInstallation, PythonProcess } from './process.ts';
import { getExceptionClass, itemsOf, PyException, type PyModule } from './values.ts';

/** The number of loop iterations and calls between two pauses. */
const stepsPerPause = 200;

interface PythonSource {
  text: string;
  /** The file name in error messages. */
  name: string;
}

function formatTraceback({ frames = [], value }: PyException, { text, name }: PythonSource): string {
  const lines = name.startsWith('<') ? [] : text.split('\n');
  const entries = frames.slice(-20).map(({ name: caller, line }) => {
    const code = lines[line - 1]?.trim();
    return `  File "${name}", line ${line}, in ${caller}\n${code ? `    ${code}\n` : ''}`;
  });
  const message = str(value);
  return `Traceback (most recent call last):\n${entries.join('')}${value.type.name}${message && `: ${message}`}\n`;
}

/** Prints an uncaught error as CPython does, and returns the exit status. */
function reportError(process: PythonProcess, error: unknown, source: PythonSource): number {
  const fail = (text: string): number => {
    process.print(text, 'stderr');
    return 1;
  };
  if (error instanceof PythonSyntaxError) {
    if (error.isUnsupported) process.reportGap(error.message);
    const kind = /indent/.test(error.message) ? 'IndentationError' : 'SyntaxError';
    const code = source.text.split('\n')[error.line - 1]?.trim() ?? '';
    const message = error.isUnsupported ? 'invalid syntax' : error.message;
    return fail(`  File "${source.name}", line ${error.line}\n    ${code}\n${kind}: ${message}\n`);
  }
  if (error instanceof RangeError)
    return fail(/stack/.test(error.message) ? 'RecursionError: maximum recursion depth exceeded\n' : 'MemoryError\n');
  if (!(error instanceof PyException)) throw error;
  if (!error.value.type.isA(getExceptionClass('SystemExit'))) return fail(formatTraceback(error, source));
  const [code = null] = itemsOf(error.value.fields.get('args') ?? []);
  return code === null || typeof code === 'bigint' || typeof code === 'boolean'
    ? Number(code) & 255
    : fail(`${str(code)}\n`);
}

function* runSource(process: PythonProcess, source: PythonSource): ShellProgram<number> {
  const module = createModuleLoader(process);
  let steps = 0;
  const interpreter = new PythonInterpreter({
    builtins: createPythonBuiltins(process, module('sys') as PyModule),
    module,
    *step() {
      if (++steps % stepsPerPause === 0) yield* process.installation.pause(process);
    },
    allocate: (bytes) => process.installation.allocate(bytes, process),
    reportGap: (name) => process.reportGap(name),
  });
  process.measureMemory = () => interpreter.size;
  try {
    yield* interpreter.run(parsePython(source.text), source.name);
    process.flush();
    return 0;
  } catch (error) {
    if (error instanceof PyException) process.flush();
    return reportError(process, error, source);
  }
}

/** Splits the command line into the interpreter's own options and the rest, which starts with the program. */
export function splitPythonOptions({ args, env }: CommandCall): { words: readonly string[]; isUnbuffered: boolean } {
  const count = args.findIndex((word) => !/^-[uBEIOqsS]+$/.test(word));
  const options = count < 0 ? args : args.slice(0, count);
  return {
    words: args.slice(options.length),
    isUnbuffered: options.join('').includes('u') || Boolean(env.PYTHONUNBUFFERED),
  };
}

export function* runPython(call: CommandCall, installation: PythonInstallation): ShellProgram<number> {
  const { words, isUnbuffered } = splitPythonOptions(call);
  const [first = '', second = '', ...rest] = words;
  const start = (argv: readonly string[]): PythonProcess => new PythonProcess(call, installation, argv, isUnbuffered);
  if (first === '--version' || first === '-V') {
    call.out.push(`Python ${installation.version}\n`);
    return 0;
  }

  if (first === '-c') return yield* runSource(start([first, ...rest]), { text: second, name: '<string>' });
  if (first === '-m' && second === 'json.tool')
    return yield* runSource(start([second, ...rest]), { text: jsonToolSource, name: '<json.tool>' });
  if (first === '-m') {
    call.err.push(`${call.name}: No module named ${second}\n`);
    if (/^(http\.server|venv|pip|pdb|unittest|base64|py_compile)$/.test(second)) start([]).reportGap(`-m ${second}`);
    return 1;
  }

  if (first === '' || first === '-')
    return yield* runSource(start([first, ...words.slice(1)]), { text: yield* readAll(call.input), name: '<stdin>' });
  const name = call.shell.resolve(first);
  let text: string;
  try {
    text = call.shell.readFile(first);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    call.err.push(
      `${call.name}: can't open file '${name}': [Errno ${error.code === 'EACCES' ? 13 : 2}] ${error.message}\n`,
    );
    return 2;
  }

  return yield* runSource(start(words), { text, name });
}
