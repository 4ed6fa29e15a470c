// The common ways to persist a kernel setting or an environment variable on a host.
import { expect, it } from 'vitest';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

const withoutPrompt = (screen: string): string => screen.slice(screen.indexOf('\n') + 1);

/** Runs `setup` as root on a host that has not been prepared, reboots it, and returns the output of `query`. */
async function afterReboot(setup: string, query: string): Promise<string> {
  const driver = new TerminalDriver(initialClusterState('bare'));
  await driver.session(['ssh n1', 'sudo -i', setup, 'exit', 'exit', 'ssh n1 sudo reboot; sleep 60', 'ssh n1']);
  return withoutPrompt(await driver.type(query));
}

const state =
  'echo $(lsmod | grep -c ^br_netfilter) $(sysctl -n net.ipv4.ip_forward) $(swapon --show | grep -c swap.img)';
const oneshot =
  '[Service]\\nType=oneshot\\nExecStart=/sbin/modprobe br_netfilter\\nExecStart=/bin/sh -c "sysctl -w net.ipv4.ip_forward=1; swapoff -a"\\n[Install]\\nWantedBy=multi-user.target\\n';
const rcLocal =
  "printf '#!/bin/sh\\nmodprobe br_netfilter\\necho 1 > /proc/sys/net/ipv4/ip_forward\\nexit 0\\nswapoff -a\\n' > /etc/rc.local";

it.each([
  [
    '/etc/modules and /etc/sysctl.conf',
    'echo br_netfilter >> /etc/modules; echo net.ipv4.ip_forward=1 >> /etc/sysctl.conf',
    '1 1 1\n',
  ],
  ['a masked swap.target', 'systemctl mask swap.target', '0 0 0\n'],
  ['a masked swap unit', 'systemctl mask swap.img.swap', '0 0 0\n'],
  ['an executable /etc/rc.local, up to its exit', `${rcLocal}; chmod +x /etc/rc.local`, '1 1 1\n'],
  ['no /etc/rc.local that is not executable', rcLocal, '0 0 1\n'],
  ['a cron @reboot entry', "echo '@reboot root /sbin/swapoff -a' >> /etc/crontab", '0 0 0\n'],
  [
    'an enabled service',
    `printf '${oneshot}' > /etc/systemd/system/prepare.service; systemctl enable prepare`,
    '1 1 0\n',
  ],
  ['no disabled service', `printf '${oneshot}' > /etc/systemd/system/prepare.service`, '0 0 1\n'],
])('a reboot applies %s', async (_, setup, expected) => {
  expect(await afterReboot(setup, state)).toBe(expected);
});

it.each([
  '/home/candidate/.bashrc',
  '/home/candidate/.profile',
  '/home/candidate/.bash_profile',
  '/etc/profile.d/kube.sh',
  '/etc/environment',
])('login shells read %s', async (path) => {
  const query = 'echo $KUBECONFIG; sudo -u root bash -c \'su - candidate -c "printenv KUBECONFIG"\'';
  expect(await afterReboot(`echo 'export KUBECONFIG=/srv/admin.conf' >> ${path}`, query)).toBe(
    '/srv/admin.conf\n/srv/admin.conf\n',
  );
});
