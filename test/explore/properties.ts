// The registry of the properties of `npm run explore`.
import { killedCommands } from '../app/cli/killed.property.ts';
import { whyRoutes } from '../app/cli/whyRoutes.property.ts';
import { cachedStarts } from '../app/session/starts/equality.property.ts';
import { fullDisk } from '../app/store/transactions/fullDisk.property.ts';
import { simulatedUser } from '../app/ui/simulatedUser/losses.property.ts';
import { lazyLogs } from '../cluster/laws/lazyLogs.property.ts';
import { damagedFiles } from '../damage/damage.property.ts';
import { randomInput } from '../fuzz/fuzz.property.ts';
import { hostFileShapes, kustomizationShapes } from '../fuzz/shapes.property.ts';
import { settingMutants } from '../lib/settings/mutation.property.ts';
import { harmlessWrites, scratchFiles } from '../practice/diagnosis/harmless.property.ts';
import { mutants } from '../practice/diagnosis/mutation/mutants.property.ts';
import { solutionPrefixes } from '../practice/diagnosis/prefixes.property.ts';
import { examHosts } from '../practice/families/examHosts.property.ts';
import { hardExams } from '../practice/families/hardExam.property.ts';
import { clientPods, immediateCheck } from '../practice/labs/afterSolution.property.ts';
import { apiServerOutage } from '../practice/labs/apiServerOutage.property.ts';
import { exams } from '../practice/labs/exams.property.ts';
import { idleTime } from '../practice/labs/idle.property.ts';
import { faultCombinations } from '../practice/labs/incidents/combinations.property.ts';
import { derivedRepairs, faultWalkthrough } from '../practice/labs/incidents/faults.property.ts';
import { halfRepairs } from '../practice/labs/incidents/halves.property.ts';
import { realCluster } from '../practice/labs/realCluster.property.ts';
import { tutorialRecovery } from '../practice/labs/recovery.property.ts';
import { review } from '../practice/labs/review.property.ts';
import { protectedTargets } from '../practice/labs/targets.property.ts';
import { drillAccuracy } from '../practice/session/drills/accuracy.property.ts';
import { finalChecks } from '../practice/session/finalChecks/cases.property.ts';
import { wrongGuesses } from '../practice/session/hints/guesses.property.ts';
import { sideEffects } from '../practice/sideEffects/damage.property.ts';
import { builtLabTest } from '../shipped/labTest.property.ts';
import { builtRecordings } from '../shipped/recorded.property.ts';
import { shells } from '../shipped/shells.property.ts';
import { variants } from '../tasks/variants.property.ts';
import type { Property } from './property.ts';

export const properties: readonly Property[] = [
  apiServerOutage,
  builtLabTest,
  builtRecordings,
  cachedStarts,
  clientPods,
  damagedFiles,
  derivedRepairs,
  drillAccuracy,
  examHosts,
  exams,
  faultCombinations,
  faultWalkthrough,
  finalChecks,
  fullDisk,
  halfRepairs,
  hardExams,
  harmlessWrites,
  hostFileShapes,
  idleTime,
  immediateCheck,
  killedCommands,
  kustomizationShapes,
  lazyLogs,
  mutants,
  protectedTargets,
  randomInput,
  realCluster,
  review,
  scratchFiles,
  settingMutants,
  shells,
  sideEffects,
  simulatedUser,
  solutionPrefixes,
  tutorialRecovery,
  variants,
  whyRoutes,
  wrongGuesses,
];

export function getProperty(name: string): Property {
  const property = properties.find((each) => each.name === name);
  if (property) return property;
  throw new Error(`No property is named "${name}". The names are: ${properties.map((each) => each.name).join(', ')}.`);
}
