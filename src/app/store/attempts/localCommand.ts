// Records a command from the user's own shell, without the absolute paths of the user's computer.

import { existsSync } from 'node:fs';
import { basename, isAbsolute, parse, relative, resolve, sep } from 'node:path';
import type { KubectlEnvironment } from '#clients/kubectl/index.ts';
import { ignoreErrors } from '#lib/errors.ts';
import { toBytes } from '#lib/formats/bytes.ts';
import { decodeText } from '#lib/formats/encoding.ts';
import { needsQuotes, singleQuoted } from '#lib/formats/stringFormat.ts';
import type { Program, WaitResult } from '#lib/sim/index.ts';
import { userHomeDirectory } from '../../system/home.ts';
import type { StepRecorder } from './stepRecorder.ts';

const isWithin = (directory: string, path: string): boolean => path === directory || path.startsWith(directory + sep);

/** Makes a path of the user's computer relative, or keeps only its last part. Other text is unchanged. */
function hideLocalPath(text: string): string {
  if (!isAbsolute(text)) return text;
  const { root } = parse(text);
  const [top = ''] = text.slice(root.length).split(/[/\\]/);
  // API paths and the paths of probes and Ingresses also start with a slash.
  if (top === '' || !existsSync(root + top)) return text;
  const path = resolve(text);
  for (const [mark, directory] of Object.entries({ '.': process.cwd(), '~': userHomeDirectory() }))
    if (isWithin(directory, path)) return [mark, ...relative(directory, path).split(sep)].filter(Boolean).join('/');
  return `…/${basename(path)}`;
}

/** The marks of `hideLocalPath` need no quotes. */
const formatArgument = (word: string): string => (needsQuotes(word.replace(/[~…]/g, '.')) ? singleQuoted(word) : word);

function hideLocalPaths(args: readonly string[], remoteFrom = args.indexOf('--')): string[] {
  const hide = (arg: string): string =>
    arg.replace(/^-[a-z](?=\/)|[^=,]+/g, (part) => hideLocalPath(part.replace(/^file:\/\//, '')));
  const isLocal = (arg: string, i: number): boolean => (remoteFrom < 0 || i < remoteFrom) && !/^\s*[[{]/.test(arg);
  return args.map((arg, i) => (isLocal(arg, i) ? hide(arg) : arg));
}

/** The arguments from `remoteFrom` on are a command for a host or a container, so their paths are not local. */
export const formatLocalCommand = (program: string, args: readonly string[], remoteFrom?: number): string =>
  [program, ...hideLocalPaths(args, remoteFrom).map(formatArgument)].join(' ');

/** The home directory may contain spaces, so it is replaced before the message is split into words. */
const hidePathsInMessage = (text: string): string =>
  text.replaceAll(userHomeDirectory() + sep, '~/').replace(/(?<=")[^"\n]+(?=")|[^\s"']+/g, hideLocalPath);

export function endLocalCommand(recorder: StepRecorder, argv: readonly string[], status: number): void {
  const { effects } = recorder;
  ignoreErrors(() => effects.endProgram({ argv: hideLocalPaths(argv), status }, effects.errorOutput));
  recorder.end(status);
}

/** Credentials and binary data are not recorded. */
const isPrivate = (text: string): boolean => /^\s*"?kind"?: *"?Config\b|PRIVATE KEY-----|\0/m.test(text);

export function recordLocalInput(recorder: StepRecorder, name: string, text: string): void {
  if (!isPrivate(text)) recorder.recordInput(ignoreErrors(() => hideLocalPath(name)) ?? '', text);
}

/** Returns a function that records a file that the command has read, if the arguments name it or its directory. */
export function createFileRecorder(
  recorder: StepRecorder,
  args: readonly string[],
): (path: string, content: string | Uint8Array) => void {
  const seen = new Set<string>();
  return (path, content) =>
    ignoreErrors(() => {
      const full = resolve(path);
      const named = args.flatMap((arg) => arg.replace(/^-f/, '').split(/[=,]/)).filter(Boolean);
      // With `.` as an argument, the hidden directories of kubectl and helm may be below the named one.
      const isNamed = (name: string): boolean =>
        isWithin(resolve(name), full) && !/(^|[/\\])\./.test(relative(resolve(name), full));
      if (seen.has(full) || !named.some(isNamed)) return;
      seen.add(full);
      recorder.effects.addFile('filesRead', { path: hideLocalPath(full) });
      recordLocalInput(recorder, full, Buffer.from(content).toString());
    });
}

/** Records the files that a command reads, its output, and its writes to the cluster. */
export function recordEnvironment(
  environment: KubectlEnvironment,
  args: readonly string[],
  recorder: StepRecorder,
): void {
  const { files, stdout, stderr, connect } = environment;
  const recordFile = createFileRecorder(recorder, args);
  const recordRead = <Content extends string | Uint8Array>(path: string, content: Content): Content => {
    recordFile(path, content);
    return content;
  };
  const { readFile, readBytes } = files;
  files.readFile = (path) => recordRead(path, readFile(path));
  if (readBytes) files.readBytes = (path, limit) => recordRead(path, readBytes(path, limit));

  const observe = (write: (text: string) => void) => (text: string) => {
    recorder.addOutput(text);
    write(text);
  };
  Object.assign(environment, {
    stdout: observe(stdout),
    stderr: observe((text) => {
      ignoreErrors(() => recorder.effects.errorOutput.add(hidePathsInMessage(text)));
      stderr(text);
    }),
    effects: recorder.effects,
    connect(server) {
      const transport = connect(server);
      return (
        transport && {
          ...transport,
          request: (request) => recorder.trackRequest(request, () => transport.request(request)),
        }
      );
    },
  } satisfies Partial<KubectlEnvironment>);
}

/** Records the standard input that a program reads, and its time in an editor. */
export function* recordWaits(program: Program<number>, recorder: StepRecorder): Program<number> {
  try {
    for (let result: WaitResult; ;) {
      const step = program.next(result);
      if (step.done) return step.value;
      recorder.outputShown();
      const from = Date.now();
      result = yield step.value;
      if (step.value.for === 'editor') recorder.recordEditor(from);
      else if (step.value.for === 'input' && typeof result === 'string')
        recordLocalInput(recorder, '-', decodeText(toBytes(result)));
    }
  } finally {
    program.return(0);
  }
}
