// The label selector for an object's Pods, by resource. Used by `kubectl logs`, `kubectl exec` and similar commands.

import { getOwn, type Json } from '#lib/json.ts';
import { formatSelector, fromLabelSelector, selectorFromSet } from '../apimachinery/labels.ts';

const bySelector = ({ spec }: Json): string => formatSelector(fromLabelSelector(spec.selector));
const byMap = ({ spec }: Json): string => formatSelector(selectorFromSet(spec.selector ?? {}));

function formatServiceSelector(service: Json): string {
  if (Object.keys(service.spec.selector ?? {}).length === 0)
    throw new Error(`invalid service '${service.metadata.name}': Service is defined without a selector`);
  return byMap(service);
}

const selectors: Readonly<Record<string, (object: Json) => string>> = {
  'deployments.apps': bySelector,
  'replicasets.apps': bySelector,
  'statefulsets.apps': bySelector,
  'daemonsets.apps': bySelector,
  'jobs.batch': bySelector,
  replicationcontrollers: byMap,
  services: formatServiceSelector,
};

/** Returns a function that formats the Pod selector of an object, or undefined if the resource has no selector. */
export const podSelectorOf = (resource: string): ((object: Json) => string) | undefined => getOwn(selectors, resource);
