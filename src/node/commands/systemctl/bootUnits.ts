// The units of Debian that have no unit file in the lab: the oneshot services that configure the kernel at boot, which
// can be run again, and the standard services that are not simulated.
import { getOwn } from '#lib/json.ts';
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import { fragmentPathOf, type HostState, kernelBootSteps, unitFileNameOf, unitKeyOf } from '#linux/host/index.ts';
import type { SystemctlContext } from './context.ts';

const aliases: Readonly<Record<string, string>> = { kmod: 'systemd-modules-load', procps: 'systemd-sysctl' };

const unsimulatedServices = `apparmor dbus networking rsyslog systemd-logind systemd-networkd systemd-timesyncd
  systemd-tmpfiles-setup systemd-udevd`.split(/\s+/);

/** Returns the name of the boot step that a unit runs, unless the unit is masked or overridden by a file. */
function findBootStep(host: HostState, unit: string): string | undefined {
  const name = getOwn(aliases, unitKeyOf(unit)) ?? unitKeyOf(unit);
  return Object.hasOwn(kernelBootSteps, name) && fragmentPathOf(host, name) === undefined ? name : undefined;
}

/** Such a service remains active after it has exited, so it has a state only while it is stopped. */
export function bootUnitStateOf(host: HostState, unit: string): 'active' | 'inactive' | undefined {
  const name = findBootStep(host, unit);
  return name === undefined ? undefined : Object.hasOwn(host.units, name) ? 'inactive' : 'active';
}

/** Starts or stops a service that configures the kernel. Returns false if the unit is not one. */
export function switchBootUnit({ host, machine }: SystemctlContext, unit: string, isOn: boolean): boolean {
  const name = findBootStep(host, unit);
  if (name === undefined) return false;
  if (!isOn) host.units[name] = { active: 'inactive', since: machine.now() };
  else if (Object.hasOwn(host.units, name)) {
    delete host.units[name];
    if (host.kernel) kernelBootSteps[name]?.(host, host.kernel);
  }
  return true;
}

/** Call after a subcommand has failed: explains the units that a real host would have found. */
export function reportMissingUnits({ call, host, units, verb }: SystemctlContext): void {
  for (const unit of units) {
    const name = unitFileNameOf(unit);
    if (unsimulatedServices.includes(unitKeyOf(unit)) && fragmentPathOf(host, unit) === undefined)
      call.err.push(formatLimitNotice(`the unit ${name}`));
    else if (findBootStep(host, unit) && !['start', 'stop', 'restart', 'is-active'].includes(verb))
      call.err.push(formatLimitNotice(`systemctl ${verb} for ${name}`, 'The unit runs at boot, and can be restarted.'));
  }
}
