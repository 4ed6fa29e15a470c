// Fills each aggregated ClusterRole with the rules of the ClusterRoles that its selectors match. Mirrors
// pkg/controller/clusterroleaggregation.

import { toCanonicalJson } from '#lib/formats/canonicalJson.ts';
import { deepEqual } from '#lib/json.ts';
import { fromLabelSelector } from '../../apimachinery/labels.ts';
import type { ClusterRole, PolicyRule } from '../../apis/types.ts';
import { type Component, watchResource } from '../../client/index.ts';
import { controllerCredential } from '../shared/identity.ts';

const resource = 'clusterroles.rbac.authorization.k8s.io';
const isAggregated = (role: ClusterRole): boolean => Boolean(role.aggregationRule);

export const clusterRoleAggregation: Component = {
  name: 'clusterrole-aggregation-controller',
  credential: controllerCredential('clusterrole-aggregation-controller'),
  watches: [
    watchResource(resource, (_, { client }) =>
      client
        .list(resource)
        .filter(isAggregated)
        .map((role) => role.metadata.name),
    ),
  ],
  reconcile(name, { client }) {
    const role = client.find(resource, name);
    if (!role || !isAggregated(role)) return undefined;
    const rules = aggregateRules(role, client.list(resource));
    if (!deepEqual(rules, role.rules ?? [])) {
      client.update(resource, role, (draft) => {
        draft.rules = rules;
      });
    }
    return undefined;
  },
};

/** Returns the deduplicated rules of the matching ClusterRoles, ordered by selector and then by role name. */
function aggregateRules(role: ClusterRole, roles: readonly ClusterRole[]): PolicyRule[] {
  const found = new Map<string, PolicyRule>();
  const sorted = [...roles].sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1));
  for (const selector of role.aggregationRule!.clusterRoleSelectors ?? []) {
    const requirements = fromLabelSelector(selector);
    for (const other of sorted) {
      if (other.metadata.name === role.metadata.name || !requirements.matches(other.metadata.labels)) continue;
      for (const rule of other.rules ?? [])
        if (!found.has(toCanonicalJson(rule))) found.set(toCanonicalJson(rule), rule);
    }
  }
  return [...found.values()];
}
