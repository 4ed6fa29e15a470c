// Chooses the editor for a lab from a path. Such a lab controls the editor's files, and any other editor, or one with
// the user's settings, may run what those files say.
import { findOnPath } from '../system/programs.ts';
import { editorFamily } from './arguments.ts';
import { type EditorChoice, findProgram, type ProcessEnvironment, programName, readVersion } from './userEditor.ts';
import { findVimSupport } from './vimSupport.ts';

export const restrictedEditorNotice =
  "a lab from a path opens only vim, Neovim or nano with cka-lab's settings, or the built-in editor, because other editors could run code from its files.";

const allowedEditors = ['vim', 'nvim', 'vi', 'nano'];

function usesOurSettings(name: string, env: ProcessEnvironment): boolean {
  if (findOnPath(name, env) === undefined) return false;
  if (name === 'vi' && !/^N?VIM /m.test(readVersion(findProgram(name, env), env))) return false;
  return ['scripted', 'plain'].includes(findVimSupport(name, env));
}

/** Returns the allowed editor that is most similar to the choice, or undefined for the built-in editor. */
export function findRestrictedEditor({ command }: EditorChoice, env: ProcessEnvironment): string | undefined {
  if (command === undefined) return undefined;

  const name = programName(command);
  const sameFamily = allowedEditors.filter((each) => editorFamily(each) === editorFamily(name));
  return [name, ...sameFamily, ...allowedEditors].find(
    (each) => allowedEditors.includes(each) && usesOurSettings(each, env),
  );
}
