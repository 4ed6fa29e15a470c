// Chooses the real editor to run for an editor requested on a simulated host.

import { unlinkSync } from 'node:fs';
import { basename } from 'node:path';
import type { EditorResult, EditorWait } from '#lib/sim/index.ts';
import { editInRealEditor } from '../run/editor.ts';
import { findOnPath, withAbsolutePath } from '../system/programs.ts';
import { runProgram } from '../system/spawn.ts';
import type { TerminalWindow } from '../system/terminalWindow.ts';
import { editorFamily, findUnsafeArgument, isKnownEditor } from './arguments.ts';
import { withEditorDirectories } from './windowsEditors.ts';

export type ProcessEnvironment = Readonly<Record<string, string | undefined>>;

/** Substitutes for an editor that is not installed on the user's computer, the most similar first. */
const substitutes: Readonly<Record<string, readonly string[]>> = {
  vi: ['vim', 'nvim'],
  vim: ['vi', 'nvim'],
  view: ['vi', 'vim', 'nvim'],
  nano: ['pico'],
};

export const splitCommand = (command: string): string[] => command.split(/\s+/).filter((word) => word !== '');

export function findProgram(command: string, env: ProcessEnvironment): string {
  const [name = 'vi'] = splitCommand(command);
  return findOnPath(name, env) ?? name;
}

/** `vi` may be a small build of vim without scripting, and `nano` is Pico on macOS. */
export const readVersion = (program: string, env: ProcessEnvironment): string =>
  String(runProgram(program, ['--version'], { env: withAbsolutePath(env) }).stdout);

export const programName = (command: string): string =>
  basename(splitCommand(command)[0] ?? 'vi').replace(/\.(?:exe|bat|cmd)$/i, '');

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

/** Edits the text of `kubectl edit` in an editor that the simulated host does not have, with the user's own settings. */
export async function editInUserEditor(
  wait: EditorWait,
  window: TerminalWindow,
  userEnv: ProcessEnvironment,
  isAllowed: boolean,
): Promise<EditorResult> {
  const env = withEditorDirectories(userEnv);
  const path = `/tmp/${wait.prefix}${process.pid}${wait.extension}`;
  const choice = isAllowed ? chooseEditor(wait.command, env) : undefined;

  // Only plain options are passed on, because a command line that contains quotes would be handed to the real shell.
  const isSafe =
    choice?.args.every((arg) => /^[-+][\w=-]*$/.test(arg)) &&
    findUnsafeArgument(editorFamily(choice.requested), choice.args) === undefined;
  if (!choice || !isSafe)
    return { text: wait.text, path, error: `unable to launch the editor ${JSON.stringify(wait.command)}` };
  if (choice.command === undefined) {
    const name = `${wait.prefix.replace(/-$/, '')}${wait.extension}`;
    return { text: (await window.edit(name, wait.text, choice.requested)) ?? wait.text, path };
  }

  const command = [choice.command, ...choice.args].join(' ');
  const context = { env, cwd: process.cwd(), isForHost: true };
  const edited = await window.handOver(() => editInRealEditor({ ...wait, command }, context));
  unlinkSync(edited.path);
  return { ...edited, path };
}
