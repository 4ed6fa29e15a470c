// Per-resource API server behavior beyond plain storage, such as allocating cluster IPs or keeping a Namespace until it
// is empty.

import { getOwn } from '#lib/json.ts';
import { formatGroupResource, type ResourceDefinition } from '../../apis/resources.ts';
import { nodeMetricsHooks, podMetricsHooks } from '../aggregation/metrics.ts';
import { bindings } from './bindings.ts';
import { componentstatuses } from './componentstatuses.ts';
import { customResourceDefinitions } from './customResourceDefinitions.ts';
import type { RegistryHooks } from './hooks.ts';
import { namespaces } from './namespaces.ts';
import { accessReview, selfAccessReview, selfReview, selfRulesReview, tokenReview } from './reviews.ts';
import { roleBindingHooks, roleHooks } from './roles.ts';
import { services } from './services.ts';

const returnsDeletedObject: RegistryHooks = { returnsDeletedObject: true };
const createsOnUpdate: RegistryHooks = { createsOnUpdate: true };

/** Keyed by group-qualified resource name. Keep each entry on one line. */
const hooks: Readonly<Record<string, RegistryHooks>> = {
  bindings,
  componentstatuses,
  endpoints: createsOnUpdate,
  events: createsOnUpdate,
  limitranges: createsOnUpdate,
  namespaces,
  nodes: { keepsStatusOnCreate: true },
  persistentvolumeclaims: returnsDeletedObject,
  persistentvolumes: returnsDeletedObject,
  pods: returnsDeletedObject,
  podtemplates: returnsDeletedObject,
  resourcequotas: returnsDeletedObject,
  serviceaccounts: returnsDeletedObject,
  services: { ...services, returnsDeletedObject: true, createsOnUpdate: true },
  'clusterrolebindings.rbac.authorization.k8s.io': { ...roleBindingHooks, createsOnUpdate: true },
  'clusterroles.rbac.authorization.k8s.io': { ...roleHooks, createsOnUpdate: true },
  'csidrivers.storage.k8s.io': returnsDeletedObject,
  'csinodes.storage.k8s.io': returnsDeletedObject,
  'events.events.k8s.io': createsOnUpdate,
  'leases.coordination.k8s.io': createsOnUpdate,
  'storageclasses.storage.k8s.io': returnsDeletedObject,
  'volumeattachments.storage.k8s.io': returnsDeletedObject,
  'customresourcedefinitions.apiextensions.k8s.io': customResourceDefinitions,
  'localsubjectaccessreviews.authorization.k8s.io': accessReview,
  'nodes.metrics.k8s.io': nodeMetricsHooks,
  'pods.metrics.k8s.io': podMetricsHooks,
  'rolebindings.rbac.authorization.k8s.io': { ...roleBindingHooks, createsOnUpdate: true },
  'roles.rbac.authorization.k8s.io': { ...roleHooks, createsOnUpdate: true },
  'selfsubjectaccessreviews.authorization.k8s.io': selfAccessReview,
  'selfsubjectreviews.authentication.k8s.io': selfReview,
  'selfsubjectrulesreviews.authorization.k8s.io': selfRulesReview,
  'subjectaccessreviews.authorization.k8s.io': accessReview,
  'tokenreviews.authentication.k8s.io': tokenReview,
};

const noHooks: RegistryHooks = {};

export const registryHooksOf = (resource: ResourceDefinition): RegistryHooks =>
  getOwn(hooks, formatGroupResource(resource)) ?? noHooks;
