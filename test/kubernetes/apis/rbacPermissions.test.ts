// The comparison of RBAC rules that the API server's escalation check and `kubectl auth reconcile` share.
import { expect, it } from 'vitest';
import { findUncoveredPermissions } from '#kubernetes/apis/rbac/permissions.ts';

const rule = (resource: string, more = {}) => ({ verbs: ['get'], apiGroups: ['apps'], resources: [resource], ...more });

it('covers a subresource, but not its resource, with a wildcard for that subresource', () => {
  const required = [rule('deployments/scale'), rule('deployments')];
  expect(findUncoveredPermissions([rule('*/scale')], required)).toEqual([rule('deployments')]);
});

it('has no wildcard for resource names', () => {
  const required = [rule('deployments', { resourceNames: ['web', '*'] })];
  expect(findUncoveredPermissions([rule('deployments', { resourceNames: ['*'] })], required)).toEqual([
    rule('deployments', { resourceNames: ['web'] }),
  ]);
});
