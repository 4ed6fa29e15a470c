// Resolves the `kubernetes` key to a release, and defines the placeholders for version numbers.
import {
  baselineRelease,
  findSelectableRelease,
  previousRelease,
  type Release,
  releaseOf,
  selectableReleases,
} from '#releases/index.ts';
import type { JsonSchema } from './checks/kind.ts';
import type { PlaceholderValues } from './lab.ts';
import type { VersionedContent } from './versionedContent.ts';

const names = selectableReleases.map(({ name }) => name);

export const kubernetesField: JsonSchema = {
  description: `The Kubernetes version; \`current\` is the one that cka-lab uses by default. A lab without this key runs on ${baselineRelease.name}`,
  // YAML reads an unquoted version as a number.
  anyOf: [
    { type: 'string', enum: ['current', ...names] },
    { type: 'number', enum: names.map(Number) },
  ],
};

/** Returns the release that content declares. */
export const declaredReleaseOf = ({ kubernetes }: VersionedContent): Release =>
  findSelectableRelease(typeof kubernetes === 'number' ? kubernetes.toFixed(2) : (kubernetes ?? '')) ?? baselineRelease;

/** Replaces `kubernetes: current` with a release. Content that names a version, or none, is unchanged. */
export const pinRelease = <Content extends VersionedContent>(content: Content, { name }: Release): Content =>
  content.kubernetes === 'current' ? { ...content, kubernetes: name } : content;

/** The placeholders that are available to content with the `kubernetes` key. */
export function releaseValuesOf(release: Release): PlaceholderValues {
  const previous = previousRelease(release);
  return {
    k8s_minor: release.name,
    k8s_version: release.build.gitVersion.slice(1),
    k8s_latest: `${release.name}.${release.patches[0]}`,
    k8s_previous_minor: previous.name,
    k8s_previous_version: previous.build.gitVersion.slice(1),
    k8s_coredns: release.images.coredns,
    k8s_etcd: release.images.etcd,
    k8s_pause: release.images.pause,
  };
}

export const releasePlaceholdersOf = ({ kubernetes }: VersionedContent): string[] =>
  kubernetes === undefined ? [] : Object.keys(releaseValuesOf(baselineRelease));

/** An attempt saves its release among its values. One that was saved without it ran on the baseline release. */
export const releaseOfAttempt = ({ k8s_minor }: PlaceholderValues): Release => releaseOf(String(k8s_minor));

export const describeUndefinedPlaceholder = (name: string): string =>
  `__${name.toUpperCase()}__ ${
    releasePlaceholdersOf({ kubernetes: 'current' }).includes(name)
      ? 'requires the kubernetes key'
      : 'is not defined in values'
  }`;
