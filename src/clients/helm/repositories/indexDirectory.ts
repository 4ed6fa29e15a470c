// Builds a repository index from a directory of packaged charts.
import { createHash } from 'node:crypto';
import type { KubectlEnvironment } from '../call.ts';
import { loadChartArchive, readFileBytes } from '../chart/chart.ts';
import { currentTimestamp } from '../timestamps.ts';
import type { ChartVersion, HelmRepositoryIndex } from './index.ts';

const joinUrl = (url: string, name: string): string => (url ? `${url.replace(/\/+$/, '')}/${name}` : name);

/** Lists the chart archives in a directory and its immediate subdirectories. */
function listArchives({ files }: KubectlEnvironment, directory: string, subdirectory = ''): string[] {
  return files.readDir(directory + (subdirectory && `/${subdirectory}`)).flatMap((name) => {
    const path = subdirectory ? `${subdirectory}/${name}` : name;
    if (files.stat(`${directory}/${path}`).directory)
      return subdirectory ? [] : listArchives({ files } as KubectlEnvironment, directory, name);
    return name.endsWith('.tgz') ? [path] : [];
  });
}

export function indexDirectory(environment: KubectlEnvironment, directory: string, url: string): HelmRepositoryIndex {
  const generated = currentTimestamp(environment);
  const entries: Record<string, ChartVersion[]> = {};
  for (const path of listArchives(environment, directory)) {
    const archive = readFileBytes(environment.files, `${directory}/${path}`);
    let metadata: ChartVersion;
    try {
      metadata = {
        ...loadChartArchive(archive).metadata,
        created: generated,
        digest: createHash('sha256').update(archive).digest('hex'),
        urls: [joinUrl(url, path)],
      };
    } catch {
      continue; // The archive is not a chart.
    }
    entries[metadata.name] = [...(entries[metadata.name] ?? []), metadata];
  }
  return { apiVersion: 'v1', entries, generated };
}

/** Returns `index` extended with the chart versions that only `other` has. */
export function mergeIndexes(index: HelmRepositoryIndex, other: HelmRepositoryIndex): HelmRepositoryIndex {
  const entries = { ...index.entries };
  for (const [name, versions] of Object.entries(other.entries)) {
    const own = entries[name] ?? [];
    entries[name] = [...own, ...versions.filter(({ version }) => !own.some((each) => each.version === version))];
  }
  return { ...index, entries };
}
