// Kernel-provided files: /dev and the commonly inspected parts of /proc and /sys. Per-process directories are in
// processFiles.ts.
import { textBefore } from '#lib/strings.ts';
import { parseKibibytes, swapAreaKiB } from '../memory.ts';
import type { HostFile, HostState } from '../state.ts';
import { type BaseFileSource, deviceFile, directoryEntry, symlinkFile, textFile } from './tree.ts';

/** The kernel build string printed by `uname -v`. */
export const kernelBuild = '#1 SMP PREEMPT_DYNAMIC Debian 6.1.140-1 (2025-05-22)';

const readOnlyMode = 0o444;
const dynamicFile =
  (of: (host: HostState) => string, mode = readOnlyMode) =>
  (host: HostState): HostFile =>
    textFile(of(host), mode);

const flags =
  'fpu vme de pse tsc msr pae mce cx8 apic sep mtrr pge mca cmov pat pse36 clflush mmx fxsr sse sse2 ss ht syscall nx pdpe1gb rdtscp lm constant_tsc rep_good nopl xtopology nonstop_tsc cpuid tsc_known_freq pni pclmulqdq ssse3 fma cx16 pcid sse4_1 sse4_2 x2apic movbe popcnt aes xsave avx f16c rdrand hypervisor lahf_lm abm';

function processor(index: number, all: number): string {
  const facts = {
    processor: index,
    vendor_id: 'GenuineIntel',
    'cpu family': 6,
    model: 85,
    'model name': 'Intel(R) Xeon(R) Platinum 8259CL CPU @ 2.50GHz',
    stepping: 7,
    'cpu MHz': '2499.998',
    'cache size': '36608 KB',
    'physical id': 0,
    siblings: all,
    'core id': index,
    'cpu cores': all,
    fpu: 'yes',
    flags,
    bogomips: '4999.99',
  };
  return `${Object.entries(facts)
    .map(([name, value]) => `${name.padEnd(8)}\t: ${value}\n`)
    .join('')}\n`;
}

const cpuinfo = ({ facts }: HostState): string =>
  Array.from({ length: Number(facts.cpu) }, (_, i) => processor(i, Number(facts.cpu))).join('');

const swaps = (host: HostState): string =>
  `Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n${(host.kernel?.swaps ?? []).map((area, i) => `${area.padEnd(40)}${area.startsWith('/dev/') ? 'partition' : 'file\t'}\t${swapAreaKiB(host, area)}\t\t0\t\t${-2 - i}\n`).join('')}`;

export const kernelFiles: Readonly<Record<string, BaseFileSource>> = {
  '/proc/cmdline': dynamicFile(
    ({ facts }) =>
      `BOOT_IMAGE=/boot/vmlinuz-${facts.kernelVersion} root=/dev/vda1 ro console=tty0 console=ttyS0,115200\n`,
  ),
  '/proc/cpuinfo': dynamicFile(cpuinfo),
  '/proc/filesystems': textFile(
    'nodev\tsysfs\nnodev\ttmpfs\nnodev\tproc\nnodev\tcgroup2\nnodev\tdevpts\n\text4\nnodev\toverlay\n',
    readOnlyMode,
  ),
  '/proc/modules': dynamicFile(({ kernel }) =>
    (kernel?.modules ?? []).map((name) => `${name} 36864 0 - Live 0x0000000000000000\n`).join(''),
  ),
  '/proc/mounts': symlinkFile('self/mounts'),
  '/proc/partitions': dynamicFile(
    ({ facts }) =>
      `major minor  #blocks  name\n\n 254        0 ${parseKibibytes(facts.ephemeralStorage) + 262_144} vda\n 254        1 ${parseKibibytes(facts.ephemeralStorage)} vda1\n`,
  ),
  '/proc/swaps': dynamicFile(swaps),
  '/proc/version': dynamicFile(
    ({ facts }) => `Linux version ${facts.kernelVersion} (debian-kernel@lists.debian.org) ${kernelBuild}\n`,
  ),
  '/proc/sys/kernel/hostname': dynamicFile(({ name }) => `${name}\n`, 0o644),
  '/proc/sys/kernel/osrelease': dynamicFile(({ facts }) => `${facts.kernelVersion}\n`),
  '/proc/sys/kernel/ostype': textFile('Linux\n', readOnlyMode),
  '/proc/sys/kernel/random/boot_id': dynamicFile(({ facts }) => `${facts.bootID}\n`),
  '/proc/sys/kernel/version': textFile(`${kernelBuild}\n`, readOnlyMode),
  '/sys/class/dmi/id/product_uuid': dynamicFile(({ facts }) => `${facts.systemUUID}\n`, 0o400),
  '/sys/fs/cgroup/cgroup.controllers': textFile('cpuset cpu io memory hugetlb pids rdma misc\n', readOnlyMode),
  '/sys/fs/cgroup/cgroup.subtree_control': textFile('cpuset cpu io memory hugetlb pids rdma misc\n', 0o644),
  '/sys/module': directoryEntry(),
  '/dev/console': deviceFile('character', 5, 1, 0o600),
  '/dev/core': symlinkFile('/proc/kcore'),
  '/dev/fd': directoryEntry(),
  '/dev/full': deviceFile('character', 1, 7),
  '/dev/kmsg': deviceFile('character', 1, 11, 0o644),
  '/dev/mqueue': directoryEntry(0o1777),
  '/dev/null': deviceFile('character', 1, 3),
  '/dev/ptmx': deviceFile('character', 5, 2, 0o666, 'tty'),
  '/dev/pts': directoryEntry(),
  ...Object.fromEntries(
    ['stdin', 'stdout', 'stderr'].map((name) => [`/dev/${name}`, deviceFile('character', 136, 0, 0o620, 'tty')]),
  ),
  '/dev/random': deviceFile('character', 1, 8),
  '/dev/shm': directoryEntry(0o1777),
  '/dev/tty': deviceFile('character', 5, 0, 0o666, 'tty'),
  '/dev/ttyS0': deviceFile('character', 4, 64, 0o660, 'dialout'),
  '/dev/urandom': deviceFile('character', 1, 9),
  '/dev/vda': deviceFile('block', 254, 0, 0o660, 'disk'),
  '/dev/vda1': deviceFile('block', 254, 1, 0o660, 'disk'),
  '/dev/zero': deviceFile('character', 1, 5),
};

const sysctlRoot = '/proc/sys/';

/** Converts a /proc/sys path to a sysctl name such as `net.ipv4.ip_forward`; undefined for other paths. */
export const sysctlNameForPath = (path: string): string | undefined =>
  path.startsWith(sysctlRoot) ? path.slice(sysctlRoot.length).replaceAll('/', '.') : undefined;

/** Returns the file for a kernel parameter, or one of its parent directories under /proc/sys. */
export function sysctlFileAt({ kernel }: HostState, path: string): HostFile | undefined {
  const name = sysctlNameForPath(path);
  if (name === undefined || !kernel) return undefined;
  const value = kernel.parameters[name];
  if (value !== undefined) return textFile(`${value}\n`);
  return Object.keys(kernel.parameters).some((each) => each.startsWith(`${name}.`)) ? directoryEntry(0o555) : undefined;
}

export function listSysctlDirectory({ kernel }: HostState, path: string): string[] {
  const name = sysctlNameForPath(`${path}/`);
  if (name === undefined) return [];
  return Object.keys(kernel?.parameters ?? {}).flatMap((each) =>
    each.startsWith(name) ? [textBefore(each.slice(name.length), '.')] : [],
  );
}
