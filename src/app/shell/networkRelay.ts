// curl, wget and nc in the user's own shell. A request for an address of the lab must not reach the real network, so it
// runs on the simulated base host. Any other one runs the user's program.

import { delimiter, dirname, join, resolve } from 'node:path';
import { resolveProfile } from '#cluster/profiles/names.ts';
import { allMachines, type ClusterState, selectedReleaseOf } from '#cluster/state.ts';
import { inNetwork, parseIpAddress } from '#lib/formats/ip.ts';
import { parseHostsFile, readFile } from '#linux/host/index.ts';
import type { LabLease } from '../cluster/index.ts';
import { withLease } from '../cluster/lease.ts';
import { findOnPath } from '../system/programs.ts';

/** Its value is the name of an output file, which can be that of a host. */
const outputOption = /^(?:-[a-zA-Z]*o|--output(?:-document)?)$/;

/** Also matches the hosts of other profiles and of other exam tasks. */
const labName = /^(?:controlplane\d?|node0\d|cka\d{4}(?:-\w+)?)$|\.(?:svc|cluster\.local|lab)$/;

/** The hosts of the arguments that can be a URL or a destination, and the addresses in `--resolve` and `--connect-to`. */
function listDestinations(args: readonly string[]): string[] {
  return args.flatMap((arg, i) => {
    const previous = args[i - 1] ?? '';
    if (/^--(?:resolve|connect-to)\b/.test(previous) || /^--(?:resolve|connect-to)=/.test(arg))
      return arg.split(/[=:,]/);
    const value = arg.replace(/^--(?:url|proxy)=/, '');
    if (value.startsWith('-') || outputOption.test(previous)) return [];
    return /^(?:\w+:\/\/)?(?:[^@/]*@)?([^:/?#]+)/.exec(value)?.[1]?.toLowerCase().replace(/\.$/, '') ?? [];
  });
}

/** Load balancers get their addresses from the network of the nodes. */
function isLabDestination(name: string, state: ClusterState): boolean {
  const hosts = allMachines(state);
  if (name.includes('.') && parseIpAddress(name)) {
    const { podCIDR, serviceCIDR } = resolveProfile(state.profile, selectedReleaseOf(state));
    const networks = [podCIDR, serviceCIDR, ...hosts.map(({ facts }) => `${facts.address}/24`)];
    return networks.some((cidr) => inNetwork(name, cidr));
  }
  const entries = parseHostsFile(readFile(state.base, '/etc/hosts') ?? '');
  return (
    labName.test(name) ||
    hosts.some((host) => host.name === name) ||
    entries.some(({ address, names }) => /^(?!127\.)\d+\./.test(address) && names.includes(name))
  );
}

export function isRequestForLab(args: readonly string[], lease: LabLease): boolean {
  const destinations = listDestinations(args);
  return (
    destinations.length > 0 &&
    withLease(lease, () => destinations.some((name) => isLabDestination(name, lease.cluster.state)))
  );
}

/** Returns the path of the program that a wrapper in the lab home hides. */
export function findRealProgram(name: string): string | undefined {
  // A shell that was started from a shell of another lab home has that one's wrappers too.
  const isWrapperDirectory = (directory: string): boolean =>
    resolve(directory) === join(dirname(dirname(resolve(directory))), 'shell', 'bin');
  const PATH = (process.env.PATH ?? '')
    .split(delimiter)
    .filter((directory) => !isWrapperDirectory(directory))
    .join(delimiter);
  return findOnPath(name, { PATH });
}
