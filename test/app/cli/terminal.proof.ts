// Presses Tab in real shells, runs the real less and diff, and opens the app from the command line, in a pseudo-terminal.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { findRealProgram } from '../../realPrograms.ts';
import { node, programs } from '../../shipped/package.ts';

const require = createRequire(import.meta.url);
const { Terminal } = require('@xterm/headless') as typeof import('@xterm/headless');

/** node-pty is unavailable on some platforms. */
function tryLoadPty(): typeof import('@lydell/node-pty') | undefined {
  try {
    return process.platform === 'win32' ? undefined : require('@lydell/node-pty');
  } catch {
    return undefined;
  }
}

const pty = tryLoadPty();
const waitOptions = { timeout: 60_000 };

/** Creates a home directory with these files, and with `cka-lab` on the PATH. */
function createHome(files: Readonly<Record<string, string>> = {}) {
  const cwd = mkdtempSync(join(tmpdir(), 'completion-'));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true, maxRetries: 5 }));
  const wrapper = `#!/bin/sh\nexec '${node}' '${programs['cka-lab']}' "$@"\n`;
  for (const [name, text] of Object.entries({ ...files, 'bin/cka-lab': wrapper })) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text, { mode: 0o755 });
  }
  const PATH = `${join(cwd, 'bin')}${delimiter}${process.env.PATH}`;
  return { cwd, env: { PATH, HOME: cwd, CKA_LAB_HOME: join(cwd, 'lab'), TERM: 'xterm-256color', LANG: 'C.UTF-8' } };
}

function openTerminal(home: ReturnType<typeof createHome>, [program, ...args]: [string, ...string[]], env = {}) {
  const size = { cols: 100, rows: 30 };
  const child = (pty as NonNullable<typeof pty>).spawn(program, args, {
    ...size,
    ...home,
    env: { ...home.env, ...env },
  });
  const screen = new Terminal({ ...size, allowProposedApi: true });
  child.onData((data) => screen.write(data));
  // fish waits for the responses to its terminal queries.
  screen.onData((data) => child.write(data));
  const exited = new Promise<void>((resolve) => child.onExit(() => resolve()));
  onTestFinished(() => {
    // An interactive shell can miss a SIGHUP that arrives while it is editing a line.
    child.kill('SIGKILL');
    return exited;
  });
  const row = (y: number): string =>
    screen.buffer.active
      .getLine(screen.buffer.active.baseY + y)
      ?.translateToString(true)
      .trimEnd() ?? '';
  return {
    type: (text: string) => child.write(text),
    currentLine: () => row(screen.buffer.active.cursorY),
    text: () => Array.from({ length: size.rows }, (_, y) => row(y)).join('\n'),
  };
}

async function expectCompletions(
  terminal: ReturnType<typeof openTerminal>,
  prompt: string,
  lines: Readonly<Record<string, string>>,
): Promise<void> {
  for (const [typed, rest] of Object.entries(lines)) {
    await expect.poll(terminal.currentLine, waitOptions).toBe(prompt);
    terminal.type(`${typed}\t`);
    await expect.poll(terminal.currentLine, waitOptions).toBe(`${prompt} ${typed}${rest}`);
    terminal.type('\x15');
  }
}

const shells = [
  { shell: 'bash', file: '.bashrc', prompt: "PS1='> '", setup: 'eval "$(cka-lab completion bash)"' },
  {
    shell: 'zsh',
    file: '.zshrc',
    prompt: "PROMPT='> '",
    setup: 'autoload -Uz compinit; compinit -i; source <(cka-lab completion zsh)',
  },
  {
    shell: 'fish',
    file: '.config/fish/config.fish',
    prompt: "function fish_prompt; printf '> '; end; set -g fish_autosuggestion_enabled 0",
    setup: 'cka-lab completion fish | source',
  },
];

describe.each(shells)('$shell', ({ shell, file, prompt, setup }) => {
  const isAvailable = pty !== undefined && spawnSync(shell, ['--version']).status === 0;
  // Without generated_completions, fish parses all manual pages in the background.
  const files = { 'backup.json': '', '.local/share/fish/generated_completions/none': '' };

  it.runIf(isAvailable)(
    'completes cka-lab with the script from `cka-lab completion`',
    { tags: ['nightly'] },
    async () => {
      const home = createHome({ ...files, [file]: `${prompt}\n${setup}\n` });
      await expectCompletions(openTerminal(home, [shell, '-i']), '>', {
        'cka-lab sol': 'ution',
        'cka-lab start ca-rbac-sa-d': 'eployer',
        'cka-lab labs --lev': 'el',
        'cka-lab labs --state=so': 'lved',
        'cka-lab progress import back': 'up.json',
      });
    },
  );

  it.runIf(isAvailable)(
    'completes kubectl, k, helm and cka-lab in `cka-lab shell --native`',
    { tags: ['nightly'] },
    async () => {
      const home = createHome({ ...files, [file]: `${prompt}\n` });
      await expectCompletions(
        openTerminal(home, [node, programs['cka-lab'], 'shell', '--native'], { SHELL: shell }),
        '(cka-lab) >',
        {
          'kubectl desc': 'ribe',
          'k get po -n kube-sy': 'stem',
          'k get po --namespace=kube-sy': 'stem',
          'k -n=kube-system get po etcd-': 'controlplane',
          'k apply -f back': 'up.json',
          'helm versi': 'on',
          'cka-lab exam fin': 'ish',
        },
      );
    },
  );
});

describe.runIf(pty)('real programs', () => {
  it.runIf(findRealProgram(['less'], /^less/))(
    'less pages the output of a host, and starts no shell',
    { tags: ['nightly'] },
    async () => {
      const { type, text, currentLine } = openTerminal(createHome(), [node, programs['cka-lab'], 'sandbox']);
      await expect.poll(currentLine, waitOptions).toMatch(/base:~\$$/);
      type('seq 101 200 | less -N\r');
      await expect.poll(text, waitOptions).toMatch(/^ +1 101\n.* 29 129\n:$/s);
      type('/150\r');
      await expect.poll(text, waitOptions).toMatch(/^ +50 150\n/);
      type('!');
      await expect.poll(currentLine, waitOptions).toMatch(/^Command not available/);
      type('\rq');
      await expect.poll(text, waitOptions).toMatch(/base:~\$ seq 101 200 \| less -N\n.*base:~\$\n/);
    },
  );

  const hasDash = spawnSync('dash', ['-c', '']).status === 0;

  it.runIf(hasDash && findRealProgram(['diff']))(
    "dash gets the lab's kubectl, which runs diff",
    { tags: ['nightly'] },
    async () => {
      const manifest = '{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {key: new}}';
      const home = createHome({ 'web.yaml': manifest });
      const { type, text, currentLine } = openTerminal(home, [node, programs['cka-lab'], 'shell', '--native'], {
        SHELL: 'dash',
      });
      await expect.poll(currentLine, waitOptions).toMatch(/^\(cka-lab\)/);
      type('k create cm web --from-literal=key=old; KUBECTL_EXTERNAL_DIFF=diff k diff -f web.yaml; echo "exit $?"\r');
      await expect.poll(text, waitOptions).toMatch(/\n3c3\n< {3}key: old\n---\n> {3}key: new\nexit 1\n/);
    },
  );
});

describe.runIf(pty)('opening the app', () => {
  const openApp = (home: ReturnType<typeof createHome>, command: string) =>
    openTerminal(home, [node, programs['cka-lab'], command]);

  it.each([
    ['sandbox', /sandbox[\s\S]*candidate@base:~\$/i],
    ['tutorial', /TUTORIAL {2}How Kubernetes works[\s\S]*Create a Deployment[\s\S]*candidate@base:~\$/],
    ['open', /No lab or exam is in progress\./],
  ])('%s, when nothing is in progress', { tags: ['nightly'] }, async (command, expected) => {
    await expect.poll(openApp(createHome(), command).text, waitOptions).toMatch(expected);
  });

  it('open continues the current lab, and sandbox asks before it discards the lab', { tags: ['nightly'] }, async () => {
    const home = createHome();
    spawnSync(node, [programs['cka-lab'], 'start', 'ca-rbac-sa-deployer'], home);
    await expect.poll(openApp(home, 'open').text, waitOptions).toMatch(/crane-bot[\s\S]*candidate@base:~\$/);
    spawnSync(node, [programs['cka-lab'], 'kubectl', 'create', 'namespace', 'mine'], home);
    await expect.poll(openApp(home, 'sandbox').text, waitOptions).toMatch(/End ".*" and discard your work\?/);
  });

  it('open continues the current exam task', { tags: ['nightly'] }, async () => {
    const home = createHome();
    for (const line of ['exam start random --tasks 2 --seed 1', 'exam task 2'])
      spawnSync(node, [programs['cka-lab'], ...line.split(' ')], home);
    await expect.poll(openApp(home, 'open').text, waitOptions).toMatch(/task 2 of 2[\s\S]*candidate@base:~\$/i);
  });
});

describe.runIf(pty !== undefined)("a user's first `cka-lab drill`", () => {
  it('starts a single drill at once, with completion', async () => {
    const terminal = openTerminal(createHome(), ['cka-lab', 'drill', 'run-pod']);
    await expectCompletions(terminal, 'candidate@base:~$', { 'kubectl vers': 'ion' });
  });

  it('waits for Enter before a round, and names the command only on F3', async () => {
    const terminal = openTerminal(createHome(), ['cka-lab', 'drill', 'pods']);
    await expect
      .poll(() => terminal.text().trimEnd(), waitOptions)
      .toBe(
        'Run commands to reach the goal. Enter `?` for the solution, or Ctrl-D to quit.\n' +
          'For a hint, press F3 or enter `hint` at the prompt.\n' +
          'Press Enter to show the first goal and start the timer.',
      );
    terminal.type('\r');
    await expect.poll(terminal.currentLine, waitOptions).toBe('candidate@base:~$');
    expect(terminal.text()).not.toContain('grep');
    terminal.type('\x1bOR');
    await expect.poll(() => terminal.text(), waitOptions).toContain('Hint (counts as missed): logs | grep');
  });
});
