// The simulated image registries that the nodes can pull from: their repositories, tags and sizes.

import { countTypingErrors } from '#lib/formats/editDistance.ts';
import { parseImageReference, shortRepositoryOf } from '#lib/formats/imageReference.ts';
import { memoizeByText } from '#lib/memoize.ts';
import { seededBytes } from '#lib/sim/index.ts';
import { textBefore } from '#lib/strings.ts';
import { explainMissingImage, formatImageNotice, formatSandboxImageNotice } from '#lib/unsimulated/index.ts';
import { type Image, type ImageRepository, unknownImage } from './images/image.ts';
import * as images from './images/index.ts';
import { placeholderImage } from './images/placeholder.ts';
import { hasTag } from './images/tags.ts';
import type { ContainerStartContext } from './program.ts';

/** Registry prefixes that mirror another registry. */
const mirrors: readonly (readonly [mirror: RegExp, of: string])[] = [
  [/^(public\.ecr\.aws\/docker|mcr\.microsoft\.com\/mirror\/docker|mirror\.gcr\.io)\/library\//, 'docker.io/library/'],
  [/^(k8s\.gcr\.io|gcr\.io\/google[-_]containers)\//, 'registry.k8s.io/'],
  [/^gcr\.io\/kubernetes-e2e-test-images\//, 'registry.k8s.io/e2e-test-images/'],
  [/^(gcr\.io\/google_samples|us-docker\.pkg\.dev\/google-samples\/containers\/gke)\//, 'gcr.io/google-samples/'],
];

interface ImageCatalogEntry {
  image: Image;
  repository: ImageRepository;
}

let catalog: ReadonlyMap<string, ImageCatalogEntry> | undefined;

/** Returns the repositories of all images, keyed by fully qualified name. Built on first use. */
const getCatalog = (): ReadonlyMap<string, ImageCatalogEntry> =>
  (catalog ??= new Map(
    Object.values(images).flatMap((image: Image) =>
      Object.entries(image.repositories).map(
        ([name, repository]) => [parseImageReference(name)?.repository ?? name, { image, repository }] as const,
      ),
    ),
  ));

/**
 * Private registries, each with a function that returns a user's password. Every project in them contains every Docker
 * official image.
 */
const privateRegistries: Readonly<Record<string, (user: string) => string>> = {
  'registry.lab': (user) => `${user}-pull-7c1f`,
};

/** Registry credentials from a Secret: a username, a password and the registry or path that they apply to. */
export interface RegistryCredentials {
  server: string;
  user: string;
  password: string;
}

export interface RegistryImage {
  repository: string;
  /** The full name with registry and tag, as the runtime lists it. */
  name: string;
  digest: string;
  bytes: number;
  /** The minimum and maximum pull duration in ms. */
  pullTime: readonly [number, number];
  isPlaceholder?: true;
}

const hex = memoizeByText((text: string): string => Buffer.from(seededBytes(32, 'digest', text)).toString('hex'));

/**
 * Returns the error suffix for a repository name with uppercase letters. A bare name is a Docker official image, under
 * `library/`.
 */
function formatUppercaseError(text: string): string {
  const repository = text.replace(/:[^:/]*$/, '');
  return /[A-Z]/.test(repository)
    ? `: repository name (${repository.includes('/') ? repository.replace(/^[^/]*[.:][^/]*\//, '') : `library/${repository}`}) must be lowercase`
    : '';
}

const notFound = (name: string): string =>
  `rpc error: code = NotFound desc = failed to pull and unpack image "${name}": failed to resolve image: ${name}: not found`;
const denied = (name: string): string =>
  `rpc error: code = Unknown desc = failed to pull and unpack image "${name}": failed to resolve image: pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed`;

/** The host that serves the registry of a fully qualified image name. */
export function registryHostOf(name: string): string {
  const host = textBefore(name, '/');
  return host === 'docker.io' ? 'registry-1.docker.io' : host;
}

/** The runtime's error if its request for an image's manifest gets no response. */
export function formatRegistryRequestError(name: string, cause: string): string {
  const path = name.slice(name.indexOf('/') + 1).replace(/:[^:]*$/, '');
  const url = `https://${registryHostOf(name)}/v2/${path}/manifests/${name.replace(/^.*:/, '')}`;
  return `rpc error: code = Unknown desc = ${pullErrorPrefix(name)}failed to do request: Head "${url}": ${cause}`;
}

const unknownHost = (name: string, host: string): string =>
  formatRegistryRequestError(name, `dial tcp: lookup ${host} on 127.0.0.53:53: no such host`);

const pullErrorPrefix = (name: string): string =>
  `failed to pull and unpack image "${name}": failed to resolve image: `;
const noCredentials = (name: string): string =>
  `${pullErrorPrefix(name)}pull access denied, repository does not exist or may require authorization: authorization failed: no basic auth credentials`;
const wrongCredentials = (name: string, host: string): string =>
  `${pullErrorPrefix(name)}unexpected status from HEAD request to https://${host}/v2/${name.slice(host.length + 1).replace(/:([^:]*)$/, '/manifests/$1')}: 401 Unauthorized`;

const publicHosts = [
  'docker.io',
  'registry.k8s.io',
  'ghcr.io',
  'quay.io',
  'gcr.io',
  'k8s.gcr.io',
  'mcr.microsoft.com',
  'public.ecr.aws',
  'mirror.gcr.io',
  'us-docker.pkg.dev',
];

/** Looks up a repository, following mirrors. Returns undefined if it does not exist. */
function findRepository(repository: string): ImageCatalogEntry | undefined {
  const [host = '', project, ...path] = repository.split('/');
  if (host in privateRegistries) return project ? getCatalog().get(`docker.io/library/${path.join('/')}`) : undefined;
  const mirror = mirrors.find(([pattern]) => pattern.test(repository));
  return getCatalog().get(repository) ?? (mirror && getCatalog().get(repository.replace(mirror[0], mirror[1])));
}

const known = new Map<string, Image>();

/** Returns the image for a reference, with the overrides for its tag applied. */
export function imageOf(text: string): Image {
  return known.getOrInsertComputed(text, () => resolveTaggedImage(text));
}

export const imageOfStart = ({ image, placeholder }: ContainerStartContext): Image =>
  placeholder ? placeholderImage : imageOf(image);

function resolveTaggedImage(text: string): Image {
  const { repository, tag = '' } = parseImageReference(text) ?? { repository: text };
  const image = findRepository(repository)?.image ?? unknownImage;
  const small: Partial<Image> =
    image.system === 'debian' && tag.includes('alpine')
      ? { system: 'alpine', bash: undefined, missingTools: undefined }
      : {};
  return { ...image, ...small, ...image.variant?.(tag) };
}

/** Returns the registry's error if these credentials do not permit the pull, or undefined if they do. */
export function getPullAuthError(
  { repository, name }: RegistryImage,
  logins: readonly RegistryCredentials[],
): string | undefined {
  const host = textBefore(repository, '/');
  const passwordOf = privateRegistries[host];
  if (!passwordOf) return undefined;
  const own = logins.filter(({ server }) => credentialsApplyTo(server, repository));
  if (own.some(({ user, password }) => user !== '' && password === passwordOf(user))) return undefined;
  return `rpc error: code = Unknown desc = ${own.length === 0 ? noCredentials(name) : wrongCredentials(name, host)}`;
}

/**
 * Whether credentials for `server` apply to a repository. Accepts `registry.lab`, `https://registry.lab/v1/` and
 * `registry.lab/project`.
 */
function credentialsApplyTo(server: string, repository: string): boolean {
  const [host = '', ...path] = server
    .replace(/^https?:\/\//, '')
    .replace(/\/(v[12]\/?)?$/, '')
    .split('/');
  return `${repository}/`.startsWith(`${[host, ...path].join('/')}/`);
}

/** Resolves an image reference in the registries. Returns the image's details or the runtime's error. */
export function lookUpImage(
  text: string,
): RegistryImage | { name: string; error: string; lacksTag?: true } | { invalid: string } {
  const reference = parseImageReference(text);
  if (!reference)
    return { invalid: `couldn't parse image name "${text}": invalid reference format${formatUppercaseError(text)}` };

  const { repository, tag, name } = reference;
  const known = findRepository(repository)?.repository;
  if (!known) {
    const host = textBefore(repository, '/');
    const missingImage = host === 'docker.io' ? denied(name) : notFound(name);
    return {
      name,
      error: host in privateRegistries || publicHosts.includes(host) ? missingImage : unknownHost(name, host),
    };
  }

  if (tag && !hasTag(known, tag)) return { name, error: notFound(name), lacksTag: true };
  const bytes =
    Math.round(known.megabytes * 1_048_576 * (/alpine|slim/.test(tag) ? 0.3 : 1)) +
    (Number.parseInt(hex(name).slice(0, 4), 16) % 60_000);
  const milliseconds = 900 + Math.min(bytes / 20_000, 5_000);
  return {
    repository,
    name,
    digest: reference.digest ?? `sha256:${hex(name)}`,
    bytes,
    pullTime: [Math.round(milliseconds * 0.8), Math.round(milliseconds * 1.2)],
  };
}

/** A near miss has one typing error, or two in a long name, or extra digits or repeated letters at its end. */
function isNearMiss(typed: string, name: string): boolean {
  if (typed.startsWith(name) && new RegExp(`^(\\d+|${name.at(-1)}+)$`).test(typed.slice(name.length))) return true;
  return Math.abs(typed.length - name.length) <= 2 && countTypingErrors(typed, name) <= (name.length >= 12 ? 2 : 1);
}

/** The lab is offline, so any repository that is not simulated may exist, unless it is a near miss of one that is. */
function mayExistElsewhere(text: string): boolean {
  const repository = parseImageReference(text)?.repository;
  if (repository === undefined || findRepository(repository)) return false;
  if (explainMissingImage(text)) return true;
  const typed = shortRepositoryOf(repository);
  return (
    !(textBefore(repository, '/') in privateRegistries) &&
    ![...getCatalog().keys()].some((name) => isNearMiss(typed, shortRepositoryOf(name)))
  );
}

/** What decides whether an unknown image is a limit of the lab, or the fault of a task. */
export interface ImageNoticeRules {
  isSandbox?: boolean | undefined;
  /** See `ClusterState.setupImages`. */
  setupImages?: readonly string[] | undefined;
}

/** Returns the notice if a limit of the lab is why an image cannot be pulled. */
export function findImageNotice(text: string, { isSandbox, setupImages }: ImageNoticeRules = {}): string | undefined {
  if (!mayExistElsewhere(text)) return undefined;
  if (isSandbox) return formatSandboxImageNotice(text);

  const mayBeFault = setupImages?.some((image) => shortRepositoryOf(image) === shortRepositoryOf(text)) ?? true;
  return mayBeFault ? explainMissingImage(text) : formatImageNotice(text);
}

/** Returns what a node stores for an image if placeholders are on, or undefined if the image gets none. */
export function lookUpPlaceholder(text: string): RegistryImage | undefined {
  const reference = parseImageReference(text);
  if (!reference || !mayExistElsewhere(text)) return undefined;
  const { repository, name, digest = `sha256:${hex(name)}` } = reference;
  return { repository, name, digest, bytes: 2_215_000, pullTime: [800, 1200], isPlaceholder: true };
}
