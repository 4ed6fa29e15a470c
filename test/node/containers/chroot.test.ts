// Tests a debug Pod's access to the node's files under /host, directly and through chroot.
import { expect, test } from 'vitest';
import { imageTags } from '../../versions.ts';
import { createKubectlTerminal } from './clusterSession.ts';

const { type } = createKubectlTerminal();

test.each([
  ['node01', 'cat /host/etc/hostname', 'node01\n'],
  ['node01', 'chroot /host cat /etc/hostname', 'node01\n'],
  ['node01', 'chroot /host uname -r', '6.1.0-37-amd64\n'],
  ['node01', 'chroot /host hostname', 'node01\n'],
  ['node01', 'chroot /host ls /etc/kubernetes', 'kubelet.conf  manifests  pki\n'],
  [
    'controlplane',
    'chroot /host grep image: /etc/kubernetes/manifests/etcd.yaml',
    `    image: registry.k8s.io/etcd:${imageTags.etcd}\n`,
  ],
  ['node01', 'chroot /hots ls', "chroot: can't change root directory to '/hots': No such file or directory\n"],
  ['node01', 'chroot /etc ls', "chroot: can't execute 'ls': No such file or directory\n"],
])('%s: %s', (node, command, answer) => {
  expect(type(`debug node/${node} -it --image=busybox -- ${command}`, []).split('\n').slice(1).join('\n')).toBe(answer);
});

test.each([
  [
    'chroot /host',
    ['hostname', 'cd /etc/kubernetes', 'ls -d pki', 'exit'],
    ['# hostname', 'node01', '# cd /etc/kubernetes', '# ls -d pki', 'pki', '# exit'],
  ],
  ['chroot /host bash', ['cd /etc', 'exit'], ['root@node01:/# cd /etc', 'root@node01:/etc# exit']],
  [
    'sh',
    ['cd /host/etc', 'chroot /host', 'ls -d /etc/kubernetes/pki', 'exit', 'chroot /hots', 'exit'],
    [
      '/ # cd /host/etc',
      '/host/etc # chroot /host',
      '# ls -d /etc/kubernetes/pki',
      '/etc/kubernetes/pki',
      '# exit',
      '/host/etc # chroot /hots',
      "chroot: can't change root directory to '/hots': No such file or directory",
      '/host/etc # exit',
    ],
  ],
])('runs %s with input %j', (command, typed, screen) => {
  expect(type(`debug node/node01 -it --image=busybox -- ${command}`, typed).split('\n').slice(3)).toEqual([
    ...screen,
    '',
  ]);
});
