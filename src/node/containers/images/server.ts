// Helpers to define an image with a single server that starts, listens, logs a few lines and keeps running.
import { textBefore } from '#lib/strings.ts';
import type { ContainerProgram, ContainerRequest, ContainerResponse, ContainerStartContext } from '../program.ts';
import { createServingProgram } from '../serving.ts';
import { reportOtherFlags } from './declaredSettings.ts';
import type { Image, ProgramFactory } from './image.ts';

/** An incoming request and its context. Requests from probes have no headers. */
export interface ServerImageRequest {
  start: ContainerStartContext;
  port: number;
  /** The path without the query string. */
  path: string;
  at: number;
  request: ContainerRequest;
}

export interface ServerImageSpec extends Omit<Image, 'programs' | 'system'> {
  system?: Image['system'];
  /** The server's name or path. It is the default entrypoint, with `command` as its arguments. */
  program: string;
  /** Other programs of the image. */
  programs?: Image['programs'];
  ports?: readonly number[] | ((start: ContainerStartContext) => readonly number[]);
  mute?: readonly number[];
  startsIn?: number;
  changesIn?: number;
  stopsIn?: number;
  stopCode?: number;
  log?(start: ContainerStartContext): readonly (string | { text: string; stream: 'stdout' | 'stderr' })[];
  processes?: ContainerProgram['processes'];
  /** The cluster add-on component that this server implements. */
  component?: string;
  /** The flags in an add-on's shipped manifests. Any other gets a notice, because the real flags are not recorded. */
  shippedFlags?: RegExp;
  counts?: true;
  /** The data files that the server creates at its first start. Their contents are not simulated. */
  creates?(start: ContainerStartContext): readonly string[];
  /** Handles an HTTP request. A string is sent as the body of a 200 response. */
  answer?(request: ServerImageRequest): string | ContainerResponse;
}

const toResponse = (answer: string | ContainerResponse): ContainerResponse =>
  typeof answer === 'string' ? { status: 200, body: answer } : answer;

/** Creates the program for a server specification. */
export const createServerProgram =
  ({
    ports = [],
    mute = [],
    startsIn = 100,
    changesIn,
    stopsIn,
    stopCode,
    log,
    processes,
    component,
    counts,
    creates,
    answer,
  }: Omit<ServerImageSpec, 'program' | 'repositories'>): ProgramFactory =>
  (start) =>
    createServingProgram(start, {
      ports: typeof ports === 'function' ? ports(start) : ports,
      mute,
      startsIn,
      ...(changesIn === undefined ? {} : { changesIn }),
      ...(stopsIn === undefined ? {} : { stopsIn }),
      ...(stopCode === undefined ? {} : { stopCode }),
      ...(processes ? { processes } : {}),
      ...(component ? { component } : {}),
      ...(counts ? { counts } : {}),
      ...(creates ? { creates: creates(start) } : {}),
      log: (log?.(start) ?? []).map((line, i) => ({
        after: startsIn / 2 + i,
        ...(typeof line === 'string' ? { text: line } : line),
      })),
      ...(answer
        ? {
            respond: (port, path, at, request) =>
              toResponse(answer({ start, port, path: textBefore(path, '?'), at, request })),
          }
        : {}),
    });

export const defineServerImage = (spec: ServerImageSpec): Image => {
  const serve = createServerProgram(spec);
  const name = spec.program.slice(spec.program.lastIndexOf('/') + 1);
  const run = spec.shippedFlags ? reportOtherFlags(name, spec.shippedFlags, serve) : serve;
  // The image gets only the fields that do not describe the program.
  const {
    program,
    programs = {},
    ports,
    mute,
    startsIn,
    changesIn,
    stopsIn,
    stopCode,
    log,
    processes,
    component,
    shippedFlags,
    counts,
    creates,
    answer,
    ...image
  } = spec;
  return {
    system: 'scratch',
    entrypoint: [program],
    ...image,
    programs: { ...programs, [program]: run, [name]: run },
  };
};

/** Startup settings for images that bundle a page and run nginx directly, without an entrypoint script. */
export const foregroundNginx = {
  program: 'nginx',
  entrypoint: [],
  command: ['nginx', '-g', 'daemon off;'],
} as const satisfies Partial<ServerImageSpec>;
