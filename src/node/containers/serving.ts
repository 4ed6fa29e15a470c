// Builds simple container programs, such as servers and programs that print a message or fail.
import type { ContainerProgram, ContainerRequest, ContainerStartContext, ProgramLogLine } from './program.ts';

/** Returns a request header by case-insensitive name. */
export const headerOf = ({ headers }: ContainerRequest, name: string): string | undefined =>
  Object.entries(headers).find(([each]) => each.toLowerCase() === name.toLowerCase())?.[1];

interface ServingOptions {
  ports: readonly number[];
  /** The ports that use a protocol other than HTTP. */
  mute?: readonly number[];
  /** The ports that present a TLS certificate. */
  secure?: readonly number[];
  /** Milliseconds until the server listens. */
  startsIn?: number;
  /** The startup log. `after` is in milliseconds since the start. */
  log?: readonly { after: number; text: string; stream?: 'stdout' | 'stderr' }[];
  respond?: ContainerProgram['respond'];
  converse?: ContainerProgram['converse'];
  answersElsewhere?: true;
  /** Milliseconds after the start at which its responses change. */
  changesIn?: number;
  stopsIn?: number | 'never';
  stopCode?: number;
  /** The processes as `ps` shows them, if there are several or the process title differs from the command line. */
  processes?: ContainerProgram['processes'];
  component?: string;
  counts?: true;
  /** The files that exist once the server listens. */
  creates?: readonly string[];
}

export function createServingProgram(start: ContainerStartContext, service: ServingOptions): ContainerProgram {
  const since = start.at + (service.startsIn ?? 100);
  const lines: ProgramLogLine[] = (service.log ?? []).map(({ after, text, stream }) => ({
    at: start.at + after,
    text,
    stream: stream ?? 'stdout',
  }));
  const created = service.creates?.flatMap((path) =>
    start.file(path) === undefined ? { at: since, path, text: '' } : [],
  );

  return {
    ...(created ? { changes: (until) => (until < since ? [] : created) } : {}),
    stopsIn: service.stopsIn ?? 0,
    stopCode: service.stopCode ?? 0,
    logs: (until) => lines.filter((line) => line.at <= until),
    ports: service.ports.map((port) => ({
      port,
      since,
      ...(service.mute?.includes(port) ? { mute: true as const } : {}),
      ...(service.secure?.includes(port) ? { tls: true as const } : {}),
    })),
    ...(service.processes ? { processes: service.processes } : {}),
    ...(service.component ? { component: service.component } : {}),
    ...(service.counts ? { counts: true } : {}),
    ...(service.respond ? { respond: service.respond } : {}),
    ...(service.answersElsewhere ? { answersElsewhere: true } : {}),
    ...(service.converse ? { converse: service.converse } : {}),
    next: (at) =>
      [since, start.at + (service.changesIn ?? 0), ...lines.map((line) => line.at)]
        .filter((t) => t > at)
        .sort((a, b) => a - b)[0],
  };
}

/** Creates a program that prints errors to stderr and exits. */
export function createFailingProgram(
  start: ContainerStartContext,
  code: number,
  lines: readonly string[],
  after = 60,
): ContainerProgram {
  const at = start.at + after;
  return {
    ending: { at: at + 10, code },
    stopsIn: 0,
    stopCode: code,
    logs: (until) => (until < at ? [] : lines.map((text) => ({ at, text, stream: 'stderr' as const }))),
    ports: [],
  };
}

/** Creates a program that prints a message and exits. */
export function createPrintingProgram(
  start: ContainerStartContext,
  text: string,
  { code = 0, stream = 'stdout' }: { code?: number; stream?: ProgramLogLine['stream'] } = {},
): ContainerProgram {
  const lines: ProgramLogLine[] =
    text === '' ? [] : text.split('\n').map((line) => ({ at: start.at + 5, text: line, stream }));
  return {
    ending: { at: start.at + 10, code },
    stopsIn: 0,
    stopCode: code,
    logs: (until) => lines.filter((line) => line.at <= until),
    ports: [],
  };
}
