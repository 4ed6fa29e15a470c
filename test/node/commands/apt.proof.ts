// apt: the package lists, the releases of Kubernetes, and the Debian packages of a host.
import { expect, it } from 'vitest';
import { tools } from '#linux/shell/index.ts';
import { createHostCommands } from '#node/commands/index.ts';
import { packagesProviding } from '#node/commands/packages/debian.ts';
import { baselineRelease, currentRelease, previousRelease, type Release } from '#releases/index.ts';
import { nextMinor } from '../../versions.ts';
import { rootShell } from './rootShell.ts';

const versions = "apt-cache madison kubeadm | awk '{print $3}' | xargs";
const useRepository = (minor: string): string =>
  `sed -i -E 's/v1[.][0-9]+/v${minor}/' /etc/apt/sources.list.d/kubernetes.list`;
const listPackages = ({ name, patches }: Release): string =>
  `${patches.map((patch) => `${name}.${patch}-1.1`).join(' ')}
`;

it('knows only the releases that the last update fetched', async () => {
  const run = await rootShell('old', 'node01');
  expect(await run(`${useRepository(currentRelease.name)}; ${versions}`)).toBe(
    listPackages(previousRelease(currentRelease)),
  );
  expect(await run(`apt-get update > /dev/null; ${versions}`)).toBe(listPackages(currentRelease));
  expect(await run(`${useRepository('1.99')}; apt-get update &> /dev/null; ${versions}`)).toBe('\n');
  expect(await run('rm -r /var/lib/apt/lists/*; apt-get install -y git > /dev/null')).toBe(
    'E: Unable to locate package git\n',
  );
});

it('keeps the two recorded releases in the kubeadm profile', async () => {
  const run = await rootShell('kubeadm', 'node01', baselineRelease);
  expect(await run(`${versions}; apt-get update > /dev/null; ${versions}`)).toBe('1.36.3-1.1 1.36.2-1.1\n'.repeat(2));
});

it('has no Kubernetes packages on a host without the repository', async () => {
  const run = await rootShell('bare', 'n2');
  expect(await run('apt-get install -y kubeadm > /dev/null')).toBe('E: Unable to locate package kubeadm\n');
});

it('installs and removes programs with their packages', async () => {
  const run = await rootShell('standard', 'node01');
  expect(await run('apt-get install -y jq | sed -n 4p')).toBe('jq is already the newest version (1.6-2.1+deb12u2).\n');
  expect(await run('apt-get remove -s jq > /dev/null; which jq; apt-get remove -y jq > /dev/null; jq')).toBe(
    '/usr/bin/jq\n-bash: jq: command not found\n',
  );
  expect(
    await run(
      'apt-get -o Dpkg::Use-Pty=0 install -qqy jq etcd-client bash-completion > /dev/null && dpkg -S /usr/bin/jq',
    ),
  ).toBe('jq: /usr/bin/jq\n');
  expect(await run('tmux; apt-get install -y tmux > /dev/null; tmux')).toBe(
    `-bash: tmux: command not found\n${'cka-lab: tmux is not simulated. This is a limit of the lab. Open another terminal.\n'.repeat(2)}`,
  );
});

it('has a Debian package for every program that does not come from Kubernetes or its ecosystem', () => {
  const programs = Object.keys({ ...tools, ...createHostCommands({ enter() {} }) });
  expect(
    programs
      .filter((name) => packagesProviding(name).length === 0)
      .sort()
      .join(' '),
  ).toBe('containerd crictl ctr etcdctl etcdutl helm kubeadm kubectl kubelet nerdctl');
});

it('only prints the removal in a simulation', async () => {
  const run = await rootShell('standard', 'node01');
  for (const flag of ['-s', '--simulate', '--dry-run', '--just-print', '--no-act', '--recon'])
    expect(await run(`apt-get remove ${flag} jq | tail -n 1; apt-get ${flag} purge jq | tail -n 1; which jq`)).toBe(
      'Remv jq [1.6-2.1+deb12u2]\nPurg jq [1.6-2.1+deb12u2]\n/usr/bin/jq\n',
    );
});

it('reports the repository of the next minor version as a limit of the lab, but not a typo', async () => {
  const run = await rootShell('standard', 'node01');
  const script = [nextMinor, '1.73'].map((minor) => `${useRepository(minor)}; apt-get update; echo $?`).join('; ');
  expect((await run(script)).replaceAll(nextMinor, 'NEXT')).toMatchInlineSnapshot(`
    "Err:1 https://pkgs.k8s.io/core:/stable:/vNEXT/deb  InRelease
      403  Forbidden
    Reading package lists... Done
    E: Failed to fetch https://pkgs.k8s.io/core:/stable:/vNEXT/deb/InRelease  403  Forbidden
    E: The repository 'https://pkgs.k8s.io/core:/stable:/vNEXT/deb  InRelease' is not signed.
    cka-lab: the repository https://pkgs.k8s.io/core:/stable:/vNEXT/deb is not simulated. This is a limit of the lab. The lab serves pkgs.k8s.io/core:/stable: for v1.35, v1.36, v1.37 and v1.38.
    100
    Err:1 https://pkgs.k8s.io/core:/stable:/v1.73/deb  InRelease
      403  Forbidden
    Reading package lists... Done
    E: Failed to fetch https://pkgs.k8s.io/core:/stable:/v1.73/deb/InRelease  403  Forbidden
    E: The repository 'https://pkgs.k8s.io/core:/stable:/v1.73/deb  InRelease' is not signed.
    100
    "
  `);
});
