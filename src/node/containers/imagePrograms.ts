// Finds the programs, commands and entrypoint scripts of an image by name or path.
import { getOwn } from '#lib/json.ts';
import { textAfterLast } from '#lib/strings.ts';
import type { ShellCommand } from '#linux/shell/index.ts';
import { hasRealProgram, hasTool, type Image, type ProgramFactory } from './images/image.ts';
import { applyRuntimeRequirements } from './requirements.ts';
import { isBash, isShell } from './shell/errorFormatters.ts';
import { isTool } from './shell/tools/index.ts';

export type ImageContents = Omit<Image, 'repositories'>;

/** Strips a standard bin directory from a path, because programs on the PATH are registered by name only. */
export const stripBinDirectory = (name: string): string => name.replace(/^\/(usr\/)?(local\/)?s?bin\//, '');

/** Finds a built-in server program of the image by name or path. */
export function findImageProgram(image: ImageContents, name: string): ProgramFactory | undefined {
  const { programs = {} } = image;
  const run = getOwn(programs, name) ?? getOwn(programs, stripBinDirectory(name));
  return run && ((start) => applyRuntimeRequirements(run(start), start, image));
}
export const findImageCommand = ({ commands = {} }: ImageContents, name: string): ShellCommand | undefined =>
  getOwn(commands, name) ?? getOwn(commands, stripBinDirectory(name));

export const findExecutableFile = ({ files = {} }: ImageContents, name: string): string | undefined =>
  Object.keys(files).find((path) => path.endsWith(`/bin/${name}`));

export const isEntrypointScript = ({ entrypoint: [script = ''] = [] }: ImageContents, name: string): boolean =>
  script.endsWith('entrypoint.sh') && stripBinDirectory(name) === stripBinDirectory(script);

/** Whether a name or path resolves to a built-in program of the image, a shell, a utility or a script file. */
export function hasProgram(image: ImageContents, name: string, file: (path: string) => string | undefined): boolean {
  if (findImageProgram(image, name) || findImageCommand(image, name) || isEntrypointScript(image, name)) return true;
  const base = textAfterLast(name, '/');
  const isPath = name.includes('/');
  if (isPath ? file(name) !== undefined : file(`/usr/bin/${base}`) !== undefined) return true;
  if (image.system === 'scratch' || (isPath && !/^\/(usr\/)?(local\/)?s?bin\//.test(name))) return false;
  if (isShell(base)) return !isBash(base) || image.bash === true;
  return isTool(base) ? hasTool(image, base) : hasRealProgram(image, base);
}

/**
 * Returns the argv that an entrypoint script would exec: its arguments, prefixed with the image's default program if
 * needed. The script stays in argv[0] if the image implements it as a program.
 */
export function resolveEntrypointArgv(
  image: Image,
  argv: readonly string[],
  file: (path: string) => string | undefined,
): readonly string[] {
  const { entrypoint = [], command: [own = ''] = [] } = image;
  const [script = '', ...args] = argv;
  const [name] = args;
  if (script !== entrypoint[0] || !script.endsWith('entrypoint.sh') || name === undefined) return argv;
  const called = name.startsWith('-') || (image.takesWords && !hasProgram(image, name, file)) ? [own, ...args] : args;
  return called[0] === own && image.programs?.[script] ? [script, ...called] : called;
}
