// helm search: searches the configured repositories or Artifact Hub.

import { byCodePoint } from '#kubernetes/apimachinery/index.ts';
import { errorMessage, withErrorPrefix } from '#lib/errors.ts';
import { goRegexp } from '#lib/go/goRegexp.ts';
import type { Json } from '#lib/json.ts';
import { explainMissingChart } from '#lib/unsimulated/index.ts';
import { atLeast, type HelmCall, type HelmCommand } from '../call.ts';
import { log } from '../log.ts';
import { formatUiTable, parseOutputFormat, printOutput } from '../output.ts';
import { fetchText } from '../repositories/http.ts';
import type { ChartVersion } from '../repositories/index.ts';
import { loadRepositories, readCachedIndex } from '../repositories/repositoryConfig.ts';
import { SemverRange, satisfiesRange } from '../semver.ts';
import { findUnlistedVersion } from '../standIns.ts';

interface RepoSearchResult {
  name: string;
  chart: ChartVersion;
  /** Index of the first field that matches the query. Lower ranks higher, and the chart name is 0. */
  score: number;
}

/** Returns every version of every chart in the cached repository indexes, newest first for each chart. */
function listAllChartVersions(call: HelmCall): Omit<RepoSearchResult, 'score'>[] {
  const all = loadRepositories(call);
  if (all.length === 0) throw new Error('no repositories configured');
  return all.flatMap((repository) => {
    try {
      return Object.entries(readCachedIndex(call, repository).entries).flatMap(([name, versions]) =>
        [findUnlistedVersion(versions, call.flags.string('version')) ?? [], versions]
          .flat()
          .map((chart) => ({ name: `${repository.name}/${name}`, chart })),
      );
    } catch (error) {
      log(call, 'WARN', 'repo is corrupt or missing', { repo: repository.name, error: errorMessage(error) });
      return [];
    }
  });
}

function createScorer({ args, flags }: HelmCall): (result: Omit<RepoSearchResult, 'score'>) => number {
  const query = args.join(' ');
  if (query === '') return () => 0;
  const pattern = flags.bool('regexp') ? goRegexp(query) : undefined;
  return ({ name, chart }) =>
    [chart.name, name, chart.description ?? '', (chart.keywords ?? []).join(' ')].findIndex((text) =>
      pattern ? pattern.test(text) : text.toLowerCase().includes(query.toLowerCase()),
    );
}

function searchRepositories(call: HelmCall): RepoSearchResult[] {
  const { flags } = call;
  const range = flags.string('version') || (flags.bool('devel') ? '>0.0.0-0' : '>0.0.0');
  const all = listAllChartVersions(call);
  withErrorPrefix('an invalid version/constraint format: ', () => new SemverRange(range));

  const scoreOf = createScorer(call);
  const found = all
    .map((result) => ({ ...result, score: scoreOf(result) }))
    .filter(({ score, chart }) => score >= 0 && satisfiesRange(range, chart.version));
  const sorted = found.sort((a, b) => a.score - b.score || byCodePoint(a.name, b.name));
  return flags.bool('versions')
    ? sorted
    : sorted.filter(({ name }, i) => sorted.findIndex((each) => each.name === name) === i);
}

const noteMissingChart = ({ environment, args }: HelmCall): void =>
  environment.noteLimit?.(explainMissingChart(args.join(' ').replace(/^.*\//, '')));

const repo: HelmCommand = {
  path: 'search repo',
  takes: atLeast(0),
  run(call) {
    parseOutputFormat(call);
    const rows = searchRepositories(call).map(({ name, chart }) => ({
      name,
      version: chart.version,
      app_version: chart.appVersion ?? '',
      description: chart.description ?? '',
    }));
    if (rows.length === 0) noteMissingChart(call);
    if (rows.length === 0 && call.flags.bool('fail-on-no-result')) throw new Error('no results found');
    printOutput(call, rows, () => {
      if (rows.length === 0) return 'No results found\n';
      return formatUiTable(
        [
          ['NAME', 'CHART VERSION', 'APP VERSION', 'DESCRIPTION'],
          ...rows.map((row) => [row.name, row.version, row.app_version, row.description]),
        ],
        call.flags.int('max-col-width'),
      );
    });
  },
};

interface HubSearchResult {
  url: string;
  version: string;
  app_version: string;
  description: string;
  repository: { url: string; name: string };
}

/** Searches the hub through its Monocular-compatible API. */
function searchHub({ args, environment }: HelmCall, endpoint: string): HubSearchResult[] {
  let response: Json;
  try {
    response = JSON.parse(
      fetchText(environment, `${endpoint}/api/chartsvc/v1/charts/search?q=${encodeURIComponent(args.join(' '))}`),
    );
  } catch {
    throw new Error(`unable to perform search against ${JSON.stringify(endpoint)}`);
  }
  return response.data.map(({ id, attributes, relationships, artifactHub }: Json) => {
    const { version, app_version } = relationships.latestChartVersion.data;
    return {
      url: artifactHub?.packageUrl || `${endpoint}/charts/${id}`,
      version,
      app_version,
      description: attributes.description,
      repository: { url: attributes.repo.url, name: attributes.repo.name },
    };
  });
}

const hub: HelmCommand = {
  path: 'search hub',
  takes: atLeast(0),
  run(call) {
    const { flags } = call;
    parseOutputFormat(call);
    const hits = searchHub(call, flags.string('endpoint'));
    if (hits.length === 0) noteMissingChart(call);
    if (hits.length === 0 && flags.bool('fail-on-no-result')) throw new Error('no results found');
    printOutput(call, hits as Json, () => {
      if (hits.length === 0) return 'No results found\n';
      const withRepository = flags.bool('list-repo-url');
      const rows = hits.map(({ url, version, app_version, description, repository }) => [
        url,
        version,
        app_version,
        description,
        ...(withRepository ? [repository.url] : []),
      ]);
      return formatUiTable(
        [['URL', 'CHART VERSION', 'APP VERSION', 'DESCRIPTION', ...(withRepository ? ['REPO URL'] : [])], ...rows],
        flags.int('max-col-width'),
      );
    });
  },
};

export const search: readonly HelmCommand[] = [repo, hub];
