// authz: the requests that a subject must and must not be allowed to make.
import { expect, it } from 'vitest';
import { clusterAfter, findingsOf } from './fixture.ts';

const base = clusterAfter([
  'kubectl create namespace mill',
  'kubectl create clusterrole reader --verb=get --resource=pods,deployments.apps/scale',
  'kubectl create clusterrole one --verb=get --resource=secrets --resource-name=key',
]);
const user = 'system:serviceaccount:mill:robot';
const getPods = [{ verbs: ['get'], resources: ['pods'], namespace: 'mill' }];
const bind = (flags: string): ReturnType<typeof clusterAfter> =>
  clusterAfter([`kubectl create rolebinding grant -n mill ${flags}`], base);

it.each([
  '--serviceaccount=mill:robot',
  `--user=${user}`,
  '--group=system:serviceaccounts:mill',
  '--group=system:serviceaccounts',
  '--group=system:authenticated',
])('a binding with %s applies to the ServiceAccount', (subject) => {
  const world = bind(`--clusterrole=reader ${subject}`);
  expect(findingsOf(world, 'authz', { user, allow: getPods })).toEqual([]);
  expect(findingsOf(world, 'authz', { user, deny: getPods })).toEqual([
    'ServiceAccount robot cannot get pods in namespace mill | the request is allowed',
  ]);
});

it.each(['--serviceaccount=default:robot', '--user=robot', '--group=system:serviceaccounts:default'])(
  'a binding with %s does not apply to the ServiceAccount',
  (subject) => {
    const world = bind(`--clusterrole=reader ${subject}`);
    expect(findingsOf(world, 'authz', { user, deny: getPods })).toEqual([]);
    expect(findingsOf(world, 'authz', { user, allow: getPods })).toEqual([
      'ServiceAccount robot can get pods in namespace mill | the request is forbidden',
    ]);
  },
);

it('tests every verb on every resource, with its API group, subresource and scope', () => {
  const allow = [
    { verbs: ['get', 'patch'], resources: ['deployments.apps/scale', 'deployments.apps'], namespace: 'mill' },
    { verbs: ['get'], resources: ['pods'] },
  ];
  expect(
    findingsOf(bind('--clusterrole=reader --group=ops'), 'authz', { user: 'ann', groups: ['ops'], allow }),
  ).toEqual(
    [
      'patch deployments.apps/scale in namespace mill',
      'get deployments.apps in namespace mill',
      'patch deployments.apps in namespace mill',
      'get pods cluster-wide',
    ].map((request) => `user ann (group ops) can ${request} | the request is forbidden`),
  );
});

it('distinguishes resource names', () => {
  const allow = ['key', 'other'].map((name) => ({ verbs: ['get'], resources: ['secrets'], namespace: 'mill', name }));
  expect(findingsOf(bind('--clusterrole=one --user=ann'), 'authz', { user: 'ann', allow })).toEqual([
    'user ann can get secrets "other" in namespace mill | the request is forbidden',
  ]);
});
