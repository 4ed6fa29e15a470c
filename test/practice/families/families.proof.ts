// What every registered family must satisfy without a cluster: variety, valid labs, the conventions and determinism.

import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { findConventionWarnings } from '#app/cli/text/labConventions.ts';
import { readPages, readSkills } from '#app/content/labs.ts';
import { curriculum } from '#practice/families/curriculum.ts';
import { TaskDraw } from '#practice/families/draw.ts';
import { listTaskFamilies } from '#practice/families/families.ts';
import { taskLevels } from '#practice/families/family.ts';
import type { GeneratedOptions } from '#practice/families/id.ts';
import { generateTask, outlineGeneratedTask } from '#practice/families/index.ts';
import { presentItems } from '#practice/families/text.ts';
import { isSafeguardsCheck } from '#practice/labs/checks/safeguards/spec.ts';
import { explainLab, type Lab, loadLab } from '#practice/labs/index.ts';
import { listPassageProblems } from '../labs/passageRules.ts';
import { tasksOfSeeds } from './seeds.ts';
import { listContradictions } from './statedValues.ts';

/** Passes the task through the loader of lab directories, which validates its checks and their expressions. */
function loadAsDirectory({
  files,
  solution,
  also,
  wrong,
  breaks: _,
  hintChecks: __,
  symptoms: ___,
  ...fields
}: Lab): void {
  const under = (directory: string, texts: Lab['files']) =>
    Object.entries(texts).map(([name, text]) => [`${directory}/${name}`, text]);
  // Only generated tasks have these fields, and the loader adds the check of the safeguards.
  const checks = fields.checks
    .filter((check) => !isSafeguardsCheck(check))
    .map((check) => ({ ...check, entries: undefined }));
  const written = Object.entries({ ...fields, checks }).filter(
    ([, value]) => !Array.isArray(value) || value.length > 0,
  );
  const texts = Object.fromEntries([
    ['lab.yaml', stringify(Object.fromEntries(written), { aliasDuplicateObjects: false })],
    ['solution.sh', solution],
    ...under('files', files),
    ...under('also', also),
    ...under('wrong', wrong),
  ]);
  loadLab(`${fields.domain}/${fields.id}`, texts, readPages(), readSkills());
}

/** A section whose title names one of these features is useful only if the solution has it. */
const documentedFeatures: readonly [section: RegExp, solution: RegExp][] = [
  [/liveness/, /livenessProbe/],
  [/readiness/, /readinessProbe/],
  [/startup/, /startupProbe/],
  [/HTTP request/, /httpGet/],
  [/TCP/, /tcpSocket/],
  [/environment variables/, /\benv(From)?\b/],
  [/through a Volume/, /volumeMounts/],
  [/Non-preempting/, /Never/],
  [/range of ports/, /endPort/],
  [/CertificateSigningRequest/, /CertificateSigningRequest/],
  [/long-lived/, /service-account-token/],
  [/scaling behavior/, /behavior/],
];

/** A solution that has one of these features needs a link to it. */
const featuresWithLinks: readonly [solution: RegExp, link: RegExp][] = [
  [/^ *livenessProbe/m, /Define a .*liveness/],
  [/^ *readinessProbe/m, /readiness probes/],
  [/^ *startupProbe/m, /with startup probes/],
  [/config .*(set-context|set-credentials)/, /Multiple Clusters/],
];

function listLinkProblems({ docs = [], solution, skills = [] }: Lab): string[] {
  const links = docs.map(({ title, section }) => `${title} ${section}`).join('\n');
  const isAboutFeatures = skills.includes('probes') || skills.includes('kubeconfig');
  return [
    ...docs.flatMap(({ section = '' }) =>
      documentedFeatures.some(([named, used]) => named.test(section) && !used.test(solution))
        ? `the solution does not need the section "${section}"`
        : [],
    ),
    ...featuresWithLinks.flatMap(([used, link]) =>
      isAboutFeatures && used.test(solution) && !link.test(links) ? `no link matches ${link}` : [],
    ),
  ];
}

function listWordingProblems(lab: Lab): string[] {
  const { task, hints } = lab;
  const explanation = explainLab({ ...lab, docs: [] }, hints);
  const hasList = /^2\. /m.test(task);
  return presentItems([
    hints.some((hint) => explanation.includes(hint)) && 'the explanation repeats a hint that was shown',
    explanation.trim() === '' && 'the explanation adds nothing to the hints',
    !hasList && /^1\. |\bthese \w+.*:$/m.test(task) && 'a single step is introduced as a list',
    /^(1\. )?Send .* instead\.$/m.test(task) && 'the first step ends with "instead"',
  ]);
}

function listTextProblems(lab: Lab): string[] {
  const { title, task, hints, explanation, also, wrong, checks, docs = [] } = lab;
  const prose = [title, task, ...hints, explanation, ...checks.map((check) => check.title)].join('\n');
  return [
    ...findConventionWarnings(lab),
    ...listContradictions(lab),
    ...listLinkProblems(lab),
    ...listPassageProblems(lab),
    ...listWordingProblems(lab),
    ...(prose.match(/.{0,30}(undefined|NaN|\[object |\w {2,}[a-z]+ [a-z]|\w ,|\w\.\.\s).{0,30}/g) ?? []),
    ...(hints.length < 2 || hints.includes('') ? ['there should be at least two hints, and no empty one'] : []),
    ...(docs.some(({ search }) => search) ? [] : ['a link should have a search term']),
    ...Object.entries({ ...also, ...wrong }).flatMap(([name, text]) =>
      /^# [A-Z`].*\.\n./.test(text) ? [] : `${name} should start with a comment that is a sentence`,
    ),
  ].map((problem) => `${lab.id}: ${problem}`);
}

function expectWellFormed(tasks: readonly GeneratedOptions[], loadedCount: number): void {
  const labs = tasks.map(generateTask);
  expect(labs.flatMap(listTextProblems)).toEqual([]);
  for (const lab of labs.slice(0, loadedCount)) loadAsDirectory(lab);
  // A saved task is JSON.
  expect(JSON.parse(JSON.stringify(tasks.map(generateTask)))).toEqual(labs);
}

for (const family of listTaskFamilies())
  describe(family.id, () => {
    const outlines = tasksOfSeeds(family.id, 1, 900).map(outlineGeneratedTask);
    const countShapes = (some: typeof outlines): number => new Set(some.map(({ shape }) => shape)).size;

    it('draws at least 6 goals and 30 shapes', () => {
      const goals = new Set(outlines.map(({ goal }) => goal));
      expect([...goals].sort()).toEqual(family.goals.map(({ id }) => id).sort());
      expect(goals.size).toBeGreaterThanOrEqual(6);
      expect(countShapes(outlines)).toBeGreaterThanOrEqual(30);
    });

    it('has at least seven shapes in 95% of the draws of nine tasks across the levels', () => {
      const draw = new TaskDraw('nine tasks');
      const byLevel = taskLevels.map((level) => outlines.filter(({ difficulty }) => difficulty === level));
      const counts = Array.from({ length: 1000 }, () =>
        countShapes(byLevel.flatMap((some) => [draw.pick(some), draw.pick(some), draw.pick(some)])),
      );
      expect(counts.filter((count) => count >= 7).length).toBeGreaterThanOrEqual(950);
    });

    it('declares the skills that its tasks test, and the domain of most', () => {
      expect([...new Set(outlines.flatMap(({ skills = [] }) => skills))].sort()).toEqual(family.skills.toSorted());
      expect(outlines.filter(({ domain }) => domain === family.domain).length).toBeGreaterThan(outlines.length / 2);
    });

    it('generates valid, repeatable labs that follow the conventions', () =>
      expectWellFormed(tasksOfSeeds(family.id, 1, 6), 3));

    it('does so for 200 seeds', { tags: ['nightly'] }, () => expectWellFormed(tasksOfSeeds(family.id, 1, 200), 60));
  });

it('has the skills of labs/skills.yaml (run `npx tsx scripts/curriculum.ts` after a change)', () => {
  expect(curriculum.flatMap(([domain, competency, ids]) => ids.map((id) => ({ id, domain, competency })))).toEqual(
    readSkills().map(({ id, domain, competency }) => ({ id, domain, competency })),
  );
});
