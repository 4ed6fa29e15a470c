// What the goals of the family have in common.
import { protectObjects, type TaskCheck } from '../checks.ts';
import { kubernetesDocs } from '../docs.ts';

export const quickReference = kubernetesDocs(
  'kubectl Quick Reference',
  'reference/kubectl/quick-reference',
  'kubectl quick reference',
);

export const jsonPathReference = kubernetesDocs('JSONPath Support', 'reference/kubectl/jsonpath', 'jsonpath');

export const readOnlyConstraint = 'Do not modify or delete the resources that you inspect.';

/** Grades `readOnlyConstraint` for the objects of the setup. `resources` are cluster-scoped. */
export const createReadOnlyCheck = (namespaces: readonly string[], ...resources: string[]): TaskCheck =>
  protectObjects(
    'The existing resources are unchanged',
    'A report must describe the cluster as it is, and changing a workload can destroy the evidence.',
    3,
    ...namespaces.flatMap((namespace) => [
      { namespace, except: ['pods/*'] },
      { resource: 'namespaces', name: namespace },
      // A restart would otherwise count only after it has replaced a Pod.
      { resource: 'deployments.apps', namespace, fields: ['metadata.generation'] },
      ...['pods', 'replicasets.apps'].map((resource) => ({ resource, namespace, includeOwned: true })),
    ]),
    ...['nodes', ...resources].map((resource) => ({ resource })),
  );
