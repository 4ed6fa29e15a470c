// useradd and its related commands. The messages and IDs are those of Debian 12.
import { expect, it } from 'vitest';
import { rootShell } from './rootShell.ts';

it('creates, changes and deletes users and groups', async () => {
  const run = await rootShell('standard', 'node01');
  expect(
    await run('useradd ann; useradd -r svc; useradd -m -s /bin/bash -G sudo -c Bob bob; tail -3 /etc/passwd'),
  ).toBe(
    'ann:x:1001:1001::/home/ann:/bin/sh\nsvc:x:999:997::/home/svc:/bin/sh\nbob:x:1002:1002:Bob:/home/bob:/bin/bash\n',
  );
  expect(await run('groupadd dev; groupadd -f dev; usermod -aG dev bob; id bob; stat -c %U:%G /home/bob')).toBe(
    'uid=1002(bob) gid=1002(bob) groups=1002(bob),27(sudo),1003(dev)\nbob:bob\n',
  );
  expect(await run('usermod -G dev bob; groups bob; usermod -s /bin/sh ann')).toBe(
    'bob : bob dev\nusermod: no changes\n',
  );
  expect(await run('userdel -r bob; groupdel dev; ls /home; grep -c -e ^bob -e ^dev: /etc/group /etc/shadow')).toBe(
    'userdel: bob mail spool (/var/mail/bob) not found\ncandidate\n/etc/group:0\n/etc/shadow:0\n',
  );
});

it('refuses invalid requests without changing the account files', async () => {
  const run = await rootShell('standard', 'node01');
  const sums = await run('cksum /etc/passwd /etc/group');
  for (const [line, message, status] of [
    ['useradd candidate', "useradd: user 'candidate' already exists", 9],
    ['useradd sudo', 'useradd: group sudo exists - if you want to add this user to that group, use -g.', 9],
    ['useradd -u 1000 ann', 'useradd: UID 1000 is not unique', 4],
    ['useradd -G sudo,gone ann', "useradd: group 'gone' does not exist", 6],
    ['useradd a:b', "useradd: invalid user name 'a:b': use --badname to ignore", 3],
    ['useradd -d home ann', "useradd: invalid home directory 'home'", 3],
    ['useradd -m -d /etc/hostname/ann ann', 'useradd: cannot create directory /etc/hostname/ann', 12],
    ['usermod -aG sudo ann', "usermod: user 'ann' does not exist", 6],
    ['groupadd -g 27 dev', "groupadd: GID '27' already exists", 4],
    ['groupdel candidate', "groupdel: cannot remove the primary group of user 'candidate'", 8],
    [
      'sudo -u candidate useradd ann',
      'useradd: Permission denied.\nuseradd: cannot lock /etc/passwd; try again later.',
      1,
    ],
  ])
    expect(await run(`${line}; echo $?`)).toBe(`${message}\n${status}\n`);
  expect(await run('cksum /etc/passwd /etc/group')).toBe(sums);
});

it('gives a new user a home directory, group permissions, and sudo only with a rule', async () => {
  const run = await rootShell('standard', 'node01');
  await run('groupadd dev; useradd -m -G dev ann; echo shared > /srv/note; chgrp dev /srv/note; chmod 640 /srv/note');
  expect(await run("sudo su - ann -c 'pwd; touch own; stat -c %U own; cat /srv/note; sudo whoami'")).toBe(
    '/home/ann\nann\nshared\nann is not in the sudoers file.\n',
  );
  expect(await run("echo '%dev ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/dev; sudo -u ann sudo whoami")).toBe('root\n');
});
