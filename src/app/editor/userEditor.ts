// Chooses the real editor to run for an editor requested on a simulated host.
import { existsSync, unlinkSync } from 'node:fs';
import { delimiter, isAbsolute, join } from 'node:path';
import type { EditorResult, EditorWait } from '#lib/sim/index.ts';
import { editorFamily, findUnsafeArgument, isKnownEditor } from './arguments.ts';
import { editInRealEditor } from '../run/editor.ts';
import type { TerminalWindow } from '../system/terminalWindow.ts';

export type ProcessEnvironment = Readonly<Record<string, string | undefined>>;

/** Substitutes for an editor that is not installed on the user's computer, the most similar first. */
const substitutes: Readonly<Record<string, readonly string[]>> = {
  vi: ['vim', 'nvim'],
  vim: ['vi', 'nvim'],
  view: ['vi', 'vim', 'nvim'],
  nano: ['pico'],
};

const executableExtensions = process.platform === 'win32' ? ['.exe', '.cmd', '.bat', ''] : [''];

export const splitCommand = (command: string): string[] => command.split(/\s+/).filter((word) => word !== '');

/**
 * Relative PATH entries are skipped: an editor starts in the mirror, where they would find files of the simulated host.
 */
export function findOnPath(name: string, { PATH = '' }: ProcessEnvironment): string | undefined {
  if (/[/\\]/.test(name)) return existsSync(name) ? name : undefined;
  const directories = PATH.split(delimiter).filter((directory) => isAbsolute(directory));
  return directories
    .flatMap((directory) => executableExtensions.map((ending) => join(directory, name + ending)))
    .find((path) => existsSync(path));
}

const isInstalled = (command: string, env: ProcessEnvironment): boolean =>
  findOnPath(splitCommand(command)[0] ?? '', env) !== undefined;

export interface EditorChoice {
  /** The real command line, which is safe to run. Undefined if no suitable editor is installed. */
  command: string | undefined;
  /** The name that was requested, such as `view`. */
  requested: string;
  /** Arguments that came from the simulated host, and must be checked before they are passed on. */
  args: readonly string[];
}

/** Returns undefined if `command` is neither a known editor nor the one that the user's real environment names. */
export function chooseEditor(command: string, env: ProcessEnvironment): EditorChoice | undefined {
  const [program = '', ...args] = splitCommand(command);
  const requested = program.replace(/^(?:\/usr(?:\/local)?)?\/bin\//, '');
  const configured = [env.VISUAL, env.EDITOR, env.KUBE_EDITOR].filter(
    (each): each is string => each !== undefined && each.trim() !== '' && isInstalled(each, env),
  );
  const same = configured.find((each) => each.trim() === command.trim());
  if (same !== undefined) return { command: same, requested, args: [] };
  if (!isKnownEditor(requested)) return undefined;
  const found = [requested, ...(substitutes[requested] ?? [])].find((name) => isInstalled(name, env));
  return found === undefined ? { command: configured[0], requested, args: [] } : { command: found, requested, args };
}

/** Edits the text of `kubectl edit` in an editor that the simulated host does not have. */
export async function editInUserEditor(
  wait: EditorWait,
  window: TerminalWindow,
  env: ProcessEnvironment,
  isInteractive: boolean,
): Promise<EditorResult> {
  const path = `/tmp/${wait.prefix}${process.pid}${wait.extension}`;
  const choice = isInteractive ? chooseEditor(wait.command, env) : undefined;
  // Only plain options are passed on, because a command line that contains quotes would be handed to the real shell.
  const isSafe =
    choice?.args.every((arg) => /^[-+][\w=-]*$/.test(arg)) &&
    findUnsafeArgument(editorFamily(choice.requested), choice.args) === undefined;
  if (!choice || !isSafe)
    return { text: wait.text, path, error: `unable to launch the editor ${JSON.stringify(wait.command)}` };
  if (choice.command === undefined)
    return {
      text: (await window.edit(`${wait.prefix.replace(/-$/, '')}${wait.extension}`, wait.text)) ?? wait.text,
      path,
    };
  const command = [choice.command, ...choice.args].join(' ');
  const edited = await window.handOver(() => editInRealEditor({ ...wait, command }, { env, cwd: process.cwd() }));
  unlinkSync(edited.path);
  return { ...edited, path };
}
