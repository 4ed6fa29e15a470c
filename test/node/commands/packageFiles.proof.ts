// Tests the files and holds of packages. The results are those of apt 2.6.1 and dpkg 1.21 with a dummy package in a
// private root directory.
import { expect, it } from 'vitest';
import { openRootSession } from '../../lib/settings/configure.ts';
import { latestPatch } from '../../versions.ts';

const dropIn = '/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf';
const upgrade = `kubeadm=${latestPatch}-1.1`;

it.each([
  [`apt-get install -y --allow-change-held-packages ${upgrade}`, ''],
  [`echo y | apt-get install ${upgrade}`, ''],
  ["apt-get install -y --reinstall kubeadm=$(dpkg-query -W -f '${Version}' kubeadm)", ''],
  [`apt-get install -y ${upgrade}`, 'kubeadm\n'],
  ['apt-get upgrade -y --allow-change-held-packages', 'kubeadm\n'],
  ['apt-get remove -y kubeadm', 'kubeadm\n'],
  ['echo n | apt-get remove kubeadm', 'kubeadm\n'],
])('after %s, the held packages are %j', async (command, held) => {
  const { run } = await openRootSession();
  expect(await run(`{ apt-get update; ${command}; } > /dev/null 2>&1; apt-mark showhold kubeadm`)).toBe(held);
});

it('lists and finds the files of a package', async () => {
  const { run } = await openRootSession();
  expect(await run(`dpkg -L kubelet nope; echo $?; dpkg -S 10-kubeadm /usr/bin/crictl /usr/lib/nope`)).toBe(`/.
/usr
/usr/bin
/usr/bin/kubelet
/usr/lib
/usr/lib/systemd
/usr/lib/systemd/system
/usr/lib/systemd/system/kubelet.service

dpkg-query: package 'nope' is not installed
Use dpkg --contents (= dpkg-deb --contents) to list archive files contents.
1
kubeadm: ${dropIn}
cri-tools: /usr/bin/crictl
dpkg-query: no path found matching pattern /usr/lib/nope
`);
});

it('reinstalling restores changed and missing files, but not configuration files or the links of a disabled unit', async () => {
  const { run } = await openRootSession();
  await run('apt-get update; apt-get install -y haproxy; systemctl disable kubelet');
  await run(
    `echo x >> ${dropIn}; echo x >> /etc/haproxy/haproxy.cfg; echo x > /usr/bin/kubelet; rm /opt/cni/bin/bridge`,
  );
  const changedConfig = '??5?????? c /etc/haproxy/haproxy.cfg\n';
  expect(await run('dpkg -V')).toBe(
    `${changedConfig}??5??????   ${dropIn}\n??5??????   /usr/bin/kubelet\nmissing     /opt/cni/bin/bridge\n`,
  );
  await run('apt-get install -y --reinstall --allow-change-held-packages haproxy kubeadm kubelet kubernetes-cni');
  expect(await run('dpkg -V; systemctl is-enabled kubelet')).toBe(`${changedConfig}disabled\n`);
});
