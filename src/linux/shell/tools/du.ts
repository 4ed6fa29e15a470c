// The `du` command: reports disk usage.
import type { CommandCall } from '../machine.ts';
import { compileGlob, resolveShellPath } from '../patterns.ts';
import { formatHumanSize } from './ls.ts';
import { printToolError, type ToolOptions } from './options.ts';
import { defineSyncTool, reportUsageError } from './tool.ts';
import { sizeUnits } from './truncate.ts';

interface UsageEntry {
  shown: string;
  bytes: number;
  /** The size excluding subdirectories. */
  own: number;
  /** The depth below the operand. */
  depth: number;
  directory: boolean;
  isClosed: boolean;
}

interface MeasureOptions {
  /** Count whole disk blocks instead of the apparent size. */
  isWhole: boolean;
  isExcluded(name: string): boolean;
  /** Mount points that `-x` does not descend into. */
  otherMounts: ReadonlySet<string>;
}

/**
 * Measures a path and its descendants, in post-order. An unreadable directory is reported and its contents are not
 * counted.
 */
function measureTree(call: CommandCall, path: string, shown: string, options: MeasureOptions, depth = 0): UsageEntry[] {
  const { files } = call.shell.machine;
  const { size: length = 0, diskUsage, directory = false } = files.stat(path, false) ?? {};
  const size = options.isWhole ? Math.ceil((diskUsage ?? length) / 4096) * 4096 : length;
  const isClosed = directory && !files.allows(path, 'r');
  if (isClosed) printToolError(call, `cannot read directory '${shown}': Permission denied`);

  const names = directory
    ? (files.names(path) ?? []).filter(
        (name) => !options.isExcluded(name) && !options.otherMounts.has(resolveShellPath(path, name)),
      )
    : [];
  const below = names.map((name) =>
    measureTree(call, `${path}/${name}`, `${shown.replace(/\/$/, '')}/${name}`, options, depth + 1),
  );
  const own = below.reduce((sum, each) => sum + (each.at(-1)?.directory ? 0 : (each.at(-1)?.bytes ?? 0)), size);
  return [
    ...below.flat(),
    {
      shown,
      bytes: below.reduce((sum, each) => sum + (each.at(-1)?.bytes ?? 0), size),
      own,
      depth,
      directory,
      isClosed,
    },
  ];
}

const optionSpecs = [
  's|summarize',
  'h|human-readable',
  'b|bytes',
  'k',
  'm',
  'a|all',
  'c|total',
  'd|max-depth=',
  'x|one-file-system',
  'S|separate-dirs',
  't|threshold=',
  'exclude=',
  'apparent-size',
  '0|null',
  'L|dereference',
  'P|no-dereference',
  'D',
  'l|count-links',
  '!si',
  'B|block-size=',
];

/** Parses a size such as `1M` or `-4K`. Returns undefined if it is invalid. */
function parseSize(text: string): number | undefined {
  const [size, count, suffix = ''] = /^(-?\d*)([KMG]?B?)$/i.exec(text) ?? [];
  return size ? Number(count || 1) * (sizeUnits[suffix.toUpperCase()] ?? 1) : undefined;
}

function validateOptions(call: CommandCall, options: ToolOptions): number | undefined {
  const depth = options.value('d');
  if (depth !== undefined && !/^\d+$/.test(depth)) return reportUsageError(call, `invalid maximum depth ‘${depth}’`);
  if (options.has('s') && options.has('a')) return reportUsageError(call, 'cannot both summarize and show all entries');
  if (options.has('s') && depth !== undefined && depth !== '0')
    return reportUsageError(call, `warning: summarizing conflicts with --max-depth=${depth}`);
  for (const [name, long] of [
    ['t', 'threshold'],
    ['B', 'block-size'],
  ] as const) {
    const value = options.value(name);
    if (value !== undefined && parseSize(value) === undefined)
      return printToolError(call, `invalid --${long} argument \`${value}'`);
  }
  return undefined;
}

function findUnit(options: ToolOptions): number {
  const blockSize = options.value('B');
  if (blockSize !== undefined) return parseSize(blockSize) as number;
  if (options.has('m')) return 1_048_576;
  return options.has('b') ? 1 : 1024;
}

/** Returns the entries that the depth, `-a` and the threshold select, each with the size to print. */
function selectEntries(entries: readonly UsageEntry[], options: ToolOptions): { shown: string; size: number }[] {
  const deepest = options.has('s') ? 0 : Number(options.value('d') ?? Number.POSITIVE_INFINITY);
  const threshold = parseSize(options.value('t') ?? '0') as number;
  return entries
    .filter(({ depth, directory }) => depth <= deepest && (directory || depth === 0 || options.has('a')))
    .map(({ shown, bytes, own }) => ({ shown, size: options.has('S') ? own : bytes }))
    .filter(({ size }) => (threshold < 0 ? size <= -threshold : size >= threshold));
}

export const du = defineSyncTool(optionSpecs, (call, options) => {
  const wrong = validateOptions(call, options);
  if (wrong !== undefined) return wrong;

  const unit = findUnit(options);
  const amount = (bytes: number): string =>
    options.has('h') ? formatHumanSize(bytes) : String(Math.ceil(bytes / unit));
  const patterns = options.values('exclude').map((pattern) => compileGlob(pattern));
  const otherMounts = new Set(options.has('x') ? call.shell.machine.system?.mounts().map(({ path }) => path) : []);
  const settings = {
    otherMounts,
    isWhole: !options.has('b') && !options.has('apparent-size'),
    isExcluded: (name: string) => patterns.some((pattern) => pattern.test(name)),
  };
  const end = options.has('0') ? '\0' : '\n';
  let status = 0;
  let total = 0;
  for (const word of options.words.length > 0 ? options.words : ['.']) {
    const path = call.shell.resolve(word);
    if (!call.shell.machine.files.stat(path)) {
      status = printToolError(call, `cannot access '${word}': No such file or directory`);
      continue;
    }
    const all = measureTree(call, path, word, settings);
    total += all.at(-1)?.bytes ?? 0;
    if (all.some(({ isClosed }) => isClosed)) status = 1;
    for (const { shown, size } of selectEntries(all, options)) call.out.push(`${amount(size)}\t${shown}${end}`);
  }

  if (options.has('c')) call.out.push(`${amount(total)}\ttotal${end}`);
  return status;
});
