// Build step: `prebuild.js DIRECTORY PART...` writes the parts that build/prebuilt.mjs lists: a cluster for each profile
// and release, the parsed labs and other content, and a cluster for each application of the incidents.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { errorMessage } from '#lib/errors.ts';
import { Cluster } from '#cluster/index.ts';
import { writeDeployedClusters } from '../content/deployedClusters.ts';
import { createClusterState } from '../cluster/index.ts';
import { formatProfileKey, writePrebuiltCluster } from '../content/prebuiltClusters.ts';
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
import { loadLanguages } from '../content/translations.ts';
import { profileNames } from '#cluster/profiles/names.ts';
import { selectableReleases } from '#releases/index.ts';

const [, , out = '.', ...parts] = process.argv;

for (const release of parts.includes('profiles') ? selectableReleases : [])
  for (const profile of profileNames)
    writePrebuiltCluster(formatProfileKey(profile, release), Cluster.settled({ profile, release, now: Date.now() }));

try {
  for (const [name, load] of Object.entries({
    labs: loadLabs,
    exams: loadExams,
    drills: loadDrillGroups,
    incidents: () => [loadIncidentCatalog()],
    pages: loadPages,
    skills: loadSkillList,
    tutorials: loadTutorials,
    locales: loadLanguages,
    sources: () => ['labs', 'locales'].flatMap((path) => fingerprintSources(path)),
  }))
    if (parts.includes('content'))
      writeFileSync(
        join(out, `${name}.json`),
        load()
          .map((item) => JSON.stringify(item))
          .join('\n'),
      );
  if (parts.includes('applications'))
    writeDeployedClusters(loadIncidentCatalog(), (profile, release) =>
      createClusterState(profile, Date.now(), release),
    );
} catch (error) {
  // The same error is reported again when the user opens the labs.
  console.error(`${errorMessage(error)}`);
}
