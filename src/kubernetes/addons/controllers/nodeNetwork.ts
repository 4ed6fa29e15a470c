// Helpers with which Pod network agents update their Node: the NetworkUnavailable condition, and annotations for their
// peers.
import { parseTime } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import { formatTime } from '../../apimachinery/object.ts';
import type { Node } from '../../apis/types.ts';
import type { ComponentInstance } from '../../client/index.ts';
import type { InformerCache } from './addonController.ts';

/** Returns the Node on which the instance runs. */
export const nodeOf = ({ pod }: ComponentInstance, cache: InformerCache): Node | undefined =>
  cache('nodes').find(({ metadata }) => metadata.name === pod.spec.nodeName);

export const internalIpOf = ({ status }: Node): string =>
  status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? '';

/**
 * Sets NetworkUnavailable to False and adds the annotations, once per start of the agent. With two network add-ons, the
 * last one to start wins.
 */
export function markNodeNetworkReady(
  { client, since }: ComponentInstance,
  { metadata, status }: Node,
  now: Instant,
  addonName: string,
  annotations: Readonly<Record<string, string>> = {},
): void {
  const own = {
    type: 'NetworkUnavailable',
    status: 'False',
    reason: `${addonName}IsUp`,
    message: `${addonName} is running on this node`,
  };
  const existing = status?.conditions?.find(({ type }) => type === own.type);
  const hasAnnotations = Object.entries(annotations).every(([key, value]) => metadata.annotations?.[key] === value);
  if (
    existing?.status === own.status &&
    parseTime(existing.lastHeartbeatTime) >= Math.floor(since / 1000) * 1000 &&
    hasAnnotations
  )
    return;
  const condition = { lastHeartbeatTime: formatTime(now), lastTransitionTime: formatTime(now), ...own };
  client.patch(
    'nodes',
    metadata.name,
    undefined,
    { metadata: { annotations }, status: { conditions: [condition] } },
    { subresource: 'status' },
  );
}
