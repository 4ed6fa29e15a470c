// Tests the built app in a real pseudo-terminal: its display, and handing the terminal to an editor.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { writeScenario } from '../../practice/labs/scenarios/fixture.ts';
import { node, programs } from '../../shipped/package.ts';
import { pty, start } from './ptyApp.ts';

const homeScreen = /Where do you want to begin\?| Today ─/;

/** Minimal vim builds lack scripting support. */
const hasVim = String(spawnSync('vim', ['--version']).stdout).includes('+eval');

describe.skipIf(!pty || process.platform === 'win32')('in a pseudo-terminal', () => {
  it('runs a watch in one tab while cka-lab commands and kubectl run in another', { tags: ['nightly'] }, async () => {
    const { child, see, screen } = start(100, 30);
    await see(homeScreen);
    await expect.poll(() => screen.modes.mouseTrackingMode).toBe('drag');
    child.write('6');
    await see('base:~$');
    child.write('k get ns -w -o name\r');
    await see('namespace/kube-system');
    child.write('\x07t');
    await see('1 base •  [2 base]');
    child.write('k create ns shop && cka-lab check; echo $?\r');
    await see('namespace/shop created\ncka-lab: No lab is in progress. Run `cka-lab next` to start one.\n1\n');
    child.write('\x071');
    await see('namespace/local-path-storage\nnamespace/shop\n');
    child.write('\x072cka-lab next\r');
    await see(/ Start ".*"\?/);
    child.write('\r');
    await see('F2  Check');
    child.write('cka-lab hint\r');
    await see(/\nHint 1 of \d\n.*:~\$ *\n/);
    child.write('cka-lab check; echo $?\r');
    await see(/ Check ─.*\n0 of 100 points\n1\n/s);
    child.write('\x07m');
    await expect.poll(() => screen.modes.mouseTrackingMode, { timeout: 30_000 }).toBe('none');
  });

  it('restores the tabs that were left open', async () => {
    const { child, see } = start();
    await see(homeScreen);
    child.write('6');
    await see('base:~$');
    child.write('\x07t');
    await see('[2 base]');
    child.write('\x07t');
    await see('[3 base]');
    child.write('ssh node01\r');
    await see('[3 node01]');
    child.write('\x072\x07w');
    await see('[1 base]  2 node01 ─');
    child.write('\x07b');
    await see(homeScreen);
    child.write('6');
    await see('[1 base]  2 node01 ─');
    child.write('\x072');
    await see('candidate@base:~$ ssh node01\ncandidate@node01:~$');
  });

  it('reclaims the terminal after being suspended', { tags: ['nightly'] }, async () => {
    const { child, see, isAlternate } = start();
    await see(homeScreen);
    child.kill('SIGTSTP');
    await expect.poll(isAlternate, { timeout: 30_000 }).toBe(false);
    await expect
      .poll(() => String(spawnSync('ps', ['-o', 'state=', '-p', String(child.pid)]).stdout), { timeout: 30_000 })
      .toMatch(/^T/);
    child.kill('SIGCONT');
    await expect.poll(isAlternate, { timeout: 30_000 }).toBe(true);
    child.write('2');
    await see('Search');
  });

  it.skipIf(!hasVim)(
    "vim uses the simulated host's settings, permissions and commands, and Ctrl-Z suspends it",
    async () => {
      const { child, see } = start(80, 24);
      await see(homeScreen);
      child.write('6');
      await see('base:~$');
      child.write("echo 'set nu' > .vimrc; printf 'one\\ntwo\\n' > x; vim +2 x\r");
      await see(/ {2}2 two\n.* 2,1 /s);
      child.write(':r !hostname; kubectl get ns default -o name\r');
      await see('  4 namespace/default');
      child.write(':w /tmp/y\r');
      await see('"/tmp/y" [New] 4L, 31B written');
      child.write('\x1a');
      await see(/Stopped .*vim \+2 x/);
      child.write('clear; wc -l x /tmp/y; fg\r');
      await see('  4 namespace/default');
      child.write(':q!\r');
      await see(' 2 x\n 4 /tmp/y\n 6 total\n');
      child.write('clear; vim /tmp/y\r');
      await see('"/tmp/y" 4L');
      child.write('Afirst\x1b:wq\r');
      await see('base:~$');
      child.write('head -1 /tmp/y\r');
      await see('\nonefirst\n');
      child.write('clear; vim /etc/hosts\r');
      await see('"/etc/hosts" [readonly]');
      child.write('dd:w!\r');
      await see(`"/etc/hosts" E212: Can't open file for writing`);
      child.write(':q!\r');
      await see('base:~$');
    },
  );

  it.skipIf(!hasVim)('vim keeps the task beside the file in a wide window', { tags: ['nightly'] }, async () => {
    const { child, see } = start(160, 45);
    await see(homeScreen);
    child.write('2');
    await see('Search');
    child.write('\r');
    await see('base:~$');
    child.write('vim x\r');
    await see('F1 or :Task closes the task');
    child.write('ione\x1b');
    await see(/\nCollect information about a cluster +[|│]one/);
    child.write('ZZ');
    await see('base:~$');
    child.write('cat x\r');
    await see('cat x\none\n');
  });

  it.skipIf(!hasVim)('vim scrolls the task to the newest step of the solution', { tags: ['nightly'] }, async () => {
    const { child, see } = start(120, 24);
    await see(homeScreen);
    child.write('2');
    await see('Search');
    child.write('\r');
    await see('base:~$');
    for (const step of [1, 2]) {
      child.write('\x1bOS');
      await see(new RegExp(`${step}/\\d {2}\\w`));
    }
    child.write('vim x\r');
    await see(/\n2\/\d {2}\w.*closes the task/s);
    child.write(':q\r');
    await see('base:~$');
  });

  it.skipIf(!hasVim)('F1 shows the task in vim, and :wq closes both', { tags: ['nightly'] }, async () => {
    const { child, see } = start(80, 24);
    await see(homeScreen);
    child.write('2');
    await see('Search');
    child.write('\r');
    await see('base:~$');
    child.write('vim x\r');
    await see(/^ Collect information about a cluster +\d:\d\d \/ \d+:00 {2}F1 or :Task {2}F8 or :Docs \n/);
    child.write('ione\x1bOP');
    await see(/\n· 1\. `?control-plane-nodes.*\n F1 or :Task closes the task *\none\n/s);
    child.write('\x1b:help\r');
    await see('VIM - main help file');
    child.write(':q\r:wq\r');
    await see('base:~$');
    child.write('cat x\r');
    await see('cat x\none\n');
  });

  it.skipIf(!hasVim)('F8 shows the pages in vim, and Enter inserts an example', { tags: ['nightly'] }, async () => {
    const { child, see } = start(80, 24);
    await see(homeScreen);
    child.write('2');
    await see('Search');
    child.write('\r');
    await see('base:~$');
    child.write('vim x\r');
    await see('F8 or :Docs');
    child.write('\x1b[19~');
    await see('For this task');
    child.write('/persistent-volumes\r\r');
    await see('Tab Next example');
    // The page starts with a diagram, which Tab passes.
    child.write('\t\r:wq\r');
    await see('base:~$');
    child.write('head -n 2 x\r');
    await see('x\napiVersion: v1\nkind: PersistentVolume\n');
  });

  it('restores the terminal on SIGTERM', { tags: ['nightly'] }, async () => {
    const { child, see, isAlternate, exit } = start();
    await see(homeScreen);
    process.kill(child.pid, 'SIGTERM');
    expect(await exit()).toBe(143);
    expect(isAlternate()).toBe(false);
  });
});

describe.skipIf(!pty || process.platform === 'win32')('in the background', () => {
  /** Returns the IDs of the processes that work for the app. A zombie has no arguments. */
  const listWorkers = (pid: number): number[] =>
    String(spawnSync('ps', ['-A', '-o', 'pid,args'], { env: { ...process.env, COLUMNS: '4096' } }).stdout)
      .split('\n')
      .filter((line) => line.endsWith(` background ${pid}`))
      .map((line) => Number.parseInt(line, 10));

  it('prepares the selected lab, and grades its review', { tags: ['nightly'] }, async () => {
    const { child, see, until, home } = start();
    const cache = join(home, 'lab', 'prepared');
    const listEntries = () => (existsSync(cache) ? readdirSync(cache).filter((name) => !name.endsWith('.draft')) : []);
    await see('Where do you want to begin?');
    child.write('2');
    await see('Search');
    await until(() => listEntries().length > 0, 'a prepared lab');
    const [worker, ...others] = listWorkers(child.pid);
    if (!worker) throw new Error('there is no background process');
    expect(others).toEqual([]);
    // Nothing that the user opens may wait for the process.
    process.kill(worker, 'SIGSTOP');
    onTestFinished(() => void (listWorkers(child.pid).length > 0 && process.kill(worker, 'SIGKILL')));
    child.write('\r');
    await see('base:~$');
    child.write('kubectl create configmap extra\r');
    await see('configmap/extra created');
    child.write('\x07u');
    await see(/ Your commands ─+ Checking\.\.\..*create configmap extra/s);
    process.kill(worker, 'SIGCONT');
    await see(/ Your commands ─+ *\n.*create configmap extra/s);
  });

  it.each(['q', 'SIGKILL'])('leaves no process after %s', { tags: ['nightly'] }, async (how) => {
    const { child, see, until, exit } = start();
    await see('Where do you want to begin?');
    child.write('5');
    await until(() => listWorkers(child.pid).length > 0, 'the background process');
    if (how === 'q') child.write('\x07q');
    else child.kill(how);
    await exit();
    await until(() => listWorkers(child.pid).length === 0, 'the end of the background process');
  });
});

describe.skipIf(!pty || process.platform === 'win32')('during a long action', () => {
  const endless = 'seq 1 300000 > /tmp/list; while true; do sort /tmp/list | sha256sum; done';
  const f7 = '\x1b[18~';
  const f10 = '\x1b[21~';

  /** Runs a command line on the app's lab home. */
  function run(home: string, program: keyof typeof programs, ...args: string[]): string {
    const env = { ...process.env, CKA_LAB_HOME: join(home, 'lab') };
    const { stdout, stderr } = spawnSync(node, [programs[program], ...args], { env, encoding: 'utf8' });
    return stdout + stderr;
  }

  /** Goes to a next step that creates a ConfigMap and then computes until its limit, while it holds the lock. */
  async function startEndlessStep() {
    const scenario = writeScenario(
      { 'next.sh': `kubectl create configmap early\n${endless}` },
      { steps: [{ text: 'step.md' }, { text: 'step.md', background: 'next.sh' }] },
    );
    const app = start(100, 30, undefined, ['play', scenario]);
    await app.see('controlplane:~');
    app.child.write(f7);
    await app.see('Preparing');
    await app.until(() => existsSync(join(app.home, 'lab', 'lock')), 'the lock');
    return app;
  }

  function expectNoChange(home: string): void {
    expect(run(home, 'kubectl', 'get', 'configmap', 'early')).toBe(
      'Error from server (NotFound): configmaps "early" not found\n',
    );
    expect(run(home, 'cka-lab', 'task')).toContain('Step 1 of 2');
  }

  it('Ctrl-C cancels it and discards the keys before it', { tags: ['nightly'] }, async () => {
    const { child, see, seen, home } = await startEndlessStep();
    child.write('lost\x03');
    await see('Canceled.');
    expectNoChange(home);
    child.write('echo $((6 * 7))\r');
    await see(/\b42\b/);
    expect(seen()).not.toContain('lost');
  });

  it('F10 cancels it and quits', { tags: ['nightly'] }, async () => {
    const { child, exit, isAlternate, until, home } = await startEndlessStep();
    child.write(f10);
    expect(await exit()).toBe(0);
    await until(() => !isAlternate(), 'the main screen');
    expectNoChange(home);
  });

  it.each(['SIGTERM', 'SIGHUP'])('%s ends the app and restores the screen', { tags: ['nightly'] }, async (signal) => {
    const { child, exit, isAlternate, until, home } = await startEndlessStep();
    process.kill(child.pid, signal);
    await exit();
    await until(() => !isAlternate(), 'the main screen');
    expectNoChange(home);
  });

  it('killing a start during its setup keeps the sandbox and later work in it', { tags: ['nightly'] }, async () => {
    const home = mkdtempSync(join(tmpdir(), 'pty-'));
    run(home, 'kubectl', 'create', 'configmap', 'before');
    const scenario = writeScenario({ 'setup.sh': endless }, { intro: { text: 'step.md', background: 'setup.sh' } });
    const { child, see, exit } = start(100, 30, home, ['play', scenario]);
    await see('Preparing');
    child.kill('SIGKILL');
    await exit();
    expect(run(home, 'cka-lab', 'task')).toContain('No lab is in progress');
    run(home, 'kubectl', 'create', 'configmap', 'later');
    const listConfigMaps = () =>
      run(home, 'kubectl', 'get', 'configmap', 'before', 'later', '-o', 'name', '--ignore-not-found');
    run(home, 'cka-lab', 'start', 'wl-config-env-and-files');
    expect(listConfigMaps()).toBe('');
    run(home, 'cka-lab', 'stop');
    expect(listConfigMaps()).toBe('configmap/before\nconfigmap/later\n');
  });

  it('Ctrl-C cancels the start of a scenario', { tags: ['nightly'] }, async () => {
    const scenario = writeScenario({ 'setup.sh': endless }, { intro: { text: 'step.md', background: 'setup.sh' } });
    const { child, see, home } = start(100, 30, undefined, ['play', scenario]);
    await see('Preparing');
    child.write('\x03');
    await see('Canceled.');
    expect(run(home, 'cka-lab', 'task')).toContain('No lab is in progress');
  });
});
