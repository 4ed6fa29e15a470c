// Tests the documentation overlay in a lab: searching, reading, copying and restoring the position.
import { expect, it } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { createEditorReference } from '#app/ui/screens/docs/editorReference.ts';
import { startExam } from '#app/ui/screens/exam/actions.ts';
import { loadPage } from '#practice/labs/index.ts';
import type { DocsReader } from '#practice/session/closedDocs.ts';
import { DocsCatalog } from '#practice/session/index.ts';
import { keys, openTestApp, sizes, waitForStableFrame } from './window.tsx';

async function openLab(columns: number, rows: number) {
  const window = openTestApp(columns, rows);
  window.deps.session.start('web');
  window.app.work('lab', 'web');
  await window.type('');
  return window;
}

it.each(sizes)('is listed, and a page of it read, at %dx%d', async (columns, rows) => {
  const { frame, type } = await openLab(columns, rows);
  await type(keys.f8);
  expect(frame()).toMatchSnapshot('list');
  await type('/claims', '\r');
  expect(frame()).toMatchSnapshot('page');
  expect(frame().split('\n')).toHaveLength(rows);
});

it('writes a manifest to a file and inserts commands at the prompt', async () => {
  const { frame, type, deps, copied } = await openLab(80, 24);
  await type(keys.f8, '/claims', '\r', '\r');
  expect(frame()).toContain('Saved to ~/notes.yaml on base.');
  expect(Object.entries(deps.shell.files)).toEqual([['notes.yaml', copied()]]);
  expect(copied()).toBe('apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n  name: notes\n');
  await type('\t');
  expect(frame()).toContain('┃ kubectl get pvc\n ┃ kubectl describe pvc notes\n');
  await type('\r');
  expect(frame()).toContain('base:~$ kubectl get pvc\nkubectl describe pvc notes\n');
  expect(deps.shell.lines).toEqual([]);
});

it('reopens at the last position, and opens a search result at the match', { tags: ['nightly'] }, async () => {
  const { frame, type } = await openLab(80, 24);
  await type(keys.f8, '/costs', '\r');
  expect(frame()).toContain('What it costs');
  await type(keys.down, keys.down);
  const left = frame();
  await type(keys.escape, keys.escape);
  expect(frame()).not.toContain('What it costs');
  await type(keys.f8);
  expect(frame()).toBe(left);
  await type('/zeppelin');
  expect(frame()).toContain('No page matches "zeppelin".');
  await type(keys.escape, '/costz', '\r');
  expect(frame()).toContain('What it costs');
});

it('shows the exam clock and closes when time is up', async () => {
  const { frame, type, deps, app } = openTestApp(80, 24);
  const at = async (minutes: number): Promise<void> => {
    deps.clock.now = minutes * 60_000;
    app.tick();
    await waitForStableFrame();
  };
  startExam(app, 'mock-a', 120, {});
  await type('\r', keys.f8, '/claims', '\r');
  await at(80);
  expect(frame()).toMatch(/^ {2}EXAM .* 40:00 left\n.*\n Docs ─.*\n Claims\n/s);
  await at(600);
  expect(frame()).not.toMatch(/Docs ─|left\n/);
});

it('asks once in a full exam, and offers the links of the task', async () => {
  const { frame, type, deps, app, copied } = openTestApp(80, 24);
  const { exam } = deps.session;
  const { view, running } = exam;
  exam.running = () => ({ ...running(), prefersBrowser: true });
  exam.view = () => view() && exam.running();
  exam.allowDocs = () => Object.assign(exam, { view, running });
  const listPagesInVim = () => createEditorReference(app, [], 0).sections.flatMap(({ pages }) => pages);

  startExam(app, 'mock-a', 120, {});
  await type('\r', keys.f8);
  expect(frame()).toMatchSnapshot();

  await type('1');
  expect(copied()).toBe(app.exam.current?.lab.docs?.[0]?.url);
  await type(keys.f8, '\r');
  expect([app.docs.isOpen, listPagesInVim()]).toEqual([false, []]);

  await type(keys.f8, 'y');
  expect(app.docs.isOpen).toBe(true);
  await type(keys.escape, keys.f8);
  expect(app.docs.isOpen).toBe(true);
  expect(listPagesInVim()).not.toEqual([]);
});

it('inserts a manifest at the cursor of the built-in editor', async () => {
  const { frame, type } = await openLab(80, 24);
  await type('edit\r', keys.f8, '/claims', '\r');
  expect(frame()).toContain('Enter  Insert at cursor');
  await type('\r');
  expect(frame().split('\n').slice(1, 8)).toEqual([
    'apiVersion: v1',
    'kind: PersistentVolumeClaim',
    'metadata:',
    '  name: notes',
    'kind: Pod',
    'metadata:',
    '  name: web',
  ]);
});

it('opens without a page in a test, and forgets the search in the next one', async () => {
  const { app, deps, frame, type } = openTestApp(120, 30);
  const openTest = async (id: string): Promise<void> => {
    app.closeWork();
    Object.assign(deps.session.start(id), { kind: 'test' });
    app.work('lab', id);
    await type('', keys.f8);
  };
  await openTest('web');
  expect(frame()).not.toMatch(/A pod has containers|A claim asks/);
  await type('/claims');
  expect(frame()).toContain('A claim asks');
  await type(keys.ctrlC);
  app.docs.close();
  await openTest('role');
  expect(frame()).not.toMatch(/claims|A claim asks/);
});

it.each(['claims', 'network', '볼륨'])(
  'starts the search when "%s" is typed, also on an open page',
  { tags: ['nightly'] },
  async (word) => {
    const search = async (prefix: string): Promise<string[]> => {
      const { frame, type } = await openLab(80, 24);
      await type(keys.f8, ...prefix, ...word);
      const inList = frame();
      await type(keys.escape, '/costs', '\r', ...prefix, ...word);
      return [inList, frame()];
    };
    expect(await search('')).toEqual(await search('/'));
  },
);

it.each(['fix', 'xargs', 'fxy'])(
  'does not finish an exam when "%s" and Enter are typed on its list of tasks',
  async (word) => {
    const { app, deps, type } = openTestApp(80, 24);
    deps.session.exam.start('mock-a');
    app.navigate('exam');
    await type('');
    deps.typeAheadDelays.typing = 600_000;
    await type(...word, '\r');
    expect(deps.session.exam.isRunning).toBe(true);
  },
);

/** Opens a lab whose only page has a section to memorize, and a link below each section. */
async function openMarkedPage(closedFor: DocsReader | undefined, language = 'en') {
  const window = openTestApp(80, 30, { translations: loadTranslations(language) });
  const source = '{title: Disks, url: "https://k8s.io/disks/", search: disks, passages: [overview, repair]}';
  const page = loadPage(
    'storage/disks.md',
    `---\ntitle: Disks\nmemorize: [repair]\nsources: [${source}]\n---\nIntro.\n\n## Repair\n\n\`\`\`bash\nfsck\n\`\`\`\n`,
  );
  Object.assign(window.deps.session, {
    pages: new DocsCatalog({ pages: () => [page] }),
    areDocsSectionsClosed: (reader: DocsReader) => reader === closedFor,
  });
  window.deps.session.start('web');
  window.app.work('lab', 'web');
  await window.type('');
  return window;
}

it.each([
  ['atLab', 'en'],
  ['atLab', 'ko'],
  ['otherScreen', 'en'],
] as const)('shows a section to memorize in F8, the panel and vim, if closed for %s (%s)', async (reader, language) => {
  const { app, frame, type } = await openMarkedPage(reader, language);
  await type(keys.f8, '/fsck', '\r');
  expect(frame()).toMatchSnapshot('F8');

  await type(keys.escape);
  expect(frame()).toMatchSnapshot('panel');
  expect(createEditorReference(app, [], 0).sections.at(-1)?.pages).toMatchSnapshot('vim');
});

it('closes nothing on another screen while a test is open', async () => {
  const { app, frame, type } = await openMarkedPage('atLab');
  app.navigate('home');
  await type('', keys.f8, '/fsck', '\r');
  expect(frame()).toContain('┃ fsck');
});
