// Tests that containerd applies its configuration on the next start.
import { expect, it } from 'vitest';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

const file = '/etc/containerd/config.toml';
const root = 'root@node01:~#';

async function expectScreens(...lines: readonly (readonly [line: string, screen: string])[]): Promise<TerminalDriver> {
  const user = new TerminalDriver(initialClusterState('kubeadm'));
  for (const line of ['ssh node01', 'sudo -i', 'export KUBECONFIG=/etc/kubernetes/kubelet.conf']) await user.type(line);
  for (const [line, screen] of lines) expect(await user.type(line)).toBe(`${root} ${line}\n${screen}`);
  return user;
}

const ready = `kubectl get node node01 -o jsonpath='{.status.conditions[-1].status}{" "}{.status.conditions[-1].message}{"\\n"}'`;
const unknown = 'rpc error: code = Unimplemented desc = unknown service runtime.v1.RuntimeService';

it('rejects CRI clients when the CRI plugin is disabled', async () => {
  await expectScreens(
    [`cp ${file} .; sed -i '1a disabled_plugins = ["io.containerd.grpc.v1.cri"]' ${file}; crictl ps -q | wc -l`, '1\n'],
    ['systemctl restart containerd; crictl ps 2>&1 | grep -o "rpc.*Service"', `${unknown}\n`],
    // Running containers keep running and remain visible to ctr.
    ['ctr -n k8s.io containers ls -q | wc -l', '2\n'],
    [`sleep 5; ${ready}`, 'False container runtime is down\n'],
    [
      'systemctl restart kubelet; sleep 1; journalctl -u kubelet -o cat | grep "command failed" | grep -o "rpc.*Service"',
      `${unknown}\n`,
    ],
    [
      `cp config.toml ${file}; systemctl restart containerd; sleep 15; ${ready}`,
      'True kubelet is posting ready status\n',
    ],
    // Docker's packages ship a config file in the oldest format.
    [
      `echo 'disabled_plugins = ["cri"]' > ${file}; systemctl restart containerd; crictl ps 2>&1 | grep -o "rpc.*Service"`,
      `${unknown}\n`,
    ],
  );
});

it('fails to start with an invalid config file', async () => {
  const failed =
    'Job for containerd.service failed because the control process exited with error code.\nSee "systemctl status containerd.service" and "journalctl -xeu containerd.service" for details.\n';
  const words = 'journalctl -u containerd -o cat | grep "^containerd: " | tail -n 1';
  await expectScreens(
    [`cp ${file} .; sed -i 's/SystemdCgroup = true/SystemdCgroup true/' ${file}; systemctl restart containerd`, failed],
    [
      'journalctl -u containerd -n 1 -o cat; systemctl is-active containerd',
      'Failed to start containerd.service - containerd container runtime.\nactivating\n',
    ],
    [words, 'containerd: failed to unmarshal TOML at row 7 column 17: toml: expected character =\n'],
    [`sed 's/= true/= True/' config.toml > ${file}; sleep 6; ${words} | cut -d: -f3-`, ' toml: incomplete number\n'],
    [`cp config.toml ${file}; sleep 6; systemctl is-active containerd`, 'active\n'],
    [`(cat config.toml; echo '[extra]'; echo '[extra]') > ${file}; systemctl restart containerd`, failed],
    [`${words} | cut -d: -f3-`, ' toml: trying to redefine an already defined table or value\n'],
    [`cp config.toml ${file}; sleep 6; systemctl is-active containerd`, 'active\n'],
    [`echo 'disabled_plugins = ["cri"]' | cat - config.toml > ${file}; systemctl restart containerd`, failed],
    [
      words,
      `containerd: failed to load TOML from ${file}: invalid disabled plugin URI "cri" expect io.containerd.x.vx\n`,
    ],
  );
});

it('uses the configured sandbox image', async () => {
  const user = await expectScreens([
    `sed -i 's/pause:3.10.2/pause:9.9/' ${file}; systemctl restart containerd; exit`,
    'logout\n',
  ]);
  await user.type('exit');
  await user.type(`kubectl run web --image=nginx --overrides='{"spec":{"nodeName":"node01"}}'; sleep 5`);
  const message = await user.type(`kubectl events --for pod/web | grep -o 'code = .*' | head -n 1`);
  expect(message.replace(/[0-9a-f]{64}/, 'ID')).toContain(
    'code = NotFound desc = failed to start sandbox "ID": failed to get sandbox image "registry.k8s.io/pause:9.9": failed to pull image "registry.k8s.io/pause:9.9": failed to pull and unpack image',
  );
  // Any other existing image works.
  await user.type(`ssh node01 "sudo sed -i 's/pause:9.9/pause:3.9/' ${file}; sudo systemctl restart containerd"`);
  expect(await user.type('sleep 30; kubectl get pod web --no-headers | cut -c-22')).toContain('web   1/1   Running');
});

const handler = (plugin: string) => `[plugins."${plugin}".containerd.runtimes.runc.options]\\nSystemdCgroup`;
const [current, old] = [handler('io.containerd.cri.v1.runtime'), handler('io.containerd.grpc.v1.cri')];

it('reads the current table in a file of any version, and an old table only in an old file', async () => {
  const read = 'sleep 10; systemctl restart containerd; crictl info | grep -o "SystemdCgroup.: [a-z]*"';
  const cases = [
    [`${current} = true`, true],
    [`version = 2\\n${current} = true`, true],
    [`${old} = true`, true],
    [`${handler('cri')} = true`, true],
    [`version = 2\\n${old} = true\\n${current} = false`, false],
    [`version = 3\\n${old} = true`, false],
  ] as const;
  await expectScreens(
    ...cases.map(([text, value]) => [`printf '${text}\\n' > ${file}; ${read}`, `SystemdCgroup": ${value}\n`] as const),
  );
});
