// Manages the repositories that the user has added: repositories.yaml and the cached copies of their indexes.

import { toYaml } from '#kubernetes/apimachinery/index.ts';
import { errorCode, errorMessage, withErrorPrefix } from '#lib/errors.ts';
import { bool, list, pointer, string, struct, withDefaults } from '#lib/go/unmarshal.ts';
import { type Json, mapValues } from '#lib/json.ts';
import { directoryOf } from '../../kubectl/kubeconfig/paths.ts';
import type { HelmCall } from '../call.ts';
import { decodeStruct, readYaml } from '../yaml.ts';
import { fetchText, resolveRepositoryUrl } from './http.ts';
import { type HelmRepositoryIndex, readIndex } from './index.ts';

export interface HelmRepository {
  name: string;
  url: string;
  username: string;
  password: string;
  certFile: string;
  keyFile: string;
  caFile: string;
  insecure_skip_tls_verify: boolean;
  pass_credentials_all: boolean;
}

const emptyEntry = { name: '', url: '', username: '', password: '', certFile: '', keyFile: '', caFile: '' };
const entryShape = struct('repo.Entry', {
  ...mapValues(emptyEntry, () => string),
  insecure_skip_tls_verify: bool,
  pass_credentials_all: bool,
});
const fileShape = struct('repo.File', { repositories: list(pointer(withDefaults(entryShape, emptyEntry))) });

type RepositoryContext = Pick<HelmCall, 'environment' | 'settings'>;

/** Returns the configured repositories, or an empty list if the file does not exist. */
export function loadRepositories({ environment, settings }: RepositoryContext): HelmRepository[] {
  let text: string;
  try {
    text = environment.files.readFile(settings.repositoryConfig);
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return [];
    throw new Error(`couldn't load repositories file (${settings.repositoryConfig}): ${errorMessage(error)}`);
  }
  const file = decodeStruct(readYaml(text), fileShape);
  return file.repositories?.filter(Boolean) ?? [];
}

export function saveRepositories(
  { environment: { files }, settings }: RepositoryContext,
  all: readonly HelmRepository[],
): void {
  files.mkdir(directoryOf(settings.repositoryConfig));
  files.writeFile(
    settings.repositoryConfig,
    toYaml({ apiVersion: '', generated: '0001-01-01T00:00:00Z', repositories: all as Json }),
    0o600,
  );
}

const cachePathOf = ({ settings }: RepositoryContext, name: string, suffix: 'index.yaml' | 'charts.txt'): string =>
  `${settings.repositoryCache}/${name}-${suffix}`;

/** Runs `work` and wraps any error in Helm's message for an invalid or unreachable repository. */
export function withRepositoryError<Result>(url: string, action: () => Result): Result {
  return withErrorPrefix(
    `looks like ${JSON.stringify(url)} is not a valid chart repository or cannot be reached: `,
    action,
  );
}

/** Downloads the current index.yaml of a repository. */
export const fetchIndexText = ({ environment }: Pick<RepositoryContext, 'environment'>, url: string): string =>
  fetchText(environment, resolveRepositoryUrl(url, 'index.yaml'));

/** Downloads the index of a repository and caches it. */
export function updateIndex(context: RepositoryContext, { name, url }: Pick<HelmRepository, 'name' | 'url'>): void {
  const text = fetchIndexText(context, url);
  const index = readIndex(text);
  const { files } = context.environment;
  files.mkdir(context.settings.repositoryCache);
  files.writeFile(
    cachePathOf(context, name, 'charts.txt'),
    Object.keys(index.entries)
      .map((chart) => `${chart}\n`)
      .join(''),
  );
  files.writeFile(cachePathOf(context, name, 'index.yaml'), text);
}

/** Updates the index of each repository and prints the result. Returns the repositories that failed. */
export function updateIndexes(
  call: HelmCall,
  all: readonly HelmRepository[],
  nameOf = ({ name }: HelmRepository): string => name,
): HelmRepository[] {
  return all.filter((repository) => {
    const name = nameOf(repository);
    try {
      updateIndex(call, repository);
      call.print(`...Successfully got an update from the ${JSON.stringify(name)} chart repository\n`);
      return false;
    } catch (error) {
      const context = name === repository.url ? '' : ` (${repository.url})`;
      call.print(
        `...Unable to get an update from the ${JSON.stringify(name)} chart repository${context}:\n\t${errorMessage(error)}\n`,
      );
      return true;
    }
  });
}

/** Reads the cached index of a repository. */
export function readCachedIndex(context: RepositoryContext, { name }: HelmRepository): HelmRepositoryIndex {
  const path = cachePathOf(context, name, 'index.yaml');
  const text = context.environment.files.readFile(path);
  return withErrorPrefix(`error loading ${path}: `, () => readIndex(text));
}

export function removeCachedIndex(context: RepositoryContext, name: string): void {
  for (const suffix of ['charts.txt', 'index.yaml'] as const) {
    try {
      context.environment.files.remove(cachePathOf(context, name, suffix));
    } catch {
      // The index was never downloaded.
    }
  }
}
