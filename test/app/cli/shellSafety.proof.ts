// Tests that the user's own shell reaches only the lab, and that only a typed command prompts.
import { spawnSync } from 'node:child_process';
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { node, programs } from '../../shipped/package.ts';
import { findOnTestPath, ShellUser } from '../../shipped/shellUser.ts';

const names = ['kubectl', 'k', 'helm', 'ssh', 'scp'];
const opening =
  'cka-lab: until you exit this shell, kubectl, k, helm, ssh, and scp use the lab.\n' +
  'Other commands, such as sudo, run on your computer. tmux and other shells may have your own kubectl.\nTo avoid that, use `cka-lab shell`.\n';

function addFile({ home }: ShellUser, name: string, text: string): void {
  mkdirSync(dirname(join(home, name)), { recursive: true });
  appendFileSync(join(home, name), `${text}\n`, { mode: 0o755 });
}

/** The user has stand-ins for their own programs in ~/own, and `~/probe` prints what a script would get. */
function createUser(...tools: string[]): ShellUser {
  const user = new ShellUser([node, programs['cka-lab']]);
  onTestFinished(() => user.close());
  for (const name of names) addFile(user, `own/${name}`, `#!/bin/sh\necho "own ${name}"`);
  addFile(user, 'probe', '#!/bin/sh\necho "$(command -v kubectl) $KUBECONFIG"');
  for (const tool of tools) symlinkSync(findOnTestPath(tool) ?? tool, join(user.root, 'bin', tool));
  return user;
}

/** Replaces the lab's wrappers, so that a test starts no Node.js to see which program runs. */
function markWrappers({ labHome }: ShellUser): void {
  for (const name of names) writeFileSync(join(labHome, 'shell', 'bin', name), '#!/bin/sh\necho lab "$@"\n');
}

const useAll = `${names.join(' && ')} && ~/probe`;
const fromLab = ({ labHome }: ShellUser, kubeconfig = `${labHome}/kubeconfig`): string =>
  `${'lab\n'.repeat(names.length)}${labHome}/shell/bin/kubectl ${kubeconfig}\n`;

const posixSettings =
  'export PATH=~/own:$PATH KUBECONFIG=~/work; alias k=~/own/k; ssh() { ~/own/ssh; }\nhook() { PATH=~/own:$PATH KUBECONFIG=~/hook; }';
const shells = [
  { shell: 'bash', file: '.bashrc', settings: `${posixSettings}; PROMPT_COMMAND=hook` },
  { shell: 'bash', file: '.bashrc', settings: `${posixSettings}; PROMPT_COMMAND=(: hook); trap : DEBUG` },
  {
    shell: 'zsh',
    file: '.zshrc',
    settings: `${posixSettings}; precmd_functions=(hook); preexec_functions=(hook); PROMPT='(a) own$ '`,
  },
  {
    shell: 'fish',
    file: '.config/fish/config.fish',
    settings: `alias k ~/own/k; abbr ssh ~/own/ssh; set -gx KUBECONFIG ~/work; function fish_prompt; printf '(a) own$ '; end
      function hook --on-event fish_prompt; set -gx PATH ~/own $PATH; set -gx KUBECONFIG ~/hook; end`,
  },
];

const histories = {
  bash: '.bash_history',
  sh: '.sh_history',
  zsh: '.zsh_history',
  fish: '.local/share/fish/fish_history',
  pwsh: '.local/share/powershell/PSReadLine/ConsoleHost_history.txt',
};
const bashLimits = 'shopt -s histappend; HISTSIZE=1000 HISTFILESIZE=2000';
const zshLimits = 'HISTFILE=~/.zsh_history HISTSIZE=2000 SAVEHIST=2000';
const homeCases = [
  { shell: 'bash', file: '.bashrc', settings: `${posixSettings}; ${bashLimits}`, history: histories.bash },
  { shell: 'bash', file: '.bash_profile', settings: bashLimits, history: histories.bash },
  { shell: 'bash', file: '.bashrc', settings: `${bashLimits}; export PS1; exec /bin/sh` },
  { shell: 'zsh', file: '.zshrc', settings: `${posixSettings}; ${zshLimits}`, history: histories.zsh },
  { shell: 'zsh', file: '.zshrc', settings: `${zshLimits}; export HISTFILE SAVEHIST; exec /bin/sh` },
  { ...shells[3]!, history: histories.fish },
  { shell: 'sh', file: '.bashrc', settings: bashLimits },
  { shell: 'dash', file: '.bashrc', settings: bashLimits },
  { shell: 'pwsh', file: '.config/powershell/profile.ps1', settings: '$a = 1', history: histories.pwsh },
];

const readHome = ({ home }: ShellUser): Record<string, string> =>
  Object.fromEntries(
    readdirSync(home, { recursive: true, encoding: 'utf8' })
      .filter((name) => statSync(join(home, name)).isFile())
      .map((name) => [name, readFileSync(join(home, name), 'utf8')]),
  );

const newCluster = 'cluster new --profile plain';
const eraseQuestion = 'Your objects and files in the sandbox will be lost. Continue? [y/N]';
const created = /^Created a new cluster with the plain profile\. .*\nHosts: base, controlplane, node01, node02\.\n$/;
const addWork = (user: ShellUser) => expect(user.run(['kubectl', 'create', 'namespace', 'mine']).status).toBe(0);

describe.runIf(process.platform !== 'win32')("the user's own shell", () => {
  for (const [index, { shell, file, settings }] of shells.entries())
    it.runIf(findOnTestPath(shell))(`${shell} overrules startup file ${index + 1}, however often it runs`, async () => {
      const user = createUser();
      const type = async (line: string) => (await user.type(line)).replace(/\(cka-lab\) $/, '');
      addFile(user, file, settings);
      await user.open(['shell', '--native'], shell);
      markWrappers(user);
      expect(await type(useAll)).toBe(fromLab(user));
      expect(await type(`source ~/${file} && ${useAll}`)).toBe(fromLab(user));
      expect(await type(useAll)).toBe(fromLab(user));
      await type('exec $SHELL');
      expect(await type(useAll)).toBe(fromLab(user));
      await type('export KUBECONFIG=/task.conf');
      expect(await type(useAll)).toBe(fromLab(user, '/task.conf'));
      await type("alias k='kubectl -n web'");
      expect(await type('k get')).toBe('lab -n web get\n');
    });

  for (const { shell, file } of shells.slice(1))
    it.runIf(findOnTestPath(shell) && findOnTestPath('direnv'))(
      `${shell} overrules direnv, and can be nested`,
      { tags: ['nightly'] },
      async () => {
        const user = createUser('direnv');
        addFile(user, file, shell === 'fish' ? 'direnv hook fish | source' : `eval "$(direnv hook ${shell})"`);
        addFile(user, 'project/.envrc', 'PATH_add ~/own; export KUBECONFIG=~/work LOADED=yes');
        expect(await user.open(['shell', '--native'], shell, { DIRENV_LOG_FORMAT: '' })).toBe(opening);
        markWrappers(user);
        await user.type('direnv allow project');
        expect(await user.type(`cd project && ${useAll}`)).toBe(fromLab(user));
        expect(await user.type(`echo $LOADED; ${useAll}`)).toBe(`yes\n${fromLab(user)}`);
        expect(await user.type('cka-lab shell --native')).toBe(opening);
        markWrappers(user);
        await user.type('cd');
        expect(await user.type(`echo $LOADED; ${useAll}`)).toBe(`\n${fromLab(user)}`);
        expect(await user.type('exit')).toMatch(/^(exit\n)?cka-lab: you are back in the previous lab shell\.\n$/);
      },
    );

  it.runIf(findOnTestPath('zsh'))('zsh reads .zshenv, and the .zshrc that it selects', async () => {
    const user = createUser();
    addFile(user, '.zshenv', 'first=a ZDOTDIR=~/zsh');
    addFile(user, 'zsh/.zshrc', "second=b PROMPT='own$ '");
    await user.open(['shell', '--native'], 'zsh');
    expect(await user.type('echo $first $second')).toBe('a b\n');
  });

  it('starts without an error if the limit of the history is read-only', async () => {
    const user = createUser();
    addFile(user, '.bashrc', 'readonly HISTFILESIZE=700');
    expect(await user.open(['shell', '--native'], 'bash')).toBe(opening);
    expect(await user.type('echo $HISTFILESIZE')).toBe('700\n');
  });

  for (const { shell, file, settings, history } of homeCases)
    it.runIf(findOnTestPath(shell))(
      `${shell} with ${file} changes nothing in the home${history ? ', except to append to its history' : ''}`,
      async () => {
        const user = createUser();
        if (shell === 'fish') {
          const saved = 'set -Ux KUBECONFIG ~/prod; set -Ux HELM_NAMESPACE shop; set -U _fish_abbr_k kubecolor';
          const env = { HOME: user.home, PATH: process.env.PATH };
          const own = { env, stdio: 'ignore', detached: true } as const;
          spawnSync(shell, ['-ic', `emit fish_prompt; ${saved}`], own);
        }
        // As on Fedora and macOS.
        rmSync(join(user.root, 'bin', 'sh'));
        symlinkSync('bash', join(user.root, 'bin', 'sh'));
        addFile(user, file, settings);
        for (const [owner, name] of Object.entries(histories)) {
          const format = (n: number) => (owner === 'fish' ? `- cmd: echo ${n}\n  when: ${n + 1}` : `echo ${n}`);
          addFile(user, name, Array.from({ length: 1900 }, (_, n) => format(n)).join('\n'));
        }
        const before = readHome(user);

        // PowerShell writes a cache at every start.
        await user.open(
          ['shell', '--native'],
          shell,
          shell === 'pwsh' ? { XDG_CACHE_HOME: join(user.root, 'tmp') } : {},
        );
        expect(await user.type('helm env HELM_NAMESPACE')).toMatch(/^default\n/);
        markWrappers(user);
        expect(await user.type(useAll.replace('~', '.'))).toContain(fromLab(user));
        await user.exit('exit');

        const after = readHome(user);
        if (history) {
          expect(after[history]).toContain('helm env');
          after[history] = after[history]!.slice(0, before[history]!.length);
        }
        expect(after).toEqual(before);
      },
    );

  for (const [shell, file, line] of [
    ['bash', '.bashrc', 'exec /bin/sh'],
    ['bash', '.bashrc', 'go() { [ -t 0 ] && SHELL=/bin/sh exec -l sh; }; go'],
    ['zsh', '.zshrc', '[[ -t 0 ]] && exec /bin/sh'],
    ['zsh', '.zshenv', 'if [[ -o interactive ]]; then exec /bin/sh; fi'],
  ] as const)
    it.runIf(findOnTestPath(shell))(`${shell} starts without a ${file} that has "${line}"`, async () => {
      const user = createUser();
      addFile(user, file, `export PATH=~/own:$PATH KUBECONFIG=~/work PS1='own$ '\n${line}`);
      expect(await user.open(['shell', '--native'], shell)).toContain(
        `${opening}cka-lab: ${user.home}/${file} hands over to another program, so this shell starts without it. To choose a shell, set SHELL.\n`,
      );
      markWrappers(user);
      expect(await user.type(useAll)).toContain(fromLab(user));
    });

  for (const { shell, file } of shells.slice(1, 3))
    it.runIf(findOnTestPath(shell))(`${shell} keeps a startup file that uses exec in other ways`, async () => {
      const user = createUser();
      addFile(user, file, 'false && exec sh\nword=$(exec sh -c "echo kept")\nexec 7>~/log');
      expect(await user.open(['shell', '--native'], shell)).toBe(opening);
      expect(await user.type('echo $word >&7; cat ~/log')).toBe('kept\n');
    });

  it.runIf(findOnTestPath('fish'))('warns about other shells before fish hands over to one', async () => {
    const user = createUser();
    addFile(user, '.config/fish/config.fish', "exec env PS1='(other) own$ ' /bin/sh");
    expect(await user.open(['shell', '--native'], 'fish')).toBe(opening);
  });

  it.runIf(findOnTestPath('pwsh'))(
    'PowerShell overrules its profile, and prompts only for a typed command',
    { tags: ['nightly'] },
    async () => {
      const user = createUser();
      const profile = '.config/powershell/Microsoft.PowerShell_profile.ps1';
      addFile(user, profile, '$env:KUBECONFIG = "$HOME/work"; $env:PATH = "$HOME/own:$env:PATH"');
      addWork(user);
      addFile(user, 'save.ps1', `cka-lab ${newCluster}`);
      expect(await user.open(['shell', '--native'], 'pwsh')).toBe(opening);
      expect(await user.type('. $PROFILE; ./probe')).toBe(
        `${user.labHome}/shell/bin/kubectl ${user.labHome}/kubeconfig\n`,
      );
      expect(await user.type(`cka-lab ${newCluster}`)).toBe(eraseQuestion);
      await user.type('n');
      expect(await user.type('./save.ps1')).toMatch(created);
    },
  );

  it.runIf(findOnTestPath('pwsh'))("asks in a PowerShell that is not the lab's", { tags: ['nightly'] }, async () => {
    const user = createUser();
    addWork(user);
    await user.open(['shell', '--native']);
    const line = `pwsh -NoProfile -Command "& '${node}' '${programs['cka-lab']}' ${newCluster}"`;
    expect(await user.type(line)).toBe(eraseQuestion);
    await user.type('n');
  });

  it('gives a piped script aliases, and does not expand the path of the data directory', () => {
    const user = createUser();
    addFile(user, 'inner', 'alias p=~/probe\n. ~/.bashrc\np');
    addFile(user, '.bashrc', posixSettings);
    const home = join(user.home, '$(touch MARK)');
    const { stdout } = user.run(['shell', '--native'], {
      input: `CKA_LAB_HOME='${home}' cka-lab shell --native < inner`,
    });
    expect(stdout).toBe(`${home}/shell/bin/kubectl ${user.home}/work\n`);
    expect(existsSync(join(user.home, 'MARK'))).toBe(false);
  });

  it('gives the simulated curl local files, and lets the real nc replace its wrapper', { tags: ['nightly'] }, () => {
    const user = createUser();
    addFile(user, '../bin/nc', '#!/bin/sh\necho $$ > pid');
    const input = `k config view --raw | awk '/authority-data/ { print $2 }' | base64 -d > ca.crt
      curl -sS --cacert ca.crt -o out.txt https://controlplane:6443/healthz; cat out.txt
      nc -h & wait; [ $! = $(cat pid) ]`;
    expect(user.run(['shell', '--native'], { input })).toEqual({ stdout: 'ok', stderr: '', status: 0 });
  });
});

describe.runIf(process.platform !== 'win32')('a prompt', () => {
  it('precedes a typed change to the kubeconfig of a real cluster', { tags: ['nightly'] }, async () => {
    const user = createUser();
    const path = join(user.home, 'work');
    addFile(
      user,
      'work',
      'clusters: [{name: a, cluster: {server: "https://127.0.0.1:6443", certificate-authority-data: YQ==}}]',
    );
    const before = readFileSync(path, 'utf8');
    const notice = `cka-lab: KUBECONFIG names ${path}, which has no cluster of the lab. No real cluster is contacted. To use the lab, unset KUBECONFIG or run \`cka-lab shell\`.\n`;
    await user.open(['shell', '--native']);
    await user.type('k config view --raw > copy; export KUBECONFIG=~/work');
    expect(await user.type('KUBECONFIG=copy k config set-context a')).toBe('Context "a" created.\n');
    expect(await user.type('helm list 2>&1 | head -1')).toBe(notice);
    expect(await user.type(': | k config set-context a; echo $?')).toBe(`${notice}Change ${path}? [y/N]`);
    expect(await user.type('n')).toBe(`error: ${path} was not changed\n1\n`);
    expect(readFileSync(path, 'utf8')).toBe(before);
    expect(await user.type("sh -c 'k config set-context a; :'")).toBe(`${notice}Change ${path}? [y/N]`);
    expect(await user.type('y')).toBe('Context "a" created.\n');
  });

  it('about lost work is skipped by --yes in either position', { tags: ['nightly'] }, async () => {
    const user = createUser();
    await user.open(['shell']);
    await user.type('cka-lab start wl-hpa-behavior; k create ns mine');
    expect(await user.type('cka-lab start wl-hpa-behavior; echo $?')).toMatch(/will be lost. Continue\? \[y\/N\]$/);
    expect(await user.type('yeah')).toBe('1\n');
    for (const args of ['--yes start wl-hpa-behavior', 'start wl-hpa-behavior --yes', 'test --yes'])
      expect(await user.type(`cka-lab ${args}; k create ns mine`)).toMatch(/namespace\/mine created\n$/);
  });

  it.runIf(findOnTestPath('npx'))(
    'appears for a typed command, also through npm, but not for a script',
    { tags: ['nightly'] },
    async () => {
      const user = createUser('node', 'npm', 'npx');
      const args = newCluster;
      addFile(user, 'package.json', JSON.stringify({ scripts: { start: 'true && cka-lab', save: `cka-lab ${args}` } }));
      addFile(user, 'node_modules/.bin/cka-lab', `#!/bin/sh\nexec '${node}' '${programs['cka-lab']}' "$@"`);
      addFile(user, 'shims/cka-lab', '#!/bin/sh\ncka-lab "$@"; exit');
      addFile(user, 'shimmed', `shims/cka-lab ${args}`);
      addFile(user, 'direct', `cka-lab ${args}`);
      addFile(user, 'indirect', `npx cka-lab ${args}`);
      const quiet = {
        npm_config_offline: 'true',
        npm_config_update_notifier: 'false',
        npm_config_loglevel: 'silent',
        npm_config_progress: 'false',
      };
      await user.open(['shell', '--native'], 'bash', quiet);
      const expectPrompt = async (line: string): Promise<void> => {
        expect(await user.type(`${line}; echo $?`), line).toBe(eraseQuestion);
        expect(await user.type('yq --version')).toBe('1\n');
      };
      const expectNone = async (line: string): Promise<void> => {
        expect(await user.type(line), line).toMatch(created);
        addWork(user);
      };
      addWork(user);
      for (const program of ['cka-lab', 'npx cka-lab', 'npm start --', 'shims/cka-lab'])
        await expectPrompt(`${program} ${args}`);
      for (const line of ['bash direct', 'bash indirect', 'bash shimmed', 'npm run save', `cka-lab ${args} --yes`])
        await expectNone(line);
      await user.type('cka-lab shell');
      await expectPrompt(`cka-lab ${args}`);
      await expectNone(`bash -c 'cka-lab ${args}'`);
    },
  );
});
