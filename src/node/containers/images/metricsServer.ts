// The metrics-server image, which reports node and Pod resource usage. It is ready once it has scraped the kubelets.

import { ignoreApiError } from '#kubernetes/apimachinery/status.ts';
import { readMetricsServerFlags } from '#kubernetes/client/metricsServerFlags.ts';
import { formatGoDuration, parseGoDuration } from '#lib/go/duration.ts';
import { findServerCertificateError } from '#lib/pki/certificateVerification.ts';
import type { DeclaredFlags } from '#lib/settings/index.ts';
import { resolveShellPath } from '#linux/shell/index.ts';
import type { ContainerStartContext, ProgramLogLine } from '../program.ts';
import { getListenError, getWriteError } from '../requirements.ts';
import { createFailingProgram } from '../serving.ts';
import { defineAddonProgram } from './declaredSettings.ts';
import { type Image, releaseTags } from './image.ts';
import { createInClusterClient } from './kubectl/connect.ts';
import { createServerProgram } from './server.ts';
import { formatKlogPrefix } from './timestamps.ts';

const startsIn = 1500;
/** Interval in ms between kubelet scrapes. */
const scrapeIntervalMs = 15_000;
const recentScrapes = 4;

/** By default, kubelets serve self-signed certificates without IP SANs, which only this flag accepts. */
const skipsTlsVerification = ({ argv }: ContainerStartContext): boolean =>
  readMetricsServerFlags(argv).skipsTlsVerification;

/** Lists the Nodes using the Pod's ServiceAccount. */
function listNodes(start: ContainerStartContext, at: number): { name: string; address: string }[] {
  const { env, file, api } = start;
  if (api?.error) return [];
  const network = start.network?.unseen ?? start.network;
  const world = { start, clock: at, textOf: file, network: () => network };
  const client = createInClusterClient(world, env, 'metrics-server');
  // On a node whose kubelet is down, the program outlives the token of its evicted Pod.
  const nodes = ignoreApiError('Unauthorized', () => ignoreApiError('Forbidden', () => client?.list('nodes'))) ?? [];
  return nodes.map(({ metadata, status }) => ({
    name: metadata.name,
    address: status?.addresses?.find((each: { type: string }) => each.type === 'InternalIP')?.address ?? metadata.name,
  }));
}

/** Returns the error of a connection to a kubelet, or undefined if the scrape succeeds. */
function findScrapeError(start: ContainerStartContext, address: string, at: number): string | undefined {
  const connection = (start.network?.unseen ?? start.network)?.connect(address, 10250, at);
  if (connection?.outcome === 'refused') return `dial tcp ${address}:10250: connect: connection refused`;
  if (connection?.outcome !== 'open') return 'context deadline exceeded';

  const { respond, converse } = connection.listener;
  if (!respond) return 'remote error: tls: internal error';
  if (skipsTlsVerification(start)) return undefined;

  const served = converse?.({ method: 'tls', path: '', headers: {}, tls: true, client: start.ip }).body;
  const authorities = start.file('/var/run/secrets/kubernetes.io/serviceaccount/ca.crt') ?? '';
  const error = served && findServerCertificateError(served, { authorities, name: address }, at);
  return error ? `tls: failed to verify certificate: ${error}` : undefined;
}

const scrapeNodes = (start: ContainerStartContext, at: number): { name: string; error: string | undefined }[] =>
  listNodes(start, at).map(({ name, address }) => {
    const error = findScrapeError(start, address, at);
    return { name, error: error && `Get "https://${address}:10250/metrics/resource": ${error}` };
  });

/** It serves from its caches during an outage, but cannot authorize a request while its own token is rejected. */
function isReady(start: ContainerStartContext, at: number): boolean {
  const { syncedAt, error } = start.api ?? {};
  if (error) return syncedAt !== undefined && error.layer !== 'authentication';
  return skipsTlsVerification(start) || scrapeNodes(start, at).some((scrape) => scrape.error === undefined);
}

function buildScrapeErrorLog(start: ContainerStartContext, until: number): ProgramLogLine[] {
  const roundAt = (at: number): number => Math.max(0, Math.floor((at - start.at - startsIn) / scrapeIntervalMs));
  const last = roundAt(until);
  const logged = roundAt(start.past?.until ?? start.at);
  if (last <= logged) return [];

  const failures = scrapeNodes(start, until).filter(({ error }) => error !== undefined);
  if (failures.length === 0) return [];

  const hasMetrics = isReady(start, until);
  // It is not known since when the scrapes of a working server have failed, so only the latest ones are logged.
  const first = hasMetrics ? Math.max(logged, last - recentScrapes) : logged;
  const rounds = Array.from(
    { length: last - first },
    (_, i) => start.at + startsIn + (first + i + 1) * scrapeIntervalMs,
  );
  return rounds.flatMap((at): ProgramLogLine[] => {
    const lines = failures.map(({ name, error }) => ({
      at,
      text: `${formatKlogPrefix(at, 'scraper.go:149', 'E')} "Failed to scrape node" err=${JSON.stringify(error)} node=${JSON.stringify(name)}`,
    }));
    const probe = {
      at: at + 5,
      text: `${formatKlogPrefix(at + 5, 'server.go:191')} "Failed probe" probe="metric-storage-ready" err="no metrics to serve"`,
    };
    return [...lines, ...(hasMetrics ? [] : [probe])].map((line) => ({ ...line, stream: 'stderr' }));
  });
}

const runServer = createServerProgram({
  ports: ({ argv }) => [readMetricsServerFlags(argv).port],
  startsIn,
  stopsIn: 100,
  answer: ({ path, start, at }) =>
    path === '/readyz' && !isReady(start, at)
      ? { status: 500, body: '[+]ping ok\n[-]metric-storage-ready failed: reason withheld\nreadyz check failed\n' }
      : 'ok',
  log: ({ at, argv }) => [
    {
      text: `${formatKlogPrefix(at + 100, 'secure_serving.go:211')} "Serving securely" address="[::]:${readMetricsServerFlags(argv).port}"`,
      stream: 'stderr',
    },
  ],
});

const minResolutionMs = 10_000;

function findStartupError(start: ContainerStartContext, flags: DeclaredFlags<'metrics-server'>): string | undefined {
  const resolution = parseGoDuration(flags.get('metric-resolution') ?? '1m');
  if (resolution < minResolutionMs)
    return `metric-resolution should be a time duration at least 10s, but value ${formatGoDuration(resolution)} provided`;

  const reasonOf = (error: string | undefined): string | undefined => error?.split(': ')[1]?.toLowerCase();
  const directory = flags.get('cert-dir') ?? 'apiserver.local.config';
  const writeError = reasonOf(getWriteError(start, resolveShellPath('/', directory)));
  if (writeError) return `error creating self-signed certificates: mkdir ${directory}: ${writeError}`;

  const { port } = readMetricsServerFlags(start.argv);
  const listenError = reasonOf(getListenError(start, port));
  const address = `0.0.0.0:${port}`;
  return (
    listenError &&
    `failed to create listener: failed to listen on ${address}: listen tcp ${address}: bind: ${listenError}`
  );
}

const run = defineAddonProgram('metrics-server', (start, flags) => {
  const error = findStartupError(start, flags);
  if (error) return createFailingProgram(start, 2, [`Error: ${error}`, `panic: ${error}`]);
  const program = runServer(start);
  return {
    ...program,
    ports: program.ports.map((port) => ({ ...port, scheme: 'https' })),
    logs: (until) => [...program.logs(until), ...buildScrapeErrorLog(start, until)],
  };
});

export const metricsServer: Image = {
  repositories: { 'registry.k8s.io/metrics-server/metrics-server': { tags: releaseTags, megabytes: 22.8 } },
  system: 'scratch',
  entrypoint: ['/metrics-server'],
  idle: [4, 22],
  programs: { '/metrics-server': run, 'metrics-server': run },
};
