// The CoreDNS image, used for cluster DNS and for DNS servers that users deploy.

import { errorMessage } from '#lib/errors.ts';
import type { Instant } from '#lib/sim/index.ts';
import { resolveShellPath } from '#linux/shell/index.ts';
import { releases } from '#releases/index.ts';
import type { ContainerProgram, ContainerResponse, ContainerStartContext, ProgramLogLine } from '../../program.ts';
import { createFailingProgram, createPrintingProgram, createServingProgram } from '../../serving.ts';
import { defineAddonProgram } from '../declaredSettings.ts';
import { anyVersionTags, type Image, releaseTags, resolveImageVersion } from '../image.ts';
import { type CoreDnsConfig, handleDnsRequest, loadCoreDnsConfig } from './configuration.ts';
import { createCorefileEnvironment } from './corefile.ts';
import { type Corefile, detectCorefileReload, formatConfigHashLine } from './reloading.ts';

/** The first log line, printed before the Corefile is read. */
const maxProcsLine = 'maxprocs: Leaving GOMAXPROCS=2: CPU quota undefined';
const defaultCorefile = '.:53 {\nwhoami\nlog\n}\n';

/** Lists the served zones, such as `.:53` and `corp.lab.:53`, sorted by port and then by name. */
const formatServedZones = ({ zones }: CoreDnsConfig): string[] =>
  [...zones]
    .sort((a, b) => a.port - b.port || Number(a.name > b.name) - Number(a.name < b.name))
    .map(({ name, port }) => `${name}:${port}`);

function versionLines({ image }: ContainerStartContext): string[] {
  const version = resolveImageVersion(image, releases.map(({ images }) => images.coredns.slice(1)).reverse());
  return [`CoreDNS-${version}`, 'linux/amd64, go1.26.1, dd1df4f'];
}

/**
 * The shutdown time in milliseconds. It ignores lameduck, because a real CoreDNS has exited by the time the user checks
 * again.
 */
const stopsIn = 500;

/** The logging interval and the timeout for waiting on the API server, in milliseconds. */
const apiWait = { every: 500, longest: 5_000 };

/** Returns the log lines printed while waiting for the API. If it cannot sync, CoreDNS starts without Services. */
function apiWaitLines(start: ContainerStartContext, { needsApi }: CoreDnsConfig): { after: number; text: string }[] {
  const { api, at } = start;
  if (!needsApi || !api || (api.syncedAt ?? Number.POSITIVE_INFINITY) < at + apiWait.longest) return [];
  const lines = Array.from({ length: apiWait.longest / apiWait.every - 1 }, (_, i) => ({
    after: (i + 1) * apiWait.every,
    text: '[INFO] plugin/kubernetes: waiting for Kubernetes API before starting server',
  }));
  return [
    ...lines,
    { after: apiWait.longest, text: '[WARNING] plugin/kubernetes: starting server with unsynced Kubernetes API' },
  ];
}

const startupLines = (start: ContainerStartContext, configuration: CoreDnsConfig): string[] => [
  ...formatServedZones(configuration),
  ...(configuration.reload ? [formatConfigHashLine(configuration)] : []),
  ...versionLines(start),
];

function serve(start: ContainerStartContext, corefile: Corefile, running: CoreDnsConfig): ContainerProgram {
  const reload = detectCorefileReload(start, corefile, running);
  const at = (instant: Instant): CoreDnsConfig =>
    reload?.configuration && reload.at <= instant ? reload.configuration : running;

  // A reload closes the ports that the new Corefile does not have, such as that of the readiness probe.
  const both = [at(start.predictedAt ?? start.at), reload?.configuration ?? running];
  const dns = [...new Set(both.flatMap(({ zones }) => zones.map(({ port }) => port)))];
  const pages = [...new Set(both.flatMap((each) => each.pages.map(({ port }) => port)))];
  const before = apiWaitLines(start, running);
  const ready = (before.at(-1)?.after ?? 0) + 60;
  const program = createServingProgram(start, {
    ports: [...dns, ...pages],
    mute: dns,
    startsIn: ready + 20,
    stopsIn,
    log: [
      ...[maxProcsLine, ...running.warnings].map((text) => ({ after: 40, text })),
      ...before,
      ...startupLines(start, running).map((text, i) => ({ after: ready + i, text })),
    ],
    respond(port, path, instant): ContainerResponse {
      const page = at(instant).pages.find((each) => each.port === port);
      return page && page.path === path.split('?')[0]
        ? page.answer(start)
        : { status: 404, body: '404 page not found\n' };
    },
    converse: (port, instant, request) =>
      request.method === 'dns' ? handleDnsRequest(at(instant), start, port, instant, request) : { status: 0, body: '' },
  });
  const later: ProgramLogLine[] = !reload
    ? []
    : reload.logLines.map((text, i) => ({
        at: reload.at + i,
        text,
        stream: 'stdout',
      }));
  return {
    ...program,
    logs: (until) => [...program.logs(until), ...later.filter((line) => line.at <= until)],
    next: (instant) => program.next?.(instant) ?? (reload && reload.at > instant ? reload.at : undefined),
    shutdownLog: (instant) =>
      [
        '[INFO] SIGTERM: Shutting down servers then terminating',
        ...(running.lameduck > 0
          ? [`[INFO] plugin/health: Going into lameduck mode for ${running.lameduck / 1000}s`]
          : []),
      ].map((text) => ({
        at: instant - stopsIn,
        text,
        stream: 'stdout',
      })),
    ...(reload?.configuration ? { readAgain: reload.at } : {}),
    ...(running.needsApi ? {} : { ignoresApi: true }),
  };
}

/** Loads the file named by `-conf`, or the Corefile in the working directory. */
function loadCorefile({ argv, file, directory = '/' }: ContainerStartContext): Corefile | { missing: string } {
  const named = argv.findIndex((word) => /^--?conf$/.test(word));
  const path = named < 0 ? argv.find((word) => /^--?conf=/.test(word))?.replace(/^--?conf=/, '') : argv[named + 1];
  const name = path ?? 'Corefile';
  const place = resolveShellPath(directory, name);
  const text = file(place) ?? (path === undefined ? defaultCorefile : undefined);
  return text === undefined ? { missing: name } : { path: name, place, text };
}

function run(start: ContainerStartContext): ContainerProgram {
  if (start.argv.some((word) => /^--?version$/.test(word)))
    return createPrintingProgram(start, versionLines(start).join('\n'));
  const corefile = loadCorefile(start);
  if ('missing' in corefile)
    return createFailingProgram(start, 1, [
      maxProcsLine,
      `loading Caddyfile via flag: open ${corefile.missing}: no such file or directory`,
    ]);

  let configuration: CoreDnsConfig;
  try {
    configuration = loadCoreDnsConfig(corefile.text, corefile.path, createCorefileEnvironment(start, start.file));
  } catch (error) {
    return createFailingProgram(start, 1, [maxProcsLine, errorMessage(error)]);
  }

  const fault = configuration.fault(start);
  if (fault === undefined) return serve(start, corefile, configuration);

  // A loop is detected only after the server has started, so the startup lines come first.
  return createFailingProgram(start, 1, [
    ...(fault.startsWith('[FATAL]') ? [maxProcsLine, ...startupLines(start, configuration)] : [maxProcsLine]),
    fault,
  ]);
}

const program = defineAddonProgram('coredns', run);

export const coredns: Image = {
  repositories: {
    'registry.k8s.io/coredns/coredns': { tags: releaseTags, megabytes: 23.5 },
    'registry.k8s.io/coredns': { tags: releaseTags, megabytes: 16 },
    'coredns/coredns': { tags: anyVersionTags, megabytes: 23.5 },
  },
  system: 'scratch',
  entrypoint: ['/coredns'],
  user: 65532,
  programs: { '/coredns': program, coredns: program },
  idle: [2, 15],
};
