// Tests the diagnosis on the work screen: it follows the verdict, and a hint marks the evidence that the user finds.
import { expect, it, vi } from 'vitest';
import { listDiagnosisHints } from '#practice/session/hints/text.ts';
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
  const { hints } = listDiagnosisHints({ ...sampleDiagnosis, evidence }, deps.translations);
  let number = 0;
  vi.spyOn(deps.session, 'hint').mockImplementation(() => ({ text: '', ...hints[number], number: ++number, of: 3 }));
  await type(keys.f3, 'cat other slow\r');
  expect(frame()).toMatchSnapshot('where to look');
  await type('cat data slow\r');
  expect(frame()).toMatchSnapshot('found');
  await type(keys.f3, keys.f3);
  expect(frame()).toMatchSnapshot('repair');
});
