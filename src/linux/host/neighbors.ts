// A host's neighbor (ARP) table: the addresses reachable without a gateway, and their MAC addresses.
import { deriveMacAddress, linksOf, macAddressOf, primaryInterface, routesOf, subnetPrefixOf } from './links.ts';
import type { HostState } from './state.ts';

export interface NeighborEntry {
  address: string;
  hardware: string;
  device: string;
  /** A static entry that never expires. */
  isPermanent?: true;
}

/** Lists the running hosts on the same subnet, the gateway, the remote tunnel endpoints and the host's Pods. */
export function listNeighbors(host: HostState, all: readonly HostState[]): NeighborEntry[] {
  const others = all.filter(({ name, awayUntil }) => name !== host.name && awayUntil === undefined);
  const near = others.filter(({ facts }) => subnetPrefixOf(facts.address) === subnetPrefixOf(host.facts.address));
  const peers = near.map(
    (other): NeighborEntry => ({
      address: other.facts.address,
      hardware: macAddressOf(other, primaryInterface),
      device: primaryInterface,
    }),
  );
  const gateway = routesOf(host, all).find(({ to }) => to === 'default')?.via;
  const isKnown = gateway === undefined || peers.some(({ address }) => address === gateway);
  const router: NeighborEntry[] = isKnown
    ? []
    : [{ address: gateway, hardware: deriveMacAddress('gateway', gateway), device: primaryInterface }];
  const isTunnel = ({ name }: { name: string }): boolean => name === 'flannel.1';
  const tunnels = linksOf(host).some(isTunnel) ? others.flatMap((other) => linksOf(other).filter(isTunnel)) : [];
  const pods = Object.values(host.pods).flatMap(({ sandbox }) =>
    sandbox && sandbox.ip !== host.facts.address ? [sandbox.ip] : [],
  );
  return [
    ...router,
    ...peers,
    ...tunnels.map(
      ({ name, inet = '', hardware }): NeighborEntry => ({
        address: inet.replace(/\/.*/, ''),
        hardware,
        device: name,
        isPermanent: true,
      }),
    ),
    ...pods.map((ip): NeighborEntry => ({ address: ip, hardware: macAddressOf(host, ip), device: 'cni0' })),
  ];
}
