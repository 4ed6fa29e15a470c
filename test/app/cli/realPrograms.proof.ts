// One test for each row of "Who chooses a real program" in docs/boundaries.md, with a lab from a path. Each stand-in
// adds its name, its directory and its arguments to a marker file.
import { existsSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { stringify } from 'yaml';
import { credentialPlugin } from '#app/remote/credentialPlugin.ts';
import { copyToClipboard } from '#app/system/clipboard.ts';
import { node, programs } from '../../shipped/package.ts';
import { findOnTestPath, ShellUser } from '../../shipped/shellUser.ts';

const editorNotice =
  "cka-lab: a lab from a path opens only vim, Neovim or nano with cka-lab's settings, or the built-in editor, because other editors could run code from its files.\n";

function openLab(...standIns: string[]) {
  const user = new ShellUser([node, programs['cka-lab']]);
  onTestFinished(() => user.close());
  const marker = join(user.root, 'marker');
  const bin = join(user.root, 'bin');
  for (const name of standIns) {
    const script = `#!/bin/sh\n[ "$1" = --version ] || echo "${name} in $PWD:" "$@" >> ${marker}\n`;
    rmSync(join(bin, name), { force: true });
    writeFileSync(join(bin, name), script, { mode: 0o755 });
  }

  const checks = [{ kind: 'object', resource: 'ns', name: 'a', conditions: [{ that: 'true', expect: 'it exists' }] }];
  writeFileSync(join(user.home, 'week.yaml'), stringify({ task: 'Create the namespace a.', checks }));
  expect(user.run(['start', 'week.yaml']).status).toBe(0);

  const readMarker = () =>
    (existsSync(marker) ? readFileSync(marker, 'utf8') : '')
      .replaceAll(user.root, '')
      .replaceAll(/\/tmp\/cka-lab-files-\w+\/root/g, 'MIRROR')
      .replaceAll(/(edit|LIVE|MERGED)-\w+/g, '$1-X');
  return { user, bin, marker, readMarker };
}

describe.runIf(process.platform !== 'win32')('who chooses a real program', () => {
  it('an editor in a lab from a path', { tags: ['nightly'] }, async () => {
    const { user, readMarker } = openLab('vim', 'emacs', 'view', 'own', 'nvim');
    await user.open(['shell'], 'bash', { EDITOR: 'own', VISUAL: 'nvim -u mine' });

    expect(await user.type('view a')).toBe('');
    expect(await user.type('EDITOR=emacs editor b')).toBe(editorNotice);
    expect(await user.type("EDITOR=own editor c; EDITOR='nvim -u mine' editor d")).toBe('');
    for (const editor of ['emacs', 'nvim'])
      expect(await user.type(`KUBE_EDITOR=${editor} k edit ns default`)).toBe('Edit cancelled, no changes made.\n');
    expect(await user.type('vim -u NONE e')).toBe(
      'vim: cka-lab does not support the option "-u", because the editor runs on your own computer\n',
    );
    expect(readMarker().replaceAll(' in MIRROR/home/candidate:', '')).toBe(
      'vim -R a\nvim b\nvim c\nnvim d\nvim ../../tmp/kubectl-edit-X.yaml\nnvim ../../tmp/kubectl-edit-X.yaml\n',
    );
  });

  it.runIf(findOnTestPath('vim'))('vim gets no keystrokes from a pipe', { tags: ['nightly'] }, async () => {
    const { user, marker } = openLab();
    await user.open(['shell']);
    await user.type(`echo kept > ./-; echo ":call writefile([], '${marker}')" > keys`);
    await user.typeIntoEditor('vim -- - < keys', 'kept', ':q\r');
    expect(existsSync(marker)).toBe(false);
  });

  it.runIf(findOnTestPath('nvim'))(
    'Neovim starts no interpreter for a type of file',
    { tags: ['nightly'] },
    async () => {
      const { user, bin, readMarker } = openLab('python3');
      symlinkSync(findOnTestPath('nvim')!, join(bin, 'nvim'));
      await user.open(['shell']);
      await user.typeIntoEditor('echo pass > a.py; EDITOR=nvim editor a.py', 'pass', ':q\r');
      expect(readMarker()).toBe('');
    },
  );

  it('an editor in a built-in lab', { tags: ['nightly'] }, async () => {
    const { user, readMarker } = openLab('emacs');
    user.run(['start', 'wl-hpa-behavior']);
    await user.open(['shell']);
    await user.type('EDITOR=emacs editor a; KUBE_EDITOR=emacs k edit ns default');
    expect(readMarker()).toBe('emacs in MIRROR/home/candidate: a\nemacs in /tmp: /tmp/kubectl-edit-X.yaml\n');
  });

  it('the pager', { tags: ['nightly'] }, async () => {
    const { user, readMarker } = openLab('less', 'own');
    await user.open(['shell']);
    await user.type("echo a | PAGER=own LESSOPEN='|own' less -N -olog '+!own'");
    expect(readMarker()).toBe('less in /home: -N\n');
  });

  it('cka-lab', { tags: ['nightly'] }, async () => {
    const { user, marker } = openLab();
    await user.open(['shell']);
    expect(await user.type(`cka-lab progress export ${marker}`)).toMatch(/^cka-lab: this command is not available/);
    expect(existsSync(marker)).toBe(false);
  });

  it("the user's shell", { tags: ['nightly'] }, async () => {
    const { user, marker, readMarker } = openLab();
    writeFileSync(join(user.home, '.bashrc'), `PS1='own$ '; echo "bash in $PWD" >> ${marker}`);
    await user.open(['shell', '--native']);
    expect(readMarker()).toBe('bash in /home\n');
  });

  it.each([
    ['KUBE_EDITOR="own -w" k edit ns default', 'own in /tmp: -w /tmp/kubectl-edit-X.yaml\n'],
    [
      'k create ns a --dry-run=client -o yaml | KUBECTL_EXTERNAL_DIFF=own k diff -f -',
      'own in /tmp: /tmp/LIVE-X /tmp/MERGED-X\n',
    ],
    ['cd; k own a', 'kubectl-own in /home: a\n'],
    ['cd; curl -V', 'curl in /home: -V\n'],
  ])("%s in the user's shell", { tags: ['nightly'] }, (input, expected) => {
    const { user, readMarker } = openLab('own', 'kubectl-own', 'curl');
    user.run(['shell', '--native'], { input });
    expect(readMarker()).toBe(expected);
  });

  it('a credential plugin', () => {
    const { bin, readMarker } = openLab('own');
    vi.stubEnv('PATH', bin);
    onTestFinished(() => void vi.unstubAllEnvs());
    expect(() =>
      credentialPlugin(
        { command: 'own', args: ['token'], apiVersion: 'client.authentication.k8s.io/v1beta1' },
        {},
      ).get(),
    ).toThrow('getting credentials');
    expect(readMarker()).toBe(`own in ${process.cwd()}: token\n`);
  });

  it('pbcopy', () => {
    const { bin, readMarker } = openLab('pbcopy');
    copyToClipboard('$(pbcopy a)', { platform: 'darwin', env: { PATH: bin }, stdout: { write() {} } });
    expect(readMarker()).toBe(`pbcopy in ${process.cwd()}:\n`);
  });

  it('the programs with a fixed path', { tags: ['nightly'] }, async () => {
    const { user, readMarker } = openLab('node', 'sh', 'ps');
    await user.open(['shell']);
    expect(await user.type('k create ns a; cka-lab check')).toContain('100 of 100 points');
    expect(readMarker()).toBe('');
  });
});
