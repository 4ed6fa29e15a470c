// The diff and cmp commands. diff also compares directories.
import { diffArrays } from 'diff';
import { toBytes } from '../bytes.ts';
import { type CommandCall, FileError } from '../machine.ts';
import { compilePosixRegex, isPatternError } from '../regexp/index.ts';
import { readAll, write } from '../streams.ts';
import type { ShellProgram } from '../tasks.ts';
import { dateText } from './dates.ts';
import {
  type DiffChange,
  formatContextDiff,
  formatNormalDiff,
  formatSideBySideDiff,
  formatUnifiedDiff,
} from './diffFormats.ts';
import { printToolError, type ToolOptions } from './options.ts';
import { defineTool, readInputFiles, reportMissingOperand, splitIntoLines } from './tool.ts';

/** Normalizes a line for comparison according to the whitespace and case options. */
function normalizeLine(line: string, options: ToolOptions): string {
  let out = line;
  if (options.has('w')) out = out.replace(/\s+/g, '');
  else if (options.has('b')) out = out.replace(/[ \t]+/g, ' ').replace(/ $/, '');
  else if (options.has('Z')) out = out.trimEnd();
  if (options.has('strip-trailing-cr')) out = out.replace(/\r$/, '');
  return options.has('i') ? out.toLowerCase() : out;
}

/** Appended to a last line without a newline, so that it differs from the same line with one. */
const noNewlineMarker = '\n\\ No newline at end of file';
const linesIn = (text: string): string[] => {
  const lines = splitIntoLines(text);
  if (text !== '' && !text.endsWith('\n')) lines[lines.length - 1] += noNewlineMarker;
  return lines;
};

/** Computes the changed ranges. Line indexes are zero-based. */
function computeChanges(a: readonly string[], b: readonly string[], options: ToolOptions): DiffChange[] {
  const out: DiffChange[] = [];
  let left = 0;
  let right = 0;
  for (const { added, removed, value } of diffArrays(
    a.map((line) => normalizeLine(line, options)),
    b.map((line) => normalizeLine(line, options)),
  )) {
    const { length } = value;
    if (added || removed) {
      const last = out.at(-1);
      const change =
        last && last.left + last.gone === left && last.right + last.come === right
          ? last
          : { left, right, gone: 0, come: 0 };
      if (change !== last) out.push(change);
      if (removed) change.gone += length;
      else change.come += length;
    }
    if (!added) left += length;
    if (!removed) right += length;
  }

  const ignored = options.values('I').map((text) => compilePosixRegex(text, { extended: false }));
  if (!options.has('B') && ignored.length === 0) return out;

  const counts = (line: string): boolean =>
    !(options.has('B') && line.trim() === '') && !ignored.some((pattern) => pattern.test(line));
  return out.filter((change) =>
    [...a.slice(change.left, change.left + change.gone), ...b.slice(change.right, change.right + change.come)].some(
      counts,
    ),
  );
}

/** Returns an error message if the regular expression is invalid. */
function validateRegex(text: string): string | undefined {
  try {
    compilePosixRegex(text, { extended: false });
    return undefined;
  } catch (error) {
    if (!isPatternError(error)) throw error;
    return `${text}: ${error.message}`;
  }
}

function* readOperand(call: CommandCall, name: string): ShellProgram<string | undefined> {
  try {
    return name === '-' ? yield* readAll(call.input) : call.shell.readFile(name);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    printToolError(call, `${name}: ${error.message}`);
    return undefined;
  }
}

const formatFlags = (options: ToolOptions): string => {
  const letters = options.all.filter(([name, value]) => name.length === 1 && value === '').map(([name]) => name);
  return letters.length > 0 ? ` -${letters.join('')}` : '';
};

function* compareFiles(
  call: CommandCall,
  options: ToolOptions,
  names: readonly [string, string],
  isWithin: boolean,
): ShellProgram<number> {
  const [left, right] = names;
  const a =
    options.has('N') && !call.shell.machine.files.stat(call.shell.resolve(left)) ? '' : yield* readOperand(call, left);
  const b =
    options.has('N') && !call.shell.machine.files.stat(call.shell.resolve(right))
      ? ''
      : yield* readOperand(call, right);
  if (a === undefined || b === undefined) return 2;

  const same = (): number => {
    if (options.has('s')) call.out.push(`Files ${left} and ${right} are identical\n`);
    return 0;
  };
  if (a === b && !options.has('y')) return same();
  if (!options.has('a') && (a.includes('\0') || b.includes('\0'))) {
    call.out.push(`Binary files ${left} and ${right} differ\n`);
    return 2;
  }

  const lines = [linesIn(a), linesIn(b)] as const;
  const changes = computeChanges(...lines, options);
  if (changes.length === 0 && !options.has('y')) return same();
  if (options.has('q')) {
    call.out.push(`Files ${left} and ${right} differ\n`);
    return 1;
  }

  if (isWithin) call.out.push(`diff${formatFlags(options)} ${left} ${right}\n`);
  const titles = names.map((name, i) => {
    const info = call.shell.machine.files.stat(call.shell.resolve(name));
    return options.values('label')[i] ?? `${name}\t${dateText('%F %T.%N %z', info?.at ?? call.shell.machine.now())}`;
  }) as [string, string];
  const contextLines = Number(options.value('U') ?? options.value('C') ?? options.value('NUMBER') ?? 3);
  const isUnified = options.has('u') || options.has('U');
  const formatChanges = (): string => {
    if (options.has('y'))
      return formatSideBySideDiff(...lines, changes, {
        width: Number(options.value('W') ?? 130),
        onlyChanges: options.has('suppress-common-lines'),
        leftOnly: options.has('left-column'),
      });
    if (isUnified) return formatUnifiedDiff(...lines, changes, titles, contextLines);
    if (options.has('c') || options.has('C')) return formatContextDiff(...lines, changes, titles, contextLines);
    return formatNormalDiff(...lines, changes);
  };
  const text = formatChanges();
  yield* write(
    call.out,
    options.has('color') && (options.value('color') === 'always' || call.out.terminal) ? colorize(text) : text,
  );

  return changes.length > 0 ? 1 : 0;
}

const colorize = (text: string): string =>
  text
    .replace(/^(?:---|\+\+\+) .*$/gm, '\u001b[1m$&\u001b[0m')
    .replace(/^(?:@@.*|\d.*)$/gm, '\u001b[36m$&\u001b[0m')
    .replace(/^[-<](?!-- ).*$/gm, '\u001b[31m$&\u001b[0m')
    .replace(/^[+>](?!\+\+ ).*$/gm, '\u001b[32m$&\u001b[0m');

function* compareDirectories(
  call: CommandCall,
  options: ToolOptions,
  [left, right]: readonly [string, string],
): ShellProgram<number> {
  const { files } = call.shell.machine;
  const isDirectory = (path: string): boolean => files.stat(call.shell.resolve(path))?.directory === true;
  const namesIn = (path: string): Set<string> => new Set(files.names(call.shell.resolve(path)));
  const a = namesIn(left);
  const b = namesIn(right);
  let status = 0;
  for (const name of [...new Set([...a, ...b])].sort()) {
    const inner = [`${left.replace(/\/$/, '')}/${name}`, `${right.replace(/\/$/, '')}/${name}`] as const;
    const isBoth = a.has(name) && b.has(name);
    const areDirectories = inner.map(isDirectory);
    if (!isBoth && !(options.has('N') && !areDirectories.includes(true))) {
      call.out.push(`Only in ${a.has(name) ? left : right}: ${name}\n`);
      status = Math.max(status, 1);
    } else if (areDirectories[0] && areDirectories[1]) {
      if (options.has('r')) status = Math.max(status, yield* compareDirectories(call, options, inner));
      else call.out.push(`Common subdirectories: ${inner[0]} and ${inner[1]}\n`);
    } else if (areDirectories[0] !== areDirectories[1] && isBoth) {
      call.out.push(
        `File ${inner[0]} is a ${areDirectories[0] ? 'directory' : 'regular file'} while file ${inner[1]} is a ${areDirectories[1] ? 'directory' : 'regular file'}\n`,
      );
      status = Math.max(status, 1);
    } else status = Math.max(status, yield* compareFiles(call, options, inner, true));
  }

  return status;
}

const optionSpecs = [
  'I|ignore-matching-lines=',
  'u|unified=?',
  'U=',
  'c',
  'C|context=?',
  'q|brief',
  's|report-identical-files',
  'b|ignore-space-change',
  'w|ignore-all-space',
  'Z|ignore-trailing-space',
  'i|ignore-case',
  'B|ignore-blank-lines',
  'N|new-file',
  'r|recursive',
  'y|side-by-side',
  'W|width=',
  'suppress-common-lines',
  'left-column',
  'label=',
  'color=?',
  'a|text',
  '!t|expand-tabs',
  'strip-trailing-cr',
  '!x|exclude=',
  'd|minimal',
  'p',
  'normal',
  'NUMBER=',
];

export const diff = defineTool(
  optionSpecs,
  function* (call, options) {
    const { words } = options;
    if (words.length < 2) {
      call.err.push(
        `diff: missing operand after '${words[0] ?? call.args.at(-1) ?? 'diff'}'\ndiff: Try 'diff --help' for more information.\n`,
      );
      return 2;
    }

    if (words.length > 2) {
      call.err.push(`diff: extra operand '${words[2]}'\ndiff: Try 'diff --help' for more information.\n`);
      return 2;
    }

    const wrong = options
      .values('I')
      .map(validateRegex)
      .find((fault) => fault !== undefined);
    if (wrong !== undefined) return printToolError(call, wrong, 2);

    const [left, right] = words as readonly [string, string];
    const [a, b] = [left, right].map(
      (name) => name !== '-' && call.shell.machine.files.stat(call.shell.resolve(name))?.directory === true,
    );
    if (a && b) return yield* compareDirectories(call, options, [left, right]);

    // A file is compared with the file of the same name in the directory.
    const inside = (directory: string, file: string): string =>
      `${directory.replace(/\/$/, '')}/${file.slice(file.lastIndexOf('/') + 1)}`;
    return yield* compareFiles(call, options, [a ? inside(left, right) : left, b ? inside(right, left) : right], false);
  },
  { usageStatus: 2, usage: "diff: Try 'diff --help' for more information.\n" },
);

export const cmp = defineTool(
  ['s|quiet|silent', 'l|verbose', 'b|print-bytes', 'n|bytes=', 'i|ignore-initial='],
  function* (call, options) {
    const { words } = options;
    if (words.length === 0) return reportMissingOperand(call);

    const all = yield* readInputFiles(call, [...words, '-'].slice(0, 2));
    const [a, b] = all.map(({ text }) =>
      toBytes(text).subarray(0, options.has('n') ? Number(options.value('n')) : undefined),
    );
    if (!a || !b) return 2;

    const length = Math.min(a.length, b.length);
    const places: number[] = [];
    for (let at = 0; at < length && (options.has('l') || places.length === 0); at += 1)
      if (a[at] !== b[at]) places.push(at);

    const [first] = places;
    if (first === undefined && a.length === b.length) return 0;
    if (options.has('s')) return 1;

    const lineAt = (bytes: Uint8Array): number => bytes.filter((byte) => byte === 10).length;
    if (options.has('l'))
      for (const at of places)
        call.out.push(
          `${String(at + 1).padStart(String(length).length)} ${(a[at] as number).toString(8).padStart(3)} ${(b[at] as number).toString(8).padStart(3)}\n`,
        );
    else if (first !== undefined) {
      call.out.push(
        `${words[0]} ${words[1] ?? '-'} differ: byte ${first + 1}, line ${lineAt(a.subarray(0, first)) + 1}\n`,
      );
      return 1;
    }

    if (a.length === b.length) return 1;
    const [name, shorter] = a.length < b.length ? [words[0], a] : [words[1] ?? '-', b];
    return printToolError(
      call,
      shorter.length === 0
        ? `EOF on ${name} which is empty`
        : `EOF on ${name} after byte ${shorter.length}, ${shorter.at(-1) === 10 ? '' : 'in '}line ${lineAt(shorter) + (shorter.at(-1) === 10 ? 0 : 1)}`,
    );
  },
);
