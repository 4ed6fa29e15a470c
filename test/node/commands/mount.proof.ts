// Tests manual mounts and the commands that list logged-in users.
import { expect, it } from 'vitest';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

it('a tmpfs hides a directory until unmounted, and a bind mount shares one', async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  await user.session([
    'ssh node01',
    'sudo -i',
    'mkdir /mnt/a /mnt/b /srv/c; echo before > /mnt/a/old; echo one > /mnt/b/file',
  ]);
  expect(
    await user.session([
      'mount -t tmpfs -o size=10m vol1 /mnt/a; ls /mnt/a; mount | tail -1; echo new > /mnt/a/new; df /mnt/a',
      'rm -r /mnt/a; cd /mnt/a; umount /mnt/a; cd; umount /mnt/a; ls /mnt/a; umount /mnt/a',
      'mount --bind /mnt/b /srv/c; cat /srv/c/file; echo two > /srv/c/more; ls /mnt/b; ls -l /srv; findmnt /srv/c; lsblk -n',
      'umount /srv/c; ls /srv/c; umount /; umount /nope; echo $?',
      'mount /dev/vdb /mnt; mount /dev/vda1 /mnt; mount -t nfs server:/x /mnt; mount /mnt; mount -t tmpfs t /nope; echo $?',
      'mount -t tmpfs t /mnt/a; reboot',
      'sleep 60; ssh node01 ls /mnt/a',
    ]),
  ).toMatchInlineSnapshot(`
    "root@node01:~# mount -t tmpfs -o size=10m vol1 /mnt/a; ls /mnt/a; mount | tail -1; echo new > /mnt/a/new; df /mnt/a
    vol1 on /mnt/a type tmpfs (rw,relatime,size=10240k,inode64)
    Filesystem     1K-blocks  Used Available Use% Mounted on
    vol1               10240     4     10236   1% /mnt/a
    root@node01:~# rm -r /mnt/a; cd /mnt/a; umount /mnt/a; cd; umount /mnt/a; ls /mnt/a; umount /mnt/a
    rm: cannot remove '/mnt/a': Device or resource busy
    umount: /mnt/a: target is busy.
    old
    umount: /mnt/a: not mounted.
    root@node01:~# mount --bind /mnt/b /srv/c; cat /srv/c/file; echo two > /srv/c/more; ls /mnt/b; ls -l /srv; findmnt /srv/c; lsblk -n
    one
    file  more
    total 4
    drwxr-xr-x 2 root root 4096 Mar  2 10:00 c
    TARGET SOURCE            FSTYPE OPTIONS
    /srv/c /dev/vda1[/mnt/b] ext4   rw,relatime,discard,errors=remount-ro
    vda    254:0   0 18.6G 0 disk 
    └─vda1 254:1   0 18.3G 0 part /srv/c
                                  /
    root@node01:~# umount /srv/c; ls /srv/c; umount /; umount /nope; echo $?
    umount: /: target is busy.
    umount: /nope: no mount point specified.
    32
    root@node01:~# mount /dev/vdb /mnt; mount /dev/vda1 /mnt; mount -t nfs server:/x /mnt; mount /mnt; mount -t tmpfs t /nope; echo $?
    mount: /mnt: special device /dev/vdb does not exist.
           dmesg(1) may have more information after failed mount system call.
    mount: /mnt: /dev/vda1 already mounted or mount point busy.
           dmesg(1) may have more information after failed mount system call.
    mount: /mnt: bad option; for several filesystems (e.g. nfs, cifs) you might need a /sbin/mount.nfs helper program.
           dmesg(1) may have more information after failed mount system call.
    mount: /mnt: can't find in /etc/fstab.
    mount: /nope: mount point does not exist.
           dmesg(1) may have more information after failed mount system call.
    32
    root@node01:~# mount -t tmpfs t /mnt/a; reboot
    Connection to node01 closed by remote host.
    Connection to node01 closed.
    candidate@base:~$ sleep 60; ssh node01 ls /mnt/a
    old
    "
  `);
});

it('lists logged-in users and their login times', async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  expect(
    await user.session([
      'w',
      'ssh node01',
      'who; who -b; who -q',
      'sudo -i',
      'w; uptime',
      'reboot',
      'sleep 120; ssh node01',
      'last; last -n1 reboot',
      'exit',
      'ssh node01 w; ssh node01 who -H',
    ]),
  ).toMatchInlineSnapshot(`
    "candidate@base:~$ w
     10:00:00 up  1:16,  1 user,  load average: 0.02, 0.02, 0.02
    USER     TTY      FROM             LOGIN@   IDLE   JCPU   PCPU WHAT
    candidat pts/0    -                10:00    0.00s  0.01s  0.00s w
    candidate@base:~$ ssh node01
    candidate@node01:~$ who; who -b; who -q
    candidate pts/0        2026-03-02 10:00 (172.30.1.1)
             system boot  2026-03-02 08:43
    candidate
    # users=1
    candidate@node01:~$ sudo -i
    root@node01:~# w; uptime
     10:00:00 up  1:16,  1 user,  load average: 0.06, 0.05, 0.05
    USER     TTY      FROM             LOGIN@   IDLE   JCPU   PCPU WHAT
    root     pts/0    172.30.1.1       10:00    0.00s  0.01s  0.00s w
     10:00:00 up  1:16,  1 user,  load average: 0.06, 0.05, 0.05
    root@node01:~# reboot
    Connection to node01 closed by remote host.
    Connection to node01 closed.
    candidate@base:~$ sleep 120; ssh node01
    candidate@node01:~$ last; last -n1 reboot
    candidat pts/0        172.30.1.1       Mon Mar  2 10:02   still logged in
    reboot   system boot  6.1.0-37-amd64   Mon Mar  2 10:00   still running
    reboot   system boot  6.1.0-37-amd64   Mon Mar  2 08:43 - 10:00  (01:16)

    wtmp begins Mon Mar  2 08:43:30 2026
    reboot   system boot  6.1.0-37-amd64   Mon Mar  2 10:00   still running

    wtmp begins Mon Mar  2 08:43:30 2026
    candidate@node01:~$ exit
    logout
    Connection to node01 closed.
    candidate@base:~$ ssh node01 w; ssh node01 who -H
     10:02:00 up 1 min,  0 user,  load average: 0.06, 0.05, 0.05
    USER     TTY      FROM             LOGIN@   IDLE   JCPU   PCPU WHAT
    NAME     LINE         TIME             COMMENT
    "
  `);
});
