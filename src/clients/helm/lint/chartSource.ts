// Gives the linter uniform access to a chart in a directory or an archive.
import { tryOr, withErrorPrefix } from '#lib/errors.ts';
import { clean, join } from '../../kubectl/kubeconfig/paths.ts';
import type { KubectlFileSystem } from '../call.ts';
import { unpackChartArchive } from '../chart/archive.ts';
import { chartFileText, loadChart, loadChartFiles, readFileBytes } from '../chart/chart.ts';
import type { Chart, ChartFile } from '../chart/types.ts';
import type { LintOptions } from './findings.ts';

export interface LintChartSource {
  path: string;
  /** Returns the contents of a file, or undefined if it does not exist. */
  read(name: string): string | undefined;
  /** Returns whether the path is a directory or a file, or undefined if it does not exist. */
  kindOf(name: string): 'directory' | 'file' | undefined;
  /** Loads a fresh copy of the chart. Throws if the chart is invalid. */
  chart(): Chart;
}

function extractArchive(files: KubectlFileSystem, path: string): ChartFile[] {
  const archive = withErrorPrefix('unable to open tarball: ', () => readFileBytes(files, path));
  return withErrorPrefix('unable to extract tarball: ', () => unpackChartArchive(archive));
}

export function openChartSource(chartPath: string, { files, cwd, log }: LintOptions): LintChartSource {
  if (/\.(tgz|tar\.gz)$/.test(chartPath)) {
    const inside = extractArchive(files, chartPath);
    const find = (name: string) => inside.find((file) => file.name === name);
    return {
      path: join(cwd, chartPath),
      read(name) {
        const file = find(name);
        return file && tryOr(() => chartFileText(file), undefined);
      },
      kindOf: (name) =>
        find(name) ? 'file' : inside.some((file) => file.name.startsWith(`${name}/`)) ? 'directory' : undefined,
      chart: () => loadChartFiles(inside, log),
    };
  }
  const path = clean(chartPath);
  withErrorPrefix('unable to check Chart.yaml file in chart: ', () => files.stat(`${path}/Chart.yaml`));
  return {
    path: join(cwd, path),
    read: (name) => tryOr(() => files.readFile(`${path}/${name}`), undefined),
    kindOf: (name) => tryOr(() => (files.stat(`${path}/${name}`).directory ? 'directory' : 'file'), undefined),
    chart: () => loadChart(files, path, log),
  };
}
