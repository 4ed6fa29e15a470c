// apt: the interactive front end to apt-get and apt-cache, plus `apt list`.
import { getOwn } from '#lib/json.ts';
import type { CommandCall, ToolOptions } from '#linux/shell/index.ts';
import { type HostMachine, machineOf } from '../commandEnvironment.ts';
import { runAptCache } from './aptCache.ts';
import { aptGetOptionSpecs, runAptGet } from './aptGet.ts';
import { defineAptTool } from './aptOptions.ts';
import {
  findInstallCandidate,
  getAllInstalledPackages,
  isKnownPackage,
  listUpgradablePackages,
  matchesPackagePattern,
} from './installed.ts';
import { listAvailableVersions, packageDescriptions } from './repositories.ts';

/** Formats the status suffix for the installed version, or for a newer version that it can be upgraded to. */
function formatInstallStatus(machine: HostMachine, name: string, version: string): string {
  const own = getOwn(getAllInstalledPackages(machine), name)?.version;
  const newer = listUpgradablePackages(machine).includes(name)
    ? findInstallCandidate(machine, name)?.version
    : undefined;
  if (version === own)
    return ` [installed${newer ? `,upgradable to: ${newer}` : listAvailableVersions(machine, name).some((offer) => offer.version === own) ? '' : ',local'}]`;
  return own !== undefined && version === newer ? ` [upgradable from: ${own}]` : '';
}

function formatListLine(machine: HostMachine, name: string, version: string): string {
  const offer = listAvailableVersions(machine, name).find((each) => each.version === version);
  // The Kubernetes repositories do not declare a suite.
  const suites = [
    ...(offer ? [offer.minor === '' ? 'stable' : 'unknown'] : []),
    ...(getOwn(getAllInstalledPackages(machine), name)?.version === version ? ['now'] : []),
  ];
  return `${name}/${suites.join(',')} ${version} amd64${formatInstallStatus(machine, name, version)}\n`;
}

function list(call: CommandCall, patterns: readonly string[], { has }: ToolOptions): string {
  const machine = machineOf(call);
  const own = getAllInstalledPackages(machine);
  const all = [...new Set([...Object.keys(own), ...Object.keys(packageDescriptions)])]
    .filter((name) => isKnownPackage(machine, name) || name in own)
    .sort();
  const wanted = has('upgradable') ? listUpgradablePackages(machine) : has('installed') ? Object.keys(own) : all;
  const names = all.filter(
    (name) =>
      wanted.includes(name) &&
      (patterns.length === 0 || patterns.some((pattern) => matchesPackagePattern(pattern, name))),
  );
  return names
    .map((name) => {
      const installed = getOwn(own, name)?.version;
      const offered = listAvailableVersions(machine, name).map(({ version }) => version);
      if (has('a'))
        return `${[...new Set([...offered, ...(installed ? [installed] : [])])].map((version) => formatListLine(machine, name, version)).join('')}\n`;
      return formatListLine(
        machine,
        name,
        (has('installed') ? undefined : findInstallCandidate(machine, name)?.version) ?? installed ?? '',
      );
    })
    .join('');
}

const optionSpecs = [...aptGetOptionSpecs, 'upgradable|upgradeable', 'installed', 'a|all-versions', 'names-only'];

export const apt = defineAptTool(optionSpecs, function* (call, options) {
  const { out, err } = call;
  const [verb = '', ...patterns] = options.words;
  if (!out.terminal) err.push('\nWARNING: apt does not have a stable CLI interface. Use with caution in scripts.\n\n');
  if (['policy', 'show', 'search'].includes(verb)) return yield* runAptCache(call, options);
  if (verb !== 'list') return yield* runAptGet(call, options);
  out.push(`Listing...${out.terminal ? ' Done' : ''}\n${list(call, patterns, options)}`);
  return 0;
});
