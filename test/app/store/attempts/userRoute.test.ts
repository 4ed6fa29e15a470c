// One mistake of each kind on the user's route: typed in a terminal, submitted, diagnosed, saved and hinted at. The proofs
// in this directory have the other cases.
import { expect, it } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { formatPhrases } from '#practice/diagnosis/phrases.ts';
import { formatWholeHint } from '../../../practice/session/hints/format.ts';
import { AttemptFixture } from './fixture.ts';
import { reviewLabs } from './reviewLab.ts';

const words = loadTranslations('en');
const create = 'kubectl create configmap offers -n shop';
const answer = 'echo done > answer.txt';

it.each([
  ['a missing -n', ['kubectl create configmap offers', answer]],
  ['a failed command', [`${create} --from-literal`, answer]],
  ['a manifest that was never applied', [`${create} --dry-run=client -o yaml > offers.yaml`, answer]],
  ['a forbidden deletion', [create, 'kubectl delete configmap prices -n shop', answer]],
])('names %s, saves its slip, and leads to its repair', async (_, lines) => {
  const user = new AttemptFixture(reviewLabs);
  const { session, store } = user;
  session.startTest('wl-offers');
  await user.type(...lines);
  const { diagnosis, points } = session.reviews.addDiagnosis(session.submit());
  const slips = store.readProgress().attempts[0]?.slips?.map((slip) => `${slip.kind} ${slip.points}`);

  const screen = [`${points} points. Slips: ${slips}`, formatPhrases(diagnosis?.what ?? [], words)];
  screen.push(formatWholeHint(session.hint(words)));
  expect(screen.join('\n').replace(/\d:\d\d/g, '0:00')).toMatchSnapshot();
});
