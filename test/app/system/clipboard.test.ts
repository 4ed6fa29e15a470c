// Tests copying to the clipboard. Scripts take the place of the clipboard programs.
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { copyToClipboard } from '#app/system/clipboard.ts';

const skipsOnWindows = it.skipIf(process.platform === 'win32');

/** Each program in `working` records its name, its arguments, its locale and its input. The others fail. */
function copy(platform: NodeJS.Platform, variables: Record<string, string>, working: readonly string[]) {
  const PATH = mkdtempSync(join(tmpdir(), 'clipboard-'));
  onTestFinished(() => rmSync(PATH, { recursive: true }));
  const copied = join(PATH, 'copied');
  for (const name of ['pbcopy', 'wl-copy', 'xclip', 'xsel']) {
    const script = working.includes(name) ? `{ echo ${name} "$@" $LC_ALL; /bin/cat; } >> '${copied}'` : 'exit 1';
    writeFileSync(join(PATH, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  }

  const written: string[] = [];
  const stdout = { write: (text: string) => written.push(text) };
  const outcome = copyToClipboard('파드', { platform, env: { PATH, ...variables }, stdout });
  expect(written).toEqual([`\x1b]52;c;${Buffer.from('파드').toString('base64')}\x07`]);
  return { outcome, received: existsSync(copied) ? readFileSync(copied, 'utf8') : undefined };
}

const all = ['pbcopy', 'wl-copy', 'xclip', 'xsel'];

skipsOnWindows.each([
  ['darwin', {}, all, 'pbcopy en_US.UTF-8'],
  ['linux', { DISPLAY: ':0' }, all, 'xclip -selection clipboard'],
  ['linux', { DISPLAY: ':0' }, ['xsel'], 'xsel --clipboard --input'],
  ['linux', { DISPLAY: ':0', WAYLAND_DISPLAY: 'wayland-0' }, all, 'wl-copy'],
] as const)('on %s with %j and %j, gives the text to %s', (platform, variables, working, command) => {
  expect(copy(platform, variables, working)).toEqual({ outcome: 'copied', received: `${command}\n파드` });
});

skipsOnWindows.each([
  ['darwin', { SSH_CONNECTION: '10.0.0.1 50000 10.0.0.2 22' }, all, 'sent'],
  ['linux', {}, all, 'sent'],
  ['linux', { DISPLAY: ':0', VTE_VERSION: '7006' }, [], 'failed'],
  ['linux', { KITTY_WINDOW_ID: '1' }, [], 'copied'],
  ['linux', { KITTY_WINDOW_ID: '1', TMUX: '/tmp/tmux-0/default,1,0' }, [], 'sent'],
  ['linux', { KITTY_WINDOW_ID: '1', STY: '1.pts-0' }, [], 'failed'],
] as const)(
  'on %s with %j and %j, only the terminal gets the text, which is %s',
  (platform, variables, working, outcome) => {
    expect(copy(platform, variables, working)).toEqual({ outcome, received: undefined });
  },
);
