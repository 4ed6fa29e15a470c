// Node IPAM controller: allocates each node's Pod CIDR from the cluster CIDR.
import {
  countAddresses,
  formatIpPrefix,
  type IpPrefix,
  networkOf,
  parseIpPrefix,
  prefixContains,
} from '#lib/formats/ip.ts';
import type { Node } from '../../apis/types.ts';
import { type Component, type ComponentCommandLine, type ComponentContext, commandLineOf } from '../../client/index.ts';
import { controllerCredential } from '../shared/identity.ts';

/**
 * Returns the subnet after the highest allocated one, wrapping around to the first free one. Returns undefined if none
 * is left.
 */
function findFreeCidr(cluster: IpPrefix, length: number, allocated: readonly IpPrefix[]): string | undefined {
  if (length < cluster.length) return undefined;
  const { bits: first, family } = networkOf(cluster);
  const size = countAddresses({ family, length });
  const end = first + countAddresses(cluster);
  const used = new Set(allocated.filter((each) => prefixContains(cluster, each)).map(({ bits }) => bits));

  // biome-ignore lint/complexity/useMathMinMax: Math.max does not accept a BigInt.
  let bits = [...used].reduce((last, each) => (each > last ? each : last), first - size) + size;
  if (bits >= end) for (bits = first; used.has(bits);) bits += size;
  return bits < end ? formatIpPrefix({ family, bits, length }) : undefined;
}

/** Returns one Pod CIDR per cluster CIDR, so two in a dual-stack cluster. */
function allocatePodCidrs(flags: ComponentCommandLine, nodes: readonly Node[]): string[] {
  const allocated = nodes.flatMap(({ spec }) => spec?.podCIDRs ?? []).flatMap((text) => parseIpPrefix(text) ?? []);
  return flags.list('cluster-cidr').flatMap((text) => {
    const cluster = parseIpPrefix(text);
    if (!cluster) return [];
    const defaultMaskSize = cluster.family === 4 ? 24 : 64;
    return (
      findFreeCidr(
        cluster,
        flags.number(`node-cidr-mask-size-ipv${cluster.family}`, flags.number('node-cidr-mask-size', defaultMaskSize)),
        allocated,
      ) ?? []
    );
  });
}

export const nodeIpam: Component = {
  name: 'node-ipam-controller',
  credential: controllerCredential('node-controller'),
  watches: [{ resource: 'nodes' }],
  reconcile(name, context: ComponentContext) {
    const flags = commandLineOf(context);
    const node = context.client.find('nodes', name);
    if (!flags.isOn('allocate-node-cidrs', false) || !node || node.spec?.podCIDR) return undefined;
    const podCIDRs = allocatePodCidrs(flags, context.client.list('nodes'));
    const [podCIDR] = podCIDRs;
    if (podCIDR)
      context.client.update('nodes', node, (draft) => {
        draft.spec = { ...draft.spec, podCIDR, podCIDRs };
      });
    return undefined;
  },
};
