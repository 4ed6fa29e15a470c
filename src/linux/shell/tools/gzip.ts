// gzip, gunzip, zcat, zgrep and zless.
import { gunzipSync, gzipSync } from 'node:zlib';
import { byteLength, fromBytes, toBytes } from '../bytes.ts';
import type { FileInfo } from '../fileSystem.ts';
import { type CommandCall, deriveCall, FileError, type ShellCommand } from '../machine.ts';
import { readAll, readLine, TextSource, write } from '../streams.ts';
import type { ShellProgram } from '../tasks.ts';
import { grep } from './grep/index.ts';
import type { ToolOptions } from './options.ts';
import { printToolError } from './options.ts';
import { defineTool } from './tool.ts';

export const isZipped = (bytes: Uint8Array): boolean => bytes[0] === 0x1f && bytes[1] === 0x8b;

/** Returns the decompressed contents, or undefined if the input is not in gzip format. */
function decompress(text: string): string | undefined {
  const bytes = toBytes(text);
  return isZipped(bytes) ? fromBytes(gunzipSync(bytes)) : undefined;
}

const optionSpec = [
  'c|stdout|to-stdout',
  'd|decompress|uncompress',
  'k|keep',
  'f|force',
  'v|verbose',
  'q|quiet',
  '!r|recursive',
  'l|list',
  't|test',
  'n|no-name',
  'N|name',
  'S|suffix=',
  '1|fast',
  '2',
  '3',
  '4',
  '5',
  '6',
  '7',
  '8',
  '9|best',
];

/** Formats a row of `gzip -l`. */
function formatListRow(given: string, target: string, packed: number, whole: number): string {
  const ratio = (100 * (whole - packed + 18 + given.length)) / Math.max(1, whole);
  return `${String(packed).padStart(19)} ${String(whole).padStart(19)} ${`${ratio.toFixed(1)}%`.padStart(6)} ${target}\n`;
}

/** Prompts before overwriting on a terminal. Never overwrites otherwise. */
function* confirmOverwrite(call: CommandCall, target: string): ShellProgram<boolean> {
  if (!call.input.terminal) return reportGzipError(call, `${target} already exists;\tnot overwritten`) === 0;
  call.err.push(`gzip: ${target} already exists; do you wish to overwrite (y or n)? `);
  const agrees = /^[yY]/.test((yield* readLine(call.input))?.line ?? '');
  if (!agrees) call.err.push('\tnot overwritten\n');
  return agrees;
}

/** Returns the input file for an operand. When decompressing, the operand may omit the suffix. */
function resolveInputName({ shell }: CommandCall, name: string, suffix: string, decompresses: boolean): string {
  const { files } = shell.machine;
  return decompresses && !files.stat(shell.resolve(name)) && files.stat(shell.resolve(name + suffix))
    ? name + suffix
    : name;
}

const reportMissingFile = (call: CommandCall, name: string, suffix: string, decompresses: boolean): number =>
  reportGzipError(call, `${decompresses && !name.endsWith(suffix) ? name + suffix : name}: No such file or directory`);

/** Formats the line that `gzip -v` prints for a converted file. */
const formatVerboseLine = (given: string, target: string, before: number, after: number, isKept: boolean): string =>
  `${given}:\t ${(100 - (100 * after) / Math.max(1, before)).toFixed(1)}% -- ${isKept ? 'created' : 'replaced with'} ${target}\n`;

const listHeader = '         compressed        uncompressed  ratio uncompressed_name\n';

/** Writes the converted text in place of the file. Returns false if the user declines to overwrite the target. */
function* replaceFile(
  call: CommandCall,
  options: ToolOptions,
  { given, found, target, text }: { given: string; found: FileInfo; target: string; text: string },
): ShellProgram<boolean> {
  const { shell } = call;
  const { files } = shell.machine;
  const needsConfirmation = files.stat(shell.resolve(target)) && !options.has('f');
  if (needsConfirmation && !(yield* confirmOverwrite(call, target))) return false;

  files.write(shell.resolve(target), text);
  files.touch(shell.resolve(target), found.at);
  if (!options.has('k')) files.remove(shell.resolve(given));
  if (options.has('v')) call.err.push(formatVerboseLine(given, target, found.size, text.length, options.has('k')));
  return true;
}

export const gzip: ShellCommand = defineTool(optionSpec, function* (call, options) {
  const { shell, name: program } = call;
  const { files } = shell.machine;
  const decompresses = options.has('d') || options.has('t') || options.has('l') || program !== 'gzip';
  let isListed = false;
  const writesToStdout = options.has('c') || program === 'zcat';
  const suffix = options.value('S') ?? '.gz';
  let status = 0;
  const convert = (text: string, name: string): string | undefined => {
    if (!decompresses) return fromBytes(gzipSync(toBytes(text)));
    const out = decompress(text);
    // `zcat -f` passes uncompressed input through.
    if (out === undefined && !options.has('f')) status = reportGzipError(call, `${name}: not in gzip format`);
    return out ?? (options.has('f') ? text : undefined);
  };
  function* convertFile(given: string, found: FileInfo): ShellProgram<void> {
    const target = decompresses ? given.replace(/\.tgz$/, '.tar').replace(/\.gz$/, '') : given + suffix;
    if (!writesToStdout && target === given) {
      status = reportGzipError(call, `${given}: unknown suffix -- ignored`, 2);
      return;
    }

    const text = convert(files.read(shell.resolve(given)), given);
    if (text === undefined || options.has('t')) return;
    if (options.has('l')) {
      call.out.push((isListed ? '' : listHeader) + formatListRow(given, target, found.size, byteLength(text)));
      isListed = true;
    } else if (writesToStdout) yield* write(call.out, text);
    else if (!(yield* replaceFile(call, options, { given, found, target, text }))) status = 2;
  }

  for (const name of options.words.length > 0 ? options.words : ['-']) {
    if (name === '-') {
      yield* write(call.out, convert(yield* readAll(call.input), 'stdin') ?? '');
      continue;
    }
    const given = resolveInputName(call, name, suffix, decompresses);
    const found = files.stat(shell.resolve(given));
    if (!found) status = reportMissingFile(call, name, suffix, decompresses);
    else if (found.directory) status = reportGzipError(call, `${name} is a directory -- ignored`, 2);
    else yield* convertFile(given, found);
  }
  return status;
});

const reportGzipError = ({ err }: Pick<CommandCall, 'err'>, text: string, status = 1): number => {
  // The prefix is always `gzip`, because gunzip and zcat are scripts that call it.
  err.push(`${text.endsWith('not in gzip format') ? '\n' : ''}gzip: ${text}\n`);
  return status;
};

/** Runs grep on the decompressed contents of each file. */
export const zgrep: ShellCommand = function* (call): ShellProgram<number> {
  const names = call.args.filter((arg) => !arg.startsWith('-')).slice(1);
  if (names.length === 0) {
    const text = yield* readAll(call.input);
    return yield* grep(deriveCall(call, { name: 'grep', input: new TextSource(decompress(text) ?? text) }));
  }
  const options = call.args.filter((arg) => !names.includes(arg));
  let status = 1;
  for (const name of names) {
    try {
      const text = call.shell.readFile(name);
      const label = names.length > 1 ? ['-H', `--label=${name}`] : [];
      const found = yield* grep(
        deriveCall(call, {
          name: 'grep',
          args: [...label, ...options],
          input: new TextSource(decompress(text) ?? text),
        }),
      );
      if (found !== 1) status = found;
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      status = printToolError({ err: call.err, name: 'gzip' }, `${name}: ${error.message}`, 2);
    }
  }
  return status;
};
