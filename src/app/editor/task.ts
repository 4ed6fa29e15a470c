// Shows the task inside full-screen vim: its title in the top line, and the full text on F1 or :Task.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

const taskFileName = 'task';

/** Rewritten each time the editor is shown, because more hints may have been revealed. */
export const writeTaskFile = (directory: string, lines: readonly string[]): void =>
  writeFileSync(join(directory, taskFileName), lines.map((line) => `${line}\n`).join(''));

/**
 * Requires `s:folder` to be defined. The task window closes with the last file window, so that `:wq` still exits vim.
 */
export const taskScript = `
let s:task = s:folder . '/${taskFileName}'

function! s:ToggleTask()
  let l:window = bufwinnr(s:task)
  if l:window > 0
    execute l:window . 'wincmd w'
    close
    return
  endif
  execute 'noautocmd silent topleft sview ' . fnameescape(s:task)
  setlocal buftype=nofile bufhidden=wipe nobuflisted nonumber norelativenumber nolist nocursorline wrap filetype= statusline=\\ Press\\ F1\\ or\\ run\\ :Task\\ to\\ close\\ the\\ task
  execute 'resize ' . min([line('$'), &lines / 2])
  setlocal winfixheight
  wincmd p
endfunction

function! s:LeaveTask()
  if winnr('$') == 2 && bufwinnr(s:task) > 0 && bufwinnr(s:task) != winnr()
    execute bufwinnr(s:task) . 'close'
  endif
endfunction

if getfsize(s:task) > 0
  let s:options = &cpoptions
  set cpoptions&vim
  let &tabline = ' ' . substitute(get(readfile(s:task, '', 1), 0, ''), '%', '%%', 'g') . '%=F1 or :Task '
  set showtabline=2
  command! Task call s:ToggleTask()
  nnoremap <silent> <F1> :call <SID>ToggleTask()<CR>
  inoremap <silent> <F1> <C-O>:call <SID>ToggleTask()<CR>
  let &cpoptions = s:options
  autocmd TabEnter * set tabline= showtabline&
  if exists('##QuitPre')
    autocmd QuitPre * call s:LeaveTask()
  endif
endif
`;
