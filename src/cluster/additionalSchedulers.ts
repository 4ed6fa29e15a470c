// Runs the profiles of every kube-scheduler container other than the cluster's own, each with its own credentials.
import { createAddonComponent } from '#kubernetes/addons/controllers/addonController.ts';
import type { Client, ComponentContext, ComponentInstance } from '#kubernetes/client/index.ts';
import { credentialFromKubeconfig, loadCurrentContext } from '#kubernetes/client/kubeconfig.ts';
import { type LeaderElectionConfig, LeaseRequestError, tryAcquireLease } from '#kubernetes/client/leaderElection.ts';
import { scheduleWaitingPods } from '#kubernetes/scheduler/index.ts';
import { readSchedulerOptions } from '#kubernetes/scheduler/options.ts';
import { formatKlogHeader } from '#lib/go/klog.ts';
import { type Instant, seededUuid } from '#lib/sim/index.ts';
import { additionalSchedulerName } from '#linux/host/index.ts';

function connect({ flags, file }: ComponentInstance, context: ComponentContext): Client | undefined {
  const access = loadCurrentContext(readSchedulerOptions(flags).kubeconfig, file);
  return access && context.as?.(credentialFromKubeconfig(access));
}

const identityOf = ({ pod, since }: ComponentInstance): string =>
  `${pod.metadata.name}_${seededUuid('leader', pod.metadata.uid ?? '', since)}`;

/** Renewals are not written, so a Lease is free as soon as its holder no longer runs. */
function holdsLease(
  instance: ComponentInstance,
  client: Client,
  election: LeaderElectionConfig,
  { now, instances }: ComponentContext,
): boolean {
  const lock = `${election.lock.namespace}/${election.lock.name}`;
  const identity = identityOf(instance);
  const log = (severity: 'I' | 'E', line: number, text: string): void =>
    instance.log(`${formatKlogHeader(severity, now, 1, `leaderelection.go:${line}`)} ${text} lock="${lock}"`);
  const others = (instances?.(additionalSchedulerName) ?? []).map(identityOf).filter((each) => each !== identity);
  try {
    const elector: { identity: string; leads?: Instant } = { identity };
    const isHeld = tryAcquireLease(client, election, elector, now, false, (holder) => others.includes(holder));
    if (elector.leads !== undefined) log('I', 272, '"Successfully acquired lease"');
    return isHeld === undefined;
  } catch (error) {
    if (!(error instanceof LeaseRequestError)) throw error;
    log('E', 461, `${JSON.stringify(error.logMessage)} err=${JSON.stringify(error.message)}`);
    throw error.cause;
  }
}

export const additionalScheduler = createAddonComponent({
  name: additionalSchedulerName,
  watches: {
    nodes: '*v1.Node',
    pods: '*v1.Pod',
    persistentvolumes: '*v1.PersistentVolume',
    persistentvolumeclaims: '*v1.PersistentVolumeClaim',
    'storageclasses.storage.k8s.io': '*v1.StorageClass',
    'csinodes.storage.k8s.io': '*v1.CSINode',
  },
  connect,
  sync(instance, _, context) {
    const client = connect(instance, context) ?? instance.client;
    const { election } = readSchedulerOptions(instance.flags);
    if (election && !holdsLease(instance, client, election, context)) return undefined;
    const { spec, metadata } = instance.pod;
    const hostname = spec.hostNetwork ? spec.nodeName : metadata.name;
    return scheduleWaitingPods({ ...context, client, flags: instance.flags, hostname });
  },
});
