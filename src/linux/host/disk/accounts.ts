// The account files of a host: Debian's system accounts and the lab user, `candidate`.
import { joinLines } from '#lib/strings.ts';
import { type BaseFileSource, textFile } from './tree.ts';

const noLogin = '/usr/sbin/nologin';

/** Name, UID, GID, GECOS field, home directory and shell. */
const users: readonly (readonly [string, number, number, string, string, string])[] = [
  ['root', 0, 0, 'root', '/root', '/bin/bash'],
  ['daemon', 1, 1, 'daemon', '/usr/sbin', noLogin],
  ['bin', 2, 2, 'bin', '/bin', noLogin],
  ['sys', 3, 3, 'sys', '/dev', noLogin],
  ['sync', 4, 65534, 'sync', '/bin', '/bin/sync'],
  ['games', 5, 60, 'games', '/usr/games', noLogin],
  ['man', 6, 12, 'man', '/var/cache/man', noLogin],
  ['lp', 7, 7, 'lp', '/var/spool/lpd', noLogin],
  ['mail', 8, 8, 'mail', '/var/mail', noLogin],
  ['news', 9, 9, 'news', '/var/spool/news', noLogin],
  ['uucp', 10, 10, 'uucp', '/var/spool/uucp', noLogin],
  ['proxy', 13, 13, 'proxy', '/bin', noLogin],
  ['www-data', 33, 33, 'www-data', '/var/www', noLogin],
  ['backup', 34, 34, 'backup', '/var/backups', noLogin],
  ['list', 38, 38, 'Mailing List Manager', '/var/list', noLogin],
  ['irc', 39, 39, 'ircd', '/run/ircd', noLogin],
  ['_apt', 42, 65534, '', '/nonexistent', noLogin],
  ['nobody', 65534, 65534, 'nobody', '/nonexistent', noLogin],
  ['systemd-network', 998, 998, 'systemd Network Management', '/', noLogin],
  ['messagebus', 100, 107, '', '/nonexistent', noLogin],
  ['sshd', 101, 65534, '', '/run/sshd', noLogin],
  ['candidate', 1000, 1000, '', '/home/candidate', '/bin/bash'],
];

// biome-ignore format: a table with one group on each line
const groups: Readonly<Record<string, number>> = {
  root: 0, daemon: 1, bin: 2, sys: 3, adm: 4, tty: 5, disk: 6, lp: 7, mail: 8, news: 9, uucp: 10, man: 12, proxy: 13,
  kmem: 15, dialout: 20, fax: 21, voice: 22, cdrom: 24,
  floppy: 25, tape: 26, sudo: 27, audio: 29, dip: 30, 'www-data': 33, backup: 34, operator: 37, list: 38, irc: 39,
  src: 40, shadow: 42, utmp: 43, video: 44, sasl: 45,
  plugdev: 46, staff: 50, games: 60, users: 100, nogroup: 65534, 'systemd-journal': 999, 'systemd-network': 998,
  messagebus: 107, candidate: 1000,
};

/** Supplementary group members, keyed by group name. */
const members: Readonly<Record<string, string>> = { sudo: 'candidate' };

export const accountFiles: Readonly<Record<string, BaseFileSource>> = {
  '/etc/passwd': textFile(
    joinLines(
      users.map(([name, id, group, title, home, shell]) => [name, 'x', id, group, title, home, shell].join(':')),
    ),
  ),
  '/etc/group': textFile(
    joinLines(Object.entries(groups).map(([name, id]) => `${name}:x:${id}:${members[name] ?? ''}`)),
  ),
  // Password login is disabled for every account.
  '/etc/shadow': textFile(
    joinLines(users.map(([name]) => `${name}:${name === 'candidate' ? '!' : '*'}:20223:0:99999:7:::`)),
    0o640,
    'shadow',
  ),
  '/etc/gshadow': textFile(
    joinLines(Object.keys(groups).map((name) => `${name}:*::${members[name] ?? ''}`)),
    0o640,
    'shadow',
  ),
  '/etc/subuid': textFile('candidate:100000:65536\n'),
  '/etc/subgid': textFile('candidate:100000:65536\n'),
  '/etc/sudoers': textFile(
    'Defaults\tenv_reset\nDefaults\tmail_badpass\nDefaults\tsecure_path="/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"\n\nroot\tALL=(ALL:ALL) ALL\n%sudo\tALL=(ALL:ALL) NOPASSWD: ALL\n\n@includedir /etc/sudoers.d\n',
    0o440,
  ),
};
