// Creates the default ServiceCIDR from --service-cluster-ip-range if it is missing, but never updates it. Mirrors
// pkg/controlplane/controller/defaultservicecidr.
import { deepEqual } from '#lib/json.ts';
import { defaultServiceCidrName, parseServiceRanges } from '../apis/networking/servicecidr/ranges.ts';
import { type Component, recordEvent, watchResource } from '../client/index.ts';

const name = 'kubernetes-service-cidr-controller';
const resource = 'servicecidrs.networking.k8s.io';

/** `readFlag` returns the value of --service-cluster-ip-range. */
export const createDefaultServiceCidrController = (readFlag: () => string): Component => ({
  name,
  credential: { kind: 'component', user: 'system:apiserver', groups: ['system:masters'] },
  watches: [
    watchResource(resource, ({ type, object }) =>
      type === 'DELETED' && object.metadata.name === defaultServiceCidrName ? [defaultServiceCidrName] : [],
    ),
  ],
  start: () => [defaultServiceCidrName],
  reconcile(key, context) {
    const cidrs = parseServiceRanges(readFlag());
    const existing = context.client.find(resource, key);
    if (!existing)
      context.client.create(resource, {
        apiVersion: 'networking.k8s.io/v1',
        kind: 'ServiceCIDR',
        metadata: { name: key },
        spec: { cidrs },
      });
    else if (!existing.metadata.deletionTimestamp && !deepEqual(existing.spec.cidrs, cidrs))
      recordEvent(context, name, {
        involvedObject: existing,
        type: 'Warning',
        reason: 'KubernetesDefaultServiceCIDRInconsistent',
        message: `The default ServiceCIDR [${existing.spec.cidrs?.join(' ')}] does not match the controller flag configurations [${cidrs.join(' ')}]`,
      });
    return undefined;
  },
});
