// Parses the env files that an init container writes for other containers: NAME='value' lines and comments.

import type { FileKeySelector } from '#kubernetes/apis/types.ts';
import { getOwn } from '#lib/json.ts';
import { ContainerConfigError, type PodSyncContext } from './podSyncContext.ts';

/** The value of one variable, or undefined if it is not set. Throws if a preceding line cannot be parsed. */
function variableIn(text: string, name: string): string | undefined {
  let rest = text;
  while (rest !== '') {
    const skipped = /^[ \t]*(?:#.*)?(?:\n|$)/.exec(rest);
    if (skipped) {
      rest = rest.slice(skipped[0].length);
      continue;
    }
    // A shell would treat text after `=` and a space as a command, so the variable is empty.
    const line = /^[ \t]*([^\s=][^\n=]*(?<![ \t]))=(?:[ \t]+.*|'([^']*)'[ \t]*(?:#.*)?)(?:\n|$)/.exec(rest);
    if (!line) throw new ContainerConfigError("couldn't parse env file");
    if (line[1] === name) return line[2] || undefined;
    rest = rest.slice(line[0].length);
  }
  return undefined;
}

/** Resolves a `fileKeyRef` from the files written to the volume. */
export function resolveFileKeyRef(
  { record }: PodSyncContext,
  { volumeName, path, key, optional }: FileKeySelector,
): string | undefined {
  const text = (getOwn(record.volumes, volumeName) ?? []).findLast((write) => write.path === path)?.text;
  if (text === undefined) throw new ContainerConfigError("couldn't parse env file");
  const value = variableIn(text, key);
  if (value !== undefined || optional) return value;
  throw new ContainerConfigError(
    `environment variable key "${key}" not found in file "/var/lib/kubelet/pods/${record.uid}/volumes/kubernetes.io~empty-dir/${volumeName}/${path}"`,
  );
}
