// Containers resolve commands and check ownership as hosts do.
import { beforeAll, expect, test } from 'vitest';
import { orderedAdmissionPlugins } from '#kubernetes/apiserver/admission/plugins.ts';
import { rootShell } from '../commands/rootShell.ts';

let type: (line: string) => Promise<string>;

const runPod = (name: string, fields: object): Promise<string> => {
  const containers = [{ name, image: 'busybox', command: ['sleep', '1d'], ...fields }];
  return type(
    `kubectl run ${name} --image=busybox --restart=Never --overrides='${JSON.stringify({ spec: { containers } })}'`,
  );
};

beforeAll(async () => {
  type = await rootShell('standard', 'controlplane');
  await runPod('once', { command: ['bin/sh', '-c', 'echo done'] });
  await runPod('elsewhere', { command: ['bin/sh'], workingDir: '/tmp' });
  await runPod('plain', { securityContext: { capabilities: { drop: ['ALL'] } } });
  await runPod('user', { securityContext: { runAsUser: 1000 } });
  await runPod('db', { image: 'mysql:8.0' });
  await type('sleep 40');
});

test('a relative command is resolved against the working directory', async () => {
  expect(await type('kubectl logs once')).toBe('done\n');
  expect(await type("kubectl exec plain -- ./bin/sh -c 'cd /usr; ../bin/echo a; bin/echo b'")).toBe('a\nb\n');
  expect(await type('kubectl describe pod elsewhere')).toContain('stat bin/sh: no such file or directory');
});

test('root without capabilities is an ordinary owner', async () => {
  const script =
    'touch /note; mkdir /etc/app; echo a >> /etc/passwd; chown 1000 /note; chmod 400 /note; echo a > /note; rm -f /note';
  expect(await type(`kubectl exec plain -- sh -c '${script}'`)).toMatchInlineSnapshot(`
    "chown: /note: Operation not permitted
    sh: can't create /note: Permission denied
    "
  `);
});

test('another user cannot write to the image or become root', async () => {
  expect(
    await type("kubectl exec user -- sh -c 'touch /note; mkdir /tmp/a && touch /tmp/a/b; su -; echo $?'"),
  ).toMatchInlineSnapshot(`
    "touch: /note: Permission denied
    su: must be suid to work properly
    1
    "
  `);
});

test('mysql has the package manager of Oracle Linux', async () => {
  expect(await type("kubectl exec db -- sh -c 'which apt-get; microdnf install vim; echo $?'")).toMatchInlineSnapshot(`
    "cka-lab: microdnf is not simulated. This is a limit of the lab. Use "kubectl debug" with an image that has the tool.
    1
    "
  `);
});

test('a component prints its help', async () => {
  const help = 'kubectl -n kube-system exec kube-apiserver-controlplane -- kube-apiserver -h';
  const defaults = orderedAdmissionPlugins.flatMap(({ name, offByDefault }) => (offByDefault ? [] : [name]));
  expect(await type(help)).toContain(`default enabled ones (${defaults.join(', ')})`);
  expect(
    await type(`${help} | grep -E -e '--(secure-port|help|enable-admission-plugins)' | tr -s ' ' | cut -c1-150`),
  ).toMatchInlineSnapshot(`
    " --enable-admission-plugins strings admission plugins that should be enabled in addition to default enabled ones (NamespaceLifecycle, LimitRanger, Ser
     -h, --help help for kube-apiserver
     --secure-port int (default 6443)
    "
  `);
});
