// Tests the app's terminal in real time: waits, Ctrl-C, editors and saved state.

import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { type LabLease, openLab } from '#app/cluster/index.ts';
import { chooseEditor } from '#app/editor/userEditor.ts';
import { InteractiveShell } from '#app/shell/terminal.ts';
import { listLastFailures } from '#app/store/lastFailure.ts';
import { newTerminal, type TerminalState } from '#practice/session/index.ts';
import { waitUntil } from '../../until.ts';
import { TerminalFixture } from './terminalFixture.ts';

let folder: string;
let lease: LabLease;
let shell: InteractiveShell;
let kept: TerminalState | undefined;

const open = (state = newTerminal()): InteractiveShell =>
  new InteractiveShell(
    lease,
    state,
    (now) => {
      kept = structuredClone(now);
    },
    { PATH: folder },
  );

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'shell-'));
  lease = openLab(join(folder, 'lab'), 'plain');
  shell = open();
});

afterEach(() => {
  shell.close();
  rmSync(folder, { recursive: true, force: true });
});

const pause = (milliseconds: number) => new Promise((done) => setTimeout(done, milliseconds));

interface Meanwhile {
  onOutput?: (text: string) => void;
  meanwhile?: (running: ReturnType<InteractiveShell['run']>) => void;
  edit?: (name: string, text: string) => string | undefined;
}

async function typed(line: string, { meanwhile, edit, onOutput }: Meanwhile = {}) {
  let text = '';
  const running = shell.run(line, {
    columns: 80,
    rows: 24,
    handOver: async (work) => work(),
    edit: async (name, before) => edit?.(name, before),
    write: (part) => {
      text += part;
      onOutput?.(part);
    },
  });
  meanwhile?.(running);
  return { ...(await running.done), text };
}

it('reads typed input until Ctrl-D, and returns unread input', async () => {
  const counted = await typed('wc -l', {
    meanwhile: (running) => {
      running.input('one\ntwo\n');
      running.endInput();
    },
  });
  expect(counted).toMatchObject({ status: 0, text: '2\n' });
  expect(await typed('sleep 0.2', { meanwhile: (running) => running.input('next\n') })).toMatchObject({
    unread: 'next\n',
  });
});

it.each(['vim a.txt; echo rest', '(vim a.txt; echo rest) | cat', 'kubectl edit namespace default; echo rest'])(
  'ends `%s` if the editor cannot start, and keeps the jobs',
  async (line) => {
    const edit = () => {
      throw new Error('no editor');
    };
    await typed('sleep 1000 &');
    expect(await typed(line, { edit })).toMatchObject({ status: 1, text: 'cka-lab: no editor\n' });
    expect(await typed('echo $?; sleep 0.1; jobs -r | wc -l', { edit })).toMatchObject({ status: 0, text: '1\n1\n' });
  },
);

it('does not wait for input that no command reads', async () => {
  expect((await typed("sed --help > help; jq -nM 1+1; awk 'BEGIN { print 3 }'; echo '{}' > x; jq -M . x")).text).toBe(
    '2\n3\n{}\n',
  );
});

it('notices a window resize while a command runs', async () => {
  const outlet = {
    columns: 80,
    rows: 24,
    write: () => {},
    handOver: async <T>(work: () => T | Promise<T>) => work(),
    edit: async () => undefined,
  };
  let text = '';
  const running = shell.run('watch -n 0.1 true', Object.assign(outlet, { write: (more: string) => (text += more) }));
  await pause(150);
  outlet.columns = 50;
  await pause(300);
  running.interrupt();
  await running.done;
  const heads = text.match(/Every .*/g) ?? [];
  expect([heads[0]?.length, heads.at(-1)?.length]).toEqual([80, 50]);
});

it('watch fits its output to the window and highlights changes', async () => {
  const outlet = {
    columns: 47,
    rows: 4,
    handOver: async <T>(work: () => T | Promise<T>) => work(),
    edit: async () => undefined,
  };
  /** Returns the last screen that was drawn. */
  const watched = async (line: string) => {
    let text = '';
    await shell.run(line, { ...outlet, write: (more) => (text += more) }).done;
    return text
      .split('\x1b[H\x1b[2J')
      .at(-1)
      ?.replace(/base: .*/, 'base: TIME');
  };
  expect(await watched(`watch -n 0.1 -q 1 "seq -s ' ' 30; seq 9"`)).toBe(
    'Every 0.1s: ...  base: TIME\n\n1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19\n 20 21 22 23 24 25 26 27 28 29 30\x1b[?1049l',
  );
  expect(await watched('watch -wtq 1 -n 0.1 seq -s 0 30')).toBe(
    `${'102030405060708090100110120130140150160170180190'.slice(0, 47)}\x1b[?1049l`,
  );
  expect(await watched("echo 1 > n; watch -tg -d -n 0.1 'echo has $(cat n) of 2; echo 2 > n'")).toBe(
    'has \x1b[7m2\x1b[27m of 2\x1b[?1049l',
  );
  const once = 'watch -tq 1 -n 0.1';
  expect(await watched(`${once} k get pods`)).toBe(await watched(`${once} echo sh: 1: k: not found`));
  expect(await watched(`a=1; export b=2; ${once} 'echo $a$b'`)).toBe(await watched(`${once} echo 2`));
  expect(await watched('watch -n x ls')).toBe("watch: failed to parse argument: 'x': Invalid argument\n");
});

it.each([
  ['a wait', 'x=2; while true; do sleep 0.05; done'],
  ['a loop that never waits', 'x=2; while true; do :; done'],
])('Ctrl-C interrupts %s and preserves the shell state', async (_, line) => {
  await typed('x=1');
  const { status, text } = await typed(line, { meanwhile: (running) => setTimeout(() => running.interrupt(), 100) });
  expect({ status, text }).toEqual({ status: 130, text: '' });
  expect((await typed('echo $x $?')).text).toBe('2 130\n');
});

it('streams a watch until Ctrl-C', async () => {
  const { status, text } = await typed('kubectl get ns --field-selector=metadata.name=default -w -o name', {
    meanwhile: (running) => setTimeout(() => running.interrupt(), 300),
  });
  expect({ status, text }).toEqual({ status: 130, text: 'namespace/default\n' });
});

it('runs background jobs while the terminal is idle', async () => {
  await typed('sleep 0.2 && echo one > /tmp/one && sleep 30 &');
  await pause(400);
  expect((await typed('cat /tmp/one; ls /tmp')).text).toBe('one\none\n');
  expect((await typed('kill %1; sleep 0.1; jobs')).text).toBe(
    '[1]+  Terminated              sleep 0.2 && echo one > /tmp/one && sleep 30\n',
  );
});

it('prints the output of a background job at the idle prompt and during later commands', async () => {
  let screen = '';
  const onOutput = (text: string): void => {
    screen += text.replace(/^\[1\] \d+\n/, '');
  };
  await typed('kubectl get configmaps -w -o name &', { onOutput });
  await waitUntil(() => screen !== '');
  await typed('kubectl create configmap later');
  await waitUntil(() => screen.includes('later'));
  expect(screen).toBe('configmap/kube-root-ca.crt\nconfigmap/later\n');
});

it('keeps running background jobs after a nested shell is entered', async () => {
  await typed('sleep 0.2 && echo one > /tmp/one &');
  await typed('sudo -i');
  await pause(400);
  expect((await typed('cat /tmp/one; whoami')).text).toBe('one\nroot\n');
  expect(shell.prompt).toBe('root@base:~# ');
});

it('serves the ports of kubectl port-forward and kubectl proxy in the background, until the job is killed', async () => {
  await typed('kubectl proxy --port=0 > /tmp/proxy & kubectl proxy --port=0 > /tmp/other &');
  await pause(300);
  const ports = (await typed('cat /tmp/proxy /tmp/other')).text.match(/\d+$/gm) as string[];
  const asked = (port: string | undefined) =>
    fetch(`http://127.0.0.1:${port}/api/v1/namespaces/default`).then(
      async (answer) => ((await answer.json()) as { kind: string }).kind,
    );
  const running = typed('sleep 0.5');
  expect(await Promise.all(ports.map(asked))).toEqual(['Namespace', 'Namespace']);
  await running;
  await typed('kill %1');
  await expect(asked(ports[0])).rejects.toThrow();
  expect(await asked(ports[1])).toBe('Namespace');
});

it('continues after another process changes the cluster', async () => {
  await typed('cd /opt && echo mine > note');
  const other = openLab(join(folder, 'lab'), 'plain');
  const elsewhere = new InteractiveShell(other, newTerminal(), () => {});
  await elsewhere.run('echo theirs >> /opt/note; kubectl create ns theirs', {
    columns: 80,
    rows: 24,
    write: () => {},
    handOver: async (work) => work(),
    edit: async () => undefined,
  }).done;
  expect((await typed('cat note; kubectl get ns theirs -o name')).text).toBe('mine\ntheirs\nnamespace/theirs\n');
  elsewhere.close();
});

it('saves the working directory and history', async () => {
  await typed('cd /etc');
  await typed('false');
  shell.close();
  expect(kept).toEqual({
    shells: [
      {
        host: 'base',
        user: 'candidate',
        cwd: '/etc',
        memory: { 'variable OLDPWD': { value: '/home/candidate' } },
        history: ['cd /etc', 'false'],
        typed: 2,
      },
    ],
  });
  shell = open(kept);
  expect(shell.prompt).toBe('candidate@base:/etc$ ');
});

it("saves each shell's settings and terminates background jobs on close", async () => {
  await typed(
    `alias kn='kubectl -n'; export do='--dry-run=client -o yaml'; list=(a "b c"); declare -A map=([x]=1); f() { echo "$1: \${list[1]}"; }; set -o noclobber; unalias ll`,
  );
  await typed('sudo -i');
  await typed('inner=1; sleep 100 &');
  shell.close('what was seen\n');
  shell = open(JSON.parse(JSON.stringify(kept)));
  expect(shell.screen).toMatch(/^what was seen\n\[1\].*Terminated +sleep 100\n$/);
  expect((await typed('echo $inner; jobs; exit')).text).toBe('1\nlogout\n');
  expect(
    (await typed('kn default get cm -o name; env | grep ^do=; f x; echo "${map[x]}"; echo > x; echo > x; alias ll'))
      .text,
  ).toBe(
    'configmap/kube-root-ca.crt\ndo=--dry-run=client -o yaml\nx: b c\n1\n-bash: x: cannot overwrite existing file\n-bash: alias: ll: not found\n',
  );
});

it('completes unit names and paths in assignments', async () => {
  await typed('ssh controlplane');
  const after = (line: string) =>
    shell.complete(line).words.map((word) => line.slice(0, shell.complete(line).from) + word);
  expect(after('export KUBECONFIG=/etc/kub')).toEqual(['export KUBECONFIG=/etc/kubernetes/']);
  expect(after('systemctl restart kub')).toEqual(['systemctl restart kubelet.service ']);
  expect(after('sudo journalctl -u kub')).toEqual(['sudo journalctl -u kubelet.service ']);
  expect(after('systemctl sta')).toEqual(['systemctl start ', 'systemctl status ']);
});

it('exec replaces the current shell', async () => {
  await typed('x=1; export y=2');
  expect((await typed('exec bash')).text).toBe('');
  expect((await typed('echo "[$x$y]"')).text).toBe('[2]\n');
  await typed('exit');
  expect(shell.hasExited).toBe(true);
});

// On Windows, a script without an extension is not a program.
const itWithScripts = it.skipIf(process.platform === 'win32');

itWithScripts("opens the user's editor, or the built-in one if none is installed", async () => {
  const path = join(folder, 'vi');
  writeFileSync(path, '#!/bin/sh\nPATH=/usr/bin:/bin sed -i.bak s/before/after/ "$1"\n');
  chmodSync(path, 0o755);
  await typed('echo before > x; vim x');
  expect((await typed('cat x')).text).toBe('after\n');
  rmSync(path);
  await typed('nano x', { edit: (name, text) => `${name}: ${text}` });
  expect((await typed('cat x')).text).toBe('x: after\n');
  await typed('kubectl create cm it --from-literal=x=before');
  expect((await typed('kubectl edit cm it', { edit: (_, text) => text.replace('before', 'after') })).text).toBe(
    'configmap/it edited\n',
  );
  expect((await typed("kubectl get cm it -o jsonpath='{.data.x}'; ls /tmp")).text).toBe('after');
});

itWithScripts("pages with the user's less, or prints all output if it is not installed", async () => {
  await typed('printf "one\\ntwo\\n" > x');
  expect((await typed('cat x | less; less x nope')).text).toBe('one\ntwo\nless: nope: No such file or directory\n');
  writeFileSync(join(folder, 'less'), `#!/bin/sh\n{ echo "$@"; /bin/cat; } > ${folder}/read\n`);
  chmodSync(join(folder, 'less'), 0o755);
  expect((await typed('cat x | less -N')).text).toBe('');
  expect(readFileSync(join(folder, 'read'), 'utf8')).toBe('-N\none\ntwo\n');
  expect((await typed('less x | wc -l')).text).toBe('2\n');
  // With -F, as journalctl passes it, output that fits the screen is printed directly.
  expect((await typed('less -FR x')).text).toBe('one\ntwo\n');
  expect((await typed('seq 99 | less -FR')).text).toBe('');
  expect((await typed('printf %2000s | less -FR; printf %81s | less -FS')).text).toBe(
    `${' '.repeat(79)}\x1b[7m>\x1b[27m`,
  );
  // Output that does not fit is shown in the pager before the connection closes.
  expect((await typed('ssh -t controlplane systemctl cat kubelet containerd')).text).toBe(
    'Connection to controlplane closed.\n',
  );
  expect(readFileSync(join(folder, 'read'), 'utf8')).toMatch(/^-RSMK\n# .*kubelet.service\n/);
  // ssh allocates a terminal only with -t.
  expect(
    (await typed('ssh controlplane "seq 99 > y; less -FR y"; ssh -t controlplane less -FR y')).text
      .split('\n')
      .slice(98),
  ).toEqual(['99', 'Connection to controlplane closed.', '']);
  // The journal of the base host would fit the screen.
  await typed('for n in 1 2 3 4; do sudo systemctl restart cron; done');
  expect((await typed('journalctl; journalctl -n 1 -o cat; journalctl --no-pager | tail -n 1 | wc -l')).text).toMatch(
    /^.+\n1\n$/,
  );
});

it('ssh allocates a terminal for a command on request', async () => {
  const { text } = await typed(`ask='[ -t 0 ] && [ -t 1 ] && echo terminal || echo none'
ssh controlplane "$ask"; ssh -oStrictHostKeyChecking=no -vl candidate controlplane "$ask"; ssh -qt controlplane "$ask"; ssh controlplane -t "$ask"; : | ssh -t controlplane "$ask"
ssh -p2222 controlplane true; echo $?; ssh -z controlplane 2>&1 | head -2; ssh -p; ssh controlplane 'echo $-; ls -d /etc /usr'`);
  expect(text.split('           [')[0]).toBe(`none
none
terminal
terminal
Connection to controlplane closed.
Pseudo-terminal will not be allocated because stdin is not a terminal.
none
ssh: connect to host controlplane port 2222: Connection refused
255
unknown option -- z
usage: ssh [-46AaCfGgKkMNnqsTtVvXxYy] [-B bind_interface]
option requires an argument -- p
usage: ssh [-46AaCfGgKkMNnqsTtVvXxYy] [-B bind_interface]
`);
  expect(text.slice(-14)).toBe('hBc\n/etc\n/usr\n');
});

it.each([
  ['vim', ['vim'], undefined, 'vim'],
  ['vim', ['vi'], 'nano', 'vi'],
  ['vim', ['nano'], 'nano -w', 'nano -w'],
  ['nano', ['vi'], undefined, undefined],
  ['code --wait', [], undefined, undefined],
])('for %s, with %j and EDITOR=%s: %s', (asked, there, own, expected) => {
  for (const name of there) writeFileSync(join(folder, name), '', { mode: 0o755 });
  expect(chooseEditor(asked, { PATH: ['', folder].join(delimiter), EDITOR: own })?.command).toBe(expected);
});

it('Ctrl-C stops tcpdump, which prints its statistics', { tags: ['nightly'] }, async () => {
  const { status, text } = await typed('sudo tcpdump -tnqi lo port 9 & sleep 0.1; nc -z 127.0.0.1 9; fg', {
    meanwhile: (running) => setTimeout(() => running.interrupt(), 2_500),
  });
  expect(text.replace(/\.\d{5}\b/g, '.PORT')).toMatchInlineSnapshot(`
    "[1] 4000
    tcpdump: verbose output suppressed, use -v[v]... for full protocol decode
    listening on lo, link-type EN10MB (Ethernet), snapshot length 262144 bytes
    sudo tcpdump -tnqi lo port 9
    IP 127.0.0.1.PORT > 127.0.0.1.9: tcp 0
    IP 127.0.0.1.9 > 127.0.0.1.PORT: tcp 0

    2 packets captured
    2 packets received by filter
    0 packets dropped by kernel
    "
  `);
  expect(status).toBe(130);
  expect(lease.cluster.state.base.captures).toBeUndefined();
});

it("writes a file to the current user's home without overwriting a different file of the same name", async () => {
  const laid = ['a\n', 'a\n', 'b\n'].map((text) => shell.writeHomeFile('web.yaml', text));
  expect(laid).toEqual(['~/web.yaml on base', '~/web.yaml on base', '~/web-2.yaml on base']);
  expect((await typed('cd /tmp; cat ~/web.yaml ~/web-2.yaml; stat -c %U ~/web.yaml')).text).toBe('a\nb\ncandidate\n');
  await typed('sudo -i');
  expect(shell.writeHomeFile('web.yaml', 'c\n')).toBe('~/web.yaml on base');
  expect((await typed('cat /root/web.yaml')).text).toBe('c\n');
});

it('keeps the last failure after a command of cka-lab that lacks the name of the program', async () => {
  const fixture = new TerminalFixture();
  for (const line of ['kubectl get configmap b', 'why']) await fixture.start(line).done;

  const lease = fixture.openLease();
  lease.resume();
  const failures = listLastFailures(lease);
  lease.suspend();
  expect(failures[0]?.command).toMatchObject({ shown: 'kubectl get configmap b' });
});

it.each([
  [['cat /etc/hostz'], 'cat /etc/hostz'],
  [['cd /nope'], 'cd /nope'],
  [['ssh node01', 'grep nope /etc/hosts', 'exit'], 'kubectl get configmap b'],
])('has the latest failure after %j', async (lines, shown) => {
  const fixture = new TerminalFixture({}, 'standard');
  for (const line of ['kubectl get configmap b', ...lines]) await fixture.start(line).done;

  const lease = fixture.openLease();
  lease.resume();
  const failures = listLastFailures(lease);
  lease.suspend();
  expect(failures).toMatchObject([{ command: { shown }, isLatest: true }]);
});

it.each([
  'systemctl status kubelet',
  'ssh node01 sudo kubeadm certs renew all',
  `kubectl patch service kubernetes -p '{"type":"NodePort"}'`,
])('keeps a command that fails unnoticed: %s', async (line) => {
  const fixture = new TerminalFixture({}, 'standard');
  await fixture.start(line).done;

  const lease = fixture.openLease();
  lease.resume();
  const failures = listLastFailures(lease);
  lease.suspend();
  expect(failures).toMatchObject([{ command: { shown: line }, isLatest: true }]);
});
