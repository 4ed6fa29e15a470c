// Tests the exam's terminal in the built app: the tabs outlive every change of the task, and no command is stopped silently.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { node, programs } from '../../shipped/package.ts';
import { pty, start } from './ptyApp.ts';

const f5 = '\x1b[15~';
const f7 = '\x1b[18~';
const f10 = '\x1b[21~';
const menu = '\x07';

async function openApp(home: string) {
  const app = start(120, 60, home, ['open']);
  await app.see(/Task \d of/);
  const press = async (keys: string, expected: string | RegExp): Promise<void> => {
    app.child.write(keys);
    await app.see(expected);
  };
  /** Runs a line on an empty screen, and waits for its whole output and the next prompt. */
  const run = async (line: string, output: string, host: string): Promise<void> => {
    app.child.write(`\f${line}\r`);
    const expected = `$ ${line}\n${output}candidate@${host}:~$\n`;
    await app.until(() => app.seen().replace(/ +$/gm, '').includes(expected), expected);
  };
  return { ...app, press, run };
}

async function startExam() {
  const home = mkdtempSync(join(tmpdir(), 'pty-'));
  const env = { ...process.env, CKA_LAB_HOME: join(home, 'lab') };
  const cli = (line: string): string =>
    execFileSync(node, [programs['cka-lab'], ...line.split(' ')], { env, encoding: 'utf8' });
  const [first = '', second = ''] = cli('exam start random --domain storage --tasks 2 --seed 1').match(/cka\d+/g) ?? [];
  cli('exam task 1');
  const app = await openApp(home);
  await app.run(`ssh ${first}`, '', first);
  return { app, cli, first, second };
}

describe.skipIf(!pty || process.platform === 'win32')('the terminal of an exam', () => {
  it('records an ssh only for the task that it connects to', { tags: ['nightly'] }, async () => {
    const { app, cli, first, second } = await startExam();
    await app.run('exit', `logout\nConnection to ${first} closed.\n`, 'base');
    await app.run(`ssh ${second}`, '', second);
    cli('exam finish --yes');
    const listLines = (attempt: number): string[] =>
      JSON.parse(cli(`review ${attempt} --json`)).commands.map(({ line }: { line: string }) => line);
    expect([listLines(1), listLines(2)]).toEqual([[`ssh ${first}`, 'exit'], [`ssh ${second}`]]);
  });

  it('keeps its host, its command and its input line when another task is displayed', {
    tags: ['nightly'],
  }, async () => {
    const { app, cli, first, second } = await startExam();
    await app.press('read word; k create cm $word\rhal', '\nhal');
    await app.press(f7, 'Task 2 of 2');
    await app.press('f\r', `configmap/half created\ncandidate@${first}`);
    expect(JSON.parse(cli('status --json')).exam.currentTask).toBe(2);
    expect(cli('kubectl get cm half -o name')).toBe('configmap/half\n');
    await app.run('exit', `logout\nConnection to ${first} closed.\n`, 'base');
    await app.run(`ssh ${second} hostname > name; cat name`, `${second}\n`, 'base');
    await app.run(`scp -q name ${first}:`, '', 'base');
    expect(app.seen()).toContain('Task 2 of 2');
    await app.run(`ssh ${first}`, '', first);
    await app.see('Task 1 of 2');
    cli('exam task 2');
    await app.see('Task 2 of 2');
    await app.run('cat name', `${second}\n`, first);
  });

  it('asks before it stops a command, and restores tabs on the hosts of different tasks', {
    tags: ['nightly'],
  }, async () => {
    const { app, cli, first, second } = await startExam();
    await app.press('x=kept; k get ns default -w | cat\r', 'Active');
    await app.press(`${menu}t`, '2 base');
    await app.press(`ssh ${second}\r`, /This\s+stops\s+"x=kept;.*terminal\s+1\./s);
    // The letters of a command that is typed ahead do not answer, and its Enter declines.
    await app.press('k apply\r', /\^C\s+candidate@base/);
    expect(cli('kubectl get nodes -o name')).toContain(first);
    await app.press(`ssh ${second}\r`, /Enter +No +y Yes, stop/);
    await app.press('y', `candidate@${second}`);
    await app.press(`${menu}1`, 'cka-lab: "x=kept; k get ns default -w | cat" was stopped.');
    await app.press(f10, 'Quit anyway?');
    app.child.write('\r');
    await app.exit();

    const reopened = await openApp(app.home);
    await reopened.run('echo $x; k get nodes -o name | head -1', `kept\nnode/${first}\n`, first);
    await reopened.press(`${menu}2k get ns default -w\r`, 'Active');
    await reopened.press(`${menu}1`, 'kept');
    await reopened.run('exit', `logout\nConnection to ${first} closed.\n`, 'base');
    await reopened.press(f10, /Quit anyway\? This stops "k get ns default -w" in\s+terminal\s+2/);
    await reopened.press('\r', '^G Menu');
    await reopened.press(`${menu}x`, 'Yes, stop');
    await reopened.press('y', 'The end of the exam stopped "k get ns default -w" in terminal 2.');
  });

  it.skipIf(spawnSync('vim', ['--version']).status !== 0)(
    'keeps a suspended vim, and asks before it closes it',
    async () => {
      const { app, first, second } = await startExam();
      await app.press('vim notes\r', '"notes"');
      await app.press('iunsaved', 'unsaved');
      await app.press('\x1b\x1a', 'Stopped');
      await app.press(f7, 'Task 2 of 2');
      await app.press(`${menu}t`, '2 base');
      await app.press(`ssh ${second}\r`, /"vim\s+notes"\s+in\s+terminal\s+1/);
      await app.press('\r', '^C');
      await app.press(`${f5}${menu}1fg\r`, 'unsaved');
      await app.press(':wq\r', `candidate@${first}`);
      await app.run('cat notes', 'unsaved\n', first);
    },
  );
});
