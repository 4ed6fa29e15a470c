// kubeadm reset: reverts the changes that init and join made to a host.

import { type CobraAction, CobraError, type ParsedFlags } from '#clients/cobra/index.ts';
import { parseWith, tryLoad } from '#kubernetes/componentconfig/errors.ts';
import type { Json } from '#lib/json.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import { type CommandCall, readLine, type ShellProgram } from '#linux/shell/index.ts';
import { CriError } from '../../runtime/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { createKubeadmClient, loadKubeconfig } from './client.ts';
import { parseConfigDocuments, readConfig } from './documents.ts';
import { DryRunClient } from './dryRun.ts';
import { connectToEtcdCluster, removeMember } from './etcdMembers.ts';
import { fetchInitConfiguration, isControlPlane } from './fetchConfig.ts';
import {
  adminConfPath,
  kubeletDir,
  kubernetesDir,
  logKlogWarning,
  pathExists,
  printLines,
  tryReadHostFile,
} from './host.ts';
import { emptyDirectory, isDirectoryEmpty, removeAll, stopKubelet } from './kubeletService.ts';
import { getBoolFlag, getListFlag, getSkippedPhases, getStringFlag, validateMixedArguments } from './loadConfig.ts';
import { type ResetConfiguration, resetConfiguration } from './phases/commandConfigurations.ts';
import type { InitConfiguration } from './phases/configuration.ts';
import { staticPodManifestDirectory } from './phases/manifests.ts';
import { formatAggregateErrors, validateResetConfiguration } from './phases/validation.ts';
import { checkRootUser, parseIgnoredChecks } from './preflight.ts';
import { connectCriRuntime, withDetectedCriSocket } from './runtime.ts';
import { type KubeadmPhase, runPhases } from './workflow.ts';
import { isDryRun } from './writeContext.ts';

interface ResetData {
  call: CommandCall;
  isDry: boolean;
  own: ResetConfiguration;
  /** The configuration stored in the cluster; undefined if the API server is unreachable. */
  config?: InitConfiguration | undefined;
  ignored: ReadonlySet<string>;
}

export function* requireConfirmation(call: CommandCall, logPrefix: string, question: string): ShellProgram<void> {
  call.out.push(`[${logPrefix}] ${question} [y/N]: `);
  const answer = (yield* readLine(call.input))?.line.trim() ?? '';
  if (!/^(y|yes)$/i.test(answer))
    throw new CobraError("won't proceed; the user didn't answer (Y|y) in order to continue");
}

/** Returns etcd's data directory from the cluster configuration, or else from its manifest. */
function findEtcdDataDir(call: CommandCall, config: InitConfiguration | undefined): string {
  if (config?.cluster.etcd.local) return config.cluster.etcd.local.dataDir;
  logKlogWarning(
    call,
    'removeetcdmember.go:105',
    '[reset] No kubeadm config, using etcd pod spec to get data directory',
  );
  const volumes = tryLoad(() =>
    parseWith(parseYaml, tryReadHostFile(call, `${staticPodManifestDirectory}/etcd.yaml`) ?? ''),
  ).value?.spec?.volumes;
  const path = Array.isArray(volumes)
    ? volumes.find((volume: Json) => volume?.name === 'etcd-data')?.hostPath?.path
    : undefined;
  return typeof path === 'string' ? path : '/var/lib/etcd';
}

/** Removes all CRI Pod sandboxes, regardless of which client created them. */
function removeContainers(call: CommandCall, socket: string): void {
  try {
    const { runtime } = connectCriRuntime(call, socket);
    for (const { id } of runtime.listPodSandbox()) {
      runtime.stopPodSandbox(id);
      runtime.removePodSandbox(id);
    }
  } catch (error) {
    if (!(error instanceof CobraError || error instanceof CriError)) throw error;
    logKlogWarning(call, 'cleanupnode.go:105', `[reset] Failed to remove containers: ${error.message}`);
  }
}

function cleanUp({ call, own, isDry }: ResetData): void {
  if (isDry) {
    const kubelet = [
      '[dryrun] Would stop the kubelet service',
      `[dryrun] Would unmount mounted directories in "${kubeletDir}"`,
    ];
    printLines(call, ...kubelet, '[dryrun] Would remove Kubernetes-managed containers');
  } else {
    printLines(call, '[reset] Stopping the kubelet service');
    stopKubelet(call);
    printLines(call, `[reset] Unmounting mounted directories in "${kubeletDir}"`);
    removeContainers(call, own.criSocket);
    // The kubelet's Pod state is stored in its directory, which is about to be emptied.
    machineOf(call).host.pods = {};
  }

  if (own.certificatesDir !== resetConfiguration().certificatesDir)
    logKlogWarning(
      call,
      'cleanupnode.go:113',
      `[reset] WARNING: Cleaning a non-default certificates directory: "${own.certificatesDir}"`,
    );

  const directories = [
    staticPodManifestDirectory,
    ...(isDry ? [] : [kubeletDir]),
    own.certificatesDir,
    ...(own.cleanupTmpDir ? [`${kubernetesDir}/tmp`] : []),
  ];
  const files = ['admin', 'super-admin', 'kubelet', 'bootstrap-kubelet', 'controller-manager', 'scheduler'].map(
    (name) => `${kubernetesDir}/${name}.conf`,
  );
  if (isDry)
    return void printLines(
      call,
      `[dryrun] Would delete contents of directories: [${directories.join(' ')}]`,
      `[dryrun] Would delete files: [${files.join(' ')}]`,
    );

  printLines(
    call,
    `[reset] Deleting contents of directories: [${directories.join(' ')}]`,
    `[reset] Deleting files: [${files.join(' ')}]`,
  );

  for (const directory of directories) emptyDirectory(call, directory);
  for (const file of files) removeAll(call, file);
  machineOf(call).environment.touch(machineOf(call).hostname);
}

/** Removes this node's etcd member. Failure is only a warning, since the user can remove the member later. */
function* leaveEtcd(call: CommandCall, config: InitConfiguration | undefined): ShellProgram<void> {
  if (!config?.cluster.etcd.local || !pathExists(call, adminConfPath)) return;
  try {
    yield* removeMember(
      yield* connectToEtcdCluster(
        call,
        createKubeadmClient(call, loadKubeconfig(call, adminConfPath)),
        config.cluster.certificatesDir,
      ),
      config.localAPIEndpoint,
    );
  } catch (error) {
    if (!(error instanceof CobraError)) throw error;
    logKlogWarning(
      call,
      'removeetcdmember.go:83',
      `[reset] Failed to remove etcd member: ${error.message}, please manually remove this etcd member using etcdctl`,
    );
  }
}

const phases: readonly KubeadmPhase<ResetData>[] = [
  {
    name: 'preflight',
    *run({ call, own, ignored, isDry }) {
      if (!own.force && !isDry) {
        logKlogWarning(
          call,
          'preflight.go:55',
          "[reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted.",
        );
        yield* requireConfirmation(call, 'reset', 'Are you sure you want to proceed?');
      }
      printLines(call, '[preflight] Running pre-flight checks');
      yield* checkRootUser(call, ignored);
    },
  },
  {
    name: 'remove-etcd-member',
    *run({ call, config, isDry }) {
      const directory = findEtcdDataDir(call, config);
      if (isDry) {
        if (config)
          printLines(
            call,
            '[dryrun] Would remove the etcd member on this node from the etcd cluster',
            `[dryrun] Would delete contents of the etcd data directory: ${directory}`,
          );
        return;
      }
      yield* leaveEtcd(call, config);
      if (!config && pathExists(call, directory) && isDirectoryEmpty(call, directory)) return;
      emptyDirectory(call, directory);
      printLines(call, `[reset] Deleted contents of the etcd data directory: ${directory}`);
    },
  },
  { name: 'cleanup-node', run: cleanUp },
];

function loadResetConfiguration(call: CommandCall, flags: ParsedFlags): ResetConfiguration {
  const path = getStringFlag(flags, 'config');
  const read = path
    ? parseConfigDocuments(call, readConfig(call, path), { source: 'resetconfiguration.go:128' }).ResetConfiguration
    : {};
  if (!read) throw new CobraError('no ResetConfiguration found in the supplied config');

  const directory = getStringFlag(flags, 'cert-dir');
  const socket = getStringFlag(flags, 'cri-socket');
  const own = resetConfiguration({
    ...(socket || !flags.has('cri-socket') ? read : withDetectedCriSocket(call, read)),
    ...(directory ? { certificatesDir: directory } : {}),
    ...(socket ? { criSocket: socket } : {}),
    ...(getBoolFlag(flags, 'force') ? { force: true } : {}),
    ...(getBoolFlag(flags, 'cleanup-tmp-dir') ? { cleanupTmpDir: true } : {}),
  });
  const errorMessage = formatAggregateErrors(validateResetConfiguration(own));
  if (errorMessage) throw new CobraError(errorMessage);

  return own;
}

/** Tries to read this node's configuration from the cluster, which may still be reachable. */
function tryFetchClusterConfig(call: CommandCall, path: string, isDry: boolean): InitConfiguration | undefined {
  if (!pathExists(call, path)) return undefined;
  try {
    const real = createKubeadmClient(call, loadKubeconfig(call, path));
    return fetchInitConfiguration(call, isDry ? new DryRunClient(call, real) : real, 'reset', {
      registration: true,
      endpoint: isControlPlane(call),
    });
  } catch (error) {
    if (!(error instanceof CobraError)) throw error;
    logKlogWarning(
      call,
      'reset.go:141',
      `[reset] Unable to fetch the kubeadm-config ConfigMap from cluster: ${error.message}`,
    );
    return undefined;
  }
}

const manualCleanupMessage = `
The reset process does not perform cleanup of CNI plugin configuration,
network filtering rules and kubeconfig files.

For information on how to perform this cleanup manually, please see:
    https://k8s.io/docs/reference/setup-tools/kubeadm/kubeadm-reset/

`;

const reset: CobraAction = function* ({ call, flags, path }) {
  validateMixedArguments(flags);
  const own = loadResetConfiguration(call, flags);
  const isDry = isDryRun(flags, own.dryRun);
  const config = tryFetchClusterConfig(call, getStringFlag(flags, 'kubeconfig') || adminConfPath, isDry);
  const ignored = parseIgnoredChecks(getListFlag(flags, 'ignore-preflight-errors'), own.ignorePreflightErrors);
  yield* runPhases(
    phases,
    { call, isDry, own, config, ignored },
    { skip: getSkippedPhases(flags, own.skipPhases), path },
  );
  if (path === 'reset') call.out.push(manualCleanupMessage);
};

export const actions: Readonly<Record<string, CobraAction>> = {
  reset,
  ...Object.fromEntries(phases.map(({ name }) => [`reset phase ${name}`, reset])),
};
