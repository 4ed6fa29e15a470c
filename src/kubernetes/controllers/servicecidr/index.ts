// Marks ServiceCIDRs as ready, and delays their deletion while cluster IPs depend on them. Mirrors
// pkg/controller/servicecidrs.
import { inNetwork } from '#lib/formats/ip.ts';
import { formatTime } from '../../apimachinery/object.ts';
import { isManagedByAllocator } from '../../apis/networking/servicecidr/ranges.ts';
import type { Condition, ServiceCIDR } from '../../apis/types.ts';
import { type Client, type Component, type ComponentContext, watchResource } from '../../client/index.ts';
import { addFinalizer, hasFinalizer, removeFinalizer } from '../shared/finalizers.ts';
import { controllerCredential } from '../shared/identity.ts';

const finalizer = 'networking.k8s.io/service-cidr-finalizer';
const resource = 'servicecidrs.networking.k8s.io';
const ipAddresses = 'ipaddresses.networking.k8s.io';
/** The time that API servers get to stop allocating from a deleted range, in milliseconds. */
const deletionGracePeriod = 10_000;

type ReadyCondition = Pick<Condition, 'status' | 'reason' | 'message'>;

const ready: ReadyCondition = { status: 'True', reason: '', message: 'Kubernetes Service CIDR is ready' };
const terminating: ReadyCondition = {
  status: 'False',
  reason: 'Terminating',
  message: 'There are still IPAddresses referencing the ServiceCIDR, please remove them or create a new ServiceCIDR',
};

function setReadyCondition({ client, now }: ComponentContext, range: ServiceCIDR, desired: ReadyCondition): void {
  const conditions = range.status?.conditions ?? [];
  if (conditions.some(({ type, status }) => type === 'Ready' && status === desired.status)) return;
  client.updateStatus(resource, range, (draft) => {
    const others = conditions.filter(({ type }) => type !== 'Ready');
    draft.status = { conditions: [...others, { type: 'Ready', ...desired, lastTransitionTime: formatTime(now) }] };
  });
}

const containsAddress = ({ spec }: ServiceCIDR, ip: string): boolean =>
  (spec.cidrs ?? []).some((cidr) => inNetwork(ip, cidr));

/** Whether an allocated address is in this ServiceCIDR and in no other. */
function hasDependentAddresses(client: Client, range: ServiceCIDR): boolean {
  const others = client.list(resource).filter(({ metadata }) => metadata.name !== range.metadata.name);
  return client
    .list(ipAddresses)
    .filter(isManagedByAllocator)
    .some(({ metadata: { name } }) => containsAddress(range, name) && !others.some((o) => containsAddress(o, name)));
}

const listTerminating = (client: Client): string[] =>
  client.list(resource).flatMap(({ metadata }) => (metadata.deletionTimestamp ? [metadata.name] : []));

export const serviceCidr: Component = {
  name: 'service-cidr-controller',
  credential: controllerCredential('service-cidrs-controller'),
  watches: [
    watchResource(resource, ({ object }, { client }) => [object.metadata.name, ...listTerminating(client)]),
    watchResource(ipAddresses, ({ type }, { client }) => (type === 'DELETED' ? listTerminating(client) : [])),
  ],
  reconcile(name, context) {
    const { client, now } = context;
    const range = client.find(resource, name);
    if (!range) return undefined;
    const { deletionTimestamp } = range.metadata;
    if (!deletionTimestamp) {
      if (hasFinalizer(range, finalizer)) setReadyCondition(context, range, ready);
      else addFinalizer(client, resource, range, finalizer);
    } else if (hasDependentAddresses(client, range)) setReadyCondition(context, range, terminating);
    else {
      const removableAt = Date.parse(deletionTimestamp) + deletionGracePeriod;
      if (now < removableAt) return removableAt;
      removeFinalizer(client, resource, range, finalizer);
    }
    return undefined;
  },
};
