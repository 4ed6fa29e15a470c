// What the container and the host allow a control plane program to listen on and to write.

import { isLoopbackAddress } from '#lib/formats/ip.ts';
import type { FlagReader } from '#lib/settings/index.ts';
import { textBefore } from '#lib/strings.ts';
import type { ContainerProgram, ContainerStartContext } from '../../program.ts';
import { findMount, getListenError, getWriteError } from '../../requirements.ts';

export interface ListenAddress {
  scheme: string;
  address: string;
  port: number;
}

const anyAddress = '0.0.0.0';

/** Returns the address of the Kubernetes components' HTTPS server. Port 0 turns it off. */
export function listSecureAddresses(
  flags: FlagReader<'bind-address' | 'secure-port'>,
  defaultPort: number,
): ListenAddress[] {
  const port = Number(flags.get('secure-port') ?? defaultPort);
  const address = (flags.get('bind-address') || anyAddress).replace(/^::$/, anyAddress);
  return port === 0 ? [] : [{ scheme: 'https', address, port }];
}

const isLocalAddress = ({ ip, links }: ContainerStartContext, address: string): boolean =>
  [anyAddress, ip].includes(address) ||
  isLoopbackAddress(address) ||
  (links?.() ?? []).some(({ inet = '' }) => textBefore(inet, '/') === address);

/** Converts an error such as `13: Permission denied` to Go's text. */
const toGoReason = (error: string | undefined): string | undefined => error?.split(': ')[1]?.toLowerCase();

/** Returns the error of net.Listen, or undefined if the program can listen on the address. */
export function findBindError(start: ContainerStartContext, { address, port }: ListenAddress): string | undefined {
  const reason = isLocalAddress(start, address)
    ? toGoReason(getListenError(start, port))
    : 'cannot assign requested address';
  return reason && `listen tcp ${address}:${port}: bind: ${reason}`;
}

/** Adds to each port the addresses and the scheme that it is served with. */
export const bindPorts = (
  ports: ContainerProgram['ports'],
  listeners: readonly ListenAddress[],
): ContainerProgram['ports'] =>
  ports.map((each) => {
    const own = listeners.filter(({ port }) => port === each.port);
    return { ...each, addresses: own.map(({ address }) => address), scheme: own[0]?.scheme ?? 'http' };
  });

/** Returns why a file cannot be created, in Go's words, or undefined if it can. */
export const findWriteDenial = (start: ContainerStartContext, path: string): string | undefined =>
  toGoReason(getWriteError(start, path)) ?? (findMount(start, path)?.isClosed ? 'permission denied' : undefined);
