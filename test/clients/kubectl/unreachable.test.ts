// Tests kubectl against an unreachable API server: the number of discovery attempts and the final error (verified
// against kubectl v1.36.3).
import { expect, test } from 'vitest';
import { discoveryFailureLog } from './discoveryErrors.ts';
import { createOfflineKubectl } from './offline.ts';

const server = 'https://192.0.2.5:6443';
const files = {
  '/home/me/.kube/config': `current-context: a\nclusters: [{name: c, cluster: {server: "${server}"}}]\ncontexts: [{name: a, context: {cluster: c, user: u}}]\nusers: [{name: u, user: {token: t}}]\n`,
  '/home/me/p.yaml': 'apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {containers: [{name: a, image: nginx}]}\n',
};
const refused = 'The connection to the server 192.0.2.5:6443 was refused - did you specify the right host or port?';
const dial = 'dial tcp 192.0.2.5:6443: connect: connection refused';
const unknown = `unable to recognize "p.yaml": Get "${server}/api?timeout=32s": ${dial}`;
const unchecked = `error: error validating "p.yaml": error validating data: failed to download openapi: Get "${server}/openapi/v2?timeout=32s": ${dial}; if you choose to ignore these errors, turn validation off with --validate=false`;
const post = (path: string): string =>
  `Post "${server}${path}?fieldManager=kubectl-create&fieldValidation=Strict": ${dial}`;

test.each([
  // A resource type on the command line might be a category.
  ['get nodes', 5, refused],
  ['get pods,svc', 6, refused],
  ['get pods.v1.', 7, refused],
  ['get pod/a svc/b', 4, refused],
  ['get pod,svc a', 4, refused],
  ['describe nosuch', 5, refused],
  ['logs a', 4, refused],
  ['drain a', 4, refused],
  ['taint nodes a a=b:NoSchedule', 2, refused],
  ['explain pod', 2, refused],
  ['create role a --verb=get --resource=pods', 2, refused],
  ['api-resources', 1, refused],
  [
    'api-versions',
    1,
    `error: couldn't get available api versions from server: Get "${server}/api?timeout=32s": ${dial}`,
  ],
  // The Pod resource is resolved through discovery even for a client-side dry run.
  ['run a --image=nginx --dry-run=client', 1, refused],
  ['get -f p.yaml', 1, unknown],
  ['delete -f p.yaml', 1, `error: ${unknown}`],
  ['apply -f p.yaml', 0, unchecked],
  ['apply -f p.yaml --validate=false', 1, `error: ${unknown}`],
  // Commands with hardcoded API paths skip discovery.
  ['top nodes', 0, refused],
  ['auth whoami', 0, refused],
  ['get --raw /healthz', 0, refused],
  ['create ns a', 0, refused],
  [
    'create deployment a --image=nginx',
    0,
    `error: failed to create deployment: ${post('/apis/apps/v1/namespaces/default/deployments')}`,
  ],
  [
    'create priorityclass a --value=1',
    0,
    `error: failed to create priorityclass: ${post('/apis/scheduling.k8s.io/v1/priorityclasses')}`,
  ],
  [
    'create token a',
    0,
    `error: failed to create token: Post "${server}/api/v1/namespaces/default/serviceaccounts/a/token": ${dial}`,
  ],
] as const)('kubectl %s attempts discovery %i times', (typed, times, says) => {
  expect(createOfflineKubectl({ ...files }).type(typed)).toBe(
    `${`${discoveryFailureLog(server, 0, times)}${says}\n`.replace(/^(?=.)/gm, '2> ')}=> 1\n`,
  );
});

test('reports a DNS lookup failure for an unknown server name', () => {
  const says = 'dial tcp: lookup controlplne on 127.0.0.53:53: no such host';
  const named = {
    ...files,
    '/etc/hosts': '192.0.2.5 controlplane # the API server\n',
    '/etc/resolv.conf': 'nameserver 127.0.0.53\n',
  };
  expect(createOfflineKubectl(named).type('get --raw /healthz --server=https://controlplne:6443')).toBe(
    `2> Unable to connect to the server: ${says}\n=> 1\n`,
  );
  expect(createOfflineKubectl(named).type('get --raw /healthz --server=https://controlplane:6443')).toBe(
    '2> The connection to the server controlplane:6443 was refused - did you specify the right host or port?\n=> 1\n',
  );
});
