// Volume expansion controller. All storage here needs an external resizer, so it only records an ExternalExpanding
// Event on the PVC.
import { keyOf, splitKey } from '../../apimachinery/object.ts';
import { parseQuantity } from '../../apimachinery/quantity.ts';
import type { PersistentVolumeClaim } from '../../apis/types.ts';
import { type Component, watchResource } from '../../client/index.ts';
import { isBoundTo } from '../shared/claims.ts';
import { eventRecorderFor } from '../shared/events.ts';
import { controllerCredential } from '../shared/identity.ts';

const recordEvent = eventRecorderFor('volume_expand');

const resource = 'persistentvolumeclaims';
const bytes = (quantity: string | undefined): number => (quantity === undefined ? 0 : parseQuantity(quantity).value());
const requestedBytes = (claim: PersistentVolumeClaim | undefined): number =>
  bytes(claim?.spec.resources?.requests?.storage);

export const volumeExpand: Component = {
  name: 'volume_expand',
  credential: controllerCredential('expand-controller'),
  watches: [
    watchResource(resource, ({ type, object, old }) =>
      type !== 'DELETED' && object.status?.phase === 'Bound' && requestedBytes(object) > requestedBytes(old)
        ? [keyOf(object)]
        : [],
    ),
  ],
  reconcile(key, context) {
    const { namespace, name } = splitKey(key);
    const claim = context.client.find(resource, name, namespace);
    const volume = claim?.spec.volumeName ? context.client.find('persistentvolumes', claim.spec.volumeName) : undefined;
    if (
      !claim ||
      !volume ||
      !isBoundTo(volume, claim) ||
      requestedBytes(claim) <= bytes(claim.status?.capacity?.storage)
    )
      return undefined;
    recordEvent(claim, 'Normal', 'ExternalExpanding', 'waiting for an external controller to expand this PVC', context);
    return undefined;
  },
};
