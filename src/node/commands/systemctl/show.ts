// systemctl show: prints a unit's properties in the same order as systemd.
import { getOwn } from '#lib/json.ts';
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import {
  dropInsOf,
  fallbackPidOf,
  fragmentPathOf,
  type HostState,
  hasBadSetting,
  hasChangedOnDisk,
  isActive,
  mainPid,
  processesOf,
  restartPolicyOf,
  type SystemdUnit,
  unitFileNameOf,
  unitFileState,
  unitKeyOf,
  unitResultOf,
  wantedBy,
} from '#linux/host/index.ts';
import { signalNumber } from '#linux/shell/index.ts';
import { formatSystemdTimestamp, formatTimespan } from '../systemdTime.ts';
import { loadedDefinition } from './changes.ts';
import { printPaged, type SystemctlContext, type SystemctlVerb } from './context.ts';
import { activeStateOf, subStateOf } from './lists.ts';

const yesNo = (is: boolean): string => (is ? 'yes' : 'no');
const formatTimestamp = (at: number | undefined): string => (at === undefined ? '' : formatSystemdTimestamp(at));

/** The ExecMain* properties of the running or last main process. ExecMainCode is 1 for an exit and 2 for a signal. */
function mainProcessProperties(host: HostState, key: string, unit: SystemdUnit | undefined): Record<string, string> {
  const runs = unit?.active === 'active';
  const last = runs ? undefined : unit?.last;
  const from = runs ? unit.since : last?.from;
  const pid = runs ? mainPid(host, key) : last && (last.pid ?? fallbackPidOf(host, key, last.from));
  const exitKind = last?.signal === undefined ? '1' : '2';
  return {
    ExecMainStartTimestamp: formatTimestamp(from),
    ExecMainExitTimestamp: formatTimestamp(last?.until),
    ExecMainPID: String(pid ?? 0),
    ExecMainCode: last ? exitKind : '0',
    ExecMainStatus: String(last?.signal === undefined ? (last?.code ?? 0) : signalNumber(last.signal)),
  };
}

function serviceProperties(context: SystemctlContext, key: string): Record<string, string> {
  const { host } = context;
  const unit = getOwn(host.units, key);
  const { type, exec, environment, environmentFiles, user } = loadedDefinition(context, key);
  const { when, after } = restartPolicyOf(host, key);
  const [path = ''] = exec.split(' ');
  return {
    Type: type,
    Restart: when,
    NotifyAccess: type === 'notify' ? 'main' : 'none',
    RestartUSec: formatTimespan(after),
    TimeoutStartUSec: '1min 30s',
    TimeoutStopUSec: '1min 30s',
    RemainAfterExit: 'no',
    GuessMainPID: 'yes',
    MainPID: String(mainPid(host, key) ?? 0),
    ControlPID: '0',
    Result:
      unit?.active === 'active'
        ? 'success'
        : unit?.active === 'failed' && !unit.last
          ? 'resources'
          : unitResultOf(unit?.last),
    NRestarts: String(unit?.restarts ?? 0),
    ...mainProcessProperties(host, key, unit),
    ExecStart: `{ path=${path} ; argv[]=${exec} ; ignore_errors=no ; start_time=[n/a] ; stop_time=[n/a] ; pid=0 ; code=(null) ; status=0/0 }`,
    Slice: 'system.slice',
    ControlGroup: isActive(host, key) ? `/system.slice/${unitFileNameOf(key)}` : '',
    TasksCurrent: isActive(host, key)
      ? String(processesOf(host, context.machine.now()).filter((process) => process.unit === key).length)
      : '[not set]',
    ...(environment.length > 0
      ? { Environment: environment.map((each) => (each.includes(' ') ? `"${each}"` : each)).join(' ') }
      : {}),
    ...(environmentFiles.length > 0
      ? {
          EnvironmentFiles: environmentFiles
            .map((file) => `${file.replace(/^-/, '')} (ignore_errors=${yesNo(file.startsWith('-'))})`)
            .join('\nEnvironmentFiles='),
        }
      : {}),
    ...(user === undefined ? {} : { User: user }),
  };
}

function properties(context: SystemctlContext, name: string): Record<string, string> {
  const { host } = context;
  const key = unitKeyOf(name);
  const state = unitFileState(host, key);
  const unit = getOwn(host.units, key);
  const { description, documentation } = loadedDefinition(context, key);
  const wanted = wantedBy(host, key);
  const describeLoadState = (): string => {
    if (state === undefined) return 'not-found';
    if (state === 'masked') return 'masked';
    return hasBadSetting(host, key) ? 'bad-setting' : 'loaded';
  };
  return {
    ...serviceProperties(context, key),
    Id: unitFileNameOf(key),
    Names: unitFileNameOf(key),
    ...(wanted.length > 0 ? { WantedBy: wanted.join(' ') } : {}),
    ...(documentation.length > 0 ? { Documentation: documentation.join(' ') } : {}),
    Description: description,
    LoadState: describeLoadState(),
    ActiveState: activeStateOf(host, key),
    SubState: subStateOf(host, key),
    FragmentPath: fragmentPathOf(host, key) ?? '',
    DropInPaths: dropInsOf(host, key).join(' '),
    UnitFileState: state ?? '',
    UnitFilePreset: state === undefined ? '' : 'enabled',
    StateChangeTimestamp: formatTimestamp(unit?.since),
    ActiveEnterTimestamp: formatTimestamp(unit?.active === 'active' ? unit.since : unit?.last?.from),
    ActiveExitTimestamp: formatTimestamp(unit?.last?.until),
    CanStart: yesNo(state !== undefined && state !== 'masked'),
    CanStop: 'yes',
    CanReload: 'no',
    NeedDaemonReload: yesNo(hasChangedOnDisk(host, key)),
  };
}

/** Real properties that are not simulated. systemctl prints nothing for a name that does not exist. */
const otherProperty =
  /^((Memory|CPU|IO|Limit|Tasks|StartLimit|Kill|Standard|Inactive)[A-Z]\w*|Exec(Start(Pre|Post)|Reload|Stop)|After|Before|Requires|RequiredBy|Wants|Conflicts|Delegate|Group|OOMScoreAdjust|WorkingDirectory)$/;

export const show: SystemctlVerb = function* (context) {
  const names = context.options.get('property')?.split(',');
  const blocks = context.units.map((unit) =>
    Object.entries(properties(context, unit))
      .filter(([name]) => !names || names.includes(name))
      .map(([name, value]) => `${context.options.has('value') ? value : `${name}=${value}`}\n`)
      .join(''),
  );
  yield* printPaged(context, blocks.join('\n'));
  const known = Object.keys(properties(context, context.units[0] ?? 'kubelet'));
  const missing = names?.find((name) => otherProperty.test(name) && !known.includes(name));
  if (missing)
    context.call.err.push(formatLimitNotice(`the property ${missing}`, 'Use "systemctl cat" or "systemctl status".'));
  return 0;
};
