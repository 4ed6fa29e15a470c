// Build step that writes the parts that build/prebuilt.mjs lists: a cluster for each profile and release, the parsed
// labs and other content, and a cluster for each application of the incidents.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { profileNames } from '#cluster/profiles/names.ts';
import { errorMessage } from '#lib/errors.ts';
import { listApplicationDeployments } from '#practice/session/index.ts';
import { currentRelease, selectableReleases } from '#releases/index.ts';
import { describeDeployedCluster } from '../content/deployedClusters.ts';
import {
  loadDrillGroups,
  loadExams,
  loadIncidentCatalog,
  loadLabs,
  loadPages,
  loadSkillList,
  loadTutorials,
} from '../content/labs.ts';
import { fingerprintSources } from '../content/packageFolder.ts';
import { addPackagedCluster, describeProfileCluster } from '../content/prebuiltClusters.ts';
import { loadLanguages } from '../content/translations.ts';

const contentLoaders = {
  labs: loadLabs,
  exams: loadExams,
  drills: loadDrillGroups,
  incidents: () => [loadIncidentCatalog()],
  pages: loadPages,
  skills: loadSkillList,
  tutorials: loadTutorials,
  locales: loadLanguages,
  sources: () => ['labs', 'locales'].flatMap((path) => fingerprintSources(path)),
};

function writeContent(directory: string): void {
  try {
    for (const [name, load] of Object.entries(contentLoaders)) {
      const lines = load().map((item) => JSON.stringify(item));
      writeFileSync(join(directory, `${name}.json`), lines.join('\n'));
    }
  } catch (error) {
    // The same error is reported again when the user opens the labs.
    console.error(errorMessage(error));
  }
}

export function prebuild(directory: string, parts: readonly string[]): void {
  if (parts.includes('content')) writeContent(directory);
  // The clusters of older releases are created on first use, which keeps the tarball small.
  if (parts.includes('profiles'))
    for (const release of selectableReleases.slice(selectableReleases.indexOf(currentRelease)))
      for (const profile of profileNames) addPackagedCluster(describeProfileCluster(profile, release));
  if (parts.includes('applications'))
    for (const deployment of listApplicationDeployments(loadIncidentCatalog()))
      addPackagedCluster(describeDeployedCluster(deployment));
}
