// Shared behavior of control plane programs: they start if their flags and files are valid, and otherwise exit with an
// error.

import { type ConfigKind, decodeConfig } from '#kubernetes/componentconfig/decode.ts';
import { ConfigFileError, type FileReader, tryLoad } from '#kubernetes/componentconfig/errors.ts';
import { imageTagOf } from '#lib/formats/imageReference.ts';
import { formatKlogHeader, type KlogSeverity } from '#lib/go/klog.ts';
import { findFlagValueError, isBooleanFlag } from '#lib/settings/flagValues.ts';
import { formatComponentHelp, isHelpRequest } from '#lib/settings/help.ts';
import type { ConfigurableProgram, DeclaredFlag, DeclaredFlags } from '#lib/settings/index.ts';
import { listSettingNotices } from '#lib/settings/notices.ts';
import type { Instant } from '#lib/sim/index.ts';
import { parseArgvFlags } from '#linux/host/index.ts';
import {
  acceptsFlag,
  findFeatureGateError,
  listChangedFeatureGates,
  listFlags,
  parseFeatureGates,
} from '#releases/commandLine.ts';
import { type Release, releaseOf } from '#releases/index.ts';
import type {
  ContainerProgram,
  ContainerRequest,
  ContainerResponse,
  ContainerStartContext,
  ProgramLogLine,
} from '../../program.ts';
import { createFailingProgram, createPrintingProgram, createServingProgram } from '../../serving.ts';
import { withNotices } from '../declaredSettings.ts';
import type { Image, ImageRepository, ProgramFactory } from '../image.ts';
import { kubernetesTags, resolveKubernetesVersion } from '../kubernetesVersions.ts';
import { bindPorts, findBindError, type ListenAddress } from './access.ts';
import type { FileCheck } from './files.ts';

/** Why a program exits at startup. `message` is the flag's name in the stage `flag`, and an argument in `argument`. */
export interface StartupError {
  stage: 'flag' | 'argument' | 'value' | 'validation' | 'file' | 'write' | 'listen';
  message: string;
}

/** Describes a control plane program's flags, validation, ports and logs. */
export interface ControlPlaneProgramSpec<Program extends ConfigurableProgram> {
  /** The names of all accepted flags. */
  flags: readonly string[];
  /** Returns the flags in `flags` that the version in an image no longer accepts. */
  removedFlags?(image: string): readonly string[];
  /** Returns the descriptions that its help prints, by flag. */
  describeFlags?(): Readonly<Record<string, string>>;
  /** The files that it loads at startup, in order. */
  files: readonly FileCheck<DeclaredFlag<Program>>[];
  /** The kind of the file that `--config` names. */
  configKind?: ConfigKind;
  /** The defaults of its feature gates, if they are not those of Kubernetes. */
  featureGates?: Readonly<Record<string, boolean>>;
  /** Flag validations that run before any file is opened. */
  rules?: readonly ((flags: DeclaredFlags<Program>) => string | undefined)[];
  /** Returns the error for the value of a flag, if the program does not use pflag. */
  findValueError?(flag: string, value: string): string | undefined;
  /** Returns the error if the program has no configuration for the API server. */
  findClientError?(flags: DeclaredFlags<Program>, start: ContainerStartContext): string | undefined;
  /** Returns the error if the program cannot write a file that it needs. */
  findWriteError?(flags: DeclaredFlags<Program>, start: ContainerStartContext): string | undefined;
  /** Returns the addresses that it listens on, in the order in which it opens them. */
  listeners(flags: DeclaredFlags<Program>): readonly ListenAddress[];
  /** Returns the name of the component that this instance implements, if it is not the cluster's own. */
  component?(start: ContainerStartContext, flags: DeclaredFlags<Program>): string | undefined;
  /** Returns the ports that accept connections but do not respond to HTTP, because they use another protocol. */
  mute?(flags: DeclaredFlags<Program>): readonly number[];
  /**
   * Returns the startup log lines or, for a program that keeps logging, a function that returns its log up to a given
   * time.
   */
  log(start: ContainerStartContext, flags: DeclaredFlags<Program>): string | ContainerProgram['logs'];
  /** The lines logged on graceful shutdown, each as a source location followed by a message. */
  shutdownLog?: readonly string[];
  startsIn: number;
  /** Overrides how the program exits on a startup error. */
  refuse?(start: ContainerStartContext, error: StartupError): ContainerProgram;
  version?(start: ContainerStartContext): string;
  /** Returns a response to use instead of the default `ok`. */
  respond?(start: ContainerStartContext, request: ContainerRequest, at: Instant): ContainerResponse | undefined;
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

function refuseLikeKubernetes(program: string, start: ContainerStartContext, error: StartupError): ContainerProgram {
  const { stage, message } = error;
  const failUsage = (text: string): ContainerProgram => createFailingProgram(start, 1, [`Error: ${text}`]);
  if (stage === 'flag') return failUsage(`unknown flag: --${message}`);
  if (stage === 'argument')
    return failUsage(`"${program}" does not take any arguments, got [${JSON.stringify(message)}]`);
  if (stage === 'value') return failUsage(message);
  const [, address] = /^listen tcp (\S+): bind/.exec(message) ?? [];
  return commandFailed(
    start,
    address ? `failed to create listener: failed to listen on ${address}: ${message}` : message,
  );
}

export const imageReleaseOf = ({ image }: ContainerStartContext): Release => releaseOf(imageTagOf(image));

/** Returns the first word that is neither a flag nor the value of one. */
function findStrayArgument(program: ConfigurableProgram, argv: readonly string[]): string | undefined {
  return argv.find((word, i) => {
    if (i === 0 || word === '' || word.startsWith('-')) return false;
    const [, flag] = /^--?([^=]+)$/.exec(argv[i - 1] ?? '') ?? [];
    return flag === undefined || isBooleanFlag(program, flag);
  });
}

function findCommandLineError<Program extends ConfigurableProgram>(
  program: Program,
  spec: ControlPlaneProgramSpec<Program>,
  flags: ReadonlyMap<string, string>,
  start: ContainerStartContext,
): StartupError | undefined {
  const release = imageReleaseOf(start);
  const removed = spec.removedFlags?.(start.image) ?? [];
  const stray = findStrayArgument(program, start.argv);
  for (const [flag, value] of flags) {
    if (removed.includes(flag) || !acceptsFlag(release, program, flag, spec.flags.includes(flag)))
      return { stage: 'flag', message: flag };
    const message = spec.findValueError ? spec.findValueError(flag, value) : findFlagValueError(program, flag, value);
    if (message && value !== stray) return { stage: 'value', message };
  }

  if (stray !== undefined) return { stage: 'argument', message: stray };
  const gateError = spec.featureGates ? undefined : findFeatureGateError(release, flags.get('feature-gates'));
  if (gateError) return { stage: 'validation', message: gateError };

  for (const rule of spec.rules ?? []) {
    const message = rule(flags);
    if (message) return { stage: 'validation', message };
  }

  return undefined;
}

/** Checks what the program needs from its container and its host: files to read, files to write, and addresses. */
function findAccessError<Program extends ConfigurableProgram>(
  spec: ControlPlaneProgramSpec<Program>,
  flags: ReadonlyMap<string, string>,
  read: FileReader,
  start: ContainerStartContext,
): StartupError | undefined {
  const { error } = tryLoad(() => {
    for (const check of spec.files) check(flags, read, imageReleaseOf(start));
  });
  if (error !== undefined) return { stage: 'file', message: error };

  const clientError = spec.findClientError?.(flags, start);
  if (clientError) return { stage: 'validation', message: clientError };

  const writeError = spec.findWriteError?.(flags, start);
  if (writeError) return { stage: 'write', message: writeError };

  for (const listener of spec.listeners(flags)) {
    const message = findBindError(start, listener);
    if (message) return { stage: 'listen', message };
  }

  return undefined;
}

function listNoticesOf<Program extends ConfigurableProgram>(
  program: Program,
  { configKind, featureGates, flags: known }: ControlPlaneProgramSpec<Program>,
  start: ContainerStartContext,
  flags: ReadonlyMap<string, string>,
  configText: string | undefined,
): readonly string[] {
  const gates = flags.get('feature-gates');
  const config = configKind && configText ? tryLoad(() => decodeConfig(configText, configKind)).value : undefined;
  const changedGates = featureGates
    ? parseFeatureGates(gates).filter(([name, value]) => featureGates[name] !== value)
    : listChangedFeatureGates(imageReleaseOf(start), config?.featureGates, gates);
  // etcd has a variable for each flag, and ignores any other.
  const env = Object.entries(start.env).filter(
    ([name]) => !name.startsWith('ETCD_') || known.includes(name.slice(5).toLowerCase().replaceAll('_', '-')),
  );
  return listSettingNotices(program, { flags, config, env: Object.fromEntries(env), address: start.ip, changedGates });
}

function serve<Program extends ConfigurableProgram>(
  spec: ControlPlaneProgramSpec<Program>,
  start: ContainerStartContext,
  flags: ReadonlyMap<string, string>,
): ContainerProgram {
  const log = spec.log(start, flags);
  const listeners = spec.listeners(flags);
  const component = spec.component?.(start, flags);
  const program = createServingProgram(start, {
    ports: [...new Set(listeners.map(({ port }) => port))],
    mute: spec.mute?.(flags) ?? [],
    startsIn: spec.startsIn,
    log:
      typeof log === 'string'
        ? log.split('\n').map((text) => ({ after: spec.startsIn / 2, text, stream: 'stderr' }))
        : [],
    ...(spec.answersElsewhere
      ? { answersElsewhere: true }
      : {
          respond: (_, path, at, request) =>
            spec.respond?.(start, { ...request, path }, at) ?? { status: 200, body: 'ok' },
        }),
    ...(component ? { component } : {}),
    stopsIn: 200,
  });
  return {
    ...program,
    ports: bindPorts(program.ports, listeners),
    logs: typeof log === 'string' ? program.logs : log,
    ...(spec.shutdownLog
      ? { shutdownLog: (at) => spec.shutdownLog?.map((text) => buildKlogLine(at, 'I', text)) ?? [] }
      : {}),
  };
}

function formatHelp<Program extends ConfigurableProgram>(
  program: Program,
  spec: ControlPlaneProgramSpec<Program>,
  start: ContainerStartContext,
): string {
  const removed = spec.removedFlags?.(start.image) ?? [];
  const flags = listFlags(imageReleaseOf(start), program, spec.flags).filter((flag) => !removed.includes(flag));
  return formatComponentHelp(program, flags, spec.describeFlags?.());
}

const run =
  <Program extends ConfigurableProgram>(name: Program, spec: ControlPlaneProgramSpec<Program>): ProgramFactory =>
  (start) => {
    const loadedFiles: Record<string, string | null> = {};
    const read: FileReader = (path) => {
      const text = start.file(path);
      loadedFiles[path] = text ?? null;
      if (start.isReadDenied?.(path)) throw new ConfigFileError(`open ${path}: permission denied`);
      return text;
    };
    const flags = parseArgvFlags(start.argv.slice(1));
    if (isHelpRequest(start.argv)) return createPrintingProgram(start, formatHelp(name, spec, start));
    if (flags.has('version'))
      return createPrintingProgram(
        start,
        spec.version?.(start) ?? `Kubernetes v${resolveKubernetesVersion(start.image)}`,
      );

    // The start is replayed whenever the log is read. A run that has got past its startup has passed the checks.
    const hasStarted = start.past !== undefined && start.past.until >= start.at + spec.startsIn;
    const error = hasStarted
      ? undefined
      : (findCommandLineError(name, spec, flags, start) ?? findAccessError(spec, flags, read, start));
    if (error) return spec.refuse?.(start, error) ?? refuseLikeKubernetes(name, start, error);

    const path = flags.get('config');
    const configText = path && start.file(path);
    return withNotices({ ...serve(spec, start, flags), loadedFiles }, start.at + spec.startsIn / 2, () =>
      listNoticesOf(name, spec, start, flags, configText),
    );
  };

export const controlPlaneImage = <Program extends ConfigurableProgram>(
  program: Program,
  { megabytes, tags = kubernetesTags() }: Omit<ImageRepository, 'tags'> & Partial<ImageRepository>,
  idle: Image['idle'],
  spec: ControlPlaneProgramSpec<NoInfer<Program>>,
): Image => ({
  // Older image names include the architecture.
  repositories: Object.fromEntries(
    [program, `${program}-amd64`].map((name) => [`registry.k8s.io/${name}`, { tags, megabytes }]),
  ),
  system: 'scratch',
  command: [program],
  programs: { [program]: run(program, spec) },
  ...(idle ? { idle } : {}),
});
