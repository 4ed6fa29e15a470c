// Builds a kustomization from the user's files, so that a `file` check can grade what it produces.
import type { Json } from '#lib/json.ts';
import { parseYamlDocuments } from '#lib/yaml/yaml.ts';
import type { CheckContext } from './kind.ts';

const kustomizationNames = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];
const maxPathLength = 255;

/** Returns undefined for a path that leaves the user's directory. */
function joinPath(directory: string, path: string): string | undefined {
  const segments: string[] = [];
  for (const segment of `${directory}/${path}`.split('/')) {
    if (segment === '..' && segments.pop() === undefined) return undefined;
    if (!['', '.', '..'].includes(segment)) segments.push(segment);
  }
  return segments.join('/');
}

const listStrings = (value: Json): string[] =>
  typeof value === 'string' ? [value] : Object.values(value ?? {}).flatMap(listStrings);

/** Every string of a YAML file that could be a path, including the `KEY=PATH` of a generator. */
function listPossiblePaths(text: string): string[] {
  try {
    return listStrings(parseYamlDocuments(text))
      .filter((each) => each.length <= maxPathLength && !/[\p{Cc}\\]/u.test(each))
      .flatMap((each) => [each, each.slice(each.indexOf('=') + 1)]);
  } catch {
    return [];
  }
}

/**
 * Reads the files that a kustomization can refer to, by absolute path. A check cannot list the user's directories, and
 * kustomize reads only files that are named in another file.
 */
function collectFiles(root: string, readFile: CheckContext['readFile']): Record<string, string> {
  const files: Record<string, string> = {};
  const visited = new Set<string>();
  const visit = (directory: string, name: string): void => {
    const path = joinPath(directory, name);
    if (path === undefined || visited.has(path)) return;
    visited.add(path);
    const text = path === '' ? undefined : readFile(path);
    if (text !== undefined) {
      files[`/${path}`] = text;
      for (const each of listPossiblePaths(text)) visit(directory, each);
    } else if (!kustomizationNames.some((each) => `/${path}`.endsWith(`/${each}`)))
      for (const each of kustomizationNames) visit(path, each);
  };
  visit(root, '.');
  return files;
}

/** Runs `kubectl kustomize` on the directory of a kustomization file, and returns the objects or the error. */
export function buildUserKustomization(
  path: string,
  { world, readFile }: Pick<CheckContext, 'world' | 'readFile'>,
): { objects: Json[] } | { error: string } {
  const directory = joinPath(path, '..') ?? '';
  const { status, stdout, stderr } = world.kubectl(['kustomize', `/${directory}`], collectFiles(directory, readFile));
  if (status === 0) return { objects: parseYamlDocuments(stdout).filter((object) => object !== null) };
  // Deprecation warnings precede the error. Paths are shown relative to the user's directory.
  const error = stderr.replace(/^(# .*\n)*(error: )?/, '').replace(/(?<=[ '"])\/(?=\w)/g, '');
  return { error: error.trim().replaceAll('\n', ' ') };
}
