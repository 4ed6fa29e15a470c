// traceroute: prints the hops on the route to an address.

import { isLoopbackAddress } from '#lib/formats/ip.ts';
import { seededInt } from '#lib/sim/index.ts';
import { networkEnvironmentOf } from '../../networkEnvironment.ts';
import { defineTool } from '../tool.ts';
import { unknownHostMessage } from './connectFailures.ts';
import { findBestRoute } from './ip.ts';

/** The initial TTL of a packet. Each hop decrements it by one. */
const ttl = 64;

export const traceroute = defineTool(
  ['n', 'm|max-hops=', 'w|wait=', 'q|queries=', 'I|icmp', 'T|tcp', 'p|port=', '4'],
  function* (call, options) {
    const [name] = options.words;
    if (name === undefined) {
      call.err.push('Specify "host" missing argument.\n');
      return 2;
    }

    const network = networkEnvironmentOf(call);
    const { address, isTemporary } = yield* network.lookUp(call, name);
    if (address === undefined) {
      call.err.push(
        `${name}: ${unknownHostMessage(call, name, isTemporary)}\nCannot handle "host" cmdline arg \`${name}' on position 1 (argc ${call.args.length})\n`,
      );
      return 2;
    }

    const { machine } = call.shell;
    const maxHops = Number(options.value('m') ?? 30);
    const queries = Number(options.value('q') ?? 3);
    const echo = network.ping(address);
    const isOwn = isLoopbackAddress(address) || network.links().some(({ inet }) => inet?.startsWith(`${address}/`));
    const gateway = isOwn ? undefined : findBestRoute(network.routes(), address).via;
    /**
     * The number of the final hop, derived from the reply's TTL. Hops between the gateway and the destination do not
     * respond.
     */
    const isAnswered = echo.outcome === 'answer';
    const hops = isAnswered && gateway !== undefined ? Math.max(2, ttl - echo.ttl + 1) : 1;
    const last = isAnswered ? hops : Number.POSITIVE_INFINITY;
    call.out.push(
      `traceroute to ${name} (${address}), ${maxHops} hops max, ${machine.tools === 'busybox' ? 46 : 60} byte packets\n`,
    );

    for (let hop = 1; hop <= Math.min(maxHops, last); hop += 1) {
      const hopAddress = hop === last ? address : hop === 1 ? gateway : undefined;
      const times = Array.from(
        { length: queries },
        (_, i) =>
          `  ${(hop * 0.2 + seededInt(300, 'traceroute', address, hop, i, machine.now()) / 1000).toFixed(3)} ms`,
      ).join('');
      if (hopAddress === undefined)
        yield { for: 'instant', at: machine.now() + Math.ceil((Number(options.value('w') ?? 5) * 1000) / 16) };
      const shown = options.has('n') ? hopAddress : `${hop === last ? name : hopAddress} (${hopAddress})`;
      call.out.push(
        `${String(hop).padStart(2)}  ${hopAddress === undefined ? Array(queries).fill('*').join(' ') : `${shown}${times}`}\n`,
      );
    }

    return 0;
  },
);
