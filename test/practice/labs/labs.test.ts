// Tests that the lab schema for editors matches the loader, and that labs follow the conventions. The proof tests
// verify each lab's correctness.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { allLabVariants, labSchema, taskHosts } from '#practice/labs/index.ts';
import { readDrills, readLabs, readPages } from '#app/content/labs.ts';
import { renderMarkdown } from '#app/ui/text/markdown.ts';
import { createTheme } from '#app/ui/text/theme.ts';

const root = join(import.meta.dirname, '..', '..', '..', 'labs');

it("lab.schema.json matches the loader's schema (regenerate it with writeSchema.ts)", () => {
  expect(JSON.parse(readFileSync(join(root, 'lab.schema.json'), 'utf8'))).toEqual(
    JSON.parse(JSON.stringify(labSchema())),
  );
});

it.each(readLabs().map((lab) => [lab.id, lab] as const))('%s declares its schema for editors', (id, { domain }) => {
  expect(readFileSync(join(root, domain, id, 'lab.yaml'), 'utf8').split('\n')[0]).toBe(
    '# yaml-language-server: $schema=../../lab.schema.json',
  );
});

it.each(readLabs().map((lab) => [lab.id, lab] as const))(
  'every check of %s explains in one sentence why it matters',
  (_id, { checks }) => {
    expect(
      checks.filter(({ why = '' }) => why.length > 130 || !why.endsWith('.')).map(({ id, why }) => `${id}: ${why}`),
    ).toEqual([]);
  },
);

const labs = readLabs().map((lab) => [lab.id, lab] as const);

it.each(labs)('the header of %s names each host that the solution needs', (_id, shape) => {
  for (const lab of allLabVariants(shape)) {
    const needed = [...lab.solution.matchAll(/\bssh (\w+)/g)].map(([, name]) => name as string);
    expect(needed.filter((name) => !taskHosts(lab).includes(name))).toEqual([]);
  }
});

it.each(labs)("the task of %s has the exam's shape and fits in 18 rows", (_id, shape) => {
  expect(shape.title).not.toContain('__');
  expect(shape.task).toMatch(/^(\*\*Context\*\*\n\n[\s\S]+\n\n)?\*\*Task\*\*\n\n/);
  expect(shape.task).not.toMatch(/working directory|`ssh /);
  for (const { task } of allLabVariants(shape))
    expect(renderMarkdown(task, 80, createTheme(0)).length).toBeLessThanOrEqual(18);
});

it('lab titles are unique', () => {
  const titles = readLabs().map(({ title }) => title);
  expect(titles.filter((title, i) => titles.indexOf(title) !== i)).toEqual([]);
});

it.each([...readLabs(), ...readPages()].map(({ id, docs }) => [id, docs ?? []] as const))(
  '%s links to documentation that the exam allows',
  (_id, docs) => {
    expect(docs.length).toBeGreaterThan(0);
    for (const { url } of docs)
      expect(url).toMatch(/^https:\/\/(kubernetes\.io\/docs|helm\.sh\/docs|gateway-api\.sigs\.k8s\.io)\//);
  },
);

/** Everyday words that must not replace a standard term, such as "recreate", "fix", "directory" or "DNS server". */
const nonStandardTerms =
  /\b(anew|mend(s|ed)?|whoever|somebody|nobody|anybody|folders?|name servers?|lies in|for ever|practise)\b/gi;

it('labs, drills and pages use standard terms', () => {
  const texts = [
    ...readLabs().map(({ id, title, task, hints, checks, explanation, solution, also, wrong }) => ({
      id,
      title,
      task,
      hints,
      checks,
      explanation,
      solution,
      also,
      wrong,
    })),
    ...readDrills().map(({ id, goal, checks }) => ({ id, goal, checks })),
    ...readPages().map(({ id, title, text }) => ({ id, title, text })),
  ];
  const found = texts.flatMap(({ id, ...rest }) =>
    (JSON.stringify(rest, (key, value) => (key === 'id' ? undefined : value)).match(nonStandardTerms) ?? []).map(
      (word) => `${id}: ${word}`,
    ),
  );
  expect(found).toEqual([]);
});
