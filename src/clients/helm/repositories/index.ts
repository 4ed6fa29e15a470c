// Parses and searches index.yaml, which lists the charts of a repository and their URLs.

import { byCodePoint } from '#kubernetes/apimachinery/index.ts';
import { tryOr } from '#lib/errors.ts';
import { compareVersions } from '#lib/formats/versionOrder.ts';
import { bool, list, map, namedString, pointer, string, struct } from '#lib/go/unmarshal.ts';
import { getOwn, type Json } from '#lib/json.ts';
import { type ChartMetadata, metadataShape } from '../chart/metadata.ts';
import { parseVersion, SemverRange } from '../semver.ts';
import { findUnlistedVersion } from '../standIns.ts';
import { decodeStruct, readYaml } from '../yaml.ts';

/** One version of a chart: its Chart.yaml metadata and download URLs. */
export interface ChartVersion extends ChartMetadata {
  urls: string[];
  created?: string;
  digest?: string;
}

export interface HelmRepositoryIndex {
  apiVersion: string;
  generated?: string;
  /** Versions by chart name, newest first. */
  entries: Record<string, ChartVersion[]>;
}

function compareNewestFirst(a: ChartVersion, b: ChartVersion): number {
  return tryOr(() => compareVersions(parseVersion(b.version), parseVersion(a.version)), 0);
}

export const sortIndex = (index: HelmRepositoryIndex): HelmRepositoryIndex => ({
  ...index,
  entries: Object.fromEntries(
    Object.entries(index.entries)
      .sort(([a], [b]) => byCodePoint(a, b))
      .map(([name, versions]) => [name, [...versions].sort(compareNewestFirst)]),
  ),
});

const versionShape = struct(
  'repo.ChartVersion',
  { urls: list(string), created: namedString('time.Time'), removed: bool, digest: string },
  metadataShape,
);
const indexShape = struct('repo.IndexFile', {
  apiVersion: string,
  generated: namedString('time.Time'),
  entries: map(list(pointer(versionShape))),
  annotations: map(string),
});

export function readIndex(text: string): HelmRepositoryIndex {
  if (text === '') throw new Error('empty index.yaml file');
  const index = decodeStruct(readYaml(text), indexShape);
  if (!index.apiVersion) throw new Error('no API version specified');
  const entries = Object.entries<Json[]>(index.entries ?? {}).map(([name, versions]) => [
    name,
    (versions ?? []).filter((each) => each?.name && each.version),
  ]);
  return sortIndex({ ...index, entries: Object.fromEntries(entries) });
}

/** Whether the string is a version range rather than a single version. */
const isRange = (version: string): boolean =>
  /[\^~<>=!*]|\|\|| - /.test(version) || /x/i.test(version.replace(/[-+].*$/, ''));

/**
 * Returns the exact or else the newest matching version. Calls `onFallback` if a single version was requested and a
 * different one is selected.
 */
export function findVersion(
  index: HelmRepositoryIndex,
  name: string,
  version = '',
  onFallback: (found: ChartVersion) => void = () => {},
): ChartVersion {
  const versions = getOwn(index.entries, name);
  if (!versions) throw new Error('no chart name found');

  const range = new SemverRange(version || '*');
  const exact = version ? versions.find((each) => each.version === version) : undefined;
  if (exact) return exact;

  const unlisted = findUnlistedVersion(versions, version);
  if (unlisted) return unlisted;

  const found = versions.find((each) => tryOr(() => range.has(parseVersion(each.version)), false));
  if (!found)
    throw new Error(versions.length === 0 ? 'no chart version found' : `no chart version found for ${name}-${version}`);

  if (version && !isRange(version)) onFallback(found);
  return found;
}
