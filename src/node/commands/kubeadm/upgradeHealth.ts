// The cluster health checks of `kubeadm upgrade plan` and `apply`. Mirrors cmd/kubeadm/app/phases/upgrade/health.go.

import { CobraError } from '#clients/cobra/index.ts';
import { isReady } from '#kubernetes/apimachinery/conditions.ts';
import type { Client } from '#kubernetes/client/index.ts';
import type { CommandCall, ShellProgram } from '#linux/shell/index.ts';
import { getInstalledVersion, logKlogWarning, pathExists, printLines } from './host.ts';
import type { ClusterConfiguration } from './phases/configuration.ts';
import { pauseImage } from './phases/images.ts';
import { controlPlaneComponentNames, staticPodManifestDirectory } from './phases/manifests.ts';
import { retryUntilTimeout } from './polling.ts';
import { runPreflightChecks } from './preflight.ts';

interface HealthCheckContext {
  call: CommandCall;
  client: Client;
  cluster: ClusterConfiguration;
  ignored: ReadonlySet<string>;
  isDry?: boolean;
}

const prefix = 'upgrade-health-check';
const namespace = 'kube-system';
const controlPlaneRole = 'node-role.kubernetes.io/control-plane';
const polling = { timeoutMs: 15_000, every: 1_000 };

function createHealthCheckJob({ call, client, cluster }: HealthCheckContext, name: string): void {
  client.create('jobs.batch', {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name, namespace },
    spec: {
      backoffLimit: 0,
      ttlSecondsAfterFinished: 20,
      template: {
        spec: {
          restartPolicy: 'Never',
          securityContext: { runAsUser: 999, runAsGroup: 999, runAsNonRoot: true },
          tolerations: [{ key: controlPlaneRole, effect: 'NoSchedule' }],
          containers: [{ name: prefix, image: pauseImage(cluster, getInstalledVersion(call)), args: ['-v'] }],
        },
      },
    },
  });
}

/** Runs a Job, which needs the controller manager, the scheduler and a working node. */
function* checkCreateJob(context: HealthCheckContext): ShellProgram<{ errors?: string[] }> {
  const { call, client, isDry } = context;
  if (client.list('nodes').every(({ spec }) => spec?.unschedulable)) {
    const warning =
      'The preflight check "CreateJob" was skipped because there are no schedulable Nodes in the cluster.';
    logKlogWarning(call, 'health.go:134', warning);
    return {};
  }
  if (isDry) return {};
  const name = `${prefix}-${call.shell.machine.now()}`;
  const requireCompletion = (): void => {
    const conditions = client.get('jobs.batch', name, namespace).status?.conditions ?? [];
    if (!conditions.some(({ type }) => type === 'Complete')) throw new CobraError('no condition of type Complete');
  };
  try {
    yield* retryUntilTimeout(call, () => createHealthCheckJob(context, name), {
      ...polling,
      formatError: (reason) =>
        `could not create a Job with the prefix "${prefix}" in the namespace "${namespace}": ${reason}`,
    });
    yield* retryUntilTimeout(call, requireCompletion, {
      ...polling,
      formatError: (reason) => `Job "${name}" in the namespace "${namespace}" did not complete in 15s: ${reason}`,
    });
    return {};
  } catch (error) {
    if (!(error instanceof CobraError)) throw error;
    return { errors: [error.message] };
  }
}

const reportList = (message: string, items: readonly string[]): { errors: string[] } => ({
  errors: items.length > 0 ? [`${message}: [${items.join(' ')}]`] : [],
});

const listNotReadyControlPlaneNodes = (client: Client): string[] =>
  client
    .list('nodes', { labelSelector: controlPlaneRole })
    .filter((node) => !isReady(node))
    .map(({ metadata }) => metadata.name);

export function* checkClusterHealth(context: HealthCheckContext): ShellProgram<void> {
  const { call, client, ignored, isDry } = context;
  printLines(call, '[upgrade] Running cluster health checks');
  const manifests = controlPlaneComponentNames.map((program) => `${staticPodManifestDirectory}/${program}.yaml`);
  const checkManifests = (): { errors?: string[] } => {
    if (!isDry)
      return reportList(
        'manifest files not found',
        manifests.filter((path) => !pathExists(call, path)),
      );
    printLines(call, ...manifests.map((path) => `[dryrun] would check if ${path} exists`));
    return {};
  };
  const checks = [
    { name: 'CreateJob', check: () => checkCreateJob(context) },
    {
      name: 'ControlPlaneNodesReady',
      check: () =>
        reportList('there are NotReady control-planes in the cluster', listNotReadyControlPlaneNodes(client)),
    },
    { name: 'StaticPodManifest', check: checkManifests },
  ];
  yield* runPreflightChecks(call, checks, ignored);
}
