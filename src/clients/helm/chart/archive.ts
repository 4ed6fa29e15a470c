// Reads and writes chart archives: gzipped tar files whose top-level directory is the chart's name.
import { gunzipSync, gzipSync } from 'node:zlib';
import { errorCode } from '#lib/errors.ts';
import { packTarFiles, unpackTarFiles } from '#lib/formats/tar.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import type { Chart, ChartFile } from './types.ts';

const maxChartBytes = 100 * 1024 * 1024;
const maxFileBytes = 5 * 1024 * 1024;

const asText = (data: Uint8Array): string => Buffer.from(data).toString('latin1');
const asData = (bytes: string): Uint8Array => Buffer.from(bytes, 'latin1');

function decompressArchive(archive: Uint8Array): string {
  try {
    return asText(gunzipSync(archive, { maxOutputLength: maxChartBytes }));
  } catch (error) {
    if (errorCode(error) === 'ERR_BUFFER_TOO_LARGE')
      throw new Error(`decompressed chart is larger than the maximum size ${maxChartBytes}`);
    throw new Error(archive.length === 0 ? 'EOF' : 'gzip: invalid header');
  }
}

/** Converts an archive entry's name to a chart-relative path, rejecting paths outside the chart. */
function toChartPath(name: string): string {
  const [directory, ...parts] = name.replaceAll('\\', '/').split('/');
  const chartPath = parts.filter((part) => part !== '' && part !== '.').join('/');
  if (directory === 'Chart.yaml') throw new Error('chart yaml not in base directory');
  if (parts[0] === '' && chartPath !== '') throw new Error('chart illegally contains absolute paths');
  if (chartPath === '')
    throw new Error(`chart illegally contains content outside the base directory: ${JSON.stringify(name)}`);
  if (parts.includes('..')) throw new Error('chart illegally references parent directory');
  return chartPath;
}

/** Returns the files of a chart archive, with chart-relative paths. */
export function unpackChartArchive(archive: Uint8Array): ChartFile[] {
  const files = unpackTarFiles(decompressArchive(archive)).filter(({ directory }) => !directory);
  if (files.length === 0) throw new Error('no files in chart archive');
  return files.map(({ name, bytes }) => {
    if (bytes.length > maxFileBytes)
      throw new Error(
        `decompressed chart file ${JSON.stringify(name)} is larger than the maximum file size ${maxFileBytes}`,
      );
    return { name: toChartPath(name), data: asData(bytes.replace(/^\xef\xbb\xbf/, '')) };
  });
}

function collectChartFiles(chart: Chart, directory: string): ChartFile[] {
  const { metadata, lock, raw, schema, templates, files, dependencies } = chart;
  const encode = (value: object): Uint8Array => Buffer.from(toYaml(value));
  const isV1 = metadata.apiVersion === 'v1';
  const { dependencies: _, ...own } = metadata;
  const all: ChartFile[] = [
    { name: 'Chart.yaml', data: encode(isV1 ? own : metadata) },
    ...(lock && !isV1 ? [{ name: 'Chart.lock', data: encode(lock) }] : []),
    ...raw.filter(({ name }) => name === 'values.yaml'),
    ...(schema ? [{ name: 'values.schema.json', data: schema }] : []),
    ...templates,
    ...files,
  ];
  const chartPath = `${directory}${metadata.name}/`;
  return [
    ...all.map(({ name, data }) => ({ name: chartPath + name, data })),
    ...dependencies.flatMap((each) => collectChartFiles(each, `${chartPath}charts/`)),
  ];
}

/** Packs a chart as an archive, with `at` as the files' modification time. */
export const packChartArchive = (chart: Chart, at = 0): Uint8Array =>
  gzipSync(
    Buffer.from(
      packTarFiles(
        collectChartFiles(chart, '').map(({ name, data }) => ({
          name,
          directory: false,
          bytes: asText(data),
          mode: 0o644,
          at,
        })),
      ),
      'latin1',
    ),
  );
