// Tests that the lab schema for editors matches the loader, and that labs follow the conventions. The proof tests
// verify each lab's correctness.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { findConventionWarnings, findLinkWarnings, findTermWarnings } from '#app/cli/text/labConventions.ts';
import { readDrills, readLabs, readPages } from '#app/content/labs.ts';
import { listTaskFamilies } from '#practice/families/families.ts';
import { generateTask } from '#practice/families/index.ts';
import { type Lab, labSchema } from '#practice/labs/index.ts';

const root = join(import.meta.dirname, '..', '..', '..', 'labs');

it("lab.schema.json matches the loader's schema (run `npx tsx scripts/schemas.ts` after a change)", () => {
  expect(JSON.parse(readFileSync(join(root, 'lab.schema.json'), 'utf8'))).toEqual(
    JSON.parse(JSON.stringify(labSchema())),
  );
});

it.each(readLabs().map((lab) => [lab.id, lab] as const))('%s declares its schema for editors', (id, { domain }) => {
  expect(readFileSync(join(root, domain, id, 'lab.yaml'), 'utf8').split('\n')[0]).toBe(
    '# yaml-language-server: $schema=../../lab.schema.json',
  );
});

it.each(readLabs().map((lab) => [lab.id, lab] as const))('%s follows the conventions for text', (_id, lab) => {
  expect(findConventionWarnings(lab)).toEqual([]);
});

it.each(readLabs().map((lab) => [lab.id, lab] as const))('%s has scripts that learners can use', (_id, lab) => {
  const scripts = [...Object.entries(lab.wrong), ...Object.entries(lab.also)];
  expect(scripts.filter(([, text]) => !text.startsWith('# ')).map(([name]) => name)).toEqual([]);
  // The hosts of the exam may not have jq.
  expect(lab.solution).not.toMatch(/\bjq\b/);
});

/** Matches a manifest, a YAML patch, or volumes that are appended to a manifest. */
const manifestPattern = /^ *(apiVersion: |spec:$|volumes:$)/m;

const lacksExampleLink = ({ solution, docs = [] }: Lab): boolean =>
  manifestPattern.test(solution) && !docs.some(({ search, section }) => search && section);

it('labs whose solution has a manifest link to an example', () => {
  const ids = readLabs()
    .filter(lacksExampleLink)
    .map(({ id }) => id);
  // Their only manifest is a custom resource that the documentation allowed in the exam does not cover.
  expect(ids.sort()).toEqual(['ca-cert-manager-subject', 'ca-helm-operator-resource']);
});

it.each(listTaskFamilies())('generated $id tasks whose solution has a manifest link to an example', ({ id, goals }) => {
  const levels = new Set(goals.flatMap((goal) => goal.levels));
  const tasks = [...levels].flatMap((level) =>
    Array.from({ length: 10 }, (_, seed) => generateTask({ family: id, level, seed })),
  );
  expect(tasks.filter(lacksExampleLink).map((task) => task.id)).toEqual([]);
});

it('lab titles are unique', () => {
  const titles = readLabs().map(({ title }) => title);
  expect(titles.filter((title, i) => titles.indexOf(title) !== i)).toEqual([]);
});

it.each(readPages())('the page $id uses standard terms and allowed links', ({ title, text, docs }) => {
  expect([...findTermWarnings([title, text]), ...findLinkWarnings(docs)]).toEqual([]);
});

it('drills use standard terms', () => {
  const warnings = readDrills().flatMap(({ id, goal, checks }) =>
    findTermWarnings([goal, checks]).map((warning) => `${id}: ${warning}`),
  );
  expect(warnings).toEqual([]);
});
