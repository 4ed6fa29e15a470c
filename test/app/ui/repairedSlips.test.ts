// Tests that a solved result describes a repaired mistake in the past tense, although its diagnosis was saved in the present.
import { expect, it } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { listSlipNotes } from '#app/ui/text/slips.ts';
import type { SlipSentence } from '#practice/labs/slips.ts';

const say = (key: string, params: SlipSentence['params']): SlipSentence => ({ key: `diagnosis.${key}`, params });
const subject = say('subject.object', { kind: 'Service', name: 'web' });
const field = say('state.field', { subject, setting: '`port: 81`' });

it.each([
  [say('item.fails', { state: field, item: 'item 2' }), 'Service web had `port: 81`.'],
  [say('verdict.stated', { state: field, value: '80' }), 'Service web had `port: 81`, but the task asked for 80.'],
  [say('verdict.none', { state: say('state.noField', { subject, setting: '`type`' }) }), 'Service web lacked `type`.'],
  [say('verdict.remove', { state: say('state.exists', { subject }) }), 'Service web differed from the task.'],
  [say('verdict.swapped', { subject, first: 'a', second: 'b' }), 'Service web differed from the task.'],
  [
    say('verdict.namespace', { subject, found: 'default', wanted: 'shop' }),
    'Service web was in namespace default, but it belongs in shop.',
  ],
  [say('origin.failed', { step: 'your `k expose`' }), 'Your `k expose` failed.'],
])('says what was wrong: %#', (mistake, text) => {
  const words = loadTranslations('en');
  const listTexts = (slips: Parameters<typeof listSlipNotes>[0]) =>
    listSlipNotes(slips, true, words).map((note) => note.text);
  expect(listTexts({ made: [], cleared: [], mistake })).toEqual([`You repaired: ${text}`]);
  expect(listTexts({ made: [{ kind: 'value', points: 0, count: 1, sentence: mistake }], cleared: [] })).toEqual([
    `You repaired: Wrong or missing value. ${text}`,
  ]);
});

it('says nothing about a mistake whose sentence names no place', () => {
  const mistake = say('item.check', { item: 'item 2' });
  expect(listSlipNotes({ made: [], cleared: [], mistake }, true, loadTranslations('en'))).toEqual([]);
});
