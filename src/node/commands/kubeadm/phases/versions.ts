// Parses and compares Kubernetes versions, and lists the image versions bundled with each minor version of kubeadm.
import { compareVersions } from '#lib/formats/versionOrder.ts';
import { type Release, releaseOf } from '#releases/index.ts';

export interface KubeadmVersion {
  major: number;
  minor: number;
  patch: number;
  /** The prerelease suffix, such as `rc.1`. Empty for a release. */
  pre: string;
}

const semverPattern = /^v?(0|[1-9]\d*)\.(0|[1-9]\d*)\.(0|[1-9]\d*)(?:-([0-9A-Za-z.-]+))?(?:\+[0-9A-Za-z.-]+)?$/;

/** Returns undefined if the string is not a semantic version. */
export function parseKubeadmVersion(text: string): KubeadmVersion | undefined {
  const [, major, minor, patch, pre = ''] = semverPattern.exec(text) ?? [];
  return major === undefined ? undefined : { major: Number(major), minor: Number(minor), patch: Number(patch), pre };
}

/** Formats a version without the `v` prefix, such as `1.2.3`. */
export const formatKubeadmVersion = ({ major, minor, patch, pre }: KubeadmVersion): string =>
  `${major}.${minor}.${patch}${pre ? `-${pre}` : ''}`;

export const isOlder = (a: KubeadmVersion, b: KubeadmVersion): boolean => compareVersions(a, b) < 0;

export const bundledImageTagsOf = (kubeadm: string): Release['images'] => releaseOf(kubeadm).images;

/**
 * Returns the .0 release that is `by` minor versions from kubeadm's, for version skew checks. A negative offset gives
 * an older version.
 */
export const offsetMinorVersion = (kubeadm: string, by: number): KubeadmVersion => {
  const { major, minor } = parseKubeadmVersion(kubeadm) as KubeadmVersion;
  return { major, minor: minor + by, patch: 0, pre: '' };
};
