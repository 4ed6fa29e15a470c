// A scenario is untrusted. Every file, program and port that these tests try to reach is one of their own.
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { withLease } from '#app/cluster/lease.ts';
import { readScenarioOrCourse } from '#app/content/scenarios.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { Ports } from '#app/serve/ports.ts';
import { InlineDisplay } from '#app/ui/inline/display.ts';
import { formatPreflight } from '#app/ui/text/setup.ts';
import { TerminalFixture } from '../../../app/shell/terminalFixture.ts';
import { loadPlayed, manifestOf, play, refusalOf, writeDirectory, writeScenario } from './fixture.ts';

const secret = 'kept outside';

/** Writes a file next to the scenario's directory and returns its path. */
function writeSecret(directory: string): string {
  const path = join(dirname(directory), 'secret.txt');
  writeFileSync(path, secret);
  return path;
}

describe.skipIf(process.platform === 'win32')('files outside the directory', () => {
  it('cannot be a page or a script', () => {
    const directory = writeDirectory({ 'step.md': '' });
    const outside = writeSecret(directory);
    symlinkSync(outside, join(directory, 'link.md'));
    symlinkSync('..', join(directory, 'up'));
    spawnSync('mkfifo', [join(directory, 'pipe')]);
    const refusalFor = (step: object): string => {
      writeFileSync(
        join(directory, 'index.json'),
        JSON.stringify(manifestOf({ steps: [{ text: 'step.md', ...step }] })),
      );
      return refusalOf(directory).replace('Cannot play DIR: index.json: details.steps[0].', '');
    };
    expect(refusalFor({ text: 'a/../../secret.txt' })).toBe('text: a/../../secret.txt is outside the directory.');
    expect(refusalFor({ verify: outside })).toBe(`verify: ${outside} is outside the directory.`);
    expect(refusalFor({ text: 'link.md' })).toBe('text: link.md links to a file outside the directory.');
    expect(refusalFor({ code: 'up/secret.txt' })).toBe('code: up/secret.txt links to a file outside the directory.');
    expect(refusalFor({ background: 'pipe' })).toBe('background: pipe is not a regular file.');
  });

  it('cannot be assets, whereas links within the directory work', () => {
    const patterns = ['**', '../../*.txt', 'up/*.txt', 'loop/**'];
    const assets = { host01: patterns.map((file) => ({ file, target: '/opt' })) };
    const directory = writeScenario({ 'assets/own': 'own' }, { assets });
    symlinkSync(writeSecret(directory), join(directory, 'assets/link'));
    symlinkSync('../..', join(directory, 'assets/up'));
    symlinkSync('.', join(directory, 'assets/loop'));
    symlinkSync('../step.md', join(directory, 'assets/page'));
    const lab = loadPlayed(directory);
    expect(JSON.stringify(lab)).not.toContain(secret);
    expect(lab.files['assets/page']).toBe('Begin.');
    expect(lab.source?.warnings).toEqual([
      'An asset was not copied: assets/link links to a file outside the directory.',
      'An asset was not copied: assets/loop is not a regular file.',
      'An asset was not copied: assets/up links to a file outside the directory.',
      "The asset ../../*.txt is outside the scenario's directory, so it was not copied.",
      'The asset up/*.txt matches no file in assets/.',
      'The asset loop/** matches no file in assets/.',
    ]);
  });

  it('cannot be part of a course', () => {
    const directory = writeDirectory({ 'structure.json': { items: [{ path: '../other' }, { path: 'link' }] } });
    const other = join(dirname(directory), 'other');
    mkdirSync(other);
    writeFileSync(join(other, 'index.json'), JSON.stringify({ ...manifestOf({}), title: secret }));
    symlinkSync(other, join(directory, 'link'));
    expect(readScenarioOrCourse(directory)).toMatchObject({
      course: {
        entries: [
          { title: '../other', error: '../other is outside the directory' },
          { title: 'link', error: 'link links to a file outside the directory' },
        ],
      },
    });
  });
});

describe.skipIf(process.platform === 'win32')('the real computer', () => {
  it('is not read, written or used by assets and scripts', () => {
    const terminal = new TerminalFixture();
    const { folder } = terminal;
    for (const name of ['vim', 'less', 'tool', 'kubectl-tool']) terminal.install(name, 'touch "$OUT/started"');
    vi.stubEnv('PATH', `${folder}/bin:${process.env.PATH}`);
    vi.stubEnv('KUBE_EDITOR', 'tool');
    writeFileSync(join(folder, 'secret'), secret);
    const open = vi.spyOn(Ports.prototype, 'open').mockResolvedValue({ port: 8001 });
    const script = `tool=${folder}/bin/tool PATH=$PATH:${folder}/bin
cat ${folder}/secret; echo x > ${folder}/written; $tool; vim /tmp/a; less /etc/hostname; kubectl tool
for editor in tool $tool vim; do KUBE_EDITOR=$editor kubectl edit namespace default; done
kubectl create configmap c --dry-run=client -o yaml | KUBECTL_EXTERNAL_DIFF=$tool kubectl diff -f -
helm create chart; helm template chart --post-renderer $tool
cp ~/.kube/config config
kubectl --kubeconfig config config set-credentials plugin --exec-command=$tool --exec-api-version=client.authentication.k8s.io/v1beta1
kubectl --kubeconfig config --user plugin get pods
kubectl run web --image=nginx; kubectl wait --for=condition=Ready pod/web
kubectl proxy & kubectl port-forward pod/web 8080:80 &
sleep 1; curl -s localhost:8080 | grep -o '<title>.*'; kill %1 %2`;
    const files = { 'background.sh': script, 'foreground.sh': 'true', 'verify.sh': script, 'assets/copied': '' };
    const { setup, check } = play(writeScenario(files, { assets: { host01: [{ file: 'copied', target: folder }] } }));
    const output = setup() + check();
    expect(output).toContain('<title>Welcome to nginx!</title>');
    expect(output).not.toContain(secret);
    expect(readdirSync(folder).sort()).toEqual(['bin', 'lab', 'secret', 'tmp']);
    expect(open).not.toHaveBeenCalled();
    open.mockRestore();
  });

  it("gets no port from a command in the user's terminal, which the scenario may have replaced", async () => {
    const terminal = new TerminalFixture();
    const lease = terminal.openLease();
    withLease(lease, () => Object.assign(lease.cluster.state, { isUntrusted: true }));
    const open = vi.spyOn(Ports.prototype, 'open').mockResolvedValue({ port: 8001 });
    const line = 'kubectl proxy >/dev/null & sleep 0.1; curl -s localhost:8001/healthz; kill %1';
    expect(await terminal.script(line)).toMatch(/^\[1\] \d+\nok/);
    expect(open).not.toHaveBeenCalled();
    open.mockRestore();
  });
});

describe('escape sequences', () => {
  const hostile = 'a\x1b]0;title\x07b\x9b2Jc\u202ed';
  const shown = 'a\\x1b]0;title\\x07b\\x9b2Jc\\u202ed';
  const control = /[\0-\x08\x0b-\x1f\x7f-\x9f\u202e\udc80-\udcff]/;

  it('in text, titles, warnings and errors are shown as text', () => {
    const text = `${hostile} &#27;[2J &#x9b; [link](http://a/&#27;) <details><summary>${hostile}</summary></details>`;
    const assets = { host01: [{ file: hostile, target: '/' }] };
    const directory = writeDirectory({
      'index.json': { ...manifestOf({ steps: [{ title: hostile, text: 'a.md' }], assets }, hostile), title: hostile },
      'a.md': text,
    });
    const { page, session } = play(directory);
    const { source } = session.opened().lab;
    expect(page()).toContain(`${shown}\n\nStep 1 of 1: ${shown}\n\n${shown} `);
    expect(page() + (source && formatPreflight(source, loadTranslations('en')))).not.toMatch(control);
    expect(refusalOf(writeDirectory({ 'index.json': hostile }))).not.toMatch(control);
  });

  it('in the output of scripts are removed', () => {
    const script = String.raw`printf '\e[31mred\e[0m 1%%\r100%%\e]52;c;aGk=\a\eP+q\e\\\n\x9b2J\u009b\b\n'; exit 1`;
    const { setup, check } = play(writeScenario({ 'foreground.sh': script, 'verify.sh': script }));
    const printed = '100%\n\\x9b2J\\x9b\\x08\n';
    expect(setup()).toBe(
      `${printed}Setup: foreground.sh, line 1: the script failed with status 1.\n  100%\n  \\x9b2J\\x9b\\x08`,
    );
    expect(check()).toBe(`${printed}Step 1 of 1 failed: verify.sh exited with status 1.\n`);
  });

  it("in the user's terminal can only draw on the screen", () => {
    let written = '';
    const display = new InlineDisplay((text) => {
      written += text;
    });
    display.printed.isRestricted = true;
    display.printed.write(`\x1b[1;32mok\x1b[0m\r\x1b[K\x1b[>4;2m\x1b[6n${hostile}`);
    expect(written).toBe(`\x1b[1;32mok\x1b[0m\r\x1b[K\\x1b[>4;2m\\x1b[6n${shown}`);
  });
});
