// kubeadm upgrade plan and diff: preview the changes of an upgrade.
import { createTwoFilesPatch } from 'diff';
import { type CobraAction, type CobraContext, CobraError } from '#clients/cobra/index.ts';
import { imageTagOf } from '#lib/formats/imageReference.ts';
import type { Json } from '#lib/json.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import type { ShellProgram } from '#linux/shell/index.ts';
import { createKubeadmClient, loadKubeconfig } from './client.ts';
import { fetchInitConfiguration, fetchInitConfigurationQuietly, isControlPlane } from './fetchConfig.ts';
import {
  adminConfPath,
  getInstalledVersion,
  getKubeadmRelease,
  pathExists,
  printLines,
  tryReadHostFile,
} from './host.ts';
import { getStringFlag, validateMixedArguments } from './loadConfig.ts';
import { createKubeadmPrinter, formatKubeadmTable } from './output.ts';
import { dnsImage, etcdImage } from './phases/images.ts';
import {
  buildControlPlaneManifest,
  buildEtcdManifest,
  controlPlaneComponentNames,
  staticPodManifestDirectory,
} from './phases/manifests.ts';
import { formatKubeadmVersion, isOlder, type KubeadmVersion, parseKubeadmVersion } from './phases/versions.ts';
import { checkRootUser, parseIgnoredChecks } from './preflight.ts';
import { resolveKubernetesVersion } from './release.ts';
import { applyUpgradeConfiguration } from './upgradeConfiguration.ts';
import { getClusterVersion, getComponentVersions, getKubeletVersions, type NodesByVersion } from './upgradeData.ts';
import { checkClusterHealth } from './upgradeHealth.ts';
import { wrapErrors } from './wrapErrors.ts';

interface Component {
  name: string;
  currentVersion: string;
  newVersion: string;
  nodeName?: string;
}

const rowsOf = (name: string, versions: NodesByVersion, newVersion: string): Component[] =>
  [...versions].flatMap(([currentVersion, nodes]) =>
    nodes.map((nodeName) => ({ name, currentVersion, newVersion, nodeName })),
  );

const line = '_____________________________________________________________________\n\n';
const titles = ['COMPONENT', 'NODE', 'CURRENT', 'TARGET'];
const cells = ({ name, nodeName = '', currentVersion, newVersion }: Component): string[] => [
  name,
  nodeName,
  currentVersion,
  newVersion,
];

function formatUpgrade({ description, components }: { description: string; components: Component[] }): string {
  const kubeadm = components.find(({ name }) => name === 'kubeadm') as Component;
  const target = components.find(({ name }) => name === 'kube-apiserver')?.newVersion;
  const kubelets = components.filter(({ name }) => name === 'kubelet');
  const others = components.filter(({ name }) => name !== 'kubelet' && name !== 'kubeadm');
  return `Components that must be upgraded manually after you have upgraded the control plane with 'kubeadm upgrade apply':
${formatKubeadmTable([titles, ...kubelets.map(cells)])}
Upgrade to the latest ${description}:

${formatKubeadmTable([titles, ...others.map(cells)])}
You can now apply the upgrade by executing the following command:

	kubeadm upgrade apply ${target}

${kubeadm.currentVersion === kubeadm.newVersion ? '' : `Note: Before you can perform this upgrade, you have to update kubeadm to ${kubeadm.newVersion}.\n\n`}${line}`;
}

const formatPlan = ({
  availableUpgrades,
  configVersions,
}: Json): string => `${availableUpgrades.map(formatUpgrade).join('')}
The table below shows the current state of component configs as understood by this version of kubeadm.
Configs that have a "yes" mark in the "MANUAL UPGRADE REQUIRED" column require manual config upgrade or
resetting to kubeadm defaults before a successful upgrade can be performed. The version to manually
upgrade to is denoted in the "PREFERRED VERSION" column.

${formatKubeadmTable([['API GROUP', 'CURRENT VERSION', 'PREFERRED VERSION', 'MANUAL UPGRADE REQUIRED'], ...configVersions.map((each: Json) => [each.group, each.currentVersion, each.preferredVersion, 'no'])])}${line}`;

const configVersions = [
  ['kubeproxy.config.k8s.io', 'v1alpha1'],
  ['kubelet.config.k8s.io', 'v1beta1'],
].map(([group, version]) => ({
  group,
  currentVersion: version,
  preferredVersion: version,
  manualUpgradeRequired: false,
}));

/**
 * Returns up to two upgrade targets for `current`: the latest patch of its minor release, and the latest stable
 * release.
 */
function* findUpgradeTargets(
  { call, args }: CobraContext,
  current: KubeadmVersion,
  printProgress: (text: string) => void,
): ShellProgram<{ description: string; version: string }[]> {
  const known = args[0];
  const newest = known ?? (yield* resolveKubernetesVersion(call, 'stable'));
  printProgress(`[upgrade/versions] Target version: ${newest}`);

  const stable = parseKubeadmVersion(newest);
  if (!stable) throw new CobraError(`[upgrade/versions] FATAL: could not parse ${JSON.stringify(newest)} as version`);
  if (isOlder(stable, current)) return [];

  const series = `${current.major}.${current.minor}`;
  const patch = known ?? (yield* resolveKubernetesVersion(call, `stable-${series}`));
  printProgress(`[upgrade/versions] Latest version in the v${series} series: ${patch}`);

  const patched = parseKubeadmVersion(patch) as KubeadmVersion;
  return [
    ...(isOlder(current, patched) ? [{ description: `version in the v${series} series`, version: patch }] : []),
    ...(isOlder(patched, stable) ? [{ description: 'stable version', version: newest }] : []),
  ];
}

const plan: CobraAction = function* (context) {
  const { call, flags } = context;
  const output = createKubeadmPrinter(context, formatPlan);
  validateMixedArguments(flags);

  const args = wrapErrors('[upgrade/upgrade config] FATAL', () => applyUpgradeConfiguration(context, 'plan'));
  const printProgress = (text: string): void => {
    if (output.isText) printLines(call, text);
  };
  const client = createKubeadmClient(call, loadKubeconfig(call, getStringFlag(flags, 'kubeconfig') || adminConfPath));
  const ignored = parseIgnoredChecks(flags.list('ignore-preflight-errors'));
  printProgress('[preflight] Running pre-flight checks.');
  yield* checkRootUser(call, ignored);

  const wanted = { registration: true, endpoint: isControlPlane(call) };
  const { cluster } = wrapErrors('[upgrade/init config] FATAL', () =>
    output.isText
      ? fetchInitConfiguration(call, client, 'upgrade/config', wanted)
      : fetchInitConfigurationQuietly(call, client, wanted),
  );
  const quietCall = { ...call, out: { ...call.out, push: () => undefined, drain: () => call.out.drain() } };
  yield* checkClusterHealth({ call: output.isText ? call : quietCall, client, cluster, ignored });
  printProgress('[upgrade] Fetching available versions to upgrade to');

  const current = getClusterVersion(call, client);
  printProgress(`[upgrade/versions] Cluster version: ${formatKubeadmVersion(current)}`);

  const own = getInstalledVersion(call);
  printProgress(`[upgrade/versions] kubeadm version: ${own}`);

  const targets = yield* findUpgradeTargets({ ...context, args }, current, printProgress);
  printProgress('');
  if (targets.length === 0) return;

  const kubelets = getKubeletVersions(client);
  const dns = imageTagOf(
    client.find('deployments.apps', 'coredns', 'kube-system')?.spec.template.spec.containers[0]?.image ?? '',
  );
  const availableUpgrades = targets.map(({ description, version }) => {
    const isNeeded = kubelets.size > 1 || !kubelets.has(version);
    const kubeadm = isOlder(parseKubeadmVersion(own) as KubeadmVersion, parseKubeadmVersion(version) as KubeadmVersion)
      ? version
      : own;
    return {
      description,
      components: [
        ...(isNeeded ? rowsOf('kubelet', kubelets, version) : []),
        ...controlPlaneComponentNames.flatMap((program) =>
          rowsOf(program, getComponentVersions(client, program), version),
        ),
        { name: 'kube-proxy', currentVersion: formatKubeadmVersion(current), newVersion: version },
        { name: 'CoreDNS', currentVersion: dns, newVersion: imageTagOf(dnsImage({ ...cluster, dns: {} }, own)) },
        { name: 'kubeadm', currentVersion: own, newVersion: kubeadm },
        ...(flags.bool('etcd-upgrade')
          ? rowsOf('etcd', getComponentVersions(client, 'etcd'), imageTagOf(etcdImage(cluster, own)))
          : []),
      ],
    };
  });
  output.show('UpgradePlan', { availableUpgrades, configVersions });
};

const diff: CobraAction = (context) => {
  const { call, flags } = context;
  const paths = controlPlaneComponentNames.map((program) => `${staticPodManifestDirectory}/${program}.yaml`);
  const missing = paths.find((path) => !pathExists(call, path));
  if (missing)
    throw new CobraError(
      `the manifest file ${JSON.stringify(missing)} does not exist: stat ${missing}: no such file or directory`,
    );

  validateMixedArguments(flags);
  const args = applyUpgradeConfiguration(context, 'diff');
  const client = createKubeadmClient(call, loadKubeconfig(call, getStringFlag(flags, 'kubeconfig') || adminConfPath));
  const config = fetchInitConfiguration(call, client, 'upgrade/diff', { registration: true, endpoint: true });
  const [version = config.cluster.kubernetesVersion] = args;
  if (!parseKubeadmVersion(version)) throw new CobraError(`could not parse ${JSON.stringify(version)} as version`);

  const wanted = { ...config, cluster: { ...config.cluster, kubernetesVersion: version } };
  const manifests = controlPlaneComponentNames.map((program): [string, Json] => [
    program,
    buildControlPlaneManifest(program, wanted, (directory) => pathExists(call, directory)),
  ]);
  if (getKubeadmRelease(call).features.kubeadmDiffsEtcd && !wanted.cluster.etcd.external)
    manifests.push(['etcd', buildEtcdManifest(wanted, getInstalledVersion(call))]);

  for (const [program, manifest] of manifests) {
    const path = `${staticPodManifestDirectory}/${program}.yaml`;
    const fresh = toYaml(manifest);
    const old = tryReadHostFile(call, path) ?? '';
    if (old !== fresh)
      call.out.push(
        createTwoFilesPatch(path, 'new manifest', old, fresh, undefined, undefined, {
          context: flags.int('context-lines'),
        }).replace(/^=+\n/, ''),
      );
  }
};

export const actions: Readonly<Record<string, CobraAction>> = { 'upgrade diff': diff, 'upgrade plan': plan };
