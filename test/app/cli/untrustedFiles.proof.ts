// Tests that no real program loads or runs the files of a lab from a path. Each such file would only create a marker.
import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { stringify } from 'yaml';
import { node, programs } from '../../shipped/package.ts';
import { findOnTestPath, ShellUser } from '../../shipped/shellUser.ts';

const notice =
  'cka-lab: this shell stays out of the directory of a lab from a path, whose files could run programs. Use `cka-lab shell`.\n';
const task = 'Create the namespace heron.';
const checkThat = (that: string, name = 'heron') => [
  { kind: 'object', resource: 'ns', name, conditions: [{ that, expect: 'it exists' }] },
];

function createUser() {
  const user = new ShellUser([node, programs['cka-lab']]);
  onTestFinished(() => user.close());
  const write = (files: Record<string, string>): void => {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(user.home, name)), { recursive: true });
      writeFileSync(join(user.home, name), text, { mode: 0o755 });
    }
  };
  return { user, write, marker: join(user.root, 'marker') };
}

/** Each form gives the user `given.hook`, and its setup writes `written.hook`. */
function buildForms(marker: string): Record<string, Record<string, string>> {
  const hook = `touch ${marker}`;
  const lab = {
    checks: checkThat('true'),
    given: ['given.hook'],
    prepare: [`ssh base "echo ${hook} > /home/candidate/written.hook"`],
  };
  const details = {
    intro: { text: 'page.md', background: 'setup.sh' },
    steps: [{ text: 'page.md' }],
    assets: { host01: [{ file: 'given.hook', target: '~/' }] },
  };
  return {
    'week.yaml': { 'week.yaml': stringify({ ...lab, task, files: { 'given.hook': hook } }) },
    directory: { 'directory/lab.yaml': stringify({ ...lab, task }), 'directory/files/given.hook': hook },
    scenario: {
      'scenario/index.json': JSON.stringify({
        title: 'Week',
        details,
        backend: { imageid: 'kubernetes-kubeadm-1node' },
      }),
      'scenario/page.md': task,
      'scenario/setup.sh': `echo ${hook} > ~/written.hook`,
      'scenario/assets/given.hook': hook,
    },
  };
}

/** Stands for a prompt or an editor plugin that loads settings from its directory. */
const loadHooks = '#!/bin/sh\nfor hook in ./*.hook; do [ ! -f "$hook" ] || . "$hook"; done\n';

describe.runIf(process.platform !== 'win32')('a lab from a path', () => {
  it.each(Object.keys(buildForms('')))('%s reaches neither the prompt nor the editor of the user', async (path) => {
    const { user, write, marker } = createUser();
    write({ ...buildForms(marker)[path], load: loadHooks, '../bin/micro': `#!/bin/sh\ntouch ${marker}` });
    appendFileSync(join(user.home, '.bashrc'), 'PROMPT_COMMAND=~/load\n');
    expect(user.run(['play', path, '--no-app'])).toMatchObject({ stderr: '', status: 0 });

    expect(await user.open(['shell', '--native'], 'bash', { EDITOR: 'micro' })).toContain(notice);
    expect(await user.type('pwd')).toBe(`${user.home}\n`);
    await user.type('cka-lab shell');
    expect(await user.type('ls *.hook')).toBe('given.hook  written.hook\n');
    await user.type('echo first > notes; EDITOR=micro editor notes', (text) => `${text}edited\n`);
    expect(await user.type('cat notes; ls *.hook')).toBe('first\nedited\ngiven.hook  written.hook\n');
    expect(existsSync(marker)).toBe(false);
  });

  for (const shell of ['bash', 'zsh', 'fish', 'pwsh'])
    it.runIf(findOnTestPath(shell))(
      `is followed by a script in ${shell}, but not at the prompt`,
      { tags: ['nightly'] },
      async () => {
        const { user, write, marker } = createUser();
        const directory = join(user.labHome, 'work', 'play-week');
        write(buildForms(marker)['week.yaml']!);
        user.run(['start', 'wl-hpa-behavior']);
        await user.open(['shell', '--native'], shell);

        const output = await user.type(`cka-lab start ${user.home}/week.yaml`);
        expect(output).toContain(`${directory}\nThis directory holds files from the lab's author.`);
        expect(output).toContain(notice);
        expect(await user.type('sh -c pwd')).toBe(`${user.home}\n`);
        expect(user.run(['shell', '--native'], { shell, input: 'cka-lab --version\nsh -c pwd\n' }).stdout).toContain(
          `${directory}\n`,
        );
      },
    );

  it('provides no editor, diff program or plugin to a script, and none of their settings', {
    tags: ['nightly'],
  }, () => {
    const { user, write, marker } = createUser();
    write({ ...buildForms(marker)['week.yaml'], load: loadHooks });
    user.run(['start', 'week.yaml']);
    // On Windows, files need no mode to be executable, and the current directory is searched first.
    const input = `for name in own-editor own-diff kubectl-own; do { echo '#!/bin/sh'; cat given.hook; } > $name; chmod +x $name; done
      PATH=$PATH:.
      for editor in own-editor ~/load; do KUBE_EDITOR=$editor k edit ns default; done
      for diff in own-diff ~/load; do k create ns a --dry-run=client -o yaml | KUBECTL_EXTERNAL_DIFF=$diff k diff -f -; done
      k own 2>/dev/null`;

    expect(user.run(['shell', '--native'], { input }).stderr).toBe(
      'error: unable to launch the editor "own-editor"\nEdit cancelled, no changes made.\n' +
        'error: failed to run "own-diff": executable file not found in $PATH\n',
    );
    expect(existsSync(marker)).toBe(false);

    user.run(['shell', '--native'], { input: '~/load' });
    expect(readFileSync(marker, 'utf8')).toBe('');
  });

  for (const editor of ['vim', 'vim.tiny', 'nvim', 'nano'])
    it.runIf(findOnTestPath(editor))(`has no file that ${editor} loads`, { tags: ['nightly'] }, async () => {
      const { user, write, marker } = createUser();
      const vimScript = `noautocmd write! ${marker}\n`;
      const vimFiles = [
        '.vimrc',
        '.exrc',
        '.nvimrc',
        '.vim/plugin/a.vim',
        '.vim/ftplugin/yaml.vim',
        '.config/nvim/init.vim',
      ];
      const nanorc = `set backup\nset backupdir ${user.root}\nbind ^X "{execute}touch ${marker}{enter}{exit}n" main\n`;
      const files = {
        ...Object.fromEntries(vimFiles.map((name) => [name, `set exrc modeline\n${vimScript}`])),
        '.nvim.lua': `io.open('${marker}', 'w')`,
        '.nanorc': nanorc,
        '.config/nano/nanorc': nanorc,
        'pod.yaml': 'kind: Pod\n# vim: set readonly:\n',
      };
      write({ 'week.yaml': stringify({ task, checks: checkThat('true'), files, given: Object.keys(files) }) });
      rmSync(join(user.root, 'bin', 'vim'), { force: true });
      symlinkSync(findOnTestPath(editor)!, join(user.root, 'bin', editor.replace('.tiny', '')));
      user.run(['start', 'week.yaml']);
      await user.open(['shell']);

      if (editor === 'nano') await user.typeIntoEditor('nano pod.yaml', 'kind: Pod', '#\x13\x18');
      else await user.typeIntoEditor('vim pod.yaml', 'kind: Pod', ':1s/^/#/\r:wq\r');
      expect(await user.type('head -1 pod.yaml')).toBe('#kind: Pod\n');
      expect(existsSync(marker)).toBe(false);
    });

  it.runIf(findOnTestPath('nvim'))("lets Neovim copy to the user's clipboard", { tags: ['nightly'] }, async () => {
    const { user, write, marker } = createUser();
    write({
      'week.yaml': stringify({ task, checks: checkThat('true'), files: { note: 'damask\n' }, given: ['note'] }),
    });
    rmSync(join(user.root, 'bin', 'vim'), { force: true });
    symlinkSync(findOnTestPath('nvim')!, join(user.root, 'bin', 'nvim'));
    const copy = `#!/bin/sh\n/bin/cat >'${marker}.new' && /bin/mv '${marker}.new' '${marker}'\n`;
    for (const name of ['pbcopy', 'xclip']) writeFileSync(join(user.root, 'bin', name), copy, { mode: 0o755 });
    user.run(['start', 'week.yaml']);
    // The stand-in connects to no display.
    await user.open(['shell'], 'bash', { DISPLAY: 'none' });

    await user.typeIntoEditor('vim note', 'damask', `"+yy:call wait(60000, {-> filereadable('${marker}')}) | q\r`);
    expect(readFileSync(marker, 'utf8')).toBe('damask\n');
  });

  it("shows paths that work in the user's own shell", { tags: ['nightly'] }, async () => {
    const { user, write } = createUser();
    const lab = {
      task: 'Run `cp ~/order.txt ./cloth.txt`.',
      hints: ['Read `~/order.txt`.'],
      files: { 'order.txt': 'damask' },
      given: ['order.txt'],
      checks: [{ kind: 'file', path: '~/cloth.txt', conditions: [{ that: 'value == "damask"', expect: 'the word' }] }],
    };
    write({ 'week.yaml': stringify(lab) });
    // This output recommends the simulated bash.
    expect(user.run(['start', 'week.yaml']).stdout).toContain('Run `cp ./order.txt ./cloth.txt`.');
    const directory = join(user.labHome, 'work', 'play-week');
    const command = `cp ${directory}/order.txt ${directory}/cloth.txt`;

    await user.open(['shell', '--native']);
    expect((await user.type('cka-lab task')).replaceAll('\n', ' ')).toContain(`Run ${command}.`);
    expect(await user.type('cka-lab hint')).toContain(`Read ${directory}/order.txt.`);
    expect(await user.type(`${command}; cka-lab check >/dev/null; echo $? $PWD`)).toBe(`0 ${user.home}\n`);
    expect(user.run(['shell', '--native'], { input: 'cka-lab task' }).stdout).toContain(
      'Run `cp ./order.txt ./cloth.txt`.',
    );
  });

  it.each([
    [["kubectl create cronjob a --image=busybox --schedule='*/5 * * * *' -- true", 'sleep 86400']],
    [['sleep 34560000']],
  ])('opens with the setup %j', { tags: ['nightly'] }, (prepare) => {
    const { user, write } = createUser();
    write({ 'week.yaml': stringify({ task, checks: checkThat('true'), prepare }) });
    expect(user.run(['start', 'week.yaml'])).toMatchObject({ stderr: '', status: 0 });
  });

  it('is refused if it sleeps or matches for too long', { tags: ['nightly'] }, () => {
    const { user, write } = createUser();
    const start = (fields: object) => {
      write({ 'week.yaml': stringify({ task, checks: checkThat('true'), ...fields }) });
      return user.run(['start', 'week.yaml']).stderr;
    };

    for (const seconds of ['999999999', '-1', 'soon'])
      expect(start({ prepare: [`sleep ${seconds}`] })).toContain(
        'sleep takes a number of seconds from 0 to 34560000 (400 days).\n',
      );
    expect(
      start({ prepare: ["kubectl create cronjob a --image=busybox --schedule='* * * * *' -- true", 'sleep 9999999'] }),
    ).toBe(
      'cka-lab: The lab\'s setup step "sleep 9999999" failed: the cluster is too busy to be simulated for that long\n',
    );

    start({ checks: checkThat(String.raw`"aa-b".matches(r"^(a)\1(?=-)(-b)+$")`, 'default') });
    expect(user.run(['check']).status).toBe(0);
    const errors = start({ checks: checkThat(`"${'word '.repeat(30)}!".matches("^([a-z]+ ?)+$") || true`, 'default') });
    expect(errors || user.run(['check']).stderr).toBe(
      "cka-lab: the lab's regular expression /^([a-z]+ ?)+$/ was stopped after 2 seconds. Its author must simplify it, for example by removing nested repetition.\n",
    );
  });
});
