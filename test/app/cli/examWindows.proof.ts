// Tests an exam in several windows of the command line: no login or edit is lost, and no command is stopped silently.
// @module-tag nightly
import { spawnSync } from 'node:child_process';
import { mkdtempSync, renameSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { DatabaseFile } from '#app/store/databaseFile.ts';
import { findRealProgram } from '../../realPrograms.ts';
import { node, programs } from '../../shipped/package.ts';
import { pty, start } from '../ui/ptyApp.ts';

function startExam(exam = 'random --domain storage --tasks 2') {
  const home = mkdtempSync(join(tmpdir(), 'pty-'));
  const clock = join(home, 'clock.cjs');
  const offset = join(home, 'offset');
  const skipTo = (minutes: number): void => {
    writeFileSync(`${offset}.new`, String(Math.round(minutes * 60_000)));
    renameSync(`${offset}.new`, offset);
  };
  skipTo(0);
  writeFileSync(
    clock,
    `const { now } = Date, fs = require('fs'); Date.now = () => now() + Number(fs.readFileSync(${JSON.stringify(offset)}, 'utf8'));`,
  );
  const variables = { NODE_OPTIONS: `--require ${JSON.stringify(clock)}` };
  const env = { ...process.env, ...variables, CKA_LAB_HOME: join(home, 'lab') };
  const cli = (line: string): string =>
    spawnSync(node, [programs['cka-lab'], ...line.split(' ')], { env, encoding: 'utf8' }).output.join('');
  const open = (line: string) => {
    const window = start(200, 40, home, line.split(' '), variables);
    const shows = (text: string) =>
      expect
        .poll(() => `\n${window.seen().replace(/ +$/gm, '').trimEnd()}`.slice(-text.length), { timeout: 60_000 })
        .toBe(text);
    /** Presses keys, and waits until the screen ends with this text. */
    const press = async (keys: string, text: string): Promise<void> => {
      window.child.write(keys);
      await shows(text);
    };
    const run = (command: string, output: string, host: string) =>
      press(`${command}\r`, `$ ${command}\n${output}candidate@${host}:~$`);
    return { ...window, shows, press, run };
  };
  const logIn = async (host: string) => {
    const window = open('shell');
    await window.see('candidate@base');
    await window.run(`ssh ${host}`, '', host);
    return window;
  };
  const [first = '', second = ''] = cli(`exam start ${exam} --seed 1`).match(/cka\d{4}(?= )/g) ?? [];
  return { home, cli, open, logIn, skipTo, first, second };
}

const question = (task: number, command: string): string =>
  `Only one task's cluster can run at a time. Connect to the cluster of task ${task}? This stops "${command}" in another window. Unsaved edits are lost. [y/N]`;

describe.runIf(pty && process.platform !== 'win32')('an exam on the command line', () => {
  it('asks before it finishes with time left, also after every task was read and during a pause', async () => {
    const { cli, open } = startExam('random --domain storage --tasks 2 --practice');
    expect(cli('exam next')).toMatch(/^Task 1 of 2/);
    expect(cli('exam next')).toMatch(/^Task 2 of 2/);
    expect(cli('exam next')).toContain('This is the last task.');
    expect(cli('exam answer')).toBe('Task 2 is marked as answered.\n');

    for (const line of ['exam status', 'exam pause']) {
      cli(line);
      const window = open('exam finish');
      await window.shows(' left. Finish the exam? [y/N]');
      window.child.write('n\r');
      expect(await window.exit(), line).toBe(1);
    }
    expect(cli('exam cancel')).toBe(
      'The exam was canceled without a result. Its tasks stay new, except for the 2 tasks that you opened.\n',
    );
  });

  it('connects the displayed task at once while a server is running', async () => {
    const { cli, open, home } = startExam();
    const readConnected = () => new DatabaseFile(join(home, 'lab'), 'exam').read()?.current;
    cli('exam task 1');
    const server = open('serve --port 0');
    await server.see('is listening');
    cli('exam task 2');
    expect(readConnected()).toBe(2);

    server.child.kill('SIGKILL');
    await server.exit();
    cli('exam task 1');
    expect(readConnected()).toBe(2);
  });

  it('keeps logins, and asks before it stops the command of another window', async () => {
    const { cli, open, logIn, first, second } = startExam();
    const one = await logIn(first);
    const two = await logIn(second);
    const waiting = 'x=kept; hostname; read y';
    await one.press(`${waiting}\r`, `\n${first}`);
    await two.run('cka-lab exam task 2 | grep -c ssh', '1\n', second);
    await two.press('\x1b[200~touch a\ntouch b\x1b[201~\r', question(2, waiting));
    await two.press('yq\r', `[y/N] yq\ncandidate@${second}:~$`);
    for (const line of ['kubectl get nodes', `ssh ${second} true`, 'exam finish']) {
      const other = open(line);
      await other.shows(`This stops "${waiting}" in another window. Unsaved edits are lost. [y/N]`);
      other.child.write('n\r');
      expect(await other.exit(), line).toBe(1);
    }
    await one.press('read\r', `\nread\ncandidate@${first}:~$`);
    expect(cli(`kubectl get node ${second} -o name`)).toBe(`node/${second}\n`);
    await one.run('echo $x $y; hostname', `kept read\n${first}\n`, first);
    const watch = 'k get ns default -o name -w';
    await one.press(`${watch}\r`, '\nnamespace/default');
    await two.press('echo [ab]\r', question(2, watch));
    await two.press('y\r', `y\n[ab]\ncandidate@${second}:~$`);
    await one.shows(
      `\ncka-lab: The connection was closed because another command replaced the cluster.\ncandidate@${first}:~$`,
    );
    await one.run('exit', `logout\nConnection to ${first} closed.\n`, 'base');
    await one.run(`cka-lab kubectl get node ${second} -o name`, `node/${second}\n`, 'base');
  });

  it.runIf(findRealProgram(['vim']))('saves an edit although a script has used another task', async () => {
    const { cli, logIn, first, second } = startExam();
    const one = await logIn(first);
    one.child.write('vim draft\r');
    await one.see('[New]');
    await one.press('imine\x1b\x1a', `vim draft\ncandidate@${first}:~$`);
    await one.run('cka-lab exam task 2 | grep -c ssh', '1\n', first);
    one.child.write('fg\r');
    await one.see(/^mine/m);
    expect(cli(`ssh ${second} hostname`)).toBe(`${second}\n`);
    await one.press(
      ':wq\r',
      `$ fg\nvim draft\ncka-lab: reconnecting to task 1 to save your changes.\ncandidate@${first}:~$`,
    );
    expect(cli(`ssh ${first} cat draft`)).toBe('mine\n');
  });

  it('shows the time, and reports that late work did not count', async () => {
    const { cli, logIn, skipTo, first } = startExam('random --minutes 40');
    const one = await logIn(first);
    const titles: string[] = [];
    one.screen.onTitleChange((title) => titles.push(title));
    let skipped = 0;
    const skipUntil = (minutesLeft: number): void => {
      skipped += JSON.parse(cli('status --json')).exam.remaining / 60_000 - minutesLeft;
      skipTo(skipped);
    };
    one.child.write('touch la');
    for (const left of ['30 minutes', '15 minutes', '5 minutes']) {
      skipUntil(Number.parseInt(left, 10));
      await one.shows(`\ncka-lab: ${left} left in the exam.\ncandidate@${first}:~$ touch la`);
    }
    expect(titles.at(-1)).toMatch(/^[45]:\d\d left - cka-lab exam$/);
    skipUntil(0);
    await one.see('cka-lab: Time is up. Later work does not count. Run `cka-lab exam finish` to see your results.');
    await one.press('te\r', `touch late\ncandidate@${first}:~$`);
    const late = 'The changes that you made after the time was up did not count.\n';
    await one.run('cka-lab exam finish | grep "time was"', `${late}Connection to ${first} closed.\n`, 'base');
    expect(titles.slice(titles.indexOf('Time is up - cka-lab exam')).slice(0, 2)).toEqual([
      'Time is up - cka-lab exam',
      '',
    ]);
  });
});
