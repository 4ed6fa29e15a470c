// Tests the manual pages that man builds from help texts.
import { expect, it } from 'vitest';
import { rootShell } from './rootShell.ts';

it('lays out a usage text as a manual page', async () => {
  const type = await rootShell('standard', 'controlplane');
  expect(
    await type('man 8 apt-mark'),
  ).toBe(`APT-MARK(1)                      User Commands                     APT-MARK(1)

NAME
       apt-mark

SYNOPSIS
       apt-mark hold|unhold PACKAGE...
       apt-mark showhold

OPTIONS
       hold      Prevent upgrades and removal.
       unhold    Allow upgrades and removal again.
       showhold  List the held packages.
`);
});

it('has pages for installed programs and their subcommands', async () => {
  const type = await rootShell('standard', 'controlplane');
  const pages = ['ls', 'grep', 'iptables', 'systemctl', 'journalctl', 'jq', 'kubelet', 'kubectl', 'kubectl get'];
  pages.push(
    'kubectl-config-set-context',
    'kubeadm token create',
    'etcdctl-snapshot-save',
    'crictl-ps',
    'helm-install',
  );
  const titles: string[] = [];
  for (const page of pages) titles.push(await type(`man ${page} | sed -n 4p`));
  expect(titles).toEqual(pages.map((page) => `       ${page.replaceAll(' ', '-')}\n`));
  expect(await type('man kubectl-config-set-context | grep -A1 Usage: | cut -c1-35')).toBe(
    '       Usage:\n         kubectl config set-context\n',
  );
  expect(await type('man kubectl-get-nothing reboot constructor; echo $?')).toBe(
    'No manual entry for kubectl-get-nothing\nNo manual entry for reboot\nNo manual entry for constructor\n16\n',
  );
});

it.each(['systemctl', 'journalctl', 'iptables'])(
  '%s describes its commands and options, also with -h',
  async (name) => {
    const type = await rootShell('standard', 'controlplane');
    const help = await type(`${name} --help`);

    expect(help).toMatchSnapshot();
    expect(await type(`${name} -h`)).toBe(help);
    expect(await type(`${name} -n --help`)).toBe(help);
    expect(await type(`man ${name}`)).toContain(help.trimEnd().split('\n').at(-1));
  },
);

it('does not take -h for --help in other programs', async () => {
  const type = await rootShell('standard', 'controlplane');
  expect(await type('df -h | head -1 | cut -c1-10')).toBe('Filesystem\n');
});
