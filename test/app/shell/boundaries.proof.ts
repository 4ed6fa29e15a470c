// Each boundary in docs/boundaries.md between a simulated host and the user's own computer.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { exportKubeconfig } from '#app/cluster/exportKubeconfig.ts';
import { adminKubeconfig } from '#app/cluster/index.ts';
import { withLease } from '#app/cluster/lease.ts';
import { parseEditorArguments } from '#app/editor/arguments.ts';
import { filterNanorc, filterVimrc } from '#app/editor/vimrc.ts';
import { Ports } from '#app/serve/ports.ts';
import { scp } from '#app/shell/ssh.ts';
import { TerminalFixture } from './terminalFixture.ts';

const recordCall = 'echo "$*" >> "$OUT/calls"';
const callsIn = (terminal: TerminalFixture): string =>
  existsSync(join(terminal.folder, 'calls'))
    ? terminal.normalize(readFileSync(join(terminal.folder, 'calls'), 'utf8'))
    : '';
const hasVim = String(spawnSync('vim', ['--version']).stdout).includes('+eval');

it('docs/boundaries.md names every file that can start a process or open a connection', () => {
  const root = join(import.meta.dirname, '../../..');
  const page = readFileSync(join(root, 'docs/boundaries.md'), 'utf8');
  const sources = readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' }).filter((name) =>
    /\.tsx?$/.test(name),
  );
  const reachesOut =
    /^import (?!type ).* from '(?:node:(?:child_process|worker_threads|https?)|cross-spawn|\.\.\/system\/spawn\.ts)';|^import \{.*createServer.* from 'node:net';/m;
  const paths = sources
    .map((name) => join(root, 'src', name))
    .filter((path) => reachesOut.test(readFileSync(path, 'utf8')));
  expect(paths.length).toBeGreaterThan(5);
  expect(paths.map((path) => relative(root, path).replaceAll(sep, '/')).filter((path) => !page.includes(path))).toEqual(
    [],
  );
});

describe.skipIf(process.platform === 'win32')('real programs', () => {
  it('does not run a real program that a variable, a plugin name or a kubeconfig names', {
    tags: ['nightly'],
  }, async () => {
    const terminal = new TerminalFixture();
    for (const name of ['tool', 'kubectl-tool']) terminal.install(name, recordCall);
    const tool = join(terminal.folder, 'bin', 'tool');
    const lines = {
      'KUBE_EDITOR=tool kubectl edit svc kubernetes': 'error: unable to launch the editor "tool"\n',
      [`EDITOR=${tool} kubectl edit svc kubernetes`]: 'error: unable to launch the editor "DIR/bin/tool"\n',
      'EDITOR=tool editor x': 'editor: tool: command not found\n',
      'kubectl create cm a --dry-run=client -o yaml | KUBECTL_EXTERNAL_DIFF=tool kubectl diff -f -':
        'error: failed to run "tool": executable file not found in $PATH\n',
      'kubectl tool 2>&1 | head -1': 'error: unknown command "tool" for "kubectl"\n',
      'helm create c >/dev/null; helm template c --post-renderer tool':
        'Error: invalid argument "tool" for "--post-renderer" flag: plugin: {Name:tool Type:postrenderer/v1} not found\n',
      'PAGER=tool SYSTEMD_PAGER=tool journalctl -n 1 | wc -l': '1\n',
    };
    for (const [line, output] of Object.entries(lines)) expect(await terminal.type(line), line).toBe(output);
    await terminal.type(
      `kubectl config set-credentials u --exec-command=${tool} --exec-api-version=client.authentication.k8s.io/v1beta1; kubectl get ns --user=u`,
    );
    expect(callsIn(terminal)).toBe('');
  });

  it('opens the editor that the real environment names, but not with other arguments', async () => {
    const terminal = new TerminalFixture({ EDITOR: 'tool --own' });
    terminal.install('tool', 'echo "$1" >> "$OUT/calls"');
    expect(await terminal.type("KUBE_EDITOR='tool --own' kubectl edit svc kubernetes")).toBe(
      'Edit cancelled, no changes made.\n',
    );
    expect(await terminal.type("KUBE_EDITOR='tool --other' kubectl edit svc kubernetes")).toBe(
      'error: unable to launch the editor "tool --other"\n',
    );
    expect(callsIn(terminal)).toBe('--own\n');
  });

  it.each([
    ['nvim', '1\n'],
    ['joe', '0\n'],
  ])('passes -R for view only to a vim: %s', async (editor, count) => {
    const terminal = new TerminalFixture({ EDITOR: editor });
    terminal.install(editor, `printf '%s\\n' "$@" | grep -cx -- -R > "$OUT/calls"; true`);
    await terminal.type('view .bashrc');
    expect(callsIn(terminal)).toBe(count);
  });

  it('opens no editor from a script without a terminal', async () => {
    const terminal = new TerminalFixture();
    for (const name of ['vi', 'nvim']) terminal.install(name, recordCall);
    expect(await terminal.script('vi x; KUBE_EDITOR=nvim kubectl edit svc kubernetes')).toBe(
      'vi: an editor can be opened only from an interactive terminal\nerror: unable to launch the editor "nvim"\n',
    );
    expect(callsIn(terminal)).toBe('');
  });

  it('rejects editor options that run commands', async () => {
    const terminal = new TerminalFixture();
    for (const name of ['vi', 'nvim']) terminal.install(name, recordCall);
    expect(await terminal.type("vi '+!true' x")).toBe(
      'vi: cka-lab does not support the option "+!true", because the editor runs on your own computer\n',
    );
    expect(await terminal.type(`KUBE_EDITOR="nvim '\\$(true)'" kubectl edit svc kubernetes`)).toBe(
      `error: unable to launch the editor "nvim '$(true)'"\n`,
    );
    expect(callsIn(terminal)).toBe('');
  });

  it('keeps file names inside the mirror, and does not follow links out of it', async () => {
    const terminal = new TerminalFixture();
    writeFileSync(join(terminal.folder, 'private'), 'real\n');
    terminal.install('vi', `${recordCall}; ln -s "$OUT/private" link`);
    expect(await terminal.type('ln -s .. up; vi ../../../../tmp/a /../b -- -c; ls')).toBe('up\n');
    // The editor runs in the mirror's /home/candidate, so two levels up is the mirror's root.
    expect(callsIn(terminal)).toBe('../../tmp/a ../../b ./-c\n');
  });

  it.skipIf(!hasVim)('gives vim the settings of the host, but none of its scripts', async () => {
    const terminal = new TerminalFixture();
    const report = `call writefile([&tabstop], '${terminal.folder}/calls', 'a')`;
    terminal.install('vim', `exec vim "$@" --not-a-term -c "${report}" -c q </dev/null >/dev/null 2>&1`);
    const script = `call writefile(['script'], '${terminal.folder}/calls', 'a')`;
    await terminal.type(
      `mkdir -p .vim/plugin; echo "${script}" | tee .vim/plugin/a.vim .exrc > .vimrc; echo 'set ts=3' >> .vimrc`,
    );
    expect(await terminal.type('vim x')).toBe(
      'vim: ignored line 1 of ~/.vimrc: cka-lab supports only basic editor settings\n',
    );
    expect(callsIn(terminal)).toBe('3\n');
  });

  it('passes only display options to the pager', async () => {
    const terminal = new TerminalFixture();
    terminal.install('less', 'echo "$LESSSECURE $*" >> "$OUT/calls"; cat >/dev/null');
    await terminal.type("echo text | less -N -olog --lesskey-file=keys '+!true' +G");
    expect(callsIn(terminal)).toBe('1 -N +G\n');
  });
});

describe('editor arguments and settings', () => {
  it.each([
    ['vim', ['+12', '-R', '-O2', '+/image', '-c', 'set nu et ts=2', '-u', 'NONE', '+%s/a/b/g', '+wq'], undefined],
    ['vim', ['-c', 'set shell=sh'], '-c set shell=sh'],
    ['vim', ['--cmd', 'set nu|!true'], '--cmd set nu|!true'],
    ['vim', ['+/a/;!true'], '+/a/;!true'],
    ['vim', ['+s/a/\\=1/'], '+s/a/\\=1/'],
    ['vim', ['+w other'], '+w other'],
    ['vim', ['-u', 'file'], '-u file'],
    ['vim', ['-S', 'file'], '-S'],
    ['vim', ['-s', 'file'], '-s'],
    ['vim', ['-l', 'file'], '-l'],
    ['nano', ['-l', '-T', '2', '+3,4'], undefined],
    ['nano', ['--rcfile=file'], '--rcfile=file'],
    ['nano', ['-o', '/'], '-o'],
    ['other', ['--eval', '(x)'], '--eval'],
  ] as const)('%s %j', (family, args, unsafe) => {
    expect(parseEditorArguments(family, args).unsafe).toBe(unsafe);
  });

  it('keeps the settings that exam guides recommend', () => {
    const lines = [
      'set expandtab tabstop=2 shiftwidth=2',
      'syntax on',
      'filetype plugin indent on',
      'autocmd FileType yaml setlocal ts=2 sts=2 sw=2 et',
      'inoremap jk <Esc>',
      'set list lcs=tab:>\\ ,trail:-',
    ];
    expect(filterVimrc(`" YAML\n${lines.join('\n')}\nset nu " numbers`)).toEqual({
      text: `\n${lines.join('\n')}\nset nu\n`,
      dropped: [],
    });
  });

  it('drops settings that can run code', () => {
    expect(
      filterVimrc(
        'source x\nset exrc\nset rtp+=.\nset foldexpr=f()\nautocmd BufRead * !true\nnnoremap j :!true<CR>\nset nu',
      ).dropped,
    ).toEqual([1, 2, 3, 4, 5, 6]);
    expect(filterNanorc('set tabsize 2\nset speller tool\nbind ^X "{execute}" main\n# comment')).toEqual({
      text: 'set tabsize 2\n\n\n\n',
      dropped: [2, 3],
    });
  });
});

describe.skipIf(process.platform === 'win32')('real ports', () => {
  it('listens on the loopback interface only, and creates no real socket file', async () => {
    const terminal = new TerminalFixture();
    const open = vi.spyOn(Ports.prototype, 'open').mockResolvedValue({ port: 8001 });
    const socket = join(terminal.folder, 'proxy.sock');
    for (const [flag, address] of [
      ['--address=0.0.0.0', '0.0.0.0:8001'],
      ['--address=::', '[::]:8001'],
      [`--unix-socket=${socket}`, 'DIR/proxy.sock'],
    ]) {
      const line = terminal.start(`sudo mkdir -p ${terminal.folder}; kubectl proxy ${flag}`);
      await expect.poll(line.output).toBe(`Starting to serve on ${address}\n`);
      line.child.interrupt();
      await line.done;
    }
    expect(open.mock.calls.map(([{ address }]) => address)).toEqual(['127.0.0.1', '::1']);
    open.mockRestore();
  });
});

describe.skipIf(process.platform === 'win32')('real files', () => {
  it.each(['base', 'localhost', 'candidate@127.0.0.1'])('scp resolves %s:PATH on the simulated host', async (host) => {
    const terminal = new TerminalFixture();
    vi.stubEnv('CKA_LAB_HOME', terminal.home);
    const own = join(terminal.folder, 'own');
    const source = join(terminal.folder, 'source');
    writeFileSync(own, 'real\n');
    writeFileSync(source, 'copied\n');
    await terminal.type(`mkdir -p ${terminal.folder} 2>/dev/null || sudo install -d -o candidate ${terminal.folder}`);
    expect(await scp([source, `${host}:${own}`])).toBe(0);
    expect(readFileSync(own, 'utf8')).toBe('real\n');
    expect(await terminal.type(`cat ${own}; chmod 4755 ${own}`)).toBe('copied\n');
    mkdirSync(join(terminal.folder, 'back'));
    expect(await scp(['-p', `${host}:${own}`, join(terminal.folder, 'back')])).toBe(0);
    expect(readFileSync(join(terminal.folder, 'back/own'), 'utf8')).toBe('copied\n');
    expect(statSync(join(terminal.folder, 'back/own')).mode & 0o7000).toBe(0);
  });

  it('scp -r copies a directory to the home of root', async () => {
    const terminal = new TerminalFixture();
    vi.stubEnv('CKA_LAB_HOME', terminal.home);
    const course = join(terminal.folder, 'course');
    mkdirSync(course);
    writeFileSync(join(course, 'lesson'), 'copied\n');
    expect(await scp(['-r', course, 'root@controlplane:'])).toBe(0);
    expect(await terminal.type('ssh controlplane sudo cat /root/course/lesson')).toBe('copied\n');
  });

  it('exports the admin kubeconfig unchanged, or without plugins, proxies and file references', () => {
    const lease = new TerminalFixture().openLease();
    const state = withLease(lease, () => lease.cluster.state);
    const original = state.hosts[0]?.files['/etc/kubernetes/admin.conf']?.text;
    expect(adminKubeconfig(state)).toBe(original);
    const edited = `clusters: [{name: a, cluster: {server: "https://127.0.0.1:6443", proxy-url: "http://127.0.0.1:1", certificate-authority: ca}}]
users: [{name: a, user: {token: t, tokenFile: token, "e\\x78ec": {command: tool}}}]`;
    expect(exportKubeconfig(edited)).toBe(
      'apiVersion: v1\nclusters:\n- cluster:\n    server: https://127.0.0.1:6443\n  name: a\ncontexts: []\ncurrent-context: ""\nkind: Config\nusers:\n- name: a\n  user:\n    token: t\n',
    );
    expect(exportKubeconfig('users: [')).toBe('apiVersion: v1\nkind: Config\n');
  });
});
