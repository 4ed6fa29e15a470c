// The `awk` command, modeled on mawk.
import { FileError, type ShellCommand } from '../../machine.ts';
import { printToolError } from '../options.ts';
import { defineTool } from '../tool.ts';
import { AwkArray } from './arrays.ts';
import { AwkInterpreter } from './interpreter.ts';
import { AwkError, expandAwkEscapes } from './lexer.ts';
import { parseAwkProgram } from './parser.ts';
import { fromInput } from './values.ts';

const usage = `Usage: mawk [Options] [Program] [file ...]

Program:
    The -f option value is the name of a file containing program text.
    If no -f option is given, a "--" ends option processing; the following
    parameters are the program text.

Options:
    -f program-file  Program  text is read from file instead of from the
                     command-line.  Multiple -f options are accepted.
    -F value         sets the field separator, FS, to value.
    -v var=value     assigns value to program variable var.
    --               unambiguous end of options.

    Implementation-specific options are prefixed with "-W".  They can be
    abbreviated:

    -W version       show version information and exit.
    -W dump          show assembler-like listing of program and exit.
    -W help          show this message and exit.
    -W interactive   set unbuffered output, line-buffered input.
    -W exec file     use file as program as well as last option.
    -W random=number set initial random seed.
    -W sprintf=number adjust size of sprintf buffer.
    -W posix_space   do not consider "\\n" a space.
    -W usage         show this message and exit.
`;
const version = `mawk 1.3.4 20200120
Copyright 2008-2019,2020, Thomas E. Dickey
Copyright 1991-1996,2014, Michael D. Brennan

`;

/** The build details that mawk prints to stderr with its version. */
const buildInfo = `random-funcs:       srandom/random
regex-funcs:        internal
compiled limits:
sprintf buffer      8192
maximum-integer     2147483647
`;

export const awk: ShellCommand = defineTool(
  ['f|file=', 'F|field-separator=', 'v|assign=', 'W=', 'version'],
  function* (call, options) {
    if (options.has('version') || options.value('W') === 'version') {
      call.out.push(version);
      call.err.push(buildInfo);
      return 0;
    }
    const [first, ...others] = options.words;
    if (first === undefined && !options.has('f')) {
      call.err.push(usage);
      return 0;
    }
    let runner: AwkInterpreter | undefined;
    try {
      const text = options.has('f')
        ? options
            .values('f')
            .map((path) => call.shell.readFile(path))
            .join('\n')
        : (first as string);
      runner = new AwkInterpreter(parseAwkProgram(text), call);
      const operands = [call.name, ...(options.has('f') ? options.words : others)];
      runner.cell('ARGV').list = new AwkArray(operands.map((word, i) => [String(i), fromInput(word)]));
      runner.set('ARGC', operands.length);
      const separator = options.value('F');
      if (separator !== undefined) runner.set('FS', separator === 't' ? '\t' : expandAwkEscapes(separator));
      for (const given of options.values('v')) {
        if (!/^[A-Za-z_]\w*=/.test(given)) throw new AwkError(`improper assignment: -v ${given}`);
        runner.set(
          given.slice(0, given.indexOf('=')),
          fromInput(expandAwkEscapes(given.slice(given.indexOf('=') + 1))),
        );
      }
      return yield* runner.execute();
    } catch (thrown) {
      yield* runner?.outputs.flush() ?? [];
      // A RangeError means that a string or array exceeded the JavaScript size limit.
      const error =
        thrown instanceof RangeError && /^Invalid|^Map/.test(thrown.message)
          ? new AwkError('run time error: out of memory')
          : thrown;
      if (error instanceof AwkError) {
        const place =
          runner && error.message.startsWith('run time error')
            ? `\n\tFILENAME="${runner.text('FILENAME')}" FNR=${runner.text('FNR')} NR=${runner.text('NR')}`
            : '';
        return printToolError(call, error.message + place, error.status);
      }
      if (error instanceof FileError)
        return printToolError(call, `cannot open ${options.value('f')} (${error.message})`, 2);
      throw error;
    }
  },
  { inOrder: true, usageStatus: 2 },
);
