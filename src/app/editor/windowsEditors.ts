// Finds the editors that Windows installers do not add to the PATH.
import { existsSync, readdirSync } from 'node:fs';
import { delimiter, isAbsolute, join } from 'node:path';

type ProcessEnvironment = Readonly<NodeJS.ProcessEnv>;

/** Newest first. Vim's installer puts the program in a directory such as `Vim\vim91`, or directly in `Vim`. */
function listVimDirectories(parent: string): string[] {
  try {
    const versions = readdirSync(parent).filter((name) => /^vim\d+$/i.test(name));
    return [
      parent,
      ...versions
        .sort()
        .reverse()
        .map((name) => join(parent, name)),
    ];
  } catch {
    return [];
  }
}

/** On Windows, appends the directories of an installed vim to PATH. That of Git for Windows also has nano. */
export function withEditorDirectories(env: ProcessEnvironment, platform = process.platform): ProcessEnvironment {
  if (platform !== 'win32') return env;
  // Unlike process.env, a copy distinguishes `Path` from `PATH`.
  const copy = Object.fromEntries(Object.entries(env).map(([name, value]) => [name.toUpperCase(), value]));
  const path = copy.PATH?.split(delimiter) ?? [];
  const userPrograms = copy.LOCALAPPDATA && join(copy.LOCALAPPDATA, 'Programs');
  const roots = [copy.PROGRAMFILES, copy['PROGRAMFILES(X86)'], userPrograms].flatMap((root) => root || []);
  const gitRoots = [
    ...path.filter((directory) => existsSync(join(directory, 'git.exe'))).map((directory) => join(directory, '..')),
    ...roots.map((root) => join(root, 'Git')),
  ];
  const found = [
    ...roots.flatMap((root) => listVimDirectories(join(root, 'Vim'))),
    ...gitRoots.map((root) => join(root, 'usr', 'bin')),
  ].filter((directory) => isAbsolute(directory) && existsSync(join(directory, 'vim.exe')));
  return { ...copy, PATH: [...new Set([...path, ...found])].join(delimiter) };
}
