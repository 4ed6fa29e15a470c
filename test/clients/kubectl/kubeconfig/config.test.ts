// Tests building kubeconfigs from scratch and handling broken ones.
import { expect, test } from 'vitest';
import { createOfflineKubectl } from '../offline.ts';

test('builds and uses a kubeconfig, then removes its entries', () => {
  const lab = createOfflineKubectl();
  const typed = [
    ['config set-cluster lab --server=https://192.0.2.5:6443 --insecure-skip-tls-verify', 'Cluster "lab" set.\n'],
    ['config set-credentials anna --token=abc123', 'User "anna" set.\n'],
    ['config set-context my.work --cluster=lab --user=anna', 'Context "my.work" created.\n'],
    ['config set contexts.my.work.namespace shop', 'Property "contexts.my.work.namespace" set.\n'],
    ['config use-context my.work', 'Switched to context "my.work".\n'],
    [
      'config get-contexts',
      'CURRENT   NAME      CLUSTER   AUTHINFO   NAMESPACE\n*         my.work   lab       anna       shop\n',
    ],
    [
      'top nodes',
      '2> The connection to the server 192.0.2.5:6443 was refused - did you specify the right host or port?\n=> 1\n',
    ],
    [
      'get pods --as-group=x',
      '2> error: requesting uid, groups or user-extra for anna without impersonating a user\n=> 1\n',
    ],
    ['get pods --cluster=nope', '2> error: no server found for cluster "nope"\n=> 1\n'],
    ['config unset users.anna.token', 'Property "users.anna.token" unset.\n'],
    ['config delete-cluster lab', 'deleted cluster lab from /home/me/.kube/config\n'],
  ] as const;
  for (const [line, screen] of typed) expect(lab.type(line), line).toBe(screen);
  expect(lab.files['/home/me/.kube/config']).toBe(`apiVersion: v1
clusters: null
contexts:
- context:
    cluster: lab
    namespace: shop
    user: anna
  name: my.work
current-context: my.work
kind: Config
users:
- name: anna
  user: {}
`);
});

test('config set stores a path as typed, and set-credentials stores it relative to the kubeconfig', () => {
  const lab = createOfflineKubectl();
  lab.type('config set-credentials anna --client-certificate=/home/me/.kube/anna.crt');
  lab.type('config set users.anna.client-key /home/me/.kube/anna.key');
  lab.type('config set users.anna.tokenFile ./token');
  lab.type('config set-context work --user=anna');
  expect(lab.files['/home/me/.kube/config']?.split('users:\n')[1]).toBe(`- name: anna
  user:
    client-certificate: anna.crt
    client-key: /home/me/.kube/anna.key
    tokenFile: ./token
`);
});

test.each([
  ['clusters: foo', 'json: cannot unmarshal string into Go struct field Config.clusters of type []v1.NamedCluster'],
  [
    'kind: Pod',
    'no kind "Pod" is registered for version "v1" in scheme "k8s.io/client-go/tools/clientcmd/api/latest/latest.go:50"',
  ],
  [
    'users: [{name: a, user: {token: 5}}]',
    'json: cannot unmarshal number into Go struct field AuthInfo.users.user.token of type string',
  ],
  ["users: [{name: a, user: {client-key-data: '@@'}}]", 'illegal base64 data at input byte 0'],
])('names the broken file in the error: %s', (text, why) => {
  expect(createOfflineKubectl({ '/home/me/k': text }).type('--kubeconfig=k config view')).toBe(
    `2> error: error loading config file "k": ${why}\n=> 1\n`,
  );
});

test('rejects an empty context name and invalid uses of config view', () => {
  expect(createOfflineKubectl().type('config view all')).toBe('2> error: unexpected arguments: [all]\n=> 1\n');
  expect(createOfflineKubectl({}, { KUBECONFIG: ':' }).type('config view --minify')).toBe(
    '2> error: current-context must exist in order to minify\n=> 1\n',
  );
  expect(createOfflineKubectl().type('config set-context --user=a')).toBe(
    '2> error: you must specify a non-empty context name or --current\n=> 1\n',
  );
});

test("changing a cluster's server clears its TLS server name", () => {
  const me = createOfflineKubectl();
  me.type('config set-cluster c --server=https://a --tls-server-name=one');
  expect(me.type('config view -o jsonpath={.clusters[0].cluster}')).toBe(
    '{"server":"https://a","tls-server-name":"one"}',
  );
  me.type('config set-cluster c --server=https://b');
  expect(me.type('config view -o jsonpath={.clusters[0].cluster}')).toBe('{"server":"https://b"}');
});

test('kubeconfig names may match properties of Object.prototype', () => {
  const lab = createOfflineKubectl();
  const typed = [
    [
      'config get-contexts constructor',
      'CURRENT   NAME   CLUSTER   AUTHINFO   NAMESPACE\n2> error: context constructor not found\n=> 1\n',
    ],
    ['config set-context x --cluster=a', 'Context "x" created.\n'],
    ['config rename-context x constructor', 'Context "x" renamed to "constructor".\n'],
    ['config set-context __proto__ --namespace=shop', 'Context "__proto__" created.\n'],
    ['config get-contexts -o name', '__proto__\nconstructor\n'],
    ['config set-credentials e --auth-provider=oidc --auth-provider-arg=__proto__=x', 'User "e" set.\n'],
    ['config view -o jsonpath={.users[0].user.auth-provider.config}', '{"__proto__":"x"}'],
  ] as const;
  for (const [line, screen] of typed) expect(lab.type(line), line).toBe(screen);
});
