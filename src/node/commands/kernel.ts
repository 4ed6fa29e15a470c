// sysctl, modprobe and lsmod: read and change the state of a host's running kernel.
import {
  type HostState,
  type KernelState,
  listSysctlFiles,
  loadModule,
  normalizeModuleName,
  normalizeSysctlName,
  parseSysctlFile,
  readFile,
  recordSysctlNotices,
  setParameter,
  unloadModule,
} from '#linux/host/index.ts';
import { type CommandCall, defineSyncTool, syncCommand } from '#linux/shell/index.ts';
import { type HostMachine, machineOf } from './commandEnvironment.ts';

export const kernelOf = ({ shell }: CommandCall): { machine: HostMachine; host: HostState; kernel: KernelState } => {
  const machine = machineOf({ shell });
  const { host } = machine;
  host.kernel ??= { parameters: {}, modules: [], swaps: [] };
  return { machine, host, kernel: host.kernel };
};

interface SysctlContext {
  call: CommandCall;
  kernel: KernelState;
  isRoot: boolean;
  show(name: string): void;
  quiet: boolean;
  ignoresUnknownKeys: boolean;
}

const reportUnknownKey = ({ call, ignoresUnknownKeys }: SysctlContext, name: string): number => {
  if (ignoresUnknownKeys) return 0;
  call.err.push(`sysctl: cannot stat /proc/sys/${name.replaceAll('.', '/')}: No such file or directory\n`);
  return 1;
};

function assign(settings: SysctlContext, name: string, value: string): number {
  const { call, kernel, isRoot } = settings;
  if (!Object.hasOwn(kernel.parameters, name)) return reportUnknownKey(settings, name);
  if (!isRoot) {
    call.err.push(`sysctl: permission denied on key "${name}"\n`);
    return 1;
  }
  setParameter(kernel, name, value);
  recordSysctlNotices(kernelOf(call).host);
  if (!settings.quiet) settings.show(name);
  return 0;
}

function applySysctlFile(settings: SysctlContext, path: string): number {
  const { call } = settings;
  const { host } = kernelOf(call);
  const text = readFile(host, call.shell.resolve(path));
  if (text === undefined) {
    call.err.push(`sysctl: cannot open "${path}": No such file or directory\n`);
    return 1;
  }
  return parseSysctlFile(text).reduce((status, { name, value }) => assign(settings, name, value) || status, 0);
}

function processArgument(settings: SysctlContext, word: string): number {
  const equals = word.indexOf('=');
  if (equals > 0)
    return assign(settings, normalizeSysctlName(word.slice(0, equals).trim()), word.slice(equals + 1).trim());
  const name = normalizeSysctlName(word);
  if (!Object.hasOwn(settings.kernel.parameters, name)) return reportUnknownKey(settings, name);
  settings.show(name);
  return 0;
}

const sysctlOptions = [
  'a|A|X|all',
  'e|ignore',
  'N|names',
  'n|values',
  'p|f|load=?',
  'q|quiet',
  'system',
  'w|write',
  'o',
  'x',
];

export const sysctl = defineSyncTool(sysctlOptions, (call, flags) => {
  const { machine, host, kernel } = kernelOf(call);
  const words = [...flags.values('p').filter(Boolean), ...flags.words];
  const show = (name: string): void => {
    const value = kernel.parameters[name];
    call.out.push(`${flags.has('N') ? name : flags.has('n') ? value : `${name} = ${value}`}\n`);
  };
  const settings: SysctlContext = {
    call,
    kernel,
    isRoot: machine.user === 'root',
    show,
    quiet: flags.has('q'),
    ignoresUnknownKeys: flags.has('e'),
  };
  if (flags.has('system')) {
    const paths = listSysctlFiles(host);
    call.out.push(paths.map((path) => `* Applying ${path} ...\n`).join(''));
    return paths.reduce((status, path) => applySysctlFile(settings, path) || status, 0);
  }

  if (flags.has('p'))
    return (words.length > 0 ? words : ['/etc/sysctl.conf']).reduce(
      (status, path) => applySysctlFile(settings, path) || status,
      0,
    );

  if (flags.has('a')) for (const name of Object.keys(kernel.parameters).sort()) show(name);
  else if (words.length === 0) {
    call.err.push('Usage:\n sysctl [options] [variable[=value] ...]\n');
    return 1;
  }

  return words.reduce((status, word) => processArgument(settings, word) || status, 0);
});

/** The modules shipped with the kernel package, and their sizes. */
const moduleSizes: Readonly<Record<string, number>> = {
  bridge: 421888,
  br_netfilter: 32768,
  dummy: 12288,
  ip_tables: 32768,
  ip_vs: 221184,
  ip_vs_rr: 12288,
  ip_vs_sh: 12288,
  ip_vs_wrr: 12288,
  ip6_tables: 36864,
  iptable_filter: 12288,
  iptable_nat: 12288,
  nf_conntrack: 196608,
  nf_nat: 61440,
  nf_tables: 376832,
  overlay: 212992,
  stp: 12288,
  tcp_bbr: 20480,
  veth: 45056,
  vxlan: 155648,
  xt_conntrack: 12288,
};

export const lsmod = syncCommand((call) => {
  const { kernel } = kernelOf(call);
  const rows = kernel.modules
    .toReversed()
    .map((name) => `${name.padEnd(19)} ${String(moduleSizes[name] ?? 16384).padStart(8)}  0\n`);
  call.out.push(`Module                  Size  Used by\n${rows.join('')}`);
  return 0;
});

const modprobeOptions = ['a|all', 'r|remove', 'n|dry-run|show', 'q|quiet', 'v|verbose', 'f|force', 'i|ignore-install'];

export const modprobe = defineSyncTool(modprobeOptions, (call, { has, words }) => {
  const { machine, host, kernel } = kernelOf(call);
  const removes = has('r');
  const several = removes || has('a');
  if (words.length === 0) {
    call.err.push('modprobe: ERROR: missing parameters. See -h.\n');
    return 1;
  }
  for (const word of several ? words : words.slice(0, 1)) {
    const name = normalizeModuleName(word);
    const fault = !Object.hasOwn(moduleSizes, name)
      ? `FATAL: Module ${word} not found in directory /lib/modules/${host.facts.kernelVersion}`
      : machine.user === 'root' || has('n')
        ? undefined
        : `ERROR: could not ${removes ? 'remove' : 'insert'} '${name}': Operation not permitted`;
    if (fault) {
      if (!has('q')) call.err.push(`modprobe: ${fault}\n`);
      return 1;
    }
    if (has('n')) continue;
    if (removes) unloadModule(kernel, name);
    else loadModule(kernel, name);
  }
  return 0;
});
