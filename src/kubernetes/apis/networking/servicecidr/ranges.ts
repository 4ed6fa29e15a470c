// The rules that the cluster IP allocator and the ServiceCIDR controllers share.
import { formatIpPrefix, networkOf, parseIpPrefix } from '#lib/formats/ip.ts';
import type { KubeObject } from '../../../apimachinery/object.ts';

export const defaultServiceCidrName = 'kubernetes';
export const ipAllocatorName = 'ipallocator.k8s.io';
export const ipManagedByLabel = 'ipaddress.kubernetes.io/managed-by';

/** Whether the API server created this IPAddress for a Service. */
export const isManagedByAllocator = ({ metadata }: KubeObject): boolean =>
  metadata.labels?.[ipManagedByLabel] === ipAllocatorName;

/** Converts the value of --service-cluster-ip-range to canonical CIDRs. */
export const parseServiceRanges = (flag: string): string[] =>
  flag.split(',').flatMap((text) => {
    const prefix = parseIpPrefix(text);
    return prefix ? [formatIpPrefix(networkOf(prefix))] : [];
  });
