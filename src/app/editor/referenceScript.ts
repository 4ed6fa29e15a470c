// The part of vim's startup script that shows the task (F1 or :Task), the documentation (F8 or :Docs), and the title and
// the timer in the top line. reference.ts writes the files that it reads.

const fence = '```';

/** Requires `s:folder` to be defined. The windows close with the last file window, so that `:wq` still exits vim. */
export const referenceScript = String.raw`
function! s:ReadLines(name)
  let l:path = s:folder . '/' . a:name
  return filereadable(l:path) ? readfile(l:path) : []
endfunction

function! s:EscapeStatus(text)
  return ' ' . substitute(a:text, '%', '%%', 'g') . ' '
endfunction

function! s:FindWindow(kind)
  return index(map(range(1, winnr('$')), 'getbufvar(winbufnr(v:val), "lab_reference")'), a:kind) + 1
endfunction

function! s:CloseWindow(kind)
  let l:window = s:FindWindow(a:kind)
  if l:window > 0 && winnr('$') > 1
    execute l:window . 'close'
  endif
  return l:window > 0
endfunction

function! s:OpenWindow(kind, command)
  execute 'noautocmd silent keepalt ' . a:command
  setlocal buftype=nofile bufhidden=wipe noswapfile nobuflisted nonumber norelativenumber nolist nocursorline nocursorcolumn wrap linebreak
  let b:lab_reference = a:kind
endfunction

function! s:Fill(lines, label)
  setlocal modifiable
  silent %delete _
  call setline(1, a:lines)
  setlocal nomodifiable
  let &l:statusline = s:EscapeStatus(s:labels[a:label])
endfunction

function! s:ToggleTask()
  if s:CloseWindow('task')
    return
  endif
  let l:isBeside = s:HasRoomForTask()
  call s:OpenWindow('task', l:isBeside ? 'topleft vnew' : 'topleft new')
  call s:Fill(s:ReadLines('task'), 1)
  execute l:isBeside ? 'vertical resize ' . s:taskWidth : 'resize ' . min([line('$'), &lines / 2])
  setlocal winfixheight winfixwidth
  let l:focus = map(s:ReadLines('focus'), 'str2nr(v:val)')
  if !empty(l:focus)
    let l:top = max([1, min([l:focus[0], l:focus[1] - winheight(0) + 1])])
    call winrestview({'topline': l:top, 'lnum': l:top + winheight(0) / 2})
  endif
  wincmd p
endfunction

function! s:HasRoomForTask()
  return s:taskWidth > 0 && &columns - s:taskWidth > 60
endfunction

" In a wide window, the task stays where the app shows it, unless vim was started with several windows or as ex.
function! s:KeepTaskVisible()
  if s:HasRoomForTask() && winnr('$') == 1 && tabpagenr('$') == 1 && mode(1) ==# 'n'
    call s:ToggleTask()
  endif
endfunction

function! s:ShowList()
  let s:page = ''
  call s:Fill(s:ReadLines('list'), 2)
  call search('^  \zs\S', 'c')
endfunction

function! s:ShowPage(id)
  let l:lines = s:ReadLines('pages')
  let l:start = index(l:lines, "\f" . a:id)
  if l:start < 0
    return
  endif
  let s:page = a:id
  call s:Fill(l:lines[l:start + 1 : index(l:lines, "\f", l:start) - 1], 3)
  call add(s:opened, a:id)
  call writefile(s:opened, s:folder . '/opened')
endfunction

" Returns the first and the last line of each code block, including its fences.
function! s:ListExamples()
  let l:fences = filter(range(1, line('$')), 'getline(v:val) =~# "^${fence}"')
  return map(range(len(l:fences) / 2), 'l:fences[2 * v:val : 2 * v:val + 1]')
endfunction

" A block of plain text, such as a diagram, is no example.
function! s:NextExample()
  let l:all = filter(s:ListExamples(), 'getline(v:val[0]) !=# "${fence}text"')
  let l:next = filter(copy(l:all), 'v:val[0] > line(".")') + l:all
  if !empty(l:next)
    execute 'normal! ' . l:next[0][0] . 'Gzt'
  endif
endfunction

" In the list, opens a page. In an example, inserts it below the cursor of the file, or as the text of an empty file.
function! s:Choose()
  if s:page ==# ''
    return s:ShowPage(matchstr(getline('.'), '\[\zs[^[]*\ze\]$'))
  endif
  let l:found = filter(s:ListExamples(), 'v:val[0] <= line(".") && line(".") <= v:val[1]')
  let l:files = filter([winnr('#')] + range(1, winnr('$')), 'v:val > 0 && getbufvar(winbufnr(v:val), "&buftype") ==# ""')
  if empty(l:found) || empty(l:files)
    return
  endif
  let l:text = getline(l:found[0][0] + 1, l:found[0][1] - 1)
  execute l:files[0] . 'wincmd w'
  if line('$') == 1 && getline(1) ==# ''
    call setline(1, l:text)
  else
    call append('.', l:text)
    normal! j0
  endif
endfunction

" The documentation reopens where the user left it.
function! s:ToggleDocs()
  if s:CloseWindow('docs')
    return
  endif
  call s:OpenWindow('docs', &columns >= 120 ? 'botright vnew' : 'topleft new')
  nnoremap <buffer> <silent> <CR> :call <SID>Choose()<CR>
  nnoremap <buffer> <silent> <Tab> :call <SID>NextExample()<CR>
  nnoremap <buffer> <silent> <BS> :call <SID>ShowList()<CR>
  nnoremap <buffer> <silent> <C-H> :call <SID>ShowList()<CR>
  autocmd BufLeave <buffer> let s:view = winsaveview()
  if s:page ==# ''
    call s:ShowList()
  else
    call s:ShowPage(s:page)
    call winrestview(s:view)
  endif
endfunction

function! s:LeaveReference()
  let l:count = (s:FindWindow('task') > 0) + (s:FindWindow('docs') > 0)
  if !exists('b:lab_reference') && winnr('$') == l:count + 1
    call s:CloseWindow('task')
    call s:CloseWindow('docs')
  endif
endfunction

" The clock file is empty for a moment while it is being written.
function! s:UpdateTopLine(...)
  let s:clock = get(s:ReadLines('clock'), 0, s:clock)
  let l:room = max([1, &columns - strdisplaywidth(s:clock . s:labels[0]) - 6])
  let l:title = matchstr(s:title, '^.*\%<' . (l:room + 2) . 'v')
  let l:line = s:EscapeStatus(l:title) . '%=' . s:EscapeStatus(s:clock) . s:EscapeStatus(s:labels[0])
  if tabpagenr('$') == 1 && &tabline !=# l:line
    let &tabline = l:line
  endif
endfunction

let s:labels = s:ReadLines('labels')
if !empty(s:labels)
  let [s:page, s:opened, s:view, s:clock] = ['', [], {}, '']
  let s:title = get(s:ReadLines('task'), 0, '')
  let s:options = &cpoptions
  set cpoptions&vim
  command! Docs call s:ToggleDocs()
  nnoremap <silent> <F8> :call <SID>ToggleDocs()<CR>
  inoremap <silent> <F8> <Esc>:call <SID>ToggleDocs()<CR>
  if s:title !=# ''
    call s:UpdateTopLine()
    set showtabline=2
    if has('timers')
      call timer_start(250, function('s:UpdateTopLine'), {'repeat': -1})
    endif
    let s:taskWidth = str2nr(get(s:ReadLines('width'), 0, ''))
    autocmd VimEnter * call s:KeepTaskVisible()
    command! Task call s:ToggleTask()
    nnoremap <silent> <F1> :call <SID>ToggleTask()<CR>
    inoremap <silent> <F1> <C-O>:call <SID>ToggleTask()<CR>
    autocmd TabEnter * set tabline= showtabline&
  endif
  let &cpoptions = s:options
  if exists('##QuitPre')
    autocmd QuitPre * call s:LeaveReference()
  endif
endif
`;
