// Builds the command line and environment with which a real editor runs on a mirror.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { joinLines } from '#lib/strings.ts';
import { resolveShellPath, type ShellEditorWait, tryReadFile } from '#linux/shell/index.ts';
import { buildWrapperVariables } from '../run/wrappers.ts';
import { type EditorArguments, editorFamily } from './arguments.ts';
import { writeClipboardPrograms } from './clipboardPrograms.ts';
import type { FullScreenLaunch } from './fullScreenProgram.ts';
import type { FileMirror } from './mirror.ts';
import { withSlashes } from './names.ts';
import { findProgram, type ProcessEnvironment, programName, readVersion, splitCommand } from './userEditor.ts';
import { prepareVimStartup, sourceCommand, swapDirectory, unixLineEndings } from './vim.ts';
import { filterNanorc, filterVimrc } from './vimrc.ts';
import { writeShell } from './vimShell.ts';
import { findVimSupport } from './vimSupport.ts';

export interface EditorRequest extends EditorArguments {
  /** The real command line. */
  command: string;
  /** The name that the user typed. */
  requested: string;
  /** The host belongs to a lab from a path. */
  isUntrusted: boolean;
}

/** Options that make vim behave like the command that was typed. */
const impliedOptions: Readonly<Record<string, readonly string[]>> = { view: ['-R'], vimdiff: ['-d'] };

/** The additions come last, because `set nocompatible` resets the line endings. */
const completeVimrc = (text: string | undefined, isScriptedVim: boolean, isUntrusted: boolean): string =>
  joinLines([
    text ?? 'silent! source $VIMRUNTIME/defaults.vim',
    // A later `set nocompatible` resets 'modeline', but not 'modelines'.
    'set nomodeline modelines=0 noexrc',
    // Neovim starts programs without a shell, such as Python for a file of that type.
    ...(isUntrusted && isScriptedVim ? ["if has('nvim') | let $PATH = $CKA_LAB_MIRROR . '/settings' | endif"] : []),
    ...(isScriptedVim ? [] : [swapDirectory]),
    ...(process.platform === 'win32' ? [unixLineEndings] : []),
  ]);

/**
 * Points the editor at a filtered copy of the host's settings, and away from every other configuration file in the
 * mirror.
 */
function settingsEnvironment(
  { command, isUntrusted }: EditorRequest,
  isScriptedVim: boolean,
  mirror: FileMirror,
  { env, machine }: ShellEditorWait,
  warn: (text: string) => void,
): ProcessEnvironment {
  const family = editorFamily(programName(command));
  if (family === 'other') return {};

  // Vim expands HOME into 'runtimepath', where a comma or a `$` would add directories.
  const home = resolveShellPath(
    '/',
    env.HOME !== undefined && /^[\w./-]+$/.test(env.HOME) ? env.HOME : (machine.homeOf(machine.user) ?? '/'),
  );
  const name = family === 'vim' ? '.vimrc' : '.nanorc';
  const original = tryReadFile(machine.files, resolveShellPath(home, name));
  const { text, dropped } = (family === 'vim' ? filterVimrc : filterNanorc)(original ?? '');
  if (dropped.length > 0)
    warn(
      `ignored ${dropped.length === 1 ? 'line' : 'lines'} ${dropped.join(', ')} of ~/${name}: cka-lab supports only basic editor settings`,
    );

  const settings = join(mirror.directory, 'settings');
  mkdirSync(settings);

  const settingsText =
    family === 'vim' ? completeVimrc(original === undefined ? undefined : text, isScriptedVim, isUntrusted) : text;
  writeFileSync(join(settings, name), settingsText);

  const common = {
    XDG_CONFIG_HOME: settings,
    XDG_DATA_HOME: settings,
    XDG_STATE_HOME: settings,
    XDG_CACHE_HOME: settings,
    TMPDIR: mirror.path('/tmp'),
  };
  if (family === 'nano') return { ...common, HOME: settings };

  // A vim without scripting cannot switch to the host's home after it has started (vim.ts), so it starts there if that
  // is safe.
  const HOME =
    isScriptedVim || isUntrusted || machine.files.stat(resolveShellPath(home, '.vim')) ? settings : mirror.path(home);
  // Setting EXINIT stops vi implementations that ignore VIMINIT from reading ~/.exrc.
  return {
    ...common,
    HOME,
    CKA_LAB_EDITOR_HOME: mirror.path(home).slice(mirror.root.length),
    CKA_LAB_MIRROR: withSlashes(mirror.directory),
    VIMINIT: sourceCommand(`settings/${name}`),
    EXINIT: 'set tabstop=8',
  };
}

/** A relative path that an editor cannot mistake for an option or a home directory. */
const relativeArgument = (directory: string, path: string): string =>
  withSlashes(relative(directory, path)).replace(/^(?=[-+~]|$)/, './');

/** Keeps the name as it was typed where that is safe, because the editor displays it. */
function fileArgument(word: string, mirror: FileMirror, cwd: string, isScriptedVim: boolean): string {
  const path = resolveShellPath(cwd, word);
  const isRenamed = mirror.path(path) !== mirror.root + path;
  if (isRenamed) return relativeArgument(mirror.path(cwd), mirror.path(path));
  if (/^[^-+/~]/.test(word) && !word.includes(':/') && !word.split('/').includes('..')) return word;
  // The mirror's own path is so long that a small vim would ask for Enter before it shows the file.
  return isScriptedVim ? path : relativeArgument(mirror.path(cwd), mirror.path(path));
}

/**
 * `-o` confines nano and Pico to a directory, in which they also look for relative names. It is the working directory,
 * or the closest parent that contains all files. Pico then opens only absolute paths, and splits long lines without `-w`.
 */
function buildNanoArguments(
  { options, files }: EditorArguments,
  mirror: FileMirror,
  cwd: string,
  isGnu: boolean,
): string[] {
  const paths = files.map((word) => mirror.path(resolveShellPath(cwd, word)));
  let directory = mirror.path(cwd);
  while (directory !== mirror.root && paths.some((path) => relative(directory, path).split(sep)[0] === '..'))
    directory = dirname(directory);
  const names = isGnu ? paths.map((path) => relativeArgument(directory, path)) : paths;
  return ['-w', '-o', directory, ...options, ...names];
}

/** nano opens /dev/stdin, which fails for the socket that Node.js uses as a pipe. */
function writeInput({ directory }: FileMirror, text: string): string {
  const path = join(directory, 'input');
  writeFileSync(path, text);
  return path;
}

const inputCopyPath = '/tmp/nano-input.txt';

/** Pico would take its standard input for keystrokes, so it opens a copy of the text. */
function replaceInputWithCopy(
  request: EditorRequest,
  mirror: FileMirror,
  { input = '' }: ShellEditorWait,
  warn: (text: string) => void,
): EditorRequest {
  if (!request.options.includes('-')) return request;

  const path = mirror.path(inputCopyPath);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, input);
  warn(`your nano is Pico, which cannot read standard input, so it opened a copy in ${inputCopyPath}`);
  return {
    ...request,
    options: request.options.filter((option) => option !== '-'),
    files: [inputCopyPath, ...request.files],
  };
}

/** The caller holds the lease. */
export function prepareLaunch(
  typed: EditorRequest,
  mirror: FileMirror,
  wait: ShellEditorWait,
  env: ProcessEnvironment,
  warn: (text: string) => void,
): FullScreenLaunch {
  const [, ...ownOptions] = splitCommand(typed.command);
  const program = findProgram(typed.command, env);
  const name = programName(typed.command);
  const family = editorFamily(name);
  const isGnuNano = family === 'nano' && readVersion(program, env).includes('GNU nano');
  const request = family === 'nano' && !isGnuNano ? replaceInputWithCopy(typed, mirror, wait, warn) : typed;
  const isScriptedVim = findVimSupport(request.command, env) === 'scripted';
  if (family === 'other')
    warn(`in ${name}, absolute paths and commands that run without a shell refer to your own computer`);
  const words =
    family === 'nano'
      ? buildNanoArguments(request, mirror, wait.cwd, isGnuNano)
      : [
          ...(isScriptedVim ? prepareVimStartup(mirror.directory, wait.cwd) : []),
          ...(family === 'vim' && request.requested !== name ? (impliedOptions[request.requested] ?? []) : []),
          ...request.options,
          ...request.files.map((word) => fileArgument(word, mirror, wait.cwd, isScriptedVim)),
        ];
  const settings = settingsEnvironment(request, isScriptedVim, mirror, wait, warn);
  if (request.isUntrusted && isScriptedVim) writeClipboardPrograms(join(mirror.directory, 'settings'), env);

  // Without this option, vim would read the text as keystrokes.
  const input = request.options.includes('-') ? wait.input : undefined;
  // After it has read its input, nano reopens /dev/tty.
  const opensTerminal = family === 'other' || (family === 'nano' && input !== undefined);

  return {
    program,
    words: [...ownOptions, ...words],
    env: {
      ...env,
      ...settings,
      ...buildWrapperVariables(),
      SHELL: writeShell(mirror.directory),
    },
    cwd: mirror.path(wait.cwd),
    inputPath: input === undefined ? undefined : writeInput(mirror, input),
    isApart: !opensTerminal && process.platform !== 'win32',
    stopNote: join(mirror.directory, 'stopped'),
  };
}
