// Tests how the simulated shell and the user's own shell follow the open task, and the questions of commands.
// @module-tag nightly
import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { fileLimitMessage } from '#app/system/userFile.ts';
import { node, programs } from '../../shipped/package.ts';
import { findOnTestPath, ShellUser } from '../../shipped/shellUser.ts';

const first = 'wl-daemonset-everywhere';
const second = 'ts-top-pod-to-file';

function createUser(): ShellUser {
  const user = new ShellUser([node, programs['cka-lab']]);
  onTestFinished(() => user.close());
  return user;
}

describe.runIf(process.platform !== 'win32')('the simulated shell', () => {
  it('asks, follows the next lab within a line, and leaves a host of the previous one', async () => {
    const user = createUser();
    user.run(['start', first]);
    await user.open(['shell']);
    await user.type('kubectl create namespace mine; cd /tmp; export mine=1 KUBECONFIG=/tmp/other');
    const start = `cka-lab start ${second} && echo "$PWD $mine [$KUBECONFIG]"`;
    const question = /^Your work in the current lab, ".*", will be lost\. Continue\? \[y\/N\]$/;
    expect(await user.type(start)).toMatch(question);
    await user.interrupt();
    expect(await user.type('cka-lab exam start a; echo $?')).toMatch(question);
    expect(await user.type('n')).toBe('1\n');
    expect(await user.type(start)).toMatch(question);
    expect(await user.type('y')).toMatch(/~\/hot-pod\.txt[\s\S]*was discarded\.\n\/home\/candidate 1 \[\]\n$/);
    expect(await user.type('mkdir d; cd d; echo x > hot-pod.txt; cka-lab check | tail -1')).toBe(
      'hot-pod.txt is in /home/candidate/d on base, where it is not graded. It belongs at ~/hot-pod.txt.\n',
    );
    await user.type('ssh node01');
    expect(await user.type('cka-lab reset | cut -d. -f1')).toMatch(question);
    expect(await user.type('y')).toBe(`Restarted ${second}\nConnection to node01 closed.\n`);
    await user.type('ssh node01');
    user.run(['start', first]);
    expect(await user.type('touch x')).toBe(
      'Connection to node01 closed.\ncka-lab: the command was not run, because another window has replaced the cluster of its host.\n',
    );
    expect(await user.type('cka-lab check --nope; echo $? $mine')).toBe("error: unknown option '--nope'\n1 1\n");
    expect(await user.exit('exit 3')).toBe(3);
  });

  it('connects to the hosts of exam tasks, and asks before it finishes early', async () => {
    const user = createUser();
    await user.open(['ssh']);
    const [one, two] = (await user.type('cka-lab exam start random --tasks 3 --seed 1')).match(/cka\d{4}(?= )/g) ?? [];
    await user.type(`ssh ${one}`);
    expect(await user.type('cka-lab exam task 2 | head -1')).toMatch(/^Task 2 of 3, \d+%\n$/);
    expect(await user.type('exit')).toBe(`logout\nConnection to ${one} closed.\n`);
    expect(await user.type(`ssh ${two} hostname`)).toBe(`${two}\n`);
    expect(await user.type('cka-lab exam finish')).toMatch(
      /^You have [\d:]+ left, and have not opened 1 of 3 tasks\. Finish the exam\? \[y\/N\]$/,
    );
    expect(await user.type('y')).toMatch(
      /\n\nTask 3: .* never opened\n\nTask 1: .* not attempted\n +Docs .*\n +cka-lab docs control-plane --section if-kubectl-works\n\nAnalysis/,
    );
  });

  it('gives a played lab no command that uses real files', async () => {
    const user = createUser();
    const lab =
      'task: Wait.\nchecks: [{kind: object, resource: ns, name: mine, conditions: [{that: "true", expect: it}]}]';
    mkdirSync(join(user.home, 'mine'));
    writeFileSync(join(user.home, 'mine', 'lab.yaml'), lab);
    expect(user.run(['start', 'mine']).stderr).toMatch(/^cka-lab: mine is a directory\. .* play mine`\.\n$/);
    user.run(['play', 'mine', '--no-app']);
    await user.open(['shell']);
    expect(await user.type('kubectl create ns mine; cka-lab check')).toMatch(/100 of 100 points/);
    expect(await user.type('cka-lab progress export a.json')).toMatch(/^cka-lab: this command is not available/);
    expect(await user.type('mine=1; cka-lab stop; cka-lab progress export a.json')).toBe(
      'Stopped play-mine. Switched to the sandbox cluster.\n',
    );
    expect(existsSync(join(user.home, 'a.json'))).toBe(false);
    expect(await user.type('echo "[$mine]"; cka-lab progress export a.json')).toBe(
      '[]\nExported your progress to a.json.\n',
    );
    writeFileSync(join(user.home, 'notes.txt'), 'notes');
    expect(await user.type('cka-lab progress export a.json; cka-lab progress export notes.txt')).toBe(
      'Exported your progress to a.json.\nnotes.txt exists and is not an export of cka-lab. Overwrite it? [y/N]',
    );
    await user.type('n');
    expect(readFileSync(join(user.home, 'notes.txt'), 'utf8')).toBe('notes');
  });

  it('keeps the startup files in the next lab and in a drill, but not in an exam', async () => {
    const user = createUser();
    await user.open(['shell']);
    await user.type(`echo 'set nu' > .vimrc; echo 'export do=dry KUBECONFIG=/old' > .bashrc; . .bashrc`);
    const show = 'cat .vimrc; echo "$do [$KUBECONFIG]"';
    expect(await user.type(`echo '${show}' | cka-lab drill sprint --seed 1 | grep -E '^(set|dry)'`)).toBe(
      'set nu\ndry []\n',
    );
    expect(await user.type(`cka-lab start ${first.slice(0, -3)}\t> /dev/null; ${show}`)).toBe('set nu\ndry []\n');
    await user.type('cka-lab exam start random --tasks 1 --seed 1 --yes; cka-lab exam task 1');
    expect(await user.type('cat .vimrc; echo exam > .vimrc')).toBe('set ts=2 sw=2 expandtab\n');
    user.run(['exam', 'finish']);
    expect(await user.type(show)).toBe('set nu\ndry []\n');
  });

  it('passes input only to a command that reads it, and limits an import', () => {
    const user = createUser();
    const input = 'cka-lab progress export - > p\ncka-lab progress import - < p\n';
    expect(user.run(['shell'], { input }).stdout).toBe('Imported 0 lab attempts, 0 drills, and 0 exams from -.\n');
    expect(user.run(['shell', '--native'], { input: 'cka-lab progress import - < /dev/zero' }).stderr).toBe(
      `cka-lab: Cannot read -: the input ${fileLimitMessage}\n`,
    );
  });

  it('names itself in an error of the real computer', async () => {
    const user = createUser();
    const directory = join(user.root, 'tmp');
    rmSync(directory, { recursive: true });
    await user.open(['shell']);
    expect(await user.type('kubectl edit namespace default')).toBe(
      `cka-lab: the temporary directory ${directory} does not exist. Set TMPDIR to another directory\n`,
    );
  });

  it('runs a piped script across labs and users', () => {
    const input = `x=1\ncka-lab start ${second} > /dev/null\nssh node01\nsudo -i\nwhoami\nexit\nwhoami\nexit\necho $x; nope\n`;
    expect(createUser().run(['shell'], { input })).toEqual({
      stdout: 'root\ncandidate\n1\n',
      stderr: expect.stringMatching(/^bash: line \d+: nope: command not found\n$/),
      status: 127,
    });
  });
});

describe.runIf(process.platform !== 'win32')("the user's own shell", () => {
  it('names the missing temporary directory of kubectl edit', () => {
    const user = createUser();
    const directory = join(user.root, 'tmp');
    rmSync(directory, { recursive: true });
    expect(user.run(['kubectl', 'edit', 'namespace', 'default'])).toEqual({
      stdout: '',
      stderr: `cka-lab: the temporary directory ${directory} does not exist. Set TMPDIR to another directory\n`,
      status: 1,
    });
  });

  for (const shell of ['bash', 'zsh', 'fish', 'pwsh'])
    it.runIf(findOnTestPath(shell))(`${shell} follows the open lab, unless the user has moved out`, async () => {
      const user = createUser();
      const directoryOf = (id: string): string => join(user.labHome, 'work', id);
      const where = async (): Promise<string> => `${await user.type('sh -c pwd')}${user.prompt.split(')')[0]})`;
      await user.open(['shell', '--native'], shell);
      await user.type(`cka-lab start ${first}`);
      expect(await where()).toBe(`${directoryOf(first)}\n(${first})`);
      user.run(['start', second]);
      await user.type('');
      expect(await where()).toBe(`${directoryOf(second)}\n(${second})`);
      await user.type(`cd ${user.home}`);
      expect(await user.type(`cka-lab start ${first}`)).toContain(
        `cka-lab: this shell stays in its directory. The files of the task belong in ${directoryOf(first)}\n`,
      );
      expect(await where()).toBe(`${user.home}\n(${first})`);
      await user.type(`cd ${directoryOf(first)}`);
      await user.type('cka-lab stop');
      expect(await where()).toBe(`${user.home}\n(cka-lab)`);
    });

  for (const shell of ['bash', 'zsh', 'fish', 'dash'])
    it.runIf(findOnTestPath(shell))(`${shell} prints no prompt from a pipe, and follows or says that it cannot`, () => {
      const user = createUser();
      const directory = join(user.labHome, 'work', second);
      expect(
        user.run(['shell', '--native'], {
          shell,
          input: `cka-lab start ${second} > task.txt\ntail -1 ~/task.txt\npwd\n`,
        }),
      ).toEqual({
        stdout:
          shell === 'dash'
            ? `This shell cannot follow the task to its directory. Run \`cd ${directory}\`.\n${user.home}\n`
            : `Working directory: ${directory}\n${directory}\n`,
        stderr: '',
        status: 0,
      });
    });

  it("hides the user's real clusters from all programs, regardless of the user's settings", async () => {
    const user = createUser();
    const settings = 'export KUBECONFIG=~/.kube/prod HELM_KUBECONTEXT=prod\nalias ssh="kitten ssh" kubectl=kubecolor\n';
    appendFileSync(join(user.home, '.bashrc'), settings);
    writeFileSync(join(user.home, 'helm'), '#!/bin/sh\necho "helm: $KUBECONFIG $HELM_KUBECONTEXT"\n', { mode: 0o755 });
    await user.open(['shell', '--native'], 'bash', { KUBECONFIG: '/prod', HELM_KUBEAPISERVER: 'https://prod' });
    const seen = `helm: ${join(user.labHome, 'kubeconfig')}\n`;
    expect(await user.type('./helm; unset KUBECONFIG')).toBe(seen);
    expect(await user.type('./helm; . ~/.bashrc')).toBe(seen);
    expect(await user.type('HELM_KUBECONTEXT= ./helm; ssh node01 hostname')).toBe(`${seen}node01\n`);
    expect(
      await user.type('echo sent > sent; scp -q sent node02:; ssh node02 cat sent; type kubectl; complete -p k'),
    ).toBe(`sent\nkubectl is ${user.labHome}/shell/bin/kubectl\ncomplete -o default -F __start_kubectl k\n`);
  });

  it('sends a request for an address of the lab only to the simulated host', () => {
    const user = createUser();
    writeFileSync(join(user.root, 'bin', 'curl'), '#!/bin/sh\necho "own curl $*"\n', { mode: 0o755 });
    const urls = ['node01:1', 'http://10.96.0.99:1/a -m 1', '--resolve a.example:1:172.30.1.2 a.example:1'];
    const input = `${urls.map((url) => `curl -s ${url} < /dev/null\n`).join('')}curl -o node01 https://a.example/base\n`;
    expect(user.run(['shell', '--native'], { input }).stdout).toBe('own curl -o node01 https://a.example/base\n');
  });

  it('asks before it submits a test whose answer is in another directory', async () => {
    const user = createUser();
    const [, name] = /\.\/([\w-]+\.\w+)/.exec(user.run(['test', 'gen-queries', '--seed', '4']).stdout) ?? [];
    await user.open(['shell', '--native']);
    expect(await user.type(`cd; echo x > ${name}; cka-lab submit`)).toMatch(
      new RegExp(
        `^${name} is in ${user.home}, where it is not graded\\. It belongs at \\S+/${name}\\.\nSubmit anyway\\? \\[y/N\\]$`,
      ),
    );
    await user.type('n');
    expect(JSON.parse(user.run(['status', '--json']).stdout).lab.mode).toBe('test');
  });
});
