// The network as seen by programs on a host or in a container: interfaces, name resolution and connections.
import { textBefore } from '#lib/strings.ts';
import type { Connection } from '#lib/wire/index.ts';
import type { CommandCall } from './machine.ts';
import type { ConnectResult } from './networkTypes.ts';
import type { NetworkEnvironment } from './types.ts';

/** Adapts a connection of the simulated network to the result that tools use. */
export const toConnectResult = (found: Connection): ConnectResult =>
  found.outcome === 'open'
    ? {
        outcome: 'open',
        respond: found.listener.respond?.bind(found.listener),
        converse: found.listener.converse?.bind(found.listener),
        abort: found.listener.abort,
      }
    : found;

export const networkEnvironmentOf = ({ shell }: Pick<CommandCall, 'shell'>): NetworkEnvironment => {
  const { networkEnvironment: network } = shell.machine;
  if (!network) throw new Error('a machine without a network');
  return network;
};

/** The IP addresses of the interfaces, as printed by `hostname -I`. */
export const interfaceAddressesOf = (network: NetworkEnvironment): string[] =>
  network.links().flatMap(({ inet }) => (inet === undefined ? [] : [textBefore(inet, '/')]));
