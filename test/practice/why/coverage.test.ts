// Fails for a sentence of `why` that no case produces. Most cases are one row in rareMistakes.ts.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { loadLanguages } from '#app/content/translations.ts';
import { readProducedSentences } from './sentences.ts';

/** Lower this when you remove a known gap. Never raise it. */
const gapCount = 59;

const knownGaps: string[] = JSON.parse(readFileSync(new URL('knownGaps.json', import.meta.url), 'utf8'));

it('has a case for every sentence, except for the known gaps', () => {
  const produced = new Set(readProducedSentences());
  // `output` and `hints` are the text around a chain, and a `Without` variant words an empty list.
  const sentences = Object.keys(new Map(loadLanguages()).get('en') ?? {})
    .filter((key) => /^why\.(?!output\.|hints\.)/.test(key) && !/Without[A-Z]/.test(key))
    .map((key) => key.replace(/^why\.|\.(one|other)$/g, ''));
  expect([...new Set(sentences)].filter((key) => !produced.has(key)).sort()).toEqual(knownGaps);
});

it('has no more known gaps than before', () => {
  expect(knownGaps).toHaveLength(gapCount);
});
