// Tests impersonation: which users may impersonate, for which requests, and with which groups.
import { expect, test } from 'vitest';
import type { Credential, RequestHeaders } from '#kubernetes/client/index.ts';
import type { Json } from '#lib/json.ts';
import { ApiServerFixture } from './fixture.ts';

const it = new ApiServerFixture();
const rbac = '/apis/rbac.authorization.k8s.io/v1';
const anna: Credential = { kind: 'component', user: 'anna', groups: [] };

function allow(name: string, ...rules: Json[]): void {
  it.post(`${rbac}/clusterroles`, {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRole',
    metadata: { name },
    rules,
  });
  const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name };
  it.post(`${rbac}/clusterrolebindings`, {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRoleBinding',
    metadata: { name },
    roleRef,
    subjects: [{ kind: 'User', name: 'anna' }],
  });
}

function as(impersonate: Partial<NonNullable<RequestHeaders['impersonate']>>): Json {
  const headers = { impersonate: { user: 'bob', groups: [], ...impersonate } };
  const { body } = it.ask(
    'POST',
    '/apis/authentication.k8s.io/v1/selfsubjectreviews',
    {},
    { credential: anna, headers },
  );
  return body.status?.userInfo ?? body.message;
}

test('authorizes each impersonated field, and reports a denial for the most constrained mode', () => {
  const refused =
    'selfsubjectreviews.authentication.k8s.io is forbidden: User "anna" cannot impersonate-on:user-info:create resource "selfsubjectreviews" in API group "authentication.k8s.io" at the cluster scope';
  expect(as({})).toBe(refused);
  allow('users', { apiGroups: [''], resources: ['users'], verbs: ['impersonate'] });
  expect(as({})).toEqual({ username: 'bob', groups: ['system:authenticated'] });
  for (const more of [{ uid: '7' }, { extra: { a: ['b'] } }, { groups: ['system:authenticated'] }])
    expect(as(more)).toBe(refused);
  allow('more', { apiGroups: ['authentication.k8s.io'], resources: ['uids', 'userextras/a'], verbs: ['impersonate'] });
  expect(as({ uid: '7', extra: { a: ['b'] } })).toEqual({
    username: 'bob',
    uid: '7',
    groups: ['system:authenticated'],
    extra: { a: ['b'] },
  });
});

test('constrained impersonation can be limited to one verb and never allows system:masters', () => {
  allow(
    'narrow',
    {
      apiGroups: ['authentication.k8s.io'],
      resources: ['selfsubjectreviews'],
      verbs: ['impersonate-on:user-info:create'],
    },
    { apiGroups: ['authentication.k8s.io'], resources: ['users', 'groups'], verbs: ['impersonate:user-info'] },
  );
  expect(as({ groups: ['dev'] }).groups).toEqual(['dev', 'system:authenticated']);
  expect(as({ groups: ['system:masters'] })).toContain('impersonating the system:masters group is not allowed');
  expect(
    it.said('GET', '/api/v1/pods', undefined, {
      credential: anna,
      headers: { impersonate: { user: 'bob', groups: ['dev'] } },
    }),
  ).toBe(
    '403 pods is forbidden: User "anna" cannot impersonate-on:user-info:list resource "pods" in API group "" at the cluster scope',
  );
});
