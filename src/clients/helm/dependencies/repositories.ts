// Resolves and downloads chart dependencies from repositories and OCI registries.

import { createHash } from 'node:crypto';
import { withErrorPrefix } from '#lib/errors.ts';
import { getOwn } from '#lib/json.ts';
import type { HelmCall } from '../call.ts';
import type { ChartDependency } from '../chart/chart.ts';
import { fetchBytes, resolveRepositoryUrl } from '../repositories/http.ts';
import type { ChartVersion, HelmRepositoryIndex } from '../repositories/index.ts';
import { isOciReference, pullFromRegistry } from '../repositories/registry.ts';
import {
  type HelmRepository,
  loadRepositories,
  readCachedIndex,
  updateIndexes,
} from '../repositories/repositoryConfig.ts';
import { parseVersion, satisfiesRange } from '../semver.ts';
import { findUnlistedVersion } from '../standIns.ts';

export const isLocalDependency = ({ repository = '' }: ChartDependency): boolean =>
  repository === '' || repository.startsWith('file://');

const trimTrailingSlashes = (url: string): string => url.replace(/\/+$/, '');

/** Describes a repository that was not added with `helm repo add`. Its name is derived from its URL. */
const createUnmanagedRepository = (url: string): HelmRepository =>
  ({ name: `helm-manager-${createHash('sha256').update(url).digest('hex')}`, url }) as HelmRepository;

export class ChartDependencySources {
  private readonly added: readonly HelmRepository[];

  constructor(private readonly call: HelmCall) {
    this.added = loadRepositories(call);
  }

  private find({ repository }: ChartDependency): HelmRepository | undefined {
    const alias = /^(?:@|alias:)(.*)$/.exec(repository)?.[1];
    return this.added.find(({ name, url }) =>
      alias === undefined ? trimTrailingSlashes(url) === trimTrailingSlashes(repository) : name === alias,
    );
  }

  /** Replaces repository aliases with URLs. Throws if a dependency names a repository that must be added first. */
  name(dependencies: readonly ChartDependency[]): void {
    const missing: string[] = [];
    for (const each of dependencies.filter((one) => !isLocalDependency(one) && !isOciReference(one.repository))) {
      const found = this.find(each);
      if (found) each.repository = /^(@|alias:)/.test(each.repository) ? found.url : each.repository;
      else if (!/^([a-z][a-z0-9+.-]*:\/\/|\/)/i.test(each.repository)) missing.push(each.repository);
    }
    if (missing.length === 0) return;
    const hint = missing.some((each) => !/\/\/|^@|^alias:/.test(each))
      ? `\nNote that repositories must be URLs or aliases. For example, to refer to the "example"\nrepository, use "https://charts.example.com/" or "@example" instead of\n"example". Don't forget to add the repo, too ('helm repo add').`
      : '';
    throw new Error(`no repository definition for ${missing.join(', ')}. Please add them via 'helm repo add'${hint}`);
  }

  /** Throws unless the repositories of all dependencies have been added. */
  check(dependencies: readonly ChartDependency[]): void {
    const missing = dependencies.filter(
      (each) => !isLocalDependency(each) && !isOciReference(each.repository) && !this.find(each),
    );
    if (missing.length > 0)
      throw new Error(
        `no repository definition for ${missing.map(({ repository }) => repository).join(', ')}. Please add the missing repos via 'helm repo add'`,
      );
  }

  /** Fetches the indexes of the dependencies' unmanaged repositories, then those of all added repositories. */
  refresh(dependencies: readonly ChartDependency[]): void {
    const others = dependencies
      .filter((each) => !isLocalDependency(each) && !isOciReference(each.repository) && !this.find(each))
      .map(({ repository }) => createUnmanagedRepository(repository));
    if (others.length > 0) {
      this.call.print('Getting updates for unmanaged Helm repositories...\n');
      updateIndexes(this.call, others, ({ url }) => url);
    }
    if (this.added.length === 0) return;
    this.call.print('Hang tight while we grab the latest from your chart repositories...\n');
    updateIndexes(this.call, this.added);
    this.call.print('Update Complete. ⎈Happy Helming!⎈\n');
  }

  private indexOf(dependency: ChartDependency): HelmRepositoryIndex {
    const repository = this.find(dependency) ?? createUnmanagedRepository(dependency.repository);
    return withErrorPrefix(`no cached repository for ${repository.name} found. (try 'helm repo update'): `, () =>
      readCachedIndex(this.call, repository),
    );
  }

  private listVersions(dependency: ChartDependency): ChartVersion[] | undefined {
    const listed = getOwn(this.indexOf(dependency).entries, dependency.name);
    return listed && [findUnlistedVersion(listed, dependency.version ?? '') ?? [], listed].flat();
  }

  /** Returns the newest version that satisfies the constraint, or undefined if none does. */
  newest(dependency: ChartDependency): string | undefined {
    const { name, repository, version = '' } = dependency;
    if (isOciReference(repository)) return version;
    const versions = this.listVersions(dependency);
    if (!versions) throw new Error(`${name} chart not found in repo ${repository}`);
    return versions.find((each) => each.urls.length > 0 && satisfiesRange(version, each.version))?.version;
  }

  /** Downloads the archive of a dependency with a resolved version. */
  download(dependency: ChartDependency): { name: string; archive: Uint8Array } {
    const { name, repository, version = '' } = dependency;
    if (isOciReference(repository))
      return pullFromRegistry(this.call, `${trimTrailingSlashes(repository)}/${name}`, version);

    const requested = parseVersion(version);
    const found = this.listVersions(dependency)?.find(
      (each) => each.version === version || satisfiesRange(`=${requested.original}`, each.version),
    );
    const [url] = found?.urls ?? [];
    if (!url) throw new Error(`could not find : chart ${name} not found in ${repository}: no matching version`);

    const address = resolveRepositoryUrl(repository, url);
    return { name: address.replace(/^.*\//, ''), archive: fetchBytes(this.call.environment, address) };
  }
}
