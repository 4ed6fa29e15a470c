// apt-cache: shows a package's available versions and its install candidate.

import { getOwn } from '#lib/json.ts';
import { explainMissingPackage } from '#lib/unsimulated/index.ts';
import type { CommandCall, ShellProgram, ToolOptions } from '#linux/shell/index.ts';
import { type HostMachine, machineOf } from '../commandEnvironment.ts';
import { defineAptTool } from './aptOptions.ts';
import { findInstallCandidate, getAllInstalledPackages, isKnownPackage } from './installed.ts';
import { listAvailableVersions, packageDescriptions } from './repositories.ts';

function madison(machine: HostMachine, name: string): string {
  const offers = listAvailableVersions(machine, name);
  const width = Math.max(10, ...offers.map(({ version }) => version.length));
  return offers.map(({ version, from }) => `${name.padStart(10)} | ${version.padStart(width)} | ${from}\n`).join('');
}

function policy(machine: HostMachine, name: string): string {
  const own = getOwn(getAllInstalledPackages(machine), name)?.version;
  const offers = listAvailableVersions(machine, name);
  const versions =
    own === undefined || offers.some(({ version }) => version === own)
      ? offers
      : [...offers, { version: own, from: '' }];
  const rows = versions.map(({ version, from }) => {
    const isOwn = version === own;
    return `${isOwn ? ' *** ' : '     '}${version} ${from ? 500 : 100}\n${from ? `        500 ${from}\n` : ''}${isOwn ? '        100 /var/lib/dpkg/status\n' : ''}`;
  });
  return `${name}:\n  Installed: ${own ?? '(none)'}\n  Candidate: ${findInstallCandidate(machine, name)?.version ?? own ?? '(none)'}\n  Version table:\n${rows.join('')}`;
}

function show(machine: HostMachine, name: string): string {
  const version =
    listAvailableVersions(machine, name)[0]?.version ?? getOwn(getAllInstalledPackages(machine), name)?.version;
  return `Package: ${name}\nVersion: ${version}\nArchitecture: amd64\nDescription: ${getOwn(packageDescriptions, name) ?? name}\n\n`;
}

/** Wraps a formatter so that it reports an error for packages that the host does not know. */
const requireKnownPackage =
  (format: (machine: HostMachine, name: string) => string) =>
  (call: CommandCall, name: string): string => {
    const machine = machineOf(call);
    if (isKnownPackage(machine, name)) return format(machine, name);
    call.err.push(`N: Unable to locate package ${name}\n${explainMissingPackage(name) ?? ''}`);
    return '';
  };

const search = (_: CommandCall, text: string): string =>
  Object.entries(packageDescriptions)
    .filter((entry) => entry.some((each) => text === '.' || each.includes(text)))
    .map(([name, description]) => `${name} - ${description}\n`)
    .join('');

const verbs: Readonly<Record<string, (call: CommandCall, word: string) => string>> = {
  madison: requireKnownPackage(madison),
  policy: requireKnownPackage(policy),
  show: requireKnownPackage(show),
  search,
};

export function* runAptCache(call: CommandCall, options: ToolOptions): ShellProgram<number> {
  const [verb = '', ...words] = options.words;
  const handler = getOwn(verbs, verb);
  if (!handler) {
    call.err.push(`E: Invalid operation ${verb}\n`);
    return 100;
  }
  call.out.push(words.map((word) => handler(call, word)).join(''));
  return 0;
}

export const aptCache = defineAptTool(['n|names-only', 'a|all-versions'], runAptCache);
