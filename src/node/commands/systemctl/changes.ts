// The systemctl subcommands that change state: which units run, and which start at boot.
import { getOwn } from '#lib/json.ts';
import {
  adminUnitFilePath,
  fragmentPathOf,
  hasBadSetting,
  hasChangedOnDisk,
  mainPid,
  readUnitDefinition,
  reloadUnits,
  removeFile,
  startUnit,
  stopUnit,
  type UnitStartError,
  unitFileNameOf,
  unitFileState,
  unitKeyOf,
  wantedBy,
  wantsSymlinkPath,
} from '#linux/host/index.ts';
import { signalName } from '#linux/shell/index.ts';
import { bootUnitStateOf, switchBootUnit } from './bootUnits.ts';
import { authRequiredMessage, isRoot, printDiagnostic, type SystemctlContext, type SystemctlVerb } from './context.ts';
import { swapUnits, switchSwap } from './otherUnits.ts';

const formatDetailsHint = (unit: string): string =>
  `See "systemctl status ${unit}" and "journalctl -xeu ${unit}" for details.`;

/** Notifies the host's components of the change. */
const notifyHostChanged = ({ machine }: SystemctlContext): void => machine.environment.touch(machine.hostname);

function warnOfChange({ host, call }: SystemctlContext, unit: string): void {
  if (hasChangedOnDisk(host, unit))
    call.err.push(
      `Warning: The unit file, source configuration file or drop-ins of ${unitFileNameOf(unit)} changed on disk. Run 'systemctl daemon-reload' to reload units.\n`,
    );
}

const startErrors: Readonly<Record<UnitStartError, { text(verb: string, unit: string): string; status: number }>> = {
  masked: { text: (verb, unit) => `Failed to ${verb} ${unit}: Unit ${unit} is masked.`, status: 1 },
  'not-found': { text: (verb, unit) => `Failed to ${verb} ${unit}: Unit ${unit} not found.`, status: 5 },
  'bad-setting': {
    text: (verb, unit) =>
      `Failed to ${verb} ${unit}: Unit ${unit} has a bad unit file setting.\nSee system logs and 'systemctl status ${unit}' for details.`,
    status: 1,
  },
  'too-often': {
    text: (_, unit) =>
      `Job for ${unit} failed because the control process exited with error code.\n${formatDetailsHint(unit)}`,
    status: 1,
  },
  'no-program': {
    text: (_, unit) =>
      `Job for ${unit} failed because of unavailable resources or another system error.\n${formatDetailsHint(unit)}`,
    status: 1,
  },
};

const isLoaded = ({ host }: SystemctlContext, unit: string): boolean =>
  getOwn(host.units, unitKeyOf(unit)) !== undefined || fragmentPathOf(host, unit) !== undefined;

/**
 * Records whether the unit's executable is missing. This is done here because only the host's shell can see which
 * programs exist.
 */
function checkExecutable({ host, machine }: SystemctlContext, unit: string): void {
  const [path = ''] = host.processes[unitKeyOf(unit)] ?? [];
  const others = (host.missing ?? []).filter((each) => each !== path);
  if (!machine.files.stat(path)) host.missing = [...others, path];
  else if (others.length > 0) host.missing = others;
  else delete host.missing;
}

function startOne(context: SystemctlContext, unit: string, verb: string): number {
  if (switchSwap(context, unit, true) || switchBootUnit(context, unit, true)) return 0;
  warnOfChange(context, unit);
  const fault = startUnit(context.host, unit, context.machine.now());
  if (!fault) {
    checkExecutable(context, unit);
    return 0;
  }
  printDiagnostic(context, startErrors[fault].text(verb, unitFileNameOf(unit)));
  return startErrors[fault].status;
}

function stopOne(context: SystemctlContext, unit: string): number {
  if (switchSwap(context, unit, false) || switchBootUnit(context, unit, false)) return 0;
  if (!isLoaded(context, unit)) {
    printDiagnostic(context, `Failed to stop ${unitFileNameOf(unit)}: Unit ${unitFileNameOf(unit)} not loaded.`);
    return 5;
  }
  warnOfChange(context, unit);
  stopUnit(context.host, unit, context.machine.now());
  return 0;
}

function restartOne(context: SystemctlContext, unit: string): number {
  switchBootUnit(context, unit, false);
  const state = unitFileState(context.host, unit);
  if (state !== undefined && state !== 'masked' && !hasBadSetting(context.host, unit))
    stopUnit(context.host, unit, context.machine.now());
  return startOne(context, unit, context.verb);
}

/** Builds a subcommand that calls `run` on each unit independently. The last failure determines the exit status. */
const perUnitVerb = (run: (context: SystemctlContext, unit: string) => number): SystemctlVerb =>
  function* (context) {
    let status = 0;
    for (const unit of context.units) {
      if (!isRoot(context)) {
        printDiagnostic(
          context,
          `Failed to ${context.verb} ${unitFileNameOf(unit)}: ${authRequiredMessage}\nSee system logs and 'systemctl status ${unitFileNameOf(unit)}' for details.`,
        );
        status = 1;
      } else status = run(context, unit) || status;
    }
    notifyHostChanged(context);
    return context.units.reduce((last, unit) => reportImmediateExit(context, unit) || last, status);
  };

/**
 * systemctl waits for a Type=notify unit to report readiness. If the unit exited immediately instead, prints the
 * failure and returns 1.
 */
function reportImmediateExit(context: SystemctlContext, unit: string): number {
  const known = getOwn(context.host.units, unitKeyOf(unit));
  if (
    known?.definition?.type !== 'notify' ||
    known.active === 'active' ||
    known.last?.code === undefined ||
    known.last.from !== context.machine.now()
  )
    return 0;
  printDiagnostic(
    context,
    `Job for ${unitFileNameOf(unit)} failed because the control process exited with error code.\n${formatDetailsHint(unitFileNameOf(unit))}`,
  );
  return 1;
}

function link(context: SystemctlContext, path: string, target: string): void {
  const known = context.host.files[path];
  if (known?.link === target) return;
  context.host.files[path] = { text: '', mode: 0o777, owner: 'root', link: target, at: context.machine.now() };
  printDiagnostic(context, `Created symlink ${path} → ${target}.`);
}

function unlink(context: SystemctlContext, path: string): void {
  if (!context.host.files[path]) return;
  removeFile(context.host, path);
  printDiagnostic(context, `Removed "${path}".`);
}

function enableOne(context: SystemctlContext, unit: string): boolean {
  const from = fragmentPathOf(context.host, unit) as string;
  const targets = wantedBy(context.host, unit);
  for (const target of targets) link(context, wantsSymlinkPath(unit, target), from);
  if (targets.length > 0) return true;
  const words = [
    'The unit files have no installation config (WantedBy=, RequiredBy=, UpheldBy=,',
    'Also=, or Alias= settings in the [Install] section, and DefaultInstance= for',
    'template units). This means they are not meant to be enabled or disabled using systemctl.',
  ];
  printDiagnostic(context, words.join('\n'));
  return true;
}

/** Removes every `.wants` symlink to the unit. */
function disableOne(context: SystemctlContext, unit: string): boolean {
  for (const path of Object.keys(context.host.files))
    if (path.startsWith('/etc/systemd/system/') && path.endsWith(`.wants/${unitFileNameOf(unit)}`))
      unlink(context, path);
  return true;
}

function maskOne(context: SystemctlContext, unit: string): boolean {
  const isGenerated =
    unit === 'swap.target' ||
    bootUnitStateOf(context.host, unit) !== undefined ||
    swapUnits(context).some(({ name }) => name === unit);
  if (fragmentPathOf(context.host, unit) === undefined && !isGenerated)
    printDiagnostic(context, `Unit ${unitFileNameOf(unit)} does not exist, proceeding anyway.`);
  const known = context.host.files[adminUnitFilePath(unit)];
  if (known && known.link !== '/dev/null') {
    printDiagnostic(context, `Failed to mask unit: File '${adminUnitFilePath(unit)}' already exists.`);
    return false;
  }
  link(context, adminUnitFilePath(unit), '/dev/null');
  return true;
}

/** Returns the error message if the unit file is missing or masked and the subcommand cannot be applied. */
function validateUnitFile({ host, verb }: SystemctlContext, unit: string): string | undefined {
  const state = unitFileState(host, unit);
  if (state === undefined) return `Failed to ${verb} unit: Unit file ${unitFileNameOf(unit)} does not exist.`;
  return state === 'masked' && verb !== 'disable'
    ? `Failed to ${verb} unit: Unit file ${fragmentPathOf(host, unit)} is masked.`
    : undefined;
}

/**
 * Builds a subcommand that changes unit files and then reloads the daemon. With --now, it also starts or stops the
 * units.
 */
const unitFileVerb = (
  run: (context: SystemctlContext, unit: string) => boolean,
  now?: (context: SystemctlContext, unit: string) => number,
  checks = true,
): SystemctlVerb =>
  function* (context) {
    const fault = isRoot(context)
      ? context.units
          .map((unit) => (checks ? validateUnitFile(context, unit) : undefined))
          .find((found) => found !== undefined)
      : `Failed to ${context.verb} unit: ${authRequiredMessage}`;
    if (fault !== undefined) {
      printDiagnostic(context, fault);
      return 1;
    }
    if (context.units.some((unit) => !run(context, unit))) return 1;
    if (!context.options.has('no-reload')) reloadUnits(context.host, context.machine.now());
    const status =
      now && context.options.has('now') ? context.units.reduce((last, unit) => now(context, unit) || last, 0) : 0;
    notifyHostChanged(context);
    return status;
  };

// biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
const daemonReload: SystemctlVerb = function* (context) {
  if (!isRoot(context)) {
    printDiagnostic(context, `Failed to reload daemon: ${authRequiredMessage}`);
    return 1;
  }
  reloadUnits(context.host, context.machine.now());
  return 0;
};

const notReloadable = (context: SystemctlContext, unit: string): number => {
  const name = unitFileNameOf(unit);
  printDiagnostic(
    context,
    isLoaded(context, unit)
      ? `Failed to reload ${name}: Job type reload is not applicable for unit ${name}.`
      : `Failed to reload ${name}: Unit ${name} not found.`,
  );
  return isLoaded(context, unit) ? 1 : 5;
};

function killOne(context: SystemctlContext, unit: string): number {
  const signal = signalName(context.options.get('signal') ?? 'TERM');
  const pid = mainPid(context.host, unitKeyOf(unit));
  if (signal === undefined) printDiagnostic(context, `Failed to parse signal string ${context.options.get('signal')}.`);
  else if (!isLoaded(context, unit))
    printDiagnostic(context, `Failed to kill unit ${unitFileNameOf(unit)}: Unit ${unitFileNameOf(unit)} not loaded.`);
  else if (pid !== undefined) context.machine.signal(pid, signal);
  return signal !== undefined && isLoaded(context, unit) ? 0 : 1;
}

const restart = perUnitVerb(restartOne);

export const mutatingVerbs: Readonly<Record<string, SystemctlVerb>> = {
  start: perUnitVerb((context, unit) => startOne(context, unit, 'start')),
  stop: perUnitVerb(stopOne),
  restart,
  kill: perUnitVerb(killOne),
  'reload-or-restart': restart,
  'try-restart': perUnitVerb((context, unit) =>
    getOwn(context.host.units, unitKeyOf(unit))?.active === 'active' ? restartOne(context, unit) : 0,
  ),
  reload: perUnitVerb(notReloadable),
  'reset-failed': perUnitVerb(({ host, machine }, unit) => {
    const known = getOwn(host.units, unitKeyOf(unit));
    delete known?.starts;
    if (known?.active === 'failed') Object.assign(known, { active: 'inactive', since: machine.now() });
    return 0;
  }),
  enable: unitFileVerb(enableOne, (context, unit) => startOne(context, unit, 'start')),
  disable: unitFileVerb(disableOne, stopOne),
  reenable: unitFileVerb(enableOne, (context, unit) => startOne(context, unit, 'start')),
  mask: unitFileVerb(maskOne, stopOne, false),
  unmask: unitFileVerb(
    (context, unit) => {
      if (context.host.files[adminUnitFilePath(unit)]?.link === '/dev/null') unlink(context, adminUnitFilePath(unit));
      return true;
    },
    undefined,
    false,
  ),
  'daemon-reload': daemonReload,
  'daemon-reexec': daemonReload,
};

/** The unit definition that systemd last loaded, or the one on disk if the unit has not been loaded. */
export const loadedDefinition = ({ host }: SystemctlContext, unit: string) =>
  getOwn(host.units, unitKeyOf(unit))?.definition ?? readUnitDefinition(host, unit);
