// Enumerates all listable and deletable resources, including custom ones, for controllers that handle every kind.

import { baselineRelease } from '#releases/index.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import {
  builtInApiOf,
  builtInResources,
  formatGroupResource,
  formatGroupVersion,
  splitGroupVersion,
} from '../../apis/resources.ts';
import type { CustomResourceDefinition } from '../../apis/types.ts';
import type { Client, ComponentWatch } from '../../client/index.ts';

export interface DeletableResource {
  /** The resource name as passed to the client. */
  resource: string;
  plural: string;
  group: string;
  apiVersion: string;
  kind: string;
  namespaced: boolean;
}

/** Events expire automatically and never own other objects. */
const ignored = new Set(['events', 'events.events.k8s.io']);

const builtIn: readonly DeletableResource[] = builtInResources
  .filter((info) => !info.storedAs && info.verbs.includes('list') && info.verbs.includes('delete'))
  .map((info) => ({
    resource: formatGroupResource(info),
    plural: info.resource,
    group: info.group,
    apiVersion: formatGroupVersion(info),
    kind: info.kind,
    namespaced: info.namespaced,
  }));

const builtInByKind = Map.groupBy(builtIn, ({ kind }) => kind);

function listCustomResources(client: Client): DeletableResource[] {
  const isServed = ({ status }: CustomResourceDefinition): boolean =>
    (status?.conditions ?? []).some((c) => c.type === 'Established' && c.status === 'True');
  return client
    .list('customresourcedefinitions.apiextensions.k8s.io')
    .filter(isServed)
    .flatMap((crd) => {
      const { group, names, scope, versions } = crd.spec;
      const stored = versions.find((v) => v.storage);
      const known = { plural: names.plural, group, kind: names.kind, namespaced: scope === 'Namespaced' };
      return stored ? [{ ...known, resource: `${names.plural}.${group}`, apiVersion: `${group}/${stored.name}` }] : [];
    });
}

function listServedBuiltIns(client: Client): DeletableResource[] {
  const api = builtInApiOf(client.serverRelease?.() ?? baselineRelease);
  return builtIn.filter(({ resource }) => api.findByName(resource));
}

export const allResources = (client: Client): DeletableResource[] => [
  ...listServedBuiltIns(client),
  ...listCustomResources(client),
];
export const ownableResources = (client: Client): DeletableResource[] =>
  allResources(client).filter(({ resource }) => !ignored.has(resource));

/** Returns the resource for a group and kind, ignoring the version. */
export function resourceOfKind(
  client: Client,
  { apiVersion, kind }: Pick<KubeObject, 'apiVersion' | 'kind'>,
): DeletableResource | undefined {
  const { group } = splitGroupVersion(apiVersion);
  const fits = (r: DeletableResource): boolean => r.kind === kind && r.group === group;
  return (
    builtInByKind.get(kind)?.find(fits) ?? (group.includes('.') ? listCustomResources(client).find(fits) : undefined)
  );
}

/** Returns watches on all built-in resources except Events, and on all custom resources through the name `*`. */
export const watchEverything = (keys: NonNullable<ComponentWatch['keys']>): ComponentWatch[] =>
  ['*', ...builtIn.map(({ resource }) => resource)]
    .filter((resource) => !ignored.has(resource))
    .map((resource) => ({ resource, keys }));
