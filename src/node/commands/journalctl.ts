// journalctl: prints, tails or follows a host's journal.
import { type HostState, type JournalEntry, unitKeyOf } from '#linux/host/index.ts';
import {
  type CommandCall,
  compilePerlRegex,
  isPatternError,
  isRealOption,
  reportUnsimulated,
  type ShellCommand,
  type ShellProgram,
  write,
} from '#linux/shell/index.ts';
import { machineOf } from './commandEnvironment.ts';
import { writeWithPager } from './editors.ts';
import { filterJournalEntries, type JournalFilter } from './journal.ts';
import { formatEntry, outputFormats } from './journalFormats.ts';
import { formatSystemdTimestamp, parseSystemdTimestamp } from './systemdTime.ts';

const short: Readonly<Record<string, string>> = {
  a: 'all',
  b: 'boot',
  e: 'pager-end',
  f: 'follow',
  g: 'grep',
  k: 'dmesg',
  l: 'full',
  n: 'lines',
  o: 'output',
  p: 'priority',
  q: 'quiet',
  r: 'reverse',
  S: 'since',
  t: 'identifier',
  u: 'unit',
  U: 'until',
  x: 'catalog',
};
const vacuumOptions = ['vacuum-size', 'vacuum-time', 'vacuum-files'];
const optionsWithValue = new Set([
  ...vacuumOptions,
  'grep',
  'output',
  'priority',
  'since',
  'until',
  'unit',
  'identifier',
]);
/** Options that take an optional number. */
const optionsWithOptionalNumber = new Set(['lines', 'boot']);
const known = new Set([
  ...vacuumOptions,
  ...Object.values(short),
  'no-pager',
  'no-full',
  'no-hostname',
  'no-tail',
  'utc',
  'system',
  'list-boots',
  'disk-usage',
]);

interface JournalctlArgs {
  options: Map<string, string>;
  units: string[];
  fields: Map<string, string[]>;
  fault?: string;
  /** The option that `fault` reports as unknown. */
  unknownOption?: string;
}

/** Parses options in any order, including combined ones: `-xeu kubelet`, `-n20`, `--since "5 min ago"`. */
function parseArgs(args: readonly string[]): JournalctlArgs {
  const parsedArgs: JournalctlArgs = { options: new Map(), units: [], fields: new Map() };
  const rest = [...args];
  const take = (name: string, attached: string | undefined, shown: string): string => {
    if (attached !== undefined) return attached;
    if (optionsWithValue.has(name) && rest.length === 0) parsedArgs.fault = `journalctl: option ${shown}`;
    if (optionsWithValue.has(name)) return rest.shift() ?? '';
    return optionsWithOptionalNumber.has(name) && /^(-?\d+|all|[\da-f]{32})$/.test(rest[0] ?? '')
      ? (rest.shift() as string)
      : '';
  };
  const match = (field: string, value: string): void =>
    void parsedArgs.fields.set(field, [...(parsedArgs.fields.get(field) ?? []), value]);
  const set = (name: string, value: string): void => {
    if (name === 'unit') parsedArgs.units.push(unitKeyOf(value));
    else if (name === 'identifier') match('SYSLOG_IDENTIFIER', value);
    else parsedArgs.options.set(name, value);
  };
  for (let arg = rest.shift(); arg !== undefined && !parsedArgs.fault; arg = rest.shift()) {
    const [, long, value] = /^--([a-z-]+)(?:=(.*))?$/s.exec(arg) ?? [];
    if (long !== undefined) {
      if (known.has(long)) set(long, take(long, value, `'--${long}' requires an argument`));
      else return { ...parsedArgs, fault: `journalctl: unrecognized option '${arg}'`, unknownOption: `--${long}` };
      continue;
    }
    if (!/^-./.test(arg)) {
      const [, field, wanted = ''] = /^([A-Z_][A-Z\d_]*)=(.*)$/s.exec(arg) ?? [];
      if (field) match(field, wanted);
      else if (/^\/(usr\/)?(local\/)?s?bin\/[^/]+$/.test(arg)) match('_COMM', arg.replace(/^.*\//, ''));
      else parsedArgs.fault = `Failed to add match '${arg}': Invalid argument`;
      continue;
    }
    for (let at = 1; at < arg.length; at += 1) {
      const name = short[arg.charAt(at)];
      if (name === undefined)
        return { ...parsedArgs, fault: `journalctl: invalid option -- '${arg[at]}'`, unknownOption: `-${arg[at]}` };
      const takes = optionsWithValue.has(name) || optionsWithOptionalNumber.has(name);
      set(name, takes ? take(name, arg.slice(at + 1) || undefined, `requires an argument -- '${arg[at]}'`) : '');
      if (takes) break;
    }
  }
  return parsedArgs;
}

const priorities = ['emerg', 'alert', 'crit', 'err', 'warning', 'notice', 'info', 'debug'];

/** The boot IDs in the journal, oldest first. */
const bootsOf = ({ journal = [] }: HostState): string[] => [...new Set(journal.map(({ boot }) => boot))];

function selectBoot(host: HostState, options: ReadonlyMap<string, string>): string | undefined {
  if (!options.has('boot')) return options.has('dmesg') ? host.facts.bootID : undefined;
  const given = options.get('boot') || '0';
  if (given === 'all') return undefined;
  const boots = bootsOf(host);
  // A positive offset counts from the first boot, and any other from the last.
  return (
    boots.find((id) => id.replaceAll('-', '') === given) ??
    (/^-?\d+$/.test(given) ? boots.at(Number(given) - 1) : undefined) ??
    'none'
  );
}

/** An all-lowercase pattern is case-insensitive. */
const compileGrepPattern = (pattern: string | undefined): JournalFilter['grep'] =>
  pattern === undefined ? undefined : compilePerlRegex(pattern, { ignoreCase: !/[A-Z]/.test(pattern) });

function buildFilter(host: HostState, { options, units, fields }: JournalctlArgs, now: number): JournalFilter | string {
  const times: Record<string, number | undefined> = {};
  for (const name of ['since', 'until']) {
    const text = options.get(name);
    if (text === undefined) continue;
    times[name] = parseSystemdTimestamp(text, now);
    if (times[name] === undefined) return `Failed to parse timestamp: ${text}`;
  }

  const output = options.get('output');
  if (output !== undefined && !outputFormats.includes(output)) return `Unknown output format '${output}'.`;

  const level = options.get('priority');
  const levels = level
    ?.split('..')
    .map((name) =>
      /^[0-7]$/.test(name)
        ? Number(name)
        : priorities.indexOf(name.replace(/^error$/, 'err').replace(/^warn$/, 'warning')),
    ) ?? [7];
  if (levels.includes(-1)) return `Unknown log level ${level}`;
  if (!/^(\d*|all)$/.test(options.get('lines') ?? '')) return `Failed to parse lines '${options.get('lines')}'`;

  let grep: JournalFilter['grep'];
  try {
    grep = compileGrepPattern(options.get('grep'));
  } catch (error) {
    if (!isPatternError(error)) throw error;
    return `Bad pattern "${options.get('grep')}": ${error.message}`;
  }

  return {
    units,
    boot: selectBoot(host, options),
    kernel: options.has('dmesg'),
    since: times.since,
    until: times.until,
    priority: Math.max(...levels),
    highestPriority: levels.length > 1 ? Math.min(...levels) : 0,
    fields,
    grep,
  };
}

/** The number of entries to show from the end: all by default, 10 with --follow. */
function resolveLineCount(options: ReadonlyMap<string, string>): number {
  const given = options.get('lines');
  if (options.has('no-tail') || (given === undefined && options.has('since') && options.has('follow')))
    return Number.POSITIVE_INFINITY;
  if (given === undefined)
    return options.has('follow') ? 10 : options.has('pager-end') ? 1000 : Number.POSITIVE_INFINITY;
  return given === 'all' ? Number.POSITIVE_INFINITY : given === '' ? 10 : Number(given);
}

/** Formats entries, with a marker line at each reboot. */
function formatEntries(
  host: HostState,
  entries: readonly JournalEntry[],
  options: JournalctlArgs['options'],
): string[] {
  return entries.flatMap((entry, i) => {
    const before = entries[i - 1];
    const marked =
      before &&
      before.boot !== entry.boot &&
      !/^(json|export)/.test(options.get('output') ?? '') &&
      !options.has('quiet')
        ? [`-- Boot ${entry.boot.replaceAll('-', '')} --`]
        : [];
    return [...marked, formatEntry(host, entry, options)];
  });
}

/** How often --follow looks for new entries while nothing is written to the cluster, in milliseconds. */
const followIntervalMs = 2_000;

function* follow(call: CommandCall, wanted: JournalFilter, options: JournalctlArgs['options']): ShellProgram<number> {
  const machine = machineOf(call);
  const keyOf = ({ at, pid, text }: JournalEntry): string => `${at} ${pid} ${text}`;
  let entries = filterJournalEntries(machine.host, wanted);
  for (;;) {
    // A recurring message is not appended to the stored journal, so new entries are found by comparison.
    const printed = new Set(entries.map(keyOf));
    yield { for: 'change', until: machine.now() + followIntervalMs };
    entries = filterJournalEntries(machine.host, wanted);
    const fresh = entries.filter((entry) => !printed.has(keyOf(entry)));
    if (fresh.length > 0)
      yield* write(
        call.out,
        formatEntries(machine.host, fresh, options)
          .map((line) => `${line}\n`)
          .join(''),
      );
  }
}

/** Journal files grow in steps of 8 MiB. */
const megabytesOf = ({ journal = [] }: HostState): number =>
  8 * Math.max(1, Math.ceil(JSON.stringify(journal).length / (8 << 20)));

/** Formats --list-boots. The latest boot has index 0. */
function bootTable(host: HostState): string {
  const boots = bootsOf(host);
  const rows = boots.map((id, i) => {
    const own = filterJournalEntries(host, { boot: id }).map(({ at }) => at);
    return `${String(i + 1 - boots.length).padStart(3)} ${id.replaceAll('-', '')} ${formatSystemdTimestamp(own[0] as number)} ${formatSystemdTimestamp(own.at(-1) as number)}\n`;
  });
  return `IDX ${'BOOT ID'.padEnd(32)} ${'FIRST ENTRY'.padEnd(27)} LAST ENTRY\n${rows.join('')}`;
}

/** Vacuuming removes only archived files, and the journal of a host is too small to have been rotated. */
function vacuum(call: CommandCall, host: HostState, options: JournalctlArgs['options']): number {
  const size = options.get('vacuum-size');
  if (size !== undefined && !/^(\d+(\.\d+)?[BKMGTPE]? *)+$/.test(size)) {
    call.err.push(`Failed to parse vacuum size: ${size}\n`);
    return 1;
  }
  const isUnlimited = vacuumOptions.every((name) => /^0\D*$/.test(options.get(name) ?? '0'));
  if (isUnlimited || options.has('quiet')) return 0;
  for (const directory of ['/var/log/journal', '/run/log/journal', `/var/log/journal/${host.facts.machineID}`])
    call.err.push(`Vacuuming done, freed 0B of archived journals from ${directory}.\n`);
  return 0;
}

export const journalctl: ShellCommand = function* (call) {
  const machine = machineOf(call);
  const { host } = machine;
  const parsedArgs = parseArgs(call.args);
  if (parsedArgs.unknownOption && isRealOption(call, parsedArgs.unknownOption))
    return reportUnsimulated(call, parsedArgs.unknownOption);

  const wanted = parsedArgs.fault ?? buildFilter(host, parsedArgs, machine.now());
  if (typeof wanted === 'string') {
    call.err.push(`${wanted}\n`);
    return 1;
  }

  const { options } = parsedArgs;
  if (vacuumOptions.some((name) => options.has(name))) return vacuum(call, host, options);
  if (options.has('disk-usage') || options.has('list-boots')) {
    yield* write(
      call.out,
      options.has('list-boots')
        ? bootTable(host)
        : `Archived and active journals take up ${megabytesOf(host)}.0M in the file system.\n`,
    );
    return 0;
  }

  const count = resolveLineCount(options);
  const found = count === 0 ? [] : filterJournalEntries(host, wanted).slice(-count);
  const lines = formatEntries(host, options.has('reverse') ? found.toReversed() : found, options);
  if (lines.length === 0 && !options.has('follow') && !options.has('quiet')) lines.push('-- No entries --');

  const text = lines.map((line) => `${line}\n`).join('');
  if (['no-pager', 'follow'].some((option) => options.has(option))) yield* write(call.out, text);
  else yield* writeWithPager(call, text, options.has('pager-end') ? ['+G'] : []);
  return options.has('follow') ? yield* follow(call, wanted, options) : 0;
};
