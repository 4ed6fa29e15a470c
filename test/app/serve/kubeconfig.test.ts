// Tests how `cka-lab serve` merges its entries into an existing kubeconfig.
import { expect, it } from 'vitest';
import { findOtherCurrentContext, mergeIntoKubeconfig } from '#app/serve/index.ts';

const own = `apiVersion: v1
clusters: [{name: kubernetes, cluster: {server: "https://127.0.0.1:7000"}}]
users: [{name: kubernetes-admin, user: {token: ours}}]
contexts: [{name: kubernetes-admin@kubernetes, context: {cluster: kubernetes, user: kubernetes-admin}}]
`;

it("keeps the user's clusters and replaces only the lab's entries", () => {
  const first = mergeIntoKubeconfig(
    'clusters:\n- name: kubernetes\n  cluster: {server: https://work}\ncurrent-context: work\n',
    own,
  ) as string;
  const second = mergeIntoKubeconfig(first, own.replace('7000', '8000')) as string;
  expect(second).toBe(first.replace('7000', '8000'));
  expect(second).toBe(`apiVersion: v1
clusters:
- cluster:
    server: https://work
  name: kubernetes
- cluster:
    server: https://127.0.0.1:8000
  name: cka-lab
contexts:
- context:
    cluster: cka-lab
    user: cka-lab
  name: cka-lab
current-context: cka-lab
kind: Config
users:
- name: cka-lab
  user:
    token: ours
`);
});

it.each(['- a list', 'text', 'clusters: none', 'kind: Pod\nmetadata: {name: web}', '{'])('does not modify %j', (text) =>
  expect(mergeIntoKubeconfig(text, own)).toBeUndefined(),
);

const withAuthority = (data: string): string =>
  `clusters: [{cluster: {certificate-authority-data: ${data}}}]\ncurrent-context: kubernetes-admin@kubernetes\n`;

it.each([
  ["the user's context", 'current-context: work', 'work'],
  ['no context', 'clusters: []', undefined],
  ['the context of an earlier merge', 'current-context: cka-lab', undefined],
  ["a copy of the lab's kubeconfig", withAuthority('TEFC'), undefined],
  ['another kubeadm cluster', withAuthority('V09SSw'), 'kubernetes-admin@kubernetes'],
])('finds the context that a merge would replace in a file with %s', (_, existing, context) => {
  expect(findOtherCurrentContext(existing, withAuthority('TEFC'))).toBe(context);
});
