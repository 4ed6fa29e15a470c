// Helpers for GNU-style commands: option parsing, input files and standard error messages.
import { type CommandCall, FileError, type ShellCommand } from '../machine.ts';
import { type InputSource, readAll } from '../streams.ts';
import type { ShellProgram } from '../tasks.ts';
import { procpsUsageOf } from './help/index.ts';
import { OptionError, parseToolOptions, printToolError, type ToolOptions, UnsimulatedOptionError } from './options.ts';
import { defineOptionTable, reportUnsimulated } from './realOptions.ts';

interface ToolConfig {
  /** The exit status for an option error, and the usage text printed after the error. */
  usageStatus?: number;
  usage?: string;
  /** The usage text is complete: omit the "Try --help" line. */
  isAll?: boolean;
  /** Option parsing stops at the first operand. */
  inOrder?: boolean;
}

import { reportStandInFile } from './standInFiles.ts';

/** Defines a command that parses the given options and then runs `program`. Other real options get the lab's notice. */
export function defineTool(
  optionSpec: readonly string[],
  program: (call: CommandCall, options: ToolOptions) => ShellProgram<number>,
  { usageStatus = 1, inOrder = false, usage = '', isAll = false }: ToolConfig = {},
): ShellCommand {
  const tableOf = defineOptionTable(optionSpec);
  return function* (call) {
    let options: ToolOptions;
    try {
      options = parseToolOptions(call.args, tableOf(call), inOrder);
    } catch (error) {
      if (!(error instanceof OptionError)) throw error;
      if (error instanceof UnsimulatedOptionError) {
        reportUnsimulated(call, error.option);
        return usageStatus;
      }
      // The procps tools print their full help on an option error.
      const own = usage === '' && call.shell.machine.tools !== 'busybox' ? procpsUsageOf(call.name) : undefined;
      if (own !== undefined) call.err.push(`${call.name}: ${error.message}\n${own}`);
      else
        call.err.push(
          `${call.name}: ${error.message}\n${usage}${isAll || usage.includes('--help') ? '' : `Try '${call.name} --help' for more information.\n`}`,
        );
      return usageStatus;
    }
    return yield* program(call, options);
  };
}

/** Defines a command that never blocks. */
export const defineSyncTool = (
  optionSpec: readonly string[],
  run: (call: CommandCall, options: ToolOptions) => number,
  config: ToolConfig = {},
): ShellCommand =>
  defineTool(
    optionSpec,
    // biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
    function* (call, options) {
      return run(call, options);
    },
    config,
  );

/** Prints one line and returns exit status 0. */
export const printOutputLine = ({ out }: CommandCall, text: string): number => {
  out.push(`${text}\n`);
  return 0;
};

/** Dispatches to the GNU or BusyBox implementation, depending on which the host has. */
export const gnuOrBusybox =
  (variants: { gnu: ShellCommand; busybox: ShellCommand }): ShellCommand =>
  (call) =>
    variants[call.shell.machine.tools ?? 'gnu'](call);

/** Runs a file operation and prints an error if it throws a FileError. Returns true on success. */
export function tryFileOperation(
  call: Pick<CommandCall, 'err' | 'name'>,
  run: () => void,
  formatError: (reason: string) => string,
): boolean {
  try {
    run();
    return true;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    printToolError(call, formatError(error.message));
    return false;
  }
}

type FileErrorFormatter = (name: string, reason: string) => string;
const formatFileError: FileErrorFormatter = (name, reason) => `${name}: ${reason}`;
/** Builds an error formatter with a separate message for directories, which can be opened but not read. */
export const withDirectoryMessage =
  (directory: (name: string) => string, otherwise = formatFileError): FileErrorFormatter =>
  (name, reason) =>
    reason === 'Is a directory' ? directory(name) : otherwise(name, reason);
export const cannotOpen: FileErrorFormatter = (name, reason) => `cannot open '${name}' for reading: ${reason}`;

/** Reads each named file; `-` or an empty list means standard input. Unreadable files are reported and skipped. */
export function* readInputFiles(
  call: CommandCall,
  words: readonly string[],
  formatError = formatFileError,
): ShellProgram<{ name: string; text: string }[]> {
  const out: { name: string; text: string }[] = [];
  for (const name of words.length > 0 ? words : ['-']) {
    if (name === '-') out.push({ name: '-', text: yield* readAll(call.input) });
    else
      tryFileOperation(
        call,
        () => {
          const text = call.shell.readFile(name);
          reportStandInFile(call, name, text);
          out.push({ name, text });
        },
        (reason) => formatError(name, reason),
      );
  }
  return out;
}

/** Splits text into lines without their terminators. */
export function splitIntoLines(text: string, end = '\n'): string[] {
  const lines = text.split(end);
  if (lines.at(-1) === '') lines.pop();
  return lines;
}

/** Prints only the "Try --help" line and returns `status`. */
export function printHelpHint({ err, name }: CommandCall, status: number): number {
  err.push(`Try '${name} --help' for more information.\n`);
  return status;
}

/** Prints a usage error followed by the "Try --help" line and returns `status`. */
export const reportUsageError = (call: CommandCall, text: string, status = 1): number =>
  printToolError(call, `${text}\nTry '${call.name} --help' for more information.`, status);

export const reportMissingOperand = (call: CommandCall, after?: string): number =>
  reportUsageError(call, `missing operand${after === undefined ? '' : ` after ‘${after}’`}`);
export const reportExtraOperand = (call: CommandCall, word: string): number =>
  reportUsageError(call, `extra operand ‘${word}’`);

export const isDirectory = ({ shell }: CommandCall, name: string): boolean =>
  shell.machine.files.stat(shell.resolve(name))?.directory === true;

export const openFile = (call: CommandCall, name: string): InputSource =>
  call.shell.open(name, (text) => reportStandInFile(call, name, text));

/** Opens an operand, where `-` is standard input. Prints an error and returns undefined if it cannot be opened. */
export function openOperand(
  call: CommandCall,
  name: string,
  formatError = (reason: string) => `${name}: ${reason}`,
): InputSource | undefined {
  try {
    return name === '-' ? call.input : openFile(call, name);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    printToolError(call, formatError(error.message));
    return undefined;
  }
}
