// Tests the hints of short chains, and the rule by which the proofs judge a series of hints.
import { expect, it } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { listChainHints } from '#practice/session/hints/result.ts';
import { sentence, step } from '#practice/why/steps.ts';
import { listHintProblems } from './growth.ts';

const command = 'Read the output of this command:\n\n```\nkubectl get service duo\n```';

it.each([
  [['Something still fails.', 'It is paused.'], 'hint 1 is empty'],
  [['Service duo has the ports 80/TCP.', command, 'Add a port.'], 'hint 2 says less'],
  [[command, command], 'hint 2 adds nothing'],
])('rejects %j', (hints, problem) => {
  expect(listHintProblems(hints)).toEqual([problem]);
});

const text = sentence('objects.missing', { kind: 'Node', name: 'cause' });
const cause = { text, where: [{ kind: 'Node', name: 'cause' }] };
const link = (name: string, shown = name) =>
  step(sentence('objects.missing', { kind: 'Node', name }), `kubectl get node ${shown}`, '');

it.each([
  ['no link', [], ['cause']],
  ['only its cause', [step(text, 'kubectl get nodes', '')], ['where', 'cause']],
  ['one link', [link('a')], ['where', 'cause']],
  ['two links that one command shows', [link('a'), link('b', 'a')], ['where', 'cause']],
  ['two links', [link('a'), link('b')], ['where', 'cause']],
])('gives growing hints for a chain with %s', (_, steps, topics) => {
  const hints = listChainHints({ steps, cause }, 'base', loadTranslations('en'));
  expect(hints.map(({ topic }) => topic)).toEqual(topics);
  expect(listHintProblems(hints.map((hint) => hint.text))).toEqual([]);
});
