// The CRI image service: lists, pulls and removes a host's images.

import { type Instant, seededBytes } from '#lib/sim/index.ts';
import type { HostImage, HostState } from '#linux/host/index.ts';
import {
  type AuthConfig,
  CriError,
  type CriImage,
  type FilesystemUsage,
  type ImageService,
  type PendingImagePull,
} from './cri.ts';
import { toNanoseconds } from './inventory.ts';
import type { ImageNames } from './spec.ts';

/** The result of looking up an image in a registry: the image, or the runtime's error message. */
type RegistryLookupResult =
  | { repository: string; name: string; digest: string; bytes: number; isPlaceholder?: true; durationMs: number }
  | { error: string; durationMs: number };
export type ImageRegistryLookup = (image: string, auth?: AuthConfig) => RegistryLookupResult;

const isDigest = (name: string): boolean => name.includes('@');
const tagsOf = ({ names }: HostImage): string[] => names.filter((name) => !isDigest(name));

/** An image's ID is the digest of its configuration, derived here from its manifest digest. */
export const imageId = ({ names }: HostImage): string =>
  `sha256:${Array.from(seededBytes(32, 'image', names.find(isDigest)?.replace(/^.*@/, '') ?? names[0] ?? ''), (b) => b.toString(16).padStart(2, '0')).join('')}`;

/** Pinned images are exempt from garbage collection. */
export const isPinned = (image: HostImage): boolean =>
  image.names.some((name) => name.startsWith('registry.k8s.io/pause'));

const toImage = (image: HostImage): CriImage => ({
  id: imageId(image),
  repoTags: tagsOf(image),
  repoDigests: image.names.filter(isDigest),
  size: String(image.bytes),
  uid: null,
  username: '',
  spec: null,
  pinned: isPinned(image),
});

/** Expands a short image reference with the default registry and tag. */
export function normalizeImageReference(text: string): string {
  const [first = '', ...rest] = text.split('/');
  const isHost = rest.length > 0 && (/[.:]/.test(first) || first === 'localhost');
  const path = isHost ? text : `docker.io/${rest.length > 0 ? '' : 'library/'}${text}`;
  return isDigest(path) || /:[^/]+$/.test(path) ? path : `${path}:latest`;
}

/** Finds an image by name, ID or unique ID prefix. */
export function findImage(images: readonly HostImage[], text: string): HostImage | undefined {
  const id = text.replace(/^sha256:/, '');
  const byId = /^[0-9a-f]+$/.test(id) ? images.filter((image) => imageId(image).startsWith(`sha256:${id}`)) : [];
  return byId.length === 1 ? byId[0] : images.find(({ names }) => names.includes(normalizeImageReference(text)));
}

/** Returns the ID, tag and digest of a container's image, even if the image has since been removed. */
export function resolveImageNames(
  host: HostState,
  { image: tag, imageID: digest }: { image: string; imageID: string },
): ImageNames {
  const found = host.images.find(({ names }) => names.includes(tag)) ?? { names: [digest, tag], bytes: 0 };
  return { id: imageId(found), tag, digest };
}

/** Removes a name from an image, and deletes the image when no tag remains. */
export function removeImageName(host: HostState, namespace: string, image: HostImage, name: string): void {
  image.names = image.names.filter((each) => each !== name);
  const images = imagesIn(host, namespace);
  if (image.names.every(isDigest)) images.splice(images.indexOf(image), 1);
}

const usage = (host: HostState, now: Instant, plugin: string): FilesystemUsage => ({
  timestamp: toNanoseconds(now),
  fsId: { mountpoint: `/var/lib/containerd/${plugin}` },
  usedBytes: { value: String(host.images.reduce((sum, image) => sum + image.bytes * 2, 0)) },
  inodesUsed: { value: String(host.images.length * 1_403) },
});

/** The containerd namespace that Kubernetes uses. */
export const criNamespace = 'k8s.io';

/** Returns the images in a containerd namespace. An unused namespace has none. */
export const imagesIn = (host: HostState, namespace: string): HostImage[] =>
  namespace === criNamespace ? host.images : (host.namespaces?.[namespace] ?? []);

/** Adding the first image creates the namespace. */
export function addImage(host: HostState, namespace: string, image: HostImage): void {
  if (namespace === criNamespace) host.images.push(image);
  else host.namespaces = { ...host.namespaces, [namespace]: [...imagesIn(host, namespace), image] };
}

export function createImageService(
  host: HostState,
  now: Instant,
  registry: ImageRegistryLookup,
  namespace: string,
): ImageService {
  const snapshots = usage(host, now, 'io.containerd.snapshotter.v1.overlayfs');
  const imageSpec = { architecture: host.facts.architecture, os: 'linux' };
  return {
    listImages: () => imagesIn(host, namespace).map(toImage),
    imageStatus(text) {
      const image = findImage(imagesIn(host, namespace), text);
      return image
        ? {
            image: toImage(image),
            info: { info: { chainID: imageId({ names: [imageId(image)], bytes: 0 }), imageSpec } },
          }
        : { info: {} };
    },
    pullImage(text, auth): PendingImagePull {
      const lookup = registry(text, auth);
      const done = (): void => {
        if ('error' in lookup) throw toRpcError(lookup.error);
        if (!findImage(imagesIn(host, namespace), lookup.name))
          addImage(host, namespace, {
            names: [`${lookup.repository}@${lookup.digest}`, lookup.name],
            bytes: lookup.bytes,
            ...(lookup.isPlaceholder && { isPlaceholder: true }),
          });
      };
      return {
        imageRef: 'error' in lookup ? '' : imageId({ names: [`@${lookup.digest}`], bytes: 0 }),
        durationMs: lookup.durationMs,
        done,
      };
    },
    removeImage(text) {
      const images = imagesIn(host, namespace);
      const image = findImage(images, text);
      if (image) images.splice(images.indexOf(image), 1);
    },
    imageFsInfo: () => ({ imageFilesystems: [snapshots], containerFilesystems: [snapshots] }),
  };
}

/** Converts a registry error, which may already have a gRPC prefix, to an RpcError. */
function toRpcError(error: string): CriError {
  const [, code, desc = error] = /^rpc error: code = (\w+) desc = ([\s\S]*)$/.exec(error) ?? [];
  return new CriError(code === 'NotFound' ? code : 'Unknown', desc);
}
