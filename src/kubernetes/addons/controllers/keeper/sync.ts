// The keeper operator's reconciliation: each Vaultlet owns a StatefulSet and reports in its status how many members are
// ready.
import { deepEqual, type Json } from '#lib/json.ts';
import type { RequeueAt } from '#lib/sim/index.ts';
import { controllerReference, formatTime, type KubeObject } from '../../../apimachinery/object.ts';
import { ApiError } from '../../../apimachinery/status.ts';
import type { NewObject, StatefulSet } from '../../../apis/types.ts';
import { type ComponentContext, type ComponentInstance, recordEvent } from '../../../client/index.ts';
import type { InformerCache } from '../addonController.ts';

const name = 'keeper-operator';

export function sync(instance: ComponentInstance, cache: InformerCache, context: ComponentContext): RequeueAt {
  let failure: ApiError | undefined;
  for (const vaultlet of cache('vaultlets.keeper.example.com')) {
    if (vaultlet.metadata.deletionTimestamp) continue;
    try {
      reconcileVaultlet(vaultlet, instance, cache, context);
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      failure = error;
      logForVaultlet(instance, context, vaultlet, { level: 'error', msg: 'Reconciler error', error: error.message });
    }
  }
  if (failure) throw failure;
  return undefined;
}

function logForVaultlet(
  { log }: ComponentInstance,
  { now }: ComponentContext,
  { metadata }: KubeObject,
  { level, msg, ...more }: { level: string; msg: string; [key: string]: Json },
): void {
  const commonFields = {
    controller: 'vaultlet',
    controllerGroup: 'keeper.example.com',
    controllerKind: 'Vaultlet',
    Vaultlet: { name: metadata.name, namespace: metadata.namespace },
  };
  log(
    JSON.stringify({
      level,
      ts: formatTime(now),
      msg,
      ...commonFields,
      namespace: metadata.namespace,
      name: metadata.name,
      ...more,
    }),
  );
}

function reconcileVaultlet(
  vaultlet: KubeObject,
  instance: ComponentInstance,
  cache: InformerCache,
  context: ComponentContext,
): void {
  const { client } = instance;
  const { metadata, spec } = vaultlet;
  const recordVaultletEvent = (type: 'Normal' | 'Warning', reason: string, message: string): void => {
    logForVaultlet(instance, context, vaultlet, { level: type === 'Normal' ? 'info' : 'error', msg: message });
    recordEvent({ ...context, client }, name, { involvedObject: vaultlet, type, reason, message });
  };
  const found = cache('statefulsets.apps').find(
    (each) => each.metadata.name === metadata.name && each.metadata.namespace === metadata.namespace,
  );
  const isOwn = found?.metadata.ownerReferences?.some(({ uid }) => uid === metadata.uid);
  if (!found) {
    client.create('statefulsets.apps', statefulSetFor(vaultlet));
    recordVaultletEvent('Normal', 'Created', `Created StatefulSet ${metadata.name}`);
  } else if (!isOwn) {
    // Report this only on the transition to Blocked, not on every sync.
    if (vaultlet.status?.phase !== 'Blocked')
      recordVaultletEvent(
        'Warning',
        'Blocked',
        `StatefulSet ${metadata.name} exists and does not belong to this Vaultlet`,
      );
  } else if (found.spec.replicas !== spec.members) {
    client.update('statefulsets.apps', found, (draft) => Object.assign(draft.spec, { replicas: spec.members }));
    recordVaultletEvent('Normal', 'Scaled', `Scaled StatefulSet ${metadata.name} to ${spec.members}`);
  }

  const ready = isOwn ? (found?.status?.readyReplicas ?? 0) : 0;
  const phase = found && !isOwn ? 'Blocked' : ready === spec.members ? 'Ready' : 'Pending';
  const status = { phase, ready: `${ready}/${spec.members}` };
  if (!deepEqual(vaultlet.status, status))
    client.updateStatus('vaultlets.keeper.example.com', vaultlet, (draft) => Object.assign(draft, { status }));
}

function statefulSetFor(vaultlet: KubeObject): NewObject<StatefulSet> {
  const { metadata, spec } = vaultlet;
  const labels = {
    'app.kubernetes.io/name': 'vaultlet',
    'app.kubernetes.io/instance': metadata.name,
    'app.kubernetes.io/managed-by': 'keeper',
  };
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: {
      name: metadata.name,
      ...(metadata.namespace ? { namespace: metadata.namespace } : {}),
      labels,
      ownerReferences: [controllerReference(vaultlet)],
    },
    spec: {
      replicas: spec.members,
      serviceName: metadata.name,
      podManagementPolicy: 'Parallel',
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          containers: [
            {
              name: 'vault',
              image: 'hashicorp/vault:1.20',
              env: [{ name: 'VAULT_SEAL_TYPE', value: spec.seal }],
              ports: [{ name: 'api', containerPort: 8200 }],
            },
          ],
        },
      },
    },
  };
}
