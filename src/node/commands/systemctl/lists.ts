// The read-only systemctl subcommands: is-active, is-enabled, is-failed, cat, list-units, list-unit-files and
// list-timers.
import { getOwn } from '#lib/json.ts';
import { joinLines } from '#lib/strings.ts';
import {
  dropInsOf,
  fragmentPathOf,
  type HostState,
  readFile,
  type SystemdUnit,
  unitFileNameOf,
  unitFileState,
  unitKeyOf,
  unitNames,
} from '#linux/host/index.ts';
import { compileGlob, write } from '#linux/shell/index.ts';
import { bootUnitStateOf } from './bootUnits.ts';
import { loadedDefinition } from './changes.ts';
import { printPaged, type SystemctlContext, type SystemctlVerb } from './context.ts';
import { type ListedUnit, otherUnits, swapUnits } from './otherUnits.ts';

function* printUnlessQuiet(context: SystemctlContext, lines: readonly string[]) {
  if (!context.options.has('quiet')) yield* write(context.call.out, joinLines(lines));
}

const isKnown = (host: HostState, unit: string): boolean =>
  fragmentPathOf(host, unit) !== undefined || getOwn(host.units, unitKeyOf(unit)) !== undefined;
export const unitStateSymbols = { active: '●', activating: '●', inactive: '○', failed: '×' } as const;
export const activeStateOf = (host: HostState, unit: string): SystemdUnit['active'] =>
  getOwn(host.units, unitKeyOf(unit))?.active ?? 'inactive';

const isActive: SystemctlVerb = function* (context) {
  const { host, units } = context;
  const swapState = (unit: string): string | undefined => swapUnits(context).find(({ name }) => name === unit)?.active;
  const states = units.map((unit) => swapState(unit) ?? bootUnitStateOf(host, unit) ?? activeStateOf(host, unit));
  yield* printUnlessQuiet(context, states);
  if (states.includes('active')) return 0;
  return units.some((unit) => isKnown(host, unit) || swapState(unit)) ? 3 : 4;
};

const isFailed: SystemctlVerb = function* (context) {
  const states = context.units.map((unit) => activeStateOf(context.host, unit));
  yield* printUnlessQuiet(context, states);
  return states.includes('failed') ? 0 : 1;
};

const isEnabled: SystemctlVerb = function* (context) {
  const states = context.units.map((unit) => unitFileState(context.host, unit) ?? 'not-found');
  yield* printUnlessQuiet(context, states);
  if (states.some((state) => state === 'enabled' || state === 'static')) return 0;
  return states.every((state) => state === 'not-found') ? 4 : 1;
};

const cat: SystemctlVerb = function* (context) {
  const { host, call, units } = context;
  const parts: string[] = [];
  for (const unit of units) {
    const path = fragmentPathOf(host, unit);
    if (path === undefined) {
      call.err.push(`No files found for ${unitFileNameOf(unit)}.\n`);
      return 1;
    }
    if (unitFileState(host, unit) === 'masked') parts.push(`# Unit ${unitFileNameOf(unit)} is masked.\n`);
    else for (const each of [path, ...dropInsOf(host, unit)]) parts.push(`# ${each}\n${readFile(host, each) ?? ''}`);
  }
  yield* printPaged(context, parts.join('\n'));
  return 0;
};

/** Pads each column to its widest cell. The last column is not padded. */
function alignColumns(rows: readonly (readonly string[])[]): string[] {
  const widths = (rows[0] ?? []).map((_, i) => Math.max(...rows.map((row) => (row[i] ?? '').length)));
  return rows.map((row) => row.map((cell, i) => (i === row.length - 1 ? cell : cell.padEnd(widths[i] ?? 0))).join(' '));
}

const subStates: Readonly<Record<string, string>> = {
  active: 'running',
  activating: 'auto-restart',
  inactive: 'dead',
  failed: 'failed',
};

export const subStateOf = (host: HostState, unit: string): string => subStates[activeStateOf(host, unit)] ?? '';

const legend = `
LOAD   = Reflects whether the unit definition was properly loaded.
ACTIVE = The high-level unit activation state, i.e. generalization of SUB.
SUB    = The low-level unit activation state, values depend on unit type.`;

/** The footer of list-units. The hint about --all is omitted when the user filtered by state. */
function formatFooter({ options }: SystemctlContext, count: number, wanted: readonly string[] | undefined): string[] {
  const isWhole = options.has('all') || wanted?.includes('inactive') === true;
  const hint = isWhole || wanted ? '' : ' Pass --all to see loaded but inactive units, too.';
  return [
    ...(count > 0 ? [legend] : []),
    `${count} loaded units listed.${hint}`,
    ...(wanted && !isWhole ? [] : ["To show all installed unit files use 'systemctl list-unit-files'."]),
  ];
}

export const matchesPatterns = (name: string, patterns: readonly string[]): boolean =>
  patterns.length === 0 ||
  patterns.some((pattern) => compileGlob(pattern).test(name) || compileGlob(unitFileNameOf(pattern)).test(name));

const hasType = ({ options }: SystemctlContext, name: string): boolean =>
  options
    .get('type')
    ?.split(',')
    .includes(name.slice(name.lastIndexOf('.') + 1)) ?? true;

function serviceUnits(context: SystemctlContext): ListedUnit[] {
  const { host } = context;
  return unitNames(host).map((name) => ({
    name,
    load: unitFileState(host, name) === 'masked' ? 'masked' : 'loaded',
    active: activeStateOf(host, name),
    sub: subStateOf(host, name),
    description: loadedDefinition(context, name).description,
  }));
}

const listUnits: SystemctlVerb = function* (context) {
  const { options } = context;
  const wanted = options.get('state')?.split(',');
  const shown = [...serviceUnits(context), ...(options.has('type') ? otherUnits(context) : swapUnits(context))]
    .filter(({ name }) => matchesPatterns(name, context.units) && hasType(context, name))
    .filter(({ active, load, sub }) =>
      wanted
        ? [active, load, sub].some((state) => wanted.includes(state))
        : options.has('all') || active !== 'inactive',
    );
  const rows = shown.map(({ name, load, active, sub, description }) => [
    `${['failed', 'activating'].includes(active) ? '●' : ' '} ${name}`,
    load,
    active,
    sub,
    description,
  ]);
  const table = alignColumns([['  UNIT', 'LOAD', 'ACTIVE', 'SUB', 'DESCRIPTION'], ...rows]);
  const lines = options.has('plain') || options.has('no-legend') ? table.map((line) => line.slice(2)) : table;
  yield* printPaged(
    context,
    joinLines(options.has('no-legend') ? lines.slice(1) : [...lines, ...formatFooter(context, shown.length, wanted)]),
  );

  return 0;
};

const listUnitFiles: SystemctlVerb = function* (context) {
  const { host, options } = context;
  const wanted = options.get('state')?.split(',');
  const rows = [...unitNames(host), ...swapUnits(context).map(({ name }) => name)]
    .filter((name) => matchesPatterns(name, context.units) && hasType(context, name))
    .map((name) => [name, unitFileState(host, name) ?? 'generated'] as const)
    .filter(([, state]) => !wanted || wanted.includes(state))
    .map(([name, state]) => [name, state, state === 'static' || state === 'generated' ? '-' : 'enabled']);
  const lines = alignColumns([['UNIT FILE', 'STATE', 'PRESET'], ...rows]);
  yield* printPaged(
    context,
    joinLines(options.has('no-legend') ? lines.slice(1) : [...lines, '', `${rows.length} unit files listed.`]),
  );
  return 0;
};

/** The list is always empty: no package that provides a timer is installed on the simulated hosts. */
const listTimers: SystemctlVerb = function* (context) {
  const { options } = context;
  const foot = [
    '',
    '0 timers listed.',
    ...(options.has('all') ? [] : ['Pass --all to see loaded but inactive timers, too.']),
  ];
  if (!options.has('no-legend'))
    yield* printPaged(context, joinLines(['NEXT LEFT LAST PASSED UNIT ACTIVATES', ...foot]));
  return 0;
};

export const queryVerbs: Readonly<Record<string, SystemctlVerb>> = {
  'is-active': isActive,
  'is-enabled': isEnabled,
  'is-failed': isFailed,
  cat,
  'list-units': listUnits,
  'list-unit-files': listUnitFiles,
  'list-timers': listTimers,
};
