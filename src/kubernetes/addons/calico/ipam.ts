// Calico IPAM: each node is assigned address blocks from the IPPools for its Pods.
import { formatIpPrefix, networkOf, parseIpPrefix } from '#lib/formats/ip.ts';
import type { Json } from '#lib/json.ts';
import { seededInt } from '#lib/sim/index.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import type { Client } from '../../client/index.ts';

const group = 'crd.projectcalico.org';
export const ipPoolsResource = `ippools.${group}`;
const blocks = `ipamblocks.${group}`;
const affinities = `blockaffinities.${group}`;

const resource = (kind: string, name: string, spec: Json): KubeObject => ({
  apiVersion: `${group}/v1`,
  kind,
  metadata: { name },
  spec,
});

export const buildIpPool = (name: string, cidr: string, spec: Json = {}): KubeObject =>
  resource('IPPool', name, {
    allowedUses: ['Workload', 'Tunnel'],
    blockSize: 26,
    cidr,
    ipipMode: 'Always',
    natOutgoing: true,
    nodeSelector: 'all()',
    vxlanMode: 'Never',
    ...spec,
  });

/** Returns the CIDRs of the blocks already assigned to a node. */
export const blocksOf = (client: Client, node: string): string[] =>
  client.list(blocks).flatMap(({ spec }) => (spec.affinity === `host:${node}` ? [spec.cidr as string] : []));

/**
 * Assigns the node a free block from the first pool that has one, chosen pseudo-randomly by node name. Returns
 * undefined if no pool has a free block.
 */
export function claimBlock(client: Client, node: string): string | undefined {
  const used = new Set(client.list(blocks).map(({ spec }) => spec.cidr));
  for (const { spec } of client.list(ipPoolsResource)) {
    const pool = parseIpPrefix(spec.cidr);
    if (!pool || spec.disabled) continue;
    const length = spec.blockSize ?? 26;
    const count = 2 ** Math.max(0, length - pool.length);
    const first = seededInt(count, 'block', spec.cidr, node);
    for (let i = 0; i < count; i++) {
      const cidr = formatIpPrefix({
        ...pool,
        length,
        bits: networkOf(pool).bits + BigInt((first + i) % count) * 2n ** BigInt(32 - length),
      });
      if (used.has(cidr)) continue;
      const name = cidr.replaceAll(/[./]/g, '-');
      client.create(
        affinities,
        resource('BlockAffinity', `${node}-${name}`, { cidr, deleted: 'false', node, state: 'confirmed' }),
      );
      client.create(
        blocks,
        resource('IPAMBlock', name, { affinity: `host:${node}`, cidr, deleted: false, strictAffinity: false }),
      );
      return cidr;
    }
  }
  return undefined;
}
