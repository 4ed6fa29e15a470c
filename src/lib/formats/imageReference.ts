// Parses image references and expands short names.

export interface ImageReference {
  /** The fully qualified repository, such as `docker.io/library/nginx`. */
  repository: string;
  tag: string;
  digest?: string;
  /** The full name with registry and tag, such as `docker.io/library/nginx:1.27`. */
  name: string;
}

const pattern =
  /^(?:(?<host>(?:localhost|[\w-]+(?:\.[\w-]+)+)(?::\d+)?|[\w-]+:\d+)\/)?(?<path>[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*(?:\/[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*)*)(?::(?<tag>[\w][\w.-]{0,127}))?(?:@(?<digest>sha256:[0-9a-f]{64}))?$/;

/** Returns undefined if the string is not a valid image reference. */
export function parseImageReference(text: string): ImageReference | undefined {
  const groups = pattern.exec(text)?.groups;
  if (!groups?.path) return undefined;

  const host = groups.host ?? 'docker.io';
  const path = host === 'docker.io' && !groups.path.includes('/') ? `library/${groups.path}` : groups.path;
  const repository = `${host}/${path}`;
  const tag = groups.tag ?? (groups.digest ? '' : 'latest');
  const name = groups.digest ? `${repository}@${groups.digest}` : `${repository}:${tag}`;
  return { repository, tag, name, ...(groups.digest ? { digest: groups.digest } : {}) };
}

/** Shortens a fully qualified name to the one that users write, without `docker.io/` and `library/`. */
export const toFamiliarName = (name: string): string => name.replace(/^docker\.io\/(library\/)?/, '');

/** Returns the familiar name without its tag and digest. An invalid reference is returned as it is. */
export const shortRepositoryOf = (image: string): string =>
  toFamiliarName(parseImageReference(image)?.repository ?? image);

/** Returns an empty string if the reference has only a digest, or is invalid. */
export const imageTagOf = (image: string): string => parseImageReference(image)?.tag ?? '';
