// Attach/detach controller: creates a VolumeAttachment for each CSI volume that must be attached before the kubelet can
// mount it. No simulated node runs a driver to fulfill it, so the Pod waits and gets an Event after each timeout.
import { createHash } from 'node:crypto';
import { parseTime } from '#lib/json.ts';
import { afterAwakeTime, earliest } from '#lib/sim/index.ts';
import { keyOf, splitKey } from '../../apimachinery/object.ts';
import { claimNameOf } from '../../apis/core/pod/claims.ts';
import { isPodTerminal } from '../../apis/core/pod/phase.ts';
import type { PersistentVolume, Pod } from '../../apis/types.ts';
import { type Client, type Component, watchResource } from '../../client/index.ts';
import { eventRecorderFor } from '../shared/events.ts';
import { controllerCredential } from '../shared/identity.ts';

const recordEvent = eventRecorderFor('attachdetach-controller');

const attachments = 'volumeattachments.storage.k8s.io';

/** The attach timeout (upstream's csiTimeout) and the delay before the next attempt, in milliseconds. */
const attachTimeoutMs = 120_000;
const retryDelayMs = 2_000;

/** Returns the PersistentVolumes bound to the Pod's PVCs that a CSI driver must attach. */
const listAttachableVolumes = (pod: Pod, client: Client): PersistentVolume[] =>
  (pod.spec.volumes ?? []).flatMap((volume) => {
    const name = claimNameOf(pod, volume);
    const claim = name === undefined ? undefined : client.find('persistentvolumeclaims', name, pod.metadata.namespace);
    const found =
      claim?.status?.phase === 'Bound' && claim.spec.volumeName
        ? client.find('persistentvolumes', claim.spec.volumeName)
        : undefined;
    return found?.spec.csi &&
      client.find('csidrivers.storage.k8s.io', found.spec.csi.driver)?.spec.attachRequired !== false
      ? [found]
      : [];
  });

const getAttachmentName = ({ spec: { csi } }: PersistentVolume, node: string): string =>
  `csi-${createHash('sha256').update(`${csi!.volumeHandle}${csi!.driver}${node}`).digest('hex')}`;

function detachUnused(client: Client): void {
  const users = client.list('pods').filter((pod) => pod.spec.nodeName && !isPodTerminal(pod));
  const desired = new Set(
    users.flatMap((pod) =>
      listAttachableVolumes(pod, client).map((volume) => getAttachmentName(volume, pod.spec.nodeName ?? '')),
    ),
  );
  for (const { metadata } of client.list(attachments))
    if (metadata.name.startsWith('csi-') && !desired.has(metadata.name)) client.delete(attachments, metadata.name);
}

export const attachDetach: Component = {
  name: 'attachdetach-controller',
  credential: controllerCredential('attachdetach-controller'),
  watches: [
    watchResource('pods', ({ object, old }) =>
      object.spec.nodeName && old?.spec.nodeName !== object.spec.nodeName ? [keyOf(object)] : [],
    ),
  ],
  reconcile(key, context) {
    const { client, now } = context;
    const { namespace, name } = splitKey(key);
    const pod = client.find('pods', name, namespace);
    if (!pod || isPodTerminal(pod)) {
      if (client.list(attachments).length > 0) detachUnused(client);
      return undefined;
    }
    const requeueTimes = listAttachableVolumes(pod, client).map((volume) => {
      const { driver, volumeHandle } = volume.spec.csi!;
      const attachment = getAttachmentName(volume, pod.spec.nodeName ?? '');
      const known = client.find(attachments, attachment);
      const spec = {
        attacher: driver,
        nodeName: pod.spec.nodeName,
        source: { persistentVolumeName: volume.metadata.name },
      };
      const { metadata, status } =
        known ??
        client.create(attachments, {
          apiVersion: 'storage.k8s.io/v1',
          kind: 'VolumeAttachment',
          metadata: { name: attachment },
          spec,
        });
      if (status?.attached) return undefined;

      const waited = now - parseTime(metadata.creationTimestamp);
      const since = waited % (attachTimeoutMs + retryDelayMs);
      const reason = `timed out waiting for external-attacher of ${driver} CSI driver to attach volume ${volumeHandle}`;
      if (since === attachTimeoutMs) {
        const message = `AttachVolume.Attach failed for volume "${volume.metadata.name}" : ${reason}`;
        recordEvent(pod, 'Warning', 'FailedAttachVolume', message, context);
      }

      return afterAwakeTime(
        context,
        now,
        since < attachTimeoutMs ? attachTimeoutMs - since : attachTimeoutMs + retryDelayMs - since + attachTimeoutMs,
      );
    });
    return earliest(requeueTimes);
  },
};
