// Symbolic links to a container's output streams. They are its only stored links, and a file's text represents each.

const marker = '\0link:';

export function streamOfDevice(path: string): 'stdout' | 'stderr' | undefined {
  const [, name] = /^\/(?:dev|dev\/fd|proc\/(?:1|self)\/fd)\/(stdout|stderr|1|2)$/.exec(path) ?? [];
  if (name === undefined) return undefined;
  return name === 'stdout' || name === '1' ? 'stdout' : 'stderr';
}

export const formatStreamLink = (device: string): string => marker + device;

/** The length is tested first, because reading a long, growing string would copy it. */
export const parseStreamLink = (text: string | undefined): string | undefined =>
  text !== undefined && text.length < 32 && text.startsWith(marker) ? text.slice(marker.length) : undefined;
