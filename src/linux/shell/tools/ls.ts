// The `ls` command, in column and long formats.
import { padTwoDigits, shortMonthNames } from '#lib/formats/calendar.ts';
import { fnv32 } from '#lib/sim/index.ts';
import { compareText } from '#lib/strings.ts';
import { accountIdOf } from '../accounts.ts';
import { type CommandCall, FileError, type FileInfo } from '../machine.ts';
import { compileGlob, resolveShellPath } from '../patterns.ts';
import { dateText } from './dates.ts';
import { printToolError, type ToolOptions } from './options.ts';
import { compareVersionStrings } from './sort.ts';
import { defineSyncTool } from './tool.ts';

const letters = (bits: number): string => `${bits & 4 ? 'r' : '-'}${bits & 2 ? 'w' : '-'}${bits & 1 ? 'x' : '-'}`;

const letterOf = { socket: 's', character: 'c', block: 'b' } as const;

/**
 * For user, group and other: the bit shift, and the special bit (setuid, setgid, sticky) with the letter that replaces
 * `x`.
 */
const marks = [
  [6, 0o4000, 's'],
  [3, 0o2000, 's'],
  [0, 0o1000, 't'],
] as const;
const withMark = (text: string, mark: string | undefined): string =>
  mark ? text.slice(0, 2) + (text.endsWith('x') ? mark : mark.toUpperCase()) : text;

export function formatFileMode({
  mode,
  directory,
  link,
  special,
}: Pick<FileInfo, 'mode' | 'directory' | 'link' | 'special'>): string {
  const text = marks
    .map(([shift, bit, mark]) => withMark(letters(mode >> shift), mode & bit ? mark : undefined))
    .join('');
  const typeLetter = (): string => {
    if (link !== undefined) return 'l';
    if (directory) return 'd';
    return special ? letterOf[special] : '-';
  };
  return typeLetter() + text;
}

const halfYear = 182 * 24 * 3600_000;

/**
 * Formats a file time as `ls -l` does: with the time of day if it is within the last six months, otherwise with the
 * year.
 */
export function formatLsTime(at: number, now: number): string {
  const date = new Date(at);
  const day = `${shortMonthNames[date.getUTCMonth()]} ${String(date.getUTCDate()).padStart(2)}`;
  return now - at < halfYear && at <= now
    ? `${day} ${padTwoDigits(date.getUTCHours())}:${padTwoDigits(date.getUTCMinutes())}`
    : `${day}  ${date.getUTCFullYear()}`;
}

export const formatHumanSize = (bytes: number): string => {
  if (bytes < 1024) return String(bytes);
  const power = Math.min(4, Math.floor(Math.log2(bytes) / 10));
  const value = bytes / 1024 ** power;
  return `${value < 10 ? (Math.ceil(value * 10) / 10).toFixed(1) : Math.ceil(value)}${' KMGT'[power]}`;
};

/** Returns a stable inode number derived from the path. */
export const inodeAt = (path: string): number => 131_072 + (fnv32(path) % 1_179_648);

export interface LsEntry {
  name: string;
  path: string;
  info: FileInfo;
}

/** Returns the disk usage in 1 KiB blocks, rounded up to 4 KiB. */
const blocksOf = ({ info }: LsEntry): number => Math.ceil((info.diskUsage ?? info.size) / 4096) * 4;

/** Lays out names in as many columns as fit, filling down or, with `isAcross`, across. */
function formatInColumns(names: readonly string[], width: number, isAcross = false): string {
  for (let tries = 1; tries <= names.length; tries += 1) {
    // Each attempt adds one row or, when filling across, removes one column.
    const count = isAcross ? names.length + 1 - tries : Math.ceil(names.length / tries);
    const rows = isAcross ? Math.ceil(names.length / count) : tries;
    const columns = Array.from({ length: count }, (_, i) =>
      isAcross ? names.filter((_name, at) => at % count === i) : names.slice(i * rows, (i + 1) * rows),
    );
    const widths = columns.map((column) => Math.max(...column.map((name) => name.length)) + 2);
    if (rows < names.length && widths.reduce((sum, one) => sum + one, 0) - 2 > width) continue;
    return Array.from(
      { length: rows },
      (_, row) =>
        `${columns.map((column, i) => (column[row] === undefined ? '' : i === columns.length - 1 || columns[i + 1]?.[row] === undefined ? column[row] : column[row].padEnd(widths[i] as number))).join('')}\n`,
    ).join('');
  }
  return '';
}

/** Formats names as a comma-separated list wrapped at `width`. */
function formatCommaSeparated(names: readonly string[], width: number): string {
  const lines: string[] = [];
  for (const [i, name] of names.entries()) {
    const text = `${name}${i < names.length - 1 ? ',' : ''}`;
    const last = lines.at(-1);
    if (last !== undefined && last.length + 1 + text.length <= width) lines[lines.length - 1] = `${last} ${text}`;
    else lines.push(text);
  }
  return lines.map((line) => `${line}\n`).join('');
}

function timeOf({ info }: LsEntry, { shell }: CommandCall, options: ToolOptions): string {
  const style = options.value('time-style');
  if (options.has('full-time') || style === 'full-iso') return dateText('%F %T.%N %z', info.at);
  if (style === undefined || style === 'locale') return formatLsTime(info.at, shell.machine.now());
  return dateText(style.startsWith('+') ? style.slice(1) : style === 'long-iso' ? '%F %R' : '%m-%d %R', info.at);
}

/** Returns the hard link count. For a directory, this includes its `.` and the `..` of each subdirectory. */
export const linkCount = ({ info, path }: LsEntry, { shell: { machine } }: CommandCall): string =>
  String(
    info.directory
      ? 2 +
          (machine.files.names(path) ?? []).filter((name) => machine.files.stat(`${path}/${name}`, false)?.directory)
            .length
      : 1,
  );

/** Returns the cells of an `ls -l` row. Numeric cells are right-aligned. */
function rowOf(entry: LsEntry, call: CommandCall, options: ToolOptions): { text: string; isNumber: boolean }[] {
  const { files } = call.shell.machine;
  const { info } = entry;
  const bytes = info.link?.length ?? info.size;
  const ownerLabel = (place: '/etc/passwd' | '/etc/group', name: string): string =>
    options.has('n') ? accountIdOf(files, place, name) : name;
  const number = (text: string): { text: string; isNumber: boolean } => ({ text, isNumber: true });
  const word = (text: string): { text: string; isNumber: boolean } => ({ text, isNumber: false });
  return [
    word(formatFileMode(info)),
    number(linkCount(entry, call)),
    ...(options.has('g') ? [] : [word(ownerLabel('/etc/passwd', info.owner))]),
    ...(options.has('o') || options.has('G') ? [] : [word(ownerLabel('/etc/group', info.group))]),
    number(info.device ? info.device.join(', ') : options.has('h') ? formatHumanSize(bytes) : String(bytes)),
  ];
}

const isLong = (options: ToolOptions): boolean => ['l', 'n', 'g', 'o', 'full-time'].some((name) => options.has(name));

/** Lays out names in the short format. The last of -m, -x, -C and -1 wins. */
function formatShortListing(names: readonly string[], { out, shell }: CommandCall, options: ToolOptions): string {
  const width = Number(options.value('w') ?? (out.terminal ? shell.machine.columns : 80)) || Number.POSITIVE_INFINITY;
  const layout = options.all.findLast(([name]) => 'mxC1'.includes(name))?.[0] ?? (out.terminal ? 'C' : '1');
  if (layout === '1') return names.map((name) => `${name}\n`).join('');
  return layout === 'm' ? formatCommaSeparated(names, width) : formatInColumns(names, width, layout === 'x');
}

function printEntries(call: CommandCall, options: ToolOptions, entries: readonly LsEntry[]): void {
  const { out, shell } = call;
  if (entries.length === 0) return;

  const isWhole = isLong(options);
  const inode = ({ path }: LsEntry): string => (options.has('i') ? `${inodeAt(path)} ` : '');
  const sized = (entry: LsEntry): string =>
    inode(entry) +
    (options.has('s') ? `${options.has('h') ? formatHumanSize(blocksOf(entry) * 1024) : blocksOf(entry)} ` : '');
  const marked = ({ name, info }: LsEntry): string => {
    const shown = options.has('Q') ? `"${name}"` : name;
    if (!options.has('F') && !options.has('p')) return shown;
    const indicator = (): string => {
      if (info.link !== undefined) return options.has('F') && !isWhole ? '@' : '';
      if (info.directory) return '/';
      return options.has('F') && info.mode & 0o111 ? '*' : '';
    };
    return shown + indicator();
  };
  if (!isWhole) {
    out.push(
      formatShortListing(
        entries.map((entry) => sized(entry) + marked(entry)),
        call,
        options,
      ),
    );
    return;
  }

  const rows = entries.map((entry) => rowOf(entry, call, options));
  const widths =
    shell.machine.tools === 'busybox'
      ? [10, 4, 8, 8, 9]
      : (rows[0] ?? []).map((_, i) => Math.max(...rows.map((row) => row[i]?.text.length ?? 0)));
  for (const [at, entry] of entries.entries()) {
    const cells = (rows[at] ?? []).map(({ text, isNumber }, i) =>
      i === 0 ? text : isNumber ? text.padStart(widths[i] ?? 0) : text.padEnd(widths[i] ?? 0),
    );
    const link = entry.info.link === undefined ? '' : ` -> ${entry.info.link}`;
    out.push(`${sized(entry)}${[...cells, timeOf(entry, call, options), marked(entry)].join(' ')}${link}\n`);
  }
}

/**
 * Whether a language locale is set. Such locales sort without regard to case and leading dots; the hosts' default,
 * C.UTF-8, does not.
 */
const hasLanguageLocale = ({ env }: CommandCall): boolean =>
  !/^(?:C|POSIX|$)/.test(env.LC_ALL || env.LC_COLLATE || env.LANG || '');

function sortEntries(call: CommandCall, entries: LsEntry[], options: ToolOptions): LsEntry[] {
  const usesLocaleOrder = hasLanguageLocale(call);
  const key = (name: string): string => (usesLocaleOrder ? name.replace(/^\.+/, '').toLowerCase() : name);
  const byName = (a: LsEntry, b: LsEntry): number => {
    if (key(a.name) < key(b.name)) return -1;
    if (key(a.name) > key(b.name)) return 1;
    return a.name < b.name ? -1 : 1;
  };
  const by = options.value('sort');
  if (options.has('U') || by === 'none') return entries;

  entries.sort(byName);
  const ending = (name: string): string => /.\.[^.]*$/.exec(name)?.[0].slice(1) ?? '';
  if (options.has('X') || by === 'extension') entries.sort((a, b) => compareText(ending(a.name), ending(b.name)));
  if (options.has('v') || by === 'version') entries.sort((a, b) => compareVersionStrings(a.name, b.name));
  if (options.has('t') || by === 'time') entries.sort((a, b) => b.info.at - a.info.at);
  if (options.has('S') || by === 'size') entries.sort((a, b) => b.info.size - a.info.size);
  if (options.has('group-directories-first'))
    entries.sort((a, b) => Number(b.info.directory) - Number(a.info.directory));
  return options.has('r') ? entries.reverse() : entries;
}

function readDirectory(call: CommandCall, options: ToolOptions, path: string): LsEntry[] {
  const { files } = call.shell.machine;
  const names = files.names(path);
  if (!names) throw new FileError('EACCES');

  const entry = (name: string): LsEntry[] => {
    const whole = resolveShellPath(path, name);
    const info = files.stat(whole, options.has('L')) ?? files.stat(whole, false);
    return info ? [{ name, path: whole, info }] : [];
  };
  const isAll = options.has('a') || options.has('A');
  const left = [
    ...options.values('I'),
    ...(isAll ? [] : options.values('hide')),
    ...(options.has('B') ? ['*~'] : []),
  ].map((pattern) => compileGlob(pattern));
  const shown = names.filter((name) => (isAll || !name.startsWith('.')) && !left.some((pattern) => pattern.test(name)));
  const dots = options.has('a') ? ['.', '..'].flatMap(entry) : [];
  const rest = sortEntries(call, shown.flatMap(entry), options);
  return options.has('r') ? [...rest, ...dots.reverse()] : [...dots, ...rest];
}

/** Returns the block count for the `total` line. */
const blocks = (entries: readonly LsEntry[]): number =>
  entries.reduce((sum, entry) => sum + (entry.info.link !== undefined ? 0 : blocksOf(entry)), 0);

function listDirectory(
  call: CommandCall,
  options: ToolOptions,
  path: string,
  shown: string,
  titled: boolean,
  first: boolean,
): void {
  const entries = readDirectory(call, options, path);
  if (titled) call.out.push(`${first ? '' : '\n'}${shown}:\n`);
  if (isLong(options) || options.has('s')) call.out.push(`total ${blocks(entries)}\n`);
  printEntries(call, options, entries);
  if (!options.has('R')) return;
  for (const { name, path: below } of entries)
    if (call.shell.machine.files.stat(below, false)?.directory && name !== '.' && name !== '..')
      listDirectory(call, options, below, `${shown.replace(/\/$/, '')}/${name}`, true, false);
}

/** A broken symbolic link is listed itself. */
function statOperand({ shell }: CommandCall, path: string, follow: boolean): FileInfo | FileError | undefined {
  try {
    return shell.machine.files.stat(path, follow) ?? shell.machine.files.stat(path, false);
  } catch (error) {
    if (error instanceof FileError) return error;
    throw error;
  }
}

export const ls = defineSyncTool(
  [
    'a|all',
    'A|almost-all',
    'l',
    'd|directory',
    'h|human-readable',
    'r|reverse',
    't',
    'S',
    '1',
    'R|recursive',
    'F|classify',
    'p',
    'm',
    'C',
    'x',
    'i|inode',
    'n',
    'g',
    'o',
    'G',
    '!Z',
    'L|dereference',
    's|size',
    'Q|quote-name',
    'U',
    'X',
    'v',
    'c',
    'u',
    'b',
    'N',
    'k',
    'w|width=',
    'I|ignore=',
    'B|ignore-backups',
    'q|hide-control-chars',
    'T|tabsize=',
    '!D|dired',
    'f',
    '!si',
    'sort=',
    'time=',
    'hide=',
    'color=?',
    'group-directories-first',
    'time-style=',
    'full-time',
  ],
  (call, options) => {
    const words = options.words.length > 0 ? options.words : ['.'];
    let status = 0;
    const found: LsEntry[] = [];
    for (const name of words) {
      const path = call.shell.resolve(name);
      const info = statOperand(call, path, options.has('L') || (!isLong(options) && !options.has('d')));
      if (info instanceof FileError) status = printToolError(call, `cannot access '${name}': ${info.message}`, 2);
      else if (info && !info.directory && name.endsWith('/'))
        status = printToolError(call, `cannot access '${name}': Not a directory`, 2);
      else if (info) found.push({ name, path, info });
      else status = printToolError(call, `cannot access '${name}': No such file or directory`, 2);
    }

    const directories = options.has('d')
      ? []
      : sortEntries(
          call,
          found.filter(({ info }) => info.directory),
          options,
        );
    const plain = sortEntries(
      call,
      found.filter((entry) => !directories.includes(entry)),
      options,
    );
    printEntries(call, options, plain);
    directories.forEach(({ path, name }, i) => {
      try {
        listDirectory(call, options, path, name, words.length > 1 || options.has('R'), i === 0 && plain.length === 0);
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        status = printToolError(call, `cannot open directory '${name}': ${error.message}`, 2);
      }
    });

    return status;
  },
  { usageStatus: 2 },
);
