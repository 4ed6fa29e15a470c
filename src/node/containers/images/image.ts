// The definition of a simulated container image. Each image has a separate file or directory, which `index.ts`
// re-exports.

import type { Instant } from '#lib/sim/index.ts';
import type { ShellCommand } from '#linux/shell/index.ts';
import type { ContainerProgram, ContainerStartContext } from '../program.ts';
import { createServingProgram } from '../serving.ts';
import type { ClientRepl } from '../shell/repl.ts';

export type Distribution = 'alpine' | 'debian' | 'ubuntu' | 'oracle';

/** An image's repository in a registry. */
export interface ImageRepository {
  /**
   * Matches the tags that exist. If the project is maintained, include the versions of the next years, but no absurd
   * ones: tasks rely on tags such as `nginx:1.92` and `busybox:1.63` being missing.
   */
  tags: RegExp;
  /** Each tag also exists with the name of a release of these distributions, as in `1.27-alpine3.21`. */
  distributions?: readonly Distribution[];
  /** The download size. */
  megabytes: number;
}

/** Creates a program whose behavior is derived from its start parameters, usually a server. */
export type ProgramFactory = (start: ContainerStartContext) => ContainerProgram;

/** The base system under an image's programs: none (scratch), or a distribution with a shell and basic utilities. */
export type ImageBaseSystem = 'scratch' | 'busybox' | 'alpine' | 'debian';

export interface Image {
  /** Repositories by their familiar names: `nginx`, `curlimages/curl`, `registry.k8s.io/pause`. */
  repositories: Readonly<Record<string, ImageRepository>>;
  system: ImageBaseSystem;
  entrypoint?: readonly string[];
  command?: readonly string[];
  /** The entrypoint script passes arguments that do not name a program to the image's main program. */
  takesWords?: true;
  /** The image's servers, by name or path. */
  programs?: Readonly<Record<string, ProgramFactory>>;
  /** Runs instead of any program that the container starts and the image does not have. */
  fallbackProgram?: ProgramFactory;
  /** The image's clients and other programs that run to completion. */
  commands?: Readonly<Record<string, ShellCommand>>;
  /** Interactive modes of those commands, for use at a terminal. */
  repls?: Readonly<Record<string, ClientRepl>>;
  bash?: true | undefined;
  /** Basic utilities that the image omits. */
  missingTools?: readonly string[] | undefined;
  /** Additional tools that the image includes, such as curl or dig. One that is not simulated prints a notice. */
  has?: readonly string[];
  files?: Readonly<Record<string, string>>;
  /** The default UID when the Pod specifies none. Defaults to root. */
  user?: number;
  /** Set when the image specifies its user by name, in which case the kubelet cannot verify that it is non-root. */
  userName?: string;
  /** The working directory. */
  directory?: string;
  /** Returns the image's environment variables. Some depend on the tag's version. */
  env?(image: string): Readonly<Record<string, string>>;
  /** The server's resource usage while idle, in millicores and MiB. */
  idle?: readonly [cpu: number, memory: number];
  /** Returns the server's error output when its port is in use or it is not permitted to bind it. */
  cannotListen?(port: number, reason: string, at: Instant): readonly string[];
  /** The user that the entrypoint switches to when started as root. */
  becomes?: string;
  /**
   * Paths that the server must write at startup, each with its error output on failure. Undefined output means that it
   * continues anyway.
   */
  writes?: Readonly<Record<string, (reason: string, at: Instant, error: number) => readonly string[] | undefined>>;
  /** CPU cost in millicores of one request per second. */
  perRequest?: number;
  /** nslookup uses the C library instead of querying the DNS server directly, as in BusyBox before 1.29. */
  oldNslookup?: true;
  /** Returns the overrides for a specific tag. */
  variant?(tag: string): Partial<Image>;
}

/** For each base system, the tools that are absent unless the image lists them in `has`. */
const optionalTools: Readonly<Record<Exclude<ImageBaseSystem, 'scratch'>, readonly string[]>> = (() => {
  const nowhere = ['curl', 'dig', 'host', 'jq', 'netcat', 'ss', 'stress', 'stress-ng', 'tcpdump', 'vmstat', 'yq'];
  const ofGnu = [
    'column',
    'envsubst',
    'file',
    'findmnt',
    'gawk',
    'join',
    'lsblk',
    'lscpu',
    'mawk',
    'numfmt',
    'zegrep',
    'zfgrep',
    'zgrep',
  ];
  const alpine = [...nowhere, ...ofGnu, 'apt', 'apt-get'];
  return {
    busybox: [...alpine, 'apk'],
    alpine,
    debian: [...nowhere, 'apk', 'arp', 'busybox', 'fuser', 'lsof', 'route', 'traceroute'],
  };
})();

/** Whether an image includes a tool, assuming that the tool is simulated at all. */
export const hasTool = (
  { system, has = [], missingTools = [] }: Pick<Image, 'system' | 'has' | 'missingTools'>,
  name: string,
): boolean =>
  system !== 'scratch' &&
  (has.includes(name) || !(optionalTools[system].includes(name) || missingTools.includes(name)));

/** Programs of the real base systems that are not simulated in containers. */
const commonPrograms =
  'blkid chpasswd dmesg flock ionice logger losetup mkfifo mknod nsenter passwd renice setsid shred stty taskset unshare';
const busyboxApplets = `${commonPrograms} addgroup adduser arping brctl bunzip2 bzip2 cal cpio crontab dos2unix fdisk iostat ipcalc lsmod modprobe mpstat ping6 pmap pstree sysctl traceroute6 unzip vi whois`;
const realPrograms: Readonly<Record<ImageBaseSystem, readonly string[]>> = {
  scratch: [],
  busybox: busyboxApplets.split(' '),
  alpine: busyboxApplets.split(' '),
  debian: `${commonPrograms} groupadd useradd usermod`.split(' '),
};

/** Whether the real image has a program. Call it only for one that is not simulated. */
export const hasRealProgram = ({ system, has = [] }: Pick<Image, 'system' | 'has'>, name: string): boolean =>
  has.includes(name) || realPrograms[system].includes(name);

/** The tools of the procps package. */
export const procps = ['free', 'pgrep', 'ps', 'top', 'uptime'];

/** The tools that Debian slim images lack. */
export const missingFromDebianSlim = [
  'ping',
  'wget',
  'nslookup',
  'nc',
  'ip',
  'vi',
  'netstat',
  'telnet',
  'ifconfig',
  'httpd',
  'crond',
  ...procps,
];

/** Extracts the version from the tag (`1.27-alpine` → `1.27`). Returns undefined for tags such as `latest`. */
const parseTagVersion = (image: string): string | undefined => /:v?(\d+(?:\.\d+)*)[^:/]*$/.exec(image)?.[1];

/** Resolves an image's tag to the newest release of its series. `releases` must be sorted newest first. */
export function resolveImageVersion(image: string, releases: readonly string[]): string {
  const series = parseTagVersion(image);
  if (series === undefined) return releases[0] as string;
  const known = releases.find((release) => release === series || release.startsWith(`${series}.`));
  if (known) return known;

  // A later series is at its first release.
  const newest = (releases[0] ?? '').split('.').map(Number);
  const parts = series.split('.').map(Number);
  const differences = newest.map((part, i) => (parts[i] ?? 0) - part);
  const isLater = (differences.find(Boolean) ?? 0) > 0;
  return isLater ? series + '.0'.repeat(Math.max(newest.length - parts.length, 0)) : series;
}

/** Matches tags such as `latest`, `1.27` and `1.27-alpine`. */
export const anyVersionTags = /^(latest|stable|\d+(\.\d+){0,2}(-[a-z0-9.]+)*)$/;
/** Matches tags such as `v1.2.3`. */
export const releaseTags = /^v?\d+\.\d+\.\d+(-[a-z0-9.]+)?$/;

/** An image that no registry has, such as one that was imported on the node. It starts and keeps running. */
export const unknownImage: Image = {
  repositories: {},
  system: 'busybox',
  command: ['/docker-entrypoint.sh'],
  programs: { '/docker-entrypoint.sh': (start) => createServingProgram(start, { ports: [80, 8080] }) },
};
