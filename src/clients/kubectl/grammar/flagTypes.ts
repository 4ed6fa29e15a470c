// Determines the type of each flag. The recorded data has only defaults, so the tables here cover flags whose type
// cannot be inferred from the default.

import { getOwn } from '#lib/json.ts';
import { baselineRelease, type Release } from '#releases/index.ts';
import { globalFlags, type KubectlCommandFact, type KubectlFlagFact } from './commands.ts';

/** pflag's value types. A slice is split at commas, an array is not, and a map holds key=value pairs. */
export type FlagType = 'string' | 'bool' | 'int' | 'int32' | 'duration' | 'slice' | 'array' | 'map' | 'pairs';

export interface FlagDefinition {
  name: string;
  short: string;
  type: FlagType;
  /** The default as it would be typed, without quotes. For a list, its bracketed text. */
  default: string;
  /** The value used when the flag is given without one (pflag's NoOptDefVal). Empty if a value is required. */
  alone: string;
  /** The deprecation message, printed when the flag is used. */
  deprecated?: string;
  /** Whether the flag is omitted from --help. */
  hidden?: boolean;
}

/**
 * List flags that keep each value whole (StringArray); all others split at commas (StringSlice). An entry prefixed with
 * a command applies only to that command.
 */
const stringArrayFlags = new Set([
  ...[
    'from-literal',
    'resource-name',
    'user',
    'group',
    'serviceaccount',
    'rule',
    'annotation',
    'audience',
    'annotations',
    'prune-allowlist',
    'for',
    'mount',
    'exec-env',
  ],
  ...[
    'as-group',
    'as-user-extra',
    'appendarg',
    'prependarg',
    'option',
    'allowlist-entry',
    'run env',
    'set env env',
    'kustomize env',
    'helm-api-versions',
  ],
]);
const mapFlags = new Set(['debug env', 'debug set-image']);
const int32Flags = new Set(['port', 'replicas', 'max', 'min', 'value', 'v', 'cpu-percent']);
const int32Commands = new Set(['create deployment', 'create priorityclass', 'autoscale']);
const noOptionDefaults: Readonly<Record<string, string>> = {
  'dry-run': 'unchanged',
  cascade: 'background',
  validate: 'strict',
};

const commandsWithRecordFlag = [
  'create',
  'expose',
  'run',
  'set image',
  'set resources',
  'set selector',
  'set serviceaccount',
  'edit',
  'scale',
  'autoscale',
  'apply',
  'apply edit-last-applied',
  'patch',
  'label',
  'annotate',
];
const hiddenFlags: readonly (FlagDefinition & { commands: readonly string[] })[] = [
  {
    name: 'record',
    short: '',
    type: 'bool',
    default: 'false',
    alone: 'true',
    hidden: true,
    deprecated: '--record will be removed in the future',
    commands: commandsWithRecordFlag,
  },
  {
    name: 'cpu-percent',
    short: '',
    type: 'int32',
    default: '-1',
    alone: '',
    hidden: true,
    deprecated:
      "Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for milliCPU).",
    commands: ['autoscale'],
  },
  // Available only when KUBECTL_APPLYSET is set.
  { name: 'applyset', short: '', type: 'string', default: '', alone: '', hidden: true, commands: ['apply'] },
];

function listType(command: string, name: string): FlagType {
  if (mapFlags.has(`${command} ${name}`)) return 'map';
  return stringArrayFlags.has(name) || stringArrayFlags.has(`${command} ${name}`) ? 'array' : 'slice';
}

function typeOf(command: string, flag: KubectlFlagFact): FlagType {
  const text = flag.default;
  if (text.startsWith("'")) return 'string';
  if (text.startsWith('[')) return listType(command, flag.name);
  if (text === 'true' || text === 'false') return 'bool';
  if (text === '') return flag.name === 'aggregation-rule' ? 'pairs' : 'string';
  if (/^-?\d+$/.test(text))
    return flag.name === 'v' || (int32Flags.has(flag.name) && int32Commands.has(command)) ? 'int32' : 'int';
  return 'duration';
}

function defineFlag(command: string, flag: KubectlFlagFact): FlagDefinition {
  const type = typeOf(command, flag);
  const unquoted = flag.default.startsWith("'") ? flag.default.slice(1, -1) : flag.default;
  return {
    name: flag.name,
    short: flag.short ?? '',
    type,
    default: unquoted,
    alone: type === 'bool' ? 'true' : (noOptionDefaults[flag.name] ?? ''),
    ...(flag.deprecated ? { deprecated: flag.deprecated, hidden: true } : {}),
  };
}

const help: FlagDefinition = { name: 'help', short: 'h', type: 'bool', default: 'false', alone: 'true', hidden: true };

/** Returns a command's flags with the release's additions and replacements, sorted by name. */
function withFlagChanges(
  command: string,
  flags: readonly KubectlFlagFact[],
  release: Release,
): readonly KubectlFlagFact[] {
  const changed = getOwn(release.flags.kubectl, command);
  if (!changed) return flags;
  const kept = flags.filter((flag) => !changed.some(({ name }) => name === flag.name));
  return [...kept, ...changed].sort((a, b) => (a.name < b.name ? -1 : 1));
}

const globals = new Map<Release, readonly FlagDefinition[]>();

function globalDefinitions(release: Release): readonly FlagDefinition[] {
  return globals.getOrInsertComputed(release, () =>
    withFlagChanges('', globalFlags, release).map((flag) => defineFlag('', flag)),
  );
}

/** The flag definitions, indexed for the parser. */
export interface KnownFlags {
  readonly byName: ReadonlyMap<string, FlagDefinition>;
  readonly byShort: ReadonlyMap<string, FlagDefinition>;
  /** The flags defined by the command itself, excluding global flags. */
  readonly own: readonly FlagDefinition[];
  named(name: string): FlagDefinition | undefined;
}

/** The flags that a command accepts: those it defines, plus the global flags that they do not shadow. */
export class FlagSet implements KnownFlags {
  readonly byName = new Map<string, FlagDefinition>();
  readonly byShort = new Map<string, FlagDefinition>();
  readonly own: readonly FlagDefinition[];

  constructor(command: KubectlCommandFact, release = baselineRelease) {
    const flags = command.command ? withFlagChanges(command.command, command.flags, release) : command.flags;
    this.own = [
      ...flags.map((flag) => defineFlag(command.command, flag)),
      ...hiddenFlags.filter((flag) => flag.commands.includes(command.command)),
    ];
    for (const flag of [...this.own, ...globalDefinitions(release), help]) this.add(flag);
  }

  private add(flag: FlagDefinition): void {
    if (this.byName.has(flag.name)) return;
    this.byName.set(flag.name, flag);
    if (flag.short && !this.byShort.has(flag.short)) this.byShort.set(flag.short, flag);
  }

  /** Looks up a flag by name, treating underscores as dashes. */
  named(name: string): FlagDefinition | undefined {
    return this.byName.get(name.replaceAll('_', '-'));
  }
}
