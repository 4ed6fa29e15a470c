// Diagnoses the open step of a lab with steps. Such a lab has no record, so the state at the start of the step is kept.

import { copyClusterState } from '#cluster/copy.ts';
import { diagnose } from '../../diagnosis/index.ts';
import type { DiagnosisResult } from '../../diagnosis/types.ts';
import { type CheckResult, labAtPage } from '../../labs/index.ts';
import { DocsCatalog } from '../docsCatalog.ts';
import { guardDiagnosis, optionsOfBudget } from '../review/diagnosis.ts';
import type { SessionStore } from '../sessionStore.ts';
import { fillOpenedLab } from './selection.ts';
import { stepStartName } from './steps.ts';

/** Returns undefined if no such lab is open, or if an earlier release has opened the step. */
export function diagnoseOpenStep(
  store: SessionStore,
  results: readonly CheckResult[],
  maxWork: number,
): DiagnosisResult | undefined {
  const { opened } = store.readProgress();
  const template = opened?.position && !opened.real && store.labInUse(opened.lab);
  if (!opened?.position || !template) return undefined;
  const lab = labAtPage(fillOpenedLab(template, opened), opened.position.page);
  return guardDiagnosis(() => {
    const start = store.loadSuspended(stepStartName);
    if (!start) return undefined;
    const state = store.withCluster((cluster) => copyClusterState(cluster.state));
    const options = { ...optionsOfBudget(maxWork), docs: new DocsCatalog(store).forDiagnosis(lab) };
    return diagnose({ lab, before: opened.before, start }, { steps: [], state }, results, options);
  });
}
