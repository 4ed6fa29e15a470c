// Edits the files of simulated hosts with the real editors, in the built app. As on macOS, TMPDIR is behind a link.
import { mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { findRealProgram } from '../../realPrograms.ts';
import { pty, start } from '../ui/ptyApp.ts';

/** Keys, and what the screen must show before the next ones are pressed. */
type KeyStep = readonly [keys: string, expected?: RegExp];

interface RealEditor {
  name: string;
  path: string | undefined;
  /** The only editor on the PATH has this name. */
  installedAs: string;
  /** What the user types on the host. */
  command: 'vim' | 'nano';
  /** Inserts text in front of a word. */
  insert(word: string, text: string): KeyStep[];
  saveAndExit: KeyStep[];
}

const vim = {
  command: 'vim',
  insert: (word: string, text: string): KeyStep[] => [[`:%s/${word}/${text}&/\r`]],
  saveAndExit: [[':wq\r']],
} satisfies Partial<RealEditor>;

const nano = {
  command: 'nano',
  installedAs: 'nano',
  insert: (word: string, text: string): KeyStep[] => [['\x17', /Search/], [`${word}\r${text}`]],
  saveAndExit: [['\x0f', /(File Name to write|Write to File)/i], ['\r', /Wrote \d+ line/], ['\x18']],
} satisfies Partial<RealEditor>;

const editors: RealEditor[] = [
  { ...vim, name: 'vim', path: findRealProgram(['vim'], /\+eval/), installedAs: 'vim' },
  { ...vim, name: 'vim.tiny', path: findRealProgram(['vim.tiny'], /-eval/), installedAs: 'vi' },
  { ...vim, name: 'Neovim', path: findRealProgram(['nvim']), installedAs: 'nvim' },
  { ...nano, name: 'GNU nano', path: findRealProgram(['nano'], /GNU nano/) },
  { ...nano, name: 'Pico', path: findRealProgram(['pico.alpine', 'pico'], /^Pico/, '-version') },
];

/** Wider than the window, so that an editor that wraps would split it. */
const longLine = '    - --kubelet-client-certificate=/etc/kubernetes/pki/apiserver-kubelet-client.crt --and=more';

async function openSandbox({ path = '', installedAs, insert, saveAndExit }: RealEditor, EDITOR = '') {
  const home = mkdtempSync(join(tmpdir(), '홍 길동-'));
  for (const name of ['bin', 'private/var']) mkdirSync(join(home, name), { recursive: true });
  symlinkSync('private/var', join(home, 'var'));
  symlinkSync(path, join(home, 'bin', installedAs));
  const variables = { HOME: home, TMPDIR: `${home}/var/`, PATH: join(home, 'bin') };
  const app = start(80, 30, home, ['sandbox'], { ...variables, EDITOR, VISUAL: '', KUBE_EDITOR: '' });
  const prompt = /^\w+@\w+:\S+[$#] *$/m;
  let marks = 0;
  const press = async (steps: readonly KeyStep[]): Promise<void> => {
    for (const [keys, expected] of steps) {
      app.child.write(keys);
      if (expected) await app.see(expected);
    }
  };
  /** Returns the lines that a command prints. */
  const run = async (line: string): Promise<string[]> => {
    const mark = `mark${++marks}`;
    const output = new RegExp(`^${mark} *\n(.*)^${mark} *\n`, 'ms');
    await press([[`clear; echo ${mark}; ${line}; echo ${mark}\r`, output]]);
    await app.see(prompt);
    return (output.exec(app.seen())?.[1] ?? '')
      .split('\n')
      .slice(0, -1)
      .map((row) => row.trimEnd());
  };
  /** Opens the editor with a command, which must show the word, and replaces the word with `new-WORD`. */
  const edit = async (line: string, word: string): Promise<void> => {
    await run('true');
    await press([[`${line}\r`, new RegExp(word)], ...insert(word, 'new-')]);
    await app.see(`new-${word}`);
    await press(saveAndExit);
    await app.see(prompt);
  };
  await app.see(prompt);
  return { ...app, prompt, press, run, edit };
}

for (const editor of editors)
  describe.skipIf(!pty || process.platform === 'win32' || !editor.path)(`the real ${editor.name}`, () => {
    const { command } = editor;
    const tags = editor.name === 'vim' ? [] : ['nightly'];

    it('edits a generated manifest by its relative name', async () => {
      const { run, edit } = await openSandbox(editor);
      await run('kubectl create configmap web --from-literal=key=value --dry-run=client -o yaml > web.yaml');
      await edit(`${command} web.yaml`, 'value');
      expect(await run('cat web.yaml; ls')).toEqual([
        ...['apiVersion: v1', 'data:', '  key: new-value', 'kind: ConfigMap', 'metadata:', '  name: web'],
        'web.yaml',
      ]);
    });

    it('edits by every kind of path, with sudo, on a node, and for kubectl edit', { tags }, async () => {
      const { child, see, run, edit } = await openSandbox(editor);
      const expectEdited = async (line: string, path: string, word: string): Promise<void> => {
        await run(`echo 'key: ${word}' | ${line.startsWith('sudo') ? 'sudo ' : ''}tee ${path}`);
        await edit(line, word);
        expect(await run(`sudo cat ${path}`)).toEqual([`key: new-${word}`]);
      };
      await expectEdited(`${command} /tmp/a.yaml`, '/tmp/a.yaml', 'absolute');
      await run('mkdir -p work/deep; cd work');
      await expectEdited(`${command} ~/b.yaml`, '/home/candidate/b.yaml', 'tilde');
      await expectEdited(`${command} c.yaml`, '/home/candidate/work/c.yaml', 'moved');
      await expectEdited(`${command} deep/d.yaml`, '/home/candidate/work/deep/d.yaml', 'below');
      await expectEdited(`${command} ../e.yaml`, '/home/candidate/e.yaml', 'above');
      await expectEdited(`${command} './-한 글.yaml'`, "./'-한 글.yaml'", 'unusual');
      await expectEdited(`sudo ${command} /etc/f.conf`, '/etc/f.conf', 'privileged');

      await run(`echo '${longLine}' > long.yaml`);
      await edit(`${command} long.yaml`, 'certificate');
      const expected = longLine.replace('certificate', 'new-certificate');
      expect(await run(`echo '${expected}' | diff - long.yaml`)).toEqual([]);

      await run('kubectl create configmap web --from-literal=key=stored');
      await edit(`KUBE_EDITOR=${command} kubectl edit configmap web`, 'stored');
      expect(await run("kubectl get configmap web -o jsonpath='{.data}'; echo")).toEqual(['{"key":"new-stored"}']);

      child.write('ssh node01\r');
      await see('@node01:~');
      await expectEdited(`${command} g.yaml`, '~/g.yaml', 'remote');
      await run('cd /etc/kubernetes');
      await expectEdited(`sudo ${command} h.yaml`, '/etc/kubernetes/h.yaml', 'protected');
    });

    it('creates a file that is named in the editor, in the working directory', { tags }, async () => {
      const { see, prompt, press, run } = await openSandbox(editor);
      await run('mkdir work; cd work');
      await press(
        command === 'vim'
          ? [['vim\r', /^~/m], [':r !hostname\r', /^base/m], [':w new.txt\r', /new.txt.* written/], [':q!\r']]
          : [['nano\r', /\^X/], ['\rbase\x0f', /write/i], ['new.txt\r', /Wrote/], ['\x18']],
      );
      await see(prompt);
      expect(await run('cat ~/work/new.txt')).toEqual(['', 'base']);
    });

    it('opens the output of a command', { tags }, async () => {
      const { see, prompt, press, run } = await openSandbox(editor);
      await press([[`printf 'metadata:\\n  name: web\\n' | ${command} -\r`, /^ {2}name: web/m]]);
      // Pico opens a copy, and so has a name for it.
      const path = editor.name === 'Pico' ? '/tmp/nano-input.txt' : 'piped.txt';
      const name = editor.name === 'Pico' ? '' : path;
      await press(
        command === 'vim'
          ? [[':w piped.txt\r', /piped.txt.* written/], [':q!\r']]
          : [['\x0f', /write/i], [`${name}\r`, /Wrote/], ['\x18']],
      );
      await see(prompt);
      expect(await run(`cat ${path}`)).toEqual(['metadata:', '  name: web']);
    });
  });

const realVim = editors[0] as RealEditor;

/** The real vim, started by a shell script in which `$vim` is its path. */
function wrapVim(script: string): RealEditor {
  const path = join(mkdtempSync(join(tmpdir(), 'vim-')), 'vim');
  writeFileSync(path, `#!/bin/sh\nvim='${realVim.path}'\n${script}\n`, { mode: 0o755 });
  return { ...realVim, path };
}

describe.skipIf(!pty || process.platform === 'win32' || !realVim.path)('a vim that fails its test', () => {
  it('edits plain copies if it ignores the autocommands, with one notice', { tags: ['nightly'] }, async () => {
    const { run, edit, seen } = await openSandbox(wrapVim(`exec "$vim" --cmd 'set eventignore=all' "$@"`));
    await run('echo first > /tmp/a.txt; kubectl create configmap web --from-literal=key=stored');
    await edit('vim /tmp/a.txt', 'first');
    expect(seen().replace(/\s/g, '')).toContain('editsplaincopies');
    await edit('kubectl edit configmap web', 'stored');
    expect(seen()).not.toContain('cka-lab:');
    const read = "cat /tmp/a.txt; kubectl get configmap web -o jsonpath='{.data.key}'; echo";
    expect(await run(read)).toEqual(['new-first', 'new-stored']);
  });

  it('is replaced by the built-in editor if it cannot write', { tags: ['nightly'] }, async () => {
    const { run, press, seen, prompt } = await openSandbox(wrapVim('exec "$vim" -m "$@"'));
    await press([
      ['vim a.txt\r', /\^S Save/],
      ['typed', /a\.txt \(modified\)/],
      ['\x13\x18', prompt],
    ]);
    expect(seen().replace(/\s/g, '')).toContain('couldnoteditatestfile');
    expect(await run('cat a.txt')).toEqual(['typed']);
  });
});

const joe = findRealProgram(['joe'], /Joe/, '--help');

it.skipIf(!pty || !joe)(
  'edits with another real editor, which the user has configured',
  { tags: ['nightly'] },
  async () => {
    const { run, edit } = await openSandbox(
      {
        ...{ name: 'joe', path: joe, installedAs: 'joe', command: 'vim' },
        insert: (_, text) => [[text]],
        saveAndExit: [['\x0bx']],
      },
      'joe',
    );
    await run('echo first > a.txt; echo second > /tmp/b.txt');
    await edit('vim a.txt', 'first');
    await edit('vim /tmp/b.txt', 'second');
    expect(await run('cat a.txt /tmp/b.txt')).toEqual(['new-first', 'new-second']);
  },
);
