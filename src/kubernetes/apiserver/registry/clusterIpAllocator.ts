// Allocates cluster IPs from the ready ServiceCIDRs. Mirrors pkg/registry/core/service/ipallocator, except that the
// Services themselves record which addresses are in use. Their IPAddress objects follow (../ipAddressRepair.ts).
import { encodeIPv4Address, formatIpAddress } from '#lib/formats/ip.ts';
import type { Json } from '#lib/json.ts';
import { seededInt } from '#lib/sim/index.ts';
import { internalError } from '../../apimachinery/status.ts';
import {
  defaultServiceCidrName,
  isManagedByAllocator,
  parseServiceRanges,
} from '../../apis/networking/servicecidr/ranges.ts';
import { getBuiltIn, type ResourceDefinition } from '../../apis/resources.ts';
import type { ResourceContext } from '../context.ts';

interface IpRange {
  cidr: string;
  /** The first address of the range, as an integer. */
  base: number;
  size: number;
}

const ipToNumber = (ip: string): number => encodeIPv4Address(ip).readUInt32BE();
const numberToIp = (n: number): string => formatIpAddress({ family: 4, bits: BigInt(n) });

function parseRange(cidr: string): IpRange {
  const [ip = '', bits = '32'] = cidr.split('/');
  return { cidr, base: ipToNumber(ip), size: 2 ** (32 - Number(bits)) };
}

const networkingResource = (name: 'ipaddresses' | 'servicecidrs'): ResourceDefinition =>
  getBuiltIn(`${name}.networking.k8s.io`);

/** Lists the IPv4 ranges that accept new allocations. The flag stands in until the default ServiceCIDR is created. */
function listReadyRanges({ server }: ResourceContext): IpRange[] {
  const all = server.storage.list(networkingResource('servicecidrs'), undefined);
  const ready = all.filter(
    ({ metadata, status }) =>
      !metadata.deletionTimestamp &&
      !status?.conditions?.some((condition: Json) => condition.type === 'Ready' && condition.status !== 'True'),
  );
  const hasDefault = all.some(({ metadata }) => metadata.name === defaultServiceCidrName);
  const cidrs: string[] = [
    ...(hasDefault ? [] : parseServiceRanges(server.options.flags().serviceCIDR)),
    ...ready.flatMap(({ spec }) => spec.cidrs),
  ];
  return cidrs.filter((cidr) => !cidr.includes(':')).map(parseRange);
}

/** An address is in use if another Service has it, or if a user has reserved it with an IPAddress. */
function isInUse({ server }: ResourceContext, address: string, used: ReadonlySet<string>): boolean {
  if (used.has(address)) return true;
  const reservation = server.storage.get(networkingResource('ipaddresses'), undefined, address);
  return reservation !== undefined && !isManagedByAllocator(reservation);
}

/**
 * Yields a range's addresses in allocation order. The first min(max(16, size/16), 256) addresses come last, which keeps
 * them free for explicit requests. The network and broadcast addresses are never allocated.
 */
function* candidateAddresses({ base, size }: IpRange, draw: (limit: number) => number): Generator<string> {
  const offset = size <= 16 ? 1 : Math.min(Math.max(16, size / 16), 256);
  const dynamicSize = size - offset - 1;
  const start = dynamicSize > 0 ? draw(Math.min(dynamicSize, 0xffff)) : 0;
  for (let i = 0; i < dynamicSize; i++) yield numberToIp(base + offset + ((start + i) % dynamicSize));
  for (let i = 1; i < offset; i++) yield numberToIp(base + i);
}

/** Picks a free address. As upstream, any ready range may be tried first. `taken` has the other Services' addresses. */
export function pickClusterIp(context: ResourceContext, { metadata }: Json, used: ReadonlySet<string>): string {
  const ranges = listReadyRanges(context);
  const draw = (purpose: string, limit: number): number =>
    seededInt(limit, context.server.options.seed, purpose, metadata.namespace, metadata.name);
  const first = ranges.length > 1 ? draw('service-cidr', ranges.length) : 0;
  for (const range of [...ranges.slice(first), ...ranges.slice(0, first)]) {
    // A dry run does not allocate an address.
    if (context.dryRun) return numberToIp(range.base);
    for (const address of candidateAddresses(range, (limit) => draw('cluster-ip', limit)))
      if (!isInUse(context, address, used)) return address;
  }
  throw internalError('failed to allocate a serviceIP: range is full');
}

/** Returns the reason why a requested address cannot be allocated, or undefined if it can. */
export function checkClusterIp(
  context: ResourceContext,
  address: string,
  used: ReadonlySet<string>,
): string | undefined {
  const ranges = listReadyRanges(context);
  const n = ipToNumber(address);
  if (ranges.some(({ base, size }) => n > base && n < base + size - 1))
    return !context.dryRun && isInUse(context, address, used) ? 'provided IP is already allocated' : undefined;
  // The message differs: a dry run checks against a single range, while a real request looks for a matching range.
  return context.dryRun && ranges[0]
    ? `the provided IP (${address}) is not in the valid range. The range of valid IPs is ${ranges[0].cidr}`
    : 'the provided network does not match the current range';
}
