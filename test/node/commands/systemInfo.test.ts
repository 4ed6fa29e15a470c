// Tests commands that report a host's name, clock, disks, CPUs and kernel log.
import { expect, it } from 'vitest';
import { expectMasked } from '../../masks.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

async function onNode(before: readonly string[], lines: readonly string[]): Promise<string> {
  const user = new TerminalDriver(initialClusterState('standard'));
  for (const line of [...before, 'ssh node01', 'sudo -i']) await user.type(line);
  let screen = '';
  for (const line of lines) screen += (await user.type(line)).replace(/^root@node01:~/, '');
  return screen;
}

const hog = (name: string, more: string): string =>
  `kubectl run ${name} --image=polinux/stress --overrides='{"spec":{"nodeName":"node01","containers":[{"name":"${name}","image":"polinux/stress","command":["stress","--vm","1","--vm-bytes","250M"],"resources":{"limits":{"memory":"100Mi"}}}]${more}}}'`;

it('reports the hostname and time', async () => {
  expect(
    await onNode(
      [],
      [
        'hostnamectl',
        'hostnamectl hostname; hostnamectl set-hostname node01; hostnamectl set-hostname other; echo $?',
        'hostnamectl set-hostname --static other; hostnamectl | head -2; hostnamectl frob',
        'timedatectl; date',
        'timedatectl set-timezone Europe/Nowhere; timedatectl set-ntp true; timedatectl set-timezone UTC; timedatectl show -p Timezone --value',
        'su candidate -c "timedatectl set-timezone UTC"; su candidate -c dmesg',
      ],
    ),
  ).toMatchInlineSnapshot(`
    "# hostnamectl
     Static hostname: node01
           Icon name: computer-vm
             Chassis: vm 🖴
          Machine ID: 4a0168f444bcc804cb6a2f45411ef39b
             Boot ID: c19ace20351b49058c0bcfe59bafe597
      Virtualization: kvm
    Operating System: Debian GNU/Linux 12 (bookworm)
              Kernel: Linux 6.1.0-37-amd64
        Architecture: x86-64
    # hostnamectl hostname; hostnamectl set-hostname node01; hostnamectl set-hostname other; echo $?
    node01
    cka-lab: "hostnamectl hostname NAME" is not simulated. This is a limit of the lab. Add --static to change only /etc/hostname.
    1
    # hostnamectl set-hostname --static other; hostnamectl | head -2; hostnamectl frob
       Static hostname: other
    Transient hostname: node01
    Unknown command verb frob.
    # timedatectl; date
                   Local time: Mon 2026-03-02 10:00:00 UTC
               Universal time: Mon 2026-03-02 10:00:00 UTC
                     RTC time: Mon 2026-03-02 10:00:00
                    Time zone: Etc/UTC (UTC, +0000)
    System clock synchronized: yes
                  NTP service: n/a
              RTC in local TZ: no
    Mon Mar  2 10:00:00 UTC 2026
    # timedatectl set-timezone Europe/Nowhere; timedatectl set-ntp true; timedatectl set-timezone UTC; timedatectl show -p Timezone --value
    Failed to set time zone: Invalid or not installed time zone 'Europe/Nowhere'
    Failed to set ntp: NTP not supported
    UTC
    # su candidate -c "timedatectl set-timezone UTC"; su candidate -c dmesg
    Failed to set time zone: Interactive authentication required.
    dmesg: read kernel buffer failed: Operation not permitted
    "
  `);
});
it('reports disks and CPUs consistently with df, nproc and /proc', async () => {
  expect(
    await onNode(
      [],
      [
        'lsblk; df -h /',
        'lsblk -f',
        'lsblk -no SIZE,MOUNTPOINT /dev/vda1; lsblk -dn; lsblk -lpo NAME,PKNAME,TYPE; lsblk /dev/sda; echo $?; lsblk -o SPEED',
        'lscpu | grep -v Flags; nproc',
      ],
    ),
  ).toMatchInlineSnapshot(`
    "# lsblk; df -h /
    NAME   MAJ:MIN RM  SIZE RO TYPE MOUNTPOINTS
    vda    254:0    0 18.6G  0 disk 
    └─vda1 254:1    0 18.3G  0 part /
    Filesystem      Size  Used Avail Use% Mounted on
    /dev/vda1        19G  3.2G   16G  18% /
    # lsblk -f
    NAME   FSTYPE FSVER LABEL           UUID                                 FSAVAIL FSUSE% MOUNTPOINTS
    vda                                                                                     
    └─vda1 ext4   1.0   cloudimg-rootfs 4b2a3ed6-8f05-4bda-b502-60fd578fdd64   15.2G    18% /
    # lsblk -no SIZE,MOUNTPOINT /dev/vda1; lsblk -dn; lsblk -lpo NAME,PKNAME,TYPE; lsblk /dev/sda; echo $?; lsblk -o SPEED
    18.3G /
    vda 254:0   0 18.6G 0 disk 
    NAME      PKNAME TYPE
    /dev/vda         disk
    /dev/vda1 vda    part
    lsblk: /dev/sda: not a block device
    32
    lsblk: unknown column: SPEED
    # lscpu | grep -v Flags; nproc
    Architecture:            x86_64
      CPU op-mode(s):        32-bit, 64-bit
      Byte Order:            Little Endian
    CPU(s):                  2
      On-line CPU(s) list:   0,1
    Vendor ID:               GenuineIntel
      Model name:            Intel(R) Xeon(R) Platinum 8259CL CPU @ 2.50GHz
        CPU family:          6
        Model:               85
        Thread(s) per core:  1
        Core(s) per socket:  2
        Socket(s):           1
        Stepping:            7
        BogoMIPS:            4999.99
    Virtualization features: 
      Hypervisor vendor:     KVM
      Virtualization type:   full
    Caches (sum of all):     
      L3:                    35.8 MiB (1 instance)
    NUMA:                    
      NUMA node(s):          1
      NUMA node0 CPU(s):     0,1
    2
    "
  `);
});

it('an OOM-killed container appears in the kernel log', async () => {
  const timesAndSizes = [/(?<=\[ )\d{4}\.\d{3}|(?<=failcnt )[1-9]\d*|(?<=total-vm:|anon-rss:)\d+|(?<= )2\d{4}(?= )/g];
  expectMasked(
    await onNode(
      [hog('hog', ',"restartPolicy":"Never"'), 'sleep 20'],
      [
        'dmesg | cut -c 1-110',
        'dmesg -T | grep -i "killed process"',
        'journalctl -k -p err --no-pager | cut -c 1-90',
        'dmesg -H -l err,warn | cut -c 1-60; dmesg -C; dmesg; dmesg -l loud',
      ],
    ),
    ...timesAndSizes,
  ).toMatchInlineSnapshot(`
    "# dmesg | cut -c 1-110
    [    0.000000] Linux version 6.1.0-37-amd64 (debian-kernel@lists.debian.org) #1 SMP PREEMPT_DYNAMIC Debian 6.1
    [    0.061277] Command line: BOOT_IMAGE=/boot/vmlinuz-6.1.0-37-amd64 root=/dev/vda1 ro console=tty0 console=tt
    [    0.122554] Hypervisor detected: KVM
    [    0.183831] tsc: Detected 2499.998 MHz processor
    [    0.245108] Memory: 1811758K/4026128K available
    [    0.306385] smpboot: CPU0: Intel(R) Xeon(R) Platinum 8259CL CPU @ 2.50GHz (family: 0x6, model: 0x55, steppi
    [    0.367662] smp: Brought up 1 node, 2 CPUs
    [    0.428939] virtio_blk virtio1: [vda] 38966784 512-byte logical blocks (20.0 GB/18.6 GiB)
    [    0.490216]  vda: vda1
    [    0.551493] EXT4-fs (vda1): mounted filesystem with ordered data mode. Quota mode: none.
    [ <n>000] stress invoked oom-killer: gfp_mask=0xcc0(GFP_KERNEL), order=0, oom_score_adj=975
    [ <n>013] memory: usage 102400kB, limit 102400kB, failcnt <n>
    [ <n>026] swap: usage 0kB, limit 0kB, failcnt 0
    [ <n>039] Tasks state (memory values in pages):
    [ <n>052] [  pid  ]   uid  tgid total_vm      rss pgtables_bytes swapents oom_score_adj name
    [ <n>065] [    669]     0   669    <n>    <n>   249856        0           975 stress
    [ <n>078] oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=cri-containerd-<id1>
    [ <n>091] Memory cgroup out of memory: Killed process 669 (stress) total-vm:<n>kB, anon-rss:<n>kB, 
    [ <n>104] Tasks in /kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod<uid1>
    [ <n>117] Memory cgroup out of memory: Killed process 669 (stress) total-vm:<n>kB, anon-rss:<n>kB, 
    # dmesg -T | grep -i "killed process"
    [Mon Mar  2 10:00:02 2026] Memory cgroup out of memory: Killed process 669 (stress) total-vm:<n>kB, anon-rss:<n>kB, file-rss:0kB, shmem-rss:0kB, UID:0 pgtables:244kB oom_score_adj:975
    [Mon Mar  2 10:00:02 2026] Memory cgroup out of memory: Killed process 669 (stress) total-vm:<n>kB, anon-rss:<n>kB, file-rss:0kB, shmem-rss:0kB, UID:0 pgtables:244kB oom_score_adj:975
    # journalctl -k -p err --no-pager | cut -c 1-90
    Mar 02 10:00:02 node01 kernel: Memory cgroup out of memory: Killed process 669 (stress) to
    Mar 02 10:00:02 node01 kernel: Memory cgroup out of memory: Killed process 669 (stress) to
    # dmesg -H -l err,warn | cut -c 1-60; dmesg -C; dmesg; dmesg -l loud
    [Mar 2 10:00] stress invoked oom-killer: gfp_mask=0xcc0(GFP_
    [  +0.000091] Memory cgroup out of memory: Killed process 66
    [  +0.000026] Memory cgroup out of memory: Killed process 66
    dmesg: unknown level 'loud'
    "
  `);
});
