// Vim's startup script. It maps absolute paths to the simulated host's files and enforces the host's permissions.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { referenceScript } from './referenceScript.ts';
import { shellScript } from './vimShell.ts';

/**
 * Sources a file in the mirror's directory. A variable has the path, because each Vim for Windows needs other quoting
 * for it.
 */
export const sourceCommand = (name: string): string => `source $CKA_LAB_MIRROR/${name}`;

/** Vim for Windows would write new files with CRLF. */
export const unixLineEndings = 'set fileformats=unix,dos fileformat=unix';

/** Keeps swap files out of the user's real directories. The two slashes make Vim include the full path in their names. */
export const swapDirectory = 'set directory=$CKA_LAB_MIRROR//';

/** `depth` is that of the working directory below the mirror's root. `\(...\)\@!` is a negative lookahead. */
const buildStartupScript = (depth: number): string => `
set noshelltemp nomodeline backupcopy=yes nowritebackup
" The app and the simulated hosts use UTF-8, even if the user's locale is another one or is not installed.
set encoding=utf-8
if has('win32')
  set shellslash
  ${unixLineEndings}
endif
" Lua would search the current directory for modules.
if has('nvim')
  lua for _, name in ipairs({'path', 'cpath'}) do package[name] = (';' .. package[name]):gsub(';%.[^;]*', '') end
endif

function! s:WithSlashes(name)
  return has('win32') ? tr(a:name, '\\', '/') : a:name
endfunction

let s:depth = ${depth}
" Only Vim knows how it spells the mirror's path: C:/Users/... on Windows, but /c/Users/... or /tmp/... in Git for Windows.
let s:root = s:WithSlashes(fnamemodify(getcwd(), repeat(':h', s:depth)))
let s:folder = fnamemodify(s:root, ':h')
let &directory = escape(s:folder, ',') . '//'
" A space or a comma would end the pattern of an autocommand, and other punctuation has a meaning in it.
let s:rootPattern = substitute(s:root, '/\\@![[:punct:] ]', '?', 'g')
let s:outsidePattern = '\\(' . s:rootPattern . '/\\)\\@!' . (has('win32') ? '?:/*' : '/*')

" Vim starts with a home outside the mirror, so that 'runtimepath' has no directory of the simulated host.
autocmd VimEnter * let $HOME = s:root . $CKA_LAB_EDITOR_HOME
" Vim for Windows expands ~ in the system's code page, which may lack the characters of the mirror's path.
if has('win32') && s:root =~# '[^ -~]'
  autocmd VimEnter * let $HOME = $CKA_LAB_EDITOR_HOME
endif
${shellScript}
" Tells cka-lab to sync the mirror now.
function! s:ReportWrite()
  call writefile([], s:folder . '/written')
endfunction

" cka-lab stops this process and then removes the marker.
function! s:AwaitStop()
  call writefile([], s:folder . '/stopped')
  for l:attempt in range(500)
    if filereadable(s:folder . '/stopped')
      sleep 10m
    endif
  endfor
endfunction

function! s:Version(path)
  return [getftime(s:root . a:path), getfsize(s:root . a:path)]
endfunction

" Vim skips its own check for files that are written by an autocommand.
function! s:MayOverwrite(path)
  if !exists('b:lab_version') || b:lab_version == s:Version(a:path) || !s:IsThere(a:path)
    return 1
  endif
  return confirm("WARNING: The file has been changed since reading it!!!\\nDo you really want to write to it", "&yes\\n&no", 2) == 1
endfunction

function! s:IsHelp(path)
  return stridx(a:path, s:WithSlashes($VIMRUNTIME) . '/') == 0
endfunction

" Maps a full name to a path on the simulated host. On Windows, Vim puts a drive letter before an absolute path.
function! s:OnMachine(name)
  let l:name = s:WithSlashes(a:name)
  if stridx(l:name, s:root . '/') == 0
    return l:name[strlen(s:root):]
  endif
  return s:IsHelp(l:name) ? l:name : substitute(l:name, '^\\a:', '', '')
endfunction

" Maps a path on the simulated host to the mirror. Vim's own help files are left alone.
function! s:FileOf(path)
  return s:IsHelp(a:path) ? a:path : s:root . a:path
endfunction

function! s:IsThere(path)
  return getftype(s:FileOf(a:path)) !=# ''
endfunction

function! s:IsIn(list, path)
  return index(readfile(s:folder . '/' . a:list), a:path) >= 0
endfunction

function! s:IsLocked(path)
  if s:IsThere(a:path)
    return s:IsIn('locked', a:path) || s:IsIn('sealed', a:path)
  endif
  let l:parent = fnamemodify(a:path, ':h')
  return !isdirectory(s:root . l:parent) || s:IsIn('locked', l:parent) || s:IsIn('sealed', l:parent)
endfunction

function! s:Tell(path, what)
  redraw
  echomsg '"' . a:path . '" ' . a:what
endfunction

function! s:Size()
  return line('$') . 'L, ' . (line2byte(line('$') + 1) - 1) . 'B'
endfunction

function! s:Write(name, range, ...) abort
  let l:path = s:OnMachine(a:name)
  if s:IsLocked(l:path)
    redraw
    echohl ErrorMsg
    echomsg '"' . l:path . '" E212: Can''t open file for writing'
    echohl None
    return
  endif
  let l:isOwnFile = a:range ==# '' && l:path ==# s:OnMachine(expand('%:p'))
  if l:isOwnFile && !s:MayOverwrite(l:path)
    return
  endif
  let l:new = s:IsThere(l:path) ? '' : '[New] '
  execute 'silent noautocmd keepalt ' . a:range . 'write! ' . (a:0 ? '>> ' : '') . fnameescape(s:root . l:path)
  call s:ReportWrite()
  if l:isOwnFile
    setlocal nomodified
    let b:lab_version = s:Version(l:path)
  endif
  call s:Tell(l:path, l:new . s:Size() . (a:0 ? ' appended' : ' written'))
endfunction

function! s:Read(name) abort
  let l:file = s:FileOf(a:name)
  let b:lab_version = s:Version(a:name)
  if isdirectory(l:file)
    execute 'edit ' . fnameescape(l:file)
  elseif !s:IsThere(a:name)
    execute 'doautocmd BufNewFile ' . fnameescape(a:name)
    call s:Tell(a:name, '[New]')
  elseif s:IsIn('sealed', a:name)
    setlocal readonly
    call s:Tell(a:name, '[Permission Denied]')
  else
    let [l:levels, l:modifiable] = [&undolevels, &l:modifiable]
    setlocal undolevels=-1 modifiable
    execute 'silent noautocmd keepalt 0read ++edit ' . fnameescape(l:file)
    if line('$') > 1 && getline('$') ==# ''
      silent $delete _
    endif
    1
    let &l:undolevels = l:levels
    let &l:modifiable = l:modifiable
    setlocal nomodified
    if s:IsLocked(a:name)
      setlocal readonly
    endif
    execute 'doautocmd BufReadPost ' . fnameescape(a:name)
    call s:Tell(a:name, (&readonly ? '[readonly] ' : '') . s:Size())
  endif
endfunction

function! s:Mark(name)
  let l:path = s:OnMachine(a:name)
  if s:IsLocked(l:path)
    if s:IsThere(l:path)
      setlocal readonly
    endif
    autocmd BufWriteCmd <buffer> call s:Write(expand('<amatch>'), '')
  endif
endfunction

" On Windows, a backslash in a pattern is a path separator if a character of 'isfname' follows.
let s:isfname = &isfname
set isfname=@
execute 'autocmd BufReadCmd' s:outsidePattern 'call s:Read(s:OnMachine(expand("<amatch>")))'
execute 'autocmd FileReadCmd' s:outsidePattern 'execute "read " . fnameescape(s:root . s:OnMachine(expand("<amatch>")))'
execute 'autocmd BufWriteCmd' s:outsidePattern 'call s:Write(expand("<amatch>"), "")'
execute 'autocmd FileWriteCmd' s:outsidePattern 'call s:Write(expand("<amatch>"), "''[,'']")'
execute 'autocmd FileAppendCmd' s:outsidePattern 'call s:Write(expand("<amatch>"), "''[,'']", "append")'
let &isfname = s:isfname
autocmd BufWritePost,FileWritePost,FileAppendPost * call s:ReportWrite()
execute 'autocmd BufReadPost,BufNewFile ' . s:rootPattern . '/* call s:Mark(expand("<amatch>"))'
if has('win32unix')
  " Nothing could resume the vim of Git for Windows. The native Vim also opens a shell instead.
  execute "noremap \\<C-Z> :\\<C-U>shell\\<CR>"
elseif !has('win32') && exists('##VimSuspend')
  autocmd VimSuspend * call s:AwaitStop()
endif
${referenceScript}`;

/**
 * Writes the startup script and returns the vim arguments that load it. They precede the user's arguments. Vim must
 * start in the mirror's copy of `cwd`, with CKA_LAB_MIRROR set to `directory`.
 */
export function prepareVimStartup(directory: string, cwd: string): string[] {
  writeFileSync(join(directory, 'lab.vim'), buildStartupScript(cwd.split('/').filter(Boolean).length));
  return ['-i', 'NONE', '--cmd', sourceCommand('lab.vim')];
}
