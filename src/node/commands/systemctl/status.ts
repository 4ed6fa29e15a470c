// systemctl status: prints each unit's status block and its latest journal entries.
import { getOwn } from '#lib/json.ts';
import {
  cgroupOf,
  dropInsOf,
  exitStatusName,
  fallbackPidOf,
  fragmentPathOf,
  hasBadSetting,
  hasChangedOnDisk,
  mainPid,
  processesOf,
  type SystemdUnit,
  unitFileNameOf,
  unitFileState,
  unitKeyOf,
  unitResultOf,
} from '#linux/host/index.ts';
import { filterJournalEntries } from '../journal.ts';
import { formatEntry } from '../journalFormats.ts';
import { formatSystemdTimestamp, formatTimeAgo, formatTimespan } from '../systemdTime.ts';
import { loadedDefinition } from './changes.ts';
import { printPaged, type SystemctlContext, type SystemctlVerb } from './context.ts';
import { unitStateSymbols } from './lists.ts';
import { formatCgroupTree } from './systemStatus.ts';

/** Field names are right-aligned to this column. */
const margin = 11;
const field = (name: string, value: string): string => `${name.padStart(margin)}: ${value}`;
const formatContinuation = (text: string): string => `${' '.repeat(margin + 2)}${text}`;

function formatLoadState({ host }: SystemctlContext, unit: string): string {
  const state = unitFileState(host, unit);
  if (state === undefined) return `not-found (Reason: Unit ${unitFileNameOf(unit)} not found.)`;
  if (state === 'masked') return `masked (Reason: Unit ${unitFileNameOf(unit)} is masked.)`;
  if (hasBadSetting(host, unit))
    return `bad-setting (Reason: Unit ${unitFileNameOf(unit)} has a bad unit file setting.)`;
  return `loaded (${fragmentPathOf(host, unit)}; ${state}${state === 'static' ? '' : '; preset: enabled'})`;
}

function dropIns({ host }: SystemctlContext, unit: string): string[] {
  const byDirectory = new Map<string, string[]>();
  for (const path of dropInsOf(host, unit)) {
    const directory = path.slice(0, path.lastIndexOf('/'));
    byDirectory.getOrInsert(directory, []).push(path.slice(directory.length + 1));
  }
  return [...byDirectory.entries()].flatMap(([directory, names], i) => [
    i === 0 ? field('Drop-In', directory) : formatContinuation(directory),
    formatContinuation(`└─${names.join(', ')}`),
  ]);
}

const activeStateLabels = {
  active: 'active (running)',
  activating: 'activating (auto-restart)',
  inactive: 'inactive (dead)',
  failed: 'failed',
} as const;

/**
 * The "(Result: ...)" suffix of a failed unit. A unit that could not be started has no matching last run and reports
 * "resources".
 */
function formatResult({ active: state, since, last }: SystemdUnit): string {
  const reason = state === 'failed' && last?.until !== since ? 'resources' : unitResultOf(last);
  return (state === 'failed' || state === 'activating') && reason !== 'success' ? ` (Result: ${reason})` : '';
}

/** The value of the Active field. It includes a timestamp unless the unit has never run. */
function formatActiveState({ machine, host }: SystemctlContext, unit: SystemdUnit): string {
  const { active: state, since, last } = unit;
  const now = machine.now();
  const dated = state !== 'inactive' || last !== undefined || since > host.bootedAt;
  return `${activeStateLabels[state]}${formatResult(unit)}${dated ? ` since ${formatSystemdTimestamp(since)}; ${formatTimeAgo(now - since)}` : ''}`;
}

/** Simulated resource usage per service: threads, memory in megabytes, and fraction of a CPU core. */
const usage: Readonly<Record<string, { tasks: number; memory: number; share: number }>> = {
  containerd: { tasks: 68, memory: 61.3, share: 0.009 },
  kubelet: { tasks: 12, memory: 38.6, share: 0.018 },
};
const defaultUsage = { tasks: 1, memory: 2.7, share: 0.0001 };

const cpu = (unit: string, span: number): string =>
  formatTimespan(Math.max(20, Math.round(span * (getOwn(usage, unit) ?? defaultUsage).share)));

function formatRunningFields(context: SystemctlContext, key: string, { since }: SystemdUnit): string[] {
  const { host, machine } = context;
  if (key.endsWith('.socket')) return [field('CGroup', `/system.slice/${key}`)];
  const pid = mainPid(host, key) as number;
  const argv = host.processes[key] ?? [];
  const { tasks, memory } = getOwn(usage, key) ?? defaultUsage;
  const group = `/system.slice/${unitFileNameOf(key)}`;
  return [
    field('Main PID', `${pid} (${argv[0]?.split('/').at(-1)})`),
    field('Tasks', `${tasks} (limit: 4556)`),
    field('Memory', `${memory.toFixed(1)}M (peak: ${(memory * 1.04).toFixed(1)}M)`),
    field('CPU', cpu(key, machine.now() - since)),
    field('CGroup', group),
    ...formatCgroupTree({
      processes: processesOf(host, machine.now()).filter((process) => cgroupOf(host, process) === group),
      groups: new Map(),
    }).map(formatContinuation),
  ];
}

function formatExitedFields(context: SystemctlContext, key: string, { last }: SystemdUnit): string[] {
  if (!last) return [];
  const { code = 0, signal } = last;
  const pid = last.pid ?? fallbackPidOf(context.host, key, last.from);
  const end =
    signal === undefined ? `(code=exited, status=${code}/${exitStatusName(code)})` : `(code=killed, signal=${signal})`;
  return [
    field('Process', `${pid} ExecStart=${loadedDefinition(context, key).exec} ${end}`),
    field('Main PID', `${pid} ${end}`),
    field('CPU', cpu(key, last.until - last.from)),
  ];
}

function formatUnitStatus(context: SystemctlContext, key: string): string[] {
  const { host } = context;
  const unit = getOwn(host.units, key) ?? { active: 'inactive', since: host.bootedAt };
  const { description, documentation } = loadedDefinition(context, key);
  const isLoaded = !['masked', undefined].includes(unitFileState(host, key));
  const title = isLoaded ? `${unitFileNameOf(key)} - ${description}` : unitFileNameOf(key);
  const lines = Number(context.options.get('lines') ?? 10);
  const journal = lines > 0 ? filterJournalEntries(host, { units: [key], boot: host.facts.bootID }).slice(-lines) : [];
  return [
    `${unitStateSymbols[unit.active]} ${title}`,
    field('Loaded', formatLoadState(context, key)),
    ...dropIns(context, key),
    field('Active', formatActiveState(context, unit)),
    ...(unit.active === 'inactive' && unit.last
      ? [field('Duration', formatTimespan(unit.last.until - unit.last.from))]
      : []),
    ...documentation.map((page, i) => (i === 0 ? field('Docs', page) : formatContinuation(page))),
    ...(unit.active === 'active' ? formatRunningFields(context, key, unit) : formatExitedFields(context, key, unit)),
    ...(journal.length > 0 ? ['', ...journal.map((entry) => formatEntry(host, entry, context.options))] : []),
  ];
}

/** With --no-pager, process and journal lines are truncated to the terminal width unless --full is set. */
const truncateLine = ({ call, machine, options }: SystemctlContext, line: string): string =>
  call.out.terminal &&
  options.has('no-pager') &&
  !options.has('full') &&
  line.length > machine.columns &&
  /^( {13}[\u251c\u2514]\u2500|[A-Z])/.test(line)
    ? `${line.slice(0, machine.columns - 1)}…`
    : line;

export const status: SystemctlVerb = function* (context) {
  const { host, call } = context;
  let worst = 0;
  const blocks: string[] = [];
  for (const unit of context.units) {
    const key = unitKeyOf(unit);
    // systemd unloads a unit without a file as soon as it is inactive.
    if (fragmentPathOf(host, key) === undefined && (getOwn(host.units, key)?.active ?? 'inactive') === 'inactive') {
      call.err.push(`Unit ${unitFileNameOf(unit)} could not be found.\n`);
      worst = 4;
      continue;
    }
    if (hasChangedOnDisk(host, key))
      call.err.push(
        `Warning: The unit file, source configuration file or drop-ins of ${unitFileNameOf(key)} changed on disk. Run 'systemctl daemon-reload' to reload units.\n`,
      );
    blocks.push(
      formatUnitStatus(context, key)
        .map((line) => `${truncateLine(context, line)}\n`)
        .join(''),
    );
    if (getOwn(host.units, key)?.active !== 'active') worst = Math.max(worst, 3);
  }
  yield* printPaged(context, blocks.join('\n'));
  return worst;
};
