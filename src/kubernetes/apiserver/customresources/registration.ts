// Maintains an APIService for each served CRD version, which the aggregation layer uses to order groups. Mirrors
// upstream's crdregistration and autoregister controllers.
import type { KubeObject } from '../../apimachinery/object.ts';
import type { Component, ObjectChange } from '../../client/index.ts';

const definitions = 'customresourcedefinitions.apiextensions.k8s.io';
const services = 'apiservices.apiregistration.k8s.io';
const autoManagedLabel = 'kube-aggregator.kubernetes.io/automanaged';
/** These priorities sort custom resource groups after all built-in groups. */
const priorities = { groupPriorityMinimum: 1000, versionPriority: 100 };

const isManaged = ({ metadata }: KubeObject): boolean => metadata.labels?.[autoManagedLabel] === 'true';
const groupOf = ({ object }: ObjectChange): string[] => [object.spec.group];

export const crdRegistrationController: Component = {
  name: 'crd-autoregister',
  credential: { kind: 'component', user: 'system:apiserver', groups: ['system:masters'] },
  watches: [
    { resource: definitions, keys: groupOf },
    { resource: services, keys: (change) => (isManaged(change.object) ? groupOf(change) : []) },
  ],
  reconcile(group, { client }) {
    const served = client
      .list(definitions)
      .filter(({ spec }) => spec.group === group)
      .flatMap(({ spec }) =>
        spec.versions
          .filter((version: { served: boolean }) => version.served)
          .map(({ name }: { name: string }) => name),
      );
    const existing = client.list(services).filter(({ spec }) => spec.group === group);
    for (const version of new Set<string>(served)) {
      const name = `${version}.${group}`;
      if (existing.some(({ metadata }) => metadata.name === name)) continue;
      client.create(services, {
        apiVersion: 'apiregistration.k8s.io/v1',
        kind: 'APIService',
        metadata: { name, labels: { [autoManagedLabel]: 'true' } },
        spec: { group, version, ...priorities },
      });
    }
    for (const service of existing)
      if (isManaged(service) && !served.includes(service.spec.version ?? ''))
        client.delete(services, service.metadata.name);
    return undefined;
  },
};
