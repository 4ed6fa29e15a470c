// How a command such as `:!ls` gets from an editor to `cka-lab inside`, which runs it on the simulated host.
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { buildWrapperLines, writeShellScript } from '../run/wrappers.ts';
import type { FileMirror } from './mirror.ts';
import { withSlashes } from './names.ts';

/**
 * The part of vim's startup script that selects the shell. Vim for Windows cannot run the script of `writeShell`. It
 * passes a command through cmd.exe, for which it escapes the special characters, and the quotes are lost when Node.js
 * splits the line into arguments. The command is therefore read from Vim's channel log. Neovim needs no cmd.exe.
 */
export const shellScript = String.raw`
call writefile([s:root], s:folder . '/rootName', 'b')
if !has('win32')
  let &shell = has('nvim') ? '"' . escape(s:folder, '"\') . '/sh"' : escape(s:folder, ' "\') . '/sh'
elseif has('nvim')
  let &shell = s:WithSlashes(printf('"%s" "%s/cka-lab.js" inside "%s"', $CKA_LAB_NODE, $CKA_LAB_BIN, s:folder))
  set shellcmdflag=-c shellquote= shellxquote=
else
  let &shell = '@"%CKA_LAB_NODE%" "%CKA_LAB_BIN%/cka-lab.js" inside "%CKA_LAB_MIRROR%"'
  let [&shellcmdflag, &shellquote, &shellxquote, &shellxescape] = ['--logged', '', '(', '"&|<>()@^%']
  let &shellredir = '>%s 2>&1'
  " A filter uses temporary files, which the command on the host must be able to reach.
  let $TMP = s:root . '/tmp'
  if exists('*ch_logfile')
    " This function cannot open a path that is not ASCII, as a user's name may be.
    call ch_logfile(repeat('../', s:depth + 1) . 'log', 'w')
  endif
endif
`;

/** Writes the shell script that an editor uses for commands, and returns its path. */
export function writeShell(directory: string): string {
  writeShellScript(
    directory,
    'sh',
    // The shell of Git for Windows would convert the host's paths in the command.
    "export MSYS_NO_PATHCONV=1 MSYS2_ARG_CONV_EXCL='*'",
    ...buildWrapperLines(['cka-lab.js', 'inside', realpathSync(directory)]),
  );
  return withSlashes(join(directory, 'sh'));
}

const readIfExists = (path: string): string => (existsSync(path) ? readFileSync(path, 'utf8') : '');

function readLoggedCommand(directory: string): string {
  const entry = readIfExists(join(directory, 'log'))
    .split(/^[ \d.]*: executing shell command: /m)
    .at(-1);
  const escaped = /^\((.*)\)\r?\n/.exec(entry ?? '')?.[1];
  if (escaped === undefined) throw new Error('this vim cannot pass the command to the simulated host');
  return escaped.replace(/\^(.)/g, '$1');
}

/** Returns the command for the shell's arguments, with the host's paths, or undefined for an interactive shell. */
export function readEditorCommand(
  { directory, root }: Pick<FileMirror, 'directory' | 'root'>,
  args: readonly string[],
): string | undefined {
  const at = args.findIndex((word) => /^-\w*c$|^--logged$/.test(word));
  if (at < 0) return undefined;
  const line = args[at] === '--logged' ? readLoggedCommand(directory) : (args[at + 1] ?? '');
  const rootName = readIfExists(join(directory, 'rootName')) || realpathSync(root);
  const onHost = line.replaceAll(`${rootName}/`, '/').replaceAll(rootName, '/');
  // Vim for Windows expands `%:p` to a path with a drive letter.
  return /^[a-z]:/i.test(rootName) ? onHost.replace(/(?<=^|[\s'"=<>(])[A-Z]:(?=\/)/g, '') : onHost;
}
