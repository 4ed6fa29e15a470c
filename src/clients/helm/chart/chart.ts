// The Chart type, and loading a chart from a directory or an archive.

import { withErrorPrefix } from '#lib/errors.ts';
import { fromBytes } from '#lib/formats/bytes.ts';
import type { Shape } from '#lib/go/unmarshal.ts';
import type { Json } from '#lib/json.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import type { KubectlFileSystem } from '../../kubectl/environment.ts';
import { readValues } from '../values/documents.ts';
import { decodeStruct } from '../yaml.ts';
import { unpackChartArchive } from './archive.ts';
import { createIgnoreMatcher } from './ignore.ts';
import { type ChartMetadata, checkMetadata, lockShape, metadataShape } from './metadata.ts';
import type { Chart, ChartFile } from './types.ts';

export type { ChartDependency } from './metadata.ts';

/** Helm's logger, for non-fatal diagnostics. */
export type HelmLogger = (
  level: 'DEBUG' | 'INFO' | 'WARN' | 'ERROR',
  message: string,
  details?: Readonly<Record<string, string>>,
) => void;

const silent: HelmLogger = () => {};

/** Invalid bytes are kept, so that the YAML parser rejects them. */
export const chartFileText = ({ data }: ChartFile): string => fromBytes(data).replace(/^\ufeff/, '');

/** Returns the chart's path from the root chart: `shop/charts/cache`. */
export const chartFullPath = ({ metadata, parent }: Chart): string =>
  parent ? `${chartFullPath(parent)}/charts/${metadata.name}` : metadata.name;

/** Returns the CRD files of a chart and its subcharts, which are installed before all other resources. */
export const crdsOf = (chart: Chart): { chart: Chart; file: ChartFile }[] => [
  ...chart.files.filter(({ name }) => /^crds\/.*\.(ya?ml|json)$/i.test(name)).map((file) => ({ chart, file })),
  ...chart.dependencies.flatMap(crdsOf),
];

export function setSubcharts(chart: Chart, dependencies: readonly Chart[]): void {
  for (const each of dependencies) each.parent = chart;
  chart.dependencies = [...dependencies];
}

function decodeChartFile(file: ChartFile, shape: Shape<unknown>): Json {
  return withErrorPrefix(`cannot load ${file.name}: `, () => {
    const value: Json = withErrorPrefix('error converting YAML to JSON: ', () => parseYaml(chartFileText(file)));
    return decodeStruct(value, shape);
  });
}

const isV1Chart = ({ metadata }: Chart): boolean => metadata.apiVersion === 'v1';

/** Adds a file to the matching field of the chart. Subchart files are handled later. */
function addFileToChart(chart: Chart, file: ChartFile, log: HelmLogger): void {
  switch (file.name) {
    case 'Chart.yaml':
      return;
    case 'Chart.lock':
      chart.lock = decodeChartFile(file, lockShape);
      return;
    case 'values.yaml':
      chart.values = withErrorPrefix('cannot load values.yaml: ', () => readValues(chartFileText(file)));
      return;
    case 'values.schema.json':
      chart.schema = file.data;
      return;
    case 'requirements.yaml':
      if (!isV1Chart(chart))
        log(
          'INFO',
          'Warning: Dependencies are handled in Chart.yaml since apiVersion "v2". We recommend migrating dependencies to Chart.yaml.',
        );
      Object.assign(chart.metadata, decodeChartFile(file, metadataShape));
      break;
    case 'requirements.lock':
      if (!isV1Chart(chart))
        log(
          'INFO',
          'Warning: Dependency locking is handled in Chart.lock since apiVersion "v2". We recommend migrating to Chart.lock.',
        );
      chart.lock = decodeChartFile(file, lockShape);
      break;
    default:
      if (file.name.startsWith('templates/')) chart.templates.push(file);
      else if (!file.name.startsWith('charts/') || file.name.endsWith('.prov')) chart.files.push(file);
      return;
  }
  if (isV1Chart(chart)) chart.files.push(file);
}

/** Groups subchart files by their entry in charts/. */
function groupSubchartFiles(files: readonly ChartFile[]): Map<string, ChartFile[]> {
  const found = new Map<string, ChartFile[]>();
  for (const { name, data } of files) {
    const [, first, rest] = /^charts\/([^/]+)(?:\/(.+))?$/.exec(name) ?? [];
    if (!first || /^[_.]/.test(first) || name.endsWith('.prov') || (rest === undefined && !first.endsWith('.tgz')))
      continue;
    found.getOrInsert(first, []).push({ name: rest ?? '', data });
  }
  return found;
}

/** Builds a chart from its files. Throws with Helm's error messages. */
export function loadChartFiles(files: readonly ChartFile[], log: HelmLogger = silent): Chart {
  const main = files.find(({ name }) => name === 'Chart.yaml');
  const metadata = main && (decodeChartFile(main, metadataShape) as ChartMetadata);
  if (!metadata) throw new Error('Chart.yaml file is missing');

  metadata.apiVersion ||= 'v1';
  const chart: Chart = { metadata, templates: [], files: [], raw: files, dependencies: [] };
  for (const file of files) addFileToChart(chart, file, log);
  checkMetadata(metadata);

  const dependencies = [...groupSubchartFiles(files)].map(([name, inner]) => {
    return withErrorPrefix(`error unpacking subchart ${name} in ${metadata.name}: `, () => {
      const [first] = inner;
      return first?.name === '' ? loadChartArchive(first.data, log) : loadChartFiles(inner, log);
    });
  });
  setSubcharts(chart, dependencies);
  return chart;
}

/** Loads a chart from a .tgz archive. */
export const loadChartArchive = (archive: Uint8Array, log?: HelmLogger): Chart =>
  loadChartFiles(unpackChartArchive(archive), log);

const encoder = new TextEncoder();
export const readFileBytes = (files: KubectlFileSystem, path: string): Uint8Array =>
  files.readBytes?.(path) ?? encoder.encode(files.readFile(path));

/** Helm moves a downloaded archive into place, so a symbolic link with that name is replaced instead of followed. */
export function replaceArchive(files: KubectlFileSystem, path: string, archive: Uint8Array): void {
  if (files.readLink?.(path)) files.remove(path);
  files.writeBytes?.(path, archive);
}

function startsWithBom(data: Uint8Array): boolean {
  return data[0] === 0xef && data[1] === 0xbb && data[2] === 0xbf;
}

/** Reads a directory recursively, skipping files that .helmignore excludes. */
function readChartDirectory(files: KubectlFileSystem, dir: string, log: HelmLogger = silent): ChartFile[] {
  const names = files.readDir(dir);
  const isIgnored = createIgnoreMatcher(names.includes('.helmignore') ? files.readFile(`${dir}/.helmignore`) : '');
  const walk = (path: string, found: readonly string[]): ChartFile[] =>
    found.flatMap((each) => {
      const name = path + each;
      const link = files.readLink?.(`${dir}/${name}`);
      const { directory, special } = files.stat(`${dir}/${name}`);
      if (link)
        log('INFO', 'found symbolic link in path. Contents of linked file included and used', {
          path: link.path,
          resolved: link.resolved,
        });

      if (isIgnored(name, directory)) return [];
      if (directory) return walk(`${name}/`, files.readDir(`${dir}/${name}`));
      if (special)
        throw new Error(
          `cannot load irregular file ${link?.path ?? `${dir}/${name}`} as it has file mode type bits set`,
        );

      const data = readFileBytes(files, `${dir}/${name}`);
      return [{ name, data: startsWithBom(data) ? data.subarray(3) : data }];
    });
  return walk('', names);
}

function checkArchive(path: string, data: Uint8Array): void {
  if (data[0] === 0x1f && data[1] === 0x8b) return;
  if (/\.ya?ml$/.test(path)) throw new Error(`file '${path}' seems to be a YAML file, but expected a gzipped archive`);
  // Content type detection reads a 512-byte buffer, so shorter files are zero-padded and look binary.
  const kind = data.length < 512 || data.includes(0) ? 'application/octet-stream' : 'text/plain; charset=utf-8';
  throw new Error(`file '${path}' does not appear to be a gzipped archive; got '${kind}'`);
}

/** Loads a chart from a directory or an archive. */
export function loadChart(files: KubectlFileSystem, path: string, log?: HelmLogger): Chart {
  if (files.stat(path).directory)
    return loadChartFiles(readChartDirectory(files, path.replace(/(?<=.)\/+$/, ''), log), log);
  const data = readFileBytes(files, path);
  checkArchive(path, data);
  return loadChartArchive(data, log);
}

/**
 * Like loadChart, but first checks that a directory has a readable Chart.yaml, as Helm does to detect the chart's API
 * version.
 */
export function detectChart(
  files: KubectlFileSystem,
  path: string,
  log?: HelmLogger,
  isDirectory = files.stat(path).directory,
): Chart {
  if (isDirectory) {
    const file = `${path}/Chart.yaml`;
    withErrorPrefix(`unable to detect chart at ${file}: `, () => files.readFile(file));
  }
  return loadChart(files, path, log);
}
