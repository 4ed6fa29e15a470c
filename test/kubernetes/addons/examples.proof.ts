// Tests the example manifests of the Kubernetes documentation, at their documented URLs.
import { expect, test } from 'vitest';
import { docsExamples } from '#kubernetes/addons/examples/catalog.ts';
import { download } from '#kubernetes/addons/published.ts';
import { settledClusterState } from '../../initialClusters.ts';
import { TerminalDriver } from '../../terminalUser.ts';

test('runs a task from the documentation verbatim', async () => {
  const driver = new TerminalDriver(settledClusterState('standard', '2026-11-21T01:00:00Z'));
  expect(
    await driver.session([
      'kubectl apply -f https://k8s.io/examples/application/deployment.yaml',
      'kubectl apply -f https://k8s.io/examples/application/deployment-update.yaml',
      'kubectl get deploy nginx-deployment -o jsonpath="{.spec.template.spec.containers[*].image}"; echo',
      'kubectl apply -f https://k8s.io/examples/nowhere.yaml',
    ]),
  ).toBe(`candidate@base:~$ kubectl apply -f https://k8s.io/examples/application/deployment.yaml
deployment.apps/nginx-deployment created
candidate@base:~$ kubectl apply -f https://k8s.io/examples/application/deployment-update.yaml
deployment.apps/nginx-deployment configured
candidate@base:~$ kubectl get deploy nginx-deployment -o jsonpath="{.spec.template.spec.containers[*].image}"; echo
nginx:1.16.1
candidate@base:~$ kubectl apply -f https://k8s.io/examples/nowhere.yaml
error: unable to read URL "https://k8s.io/examples/nowhere.yaml", server reported 404 Not Found, status code=404
cka-lab: this URL is not simulated. This is a limit of the lab. Copy the manifest from the documentation page instead.
`);
});

test('serves files of any type at every form of the URL', () => {
  const properties = { code: 200, text: 'color=purple\ntextmode=true\nhow=fairlyNice\n' };
  for (const root of [
    'https://k8s.io',
    'http://k8s.io',
    'https://kubernetes.io',
    'https://raw.githubusercontent.com/kubernetes/website/main/content/en',
    'https://raw.githubusercontent.com/kubernetes/website/refs/heads/main/content/en',
  ])
    expect(download(`${root}/examples/configmap/ui-env-file.properties`)).toMatchObject(properties);
  expect(JSON.parse(download('https://k8s.io/examples/admin/namespace-dev.json')?.text ?? '').kind).toBe('Namespace');
  for (const path of ['pods/simple-pod', 'pods/simple-pod.json', 'configmap/ui.properties.yaml', 'constructor.yaml'])
    expect(download(`https://k8s.io/examples/${path}`)?.code).toBe(404);
});

/** Examples that the reader must edit first, or that need a feature gate, a custom resource or a dual-stack cluster. */
const rejected: Readonly<Record<string, string>> = {
  'application/job/job-tmpl': 'metadata.name: Invalid value: "process-item-$ITEM"',
  'secret/tls-auth-secret': 'illegal base64 data',
  'pods/pod-with-numeric-toleration': 'Unsupported value: "Gt"',
  'service/networking/dual-stack-ipfamilies-ipv6': '"IPv6": not configured on this cluster',
  'service/networking/dual-stack-prefer-ipv6-lb-svc': '"IPv6": not configured on this cluster',
  'service/networking/dual-stack-preferred-ipfamilies-svc': '"IPv6": not configured on this cluster',
  'validatingadmissionpolicy/replicalimit-param': 'no matches for kind "ReplicaLimit"',
  'validatingadmissionpolicy/replicalimit-param-prod': 'no matches for kind "ReplicaLimit"',
};

test('the API server accepts every example, unless its page says otherwise', { tags: ['nightly'] }, async () => {
  const driver = new TerminalDriver(settledClusterState('standard', '2026-11-21T01:00:00Z'));
  const files = (paths: readonly string[]): string =>
    paths.map((path) => `-f https://k8s.io/examples/${path}${path.endsWith('.json') ? '' : '.yaml'}`).join(' ');
  const prerequisites = [
    'admin/namespace-dev',
    'priorityclass/low-priority-class',
    'customresourcedefinition/shirt-resource-definition',
  ];
  await driver.session([
    ...['mem', 'cpu', 'qos', 'pod-resources'].map((name) => `kubectl create namespace ${name}-example`),
    'kubectl create serviceaccount build-robot; kubectl create priorityclass high',
    `kubectl apply ${files(prerequisites)}`,
  ]);
  const accepted = Object.entries(docsExamples).filter(
    ([path, example]) => typeof example !== 'string' && !rejected[path],
  );
  const screen = await driver.type(`kubectl apply --dry-run=server ${files(accepted.map(([path]) => path))}`);
  expect(screen.split('\n').filter((line) => /error|invalid/i.test(line))).toEqual([]);
  expect(screen.match(/ \(server dry run\)/g)).toHaveLength(accepted.flatMap(([, example]) => example).length);
  for (const [path, message] of Object.entries(rejected))
    expect(await driver.type(`kubectl apply --dry-run=server ${files([path])}`)).toContain(message);
});
