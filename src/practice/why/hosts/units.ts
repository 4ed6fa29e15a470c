// Explains why the kubelet or containerd is not running on a host.

import { tryLoad } from '#kubernetes/componentconfig/errors.ts';
import { decodeKubeconfig, loadKubeconfig } from '#kubernetes/componentconfig/kubeconfig.ts';
import { tryOr } from '#lib/errors.ts';
import { parseTime } from '#lib/json.ts';
import { parseCertificate } from '#lib/pki/x509.ts';
import {
  fileAt,
  findSpawnFailure,
  type HostState,
  hasChangedOnDisk,
  isActive,
  readFile,
  readUnitDefinition,
  unitFileState,
} from '#linux/host/index.ts';
import { expandExecStart } from '#linux/host/unitFiles.ts';
import { validateNodeAllocatable } from '#node/kubelet/allocatable.ts';
import { readHostKubeconfig } from '#node/kubelet/kubeconfig.ts';
import { getKubeletMapSetting } from '#node/kubelet/settings.ts';
import { findStartupError } from '#node/kubelet/startup.ts';
import { findConfigError, isCriAvailable } from '#node/runtime/configuration.ts';
import { withSteps } from '../objects.ts';
import { printingError, sentence, step } from '../steps.ts';
import type { Answer, Cause, Location, Step, WhyContext } from '../types.ts';
import { showJournal } from './containers.ts';
import { locateInUnit, locateKubeletSetting, showDirectory, showSetting } from './locations.ts';

type UnitName = 'kubelet' | 'containerd';

export const containerdConfigPath = '/etc/containerd/config.toml';

const cause = (key: string, params: Cause['text']['params'], ...where: Location[]): Cause => ({
  text: sentence(`hosts.${key}`, params),
  where,
});

/** Removes the prefixes with which the kubelet wraps an error. */
const shortenError = (message: string): string =>
  message.replace(
    /^failed to load kubelet config file.*?, error (failed to decode: )?|^failed to run Kubelet: |, path: &TypeMeta.*$/g,
    '',
  );

function explainKubeconfig(host: HostState, path: string, { cluster }: WhyContext): Answer {
  const read = (file: string): string | undefined => readFile(host, file);
  const where = { host: host.name, path };
  const params = { host: host.name, path, program: 'kubelet' };
  if (read(path) === undefined) return explainMissingFile(host, path, locateInUnit(host, 'kubelet', '--kubeconfig'));

  const expiry = tryOr(() => parseCertificate(readHostKubeconfig(host, path)?.certificate ?? '').notAfter, undefined);
  if (expiry && parseTime(expiry) < cluster.now)
    return { steps: [], cause: cause('expired', { ...params, expiry }, where) };

  const { error } = tryLoad(() => loadKubeconfig(path, read));
  const missing = /open (\S+): no such file/.exec(error ?? '')?.[1];
  if (missing && !tryLoad(() => decodeKubeconfig(path, read)).error) return explainMissingFile(host, missing, where);

  return error ? { steps: [], cause: cause('invalidFile', { ...params, error }, where) } : { steps: [] };
}

/** `reference` is the setting that names the file. Either of them may be wrong. */
export function explainMissingFile(host: HostState, path: string, reference: Location): Answer {
  const directory = path.replace(/\/[^/]*$/, '') || '/';
  const setting = ('field' in reference && reference.field) || ('path' in reference ? reference.path : '');
  return {
    steps: [showDirectory(sentence('hosts.noFile', { path, host: host.name }), host, directory)],
    cause: cause('missingFile', { path, setting }, reference, { host: host.name, path }),
  };
}

/** Finds the argument without which the kubelet would not have this error. */
function findWrongArgument(host: HostState, argv: readonly string[], message: string, now: number): string | undefined {
  return argv.slice(1).find((argument) => {
    const error = findStartupError(
      host,
      argv.filter((each) => each !== argument),
      now,
    );
    return !argument.startsWith('--config') && !(error && 'message' in error && error.message === message);
  });
}

function explainReservation(host: HostState, error: string): Answer {
  const resource = /Resource "([^"]+)"/.exec(error)?.[1] ?? '';
  const settings = [
    ['system-reserved', 'systemReserved'],
    ['kube-reserved', 'kubeReserved'],
  ] as const;
  const reserving = settings.filter(
    ([flag, field]) => getKubeletMapSetting(host, flag, field)?.[resource] !== undefined,
  );
  const where =
    reserving.length > 0
      ? reserving.map(([flag, field]) => locateKubeletSetting(host, flag, field))
      : [locateKubeletSetting(host, 'eviction-hard', 'evictionHard')];
  return {
    steps: [
      showJournal(
        host,
        'kubelet',
        sentence('hosts.exitsAtStart', { unit: 'kubelet' }),
        'Expected capacity >= reservation',
      ),
    ],
    cause: cause('reservation', { host: host.name, resource }, ...where),
  };
}

function explainKubeletStart(host: HostState, argv: readonly string[], context: WhyContext): Answer | undefined {
  const { now } = context.cluster;
  const failure = findStartupError(host, argv, now);
  if (!failure) {
    const { kubeletConfig: _, ...stopped } = host;
    const starting = { ...stopped, processes: { kubelet: [...argv] } };
    const error = validateNodeAllocatable(starting);
    return error ? explainReservation(starting, error) : undefined;
  }

  if ('noProgram' in failure) return explainExecutable(host, 'kubelet', failure.noProgram);
  const { message, subject: { check, path = '' } = {} } = failure;
  const params = { host: host.name, program: 'kubelet', path, error: shortenError(message) };
  const steps = [showJournal(host, 'kubelet', sentence(`hosts.${check ?? 'flags'}Fails`), message)];
  const file = { host: host.name, path };
  if (check === 'kubeconfig') return withSteps(steps, explainKubeconfig(host, path, context));
  if (check === 'swap') {
    const swaps = step(sentence('hosts.swapActive', params), 'swapon --show', 'NAME', host.name);
    return {
      steps: [...steps, swaps],
      cause: cause('swap', params, { host: host.name, path: '/etc/fstab', field: 'swapoff -a' }),
    };
  }

  if (check === 'runtime') {
    const setting = locateKubeletSetting(host, 'container-runtime-endpoint', 'containerRuntimeEndpoint');
    const shown = showSetting(sentence('hosts.endpoint', params), setting, path);
    return withSteps(
      steps,
      explainRuntime(host, context) ?? { steps: [shown], cause: cause('wrongEndpoint', params, setting) },
    );
  }

  if (check && readFile(host, path) !== undefined) return { steps, cause: cause('invalidFile', params, file) };
  if (check === 'config')
    return withSteps(steps, explainMissingFile(host, path, locateInUnit(host, 'kubelet', '--config')));
  if (check)
    return withSteps(
      steps,
      explainMissingFile(host, path, locateKubeletSetting(host, 'client-ca-file', 'authentication.x509.clientCAFile')),
    );

  const flag = findWrongArgument(host, argv, message, now)?.replace(/=.*/, '');
  if (!flag) {
    const { path: config } = locateKubeletSetting(host, 'no-flag', '');
    return { steps, cause: cause('invalidFile', { ...params, path: config }, { ...file, path: config }) };
  }

  const where = locateInUnit(host, 'kubelet', flag);
  const shown = showSetting(sentence('hosts.flagIn', { flag, path: where.path }), where, flag);
  return { steps: [...steps, shown], cause: cause('invalidFlag', { ...params, flag }, where) };
}

function explainExecutable(host: HostState, unit: UnitName, path: string): Answer {
  const params = { unit, path, host: host.name };
  const steps = [
    showJournal(host, unit, sentence('hosts.cannotExecute', params), '203/EXEC'),
    step(sentence('hosts.execStart', params), `systemctl cat ${unit} | grep ExecStart`, path, host.name),
  ];
  const file = { host: host.name, path };
  if (fileAt(host, path)) return { steps, cause: cause('notExecutable', params, file) };
  return {
    steps,
    cause: cause('noExecutable', params, { ...locateInUnit(host, unit, path), field: 'ExecStart' }, file),
  };
}

function explainStart(host: HostState, unit: UnitName, argv: string[], context: WhyContext): Answer | undefined {
  if (findSpawnFailure({ ...host, processes: { [unit]: argv } }, unit))
    return explainExecutable(host, unit, argv[0] ?? '');
  if (unit === 'kubelet') return explainKubeletStart(host, argv, context);
  const { error } = findConfigError(readFile(host, containerdConfigPath) ?? '') ?? {};
  if (error === undefined) return undefined;
  const params = { program: unit, path: containerdConfigPath, error };
  return {
    steps: [showJournal(host, unit, sentence('hosts.exitsAtStart', { unit }), error)],
    cause: cause('invalidFile', params, { host: host.name, path: containerdConfigPath }),
  };
}

/** Returns undefined if the unit is active. */
export function explainUnit(host: HostState, unit: UnitName, context: WhyContext): Answer | undefined {
  if (isActive(host, unit) || (host.runtime === 'hollow' && unit === 'containerd')) return undefined;
  const { active = 'inactive', definition = readUnitDefinition(host, unit) } = host.units[unit] ?? {};
  const fileState = unitFileState(host, unit);
  const params = { unit, host: host.name, active };
  const where = { host: host.name, path: `${unit}.service` };
  const steps: Step[] = [
    printingError(
      step(
        sentence('hosts.notRunning', params),
        `systemctl status ${unit}`,
        /inactive|activating|failed|could not be found/,
        host.name,
      ),
    ),
  ];
  if (fileState === undefined) return { steps, cause: cause('notInstalled', params, where) };
  if (fileState === 'masked') return { steps, cause: cause('masked', params, where) };
  if (definition.badSetting) {
    const { badSetting: error } = readUnitDefinition(host, unit);
    return {
      steps,
      cause: error
        ? cause('badSetting', { unit, error }, locateInUnit(host, unit, 'ExecStart'))
        : cause('notReloaded', params, where),
    };
  }

  if (active === 'inactive')
    return { steps, cause: cause(fileState === 'disabled' ? 'disabled' : 'stopped', params, where) };
  const failure = explainStart(host, unit, expandExecStart(host, definition).argv, context);
  if (!failure)
    return active === 'failed' ? { steps, cause: cause('failedEarlier', params, where) } : { steps, state: 'starting' };

  const isFixedOnDisk =
    hasChangedOnDisk(host, unit) &&
    !explainStart(host, unit, expandExecStart(host, readUnitDefinition(host, unit)).argv, context);
  return isFixedOnDisk ? { steps, cause: cause('notReloaded', params, where) } : withSteps(steps, failure);
}

/** Returns undefined if the kubelet can use containerd. */
export function explainRuntime(host: HostState, context: WhyContext): Answer | undefined {
  if (host.runtime === 'hollow' || isCriAvailable(host)) return undefined;
  const where = { host: host.name, path: containerdConfigPath, field: 'disabled_plugins' };
  if (!isActive(host, 'containerd')) return explainUnit(host, 'containerd', context);
  const steps = [
    printingError(step(sentence('hosts.noCri', { host: host.name }), 'sudo crictl ps', 'unknown service', host.name)),
  ];
  return {
    steps,
    cause:
      host.runtimeConfig === readFile(host, containerdConfigPath)
        ? cause('criDisabled', {}, where)
        : explainRestart(host, 'containerd', containerdConfigPath),
  };
}

/** A service still works with what it read from a file before the file was changed. */
export const explainRestart = (host: HostState, unit: UnitName, path: string): Cause =>
  cause('notRestarted', { unit, path }, { host: host.name, path: `${unit}.service` });
