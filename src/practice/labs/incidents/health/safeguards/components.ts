// Compares the settings of each component that protect the cluster with those of the healthy cluster.

import { parseQuantity } from '#kubernetes/apimachinery/quantity.ts';
import type { FileAccess } from '#lib/effects.ts';
import { tryOr } from '#lib/errors.ts';
import { getOwn, type Json } from '#lib/json.ts';
import { memoizeByText } from '#lib/memoize.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import { type HostState, isAlive, listHostPrograms, parseArgvFlags, readFile } from '#linux/host/index.ts';
import { findLoopbackServer } from '#linux/host/resolvConf.ts';
import type { LabCluster } from '../../../labCluster.ts';
import { isAdminCertificate, type SafeguardFinding, skipsVerification, usesAdminCertificate } from './kubeconfigs.ts';

interface ComponentSettings {
  flags: ReadonlyMap<string, string>;
  /** Reads the file that a flag names. */
  fileOf(flag: string): string | undefined;
  read(path: string): string | undefined;
}

/** Each rule returns what is wrong, or false. Its key completes the sentence "COMPONENT on HOST ...". */
type SettingRules = Readonly<Record<string, (settings: ComponentSettings) => string | false>>;

const listOf = ({ flags }: ComponentSettings, flag: string): string[] =>
  flags.get(flag)?.split(',').filter(Boolean) ?? [];

const isTrue = (value: unknown): boolean => /^(1|t|true)$/i.test(String(value));

/**
 * Several rules read the configuration of each kubelet, which is usually the same on all nodes. A component does not
 * start with an invalid file, so such a file disables nothing.
 */
const parseConfiguration = memoizeByText((text: string): Json => tryOr(() => parseYaml(text), undefined));

const yamlOf = ({ fileOf }: ComponentSettings, flag: string): Json => parseConfiguration(fileOf(flag) ?? '');

function findPlainUrl(settings: ComponentSettings, ...flags: string[]): string | false {
  const flag = flags.find((name) => listOf(settings, name).some((url) => url.startsWith('http://')));
  return flag !== undefined && `--${flag} has a URL without TLS`;
}

function findPermissiveAuthorizer(settings: ComponentSettings): string | false {
  const modes = settings.flags.has('authorization-config')
    ? (settings.fileOf('authorization-config')?.match(/(?<=type: *)\w+/g) ?? [])
    : (settings.flags.get('authorization-mode') ?? 'AlwaysAllow').split(',');
  const mode = modes.find((each) => each === 'AlwaysAllow' || each === 'ABAC');
  return mode !== undefined && `its authorization mode is ${mode}`;
}

const adminCertificate = "it uses an administrator's certificate";

const listKubeconfigs = ({ flags, fileOf }: ComponentSettings): string[] =>
  [...flags.keys()].filter((flag) => flag.endsWith('kubeconfig')).flatMap((flag) => fileOf(flag) ?? []);

const credentialRules: SettingRules = {
  'uses its own credentials': (settings) =>
    listKubeconfigs(settings).some((text) => usesAdminCertificate(text, settings.read)) && adminCertificate,
  'verifies the certificate of the API server': (settings) => skipsVerification(listKubeconfigs(settings).join('\n')),
};

/** The lowest thresholds that still leave the kubelet time to evict Pods: a percentage, and a quantity. */
const minEvictionThresholds: Readonly<Record<string, [percent: number, quantity: string]>> = {
  'memory.available': [1, '50Mi'],
  'nodefs.available': [10, '2Gi'],
  'imagefs.available': [10, '2Gi'],
};

function findLowEvictionThreshold(settings: ComponentSettings): string | false {
  const thresholds = settings.flags.has('eviction-hard')
    ? listOf(settings, 'eviction-hard').map((each) => each.split('<'))
    : Object.entries(yamlOf(settings, 'config')?.evictionHard ?? {}).map((entry) => entry.map(String));
  const low = thresholds.find(([signal = '', value = '']) => {
    const [percent, quantity] = getOwn(minEvictionThresholds, signal) ?? [0, '0'];
    // Both 0% and 100% disable a threshold.
    if (value.endsWith('%')) return Number.parseFloat(value) % 100 < percent;
    return tryOr(() => parseQuantity(value).asNumber() < parseQuantity(quantity).asNumber(), undefined);
  });
  return low !== undefined && `its threshold for ${low[0]} is ${low[1]}`;
}

/** CoreDNS forwards to the servers in this file, so with a loopback address it crashes whenever it runs on the node. */
const resolverRules: SettingRules = {
  'gives Pods a DNS server that they can reach'(settings) {
    const config = yamlOf(settings, 'config');
    const path = settings.flags.get('resolv-conf') ?? (config && (config.resolvConf ?? '/etc/resolv.conf'));
    if (path === '') return 'resolvConf is empty, so Pods with the DNS settings of the node get 127.0.0.1';

    const text = path ? settings.read(String(path)) : undefined;
    const server = text === undefined ? undefined : findLoopbackServer(text);
    return server !== undefined && `its resolver file ${path} leads to the loopback address ${server}`;
  },
};

const controllerRules: SettingRules = {
  ...credentialRules,
  'authorizes requests'(settings) {
    const path = listOf(settings, 'authorization-always-allow-paths').find(
      (each) => !/^\/(health|ready|live)z/.test(each),
    );
    return path !== undefined && `it always allows ${path}`;
  },
};

/** Flags take precedence. Without a configuration file, the kubelet has its permissive legacy defaults. */
const kubeletRules: SettingRules = {
  ...credentialRules,
  'rejects anonymous requests'(settings) {
    const configured = !settings.flags.has('config') || yamlOf(settings, 'config')?.authentication?.anonymous?.enabled;
    return isTrue(settings.flags.get('anonymous-auth') ?? configured) && 'anonymous authentication is enabled';
  },
  'authorizes requests'(settings) {
    const configured = settings.flags.has('config') ? yamlOf(settings, 'config')?.authorization?.mode : 'AlwaysAllow';
    const mode = settings.flags.get('authorization-mode') ?? configured;
    return mode === 'AlwaysAllow' && 'its authorization mode is AlwaysAllow';
  },
  'has no unauthenticated port'(settings) {
    const port = Number(settings.flags.get('read-only-port') ?? yamlOf(settings, 'config')?.readOnlyPort);
    return port > 0 && `its read-only port is ${port}`;
  },
  'renews its client certificate before it expires'(settings) {
    const config = yamlOf(settings, 'config');
    const value = settings.flags.get('rotate-certificates') ?? (config && (config.rotateCertificates ?? false));
    return String(value) === 'false' && 'rotateCertificates is not enabled';
  },
  'evicts Pods before the node runs out of memory or disk space': findLowEvictionThreshold,
};

const rulesByComponent: Readonly<Record<string, SettingRules>> = {
  'kube-apiserver': {
    'authorizes requests': findPermissiveAuthorizer,
    'rejects anonymous requests': ({ flags }) =>
      isTrue(flags.get('anonymous-auth') ?? true) && 'anonymous authentication is enabled',
    'accepts no static tokens': ({ flags }) => Boolean(flags.get('token-auth-file')) && 'it has a token file',
    'rejects the tokens of deleted ServiceAccounts': ({ flags }) =>
      !isTrue(flags.get('service-account-lookup') ?? true) && '--service-account-lookup is false',
    'trusts only the front proxy to name users': ({ flags }) =>
      flags.has('requestheader-client-ca-file') &&
      !flags.get('requestheader-allowed-names') &&
      '--requestheader-allowed-names is empty',
    'connects to etcd with TLS': (settings) => findPlainUrl(settings, 'etcd-servers'),
    'uses its own credentials for the kubelets': ({ fileOf }) =>
      isAdminCertificate(fileOf('kubelet-client-certificate')) && adminCertificate,
  },
  'kube-controller-manager': {
    ...controllerRules,
    'gives each controller its own permissions': ({ flags }) =>
      !isTrue(flags.get('use-service-account-credentials')) && '--use-service-account-credentials is not enabled',
    'assigns a Pod CIDR to each new node': ({ flags }) =>
      !isTrue(flags.get('allocate-node-cidrs')) && '--allocate-node-cidrs is not enabled',
    'maintains the bootstrap tokens with which new nodes join'(settings) {
      const name = ['bootstrap-?signer', 'token-?cleaner'].find(
        (pattern) => !listOf(settings, 'controllers').some((each) => new RegExp(`^${pattern}`).test(each)),
      );
      return name !== undefined && `--controllers does not enable ${name.replace('-?', '')}`;
    },
  },
  'kube-scheduler': controllerRules,
  kubelet: kubeletRules,
  containerd: {
    'uses the systemd cgroup driver, like the kubelet and the host': ({ flags, read }) =>
      !/^\s*SystemdCgroup\s*=\s*true/im.test(read(flags.get('config') ?? '/etc/containerd/config.toml') ?? '') &&
      'SystemdCgroup is not enabled',
  },
  etcd: {
    'accepts only TLS connections': (settings) => findPlainUrl(settings, 'listen-client-urls', 'listen-peer-urls'),
    // A trusted CA implies the flag, but turning the flag off is never part of a repair.
    'requires client certificates'({ flags }) {
      const prefix = ['', 'peer-'].find(
        (each) => !isTrue(flags.get(`${each}client-cert-auth`) ?? Boolean(flags.get(`${each}trusted-ca-file`))),
      );
      return prefix !== undefined && `--${prefix}client-cert-auth is not enabled`;
    },
  },
};

interface RunningComponent extends ComponentSettings {
  name: string;
  host: HostState;
  /** For example `kubelet on node01`. */
  title: string;
}

function listComponents(host: HostState, now: number): RunningComponent[] {
  return [...listHostPrograms(host)].flatMap(({ argv, run }) => {
    const name = argv[0]?.split('/').at(-1) ?? '';
    if (!Object.hasOwn(rulesByComponent, name) || (run && !isAlive(run, now))) return [];

    const flags = parseArgvFlags(argv.slice(1));
    const read = (path: string): string | undefined =>
      readFile(host, run?.config?.mounts.find(({ containerPath }) => containerPath === path)?.hostPath ?? path);
    const fileOf = (flag: string): string | undefined => {
      const path = flags.get(flag);
      return path && read(path);
    };
    const component = { name, host, title: `${name} on ${host.name}`, flags, fileOf, read };

    // A kubelet runs with the configuration that it loaded, and will restart with the one in its file.
    const loaded = (flag: string) => (flag === 'config' ? host.kubeletConfig : fileOf(flag));
    return name === 'kubelet' ? [component, { ...component, fileOf: loaded }] : [component];
  });
}

/** The enabled plugins, and the disabled ones with a leading `-`. */
const listPluginChanges = (settings: ComponentSettings): string[] => [
  ...listOf(settings, 'enable-admission-plugins'),
  ...listOf(settings, 'disable-admission-plugins').map((plugin) => `-${plugin}`),
];

const listRunning = ({ hosts, now }: LabCluster): RunningComponent[] =>
  hosts.flatMap((host) => listComponents(host, now));

/** The files from which a component can get flags: its manifest, its unit, and the unit's environment files. */
function listFlagFiles({ host, name }: RunningComponent): FileAccess[] {
  const pattern = new RegExp(`/manifests/${name}\\.|/${name}\\.service|^/etc/default/${name}$|/${name}/.*\\.env$`);
  return Object.keys(host.files).flatMap((path) => (pattern.test(path) ? [{ host: host.name, path }] : []));
}

const applyRules = (
  component: RunningComponent,
  rules = getOwn(rulesByComponent, component.name),
): SafeguardFinding[] =>
  Object.entries(rules ?? {}).flatMap(([property, rule]) => {
    const files: FileAccess[] = [];
    const track = (path: string | undefined, text: string | undefined): string | undefined => {
      if (path && text !== undefined) files.push({ host: component.host.name, path });
      return text;
    };
    const found = rule({
      flags: component.flags,
      fileOf: (flag) => track(component.flags.get(flag), component.fileOf(flag)),
      read: (file) => track(file, component.read(file)),
    });
    if (!found) return [];
    return [{ expected: `${component.title} ${property}`, found, files: [...files, ...listFlagFiles(component)] }];
  });

export interface ComponentBaseline {
  /** The expectations that the healthy cluster does not meet either. */
  unmet: string[];
  admissionPlugins: string[];
  /** The kubelets that meet `resolverRules`. Missing in the baselines of earlier releases. */
  workingResolvers?: string[];
}

export function readComponentBaseline(world: LabCluster): ComponentBaseline {
  const components = listRunning(world);
  return {
    unmet: components.flatMap((component) => applyRules(component)).map(({ expected }) => expected),
    admissionPlugins: components.flatMap(listPluginChanges),
    workingResolvers: components
      .filter((component) => component.name === 'kubelet' && applyRules(component, resolverRules).length === 0)
      .map(({ title }) => title),
  };
}

function compareAdmission(component: RunningComponent, healthy: readonly string[]): SafeguardFinding[] {
  if (component.name !== 'kube-apiserver') return [];
  const current = listPluginChanges(component);
  return [
    ...healthy.filter((plugin) => !plugin.startsWith('-') && !current.includes(plugin)),
    ...current.filter((plugin) => plugin.startsWith('-') && !healthy.includes(plugin)).map((plugin) => plugin.slice(1)),
  ].map((plugin) => ({
    expected: `${component.title} runs the admission plugin ${plugin}`,
    found: 'it is disabled',
    files: listFlagFiles(component),
  }));
}

/** Covers only running components, because one that is down is reported by other checks. */
export function compareComponents(
  world: LabCluster,
  { unmet, admissionPlugins, workingResolvers = [] }: ComponentBaseline,
): SafeguardFinding[] {
  const findings = listRunning(world)
    .flatMap((component) => [
      ...applyRules(component),
      ...compareAdmission(component, admissionPlugins),
      ...(workingResolvers.includes(component.title) ? applyRules(component, resolverRules) : []),
    ])
    .filter(({ expected }) => !unmet.includes(expected));
  return [...new Map(findings.map((finding) => [finding.expected, finding])).values()];
}
