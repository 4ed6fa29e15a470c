// Tests the example manifests of the Kubernetes documentation, at their documented URLs.
import { expect, test } from 'vitest';
import { podExamples } from '#kubernetes/addons/examples/pods.ts';
import { configurationExamples } from '#kubernetes/addons/examples/configuration.ts';
import { workloadExamples } from '#kubernetes/addons/examples/workloads.ts';
import { settledClusterState } from '../../born.ts';
import { TerminalDriver } from '../../practice/session/typist.ts';

test('runs a task from the documentation verbatim', async () => {
  const typist = new TerminalDriver(settledClusterState('standard', '2026-11-21T01:00:00Z'));
  expect(
    await typist.session([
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

test('the API server accepts every example', async () => {
  const typist = new TerminalDriver(settledClusterState('standard', '2026-11-21T01:00:00Z'));
  await typist.session(['mem', 'cpu', 'qos'].map((name) => `kubectl create namespace ${name}-example`));
  const examples = { ...podExamples, ...configurationExamples, ...workloadExamples };
  const paths = Object.keys(examples);
  const screen = await typist.type(
    `kubectl create --dry-run=server ${paths.map((path) => `-f https://k8s.io/examples/${path}.yaml`).join(' ')}`,
  );
  expect(screen.match(/ created \(server dry run\)/g)).toHaveLength(Object.values(examples).flat().length);
  expect(screen).not.toContain('rror');
});
