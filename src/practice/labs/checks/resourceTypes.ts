// Lists the resource types of a cluster: the built-in ones and those of its CustomResourceDefinitions.
import { builtInResources } from '#kubernetes/apis/resources.ts';
import type { LabCluster } from '../labCluster.ts';
import { listIfAvailable } from './scope.ts';

export interface ResourceType {
  group: string;
  resource: string;
  namespaced: boolean;
  verbs?: readonly string[];
}

/** A built-in resource appears once for each of its versions. */
export const listResourceTypes = (world: LabCluster): ResourceType[] => [
  ...builtInResources,
  ...listIfAvailable(world, 'customresourcedefinitions.apiextensions.k8s.io').map(({ spec }) => ({
    group: spec.group,
    resource: spec.names.plural,
    namespaced: spec.scope === 'Namespaced',
  })),
];
