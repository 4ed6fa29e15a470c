// The network environment of shell commands in a container.

import { isLoopbackAddress } from '#lib/formats/ip.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { CapturedExchange } from '#linux/host/index.ts';
import { type CaptureHandle, lookUpAddress, type NetworkEnvironment, toConnectResult } from '#linux/shell/index.ts';
import { blockForever } from './tools/common.ts';
import type { ContainerWorld } from './world.ts';

/**
 * Starts a packet capture. The program is replayed from its start whenever more traffic is known, so it sees the same
 * packets again and then continues.
 */
function startCapture(
  world: ContainerWorld,
  { until, heard }: NonNullable<ContainerWorld['start']['wire']>,
): CaptureHandle {
  world.inputKnownUntil = until;
  const due = ({ flow: { at, retransmittedAfter = 0 } }: CapturedExchange): Instant => at + retransmittedAfter;
  let seen = world.clock;
  return {
    take() {
      const from = seen;
      seen = world.clock;
      return { exchanges: heard().filter((each) => due(each) > from && due(each) <= seen), missed: 0 };
    },
    wait(next) {
      const at = Math.min(
        next,
        ...heard()
          .map(due)
          .filter((each) => each > world.clock),
      );
      return at === Number.POSITIVE_INFINITY
        ? { for: 'change' }
        : { for: 'instant', at: Math.max(at, world.clock + 1) };
    },
    end() {},
  };
}

export const createContainerNetworkEnvironment = (world: ContainerWorld): NetworkEnvironment => ({
  address: world.start.ip,
  // A delay in ms that keeps a request loop from running faster than a real one. It is skipped in the first second,
  // because the kubelet never observes a container that exits by then.
  get startupDelayMs() {
    return world.clock > world.start.at + 1000 ? 6 : undefined;
  },
  tools: world.inside.hasBind ? 'gnu' : undefined,
  curl: '8.14.1',
  bind: world.inside.hasBind ? '9.18.39' : undefined,
  hasOldNslookup: world.inside.oldNslookup,
  links: () => world.start.links?.() ?? [],
  routes: () => world.start.routes?.() ?? [],
  lookUp: lookUpAddress,
  connect(_, { host, address, port, protocol }) {
    if (protocol === 'UDP') world.sentDatagram();
    else world.sent(host, port);
    return toConnectResult(world.network()?.connect(address, port, world.clock, protocol) ?? { outcome: 'refused' });
  },
  ping(address, echo) {
    // The container itself and its host are always reachable.
    const isNear =
      address === world.start.ip ||
      isLoopbackAddress(address) ||
      world.start.routes?.().some(({ via }) => via === address);
    if (!isNear && !world.network()?.respondsToPing(address, world.clock, echo)) return { outcome: 'silence' };
    return { outcome: 'answer', ttl: isNear ? 64 : 62 };
  },
  ...(world.start.wire ? { capture: startCapture.bind(undefined, world, world.start.wire) } : {}),
  /** A connecting client receives the data read from stdin. Without a client, the command keeps listening. */
  *listen(call, port) {
    const served = { port, since: world.clock, text: '' };
    world.ports.push(served);
    for (let text = yield* call.input.read(); text !== undefined; text = yield* call.input.read()) served.text += text;
    return yield* blockForever();
  },
});
