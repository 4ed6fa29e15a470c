// The simulated releases of Kubernetes. Each has a directory with everything that differs between releases.
// Every command loads this module. Keep large data in JSON files, which the build loads on first access, and do not
// read them in a top-level constant.
import type { Release } from './release.ts';
import { v1_35 } from './v1.35/index.ts';
import { v1_36 } from './v1.36/index.ts';
import { v1_37 } from './v1.37/index.ts';
import { v1_38 } from './v1.38/index.ts';

export type { BuildInfo, Release } from './release.ts';

/** Oldest first. */
export const releases: readonly Release[] = [v1_35, v1_36, v1_37, v1_38];

/**
 * Its API has the kinds of the others, and their fields except for a few alpha ones that nothing sets. Code that handles
 * objects of any release can therefore use it.
 */
export const newestRelease = releases.at(-1) as Release;

/** The default release, which `kubernetes: current` selects. Change it when the exam moves to a later one. */
export const currentRelease: Release = v1_37;

/** The release of everything that names none: older saved data, labs without the `kubernetes` key, and recordings. */
export const baselineRelease: Release = v1_36;

/** The releases that the user can select. The oldest one is only the start of an upgrade. */
export const selectableReleases: readonly Release[] = releases.slice(1);

/** Looks up `current` or the name of a release, with or without a leading `v`. */
export const findSelectableRelease = (text: string): Release | undefined =>
  text === 'current' ? currentRelease : selectableReleases.find(({ name }) => name === text.replace(/^v/, ''));

const minorOf = (version: string): number => Number(/^v?1\.(\d+)(?!\d)/.exec(version)?.[1]);

/**
 * Returns the release of a version in any usual form, such as a release name, an image tag or a package version. A
 * version that is not simulated gets the nearest release, and anything else gets `fallback`.
 */
export function releaseOf(version: string | undefined, fallback = baselineRelease): Release {
  const minor = minorOf(version ?? '');
  if (Number.isNaN(minor)) return fallback;
  return releases.find(({ name }) => minorOf(name) >= minor) ?? newestRelease;
}

/** Returns the first release whose etcd has at least the minor version of `version`, such as `3.5.1`. */
export function releaseOfEtcd(version: string): Release {
  const etcdMinorOf = (text: string): number => Number(text.split('.')[1]);
  return releases.find(({ tools }) => etcdMinorOf(tools.etcd.version) >= etcdMinorOf(version)) ?? currentRelease;
}

/** Returns the release from which a cluster is upgraded to `release`. The oldest release is its own predecessor. */
export const previousRelease = (release: Release): Release => releases[releases.indexOf(release) - 1] ?? release;
