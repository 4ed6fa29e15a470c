// Decides whether a probe reaches the container's own program, from the address that the program listens on.
import { isLoopbackAddress, parseIpAddress } from '#lib/formats/ip.ts';
import { parseHostsFile, readFile } from '#linux/host/index.ts';
import type { ContainerProgram } from '../containers/index.ts';
import type { PodSyncContext } from './podSyncContext.ts';

type ProgramPort = ContainerProgram['ports'][number];

/** Whether a port accepts connections to one of the addresses of its network namespace. */
export const isBoundTo = ({ addresses }: ProgramPort, address: string): boolean =>
  addresses === undefined || addresses.includes('0.0.0.0') || addresses.includes(address);

/** The kubelet resolves the `host` of a probe on the node. Returns the name itself if the node does not know it. */
export function resolveProbeHost({ host, record }: PodSyncContext, name: string | undefined): string {
  if (!name) return record.sandbox?.ip ?? '';
  if (parseIpAddress(name)) return name;
  return parseHostsFile(readFile(host, '/etc/hosts') ?? '').find(({ names }) => names.includes(name))?.address ?? name;
}

/** A loopback address is the node's, so it reaches only a Pod on the host network. */
export const isPodAddress = ({ record, spec }: PodSyncContext, address: string): boolean =>
  address === record.sandbox?.ip || (spec.hostNetwork === true && isLoopbackAddress(address));
