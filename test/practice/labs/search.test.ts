// Tests searching the labs, and the lines that a documentation search shows.
import { describe, expect, it } from 'vitest';
import { readLabs, readPages } from '#app/content/labs.ts';
import { type Lab, searchPages } from '#practice/labs/index.ts';
import { pickUnambiguousPage } from '#practice/labs/pages/search.ts';
import { filterLabs, type LabSummary, previewLab } from '#practice/session/index.ts';

const summarize = (lab: Lab): LabSummary => ({ lab, state: 'new', record: undefined });
const labs = readLabs().map(summarize);
const find = (query: string, among = labs): string[] => filterLabs(among, { query }).map(({ lab }) => lab.id);

describe('the bundled labs', () => {
  it.each(['networkpolicy', 'pvc', 'taint', 'serviceaccount', 'jsonpath', 'etcdctl'])(
    '%s finds every lab whose task or commands contain it',
    (word) => {
      const pattern = new RegExp(`\\b${word}\\b`, 'i');
      const expected = labs.filter(({ lab }) => pattern.test(lab.task + lab.solution.replace(/^\s*#.*/gm, '')));
      expect(expected).not.toEqual([]);
      expect(find(word)).toEqual(expect.arrayContaining(expected.map(({ lab }) => lab.id)));
    },
  );

  it.each([
    ['netpol', 'NetworkPolicies'],
    ['pvcs', 'persistentvolumeclaim'],
    ['sa', 'serviceaccounts'],
    ['taint', 'taints'],
  ])('%s and %s find the same labs', (one, other) => {
    expect(find(one)).toEqual(find(other));
  });

  it('a domain selects exactly its labs', () => {
    expect(find('storage')).toEqual(labs.filter(({ lab }) => lab.domain === 'storage').map(({ lab }) => lab.id));
  });

  it('every lab is found by its ID, and its preview has no placeholders', () => {
    expect(labs.filter((summary) => find(summary.lab.id, [summary]).length === 0)).toEqual([]);
    expect(labs.map((summary) => previewLab(summary).task).filter((task) => /__[A-Z_]+__/.test(task))).toEqual([]);
  });
});

it.each([
  ['networkpolicy', 'k get netpol,svc', true],
  ['service', 'k get netpol,svc', true],
  ['deployment', 'k rollout status deploy/web', true],
  ['sc', 'Use the storage class fast.', true],
  ['affinity', 'nodeAffinity: {}', true],
  ['--sort-by', 'k top pod --sort-by=cpu', true],
  ['pv', 'k get pvc', false],
  ['sa', 'echo same', false],
  ['node', 'echo no', false],
  ['taint', '# A taint is not the cause.', false],
  ['(.*', 'echo', false],
])('%s in "%s": %s', (query, solution, isFound) => {
  const lab = { ...(labs[0] as LabSummary).lab, id: 'x', title: '', competency: '', task: '', solution };
  expect(find(query, [summarize({ ...lab, domain: 'storage' })])).toEqual(isFound ? ['x'] : []);
});

it('a documentation search shows a table row as its cells, and code unchanged', () => {
  const text = '| Area | Kind | Note |\n|---|---|---|\n| network | `Widget` | |\n\n```bash\nls `pwd` | wc\n```\n';
  const page = { ...(readPages()[0] as ReturnType<typeof readPages>[number]), text };
  expect(['widget', 'pwd'].map((word) => searchPages([page], word)[0]?.line)).toEqual([
    'network · Widget',
    'ls `pwd` | wc',
  ]);
});

it.each([
  ['rolebinding subjects', 'rbac'],
  ['node', undefined],
  ['node zeppelin', undefined],
])('opens a page for %j only if no other one matches as well', (query, id) => {
  const found = searchPages(readPages(), query);

  expect(found.length).toBeGreaterThan(1);
  expect(pickUnambiguousPage(found)?.page.id).toBe(id);
});
