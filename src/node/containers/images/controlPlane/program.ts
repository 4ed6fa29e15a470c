// Shared behavior of control plane programs: they start if their flags and files are valid, and otherwise exit with an
// error.
import { formatKlogHeader, type KlogSeverity } from '#lib/go/klog.ts';
import { type FileReader, tryLoad } from '#kubernetes/componentconfig/errors.ts';
import { parseArgvFlags } from '#linux/host/index.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { ContainerResponse, ProgramLogLine, ContainerProgram, ContainerStartContext } from '../../program.ts';
import { createFailingProgram, createPrintingProgram, createServingProgram } from '../../serving.ts';
import type { Image, ImageRepository, ProgramFactory } from '../image.ts';
import { kubernetesTags, resolveKubernetesVersion } from '../kubernetesVersions.ts';
import type { FileCheck, Flags } from './files.ts';
import { acceptsFlag, findFeatureGateError } from '#releases/commandLine.ts';
import { type Release, releaseOf } from '#releases/index.ts';

export type { Flags } from './files.ts';

/** Describes a control plane program's flags, validation, ports and logs. */
export interface ControlPlaneProgramSpec {
  /** The names of all accepted flags. */
  flags: readonly string[];
  /** Returns the flags in `flags` that the version in an image no longer accepts. */
  removedFlags?(image: string): readonly string[];
  /** The files that it loads at startup, in order. */
  files: readonly FileCheck[];
  /** Flag validations that run before any file is opened. */
  rules?: readonly ((flags: Flags) => string | undefined)[];
  ports(flags: Flags): readonly number[];
  /** Returns the ports that accept connections but do not respond to HTTP, because they use another protocol. */
  mute?(flags: Flags): readonly number[];
  /**
   * Returns the startup log lines or, for a program that keeps logging, a function that returns its log up to a given
   * time.
   */
  log(start: ContainerStartContext, flags: Flags): string | ContainerProgram['logs'];
  /** The lines logged on graceful shutdown, each as a source location followed by a message. */
  shutdownLog?: readonly string[];
  startsIn: number;
  /** Override how the program exits on an unknown flag (`unknownFlag`) and on other startup errors (`refuse`). */
  unknownFlag?(start: ContainerStartContext, flag: string): ContainerProgram;
  refuse?(start: ContainerStartContext, error: string): ContainerProgram;
  version?(start: ContainerStartContext): string;
  /** Returns a response to use instead of the default `ok`. */
  respond?(start: ContainerStartContext, path: string, at: Instant): ContainerResponse | undefined;
  /** Set if the program's work and responses are simulated outside its container. */
  answersElsewhere?: true;
}

/** Formats the header of a klog line. */
export const klog = (start: ContainerStartContext, severity: KlogSeverity, source: string, after = 0): string =>
  formatKlogHeader(severity, start.at + after, 1, source, after % 1000);

/** Builds a klog line from a source location followed by a message. */
export function buildKlogLine(at: Instant, severity: KlogSeverity, text: string): ProgramLogLine {
  const [, source = '', words] = /^(\S+) (.*)$/s.exec(text) ?? [];
  return { at, text: `${formatKlogHeader(severity, at, 1, source, (at * 7919) % 1000)} ${words}`, stream: 'stderr' };
}

/** klog prints an error of several lines as an indented block. */
function commandFailed(start: ContainerStartContext, error: string): ContainerProgram {
  const head = `${klog(start, 'E', 'run.go:72')} "command failed" err=`;
  if (!error.includes('\n')) return createFailingProgram(start, 1, [`${head}${JSON.stringify(error)}`]);
  return createFailingProgram(start, 1, [`${head}<`, ...error.split('\n').map((line) => `\t${line}`), ' >']);
}

export const portIn = (flags: Flags, name: string, fallback: number): number => Number(flags.get(name) ?? fallback);

export const imageReleaseOf = ({ image }: ContainerStartContext): Release => releaseOf(image.replace(/^.*:/, ''));

function findStartupError(
  { flags: known, rules = [], files }: ControlPlaneProgramSpec,
  flags: Flags,
  read: FileReader,
  start: ContainerStartContext,
): { flag: string } | { error: string } | undefined {
  const release = imageReleaseOf(start);
  const program = start.argv[0]?.split('/').at(-1) ?? '';
  for (const flag of flags.keys()) if (!acceptsFlag(release, program, flag, known.includes(flag))) return { flag };
  const gateError = findFeatureGateError(release, flags.get('feature-gates'));
  if (gateError) return { error: gateError };
  for (const rule of rules) {
    const error = rule(flags);
    if (error) return { error };
  }
  const { error } = tryLoad(() => {
    for (const check of files) check(flags, read);
  });
  return error === undefined ? undefined : { error };
}

const run =
  (spec: ControlPlaneProgramSpec): ProgramFactory =>
  (start) => {
    const loadedFiles: Record<string, string | null> = {};
    const read: FileReader = (path) => {
      const text = start.file(path);
      loadedFiles[path] = text ?? null;
      return text;
    };
    const flags = parseArgvFlags(start.argv.slice(1));
    if (flags.has('version'))
      return createPrintingProgram(
        start,
        spec.version?.(start) ?? `Kubernetes v${resolveKubernetesVersion(start.image)}`,
      );
    // The start is replayed whenever the log is read. A run that has got past its startup has passed the checks.
    const hasStarted = start.past !== undefined && start.past.until >= start.at + spec.startsIn;
    const removed = spec.removedFlags?.(start.image).find((flag) => flags.has(flag));
    const problem = hasStarted ? undefined : removed ? { flag: removed } : findStartupError(spec, flags, read, start);
    if (problem && 'flag' in problem)
      return (
        spec.unknownFlag?.(start, problem.flag) ??
        createFailingProgram(start, 1, [`Error: unknown flag: --${problem.flag}`])
      );
    if (problem) return (spec.refuse ?? commandFailed)(start, problem.error);
    const log = spec.log(start, flags);
    const program = createServingProgram(start, {
      ports: spec.ports(flags),
      mute: spec.mute?.(flags) ?? [],
      startsIn: spec.startsIn,
      log:
        typeof log === 'string'
          ? log.split('\n').map((text) => ({ after: spec.startsIn / 2, text, stream: 'stderr' }))
          : [],
      ...(spec.answersElsewhere
        ? { answersElsewhere: true }
        : { respond: (_, path, at) => spec.respond?.(start, path, at) ?? { status: 200, body: 'ok' } }),
      stopsIn: 200,
    });
    return {
      ...program,
      loadedFiles,
      ...(typeof log === 'string' ? {} : { logs: log }),
      ...(spec.shutdownLog
        ? { shutdownLog: (at) => spec.shutdownLog?.map((text) => buildKlogLine(at, 'I', text)) ?? [] }
        : {}),
    };
  };

export const controlPlaneImage = (
  program: string,
  { megabytes, tags = kubernetesTags() }: Omit<ImageRepository, 'tags'> & Partial<ImageRepository>,
  idle: Image['idle'],
  spec: ControlPlaneProgramSpec,
): Image => ({
  // Older image names include the architecture.
  repositories: Object.fromEntries(
    [program, `${program}-amd64`].map((name) => [`registry.k8s.io/${name}`, { tags, megabytes }]),
  ),
  system: 'scratch',
  command: [program],
  programs: { [program]: run(spec) },
  ...(idle ? { idle } : {}),
});
