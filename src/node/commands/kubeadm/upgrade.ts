// kubeadm upgrade apply and node: upgrade the control plane, then each node's configuration.
import { type CobraAction, type CobraContext, CobraError } from '#clients/cobra/index.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { ShellProgram } from '#linux/shell/index.ts';
import { addOns, applyAddOn, type KubeadmAddOn, printAddOn } from './addons.ts';
import { createKubeadmClient, loadKubeconfig } from './client.ts';
import { DryRunClient, printDryRunFile, printDryRunManifests } from './dryRun.ts';
import { fetchInitConfiguration, isControlPlane } from './fetchConfig.ts';
import {
  adminConfPath,
  getInstalledVersion,
  kubeletDir,
  kubernetesDir,
  logKlogWarning,
  printLines,
  tryReadHostFile,
  writeFileWithParents,
} from './host.ts';
import { applyBootstrapRbac, uploadClusterConfiguration, uploadKubeletConfiguration } from './initCluster.ts';
import { writeManifest } from './initFiles.ts';
import { removeAll, writeKubeletConfig } from './kubeletService.ts';
import { getBoolFlag, getListFlag, getSkippedPhases, getStringFlag, validateMixedArguments } from './loadConfig.ts';
import { clusterConfiguration, controlPlaneUrlOf, localApiServerUrl } from './phases/configuration.ts';
import { controlPlaneComponentNames } from './phases/manifests.ts';
import {
  formatKubeadmVersion,
  isOlder,
  type KubeadmVersion,
  offsetMinorVersion,
  parseKubeadmVersion,
} from './phases/versions.ts';
import {
  checkRootUser,
  parseIgnoredChecks,
  pullRequiredImages,
  runPreflightChecks,
  upgradeChecks,
} from './preflight.ts';
import { resolveDeployableVersion } from './release.ts';
import { requireConfirmation } from './reset.ts';
import { formatBackupTimestamp, upgradeControlPlane } from './staticPods.ts';
import { applyUpgradeConfiguration } from './upgradeConfiguration.ts';
import { getClusterVersion, getKubeletVersions, listComponentPods, type UpgradeData } from './upgradeData.ts';
import { checkClusterHealth } from './upgradeHealth.ts';
import { type KubeadmPhase, runPhases } from './workflow.ts';
import { wrapErrors } from './wrapErrors.ts';
import { createWriteContext } from './writeContext.ts';

interface VersionSkewErrors {
  fatal: string[];
  others: string[];
}

/** Returns the version skew policy violations of an upgrade. */
function findSkewErrors(
  { call, client, flags }: UpgradeData,
  text: string,
  wanted: KubeadmVersion,
  cluster: KubeadmVersion,
): VersionSkewErrors {
  const own = parseKubeadmVersion(getInstalledVersion(call)) as KubeadmVersion;
  const start = `Specified version to upgrade to "${text}" is`;
  const fatal: string[] = [];
  const others: string[] = [];
  const least = offsetMinorVersion(getInstalledVersion(call), -1);
  if (isOlder(wanted, least))
    fatal.push(
      `${start} equal to or lower than the minimum supported version "${formatKubeadmVersion(least)}". Please specify a higher version to upgrade to`,
    );

  if (wanted.minor > cluster.minor + 1)
    fatal.push(`${start} too high; kubeadm can upgrade only 1 minor version at a time`);
  if (wanted.minor < cluster.minor - 1)
    fatal.push(
      `Specified version to downgrade to "${text}" is too low; kubeadm can downgrade only 1 minor version at a time`,
    );

  if (isOlder(own, wanted)) {
    if (wanted.minor > own.minor)
      fatal.push(
        `${start} at least one minor release higher than the kubeadm minor release (${wanted.minor} > ${own.minor}). Such an upgrade is not supported`,
      );
    else
      others.push(
        `${start} higher than the kubeadm version "${getInstalledVersion(call)}". Upgrade kubeadm first using the tool you used to install kubeadm`,
      );
  }

  if (own.minor > wanted.minor)
    others.push(
      `Kubeadm version ${getInstalledVersion(call)} can only be used to upgrade to Kubernetes version ${own.major}.${own.minor}`,
    );

  const allowed = [
    'allow-experimental-upgrades',
    ...(wanted.pre.startsWith('rc') ? ['allow-release-candidate-upgrades'] : []),
  ];
  if (wanted.pre && !allowed.some((flag) => getBoolFlag(flags, flag)))
    others.push(
      `${start} an unstable version and such upgrades weren't allowed via setting the --allow-*-upgrades flags`,
    );

  const old = [...getKubeletVersions(client).keys()].filter(
    (each) => wanted.minor > (parseKubeadmVersion(each)?.minor ?? 0) + 3,
  );
  if (old.length > 0)
    others.push(`There are kubelets in this cluster that are too old that have these versions [${old.join(' ')}]`);
  return { fatal, others };
}

const formatBulletList = (sentences: readonly string[]): string =>
  sentences.map((sentence) => `\t- ${sentence}\n`).join('');

function checkSkew(data: UpgradeData): void {
  const { call, client, config, flags } = data;
  const text = config.cluster.kubernetesVersion;
  const cluster = getClusterVersion(call, client);
  printLines(
    call,
    `[upgrade/preflight] You have chosen to upgrade the cluster version to "${text}"`,
    `[upgrade/versions] Cluster version: v${formatKubeadmVersion(cluster)}`,
    `[upgrade/versions] kubeadm version: ${getInstalledVersion(call)}`,
  );

  const { fatal, others } = findSkewErrors(data, text, parseKubeadmVersion(text) as KubeadmVersion, cluster);
  if (fatal.length > 0)
    throw new CobraError(
      `the version argument is invalid due to these fatal errors:\n\n${formatBulletList(fatal)}\nPlease fix the misalignments highlighted above and try upgrading again`,
    );

  if (others.length === 0) return;
  if (!flags.bool('force'))
    throw new CobraError(
      `the version argument is invalid due to these errors:\n\n${formatBulletList(others)}\nCan be bypassed if you pass the --force flag`,
    );

  call.out.push(
    `[upgrade/preflight] Found ${others.length} potential version compatibility errors but skipping since the --force flag is set: \n\n${formatBulletList(others)}`,
  );
}

function* preflightOfApply(data: UpgradeData): ShellProgram<void> {
  const { call, client, config, flags, ignored, isDry } = data;
  printLines(call, '[upgrade/preflight] Running preflight checks');
  yield* checkRootUser(call, ignored);
  yield* runPreflightChecks(call, upgradeChecks(config.nodeRegistration), ignored);
  yield* checkClusterHealth({ call, client, cluster: config.cluster, ignored, isDry });
  config.cluster.kubernetesVersion = yield* resolveDeployableVersion(call, config.cluster.kubernetesVersion);
  checkSkew(data);
  if (!flags.bool('yes') && !flags.bool('force') && !isDry)
    yield* requireConfirmation(call, 'upgrade', 'Are you sure you want to proceed?');
  yield* pullRequiredImages(data, config, isDry ? 'dryrun' : 'upgrade/preflight');
}

function* preflightOfNode(data: UpgradeData): ShellProgram<void> {
  const { call, config, ignored, isControlPlane: isControlPlaneNode } = data;
  printLines(call, '[upgrade/preflight] Running pre-flight checks');
  yield* checkRootUser(call, ignored);
  yield* runPreflightChecks(call, upgradeChecks(config.nodeRegistration), ignored);
  if (isControlPlaneNode) yield* pullRequiredImages(data, config, 'upgrade/preflight');
  else printLines(call, '[upgrade/preflight] Skipping prepull. Not a control plane node.');
}

const skipUnlessControlPlane = (data: UpgradeData, phase: string): boolean => {
  if (!data.isControlPlane) printLines(data.call, `[upgrade/${phase}] Skipping phase. Not a control plane node.`);
  return !data.isControlPlane;
};

/** Prints the manifests that an upgrade would write, then deletes them. */
function dryRunControlPlaneUpgrade(data: UpgradeData): void {
  const { call, flags, config } = data;
  call.out.push(
    `[dryrun] Would upgrade your static Pod-hosted control plane to version ${goQuote(config.cluster.kubernetesVersion)}`,
  );
  const { directories } = createWriteContext(call, flags, {
    command: 'upgrade',
    certificatesDir: config.cluster.certificatesDir,
    dryRun: true,
  });
  for (const program of controlPlaneComponentNames) writeManifest({ ...data, directories }, config, program);
  printDryRunManifests(call, directories.manifests);
  removeAll(call, directories.manifests);
}

function* runControlPlanePhase(data: UpgradeData): ShellProgram<void> {
  if (data.isDry) return dryRunControlPlaneUpgrade(data);
  yield* upgradeControlPlane(data);
  printLines(data.call, '[upgrade/control-plane] The control plane instance for this node was successfully upgraded!');
}

/** Points the kubelet of a control plane node at its local API server. */
function upgradeKubeconfigs(data: UpgradeData): void {
  if (skipUnlessControlPlane(data, 'kubeconfig')) return;
  const { call, config, isDry } = data;
  const path = `${kubernetesDir}/kubelet.conf`;
  const text = tryReadHostFile(call, path) ?? '';
  const clusterServerUrl = controlPlaneUrlOf(config);
  const localServerUrl = localApiServerUrl(config.localAPIEndpoint);
  const isOld = text.includes(`server: ${clusterServerUrl}\n`) && clusterServerUrl !== localServerUrl;
  if (isOld && isDry)
    printLines(
      call,
      `[dryrun] Would change the Server URL from ${goQuote(clusterServerUrl)} to ${goQuote(localServerUrl)} in ${path} and try to restart kubelet`,
    );
  else if (isOld)
    writeFileWithParents(call, path, text.replace(`server: ${clusterServerUrl}\n`, `server: ${localServerUrl}\n`));

  printLines(call, '[upgrade/kubeconfig] The kubeconfig files for this node were successfully upgraded!');
}

function upgradeKubeletConfig(data: UpgradeData): void {
  const { call, config, isDry, directories } = data;
  const directory = `${kubernetesDir}/tmp/kubeadm-kubelet-config-${formatBackupTimestamp(call)}`;
  logKlogWarning(
    call,
    'postupgrade.go:105',
    `Using temporary directory ${directory} for kubelet config. To override it set the environment variable KUBEADM_UPGRADE_DRYRUN_DIR`,
  );

  printLines(
    call,
    isDry
      ? `[dryrun] Would back up kubelet config file to ${directory}/config.yaml`
      : `[upgrade] Backing up kubelet config file to ${directory}/config.yaml`,
  );

  if (!isDry)
    writeFileWithParents(call, `${directory}/config.yaml`, tryReadHostFile(call, `${kubeletDir}/config.yaml`) ?? '');
  writeKubeletConfig(data, config, config.nodeRegistration.criSocket);
  if (isDry) printDryRunFile(call, `${directories.kubelet}/config.yaml`, `${kubeletDir}/config.yaml`);
  printLines(call, '[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!');
}

/** Add-ons are cluster-wide, so they are upgraded only with the last control plane node. */
const addOnUpgradePhase = (each: KubeadmAddOn): KubeadmPhase<UpgradeData> => ({
  name: `addon/${each.name}`,
  run(data) {
    const { call, client, config, isControlPlane: isControlPlaneNode, isDry } = data;
    if (!isControlPlaneNode)
      return printLines(call, `[upgrade/addon] Skipping the addon/${each.name} phase. Not a control plane node.`);
    const images = listComponentPods(client, 'kube-apiserver').map(
      ({ spec }) => [spec.nodeName, spec.containers[0].image] as const,
    );
    const own = images.find(([node]) => node === config.nodeRegistration.name)?.[1];
    const old = images.filter(([, image]) => image !== own).map(([node]) => node);
    if (old.length > 0)
      return printLines(
        call,
        `[upgrade/addon] Skipping upgrade of addons because control plane instances [${old.sort().join(' ')}] have not been upgraded`,
      );
    if (isDry) printAddOn(call, config, each);
    else applyAddOn(data, client, config, each);
  },
});

const common: readonly KubeadmPhase<UpgradeData>[] = [
  ...addOns.map(addOnUpgradePhase),
  { name: 'post-upgrade', run: () => undefined },
];

const phasesOfApply: readonly KubeadmPhase<UpgradeData>[] = [
  { name: 'preflight', run: preflightOfApply },
  {
    name: 'control-plane',
    run(data) {
      if (skipUnlessControlPlane(data, 'control-plane')) return;
      const { call, config, isDry } = data;
      if (!isDry)
        printLines(
          call,
          `[upgrade/control-plane] Upgrading your static Pod-hosted control plane to version "${config.cluster.kubernetesVersion}" (timeout: 5m0s)...`,
        );
      return runControlPlanePhase(data);
    },
  },
  {
    name: 'upload-config/kubeadm',
    run({ call, client, config, isDry }) {
      if (isDry) printLines(call, '[dryrun] Would upload the kubeadm ClusterConfiguration to a ConfigMap');
      else uploadClusterConfiguration(call, client, config);
    },
  },
  {
    name: 'upload-config/kubelet',
    run({ call, client, config, isDry }) {
      if (isDry)
        printLines(
          call,
          '[dryrun] Would upload the kubelet configuration to a ConfigMap',
          '[dryrun] Would write the CRISocket annotation for the control-plane node',
        );
      else uploadKubeletConfiguration(call, client, config);
    },
  },
  { name: 'kubeconfig', run: upgradeKubeconfigs },
  { name: 'kubelet-config', run: upgradeKubeletConfig },
  {
    name: 'bootstrap-token',
    run({ call, client, isDry }) {
      if (isDry) return printLines(call, '[dryrun] Would configure bootstrap token and cluster-info RBAC rules');
      printLines(call, '[upgrade/bootstrap-token] Configuring bootstrap token and cluster-info RBAC rules');
      applyBootstrapRbac(call, client);
    },
  },
  ...common,
];

const phasesOfNode: readonly KubeadmPhase<UpgradeData>[] = [
  { name: 'preflight', run: preflightOfNode },
  {
    name: 'control-plane',
    run(data) {
      if (skipUnlessControlPlane(data, 'control-plane')) return;
      printLines(
        data.call,
        `[upgrade/control-plane] Upgrading your Static Pod-hosted control plane instance to version "${data.config.cluster.kubernetesVersion}"...`,
      );
      return runControlPlanePhase(data);
    },
  },
  { name: 'kubeconfig', run: upgradeKubeconfigs },
  { name: 'kubelet-config', run: upgradeKubeletConfig },
  ...common,
];

function createUpgradeData(
  { call, flags }: CobraContext,
  command: 'upgrade-apply' | 'upgrade-node',
  defaultKubeconfig: string,
): UpgradeData {
  const writer = createWriteContext(call, flags, { command, certificatesDir: clusterConfiguration().certificatesDir });
  const path = getStringFlag(flags, 'kubeconfig') || defaultKubeconfig;
  if (writer.isDry) printLines(call, `[dryrun] Creating a real client from ${goQuote(path)}`);

  const real = createKubeadmClient(call, loadKubeconfig(call, path));
  const client = writer.isDry ? new DryRunClient(call, real) : real;
  const isControlPlaneNode = isControlPlane(call);
  const config = wrapErrors(
    command === 'upgrade-apply' ? '[upgrade] FATAL' : 'unable to fetch the kubeadm-config ConfigMap',
    () => fetchInitConfiguration(call, client, 'upgrade', { registration: true, endpoint: isControlPlaneNode }),
  );
  const ignored = parseIgnoredChecks(getListFlag(flags, 'ignore-preflight-errors'));
  return { ...writer, flags, config, client, ignored, isControlPlane: isControlPlaneNode };
}

const finished = '[upgrade/successful] Finished dryrunning successfully!';

const apply: CobraAction = function* (context) {
  const { call, flags, path } = context;
  validateMixedArguments(flags);

  const [version] = applyUpgradeConfiguration(context, 'apply');
  if (path === 'upgrade apply' && version === undefined)
    throw new CobraError('missing one or more required arguments. Required arguments: [version]');

  const data = createUpgradeData(context, 'upgrade-apply', adminConfPath);
  if (version !== undefined) data.config.cluster.kubernetesVersion = version;
  yield* runPhases(phasesOfApply, data, { skip: getSkippedPhases(context.flags), path });
  if (path !== 'upgrade apply') return;
  if (data.isDry) return printLines(call, finished);

  printLines(
    call,
    '',
    `[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "${data.config.cluster.kubernetesVersion}".`,
    '',
    '[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.',
  );
};

const node: CobraAction = function* (context) {
  validateMixedArguments(context.flags);
  applyUpgradeConfiguration(context, 'node');
  const defaultKubeconfig = isControlPlane(context.call) ? adminConfPath : `${kubernetesDir}/kubelet.conf`;
  const data = createUpgradeData(context, 'upgrade-node', defaultKubeconfig);
  yield* runPhases(phasesOfNode, data, { skip: getSkippedPhases(context.flags), path: context.path });
  if (data.isDry && context.path === 'upgrade node') printLines(context.call, finished);
};

const phaseActions = (
  command: string,
  phases: readonly KubeadmPhase<UpgradeData>[],
  action: CobraAction,
): Record<string, CobraAction> =>
  Object.fromEntries(
    [`addon/all`, `upload-config/all`, ...phases.map(({ name }) => name)].map((name) => [
      `upgrade ${command} phase ${name.replace('/', ' ')}`,
      action,
    ]),
  );

export const actions: Readonly<Record<string, CobraAction>> = {
  'upgrade apply': apply,
  'upgrade node': node,
  ...phaseActions('apply', phasesOfApply, apply),
  ...phaseActions('node', phasesOfNode, node),
};
