// Tests that host commands treat Object.prototype property names as ordinary words, and that an `items` field makes any
// object a list.
import { beforeAll, expect, it } from 'vitest';
import type { TerminalDriver } from '../../terminalUser.ts';
import { openRootShell } from './kubeadm/rootShell.ts';

let user: TerminalDriver;

beforeAll(async () => {
  user = await openRootShell('controlplane');
});

it.each([
  ['apt-cache policy toString', 'N: Unable to locate package toString'],
  ['dpkg -s constructor', "dpkg-query: package 'constructor' is not installed and no information is available"],
  [
    'iptables -t constructor -L',
    "iptables: can't initialize iptables table `constructor': Table does not exist (do you need to insmod?)",
  ],
  ['ps -o constructor', 'error: unknown user-defined format specifier "constructor"'],
  ['kubectl completion toString', 'error: Unsupported shell type "toString".'],
  ['kubectl get nodes -o go-template=\'{{ .toString }}{{ "\\n" }}\'', '<no value>'],
  ['kubectl label node node01 constructor=a', 'node/node01 labeled'],
  ['kubectl get node node01 -L toString --no-headers | wc -w', '5'],
  [
    'kubectl config set-context constructor > /dev/null; kubectl config get-contexts constructor -o name',
    'constructor',
  ],
  [
    'kubectl run constructor --image=nginx > /dev/null; kubectl wait --for=condition=Ready pod/constructor',
    'pod/constructor condition met',
  ],
  ['systemctl status constructor', 'Unit constructor.service could not be found.'],
  ['crictl config --set debug=constructor 2>&1 | grep -o strconv.ParseBool', 'strconv.ParseBool'],
  [
    'kubectl create role r --verb=constructor --resource=pods',
    "Warning: 'constructor' is not a standard resource verb",
  ],
])('%s', async (line, first) => {
  expect((await user.type(line)).split('\n').at(line.split('\n').length)).toBe(first);
});

it('kubeadm reports such a name as an unknown configuration field', async () => {
  const lines = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nconstructor: 1\n';
  expect(
    await user.type(
      `printf '${lines.replaceAll('\n', '\\n')}' > c.yaml; kubeadm config validate --config c.yaml 2>&1 | grep -o 'unknown field.*'`,
    ),
  ).toContain('\nunknown field "constructor"\n');
});

it('treats a custom resource with an items field as a list, as kubectl does', async () => {
  const schema =
    'openAPIV3Schema: {type: object, properties: {items: {type: array, items: {type: object, x-kubernetes-preserve-unknown-fields: true}}}}';
  const definition = `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: baskets.lab.example}, spec: {group: lab.example, scope: Namespaced, names: {plural: baskets, kind: Basket}, versions: [{name: v1, served: true, storage: true, schema: {${schema}}}]}}`;
  await user.type(`echo '${definition}' | kubectl apply -f - && sleep 5`);
  const basket = '{"apiVersion":"lab.example/v1","kind":"Basket","metadata":{"name":"a"},"items":[{"name":"pear"}]}';
  const lines = [
    `echo '${basket}' > a.json; kubectl create -f a.json`,
    'kubectl create --raw /apis/lab.example/v1/namespaces/default/baskets -f a.json | jq -cM .items',
    'kubectl get baskets',
    'kubectl get basket a -o name',
    'kubectl get baskets -o name',
    'kubectl label basket a x=y',
    `kubectl patch basket a --type=merge -p '{"metadata":{"labels":{"x":"y"}}}'`,
  ];
  const screen = await user.session(lines);
  expect(screen.split('\n').filter((line) => !line.includes('kubectl '))).toEqual([
    'Error from server (BadRequest): error when creating "a.json": Basket in version "v1" cannot be handled as a Basket: strict decoding error: unknown field "name"',
    '[{"name":"pear"}]',
    'NAME   AGE',
    'a      0s',
    'basket.lab.example/<unknown>',
    'error: *unstructured.Unstructured is not a list: no Items field in this object',
    'error: object does not implement the Object interfaces',
    'basket.lab.example/<unknown> patched',
    '',
  ]);
});
