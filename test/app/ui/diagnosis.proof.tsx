// Tests the diagnosis on the work screen: it follows the verdict, and a hint marks the evidence that the user finds.
import { expect, it, vi } from 'vitest';
import { readPages } from '#app/content/labs.ts';
import { createLabCommandHandler, sandboxCommands } from '#app/ui/screens/lab/commands.ts';
import { hintHelp } from '#app/ui/screens/lab/help.ts';
import { joinParts } from '#app/ui/screens/work/fit.ts';
import { phrase } from '#practice/diagnosis/phrases.ts';
import type { DocsPage } from '#practice/labs/index.ts';
import { findPassage } from '#practice/labs/pages/passages.ts';
import type { PassageId } from '#practice/labs/pages/references.ts';
import { listResultHints } from '#practice/session/hints/result.ts';
import { describePlace } from '#practice/session/hints/text.ts';
import { hintAt } from '#practice/session/labs/help.ts';
import type { ReviewJob, ReviewJobResult } from '#practice/session/review/index.ts';
import { sampleDiagnosis } from '../../practice/diagnosis/sample.ts';
import { keys, openTestApp, waitForStableFrame } from './window.tsx';

async function openLab() {
  const window = openTestApp(80, 24);
  window.deps.session.start('web');
  window.app.work('lab', 'web');
  await window.type('');
  return window;
}

it('shows the verdict first, and accepts keys until the diagnosis arrives', async () => {
  const { deps, frame, type } = await openLab();
  let isDone = false;
  let finish = (_: ReviewJobResult): void => {};
  deps.background.runReviewJob = () =>
    new Promise((resolve) => {
      finish = resolve;
    });
  vi.spyOn(deps.session.reviews, 'openDiagnosis').mockReturnValue({
    read: () => ({ diagnosis: isDone ? sampleDiagnosis : undefined }),
    nextJob: () => (isDone ? undefined : ({ target: 'diagnosis' } as ReviewJob)),
    run: () => expect.unreachable('the job must run in the background'),
    accept() {
      isDone = true;
    },
  });
  await type(keys.f2, 'ls\r');
  expect(frame()).toMatchSnapshot('verdict');
  finish({});
  await waitForStableFrame();
  expect(frame()).toMatchSnapshot('diagnosis');
});

it("marks the line of the user's output that a hint has asked for", async () => {
  const { deps, frame, type } = await openLab();
  const evidence = { name: 'data', patterns: ['slow'] };
  const diagnosis = { ...sampleDiagnosis, evidence };
  const hints = [describePlace(diagnosis, deps.translations), ...listResultHints(diagnosis, deps.translations)];
  let number = 0;
  vi.spyOn(deps.session, 'hint').mockImplementation(() => hintAt(hints, ++number) ?? expect.unreachable());
  await type(keys.f3, 'cat other slow\r');
  expect(frame()).toMatchSnapshot('where to look');
  await type('cat data slow\r');
  expect(frame()).toMatchSnapshot('found');
  await type(keys.f3, keys.f3);
  expect(frame()).toMatchSnapshot('repair');
});

it('opens Docs at the passage of a hint', async () => {
  const { deps, frame, type } = await openLab();
  const page = readPages().find(({ id }) => id === 'storage-classes') as DocsPage;
  const section = { id: 'common-mistakes', heading: 'Common mistakes' };
  const passage = { page, section, term: 'provisioner' };
  vi.spyOn(deps.session.pages, 'all').mockReturnValue([page]);
  vi.spyOn(deps.session, 'hint').mockReturnValue({
    topic: 'rule',
    text: 'A rule.',
    passage,
    number: 1,
    of: 2,
    nextTopic: 'repair',
  });

  await type(keys.f3);
  expect(frame()).toMatchSnapshot('the rule');
  await type(keys.f8);
  expect(frame()).toMatch(/Common mistakes[\s\S]*provisioner must be/);
  expect(frame()).not.toContain('A StorageClass defines');
});

it.each([80, 40])('has one dim line of pointers at %i columns, and earlier hints are dim', (width) => {
  const { app } = openTestApp(80, 24);
  const [passage, ...furtherPassages] = ['helm#overview', 'rbac#check-permissions'].flatMap(
    (id) => findPassage(readPages(), id as PassageId) ?? [],
  );
  const solution = { actions: ['Correct the port'] };
  const hint = {
    text: 'The cause.',
    passage: furtherPassages[0],
    furtherPassages: passage && [passage],
    solution,
    number: 2,
    of: 2,
  };
  const style = app.textStyle(width);
  const theme = {
    ...style.theme,
    quiet: (text: string) => `\x1b[2m${text}\x1b[22m`,
    key: (text: string) => `\x1b[1m${text}\x1b[21m`,
  };
  const text = joinParts(hintHelp(app, hint, ['The way.']).render({ ...style, theme })).join('\n');
  const marks: Record<string, string> = { '[2m': '(', '[22m': ')', '[1m': '*', '[21m': '*' };

  expect(
    text
      .replaceAll('\x1b', '')
      .replace(/\[\d+m/g, (code) => marks[code] ?? '')
      .replaceAll(') (', ' '),
  ).toMatchSnapshot();
});

it('opens Docs once at the passage of each open item, and then where the user left off', async () => {
  const { app, deps, frame, type } = await openLab();
  const findOpenPassage = vi.spyOn(deps.session.pages, 'findOpenPassage');
  vi.spyOn(deps.session.pages, 'all').mockReturnValue(readPages());

  findOpenPassage.mockReturnValue(findPassage(readPages(), 'storage-classes#expand-a-volume'));
  await type(keys.f8);
  expect(frame()).toContain('Expand a volume');
  expect(frame()).not.toContain('A StorageClass defines');

  app.docs.reading = { page: readPages().find(({ id }) => id === 'helm') as DocsPage, words: [] };
  await type(keys.f8, keys.f8);
  expect(frame()).toContain('Helm installs');

  findOpenPassage.mockReturnValue(findPassage(readPages(), 'rbac#check-permissions'));
  await type(keys.f8, keys.f8);
  expect(frame()).toContain('kubectl auth can-i list pods');
});

it('goes back from a hint with one key', async () => {
  const { deps, frame, type } = await openLab();
  const step = { text: phrase('repair.reset'), command: 'cka-lab review --retry 4', retry: 4 };
  vi.spyOn(deps.session, 'hint').mockReturnValue({ topic: 'repair', text: '', repair: [step], number: 1, of: 1 });
  vi.spyOn(deps.session.reviews, 'findCurrent').mockReturnValue(7);
  vi.spyOn(deps.session.reviews, 'recordPresence').mockReturnValue();
  vi.spyOn(deps.session.reviews, 'validateRetry').mockReturnValue();
  const retry = vi.spyOn(deps.session.reviews, 'retry').mockReturnValue();

  await type(keys.f3);
  expect(frame()).toMatch(/Press Shift-Tab to go back\.[\s\S]* Shift-Tab Go back /);
  await type('\x1b[Z');
  expect(retry.mock.calls.map((call) => call.slice(0, 2))).toEqual([[7, 4]]);
});

it('accepts the commands that go back at the prompt', async () => {
  const { app } = await openLab();
  const review = vi.fn(() => ({ status: 0 }));
  const reset = vi.fn(() => ({ status: 0 }));
  const handle = createLabCommandHandler(app, { ...sandboxCommands(app), review, reset });
  const run = (line: string) => handle(line.split(' '), true, undefined, 80);

  expect(['review --retry 4', 'review', 'reset'].map(run)).toEqual([{ status: 0 }, { status: 0 }, { status: 0 }]);
  expect(review.mock.calls).toEqual([[4], [undefined]]);
  expect(reset).toHaveBeenCalledOnce();
  expect(run('review --retry x')).toEqual({
    status: 1,
    stderr: 'cka-lab: in the app, run `cka-lab review`, or `cka-lab review --retry NUMBER`\n',
  });
});

it('leaves the details of a hidden fault out of the hints of a result', () => {
  const { deps } = openTestApp(80, 24);
  const gap = { rule: ['A rule.'], details: ['A detail.'], passage: undefined };
  const hasDetails = (isHidden: boolean): boolean =>
    listResultHints({ ...sampleDiagnosis, gap, isHidden }, deps.translations).some(({ text }) => text === 'A detail.');

  expect([hasDetails(false), hasDetails(true)]).toEqual([true, false]);
});
