// The MetalLB controller's reconciliation: each LoadBalancer Service is assigned an address from a pool and keeps it.
import { deepEqual, type Json } from '#lib/json.ts';
import type { RequeueAt } from '#lib/sim/index.ts';
import { formatTime, type KubeObject } from '../../../apimachinery/object.ts';
import type { Namespace, Service } from '../../../apis/types.ts';
import { type Client, type ComponentContext, type ComponentInstance, recordEvent } from '../../../client/index.ts';
import type { InformerCache } from '../addonController.ts';
import { findFreeAddress, poolContains, selectEligiblePools } from './pools.ts';

const name = 'metallb-controller';
const poolAnnotation = 'metallb.io/ip-allocated-from-pool';

const addressOf = ({ status }: Service): string | undefined => status?.loadBalancer?.ingress?.[0]?.ip;

/** Reads a MetalLB annotation, falling back to the legacy metallb.universe.tf prefix. */
const getMetallbAnnotation = ({ metadata }: Service, suffix: string): string | undefined =>
  metadata.annotations?.[`metallb.io/${suffix}`] ?? metadata.annotations?.[`metallb.universe.tf/${suffix}`];

const requestedIpOf = (service: Service): string | undefined =>
  getMetallbAnnotation(service, 'loadBalancerIPs') ?? service.spec.loadBalancerIP;

interface Allocation {
  ip: string;
  pool: string;
}

function allocateAddress(
  service: Service,
  pools: readonly KubeObject[],
  serviceNamespace: Namespace | undefined,
  used: ReadonlySet<string>,
): Allocation | string {
  const requestedPool = getMetallbAnnotation(service, 'address-pool');
  const requested = requestedIpOf(service);
  if (requested) {
    const pool = pools.find((each) => poolContains(each, requested));
    if (!pool) return `["${requested}"] is not allowed in config`;
    return used.has(requested)
      ? `can't change sharing key for ${JSON.stringify(`${service.metadata.namespace}/${service.metadata.name}`)}, address also in use by other services`
      : { ip: requested, pool: pool.metadata.name };
  }
  if (requestedPool && !pools.some(({ metadata }) => metadata.name === requestedPool))
    return `unknown pool ${JSON.stringify(requestedPool)}`;
  const candidates = requestedPool
    ? pools.filter(({ metadata }) => metadata.name === requestedPool)
    : selectEligiblePools(pools, service, serviceNamespace).filter(({ spec }) => spec.autoAssign !== false);
  for (const pool of candidates) {
    const ip = findFreeAddress(pool, used);
    if (ip) return { ip, pool: pool.metadata.name };
  }
  return requestedPool
    ? `no available IPs in pool ${JSON.stringify(requestedPool)} for ipv4 IPFamily`
    : 'no available IPs';
}

const clearAssignmentMessages = {
  notAllowedByConfig: 'current IP not allowed by config, clearing',
  differentPoolRequested: 'user requested a different pool than the one currently assigned',
  differentIPRequested: 'user requested a different IP than the one currently assigned',
} as const;

/** Returns the reason why a Service must give up its current address, or undefined if it may keep it. */
function findClearReason(
  service: Service,
  ip: string,
  pools: readonly KubeObject[],
): keyof typeof clearAssignmentMessages | undefined {
  const pool = pools.find((each) => poolContains(each, ip));
  if (!pool) return 'notAllowedByConfig';
  if ((getMetallbAnnotation(service, 'address-pool') || pool.metadata.name) !== pool.metadata.name)
    return 'differentPoolRequested';
  return (requestedIpOf(service) || ip) === ip ? undefined : 'differentIPRequested';
}

const isOurs = ({ spec, metadata }: Service): boolean =>
  spec.type === 'LoadBalancer' && !spec.loadBalancerClass && !metadata.deletionTimestamp;

function releaseAddress(client: Client, service: Service): void {
  client.updateStatus('services', service, (draft) => {
    draft.status!.loadBalancer = {};
  });
}

export function sync({ client, log }: ComponentInstance, cache: InformerCache, context: ComponentContext): RequeueAt {
  const { now } = context;
  const services = cache('services');
  const pools = cache('ipaddresspools.metallb.io');
  const used = new Set(services.filter(isOurs).flatMap((each) => addressOf(each) ?? []));
  const logEntry = (more: Json): void =>
    log(JSON.stringify({ caller: 'service.go:165', level: 'info', ...more, ts: formatTime(now) }));
  for (const service of services) {
    const { metadata, status } = service;
    const key = `${metadata.namespace}/${metadata.name}`;
    if (!isOurs(service)) {
      // Release an address that MetalLB assigned once the Service no longer needs a load balancer.
      if (metadata.annotations?.[poolAnnotation] && !deepEqual(status?.loadBalancer ?? {}, {}))
        releaseAddress(client, service);
      continue;
    }
    const ip = addressOf(service);
    if (ip) {
      const reason = findClearReason(service, ip, pools);
      if (!reason) continue;
      logEntry({ event: 'clearAssignment', msg: clearAssignmentMessages[reason], reason, service: key });
      used.delete(ip);
    }
    const found = allocateAddress(
      service,
      pools,
      cache('namespaces').find((each) => each.metadata.name === metadata.namespace),
      used,
    );
    if (typeof found === 'string') {
      logEntry({ event: 'allocateFailed', error: found, level: 'error', msg: 'IP allocation failed', service: key });
      recordEvent({ ...context, client }, name, {
        involvedObject: service,
        type: 'Warning',
        reason: 'AllocationFailed',
        message: `Failed to allocate IP for ${JSON.stringify(key)}: ${found}`,
      });
      if (ip) releaseAddress(client, service);
      continue;
    }
    used.add(found.ip);
    logEntry({ event: 'ipAllocated', ip: [found.ip], msg: 'IP address assigned by controller', service: key });
    recordEvent({ ...context, client }, name, {
      involvedObject: service,
      type: 'Normal',
      reason: 'IPAllocated',
      message: `Assigned IP ["${found.ip}"]`,
    });
    client.updateStatus('services', service, (draft) => {
      draft.metadata.annotations = { ...draft.metadata.annotations, [poolAnnotation]: found.pool };
      draft.status!.loadBalancer = { ingress: [{ ip: found.ip, ipMode: 'VIP' }] };
    });
  }
  return undefined;
}
