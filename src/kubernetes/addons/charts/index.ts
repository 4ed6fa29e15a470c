// Simulates chart hosting: repository index.yaml files and archives, the OCI registry API, and Artifact Hub search.
import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { packTar } from '#lib/formats/tar.ts';
import type { Json } from '#lib/json.ts';
import { textAfterLast } from '#lib/strings.ts';
import type { WebResponse } from '#lib/wire/index.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import { buildChartFiles, chartMetadataOf, findChartVersion, listedVersionsOf } from './chart.ts';
import { hubNames, registries, repositories } from './repositories.ts';
import type { ChartSource } from './source.ts';

/** The publication time of all charts. */
const published = '2026-03-01T12:00:00Z';

const page = (body: string, type: string): WebResponse => ({ status: 200, body, headers: { 'Content-Type': type } });
const json = (value: Json): WebResponse => page(JSON.stringify(value), 'application/json');
const missing: WebResponse = { status: 404, body: '404: Not Found' };

const versionsOf = (source: ChartSource): string[] => listedVersionsOf(source).map(({ version }) => version);

/** Returns the packaged chart as a Latin-1 string, one character per byte. */
function archiveOf(source: ChartSource, version: string): string {
  const files = Object.entries(buildChartFiles(source, version)).map(([name, text]) => ({
    name: `${source.name}/${name}`,
    directory: false,
    text,
    mode: 0o644,
    at: Date.parse(published),
  }));
  return gzipSync(Buffer.from(packTar(files), 'latin1')).toString('latin1');
}

const indexOf = (charts: readonly ChartSource[]): Json => ({
  apiVersion: 'v1',
  entries: Object.fromEntries(
    charts.map((source) => [
      source.name,
      versionsOf(source).map((version) => ({
        ...chartMetadataOf(source, version),
        created: published,
        urls: [`${source.name}-${version}.tgz`],
      })),
    ]),
  ),
  generated: published,
});

function serveRepository(charts: readonly ChartSource[], file: string): WebResponse {
  if (file === 'index.yaml') return page(toYaml(indexOf(charts)), 'text/yaml');
  const [, name, version = ''] = /^(.+)-(v?[\d.]+)\.tgz$/.exec(file) ?? [];
  const source = charts.find((each) => each.name === name);
  return source && findChartVersion(source, version) ? page(archiveOf(source, version), 'application/gzip') : missing;
}

const digestOf = (bytes: string): string =>
  `sha256:${createHash('sha256').update(Buffer.from(bytes, 'latin1')).digest('hex')}`;

/** The archive in the last manifest that was served. A client requests it next, by a digest that has no version. */
let lastArchive = '';

function manifestOf(source: ChartSource, version: string): Json {
  const config = JSON.stringify(chartMetadataOf(source, version));
  const archive = archiveOf(source, version);
  lastArchive = archive;
  return {
    schemaVersion: 2,
    config: { mediaType: 'application/vnd.cncf.helm.config.v1+json', digest: digestOf(config), size: config.length },
    layers: [
      {
        mediaType: 'application/vnd.cncf.helm.chart.content.v1.tar+gzip',
        digest: digestOf(archive),
        size: archive.length,
      },
    ],
  };
}

/** Serves the read-only part of the OCI registry API. */
function serveRegistry(source: ChartSource, requestPath: string): WebResponse {
  const [subject, which = ''] = requestPath.split('/');
  const versions = versionsOf(source);
  if (requestPath === 'tags/list') return json({ name: source.name, tags: versions });
  if (subject === 'manifests' && findChartVersion(source, which)) return json(manifestOf(source, which));
  if (subject === 'blobs' && digestOf(lastArchive) === which) return page(lastArchive, 'application/octet-stream');
  const blob =
    subject === 'blobs'
      ? versions.map((version) => archiveOf(source, version)).find((archive) => digestOf(archive) === which)
      : undefined;
  return blob === undefined ? missing : page(blob, 'application/octet-stream');
}

/** Returns Artifact Hub search results in the format that helm expects. */
function searchHub(query: string): Json {
  const all = Object.entries(repositories).flatMap(([root, charts]) => charts.map((source) => ({ root, source })));
  const found = all.filter(({ source }) =>
    `${source.name} ${source.description} ${source.keywords?.join(' ')}`.toLowerCase().includes(query.toLowerCase()),
  );
  return {
    data: found.map(({ root, source }) => {
      const owner = hubNames[root] ?? textAfterLast(root, '/');
      const [version = '', app_version = ''] = (source.versions[0] as string).split(' ');
      return {
        id: `${owner}/${source.name}`,
        attributes: {
          name: source.name,
          repo: { name: owner, url: `${source.isOriginal ? 'http' : 'https'}://${root}` },
          description: source.description,
        },
        relationships: { latestChartVersion: { data: { version, app_version } } },
        artifactHub: { packageUrl: `https://artifacthub.io/packages/helm/${owner}/${source.name}` },
      };
    }),
  };
}

/** Serves a chart URL, given without its scheme. Returns undefined if the URL is not a chart host. */
export function serveChartUrl(address: string): WebResponse | undefined {
  const hub = /^(?:hub\.helm\.sh|artifacthub\.io)\/api\/chartsvc\/v1\/charts\/search\?q=(.*)$/.exec(address);
  if (hub) return json(searchHub(decodeURIComponent((hub[1] ?? '').replaceAll('+', ' '))));
  const path = address.replace(/[?#].*$/, '');
  for (const [root, charts] of Object.entries(repositories))
    if (path.startsWith(`${root}/`)) return serveRepository(charts, path.slice(root.length + 1));
  for (const [root, charts] of Object.entries(registries)) {
    const [host = '', ...directories] = root.split('/');
    const api = `${host}/v2/`;
    if (path === api) return json({});
    const source = charts.find(({ name }) => path.startsWith(`${api}${directories.join('/')}/${name}/`));
    if (source) return serveRegistry(source, path.slice(`${api}${directories.join('/')}/${source.name}/`.length));
  }
  return undefined;
}

/** Gives the address and the versions of the chart with one of these names, if a registry has it. */
export function describeRegistryChart(names: readonly string[]): string | undefined {
  const all = Object.entries(registries).flatMap(([root, charts]) => charts.map((source) => ({ root, source })));
  const found = names.map((name) => all.find(({ source }) => source.name === name)).findLast(Boolean);
  if (!found) return undefined;
  const { root, source } = found;
  const versions = versionsOf(source);
  return `The lab serves ${source.name} ${versions.at(-1)} to ${versions[0]}. Run "helm show chart oci://${root}/${source.name}".`;
}
