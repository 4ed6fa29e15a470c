// Host shutdown and boot: in-memory state is lost, and configuration is reapplied from files.
import { type Instant, seededUuid } from '#lib/sim/index.ts';
import { listBootCommands } from './bootCommands.ts';
import { applyKernelCommand, bootKernel, recordSysctlNotices } from './kernel.ts';
import { logKernelBoot } from './kernelLog.ts';
import { unmountAll } from './manualMounts.ts';
import { resetPids } from './pids.ts';
import type { ContainerSlot, HostPod } from './podState.ts';
import { stopSandbox } from './sandbox.ts';
import type { HostState } from './state.ts';
import { startsAtBoot, unitFileState, unitNames } from './unitFiles.ts';
import { reloadUnits, startUnit, stopUnit } from './units.ts';

/** The status that the container runtime reports for a container whose exit it did not observe. */
const unknownExit = { code: 255, reason: 'Unknown' };

function terminateContainer(slot: ContainerSlot, now: Instant): void {
  const { run } = slot;
  delete run?.exit?.isPredicted;
  if (run && !(run.exit && run.exit.at <= now)) slot.run = { ...run, exit: { at: now, ...unknownExit } };
  // Clear the kubelet's in-memory state: backoffs, image pulls and probe results.
  for (const memory of ['pull', 'retryAt', 'backoff', 'pullBackoff'] as const) delete slot[memory];
  slot.probes = {};
}

function terminatePod(pod: HostPod, now: Instant): void {
  for (const slot of Object.values(pod.containers)) terminateContainer(slot, now);
  stopSandbox(pod);
  for (const gone of ['mounted', 'mount'] as const) delete pod[gone];
}

const isInMemory = (path: string): boolean => /^\/(run|tmp)\/./.test(path);

/**
 * Stops units, kills containers and discards in-memory state, including /run and /tmp. The host is unreachable until
 * `awayUntil`.
 */
export function shutDownHost(host: HostState, now: Instant, awayUntil: Instant): void {
  for (const unit of Object.keys(host.units)) stopUnit(host, unit, now);
  for (const pod of Object.values(host.pods)) terminatePod(pod, now);
  for (const path of Object.keys(host.files)) if (isInMemory(path)) delete host.files[path];
  delete host.detachedProcesses;
  unmountAll(host);
  host.kernel = { parameters: {}, modules: [], swaps: [] };
  host.staleServiceRules = [];
  host.awayUntil = awayUntil;
}

/** Runs the boot sequence: applies the kernel configuration and starts the enabled units. */
export function runBootSequence(host: HostState, now: Instant): void {
  delete host.awayUntil;
  host.bootedAt = now;
  logKernelBoot(host, now);
  bootKernel(host);
  resetPids(host);
  host.units = {};
  for (const name of unitNames(host)) {
    const unit = name.replace(/\.service$/, '');
    host.units[unit] = { active: 'inactive', since: now };
  }

  reloadUnits(host, now);
  // Static system units start before installed services.
  const isInstalled = (unit: string): number => Number(unitFileState(host, unit) !== 'static');
  const wanted = Object.keys(host.units).filter((unit) => startsAtBoot(host, unit));
  for (const unit of wanted.sort((a, b) => isInstalled(a) - isInstalled(b))) startUnit(host, unit, now);

  const started = wanted.filter((unit) => unitFileState(host, unit) !== 'masked');
  for (const argv of listBootCommands(host, started)) applyKernelCommand(host, argv);
  recordSysctlNotices(host);
}

export function finishHostReboot(host: HostState, now: Instant): void {
  host.installedAt ??= host.bootedAt;
  host.facts.bootID = seededUuid(host.facts.machineID, 'boot', now);
  runBootSequence(host, now);
}
