// The files of a Debian 12 installation that users are likely to inspect: configuration in /etc, the layout of /usr and
// /var, and logs.

import { initialReleaseOf } from '../release.ts';
import type { HostState } from '../state.ts';
import { type BaseFileSource, directoryEntry, executableFile, symlinkFile, textFile } from './tree.ts';

const stubResolvConf = 'nameserver 127.0.0.53\noptions edns0 trust-ad\nsearch .\n';

const profile = `# /etc/profile: system-wide .profile file for the Bourne shell (sh(1))
# and Bourne compatible shells (bash(1), ksh(1), ash(1), ...).

if [ "$(id -u)" -eq 0 ]; then
  PATH="/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
else
  PATH="/usr/local/bin:/usr/bin:/bin:/usr/local/games:/usr/games"
fi
export PATH
`;

const nsswitchConf = `passwd:         files
group:          files
shadow:         files
gshadow:        files

hosts:          files dns
networks:       files

protocols:      db files
services:       db files
ethers:         db files
rpc:            db files

netgroup:       nis
`;

const services: Readonly<Record<string, string>> = {
  ssh: '22/tcp',
  smtp: '25/tcp',
  domain: '53/tcp',
  http: '80/tcp',
  ntp: '123/udp',
  https: '443/tcp',
  mysql: '3306/tcp',
  postgresql: '5432/tcp',
};

const sshd = `Include /etc/ssh/sshd_config.d/*.conf
KbdInteractiveAuthentication no
UsePAM yes
X11Forwarding yes
PrintMotd no
AcceptEnv LANG LC_*
Subsystem	sftp	/usr/lib/openssh/sftp-server
`;

/** A systemd configuration file in which, as shipped, every setting is commented out. */
const commentedConfig = (section: string, ...names: string[]): BaseFileSource =>
  textFile(`[${section}]\n${names.map((name) => `#${name}\n`).join('')}`);

const etc: Readonly<Record<string, BaseFileSource>> = {
  '/etc/apt/sources.list.d/kubernetes.list': (host) =>
    textFile(
      `deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/v${initialReleaseOf(host).name}/deb/ /\n`,
    ),
  '/etc/apt/keyrings/kubernetes-apt-keyring.gpg': textFile(''),
  '/etc/apt/apt.conf.d': directoryEntry(),
  '/etc/apt/preferences.d': directoryEntry(),
  '/etc/apt/trusted.gpg.d': directoryEntry(),
  '/etc/bash.bashrc': textFile(
    '# System-wide .bashrc file for interactive bash(1) shells.\n\n# If not running interactively, don\'t do anything\n[ -z "$PS1" ] && return\n\nshopt -s checkwinsize\n',
  ),
  '/etc/bash_completion.d': directoryEntry(),
  '/etc/cron.d': directoryEntry(),
  '/etc/cron.daily': directoryEntry(),
  '/etc/crontab': textFile(
    'SHELL=/bin/sh\nPATH=/usr/local/sbin:/usr/local/bin:/sbin:/bin:/usr/sbin:/usr/bin\n\n17 *\t* * *\troot\tcd / && run-parts --report /etc/cron.hourly\n',
  ),
  '/etc/debian_version': textFile('12.11\n'),
  '/etc/environment': textFile(''),
  '/etc/host.conf': textFile('multi on\n'),
  '/etc/issue': textFile('Debian GNU/Linux 12 \\n \\l\n\n'),
  '/etc/ld.so.conf': textFile('include /etc/ld.so.conf.d/*.conf\n\n'),
  '/etc/localtime': symlinkFile('/usr/share/zoneinfo/Etc/UTC'),
  '/etc/machine-id': ({ facts }) => textFile(`${facts.machineID}\n`, 0o444),
  '/etc/modules': textFile(
    '# /etc/modules: kernel modules to load at boot time.\n#\n# List one module name per line. Lines that begin with "#" are ignored.\n\n',
  ),
  '/etc/modules-load.d': directoryEntry(),
  '/etc/modules-load.d/modules.conf': symlinkFile('../modules'),
  '/etc/motd': textFile(
    '\nThe programs included with the Debian GNU/Linux system are free software;\nthe exact distribution terms for each program are described in the\nindividual files in /usr/share/doc/*/copyright.\n',
  ),
  '/etc/mtab': symlinkFile('/proc/mounts'),
  '/etc/nsswitch.conf': textFile(nsswitchConf),
  '/etc/profile': textFile(profile),
  '/etc/profile.d': directoryEntry(),
  '/etc/resolv.conf': textFile(stubResolvConf),
  '/etc/security/limits.conf': textFile('#<domain>      <type>  <item>         <value>\n'),
  '/etc/services': textFile(
    Object.entries(services)
      .map(([name, port]) => `${name}\t\t${port}\n`)
      .join(''),
  ),
  '/etc/shells': textFile('# /etc/shells: valid login shells\n/bin/sh\n/usr/bin/sh\n/bin/bash\n/usr/bin/bash\n'),
  '/etc/skel': directoryEntry(),
  '/etc/ssh/sshd_config': textFile(sshd),
  '/etc/ssh/sshd_config.d': directoryEntry(),
  '/etc/ssl/certs': directoryEntry(),
  '/etc/ssl/private': directoryEntry(0o710),
  '/etc/sudoers.d': directoryEntry(0o750),
  '/etc/sysctl.conf': textFile(
    '# Kernel parameters that are set at boot. See also /etc/sysctl.d/ and sysctl.conf(5).\n\n#net.ipv4.ip_forward=1\n#net.ipv6.conf.all.forwarding=1\n',
  ),
  '/etc/sysctl.d': directoryEntry(),
  '/etc/systemd/journald.conf': commentedConfig(
    'Journal',
    'Storage=auto',
    'Compress=yes',
    'SystemMaxUse=',
    'MaxRetentionSec=0',
  ),
  '/etc/systemd/logind.conf': commentedConfig('Login', 'NAutoVTs=6', 'KillUserProcesses=no'),
  '/etc/systemd/resolved.conf': commentedConfig('Resolve', 'DNS=', 'FallbackDNS=', 'Domains='),
  '/etc/systemd/system.conf': commentedConfig(
    'Manager',
    'LogLevel=info',
    'DefaultTimeoutStartSec=90s',
    'DefaultTimeoutStopSec=90s',
  ),
  '/etc/systemd/timesyncd.conf': commentedConfig('Time', 'NTP='),
  '/etc/timezone': textFile('Etc/UTC\n'),
};

const stamp = (at: number): string => new Date(at).toISOString().slice(0, 19).replace('T', ' ');

const formatDpkgLog = ({ packages = {}, installedAt, bootedAt }: HostState): string =>
  Object.entries(packages)
    .map(([name, { version }]) => `${stamp(installedAt ?? bootedAt)} status installed ${name}:amd64 ${version}\n`)
    .join('');

/** The files of the kernel package. `$release` is a placeholder for the kernel release. */
const kernel: Readonly<Record<string, BaseFileSource>> = {
  ...Object.fromEntries(
    ['System.map', 'config', 'initrd.img', 'vmlinuz'].map((name) => [`/boot/${name}-$release`, textFile('')]),
  ),
  '/boot/grub': directoryEntry(),
  '/usr/lib/modules/$release/kernel/fs/overlayfs/overlay.ko': executableFile('overlay'),
  '/usr/lib/modules/$release/kernel/net/bridge/br_netfilter.ko': executableFile('br_netfilter'),
  '/usr/lib/modules/$release/modules.dep': textFile(
    'kernel/fs/overlayfs/overlay.ko:\nkernel/net/bridge/br_netfilter.ko: kernel/net/bridge/bridge.ko\n',
  ),
};

const otherFiles: Readonly<Record<string, BaseFileSource>> = {
  '/home': directoryEntry(),
  '/lib': symlinkFile('usr/lib'),
  '/lib64': symlinkFile('usr/lib64'),
  '/lost+found': directoryEntry(0o700),
  '/media': directoryEntry(),
  '/run/lock': directoryEntry(0o1777),
  '/run/sshd': directoryEntry(),
  '/run/systemd/resolve/resolv.conf': textFile('nameserver 1.1.1.1\nsearch .\n'),
  '/run/systemd/resolve/stub-resolv.conf': textFile(stubResolvConf),
  '/run/systemd/sessions/1': textFile('# This is private data. Do not parse.\nACTIVE=1\nSTATE=active\nREMOTE=1\n'),
  '/run/user': directoryEntry(),
  '/usr/games': directoryEntry(),
  '/usr/include': directoryEntry(),
  '/usr/lib/os-release': textFile(
    'PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"\nNAME="Debian GNU/Linux"\nVERSION_ID="12"\nVERSION="12 (bookworm)"\nVERSION_CODENAME=bookworm\nID=debian\n',
  ),
  '/usr/lib/systemd/resolv.conf': textFile(stubResolvConf),
  '/usr/lib/systemd/systemd': executableFile('systemd', 96_936),
  '/usr/lib/systemd/systemd-journald': executableFile('systemd-journald', 182_976),
  '/usr/lib/systemd/systemd-resolved': executableFile('systemd-resolved', 477_888),
  '/usr/lib64': directoryEntry(),
  ...Object.fromEntries(
    ['bin', 'etc', 'games', 'include', 'lib', 'sbin', 'share', 'src'].map((name) => [
      `/usr/local/${name}`,
      directoryEntry(),
    ]),
  ),
  '/usr/sbin/cron': executableFile('cron', 55_680),
  '/usr/sbin/sshd': executableFile('sshd', 1_211_512),
  '/usr/share/bash-completion/bash_completion': textFile(
    '# The simulated shell has programmable completion built in.\n',
  ),
  '/usr/share/bash-completion/completions': directoryEntry(),
  '/usr/share/ca-certificates': directoryEntry(),
  '/usr/share/doc': directoryEntry(),
  '/usr/share/keyrings': directoryEntry(),
  '/usr/share/man': directoryEntry(),
  '/usr/share/zoneinfo/Etc/UTC': textFile('TZif2\0\nUTC0\n'),
  '/usr/src': directoryEntry(),
  '/var/backups': directoryEntry(),
  '/var/cache/apt/archives': directoryEntry(),
  '/var/lib/apt/lists': directoryEntry(),
  '/var/lib/dpkg/status': ({ packages = {} }) =>
    textFile(
      Object.entries(packages)
        .map(
          ([name, { version, held }]) =>
            `Package: ${name}\nStatus: ${held ? 'hold' : 'install'} ok installed\nArchitecture: amd64\nVersion: ${version}\n\n`,
        )
        .join(''),
    ),
  '/var/local': directoryEntry(0o2775, 'staff'),
  '/var/lock': symlinkFile('/run/lock'),
  '/var/log/alternatives.log': textFile(''),
  '/var/log/apt/history.log': textFile(''),
  '/var/log/btmp': textFile('', 0o660, 'utmp'),
  '/var/log/dpkg.log': (host) => textFile(formatDpkgLog(host)),
  '/var/log/faillog': textFile(''),
  '/var/log/journal': directoryEntry(0o2755, 'systemd-journal'),
  '/var/log/lastlog': textFile('', 0o664, 'utmp'),
  '/var/log/private': directoryEntry(0o700),
  '/var/log/wtmp': textFile('', 0o664, 'utmp'),
  '/var/mail': directoryEntry(0o2775, 'mail'),
  '/var/opt': directoryEntry(),
  '/var/run': symlinkFile('/run'),
  '/var/spool/cron': directoryEntry(),
  '/var/tmp': directoryEntry(0o1777),
};

export const debianFiles: Readonly<Record<string, BaseFileSource>> = { ...etc, ...kernel, ...otherFiles };
