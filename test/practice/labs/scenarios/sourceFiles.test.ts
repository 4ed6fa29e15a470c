// Tests that labs, scenarios and pages are read alike, however they were saved and whatever lies next to them.
import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadPages, readLabSources } from '#app/content/labs.ts';
import { fingerprintSources } from '#app/content/packageFolder.ts';
import { toBytes } from '#lib/formats/bytes.ts';
import { createLabTemplate, loadLab } from '#practice/labs/index.ts';
import { loadPlayed, manifestOf, play, refusalOf, writeDirectory, writeScenario } from './fixture.ts';

const template = createLabTemplate('my-lab', 'storage');
const page = '---\ntitle: Café\n---\nOne.\n\nTwo.\n';
const withCrlf = (text: string): string => text.replaceAll('\n', '\r\n');

describe.each<[string, (text: string) => Buffer]>([
  ['a byte order mark', (text) => Buffer.from(`\ufeff${text}`)],
  ['CRLF', (text) => Buffer.from(withCrlf(text))],
  ['CR', (text) => Buffer.from(text.replaceAll('\n', '\r'))],
  ['UTF-16LE', (text) => Buffer.from(`\ufeff${withCrlf(text)}`, 'utf16le')],
  ['UTF-16BE', (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
])('files with %s', (_, encode) => {
  function writeEncoded(files: Readonly<Record<string, string>>): string {
    const directory = writeDirectory(files);
    for (const [path, text] of Object.entries(files)) writeFileSync(join(directory, path), encode(text));
    return directory;
  }

  it('in a lab', () => {
    const directory = writeEncoded(template);
    expect(readLabSources(directory)).toEqual(template);
    expect(loadPlayed(directory).solution).toBe(template['solution.sh']);
  });

  it('in a scenario', () => {
    const manifest = manifestOf({ steps: [{ text: 'step.md', background: 'setup.sh' }] });
    const files = {
      'index.json': JSON.stringify(manifest, undefined, 1),
      'step.md': 'Café\n✓\n',
      'setup.sh': 'a\nb\n',
    };
    expect(loadPlayed(writeEncoded(files))).toMatchObject({
      steps: [{ text: 'Café\n✓\n' }],
      files: { 'setup.sh': 'a\nb\n' },
    });
  });

  it('among the documentation pages', () =>
    expect(loadPages(writeEncoded({ 'pages/storage/a.md': page }))).toMatchObject([
      { title: 'Café', text: 'One.\n\nTwo.' },
    ]));
});

it('refuses a page in Latin-1, but reads one with a stray NUL', () => {
  const directory = writeScenario({ 'step.md': '' });
  writeFileSync(join(directory, 'step.md'), 'Café', 'latin1');
  expect(refusalOf(directory)).toContain('step.md is not valid UTF-8; save it as UTF-8');
  expect(loadPlayed(writeScenario({ 'step.md': 'Café\0\r\n' })).steps?.[0]?.text).toBe('Café\\x00\n');
});

it('accepts spaces after the dashes of front matter', () =>
  expect(loadPages(writeDirectory({ 'pages/storage/a.md': page.replaceAll('---', '--- ') }))).toHaveLength(1));

it.each([
  ['LF', '\n', 'A=b\r\n'],
  ['CRLF', '\r\n', 'A=b\n'],
])('converts text assets only if index.json has CRLF, and never binary ones (%s)', (_, ending, expected) => {
  const manifest = manifestOf({ steps: [], assets: { host01: [{ file: '*', target: '/root' }] } });
  const directory = writeDirectory({ 'index.json': JSON.stringify(manifest) + ending, 'assets/.env': 'A=b\r\n' });
  const binary = Buffer.from([0x89, 0x50, 13, 10, 0, 0xff]);
  writeFileSync(join(directory, 'assets/image'), binary);
  const { files } = loadPlayed(directory);
  expect([files['assets/.env'], Buffer.from(toBytes(files['assets/image'] ?? ''))]).toEqual([expected, binary]);
});

describe.each(['.DS_Store', '._a.md', 'a.sh~', '#a.sh#', 'a.sh.bak', 'a.sh.orig', 'Thumbs.db', '.git/a.md'])(
  '%s',
  (name) => {
    it('is not a solution, but stays in files/', () => {
      const strays = { [`also/${name}`]: 'x', [`wrong/${name}`]: 'x' };
      const kept = { ...template, [`files/${name}`]: 'x' };
      expect(readLabSources(writeDirectory({ ...kept, ...strays }))).toEqual(kept);
    });

    it('is not a page', () =>
      expect(loadPages(writeDirectory({ 'pages/storage/a.md': page, [`pages/storage/${name}`]: 'x' }))).toHaveLength(
        1,
      ));
  },
);

it('the fingerprint of the content changes with a source, but not with a stray file', () => {
  const root = writeDirectory({ 'labs/a/lab.yaml': 'a', 'labs/a/files/.env': 'b' });
  const original = fingerprintSources('labs', root);
  writeFileSync(join(root, 'labs/.DS_Store'), '');
  expect(fingerprintSources('labs', root)).toEqual(original);
  rmSync(join(root, 'labs/a/files/.env'));
  expect(fingerprintSources('labs', root)).toEqual(original.slice(1));
});

it('a shared lab plays from any directory, although a built-in one must match the names', () => {
  const directory = writeDirectory(template);
  renameSync(directory, `${directory} (1)`);
  expect(loadPlayed(`${directory} (1)`)).toMatchObject({ domain: 'storage', solution: template['solution.sh'] });
  expect(() => loadLab('Downloads/my-lab', template)).toThrow('must match the parent directory name "Downloads"');
});

describe('limits', () => {
  const nest = (levels: number): string => '['.repeat(levels) + ']'.repeat(levels);
  const tooDeep = 'exceeds the cka-lab limit of 500 levels of nesting';

  it.each([501, 9000])('refuses %d levels of nesting', (levels) => {
    expect(refusalOf(writeDirectory({ 'index.json': nest(levels) }))).toBe(`Cannot play DIR: index.json ${tooDeep}.`);
    expect(() => loadLab('a/b', { 'lab.yaml': nest(levels) })).toThrow(`a/b/lab.yaml: the file ${tooDeep}`);
  });

  it('refuses a page over 128 KiB in every format', () => {
    const text = 'x'.repeat(128 * 1024);
    expect(loadPlayed(writeScenario({ 'step.md': text })).steps?.[0]?.text).toBe(text);
    expect(refusalOf(writeScenario({ 'step.md': `${text}x` }))).toContain('step.md is larger than 128 KiB');
    expect(() => loadPages(writeDirectory({ 'pages/storage/a.md': page + text }))).toThrow(
      'storage/a.md is larger than 128 KiB',
    );
    expect(() => loadLab('a/b', { 'lab.yaml': `title: T\nsteps:\n- text: ${text}x` })).toThrow(
      'a/b/lab.yaml:3:9: must be at most 128 KiB',
    );
  });
});

it('names the file in which the open scenario was saved, if that is lost', () => {
  const { store, session } = play(writeScenario({}));
  store.saveLabs([]);
  expect(() => session.opened()).toThrow(
    'was saved in labs/labs.json in the data directory, but that file was damaged or deleted.',
  );
});
