// Loads the bundled labs, exams, drills, tutorials and documentation pages from disk.
import { basename, dirname, join, relative } from 'node:path';
import { maxPageBytes } from '#lib/limits.ts';
import {
  type DocsPage,
  type Drill,
  declaredReleaseOf,
  drillGroups,
  type ExamPlan,
  type IncidentCatalog,
  isTutorial,
  type Lab,
  loadDistraction,
  loadDrills,
  loadExam,
  loadFault,
  loadIncidentApplication,
  loadLab,
  loadPage,
  loadSkills,
  pageGroups,
  pinRelease,
  type Skill,
  type Tutorial,
  withReleaseValues,
} from '#practice/labs/index.ts';
import { readLabFiles, readText } from '#practice/labs/scenarios/directory.ts';
import { isStrayPath } from '#practice/labs/scenarios/sourceFiles.ts';
import type { Release } from '#releases/index.ts';
import { createContentReader, getPrebuiltContent, packageDirectory } from './packageFolder.ts';
import { getChosenRelease } from './release.ts';
import { openScenarioDirectory, readSources } from './scenarioDirectory.ts';

const labsDirectory = (): string => join(packageDirectory(), 'labs');

function listSubdirectories(path: string): string[] {
  const entries = openScenarioDirectory(path).list('') ?? [];
  return entries
    .flatMap(({ name, isDirectory }) => (isDirectory && !isStrayPath(name) ? [join(path, name)] : []))
    .sort();
}

/** Reads the files of a lab, keyed by relative path. */
export const readLabSources = (path: string): Record<string, string> => readLabFiles(openScenarioDirectory(path));

const pagesDirectory = (root: string = labsDirectory()): string => join(root, 'pages');

const incidentsDirectory = (): string => join(labsDirectory(), 'incidents');

const tutorialsDirectory = (): string => join(labsDirectory(), 'tutorials');

const examsDirectory = (): string => join(labsDirectory(), 'exams');

const drillsDirectory = (): string => join(labsDirectory(), 'drills');

const skillsFile = (): string => join(labsDirectory(), 'skills.yaml');

export const loadSkillList = (): readonly Skill[] =>
  loadSkills('labs/skills.yaml', readText(openScenarioDirectory(labsDirectory()), 'skills.yaml') ?? '');

/** Loads the documentation pages, sorted by group order and then by title. */
export const loadPages = (root: string = labsDirectory()): readonly DocsPage[] => {
  const order = Object.keys(pageGroups);
  const pages = readSources(pagesDirectory(root), '.md', maxPageBytes).map(([path, text]) =>
    loadPage(`labs/pages/${path}`, text, readSkills()),
  );
  return pages.sort((a, b) => order.indexOf(a.group) - order.indexOf(b.group) || a.title.localeCompare(b.title, 'en'));
};

/** Loads every lab from its directory, ordered by domain and then by directory name. */
export const loadLabs = (): readonly Lab[] => {
  const root = labsDirectory();
  const pages = loadPages();
  return listSubdirectories(root)
    .filter((directory) => ![pagesDirectory(), incidentsDirectory(), tutorialsDirectory()].includes(directory))
    .flatMap(listSubdirectories)
    .map((directory) =>
      loadLab(relative(dirname(root), directory).replaceAll('\\', '/'), readLabSources(directory), pages, readSkills()),
    );
};

/** Loads the YAML files of a directory in name order. */
function loadFiles<Item>(directory: string, load: (file: string, text: string) => Item): Item[] {
  return readSources(directory, '.yaml').map(([name, text]) => load(`labs/${basename(directory)}/${name}`, text));
}

export const loadExams = (): readonly ExamPlan[] => loadFiles(examsDirectory(), loadExam);

/** Loads the drills, with their groups in teaching order. */
export const loadDrillGroups = (): readonly Drill[] => {
  const order = Object.keys(drillGroups);
  return loadFiles(drillsDirectory(), (file, text) => loadDrills(file, text, readSkills()))
    .flat()
    .sort((a, b) => order.indexOf(a.group) - order.indexOf(b.group));
};

/** Loads the applications, faults and distractions of incidents, each in path order. */
export function loadIncidentCatalog(): IncidentCatalog {
  const load = <Item>(name: string, loadFile: (file: string, text: string) => Item): Item[] =>
    readSources(join(incidentsDirectory(), name), '.yaml').map(([path, text]) =>
      loadFile(`labs/incidents/${name}/${path}`, text),
    );
  const applications = load('applications', loadIncidentApplication);
  return {
    applications,
    faults: load('faults', (file, text) => loadFault(file, text, applications, readSkills())),
    distractions: load('distractions', (file, text) => loadDistraction(file, text, applications)),
  };
}

/** Loads the tutorials in teaching order. */
export const loadTutorials = (): readonly Tutorial[] =>
  listSubdirectories(tutorialsDirectory())
    .map((directory) => {
      const name = `labs/tutorials/${basename(directory)}`;
      const lab = loadLab(name, readLabSources(directory), undefined, readSkills());
      if (!isTutorial(lab)) throw new Error(`${name}/lab.yaml: \`kind: tutorial\` is missing`);
      return lab;
    })
    .sort((a, b) => a.order - b.order);

/** Adapts content to a release, by default the one that the user has chosen, and caches the result. */
function createReleaseReader<Item>(
  read: () => readonly Item[],
  adapt: (item: Item, release: Release) => Item,
): (release?: Release) => readonly Item[] {
  const cache = new Map<Release, readonly Item[]>();
  return (release = getChosenRelease()) =>
    cache.getOrInsertComputed(release, () => read().map((item) => adapt(item, release)));
}

export const readTutorials = createReleaseReader(
  createContentReader('tutorials', tutorialsDirectory, loadTutorials),
  (template, release) => {
    const tutorial = pinRelease(template, release);
    return withReleaseValues(tutorial, declaredReleaseOf(tutorial));
  },
);

/** All bundled labs. */
export const readLabs = createReleaseReader(createContentReader('labs', labsDirectory, loadLabs), pinRelease);

const labCache = new Map<string, Lab | undefined>();

/** Returns one lab, without scanning the other labs' directories if the prebuilt data is current. */
export function readLab(id: string): Lab | undefined {
  const key = `${getChosenRelease().name} ${id}`;
  return labCache.getOrInsertComputed(key, () => findLab(id));
}

function findLab(id: string): Lab | undefined {
  const isIt = (lab: Lab): boolean => lab.id === id;
  const built = getPrebuiltContent('labs');
  const named = built?.findLines(`"id":${JSON.stringify(id)}`).map((line): Lab => JSON.parse(line));
  const lab = named?.find(isIt);
  return lab && built?.isStill(join(labsDirectory(), lab.domain, id))
    ? pinRelease(lab, getChosenRelease())
    : readLabs().find(isIt);
}

export const readSkills = createContentReader('skills', skillsFile, loadSkillList);
export const readPages = createReleaseReader(
  createContentReader('pages', pagesDirectory, loadPages),
  withReleaseValues,
);
export const readExams = createContentReader('exams', examsDirectory, loadExams);
export const readDrills = createReleaseReader(
  createContentReader('drills', drillsDirectory, loadDrillGroups),
  pinRelease,
);

const readIncidentCatalogs = createReleaseReader(
  createContentReader('incidents', incidentsDirectory, () => [loadIncidentCatalog()]),
  (catalog, release) => ({ ...catalog, applications: catalog.applications.map((one) => pinRelease(one, release)) }),
);
export const readIncidentCatalog = (): IncidentCatalog => readIncidentCatalogs()[0] as IncidentCatalog;
