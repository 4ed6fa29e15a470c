// The nginx executable: it serves requests, tests its configuration, or signals the running master process.
import { memoizeByReads } from '#lib/memoize.ts';
import type { Instant } from '#lib/sim/index.ts';
import { resolveAtStartup } from '../../nameResolution.ts';
import type { ContainerProgram, ContainerResponse, ContainerStartContext } from '../../program.ts';
import { getListenError, getWriteError, hasRootCapability } from '../../requirements.ts';
import { createFailingProgram, createPrintingProgram, createServingProgram } from '../../serving.ts';
import { resolveImageVersion } from '../image.ts';
import { formatGoLogTime } from '../timestamps.ts';
import {
  findBackendHosts,
  findDirectiveArgs,
  getListenPorts,
  type NginxConfiguration,
  nginxConfPath,
  readNginxConfiguration,
} from './configuration.ts';
import { runEntrypointScripts } from './entrypoint.ts';
import { handleNginxRequest } from './handleRequest.ts';
import { selectServer } from './locations.ts';
import { findDefaultLogError, findLogFileError, openLogFiles, resolveMainErrorLog } from './logFiles.ts';
import { buildShutdownNotices, buildStartupNotices } from './notices.ts';
import { findUnknownVariable } from './requestContext.ts';
import { NginxConfigurationError } from './syntax.ts';
import { tlsVersionsOf } from './tls.ts';

export const nginxVersions = [
  '1.29.3',
  '1.28.0',
  '1.27.5',
  '1.26.3',
  '1.25.5',
  '1.24.0',
  '1.23.4',
  '1.22.1',
  '1.21.6',
  '1.20.2',
  '1.19.10',
  '1.18.0',
  '1.17.10',
  '1.16.1',
  '1.15.12',
  '1.14.2',
  '1.13.12',
  '1.12.2',
  '1.11.13',
  '1.10.3',
];

interface NginxOptions {
  file: string;
  /** Directives from the command line. */
  extra: string;
  has(letter: string): boolean;
  signal: string | undefined;
}

function parseOptions(words: readonly string[]): NginxOptions {
  const after = (flag: string): string | undefined =>
    words.includes(flag) ? words[words.indexOf(flag) + 1] : undefined;
  return {
    file: after('-c') ?? nginxConfPath,
    extra: after('-g') ?? '',
    has: (letter) => words.some((word) => new RegExp(`^-[a-zA-Z]*${letter}`).test(word)),
    signal: after('-s'),
  };
}

/** Cached, because the start of nginx is replayed for every probe and connection. */
const readValidConfiguration = memoizeByReads((read, file: string, extra: string, defaultPort: string) => {
  const configuration = readNginxConfiguration(read, file, extra, Number(defaultPort));
  const unknown = findUnknownVariable(configuration);
  if (unknown) throw new NginxConfigurationError(`unknown "${unknown.toLowerCase()}" variable`);
  return configuration;
});

function loadConfiguration(start: ContainerStartContext, { file, extra }: NginxOptions): NginxConfiguration {
  const configuration = readValidConfiguration(start.file, file, extra, start.user?.uid ? '8000' : '80');
  const unresolved = findBackendHosts(configuration).find(({ host }) => resolveAtStartup(start, host) === undefined);
  if (unresolved) {
    const { host, named } = unresolved;
    const role = named.name === 'resolver' ? 'resolver' : 'upstream';
    throw new NginxConfigurationError(`host not found in ${role} "${host}"`, named);
  }
  const logError = findLogFileError(start, configuration);
  if (logError) throw new NginxConfigurationError(logError);
  return configuration;
}

/** Reads the configuration. If it is invalid, returns the result of calling `otherwise` with the error message. */
function loadConfigurationOr<Other>(
  start: ContainerStartContext,
  options: NginxOptions,
  otherwise: (problem: string) => Other,
): NginxConfiguration | Other {
  try {
    return loadConfiguration(start, options);
  } catch (error) {
    if (!(error instanceof NginxConfigurationError || error instanceof SyntaxError)) throw error;
    return otherwise(error.message);
  }
}

const isProgram = (found: NginxConfiguration | ContainerProgram): found is ContainerProgram => 'stopsIn' in found;
const emerg = (problem: string): string => `nginx: [emerg] ${problem}`;
const err = { stream: 'stderr' } as const;

function testConfiguration(start: ContainerStartContext, options: NginxOptions): ContainerProgram {
  const { file } = options;
  const found = loadConfigurationOr(start, options, (problem) =>
    createPrintingProgram(start, `${emerg(problem)}\nnginx: configuration file ${file} test failed`, {
      ...err,
      code: 1,
    }),
  );
  if (isProgram(found)) return found;

  const fine = `nginx: the configuration file ${file} syntax is ok\nnginx: configuration file ${file} test is successful`;
  const dumped = options.has('T') ? found.files : [];
  const dump = createPrintingProgram(
    start,
    dumped.map((path) => `# configuration file ${path}:\n${start.file(path)}`).join('\n'),
  );
  const result = createPrintingProgram(start, options.has('q') ? '' : fine, err);
  return { ...result, logs: (until) => [...result.logs(until), ...dump.logs(until)] };
}

/** Handles `nginx -s`, which validates the configuration before it signals the master process. */
function sendSignal(start: ContainerStartContext, options: NginxOptions): ContainerProgram {
  const { signal = '' } = options;
  const signals: Readonly<Record<string, string>> = { reload: 'HUP', stop: 'TERM', quit: 'QUIT', reopen: 'USR1' };
  if (!signals[signal])
    return createPrintingProgram(start, `nginx: invalid option: "-s ${signal}"`, { ...err, code: 1 });
  const found = loadConfigurationOr(start, options, (problem) =>
    createPrintingProgram(start, emerg(problem), { ...err, code: 1 }),
  );
  if (isProgram(found)) return found;
  if ((start.portsInUse?.() ?? []).length === 0)
    return createPrintingProgram(
      start,
      `${formatGoLogTime(start.at)} [notice] 45#45: signal process started\n${emerg('invalid PID number "" in "/run/nginx.pid"').replace('emerg', 'error')}`,
      { ...err, code: 1 },
    );
  return {
    ...createPrintingProgram(start, `${formatGoLogTime(start.at)} [notice] 45#45: signal process started`, err),
    signals: [{ pid: 1, signal: signals[signal] as string }],
  };
}

/**
 * Returns the startup errors caused by the environment: an unwritable directory, a missing capability or a port that
 * cannot be bound.
 */
function findStartupErrors(start: ContainerStartContext, ports: readonly number[], scratch: string): string[] {
  const refused = getWriteError(start, scratch);
  if (refused) return [`mkdir() "${scratch}/client_temp" failed (${refused})`];
  if (scratch !== '/tmp' && (start.user?.uid ?? 0) === 0 && !hasRootCapability(start, 'CHOWN'))
    return [`chown("${scratch}/client_temp", 101) failed (1: Operation not permitted)`];
  const closed = ports.flatMap((port) => {
    const reason = getListenError(start, port);
    return reason ? [`bind() to 0.0.0.0:${port} failed (${reason})`] : [];
  });
  // nginx tries five times to bind a port that is in use, because its owner may be about to exit.
  return closed.some((problem) => problem.includes('(98:'))
    ? [...Array.from({ length: 5 }, () => closed).flat(), 'still could not bind()']
    : closed.slice(0, 1);
}

const securePorts = ({ servers }: NginxConfiguration): number[] =>
  servers.flatMap(({ listens }) => listens.filter(({ tls }) => tls).map(({ port }) => port));

/** Returns the certificate that is presented for a server name. */
function selectCertificate(
  start: ContainerStartContext,
  configuration: NginxConfiguration,
  version: string,
  port: number,
  name: string,
): ContainerResponse {
  const [path = ''] =
    findDirectiveArgs(selectServer(configuration, port, name)?.block ?? [], 'ssl_certificate') ??
    findDirectiveArgs(configuration.http, 'ssl_certificate') ??
    [];
  const text = start.file(path.startsWith('/') ? path : `/etc/nginx/${path}`);
  return text?.includes('BEGIN CERTIFICATE')
    ? {
        status: 200,
        body: text,
        headers: { 'tls-versions': tlsVersionsOf(configuration, version, port, name).join(' ') },
      }
    : { status: 0, body: '' };
}

const levels = ['debug', 'info', 'notice'];

function workersOf({ main }: NginxConfiguration): number {
  const count = findDirectiveArgs(main, 'worker_processes')?.[0] ?? '1';
  return count === 'auto' ? 2 : Number(count);
}

export interface NginxVariant {
  /** The default server configuration shipped in the image. */
  site: string;
  /** The directory for temporary files, such as request bodies. */
  scratch: string;
}

/** Returns a server that exits with `problems` after logging the entrypoint script's output (`first`). */
function createFailedServer(
  start: ContainerStartContext,
  first: readonly { after: number; text: string }[],
  problems: readonly string[],
): ContainerProgram {
  const logError = findDefaultLogError(start);
  const formatLogLine = (problem: string): string => `${formatGoLogTime(start.at + 60)} [emerg] 1#1: ${problem}`;
  const ended = createFailingProgram(
    start,
    1,
    logError
      ? [`nginx: [alert] could not open error log file: ${logError}`, ...problems.map(formatLogLine)]
      : problems.flatMap((problem) => [formatLogLine(problem), emerg(problem)]),
  );
  return {
    ...ended,
    logs: (until) => [
      ...first
        .map(({ after, text }) => ({ at: start.at + after, text, stream: 'stdout' as const }))
        .filter(({ at }) => at <= until),
      ...ended.logs(until),
    ],
  };
}

/** Starts the server, either through the image's entrypoint script or directly. */
function startServer(
  start: ContainerStartContext,
  options: NginxOptions,
  version: string,
  { site, scratch }: NginxVariant,
): ContainerProgram {
  const { said: lines, written } = start.argv[0]?.endsWith('entrypoint.sh')
    ? runEntrypointScripts(start, site)
    : { said: [], written: [] };
  const inside = {
    ...start,
    file: (path: string) =>
      written.findLast((each) => each.path === path)?.text ?? withWrittenFiles(start.file(path), path, written),
  };
  const first = lines.map((text, i) => ({ after: 5 + i, text }));
  const configuration = loadConfigurationOr(inside, options, (problem) => createFailedServer(start, first, [problem]));
  if (isProgram(configuration)) return configuration;
  const ports = getListenPorts(configuration);
  const problems = findStartupErrors(start, ports, scratch);
  if (problems.length > 0) return createFailedServer(start, first, problems);
  const reloadedAt = start.past?.readAt;
  const workers = Array.from({ length: workersOf(configuration) }, (_, i) => (reloadedAt === undefined ? 29 : 46) + i);
  const logsNotices = levels.includes(findDirectiveArgs(configuration.main, 'error_log')?.[1] ?? 'error');
  const noticeLines = logsNotices ? buildStartupNotices(start, version, workers) : [];
  const printsNotices = logsNotices && resolveMainErrorLog(start, configuration).stream !== undefined;
  const changes = [...openLogFiles(start, configuration, noticeLines), ...written];

  const program = createServingProgram(start, {
    ports,
    secure: securePorts(configuration),
    ...(configuration.upstreams.size > 0 ? { counts: true as const } : {}),
    stopsIn: 100,
    log: printsNotices ? [...first, ...noticeLines] : first,
    processes: [
      { pid: 1, command: `nginx: master process ${start.argv.slice(first.length > 0 ? 1 : 0).join(' ')}` },
      ...workers.map((pid) => ({ pid, command: 'nginx: worker process', user: 101 })),
    ],
    respond: (port, _, at, request) => handleNginxRequest(inside, configuration, version, port, at, request),
    converse: (port, _, { method, path }) =>
      method === 'tls' ? selectCertificate(inside, configuration, version, port, path) : { status: 0, body: '' },
  });
  const isDaemon = findDirectiveArgs(configuration.main, 'daemon')?.[0] !== 'off';
  return {
    ...program,
    shutdownLog: (at: Instant) => (printsNotices ? buildShutdownNotices(workers, at) : []),
    reloads: true,
    asksNetwork: findBackendHosts(configuration).length > 0,
    ...(isDaemon ? { isDaemon } : {}),
    ...(changes.length > 0 ? { changes: (until: Instant) => changes.filter(({ at }) => at <= until) } : {}),
  };
}

/** Adds newly written files to a directory listing. */
function withWrittenFiles(
  text: string | undefined,
  path: string,
  written: readonly { path: string }[],
): string | undefined {
  if (!path.endsWith('/')) return text;
  const added = written
    .map((each) => each.path)
    .filter((each) => each.startsWith(path))
    .map((each) => each.slice(path.length));
  return added.length > 0
    ? [...new Set([...(text ?? '').split('\n').filter(Boolean), ...added])].sort().join('\n')
    : text;
}

export const createNginxProgram =
  (kind: NginxVariant) =>
  (start: ContainerStartContext): ContainerProgram => {
    const version = resolveImageVersion(start.image, nginxVersions);
    const options = parseOptions(start.argv.slice(start.argv[0]?.endsWith('entrypoint.sh') ? 2 : 1));
    if (options.has('v')) return createPrintingProgram(start, `nginx version: nginx/${version}`, err);
    if (options.has('V'))
      return createPrintingProgram(
        start,
        `nginx version: nginx/${version}\nbuilt by gcc 14.2.0 (Debian 14.2.0-19) \nbuilt with OpenSSL 3.5.1 1 Jul 2025\nTLS SNI support enabled`,
        err,
      );
    if (options.has('t') || options.has('T')) return testConfiguration(start, options);
    return options.signal === undefined ? startServer(start, options, version, kind) : sendSignal(start, options);
  };
