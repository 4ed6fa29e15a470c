// Starts, stops and restarts a host's systemd services, and tracks their command lines.
import { getOwn } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import { appendJournalEntry } from './journal.ts';
import { formatSettingNotice, logUnitNotices, recordNotices } from './notices.ts';
import { nextPid } from './pids.ts';
import type { HostState } from './state.ts';
import type { SystemdUnit, UnitDefinition } from './unit.ts';
import {
  defaultStartLimit,
  expandExecStart,
  listDropInDirectories,
  listUnitDiagnostics,
  readUnitDefinition,
  unitFileNameOf,
  unitFileState,
  unitKeyOf,
} from './unitFiles.ts';

export const isActive = (host: HostState, unit: string): boolean => host.units[unitKeyOf(unit)]?.active === 'active';

function getOrCreateUnit(host: HostState, key: string, since: Instant): SystemdUnit {
  host.units[key] ??= { active: 'inactive', since };
  return host.units[key];
}

const listDirectiveNotices = (key: string, { definition }: SystemdUnit): string[] =>
  (definition?.unsimulated ?? []).map((directive) => formatSettingNotice(unitFileNameOf(key), directive));

/** Reads a unit's files, and logs what is wrong with them. */
function loadUnit(host: HostState, key: string, unit: SystemdUnit, at: Instant): void {
  unit.definition = readUnitDefinition(host, key);
  const { badSetting } = unit.definition;
  for (const text of listUnitDiagnostics(host, key)) logUnitMessage(host, at, key, text);
  if (badSetting) logUnitMessage(host, at, key, `${unitFileNameOf(key)}: ${badSetting} Refusing.`);
}

/** Whether systemd refuses the definition that it last loaded. */
export const hasBadSetting = (host: HostState, unit: string): boolean =>
  getOwn(host.units, unitKeyOf(unit))?.definition?.badSetting !== undefined;

/** Reloads the files of all units, like `systemctl daemon-reload`. */
export function reloadUnits(host: HostState, at: Instant): void {
  host.reloadedAt = at;
  host.dropInDirectories = listDropInDirectories(host);
  // A masked unit keeps its previous definition.
  for (const [key, unit] of Object.entries(host.units)) {
    if (['masked', undefined].includes(unitFileState(host, key))) continue;
    loadUnit(host, key, unit, at);
    recordNotices(host, listDirectiveNotices(key, unit));
  }
}

/** Why a unit failed to start: it is masked, does not exist, is invalid, has no usable command line, or reached its start limit. */
export type UnitStartError = 'masked' | 'not-found' | 'bad-setting' | 'no-program' | 'too-often';

/** Returns whether the start limit has been reached. If not, records this start. */
function hitsStartLimit(unit: SystemdUnit, at: Instant): boolean {
  const { within, burst } = unit.definition?.startLimit ?? defaultStartLimit;
  const starts = (unit.starts ?? []).filter((start) => at - start < within);
  if (within > 0) unit.starts = starts.length < burst ? [...starts, at] : starts;
  return within > 0 && starts.length >= burst;
}

/** Starts a unit unless it is already active, using the definition that systemd last loaded. */
export function startUnit(host: HostState, unit: string, at: Instant): UnitStartError | undefined {
  const key = unitKeyOf(unit);
  const state = unitFileState(host, key);
  if (state === undefined) return 'not-found';
  if (state === 'masked') return 'masked';

  const known = getOrCreateUnit(host, key, at);
  if (!known.definition && known.active !== 'active') {
    loadUnit(host, key, known, at);
    known.readAt = at;
  }

  if (hasBadSetting(host, key)) return 'bad-setting';
  if (known.active === 'active') return undefined;

  logUnitNotices(host, key, at, listDirectiveNotices(key, known));
  if (!key.endsWith('.socket')) return startLoaded(host, key, known as LoadedUnit, at);

  // Socket activation is immediate: the service starts with its socket instead of on the first connection.
  Object.assign(known, { active: 'active', since: at });
  logUnitMessage(host, at, key, `Listening on ${titleOf(host, key)}.`);
  startUnit(host, key.replace(/\.socket$/, ''), at);
  return undefined;
}

type LoadedUnit = SystemdUnit & { definition: UnitDefinition };

function startLoaded(host: HostState, key: string, known: LoadedUnit, at: Instant): UnitStartError | undefined {
  const { argv, missing } = expandExecStart(host, known.definition);
  if (argv.length === 0 || missing.length > 0) {
    Object.assign(known, { active: 'failed', since: at });
    return 'no-program';
  }

  if (hitsStartLimit(known, at)) {
    const name = unitFileNameOf(key);
    for (const text of [
      `${name}: Start request repeated too quickly.`,
      `${name}: Failed with result '${unitResultOf(known.last)}'.`,
      `Failed to start ${titleOf(host, key)}.`,
    ])
      logUnitMessage(host, at, key, text);
    Object.assign(known, { active: 'failed', since: known.last?.until ?? at });
    return 'too-often';
  }

  host.processes[key] = argv;
  Object.assign(known, { active: 'active', since: at, pid: nextPid(host), fresh: true });
  if (known.definition.type === 'notify') logUnitMessage(host, at, key, `Starting ${titleOf(host, key)}...`);
  logUnitMessage(host, at, key, `Started ${titleOf(host, key)}.`);
  return undefined;
}

const pidField = ({ pid }: SystemdUnit): { pid?: number } => (pid === undefined ? {} : { pid });

export function stopUnit(host: HostState, unit: string, at: Instant): void {
  const key = unitKeyOf(unit);
  const known = host.units[key];
  if (!known || known.active === 'inactive') return;

  const result = known.active === 'active';
  delete host.processes[key];
  delete known.restarts;
  Object.assign(known, {
    active: 'inactive',
    since: at,
    ...(result ? { last: { from: known.since, until: at, ...pidField(known) } } : {}),
  });

  if (!result) return;
  for (const text of [
    `Stopping ${titleOf(host, key)}...`,
    `${unitFileNameOf(key)}: Deactivated successfully.`,
    `Stopped ${titleOf(host, key)}.`,
  ])
    logUnitMessage(host, at, key, text);
}

/** How a unit's main process ended: with an exit code or by a signal. */
export type UnitExit = { code: number; signal?: never } | { signal: string; code?: never };

/** Signals that systemd treats as a clean exit. */
const cleanSignals = new Set(['HUP', 'INT', 'TERM', 'PIPE']);

/** The unit's Result value: `success`, `exit-code` or `signal`. */
export const unitResultOf = ({ code = 0, signal }: { code?: number; signal?: string } = {}): string => {
  if (signal !== undefined) return cleanSignals.has(signal) ? 'success' : 'signal';
  return code === 0 ? 'success' : 'exit-code';
};

/** `code=exited, status=1/FAILURE`, `code=killed, status=9/KILL` */
const formatExit = ({ code, signal }: UnitExit): string =>
  signal === undefined
    ? `code=exited, status=${code}/${exitStatusName(code ?? 0)}`
    : `code=killed, status=${signalNumbers[signal] ?? 0}/${signal}`;
const signalNumbers: Readonly<Record<string, number>> = {
  ABRT: 6,
  BUS: 7,
  FPE: 8,
  ILL: 4,
  KILL: 9,
  QUIT: 3,
  SEGV: 11,
  TRAP: 5,
};

/** The restart policy that systemd has loaded, or would load for a unit that it has not read yet. */
export const restartPolicyOf = (host: HostState, key: string): { when: string; after: number } => {
  const { restart = 'no', restartAfter = 100 } = host.units[key]?.definition ?? readUnitDefinition(host, key);
  return { when: restart, after: restartAfter };
};

/** For each `Restart=` value, whether a given result triggers a restart. */
const restartConditions: Readonly<Record<string, (result: string) => boolean>> = {
  always: () => true,
  'on-success': (result) => result === 'success',
  'on-failure': (result) => result !== 'success',
  'on-abnormal': (result) => result === 'signal',
  'on-abort': (result) => result === 'signal',
};

/** Records that a unit's main process exited or was killed. Returns the time of the automatic restart, if any. */
export function recordUnitExit(
  host: HostState,
  unit: string,
  at: Instant,
  { logLines = [], ...end }: UnitExit & { logLines?: readonly string[] },
): Instant | undefined {
  const key = unitKeyOf(unit);
  const known = getOrCreateUnit(host, key, at);
  const name = unitFileNameOf(key);
  const result = unitResultOf(end);
  const neverCameUp = known.definition?.type === 'notify' && known.since === at && result !== 'success';
  const started = `Started ${titleOf(host, key)}.`;

  // A notify unit that failed immediately never reported readiness, so remove its "Started" entry.
  if (neverCameUp) host.journal = host.journal?.filter(({ text, at: when }) => text !== started || when !== at) ?? [];
  const messages =
    result === 'success'
      ? ['Deactivated successfully.']
      : [`Main process exited, ${formatExit(end)}`, `Failed with result '${result}'.`];

  // Exec errors are logged by the forked child, under the last eight characters of the program's name.
  const self = {
    unit: key,
    from: `(${host.processes[key]?.[0]?.split('/').at(-1)?.slice(-8) ?? key})`,
    ...pidField(known),
  };
  for (const text of logLines) appendJournalEntry(host, at, { ...self, text });
  for (const text of messages) logUnitMessage(host, at, key, `${name}: ${text}`);
  if (neverCameUp) logUnitMessage(host, at, key, `Failed to start ${titleOf(host, key)}.`);
  delete host.processes[key];

  const { when, after } = restartPolicyOf(host, key);
  const again = restartConditions[when]?.(result) ?? false;
  Object.assign(known, {
    active: again ? 'activating' : result === 'success' ? 'inactive' : 'failed',
    last: { from: known.since, until: at, ...end, ...pidField(known) },
    since: at,
  });

  return again ? at + after : undefined;
}

export const exitStatusName = (code: number): string =>
  ({ 0: 'SUCCESS', 2: 'INVALIDARGUMENT', 203: 'EXEC' })[code] ?? 'FAILURE';

/** The pending automatic restarts, as pairs of unit name and time. */
export const listPendingRestarts = (host: HostState): [unit: string, at: Instant][] =>
  Object.entries(host.units).flatMap(([key, { active, since }]): [string, Instant][] =>
    active === 'activating' ? [[key, since + restartPolicyOf(host, key).after]] : [],
  );

/**
 * Restarts an exited unit, unless it was stopped in the meantime. Returns the due time if the restart is not due yet.
 */
export function restartUnitIfDue(host: HostState, unit: string, at: Instant): Instant | undefined {
  const known = host.units[unitKeyOf(unit)];
  if (known?.active !== 'activating') return undefined;

  const due = known.since + restartPolicyOf(host, unitKeyOf(unit)).after;
  if (at < due) return due;

  known.restarts = (known.restarts ?? 0) + 1;
  logUnitMessage(
    host,
    at,
    unitKeyOf(unit),
    `${unitFileNameOf(unit)}: Scheduled restart job, restart counter is at ${known.restarts}.`,
  );

  known.active = 'inactive';
  startUnit(host, unit, at);
  return undefined;
}

const logUnitMessage = (host: HostState, at: Instant, unit: string, text: string): void =>
  appendJournalEntry(host, at, { unit, from: 'systemd', pid: 1, text });

/** `kubelet.service - kubelet: The Kubernetes Node Agent` */
const titleOf = (host: HostState, unit: string): string =>
  `${unitFileNameOf(unit)} - ${(host.units[unit]?.definition ?? readUnitDefinition(host, unit)).description}`;
