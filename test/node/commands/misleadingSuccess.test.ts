// Commands that must not look like a success, because a user would rule out the real cause.
import { expect, test } from 'vitest';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

function openTerminal(): (line: string, typed?: string[]) => Promise<string> {
  const driver = new TerminalDriver(initialClusterState('standard'));
  return async (line, typed = []) => (await driver.type(line, { typed })).replace(/^.*\n/, '');
}

test('a hostname from a guide does not resolve, unless a Service is its alias', async () => {
  const type = openTerminal();
  const disclaimer = 'This response is from the simulated internet, not from your cluster.';

  expect(await type('curl -sS shop.example.com')).toBe('curl: (6) Could not resolve host: shop.example.com\n');
  expect(await type('curl -sS example.org/echo')).toBe(`404: Not Found. ${disclaimer}\n`);
  expect(await type('curl -sS www.example.com | grep -o "<h1>.*</h1>"')).toBe(`<h1>${disclaimer}</h1>\n`);

  await type('kubectl create service externalname shop --external-name=shop.example.com');
  expect(await type('getent hosts shop.example.com | wc -l')).toBe('1\n');
});

test('exec and logs need the container runtime', async () => {
  const type = openTerminal();
  await type(`kubectl run web --image=nginx --overrides='{"spec": {"nodeName": "node01"}}'; sleep 20`);
  await type('ssh node01 sudo systemctl stop containerd');

  expect(await type('kubectl logs web')).toMatch(/^unable to retrieve container logs for containerd:\/\/[\da-f]{64}$/);
  expect(await type('kubectl exec web -- id')).toBe(
    'error: unable to upgrade connection: rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix /run/containerd/containerd.sock: connect: no such file or directory"\n',
  );

  await type('ssh node01 sudo systemctl start containerd; sleep 10');
  expect(await type('kubectl exec web -- id -u')).toBe('0\n');
});

test('two autoscalers for the same Pods stop, until one is deleted', async () => {
  const type = openTerminal();
  const show = `sleep 90; kubectl get hpa -o jsonpath='{range ..conditions[?(@.type=="ScalingActive")]}{.reason}: {.message}{"\\n"}{end}'`;
  await type('kubectl create deployment web --image=nginx; kubectl set resources deployment web --requests=cpu=100m');
  await type('for name in a b; do kubectl autoscale deployment web --name=$name --max=3; done');

  expect(await type(show)).toBe(
    'AmbiguousSelector: pods by selector app=web are controlled by more than one HPA (e.g. [default/a default/b])\n'.repeat(
      2,
    ),
  );
  await type('kubectl delete hpa b');
  expect(await type(show)).toMatch(/^ValidMetricFound: .*\n$/);
});

test('gpg asks in the terminal before it overwrites a file', async () => {
  const type = openTerminal();
  const dearmor = 'curl -fsSL https://pkgs.k8s.io/core:/stable:/v1.35/deb/Release.key | sudo gpg --dearmor -o key.gpg';
  const question = "File 'key.gpg' exists. Overwrite? (y/N) ";
  await type('ssh node01');
  await type('echo old > key.gpg');

  expect(await type(dearmor, ['n', ''])).toBe(`${question}Enter new filename: gpg: dearmoring failed: File exists\n`);
  expect(await type(`${dearmor} --batch`)).toBe('gpg: dearmoring failed: File exists\n');
  expect(await type(`${dearmor}; grep -c old key.gpg`, ['y'])).toBe(`${question}0\n`);
});
