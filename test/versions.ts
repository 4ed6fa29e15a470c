// The versions of the current release, for expected output in which the version is incidental.
import { currentRelease, newestRelease, previousRelease } from '#releases/index.ts';

/** The minor version, such as `1.37`. */
export const minor = currentRelease.name;
export const previousMinor = previousRelease(currentRelease).name;
export const previousPatches = previousRelease(currentRelease).patches.map((patch) => `${previousMinor}.${patch}`);
/** No repository has it. */
export const nextMinor = newestRelease.name.replace(/\d+$/, (number) => String(Number(number) + 1));

/** The version of a new cluster, such as `1.37.2`. */
export const version = currentRelease.build.gitVersion.slice(1);
/** The newest patch release in the package repository. */
export const latestPatch = `${minor}.${currentRelease.patches[0]}`;
/** The patch releases that precede `version`, newest first. */
export const earlierPatches = currentRelease.patches
  .filter((patch) => patch < Number(version.split('.')[2]))
  .map((patch) => `${minor}.${patch}`);

export const kubectlVersion = currentRelease.kubectlBuild.gitVersion;
export const etcdVersion = currentRelease.tools.etcd.version;
export const imageTags = currentRelease.images;
export const packageVersions = currentRelease.packages;
export const helmBuild = currentRelease.tools.helm.build;
export const helmShortVersion = `${helmBuild.Version}+g${helmBuild.GitCommit.slice(0, 7)}`;
/** The version that etcd records in a snapshot. */
export const etcdStorageVersion = etcdVersion.replace(/\d+$/, '0');
