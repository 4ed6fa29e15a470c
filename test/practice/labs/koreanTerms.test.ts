// Tests that searches find English content by Korean terms.
import { expect, it } from 'vitest';
import { readLabs, readPages } from '#app/content/labs.ts';
import { translateKoreanTerms } from '#practice/labs/index.ts';
import { searchPages } from '#practice/labs/pages/search.ts';
import { filterLabs } from '#practice/session/index.ts';

it.each([
  ['파드', 'pod'],
  ['파드를 노드에', 'pod node'],
  ['네트워크폴리시', 'network policy'],
  ['etcd백업', 'etcd backup'],
  ['디플로', 'deployment'],
  ['롤백', 'rollback'],
  ['잡채 taint', '잡채 taint'],
])('translates %s', (query, expected) => {
  expect(translateKoreanTerms(query)).toBe(expected);
});

it('finds the same labs and pages as the English term', () => {
  const labs = readLabs().map((lab) => ({ lab, state: 'new' as const, record: undefined }));
  const find = (query: string): string[][] => [
    filterLabs(labs, { query }).map(({ lab }) => lab.id),
    searchPages(readPages(), query).map(({ page }) => page.id),
  ];
  expect(find('테인트')).toEqual(find('taint'));
  expect(find('테인트').map((ids) => ids.length > 0)).toEqual([true, true]);
});
