// apk and apt in containers. Installing a package adds its programs to /usr/bin.
import { getOwn } from '#lib/json.ts';
import { formatLimitNotice } from '#lib/unsimulated/notice.ts';
import type { CommandCall, ShellCommand } from '#linux/shell/index.ts';
import { procps } from '../../images/image.ts';
import { operandsOf, printLines, sleepFor } from './common.ts';

/** The programs that each package provides. Any other package provides one program of the same name. */
const programsByPackage: Readonly<Record<string, readonly string[]>> = {
  'bind-tools': ['dig', 'host'],
  dnsutils: ['dig', 'host', 'nslookup'],
  'bind9-dnsutils': ['dig', 'host', 'nslookup'],
  'iputils-ping': ['ping'],
  iputils: ['ping'],
  procps: [...procps, 'pkill', 'vmstat', 'watch'],
  psmisc: ['fuser', 'killall'],
  netcat: ['nc'],
  'netcat-openbsd': ['nc'],
  'netcat-traditional': ['nc'],
  'net-tools': ['netstat', 'ifconfig'],
  iproute2: ['ip', 'ss'],
  vim: ['vi', 'vim'],
};

/** The contents of an installed program's file. The shell runs this script only if the program is not simulated. */
const placeholderScript = `echo "${formatLimitNotice(`\${0##*/} in this image`).trimEnd()}" >&2; exit 1\n`;

function install({ shell }: CommandCall, packages: readonly string[]): void {
  for (const name of packages)
    for (const program of getOwn(programsByPackage, name) ?? [name]) {
      shell.machine.files.write(`/usr/bin/${program}`, placeholderScript);
      shell.machine.files.chmod(`/usr/bin/${program}`, 0o755);
    }
}

const apk: ShellCommand = function* (call) {
  const [command, ...packages] = operandsOf(call.args, ['--repository', '-X']);
  if (command === 'add') {
    const lines = [
      'fetch https://dl-cdn.alpinelinux.org/alpine/v3.22/main/x86_64/APKINDEX.tar.gz',
      'fetch https://dl-cdn.alpinelinux.org/alpine/v3.22/community/x86_64/APKINDEX.tar.gz',
    ];
    install(call, packages);
    yield* sleepFor(call, 1200);
    return printLines(call, [
      ...lines,
      ...packages.map((name, i) => `(${i + 1}/${packages.length}) Installing ${name}`),
      'Executing busybox-1.37.0-r19.trigger',
      `OK: ${8 + packages.length * 5} MiB in ${16 + packages.length} packages`,
    ]);
  }
  return printLines(call, ['OK: 26142 distinct packages available']);
};

const apt: ShellCommand = function* (call) {
  const [command, ...packages] = operandsOf(call.args, []);
  if (command === 'update') {
    yield* sleepFor(call, 2500);
    return printLines(call, [
      'Get:1 http://deb.debian.org/debian trixie InRelease [140 kB]',
      'Get:2 http://deb.debian.org/debian trixie/main amd64 Packages [9669 kB]',
      'Fetched 9809 kB in 2s (4905 kB/s)',
      'Reading package lists...',
    ]);
  }
  if (command !== 'install') return 0;
  install(call, packages);
  yield* sleepFor(call, 3500);
  return printLines(call, [
    'Reading package lists...',
    'Building dependency tree...',
    'Reading state information...',
    'The following NEW packages will be installed:',
    `  ${packages.join(' ')}`,
    `0 upgraded, ${packages.length} newly installed, 0 to remove and 0 not upgraded.`,
    ...packages.map((name) => `Setting up ${name} ...`),
  ]);
};

export const packageTools: Readonly<Record<string, ShellCommand>> = { apk, apt, 'apt-get': apt };
