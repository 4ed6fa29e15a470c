// MetalLB address pools: selects the pools that a Service may use and finds a free address.
import { formatIpAddress, isIPv4Address, networkOf, parseIpAddress, parseIpPrefix } from '#lib/formats/ip.ts';
import { fromLabelSelector } from '../../../apimachinery/labels.ts';
import type { KubeObject } from '../../../apimachinery/object.ts';
import type { LabelSelector, Namespace, Service } from '../../../apis/types.ts';

const bitsOf = (ip: string): bigint => parseIpAddress(ip)?.bits ?? 0n;

/** Parses a range such as `172.30.1.200-172.30.1.219`, or a CIDR, into its first and last address. */
function parseAddressRange(range: string): readonly [first: bigint, last: bigint] {
  const [from = '', to] = range.split('-').map((each) => each.trim());
  if (to !== undefined) return [bitsOf(from), bitsOf(to)];
  const block = parseIpPrefix(from);
  if (!block) return [bitsOf(from), bitsOf(from)];
  const { bits } = networkOf(block);
  return [bits, bits + 2n ** BigInt(32 - block.length) - 1n];
}

const isV4 = (range: string): boolean => isIPv4Address(range.replace(/[-/].*/, '').trim());

/** Addresses that end in .0 or .255 are mishandled by some old network equipment. */
const isBuggy = (bits: bigint): boolean => bits % 256n === 0n || bits % 256n === 255n;

function* addressesOf({ spec }: KubeObject): Generator<string> {
  for (const range of ((spec.addresses ?? []) as string[]).filter(isV4)) {
    const [first, last] = parseAddressRange(range);
    for (let bits = first; bits <= last; bits++)
      if (!(spec.avoidBuggyIPs && isBuggy(bits))) yield formatIpAddress({ family: 4, bits });
  }
}

export const poolContains = ({ spec }: KubeObject, ip: string): boolean =>
  ((spec.addresses ?? []) as string[]).filter(isV4).some((range) => {
    const [first, last] = parseAddressRange(range);
    return bitsOf(ip) >= first && bitsOf(ip) <= last;
  });

export const findFreeAddress = (pool: KubeObject, used: ReadonlySet<string>): string | undefined => {
  for (const address of addressesOf(pool)) if (!used.has(address)) return address;
  return undefined;
};

const isPoolAllowedFor = (
  { spec }: KubeObject,
  { metadata }: Service,
  serviceNamespace: Namespace | undefined,
): boolean => {
  const { namespaces = [], namespaceSelectors = [], serviceSelectors = [] } = spec.serviceAllocation ?? {};
  const matchesNamespace =
    namespaces.length + namespaceSelectors.length === 0 ||
    namespaces.includes(metadata.namespace) ||
    namespaceSelectors.some((each: LabelSelector) =>
      fromLabelSelector(each).matches(serviceNamespace?.metadata.labels ?? {}),
    );
  return (
    matchesNamespace &&
    (serviceSelectors.length === 0 ||
      serviceSelectors.some((each: LabelSelector) => fromLabelSelector(each).matches(metadata.labels ?? {})))
  );
};

/** The sort key of a pool: pools with a serviceAllocation come first, by ascending priority, then by name. */
const sortKeyOf = ({ metadata, spec }: KubeObject): string =>
  `${spec.serviceAllocation ? 0 : 1}${String(spec.serviceAllocation?.priority || 1e9).padStart(10, '0')}${metadata.name}`;

export const selectEligiblePools = (
  pools: readonly KubeObject[],
  service: Service,
  serviceNamespace: Namespace | undefined,
): KubeObject[] =>
  pools
    .filter((pool) => isPoolAllowedFor(pool, service, serviceNamespace))
    .sort((a, b) => (sortKeyOf(a) < sortKeyOf(b) ? -1 : 1));
