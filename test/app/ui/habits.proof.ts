// Types the same habits into the app and into the simulated shell, in a terminal emulator, and compares their screens.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { findRealProgram } from '../../realPrograms.ts';
import { node, programs } from '../../shipped/package.ts';
import { habits } from './habits.ts';
import { pty, start } from './ptyApp.ts';

const patience = { timeout: 60_000, interval: 20 };
/** Longer than the terminal waits for the rest of an escape sequence. */
const escapeDelay = 100;

/** Removes what the app draws around its terminal. */
const readTerminal = (screen: string): string =>
  screen
    .replace(/^.*\n─ 1 [^\n]*\n(.*)\n[^\n]*$/s, '$1')
    .replaceAll('candidate@base:~$', '$$')
    .replace(/ +$/gm, '')
    .trimEnd();

describe.runIf(pty && process.platform !== 'win32' && findRealProgram(['vim']))('the habits of bash', () => {
  it.each(['sandbox', 'shell'])('work in cka-lab %s', { tags: ['nightly'] }, async (command) => {
    const terminal = start(118, 30, undefined, command.split(' '));
    const poll = (message: string) => expect.poll(() => readTerminal(terminal.seen()), { ...patience, message });
    await terminal.see('candidate@base');
    for (const { name, steps, screen } of habits) {
      terminal.child.write('\f');
      await poll(name).toBe('$');
      for (const step of steps) {
        if (typeof step === 'string') terminal.child.write(step);
        else await poll(name).toMatch(step);
        if (step === '\x1b') await pause(escapeDelay);
      }
      await poll(name).toBe(screen);
      expect(terminal.isAlternate(), name).toBe(command === 'sandbox');
    }
  });

  it.runIf(findRealProgram(['tmux'], /tmux/, '-V'))('add nothing to the scrollback of tmux after clear', async () => {
    const home = mkdtempSync(join(tmpdir(), 'tmux-'));
    const options = { env: { ...process.env, CKA_LAB_HOME: home }, encoding: 'utf8' } as const;
    const tmux = (...args: string[]) =>
      execFileSync('tmux', ['-S', join(home, 's'), '-f', '/dev/null', ...args], options);
    const poll = () =>
      expect.poll(() => readTerminal(tmux('capture-pane', '-p', '-S', '-')), { ...patience, interval: 100 });
    tmux('new-session', '-d', node, programs['cka-lab'], 'shell');
    onTestFinished(() => {
      tmux('kill-server');
      rmSync(home, { recursive: true, force: true, maxRetries: 10 });
    });
    await poll().toMatch(/\n\$$/);
    for (const [keys, screen] of Object.entries({ 'clear\r': '$', a: '$ a', b: '$ ab' })) {
      tmux('send-keys', '-l', keys);
      await poll().toBe(screen);
    }
  });
});
