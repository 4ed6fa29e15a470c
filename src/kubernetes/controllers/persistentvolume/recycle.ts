// The Recycle reclaim policy: a recycler Pod empties the volume so that it can be bound again.
import { parseQuantity } from '../../apimachinery/quantity.ts';
import { ignoreNotFound } from '../../apimachinery/status.ts';
import type { NewObject, PersistentVolume, Pod } from '../../apis/types.ts';
import type { ComponentContext, ObjectChange } from '../../client/index.ts';
import { eventRecorderFor } from '../shared/events.ts';
import { setVolumePhase } from './bind.ts';
import { pvControllerName } from './claim.ts';

const recordEvent = eventRecorderFor(pvControllerName);

const prefix = 'recycler-for-';
const namespace = 'default';
const image = 'registry.k8s.io/build-image/debian-base:bookworm-v1.0.6';
const script = 'test -e /scrub && find /scrub -mindepth 1 -delete && test -z "$(ls -A /scrub)" || exit 1';
/** The recycler Pod's timeout in seconds: 30 per GiB, with a minimum of 60. */
const recyclerTimeout = { least: 60, each: 30 };

/** Maps a change to a recycler Pod to the key of its PersistentVolume. */
export const keysOfRecycler = ({ object }: ObjectChange<Pod>): string[] =>
  object.metadata.namespace === namespace && object.metadata.name.startsWith(prefix)
    ? [`volume ${object.metadata.name.slice(prefix.length)}`]
    : [];

function buildRecyclerPod({ metadata, spec }: PersistentVolume): NewObject<Pod> {
  const gi = Math.floor(parseQuantity(spec.capacity!.storage!).value() / 2 ** 30);
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: prefix + metadata.name, namespace },
    spec: {
      activeDeadlineSeconds: Math.max(recyclerTimeout.least, recyclerTimeout.each * gi),
      restartPolicy: 'Never',
      volumes: [{ name: 'vol', ...(spec.nfs ? { nfs: spec.nfs } : { hostPath: { path: spec.hostPath!.path } }) }],
      containers: [
        {
          name: 'pv-recycler',
          image,
          command: ['/bin/sh'],
          args: ['-c', script],
          volumeMounts: [{ name: 'vol', mountPath: '/scrub' }],
        },
      ],
    },
  };
}

/** Advances recycling by one step. Returns true once the volume has been emptied. */
export function recycleVolume(volume: PersistentVolume, context: ComponentContext): boolean {
  const { client } = context;
  const fail = (reason: string): false => {
    setVolumePhase(client, volume, 'Failed', reason);
    recordEvent(volume, 'Warning', 'VolumeFailedRecycle', reason, context);
    return false;
  };
  if (!volume.spec.hostPath && !volume.spec.nfs) return fail('No recycler plugin found for the volume!');

  const pod = client.find('pods', prefix + volume.metadata.name, namespace);
  if (!pod) client.create('pods', buildRecyclerPod(volume));

  const phase = pod?.metadata.deletionTimestamp ? undefined : pod?.status?.phase;
  if (phase !== 'Succeeded' && phase !== 'Failed') return false;

  ignoreNotFound(() => client.delete('pods', prefix + volume.metadata.name, namespace));
  if (phase === 'Failed')
    return fail(
      `Recycle failed: failed to recycle volume: ${pod?.status?.message ?? 'pod failed, pod.Status.Message unknown'}`,
    );

  recordEvent(volume, 'Normal', 'VolumeRecycled', 'Volume recycled', context);
  return true;
}
