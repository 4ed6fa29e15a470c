// Opens the data of the newest save format. upgrades.proof.ts has the others.
import { describe, it } from 'vitest';
import { expectExamKept, expectLabKept, savedArchives } from './upgrades.ts';

describe.each(savedArchives.slice(0, 1))('the data of %s', (file) => {
  it('keeps its progress and its open lab', () => expectLabKept(file));
  it('finishes its exam with the same score', () => expectExamKept(file));
});
