// Tests a host's file system: its contents, the tools that report on it, and changes to it.
import { expect, it } from 'vitest';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';
import { findCorruptPrograms } from './programs.ts';

const onNode = async (): Promise<TerminalDriver> => {
  const user = new TerminalDriver(initialClusterState('kubeadm'));
  for (const line of ['ssh node01', 'sudo -i', 'PS1="# "']) await user.type(line);
  return user;
};

it('matches a Debian node, consistently across which, type, ls and file', async () => {
  const lines = [
    'ls -x / /etc/kubernetes /opt/cni/bin /var/log',
    'which kubelet ls; type kubelet; command -v containerd; which nothing',
    'file /usr/bin/kubelet /bin/ls /dev/null /dev/vda /run/containerd/containerd.sock /sbin | cut -c 1-70',
    'ls -l --time-style=+ /dev/null /dev/vda /run/containerd/containerd.sock /opt/cni/bin',
    '[ -S /run/containerd/containerd.sock ] && [ -b /dev/vda ] && [ ! -f /dev/null ] && echo "as it should be"',
    'runc',
  ];
  expect(await (await onNode()).session(lines)).toMatchInlineSnapshot(`
    "# ls -x / /etc/kubernetes /opt/cni/bin /var/log
    /:
    bin  boot  dev  etc  home  lib  lib64  lost+found  media  mnt  opt  proc  root
    run  sbin  srv  sys  tmp   usr  var

    /etc/kubernetes:
    kubelet.conf  manifests  pki

    /opt/cni/bin:
    bandwidth  bridge   dhcp     dummy  firewall  host-device  host-local  ipvlan
    loopback   macvlan  portmap  ptp    sbr       static       tap         tuning
    vlan       vrf

    /var/log:
    alternatives.log  apt   btmp     containers  dpkg.log  faillog  journal
    lastlog           pods  private  syslog      wtmp
    # which kubelet ls; type kubelet; command -v containerd; which nothing
    /usr/bin/kubelet
    /usr/bin/ls
    kubelet is /usr/bin/kubelet
    /usr/bin/containerd
    # file /usr/bin/kubelet /bin/ls /dev/null /dev/vda /run/containerd/containerd.sock /sbin | cut -c 1-70
    /usr/bin/kubelet:                ELF 64-bit LSB pie executable, x86-64
    /bin/ls:                         ELF 64-bit LSB pie executable, x86-64
    /dev/null:                       character special (1/3)
    /dev/vda:                        block special (254/0)
    /run/containerd/containerd.sock: socket
    /sbin:                           symbolic link to usr/sbin
    # ls -l --time-style=+ /dev/null /dev/vda /run/containerd/containerd.sock /opt/cni/bin
    crw-rw-rw- 1 root root   1, 3  /dev/null
    brw-rw---- 1 root disk 254, 0  /dev/vda
    srw-rw---- 1 root root      0  /run/containerd/containerd.sock

    /opt/cni/bin:
    total 62428
    -rwxr-xr-x 1 root root 3600000  bandwidth
    -rwxr-xr-x 1 root root 3989666  bridge
    -rwxr-xr-x 1 root root 3600000  dhcp
    -rwxr-xr-x 1 root root 3600000  dummy
    -rwxr-xr-x 1 root root 3600000  firewall
    -rwxr-xr-x 1 root root 3600000  host-device
    -rwxr-xr-x 1 root root 3002530  host-local
    -rwxr-xr-x 1 root root 3600000  ipvlan
    -rwxr-xr-x 1 root root 2957474  loopback
    -rwxr-xr-x 1 root root 3600000  macvlan
    -rwxr-xr-x 1 root root 3555490  portmap
    -rwxr-xr-x 1 root root 3600000  ptp
    -rwxr-xr-x 1 root root 3600000  sbr
    -rwxr-xr-x 1 root root 3600000  static
    -rwxr-xr-x 1 root root 3600000  tap
    -rwxr-xr-x 1 root root 3600000  tuning
    -rwxr-xr-x 1 root root 3600000  vlan
    -rwxr-xr-x 1 root root 3600000  vrf
    # [ -S /run/containerd/containerd.sock ] && [ -b /dev/vda ] && [ ! -f /dev/null ] && echo "as it should be"
    as it should be
    # runc
    cka-lab: running runc directly is not simulated. This is a limit of the lab. The program is installed and intact.
    "
  `);
});

it('exposes kernel information and writable settings', async () => {
  const lines = [
    'uname -r; cat /proc/sys/kernel/osrelease; ls /lib/modules; cut -c 1-34 /proc/version',
    'grep -c ^processor /proc/cpuinfo; head -n 1 /proc/meminfo; cat /proc/swaps; grep " / " /proc/mounts',
    'cat /proc/sys/net/ipv4/ip_forward; echo 0 > /proc/sys/net/ipv4/ip_forward; sysctl net.ipv4.ip_forward',
    'cat /sys/class/dmi/id/product_uuid | wc -c',
  ];
  expect(await (await onNode()).session(lines)).toMatchInlineSnapshot(`
    "# uname -r; cat /proc/sys/kernel/osrelease; ls /lib/modules; cut -c 1-34 /proc/version
    6.18.44-fc-v3296
    6.18.44-fc-v3296
    6.18.44-fc-v3296
    Linux version 6.18.44-fc-v3296 (de
    # grep -c ^processor /proc/cpuinfo; head -n 1 /proc/meminfo; cat /proc/swaps; grep " / " /proc/mounts
    2
    MemTotal:       24683728 kB
    Filename				Type		Size		Used		Priority
    /dev/vda1 / ext4 rw,relatime,discard,errors=remount-ro 0 0
    # cat /proc/sys/net/ipv4/ip_forward; echo 0 > /proc/sys/net/ipv4/ip_forward; sysctl net.ipv4.ip_forward
    1
    net.ipv4.ip_forward = 0
    # cat /sys/class/dmi/id/product_uuid | wc -c
    33
    "
  `);
});

it('stores only modified, moved and removed files', async () => {
  const user = await onNode();
  const size = (): number => Object.keys(user.cluster.state.hosts[1]?.files ?? {}).length;
  const before = size();
  const lines = [
    'rm /etc/motd; ls /etc/motd; echo hello > /etc/motd; cat /etc/motd',
    'mv /etc/ssh /root/; ls /root/ssh /etc/ssh',
    'rm -r /opt/cni; mkdir -p /opt/cni/bin; ls /opt/cni/bin | wc -l',
    'echo "dora:x:1001:1001::/home/dora:/bin/sh" >> /etc/passwd; tail -n 2 /etc/passwd; wc -l < /etc/passwd',
    'systemctl stop containerd; ls /run/containerd/containerd.sock; systemctl start containerd; ls /var/run/containerd/containerd.sock',
  ];
  expect(await user.session(lines)).toMatchInlineSnapshot(`
    "# rm /etc/motd; ls /etc/motd; echo hello > /etc/motd; cat /etc/motd
    ls: cannot access '/etc/motd': No such file or directory
    hello
    # mv /etc/ssh /root/; ls /root/ssh /etc/ssh
    ls: cannot access '/etc/ssh': No such file or directory
    /root/ssh:
    sshd_config  sshd_config.d
    # rm -r /opt/cni; mkdir -p /opt/cni/bin; ls /opt/cni/bin | wc -l
    0
    # echo "dora:x:1001:1001::/home/dora:/bin/sh" >> /etc/passwd; tail -n 2 /etc/passwd; wc -l < /etc/passwd
    candidate:x:1000:1000::/home/candidate:/bin/bash
    dora:x:1001:1001::/home/dora:/bin/sh
    23
    # systemctl stop containerd; ls /run/containerd/containerd.sock; systemctl start containerd; ls /var/run/containerd/containerd.sock
    ls: cannot access '/run/containerd/containerd.sock': No such file or directory
    /var/run/containerd/containerd.sock
    "
  `);
  expect(size() - before).toBe(7);
});

it('can be mounted into a pod', async () => {
  const user = new TerminalDriver(initialClusterState('kubeadm'));
  await user.type(
    `kubectl debug node/node02 --image=busybox -q -- sh -c 'cat /host/etc/debian_version; ls /host/opt/cni/bin; grep -c . /host/etc/passwd'; sleep 5`,
  );
  expect(await user.type('kubectl logs $(kubectl get pods -o name)')).toMatchInlineSnapshot(`
    "candidate@base:~$ kubectl logs $(kubectl get pods -o name)
    12.11
    bandwidth
    bridge
    dhcp
    dummy
    firewall
    host-device
    host-local
    ipvlan
    loopback
    macvlan
    portmap
    ptp
    sbr
    static
    tap
    tuning
    vlan
    vrf
    22
    "
  `);
});

it('has no program that looks corrupt, until one is damaged', async () => {
  const user = await onNode();
  const tryAll = findCorruptPrograms();
  expect(await user.type(tryAll)).toBe(`# ${tryAll}\n`);

  await user.type('echo damage >> /usr/bin/runc');
  expect(await user.type(tryAll)).toMatch(/^#.*\n.*runc.*Exec format error\n$/);
});

it.each(['/run/systemd/resolve/stub-resolv.conf', '/usr/lib/systemd/resolv.conf', '/run/systemd/resolve/resolv.conf'])(
  'resolves names through a link to %s',
  async (path) => {
    const user = await onNode();
    await user.type(`ln -sf ${path} /etc/resolv.conf`);
    const lookUp = 'grep -c nameserver /etc/resolv.conf; getent hosts registry.k8s.io | wc -l';
    expect(await user.type(lookUp)).toBe(`# ${lookUp}\n1\n1\n`);
  },
);
