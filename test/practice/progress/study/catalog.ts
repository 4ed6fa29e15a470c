// The catalogs from which a simulated student is taught: the built-in content, and a fixed selection of it.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import {
  readDrills,
  readExams,
  readIncidentCatalog,
  readLabs,
  readPages,
  readSkills,
  readTutorials,
} from '#app/content/labs.ts';
import type { Drill, Tutorial } from '#practice/labs/index.ts';
import { findOpenMiss, type GeneratedTaskSource, groupRunsByDrill } from '#practice/progress/study/index.ts';
import type { StudySources } from '#practice/progress/study/sources.ts';
import { isSprintDrill } from '#practice/progress/study/sprints.ts';
import { drawSprint } from '#practice/session/drills/rounds.ts';

export const readBuiltInCatalog = () => ({
  labs: readLabs(),
  drills: readDrills(),
  exams: readExams(),
  incidents: readIncidentCatalog(),
  pages: readPages(),
  skills: readSkills(),
  tutorials: readTutorials(),
});

export type StudyCatalog = ReturnType<typeof readBuiltInCatalog> & { generatedTasks?: GeneratedTaskSource };

const outlines: Record<string, { id: string }[]> = parse(
  readFileSync(join(import.meta.dirname, 'catalog.yaml'), 'utf8'),
);

/** Returns the items that a section of catalog.yaml lists, with the fields that it gives them. */
function select<Item extends { id: string }>(section: string, items: readonly Item[]): Item[] {
  return (outlines[section] ?? []).map((outline) => {
    const item = items.find(({ id }) => id === outline.id);
    if (!item) throw new Error(`catalog.yaml lists ${outline.id} under ${section}, but it does not exist`);
    return { ...item, ...outline };
  });
}

const shapesPerSkill = 8;

/** The test of a tutorial is any task of the fake family of one of its skills. */
const declareFakeTest = ({ skills }: Tutorial): Pick<Tutorial, 'test' | 'testChoices'> => ({
  test: skills.map((skill) => `gen-${skill}/goal`),
  testChoices: Array.from({ length: shapesPerSkill }, (_, i) => String(i)),
});

function selectFixedCatalog({ labs, drills, exams, incidents, pages, skills, tutorials }: StudyCatalog): StudyCatalog {
  return {
    labs: select('labs', labs),
    drills: select('drills', drills),
    exams: select('exams', exams),
    incidents: {
      applications: select('applications', incidents.applications),
      faults: select('faults', incidents.faults),
      distractions: select('distractions', incidents.distractions),
    },
    pages: select('pages', pages),
    skills: select('skills', skills),
    tutorials: select('tutorials', tutorials).map((tutorial) => ({ ...tutorial, ...declareFakeTest(tutorial) })),
  };
}

/** One family for each skill that no incident tests, with IDs such as `gen-rbac-2-7`. The seed decides the shape. */
function createFakeFamilies(skills: StudyCatalog['skills']): GeneratedTaskSource {
  const covered = new Map(
    skills
      .filter(({ id, domain }) => domain !== 'troubleshooting' || id === 'output-formats')
      .map((skill) => [skill.id, skill]),
  );
  const shapeOf = (skill: string, seed: number): string => `gen-${skill}/goal/${seed % shapesPerSkill}`;
  return {
    families: [...covered.keys()].map((skill) => ({ id: `gen-${skill}`, skills: [skill] })),
    outline(id) {
      const [, name = '', seed] = /^gen-(.+)-2-(\d+)$/.exec(id) ?? [];
      const skill = covered.get(name);
      return skill && { ...skill, id, skills: [name], difficulty: 2, minutes: 5, shape: shapeOf(name, Number(seed)) };
    },
  };
}

const selected = selectFixedCatalog(readBuiltInCatalog());

/** Plans over this catalog stay the same when content or a task family is added, retitled or given another target time. */
export const fixedCatalog = { ...selected, generatedTasks: createFakeFamilies(selected.skills) };

export function listRoundDrills(sources: StudySources, name: string): Drill[] {
  const drills = sources.drills();
  if (name === 'missed') {
    const runs = groupRunsByDrill(sources.readProgress().drills);
    return drills.filter((drill) => findOpenMiss(drill, runs.get(drill.id) ?? []));
  }

  const ids =
    sources.tutorials().find(({ id }) => name === `tutorial-${id}`)?.drills ??
    (name === 'sprint' ? drawSprint(drills.filter(isSprintDrill), sources.now()).ids : [name]);
  return drills.filter(({ id, group }) => ids.includes(id) || group === name);
}
