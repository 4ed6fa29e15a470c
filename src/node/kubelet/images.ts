// Ensures that container images are present: uses a local copy, pulls the image, or reports a pull error.

import type { Container } from '#kubernetes/apis/types.ts';
import { getOwn } from '#lib/json.ts';
import { type ContainerSlot, kubeletReleaseOf } from '#linux/host/index.ts';
import {
  describePlaceholder,
  findImageNotice,
  getPullAuthError,
  lookUpImage,
  lookUpPlaceholder,
  type RegistryImage,
} from '../containers/index.ts';
import { hasPlaceholderImage } from './placeholders.ts';
import { type PodSyncContext, recordPodEvent } from './podSyncContext.ts';
import { registryCredentialsFor, reportMissingPullSecrets } from './pullSecrets.ts';
import { resolveImageFromHost } from './registryConnection.ts';
import { pickDuration } from './timing.ts';

const backoff = { first: 10_000, longest: 300_000 };
/** How long ErrImagePull is shown after a failed pull before ImagePullBackOff replaces it, in milliseconds. */
const errImagePullShownMs = 11_000;

/** Formats a duration as Go does, with only the digits needed: 850ms, 1.234s. */
const durationText = (ms: number): string => (ms < 1000 ? `${ms}ms` : `${ms / 1000}s`);

export const hasImage = ({ host }: PodSyncContext, name: string): boolean =>
  host.images.some((image) => image.names.includes(name));

/** Adds a pulled image to the node's image store. */
export function storeImage(
  { host }: PodSyncContext,
  { repository, digest, name, bytes, isPlaceholder }: RegistryImage,
): void {
  host.images.push({ names: [`${repository}@${digest}`, name], bytes, ...(isPlaceholder && { isPlaceholder }) });
}

/** A placeholder needs no registry, so it also serves a course that builds its image on the node. */
function providePlaceholder(sync: PodSyncContext, container: Container, slot: ContainerSlot): boolean {
  const image = lookUpPlaceholder(container.image!);
  if (image && !hasImage(sync, image.name)) storeImage(sync, image);
  if (!image || !hasPlaceholderImage(sync.host, image.name)) return false;
  recordPodEvent(sync, { reason: 'Placeholder', message: describePlaceholder(image.name), container });
  for (const key of ['pull', 'pullBackoff'] as const) delete slot[key];
  slot.pulled = true;
  return true;
}

/**
 * Returns true if the container can be created. Otherwise sets the slot's waiting reason and schedules the next sync.
 */
export function ensureImage(sync: PodSyncContext, container: Container, slot: ContainerSlot): boolean {
  if (sync.host.runtime === 'hollow' || slot.pulled) return true;
  const { now, requeueTimes, context, record, host } = sync;
  if (context.hasPlaceholders?.() && providePlaceholder(sync, container, slot)) return true;
  if (slot.waiting.reason === 'ErrImagePull') return backOff(sync, container, slot);

  const image = lookUpImage(container.image!);
  if ('invalid' in image) return reportInvalidImageName(sync, container, slot, image.invalid);

  const refusal = 'error' in image ? undefined : getPullAuthError(image, registryCredentialsFor(sync));
  if (!slot.pull) {
    // An image that was pulled with credentials is not available to Pods that lack them.
    const isPresent = hasImage(sync, image.name) && refusal === undefined && !hasPlaceholderImage(host, image.name);
    if (isPresent && container.imagePullPolicy !== 'Always') {
      recordPodEvent(sync, {
        reason: 'Pulled',
        message: `Container image "${container.image}" already present on machine and can be accessed by the pod`,
        container,
      });
      slot.pulled = true;
      return true;
    }
    if (container.imagePullPolicy === 'Never') return reportNeverPull(sync, container, slot);
    if (!kubeletReleaseOf(sync.host).features.reportsPullSecretsOnFailure) reportMissingPullSecrets(sync);
    recordPodEvent(sync, { reason: 'Pulling', message: `Pulling image "${container.image}"`, container });
    const range =
      'error' in image || refusal ? ([600, 1800] as const) : isPresent ? ([400, 900] as const) : image.pullTime;
    slot.pull = {
      from: now,
      until: now + pickDuration(range, context.seed, 'pull', record.uid, container.name, slot.restarts),
    };
  }

  if (slot.pull.until > now) {
    requeueTimes.push(slot.pull.until);
    return false;
  }

  const took = durationText(slot.pull.until - slot.pull.from);
  delete slot.pull;

  const fetched = resolveImageFromHost(sync.host, container.image!, context);
  if ('error' in fetched) return reportPullFailure(sync, container, slot, fetched.error);
  if ('error' in image) return reportPullFailure(sync, container, slot, image.error);
  if (refusal) return reportPullFailure(sync, container, slot, refusal);

  if (!hasImage(sync, image.name)) storeImage(sync, image);
  slot.pulled = true;
  delete slot.pullBackoff;
  recordPodEvent(sync, {
    reason: 'Pulled',
    message: `Successfully pulled image "${container.image}" in ${took} (${took} including waiting). Image size: ${image.bytes} bytes.`,
    container,
  });

  return true;
}

/** Like `ensureImage`, for the image volumes that a container mounts. */
export function ensureImageVolumes(sync: PodSyncContext, container: Container, slot: ContainerSlot): boolean {
  const { record, now, requeueTimes } = sync;
  const mounted = (sync.spec.volumes ?? []).filter(
    (volume) => volume.image && (container.volumeMounts ?? []).some(({ name }) => name === volume.name),
  );
  return mounted.every(({ name, image }) => {
    const own: ContainerSlot = getOwn(record.imageVolumes, name) ?? {
      restarts: 0,
      waiting: { reason: 'ContainerCreating' },
      probes: {},
    };
    record.imageVolumes = { ...record.imageVolumes, [name]: own };
    if (own.retryAt !== undefined && own.retryAt > now) requeueTimes.push(own.retryAt);
    else if (ensureImage(sync, { name, image: image!.reference, imagePullPolicy: image!.pullPolicy }, own)) return true;
    slot.waiting = { ...own.waiting };
    return false;
  });
}

function reportPullFailure(sync: PodSyncContext, container: Container, slot: ContainerSlot, error: string): false {
  slot.waiting = { reason: 'ErrImagePull', message: error };
  slot.pullBackoff = slot.pullBackoff ? Math.min(slot.pullBackoff * 2, backoff.longest) : backoff.first;
  slot.retryAt = sync.now + Math.min(errImagePullShownMs, slot.pullBackoff);
  sync.requeueTimes.push(slot.retryAt);
  recordPodEvent(sync, {
    type: 'Warning',
    reason: 'Failed',
    message: `Failed to pull image "${container.image}": ${error}`,
    container,
  });

  recordPodEvent(sync, { type: 'Warning', reason: 'Failed', message: 'Error: ErrImagePull', container });
  const notice = findImageNotice(container.image!, {
    isSandbox: sync.context.isSandbox?.(),
    setupImages: sync.context.setupImages?.(),
  });
  if (notice) recordPodEvent(sync, { type: 'Warning', reason: 'NotSimulated', message: notice.trimEnd(), container });
  if (kubeletReleaseOf(sync.host).features.reportsPullSecretsOnFailure) reportMissingPullSecrets(sync);
  return false;
}

function backOff(sync: PodSyncContext, container: Container, slot: ContainerSlot): false {
  const error = slot.waiting.message ?? '';
  slot.waiting = {
    reason: 'ImagePullBackOff',
    message: `Back-off pulling image "${container.image}": ErrImagePull: ${error}`,
  };
  slot.retryAt = sync.now + Math.max((slot.pullBackoff ?? 0) - errImagePullShownMs, 0) + 4_000;
  sync.requeueTimes.push(slot.retryAt);
  recordPodEvent(sync, { reason: 'BackOff', message: `Back-off pulling image "${container.image}"`, container });
  recordPodEvent(sync, { type: 'Warning', reason: 'Failed', message: 'Error: ImagePullBackOff', container });
  return false;
}

function reportNeverPull(sync: PodSyncContext, container: Container, slot: ContainerSlot): false {
  const message = `Container image "${container.image}" is not present with pull policy of Never`;
  slot.waiting = { reason: 'ErrImageNeverPull', message };
  slot.retryAt = sync.now + 12_000;
  sync.requeueTimes.push(slot.retryAt);
  recordPodEvent(sync, { type: 'Warning', reason: 'ErrImageNeverPull', message, container });
  recordPodEvent(sync, { type: 'Warning', reason: 'Failed', message: 'Error: ErrImageNeverPull', container });
  return false;
}

function reportInvalidImageName(
  sync: PodSyncContext,
  container: Container,
  slot: ContainerSlot,
  reason: string,
): false {
  const message = `Failed to apply default image tag "${container.image}": ${reason}`;
  slot.waiting = { reason: 'InvalidImageName', message };
  slot.retryAt = sync.now + 12_000;
  sync.requeueTimes.push(slot.retryAt);
  recordPodEvent(sync, { type: 'Warning', reason: 'InspectFailed', message, container });
  recordPodEvent(sync, { type: 'Warning', reason: 'Failed', message: 'Error: InvalidImageName', container });
  return false;
}
