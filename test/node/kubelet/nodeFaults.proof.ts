// Tests a node that lacks what its Pods need, and that an ongoing fault is at the end of the kubelet's journal.
import { expect, it } from 'vitest';
import {
  createSession,
  kubeletConfig,
  nodeStatuses,
  recentMessages,
  runPod,
} from '../../cluster/apiClients/session.ts';

const statusOf = (pod: string): string => `kubectl get pod ${pod} --no-headers | awk '{print $3}'`;
const warningOf = (pod: string): string =>
  `kubectl get events --field-selector involvedObject.name=${pod},type=Warning -o jsonpath='{.items[0].message}{"\\n"}' | sed -E 's/[0-9a-f]{64}/ID/g'`;
const tryPod = (name: string, rest?: string): string => `${runPod(name, rest)}; sleep 20; ${warningOf(name)}`;

it('a sandbox needs the resolver file and runc', async () => {
  const { run, on } = await createSession();
  await on(
    `sed -i /^resolvConf/d ${kubeletConfig}; echo resolvConf: /etc/dns >> ${kubeletConfig}; systemctl restart kubelet`,
  );
  expect(await run(tryPod('oak'))).toBe('Failed to create pod sandbox: open /etc/dns: no such file or directory\n');
  await on('cp /run/systemd/resolve/resolv.conf /etc/dns; mv /usr/bin/runc .');
  expect(await run(`${tryPod('elm')}; ${statusOf('oak')}`)).toMatchInlineSnapshot(`
    "Failed to create pod sandbox: rpc error: code = Unknown desc = failed to start sandbox "ID": failed to create containerd task: failed to create shim task: OCI runtime create failed: unable to retrieve OCI runtime error (open /run/containerd/io.containerd.runtime.v2.task/k8s.io/ID/log.json: no such file or directory): exec: "runc": executable file not found in $PATH
    ContainerCreating
    "
  `);
  await on('mv runc /usr/local/sbin/runc');
  expect(await run(`sleep 30; ${statusOf('oak')}; ${statusOf('elm')}`)).toBe('Running\nRunning\n');
});

it('containerd pulls through the proxy that it was started with', async () => {
  const { run, on } = await createSession();
  const dropIn = '/etc/systemd/system/containerd.service.d/proxy.conf';
  const restart = 'systemctl daemon-reload; systemctl restart containerd';
  await on(
    `mkdir -p $(dirname ${dropIn}); printf '[Service]\\nEnvironment=HTTPS_PROXY=http://127.0.0.1:3128\\n' > ${dropIn}`,
  );
  expect(await run(`${runPod('oak')}; sleep 20; ${statusOf('oak')}`)).toBe('Running\n');
  await on(restart);
  expect(await run(tryPod('elm', '--image=httpd'))).toMatchInlineSnapshot(`
    "Failed to pull image "httpd": rpc error: code = Unknown desc = failed to pull and unpack image "docker.io/library/httpd:latest": failed to resolve image: failed to do request: Head "https://registry-1.docker.io/v2/library/httpd/manifests/latest": proxyconnect tcp: dial tcp 127.0.0.1:3128: connect: connection refused
    "
  `);
  expect(await on(`sleep 280; ${recentMessages} | grep -c 'StartContainer.*elm.*ImagePullBackOff'`)).toBe('1\n');
  await on(`echo Environment=NO_PROXY=.docker.io >> ${dropIn}; ${restart}`);
  expect(await run(`sleep 330; ${statusOf('elm')}`)).toBe('Running\n');
  expect(await on(recentMessages)).toBe('');
});

it('the kubelet exits if more is reserved than the node has', async () => {
  const { run, on } = await createSession();
  await on(`echo 'systemReserved: {memory: 2Gi}' >> ${kubeletConfig}; systemctl restart kubelet; sleep 60`);
  expect(await run(nodeStatuses)).toBe('Ready Ready Ready\n');
  await on(`echo 'kubeReserved: {memory: 2Gi}' >> ${kubeletConfig}; systemctl restart kubelet; sleep 60`);
  expect(await on(`${recentMessages} | grep Failed.to.start`)).toMatchInlineSnapshot(`
    " "Failed to start ContainerManager" err="invalid Node Allocatable configuration. Resource \\"memory\\" has a reservation of {{4399824896 0} {<nil>}  BinarySI} but capacity of {{4122755072 0} {<nil>}  BinarySI}. Expected capacity >= reservation."
    "
  `);
  expect(await run(nodeStatuses)).toBe('Ready NotReady Ready\n');
});

it('the kubelet reports a missing staticPodPath at every relist, and follows a symbolic link', async () => {
  const { run } = await createSession();
  await run(
    `sed -i s,kubernetes/manifests,kubernetes/manifest, ${kubeletConfig}; systemctl restart kubelet; sleep 300`,
  );
  expect(await run(`sleep 5; ${recentMessages} | grep path=`)).toBe(
    ' "Unable to read config path" err="path does not exist, ignoring" path="/etc/kubernetes/manifest"\n',
  );
  expect(await run(`ln -s ../kubernetes/manifests/ /etc/kubernetes/manifest; sleep 90; ${nodeStatuses}`)).toBe(
    'Ready Ready Ready\n',
  );
});

it('a restarting unit does not push out the entries of the kubelet, which keeps logging', async () => {
  const { on } = await createSession();
  await on('echo "broken = True" >> /etc/containerd/config.toml; systemctl restart containerd; sleep 540');
  expect(await on('journalctl -u kubelet | grep -c "Started kubelet\\""')).toBe('1\n');
  expect(await on(recentMessages)).toBe(
    ' "Skipping pod synchronization" err="container runtime is down"\n "Status from runtime service failed" err="rpc error: code = Unavailable desc = connection error: desc = \\"transport: Error while dialing: dial unix /run/containerd/containerd.sock: connect: no such file or directory\\""\n',
  );
  expect(await on('timeout 30 journalctl -u kubelet -f -n 0 | grep -c "runtime is down"')).toMatch(/^[46]\n$/);
});

it('a Pod that is evicted while it starts has no waiting container', async () => {
  const { run, on } = await createSession();
  await on('mv /usr/bin/runc .');
  await run(`${runPod('oak')}; sleep 10`);
  await on('fallocate -l 15G /var/filler; sleep 180');
  expect(await run(statusOf('oak'))).toBe('ContainerStatusUnknown\n');
});
