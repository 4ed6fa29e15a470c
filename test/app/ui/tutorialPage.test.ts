// Tests the page that Docs derives from a tutorial, where it is available, and the link to it after a lost test.
import { expect, it } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { toTutorialPage } from '#app/ui/text/tutorialPage.ts';
import { readBuiltInCatalog } from '../../practice/progress/study/catalog.ts';
import { Student } from '../../practice/progress/study/student.ts';

const catalog = readBuiltInCatalog();
const english = loadTranslations('en');
const gateway = catalog.tutorials.find(({ id }) => id === 'gateway')!;

it('has the text, the manifest, the commands, the edit, the explanation and the diagram, but no challenge', () => {
  const step = { id: 'a', title: 'A', text: 'Do it.', explanation: 'Done.', checks: [] };
  const first = {
    ...step,
    solution: 'vim t/a.yaml\nkubectl apply -f t/a.yaml',
    edit: '-a: 1\n+a: 2\n',
    diagram: 'a ─> b\n',
  };
  const second = { ...step, title: 'B', host: 'node01', solution: 'cat t/a.yaml' };
  const steps = [first, second, { ...step, challenge: true }] as const;
  const page = toTutorialPage({ ...gateway, summary: 'S.', files: { 't/a.yaml': 'a: 1\n' }, steps }, english);

  expect([page.id, page.title]).toEqual(['tutorial-gateway', 'Tutorial: The Gateway API']);
  expect(page.text.trimEnd().split('\n\n')).toEqual([
    'S.',
    ...['## A', 'Do it.', '```yaml\na: 1\n```', '```bash\nvim t/a.yaml\nkubectl apply -f t/a.yaml\n```'],
    ...['```diff\n-a: 1\n+a: 2\n```', 'Done.', '```text\na ─> b\n```'],
    ...['## B', 'Do it.', '```bash on node01\ncat t/a.yaml\n```', 'Done.'],
  ]);
});

it.each([
  ['en', /scroll up|\bLive\b/i, '## Create a Gateway'],
  ['ko', /스크롤|실시간 (화면|패널)/, '## 게이트웨이 생성하기'],
])('is in the language %s, and does not refer to the screen of the tutorial', (language, screen, heading) => {
  const translations = loadTranslations(language);
  const pages = catalog.tutorials.map((tutorial) => toTutorialPage(tutorial, translations));

  expect(toTutorialPage(gateway, translations).text).toContain(heading);
  expect(pages.flatMap(({ id, text }) => (screen.test(text.replace(/\blive\b/g, '')) ? id : []))).toEqual([]);
});

it('is closed in a test, and found by its skills otherwise', () => {
  const { session, store } = new Student({}, catalog);
  expect(session.listReadableTutorials('atLab', ['deployments']).map(({ id }) => id)).toEqual(['deployments', 'first']);

  store.changeProgress((draft) => {
    draft.opened = { lab: 'ts-kubelet-stopped', mode: 'test', hints: 0, before: { objects: {}, files: {} } };
  });
  expect(session.listReadableTutorials('atLab')).toEqual([]);
});

it('is linked from a lost test, also if the tutorial is finished', () => {
  const student = new Student({}, catalog);
  student.complete({ kind: 'tutorial', id: 'gateway' });
  const ids = [student.test('http-routes', { points: 70 }), student.test('helm')];

  expect(ids.map((id) => student.progress.findTutorialToReread('test', id)?.id)).toEqual(['gateway', undefined]);
});
