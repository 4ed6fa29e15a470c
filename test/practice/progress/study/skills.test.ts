// Tests the list of skills, and the skills that the built-in content names.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readDrills, readIncidentCatalog, readLabs, readPages, readSkills, readTutorials } from '#app/content/labs.ts';
import { layerSkills } from '#practice/labs/incidents/layers.ts';
import { createLabTemplate, type Lab, loadFault, loadLab, loadSkills } from '#practice/labs/index.ts';
import { StudyModel } from '#practice/progress/study/index.ts';
import { requireLabById } from '#practice/session/labs/selection.ts';
import { Student } from './student.ts';

const skills = readSkills();
const idsOf = (items: readonly { id: string }[]): string[] => items.map(({ id }) => id);

it('every built-in lab, drill, fault, tutorial and page names its skills', () => {
  const all = [...readLabs(), ...readDrills(), ...readIncidentCatalog().faults, ...readTutorials(), ...readPages()];
  // A skill would offer the glossary for its tasks.
  expect(idsOf(all.filter((item) => !item.skills?.length))).toEqual(['glossary']);
  expect(idsOf(skills)).toEqual(expect.arrayContaining(Object.values(layerSkills).flat()));
});

it('the skills and the labs have the same competencies, and the main skill of a lab is in its domain', () => {
  const competenciesOf = (items: readonly Pick<Lab, 'domain' | 'competency'>[]): Set<string> =>
    new Set(items.map(({ domain, competency }) => `${domain}: ${competency}`));
  expect(competenciesOf(skills)).toEqual(competenciesOf(readLabs()));
  const mainDomainOf = (lab: Lab) => skills.find(({ id }) => id === lab.skills?.[0])?.domain;
  expect(idsOf(readLabs().filter((lab) => mainDomainOf(lab) !== lab.domain))).toEqual([]);
});

it('every skill has a lab and a page', () => {
  const lacking = (items: readonly Pick<Lab, 'skills'>[]): string[] =>
    idsOf(skills).filter((id) => !items.some((item) => item.skills?.includes(id)));
  expect([lacking(readLabs()), lacking(readPages())]).toEqual([[], []]);
});

function loadTemplateWith(line: string): Lab {
  const files = createLabTemplate('mine', 'workloads-scheduling');
  const text = (files['lab.yaml'] as string).replace(/^ +skills:.*\n/gm, '').replace(/^skills:.*\n/m, line);
  return loadLab('labs/workloads-scheduling/mine', { ...files, 'lab.yaml': text }, undefined, skills);
}

it('reports an unknown skill with its position', () => {
  expect(() => loadTemplateWith('skills: [rbac, rolouts]\n')).toThrow(
    'labs/workloads-scheduling/mine/lab.yaml:6:16: labs/skills.yaml has no skill "rolouts". Did you mean rollouts?',
  );
});

it('reports a duplicate skill', () => {
  expect(() => loadSkills('skills.yaml', 'storage:\n  One: {a: A}\n  Two: {a: B}\n')).toThrow(
    'skills.yaml:3:9: duplicate skill id "a"',
  );
});

it('an incident trains the skills of its faults', () => {
  const student = new Student();
  student.test('incident-1-dns-1');
  const tested = student.progress.readiness().skills.filter((skill) => skill.tested);
  const { incident } = requireLabById(student.store, 'incident-1-dns-1');
  const fault = student.store.incidents().faults.find(({ id }) => id === incident?.faults[0]?.id);
  expect(new Set(idsOf(tested))).toEqual(new Set(fault?.skills));
});

it('a lab without skills has those of its competency, and a fault has those of its layer', () => {
  expect(new StudyModel(new Student().store).skillsOf(loadTemplateWith(''))).toEqual(['deployments', 'rollouts']);
  const file = 'labs/incidents/faults/dns/cluster-zone.yaml';
  const text = readFileSync(file, 'utf8').replace(/^skills:.*\n/m, '');
  expect(loadFault(file, text, readIncidentCatalog().applications, skills).skills).toEqual(['dns-failures']);
});
