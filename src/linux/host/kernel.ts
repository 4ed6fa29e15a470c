// A host's kernel state at boot: built-in defaults, plus the modules, parameters and swap areas configured in files.

import { programName } from './bootCommands.ts';
import { listConfigFiles, readFile } from './files.ts';
import { formatSettingNotice, recordNotices } from './notices.ts';
import type { HostState, KernelState } from './state.ts';
import { escapeUnitPath } from './swapUnits.ts';
import { unitFileState } from './unitFiles.ts';

/** Kernel defaults for the parameters that matter to Kubernetes. */
const defaultParameters: Readonly<Record<string, string>> = {
  'fs.file-max': '9223372036854775807',
  'fs.inotify.max_user_instances': '128',
  'fs.inotify.max_user_watches': '29505',
  'fs.nr_open': '1048576',
  'kernel.panic': '0',
  'kernel.panic_on_oops': '0',
  'kernel.pid_max': '4194304',
  'kernel.threads-max': '30376',
  'net.core.somaxconn': '4096',
  'net.ipv4.conf.all.rp_filter': '2',
  'net.ipv4.ip_forward': '0',
  'net.ipv4.ip_local_port_range': '32768\t60999',
  'net.ipv4.tcp_keepalive_time': '7200',
  'net.ipv4.tcp_syncookies': '1',
  'net.ipv6.conf.all.forwarding': '0',
  'net.netfilter.nf_conntrack_max': '131072',
  'vm.max_map_count': '65530',
  'vm.min_free_kbytes': '67584',
  'vm.overcommit_memory': '0',
  'vm.panic_on_oom': '0',
  'vm.swappiness': '60',
};

/** The parameters that each module adds when it is loaded. */
const moduleParameters: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  br_netfilter: {
    'net.bridge.bridge-nf-call-arptables': '1',
    'net.bridge.bridge-nf-call-ip6tables': '1',
    'net.bridge.bridge-nf-call-iptables': '1',
  },
};

const configDirectories = (name: string): string[] =>
  ['/etc', '/run', '/usr/local/lib', '/usr/lib'].map((prefix) => `${prefix}/${name}`);

const linesOf = (text: string | undefined, comments: RegExp): string[] =>
  (text ?? '')
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !comments.test(line));

/** Normalizes `net/ipv4/ip_forward` to `net.ipv4.ip_forward`. */
export const normalizeSysctlName = (text: string): string => (text.includes('/') ? text.replaceAll('/', '.') : text);

export const normalizeModuleName = (text: string): string => text.replaceAll('-', '_');

/** Loads a module and adds its parameters. */
export function loadModule(kernel: KernelState, name: string): void {
  const known = normalizeModuleName(name);
  if (!kernel.modules.includes(known)) kernel.modules.push(known);
  kernel.parameters = { ...moduleParameters[known], ...kernel.parameters };
}

export function unloadModule(kernel: KernelState, name: string): void {
  const known = normalizeModuleName(name);
  kernel.modules = kernel.modules.filter((each) => each !== known);
  for (const parameter in moduleParameters[known]) delete kernel.parameters[parameter];
}

/** The sysctl configuration files, in the order in which they are applied. */
export const listSysctlFiles = (host: HostState): string[] =>
  [...listConfigFiles(host, configDirectories('sysctl.d')), '/etc/sysctl.conf'].filter(
    (path) => host.files[path] !== undefined,
  );

export const parseSysctlFile = (text: string | undefined): { name: string; value: string }[] =>
  linesOf(text, /^[#;]/).flatMap((line) => {
    const [, name, value = ''] = /^-?([^=\s]+)\s*=\s*(.*)$/.exec(line) ?? [];
    return name === undefined ? [] : [{ name: normalizeSysctlName(name), value: value.trim() }];
  });

/** Returns false if the parameter does not exist, for example because its module is not loaded. */
export function setParameter(kernel: KernelState, name: string, value: string): boolean {
  if (!Object.hasOwn(kernel.parameters, name)) return false;
  kernel.parameters[name] = value;
  return true;
}

/** The values that would break a real node, by exhausting its memory, files, PIDs or connection table. */
const harmfulValues = new Map<string, (value: number) => boolean>([
  ['fs.file-max', (value) => value < 4096],
  ['fs.inotify.max_user_instances', (value) => value < 16],
  ['fs.inotify.max_user_watches', (value) => value < 1024],
  ['kernel.pid_max', (value) => value < 1024],
  ['kernel.threads-max', (value) => value < 1024],
  ['net.netfilter.nf_conntrack_max', (value) => value > 0 && value < 1024],
  ['vm.max_map_count', (value) => value < 1024],
  ['vm.min_free_kbytes', (value) => value > 1_000_000],
  ['vm.overcommit_memory', (value) => value === 2],
]);

/** Call after setting parameters: reports those whose effect is not simulated. */
export function recordSysctlNotices(host: HostState): void {
  for (const [name, value] of Object.entries(host.kernel?.parameters ?? {}))
    if (harmfulValues.get(name)?.(Number(value)))
      recordNotices(host, [formatSettingNotice('sysctl', `${name}=${value}`)]);
}

/** The swap areas in /etc/fstab, excluding `noauto` entries and missing swap files. */
export const listFstabSwaps = (host: HostState): string[] =>
  linesOf(readFile(host, '/etc/fstab'), /^#/).flatMap((line) => {
    const [device = '', , type, options = ''] = line.split(/\s+/);
    const exists = !device.startsWith('/') || device.startsWith('/dev/') || host.files[device] !== undefined;
    return type === 'swap' && !options.split(',').includes('noauto') && exists ? [device] : [];
  });

/**
 * Masking swap.target, or the unit that systemd generates for an fstab entry (`/var/swapfile` becomes
 * var-swapfile.swap), keeps swap off at boot.
 */
function isSwapMasked(host: HostState, area: string): boolean {
  const unit = `${escapeUnitPath(area)}.swap`;
  return ['swap.target', unit].some((name) => unitFileState(host, name) === 'masked');
}

function applyParameterFiles(host: HostState, kernel: KernelState, paths: readonly string[]): void {
  for (const path of paths)
    for (const { name, value } of parseSysctlFile(readFile(host, path))) setParameter(kernel, name, value);
}

/** By the unit that runs each step. Modules come first, because some parameters exist only once theirs is loaded. */
export const kernelBootSteps: Readonly<Record<string, (host: HostState, kernel: KernelState) => void>> = {
  'systemd-modules-load'(host, kernel) {
    for (const path of listConfigFiles(host, configDirectories('modules-load.d')))
      for (const name of linesOf(readFile(host, path), /^[#;]/)) loadModule(kernel, name);
  },
  'systemd-sysctl': (host, kernel) => applyParameterFiles(host, kernel, listSysctlFiles(host)),
};

export function bootKernel(host: HostState): void {
  const kernel: KernelState = {
    parameters: { ...defaultParameters },
    modules: [],
    swaps: listFstabSwaps(host).filter((area) => !isSwapMasked(host, area)),
  };
  for (const [unit, run] of Object.entries(kernelBootSteps))
    if (unitFileState(host, unit) !== 'masked') run(host, kernel);
  host.kernel = kernel;
}

const procWrite = /^(\S+) (?:> ?|\| tee )\/proc\/sys\/(\S+)/;

export const isKernelCommand = ([path = '', ...args]: readonly string[]): boolean =>
  programName(path) === 'echo' ? procWrite.test(args.join(' ')) : /^(modprobe|swapoff|sysctl)$/.test(programName(path));

/** Applies a command that runs at boot, if `isKernelCommand` is true for it. */
export function applyKernelCommand(host: HostState, [path = '', ...args]: readonly string[]): void {
  const { kernel } = host;
  if (!kernel) return;

  const program = programName(path);
  const has = (...flags: string[]): boolean => args.some((arg) => flags.includes(arg));
  const operands = args.filter((arg) => !/^(-|\d?>)/.test(arg));
  if (program === 'modprobe')
    for (const name of has('-a', '--all') ? operands : operands.slice(0, 1))
      (has('-r', '--remove') ? unloadModule : loadModule)(kernel, name);

  if (program === 'swapoff')
    kernel.swaps = has('-a', '--all') ? [] : kernel.swaps.filter((area) => !operands.includes(area));
  if (program === 'sysctl') {
    if (has('--system')) applyParameterFiles(host, kernel, listSysctlFiles(host));
    else if (has('-p', '--load'))
      applyParameterFiles(host, kernel, operands.length > 0 ? operands : ['/etc/sysctl.conf']);
    else for (const { name, value } of parseSysctlFile(operands.join('\n'))) setParameter(kernel, name, value);
  }

  const [, value, name] = (program === 'echo' && procWrite.exec(args.join(' '))) || [];
  if (value !== undefined && name !== undefined) setParameter(kernel, normalizeSysctlName(name), value);
}
