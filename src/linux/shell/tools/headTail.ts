// The count parsing, file headers and error messages that `head` and `tail` share.
import type { CommandCall } from '../machine.ts';
import { write } from '../streams.ts';
import type { ShellProgram } from '../tasks.ts';
import { printToolError, type ToolOptions } from './options.ts';
import { cannotOpen, isDirectory, readInputFiles, withDirectoryMessage } from './tool.ts';

/** A line or byte count, as in `-n 5`, `-n -1` or `-c 60`. */
export interface Amount {
  bytes: boolean;
  sign: string;
  count: number;
}

export function parseAmount(options: ToolOptions): Amount | undefined {
  const bytes = options.value('c');
  const text = bytes ?? options.value('n') ?? '10';
  const found = /^([-+]?)(\d+)(b|[kKMGT](?:iB|B)?)?$/.exec(text);
  if (!found) return undefined;
  const [, sign = '', number, unit = ''] = found;
  const scale =
    unit === 'b'
      ? 512
      : (unit.endsWith('B') && !unit.endsWith('iB') ? 1000 : 1024) ** ' KMGT'.indexOf(unit[0]?.toUpperCase() ?? ' ');
  return { bytes: bytes !== undefined, sign, count: Number(number) * scale };
}

export const reportInvalidAmount = (call: CommandCall, options: ToolOptions): number =>
  printToolError(
    call,
    `invalid number of ${options.has('c') ? 'bytes' : 'lines'}: ‘${options.value('c') ?? options.value('n')}’`,
  );

export const cannotRead = withDirectoryMessage((name) => `error reading '${name}': Is a directory`, cannotOpen);

export const titleOf = (name: string, isFirst: boolean): string =>
  `${isFirst ? '' : '\n'}==> ${name === '-' ? 'standard input' : name} <==\n`;

export function* printFiles(
  call: CommandCall,
  options: ToolOptions,
  show: (text: string) => string,
): ShellProgram<number> {
  const titled = (options.words.length > 1 && !options.has('q')) || options.has('v');
  let status = 0;
  let isFirst = true;
  for (const name of options.words.length > 0 ? options.words : ['-']) {
    const [file] = yield* readInputFiles(call, [name], cannotRead);
    if (!file) status = 1;
    if (!file && !isDirectory(call, name)) continue;
    yield* write(call.out, (titled ? titleOf(name, isFirst) : '') + (file ? show(file.text) : ''));
    isFirst = false;
  }
  return status;
}

// biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
export function* failWith(call: CommandCall, text: string): ShellProgram<number> {
  return printToolError(call, text);
}
