// mkswap, swapon and swapoff: format, enable, disable and list a host's swap areas.
import { seededBytes } from '#lib/sim/index.ts';
import { listFstabSwaps, readFile, swapAreaKiB } from '#linux/host/index.ts';
import { type CommandCall, defineSyncTool, reportUnsimulated } from '#linux/shell/index.ts';
import { kernelOf } from './kernel.ts';

const printError = ({ err, name }: CommandCall, text: string): number => {
  err.push(`${name}: ${text}\n`);
  return 255;
};

const isRoot = (call: CommandCall): boolean => kernelOf(call).machine.user === 'root';

/** Formats a size in the largest binary unit that fits, with at most one decimal. */
function formatSize(kib: number, units: readonly string[]): string {
  const power = Math.min(2, Math.floor(Math.log2(Math.max(1, kib)) / 10));
  return `${Number((kib / 1024 ** power).toFixed(1))}${units[power]}`;
}

/** `--show`: prints a table of the active swap areas, or no output if there are none. */
function printSwapTable(call: CommandCall, hasHeadings: boolean): number {
  const {
    host,
    kernel: { swaps },
  } = kernelOf(call);
  if (swaps.length === 0) return 0;
  const rows = swaps.map((name) => [
    name,
    name.startsWith('/dev/') ? 'partition' : 'file',
    formatSize(swapAreaKiB(host, name), ['K', 'M', 'G']),
    '0B',
    '-2',
  ]);
  const all = hasHeadings ? [['NAME', 'TYPE', 'SIZE', 'USED', 'PRIO'], ...rows] : rows;
  const widths = [0, 1, 2, 3].map((i) => Math.max(...all.map((row) => (row[i] ?? '').length)));
  call.out.push(all.map((row) => `${row.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join(' ')}\n`).join(''));
  return 0;
}

export const swapon = defineSyncTool(['a|all', 's|summary', 'show=?', 'noheadings', 'v|verbose'], (call, options) => {
  if (options.value('show')) return reportUnsimulated(call, '--show=COLUMNS', 'Use --show.');
  const { host, kernel } = kernelOf(call);
  const isAll = options.has('a');
  const areas = isAll ? listFstabSwaps(host) : options.words;
  if (options.has('s')) {
    if (kernel.swaps.length > 0) call.out.push(readFile(host, '/proc/swaps') ?? '');
    return 0;
  }

  if (options.has('show') || (areas.length === 0 && !isAll)) return printSwapTable(call, !options.has('noheadings'));
  for (const area of areas) {
    if (!isRoot(call)) return printError(call, `${area}: swapon failed: Operation not permitted`);
    if (!area.startsWith('/dev/') && !host.files[area])
      return printError(call, `cannot open ${area}: No such file or directory`);
    if (!kernel.swaps.includes(area)) kernel.swaps.push(area);
    else if (!isAll) return printError(call, `${area}: swapon failed: Device or resource busy`);
  }

  return 0;
});

export const swapoff = defineSyncTool(['a|all', 'v|verbose'], (call, options) => {
  const { kernel } = kernelOf(call);
  const isAll = options.has('a');
  if (!isRoot(call))
    return printError(
      call,
      isAll ? 'Not superuser.' : `${options.words[0] ?? ''}: swapoff failed: Operation not permitted`,
    );
  const areas = isAll ? [...kernel.swaps] : options.words;
  for (const area of areas) {
    if (options.has('v')) call.out.push(`swapoff ${area}\n`);
    if (!kernel.swaps.includes(area)) return printError(call, `${area}: swapoff failed: Invalid argument`);
    kernel.swaps = kernel.swaps.filter((each) => each !== area);
  }
  return 0;
});

const minimumSwapBytes = 40 * 1024;

export const mkswap = defineSyncTool(['f|force', 'c|check', 'L|label='], (call, options) => {
  const [area] = options.words;
  const fail = (text: string): number => Math.sign(printError(call, text));
  if (area === undefined) return fail("error: Nowhere to set up swap on?\nTry 'mkswap --help' for more information.");

  const { host, kernel, machine } = kernelOf(call);
  const path = call.shell.resolve(area);
  const file = machine.files.stat(path);
  if (!file || file.directory)
    return fail(`cannot open ${area}: ${file ? 'Is a directory' : 'No such file or directory'}`);
  if (!machine.files.allows(path, 'w')) return fail(`cannot open ${area}: Permission denied`);
  if (kernel.swaps.includes(path)) return fail(`error: ${area} is mounted; will not make swapspace`);
  if (!path.startsWith('/dev/') && file.size < minimumSwapBytes)
    return fail('error: swap area needs to be at least 40 KiB');

  if (file.mode & 0o007)
    printError(
      call,
      `${area}: insecure permissions ${(file.mode & 0o7777).toString(8).padStart(4, '0')}, fix with: chmod 0600 ${area}`,
    );

  const kib = swapAreaKiB(host, path);
  const uuid = Buffer.from(seededBytes(16, 'swap', host.name, path, machine.now()))
    .toString('hex')
    .replace(/(.{8})(.{4}).(.{3}).(.{3})/, '$1-$2-4$3-a$4-');
  const label = options.has('L') ? `LABEL=${options.value('L')}` : 'no label';
  call.out.push(
    `Setting up swapspace version 1, size = ${formatSize(kib, [' KiB', ' MiB', ' GiB'])} (${kib * 1024} bytes)\n${label}, UUID=${uuid}\n`,
  );

  return 0;
});
