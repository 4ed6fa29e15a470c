// Real options and subcommands that are not simulated get the lab's notice, and mistakes get the real error.
import { expect, it } from 'vitest';
import { baselineRelease, currentRelease, type Release } from '#releases/index.ts';
import { rootShell } from './rootShell.ts';

it('prints the notice and fails for a real option or subcommand', async () => {
  const run = await rootShell('standard', 'controlplane');
  const subjects = {
    'ip link set cni0 down': 'ip link set',
    'ip a a 10.0.0.1/24 dev lo': 'ip address add',
    'ip netns list': 'ip netns',
    'ip -j addr': 'ip -j',
    'ip route show table all': 'ip route show table',
    'ifconfig lo down': 'ifconfig lo down',
    'journalctl --verify': 'journalctl --verify',
    'date -s 2030-01-01': 'date --set',
    'timedatectl set-time 2030-01-01': 'timedatectl set-time',
    'hostname other': 'hostname NAME',
    '/usr/bin/df --outp=pcent': 'df --output',
    'ss -tK': 'ss -K',
    'ps -eZ': 'ps -Z',
    'dpkg --configure -a': 'dpkg --configure',
    'apt-get install -d git': 'apt-get -d',
    'apt-mark auto jq': 'apt-mark auto',
    'systemctl isolate rescue.target': 'systemctl isolate',
    'systemctl --user status': 'systemctl --user',
    'sysctl -a -r forward': 'sysctl -r',
    'modprobe -c': 'modprobe -c',
    'swapon -p 5 /swapfile': 'swapon -p',
    'shutdown -r +5': 'shutdown -r +5',
    'iptables -A INPUT -m limit -j ACCEPT': 'iptables -m limit',
    'openssl pkcs12 -export': 'openssl pkcs12',
    'openssl genrsa -aes256': 'openssl genrsa -aes256',
    'etcdctl --discovery-srv example.com get a': 'etcdctl --discovery-srv',
    'curl --ntlm localhost': 'curl --ntlm',
    'tar --zstd -cf a.tar /etc/hosts': 'tar --zstd',
    'find /tmp -fstype ext4': 'find -fstype',
    'ctr snapshots ls': 'ctr snapshots',
    'ctr images prune': 'ctr images prune',
    'nerdctl volume ls': 'nerdctl volume ls',
  };
  const found: Record<string, string> = {};
  for (const line of Object.keys(subjects)) {
    const output = await run(`${line} || echo failed`);
    found[line] =
      /^cka-lab: "(.*)" is not simulated\. This is a limit of the lab\..*\nfailed\n$/.exec(output)?.[1] ?? output;
  }
  expect(found).toEqual(subjects);
});

it('keeps the real error for what the real tool lacks', async () => {
  const run = await rootShell('standard', 'node01');
  const lines = ['df --outpot', 'ip -x a', 'ip lnk', 'ip link sat', 'journalctl --vacuum', 'dpkg --configur'];
  lines.push('apt-get install --yess jq', 'apt-get -z update', 'systemctl isolat x', 'swapoff -x', 'find / -nam x');
  expect(await run(lines.map((line) => `${line}; echo $?`).join('; '))).toMatchInlineSnapshot(`
    "df: unrecognized option '--outpot'
    Try 'df --help' for more information.
    1
    Option "-x" is unknown, try "ip -help".
    255
    Object "lnk" is unknown, try "ip help".
    1
    Command "sat" is unknown, try "ip link help".
    255
    journalctl: unrecognized option '--vacuum'
    1
    dpkg: error: unknown option --configur
    2
    E: Command line option --yess is not understood in combination with the other options
    100
    E: Command line option 'z' [from -z] is not understood in combination with the other options.
    100
    Unknown command verb isolat.
    1
    swapoff: invalid option -- 'x'
    Try 'swapoff --help' for more information.
    1
    find: unknown predicate \`-nam'
    1
    "
  `);
});

it('accepts the long name of a simulated option, and applies options that change the result', async () => {
  const run = await rootShell('standard', 'node01');
  expect(await run('uname --kernel-name; stat -fc %T /sys/fs/cgroup/ /run')).toBe('Linux\ncgroup2fs\ntmpfs\n');
  expect(await run('modprobe -n dummy; lsmod | grep -c dummy; sysctl -e no.such; sysctl -N vm.swappiness')).toBe(
    '0\nvm.swappiness\n',
  );
  expect(await run('ip route show default | cut -d" " -f1,2')).toBe('default via\n');
});

it('etcdctl draws the tables of its version', async () => {
  const list =
    'cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key member list -w table';
  const firstCharacters = async (release: Release): Promise<string> =>
    (await (await rootShell('standard', 'controlplane', release))(list)).replace(/^(.).*\n/gm, '$1');
  expect(await firstCharacters(baselineRelease)).toBe('+|+|+');
  expect(await firstCharacters(currentRelease)).toBe('┌│├│└');
});

it('apt-get update serves or fails every source', async () => {
  const run = await rootShell('standard', 'node01');
  const sources = [
    'deb https://pkgs.k8s.io/core:/stable:/v1.37.2/deb/ /',
    'deb https://pkgs.k8s.io/core:/stable:/v1.30/deb/ /',
    'deb https://pkgs.k8s.io/core:/stable:/v1.37/deb/',
    'deb https://pkgs.k8.io/core:/stable:/v1.37/deb/ /',
    'deb [signed-by=/no.gpg] https://pkgs.k8s.io/core:/stable:/v1.37/deb/ /',
    'deb https://apt.kubernetes.io/ kubernetes-xenial main',
    'deb http://deb.debian.org/debian bookworm main # comment',
    'dep http://deb.debian.org/debian bookworm main',
  ];
  const update = (line: string): string =>
    `echo '${line}' > /etc/apt/sources.list.d/kubernetes.list; apt-get update; echo "exit $?"`;
  expect(await run(sources.map(update).join('; '))).toMatchInlineSnapshot(`
    "Err:1 https://pkgs.k8s.io/core:/stable:/v1.37.2/deb  InRelease
      403  Forbidden
    Reading package lists... Done
    E: Failed to fetch https://pkgs.k8s.io/core:/stable:/v1.37.2/deb/InRelease  403  Forbidden
    E: The repository 'https://pkgs.k8s.io/core:/stable:/v1.37.2/deb  InRelease' is not signed.
    exit 100
    Err:1 https://pkgs.k8s.io/core:/stable:/v1.30/deb  InRelease
      403  Forbidden
    Reading package lists... Done
    E: Failed to fetch https://pkgs.k8s.io/core:/stable:/v1.30/deb/InRelease  403  Forbidden
    E: The repository 'https://pkgs.k8s.io/core:/stable:/v1.30/deb  InRelease' is not signed.
    cka-lab: the repository https://pkgs.k8s.io/core:/stable:/v1.30/deb is not simulated. This is a limit of the lab. The lab serves pkgs.k8s.io/core:/stable: for v1.35, v1.36, v1.37 and v1.38.
    exit 100
    E: Malformed entry 1 in list file /etc/apt/sources.list.d/kubernetes.list (Suite)
    E: The list of sources could not be read.
    exit 100
    Err:1 https://pkgs.k8.io/core:/stable:/v1.37/deb  InRelease
      Could not resolve 'pkgs.k8.io'
    Reading package lists... Done
    W: Failed to fetch https://pkgs.k8.io/core:/stable:/v1.37/deb/InRelease  Could not resolve 'pkgs.k8.io'
    W: Some index files failed to download. They have been ignored, or old ones used instead.
    exit 0
    Err:1 https://pkgs.k8s.io/core:/stable:/v1.37/deb  InRelease
      The following signatures couldn't be verified because the public key is not available: NO_PUBKEY 234654DA9A296436
    Reading package lists... Done
    W: GPG error: https://pkgs.k8s.io/core:/stable:/v1.37/deb  InRelease: The following signatures couldn't be verified because the public key is not available: NO_PUBKEY 234654DA9A296436
    E: The repository 'https://pkgs.k8s.io/core:/stable:/v1.37/deb  InRelease' is not signed.
    exit 100
    Err:1 https://apt.kubernetes.io kubernetes-xenial Release
      404  Not Found
    Reading package lists... Done
    E: The repository 'https://apt.kubernetes.io kubernetes-xenial Release' does not have a Release file.
    exit 100
    Hit:1 http://deb.debian.org/debian bookworm InRelease
    Reading package lists... Done
    exit 0
    E: Type 'dep' is not known on line 1 in source list /etc/apt/sources.list.d/kubernetes.list
    E: The list of sources could not be read.
    exit 100
    "
  `);
});
