// Locates and parses systemd unit files, and evaluates the symlinks that enable or mask units.

import { listConfigFiles, listDirectory, readFile } from './files.ts';
import type { HostFile, HostState } from './state.ts';
import type { UnitDefinition } from './unit.ts';
import { listUnsimulatedDirectives, type UnitDirective } from './unitDirectives.ts';
import { parseUnitFile, splitSystemdWords } from './unitSyntax.ts';

const adminUnitDir = '/etc/systemd/system';
const packagedUnitDir = '/usr/lib/systemd/system';
/** The unit directories, from highest to lowest precedence. */
const unitSearchPath = [adminUnitDir, '/run/systemd/system', packagedUnitDir];
const target = 'multi-user.target';

export type UnitFileState = 'enabled' | 'disabled' | 'static' | 'masked';

/** The unit name without the `.service` suffix. */
export const unitKeyOf = (unit: string): string => unit.replace(/\.service$/, '');
export const unitFileNameOf = (unit: string): string =>
  /\.(service|socket|timer|target|mount|swap|path|slice|scope)$/.test(unit) ? unit : `${unit}.service`;

const isMask = (file: HostFile | undefined): boolean =>
  file?.link === '/dev/null' || (file !== undefined && !file.directory && file.link === undefined && file.text === '');

/** The path of the unit file, or undefined if there is none. */
export const fragmentPathOf = (host: HostState, unit: string): string | undefined =>
  unitSearchPath
    .map((directory) => `${directory}/${unitFileNameOf(unit)}`)
    .find((path) => host.files[path] !== undefined);

export const listDropInDirectories = (host: HostState): string[] =>
  unitSearchPath.flatMap((directory) =>
    (listDirectory(host, directory) ?? []).flatMap((name) =>
      name.endsWith('.service.d') ? [`${directory}/${name}`] : [],
    ),
  );

/**
 * The unit's drop-in files, in the order in which they apply. `directories` restricts the directories that are searched.
 */
export function dropInsOf(host: HostState, unit: string, directories?: readonly string[]): string[] {
  const all = unitSearchPath.map((directory) => `${directory}/${unitFileNameOf(unit)}.d`);
  return listConfigFiles(host, directories ? all.filter((one) => directories.includes(one)) : all);
}

const textAt = (host: HostState, path: string): string => {
  const link = host.files[path]?.link;
  return readFile(host, link ?? path) ?? '';
};

const listUnitFiles = (host: HostState, unit: string, directories?: readonly string[]): string[] =>
  [fragmentPathOf(host, unit), ...dropInsOf(host, unit, directories)].filter((path) => path !== undefined);

const readDirectives = (host: HostState, unit: string, directories?: readonly string[]): UnitDirective[] =>
  listUnitFiles(host, unit, directories).flatMap((path) => parseUnitFile(textAt(host, path)).directives);

/** Returns what systemd logs about the lines that it ignores when it loads a unit. */
export const listUnitDiagnostics = (host: HostState, unit: string): string[] =>
  listUnitFiles(host, unit).flatMap((path) =>
    parseUnitFile(textAt(host, path)).diagnostics.map((text) => `${path}:${text}`),
  );

/** Returns the values of a list in the Service section. An empty value resets the list. */
function listServiceValues(directives: readonly UnitDirective[], wanted: string): string[] {
  const values = directives
    .filter(([section, key]) => section === 'Service' && key === wanted)
    .map(([, , value]) => value);
  return values.slice(values.lastIndexOf('') + 1);
}

export const defaultStartLimit = { within: 10_000, burst: 5 } as const;

/** systemd accepts the start limit in both the Unit and the Service section. */
function applyStartLimit(definition: UnitDefinition, key: string, value: string): void {
  if (/^StartLimitInterval(Sec)?$/.test(key))
    definition.startLimit = { ...defaultStartLimit, ...definition.startLimit, within: parseTimespan(value) };
  if (key === 'StartLimitBurst')
    definition.startLimit = { ...defaultStartLimit, ...definition.startLimit, burst: Number(value) };
}

function applyServiceSetting(definition: UnitDefinition, key: string, value: string): void {
  if (key === 'ExecStart') definition.exec = value;
  if (key === 'Type') definition.type = value;
  if (key === 'User') definition.user = value;
  if (key === 'Restart') definition.restart = value;
  if (key === 'RestartSec') definition.restartAfter = parseTimespan(value);
  if (key === 'Environment')
    definition.environment = value === '' ? [] : [...definition.environment, ...splitSystemdWords(value)];
  if (key === 'EnvironmentFile')
    definition.environmentFiles = value === '' ? [] : [...definition.environmentFiles, value];
}

/** Reads the unit's definition from the files currently on disk. An empty value resets a setting. */
export function readUnitDefinition(host: HostState, unit: string, directories?: readonly string[]): UnitDefinition {
  const definition: UnitDefinition = {
    description: unitFileNameOf(unit),
    documentation: [],
    type: 'simple',
    exec: '',
    environment: [],
    environmentFiles: [],
  };

  const directives = readDirectives(host, unit, directories);
  const unsimulated = listUnsimulatedDirectives(unitFileNameOf(unit), directives);
  if (unsimulated.length > 0) definition.unsimulated = unsimulated;
  for (const [section, key, value] of directives) {
    applyStartLimit(definition, key, value);
    if (section === 'Unit' && key === 'Description') definition.description = value;
    if (section === 'Unit' && key === 'Documentation') definition.documentation.push(...value.split(/\s+/));
    if (section === 'Service') applyServiceSetting(definition, key, value);
  }
  if (definition.type !== 'oneshot' && listServiceValues(directives, 'ExecStart').length > 1)
    definition.badSetting =
      'Service has more than one ExecStart= setting, which is only allowed for Type=oneshot services.';
  return definition;
}

const unitMillis: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1000,
  sec: 1000,
  m: 60_000,
  min: 60_000,
  h: 3_600_000,
};

/** Parses `10`, `100ms` or `1min 30s` into milliseconds. The default unit is seconds. */
const parseTimespan = (text: string): number =>
  [...text.matchAll(/([\d.]+)\s*([a-z]*)/g)].reduce(
    (sum, [, count, unit]) => sum + Number(count) * (unitMillis[unit || 's'] ?? 0),
    0,
  );

function loadEnvironment(
  host: HostState,
  { environment, environmentFiles }: UnitDefinition,
): { variables: Map<string, string>; missing: string[] } {
  const variables = new Map<string, string>();
  const assign = (text: string): void => {
    const equals = text.indexOf('=');
    if (equals > 0) variables.set(text.slice(0, equals), text.slice(equals + 1));
  };
  environment.forEach(assign);
  const missing: string[] = [];
  for (const file of environmentFiles) {
    const text = readFile(host, file.replace(/^-/, ''));
    if (text === undefined && !file.startsWith('-')) missing.push(file);
    for (const line of (text ?? '').split('\n'))
      if (!/^\s*([#;]|$)/.test(line)) assign(line.trim().replace(/^([^=]+)=(["'])(.*)\2$/, '$1=$3'));
  }
  return { variables, missing };
}

/** Returns the variables that a unit gets from its definition if it starts now. */
export function unitEnvironmentOf(host: HostState, unit: string): Record<string, string> {
  const definition = host.units[unit]?.definition;
  return definition ? Object.fromEntries(loadEnvironment(host, definition).variables) : {};
}

/** Expands ExecStart into an argv, and lists the required environment files that are missing. */
export function expandExecStart(host: HostState, definition: UnitDefinition): { argv: string[]; missing: string[] } {
  const { variables, missing } = loadEnvironment(host, definition);
  // A standalone `$VAR` is split into multiple arguments.
  const argv = splitSystemdWords(definition.exec.replace(/^[-:+!]+/, '')).flatMap((word) => {
    const alone = /^\$(\w+)$/.exec(word)?.[1];
    return alone
      ? splitSystemdWords(variables.get(alone) ?? '')
      : [word.replace(/\$\{(\w+)\}/g, (_, name: string) => variables.get(name) ?? '')];
  });
  return { argv, missing };
}

/** Whether the unit's files have been modified since systemd loaded them. */
export function hasChangedOnDisk(host: HostState, unit: string): boolean {
  const known = host.units[unitKeyOf(unit)]?.definition;
  if (known === undefined || unitFileState(host, unit) === 'masked') return false;
  const readAt = Math.max(host.units[unitKeyOf(unit)]?.readAt ?? 0, host.reloadedAt ?? host.bootedAt);
  const isLater = [fragmentPathOf(host, unit), ...dropInsOf(host, unit, host.dropInDirectories)].some(
    (path) => path !== undefined && (host.files[path]?.at ?? 0) > readAt,
  );
  // Only fields of the stored definition are compared, so a field that an older version of cka-lab did not parse is not
  // a change.
  const now = readUnitDefinition(host, unit, host.dropInDirectories);
  return (
    isLater ||
    Object.entries(known).some(
      ([name, value]) => JSON.stringify(value) !== JSON.stringify(now[name as keyof UnitDefinition]),
    )
  );
}

/** The unit names listed under any of the keys in a section of the unit's files. */
const listReferencedUnits = (host: HostState, unit: string, inSection: string, keys: readonly string[]): string[] =>
  readDirectives(host, unit)
    .filter(([section, key]) => section === inSection && keys.includes(key))
    .flatMap(([, , value]) => value.split(/\s+/).filter(Boolean));

/** The command lines that systemd runs to start a service, in order. */
export function startCommandsOf(host: HostState, unit: string): string[] {
  const directives = readDirectives(host, unit);
  return ['ExecStartPre', 'ExecStart', 'ExecStartPost']
    .flatMap((key) => listServiceValues(directives, key))
    .map((value) => value.replace(/^[-:+!]+/, ''));
}

/** The targets listed in the unit's `WantedBy=`. */
export const wantedBy = (host: HostState, unit: string): string[] =>
  listReferencedUnits(host, unit, 'Install', ['WantedBy']);

/** The unit's dependencies, from its files and from the symlinks in its `.wants` and `.requires` directories. */
export const unitDependenciesOf = (host: HostState, unit: string): string[] => [
  ...listReferencedUnits(host, unit, 'Unit', ['Requires', 'Requisite', 'BindsTo', 'Wants']),
  ...unitSearchPath.flatMap((directory) =>
    ['wants', 'requires'].flatMap((how) => listDirectory(host, `${directory}/${unitFileNameOf(unit)}.${how}`) ?? []),
  ),
];

export const wantsSymlinkPath = (unit: string, wanting = target): string =>
  `${adminUnitDir}/${wanting}.wants/${unitFileNameOf(unit)}`;
export const adminUnitFilePath = (unit: string): string => `${adminUnitDir}/${unitFileNameOf(unit)}`;

/** Returns undefined if the unit does not exist. */
export function unitFileState(host: HostState, unit: string): UnitFileState | undefined {
  const path = fragmentPathOf(host, unit);
  if (path === undefined) return undefined;
  if (isMask(host.files[path])) return 'masked';
  const name = `.wants/${unitFileNameOf(unit)}`;
  if (Object.keys(host.files).some((each) => each.startsWith(`${adminUnitDir}/`) && each.endsWith(name)))
    return 'enabled';
  return wantedBy(host, unit).length > 0 ? 'disabled' : 'static';
}

/** Whether the unit starts at boot, because it is enabled or is a built-in system unit. */
export const startsAtBoot = (host: HostState, unit: string): boolean => {
  const name = `.wants/${unitFileNameOf(unit)}`;
  return Object.keys(host.files).some(
    (path) => path.endsWith(name) && unitSearchPath.some((directory) => path.startsWith(`${directory}/`)),
  );
};

/** The sorted names of all services that have a unit file. */
export function unitNames(host: HostState): string[] {
  const names = new Set<string>();
  for (const path of Object.keys(host.files)) {
    const [, directory, name] = /^(.*)\/([^/]+\.service)$/.exec(path) ?? [];
    if (directory && name && unitSearchPath.includes(directory)) names.add(name);
  }
  return [...names].sort();
}
