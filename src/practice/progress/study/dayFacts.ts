// What today has achieved apart from its gains, for the end of the day.

import type { SlipKind } from '../../labs/slips.ts';
import type { StudyModel } from './model.ts';
import { findSlipChanges, listAnswers } from './slips.ts';
import { findEndOfDay } from './sources.ts';
import { findSprintRecord, listSprints } from './sprints.ts';

export type DayFact = { kind: 'slip'; slip: SlipKind } | { kind: 'sprint'; speed: number };

function findClearedSlip({ progress, sources }: StudyModel, yesterday: number): DayFact[] {
  const [slip] = findSlipChanges(listAnswers(progress, sources.day), ({ at }) => at > yesterday).cleared;
  return slip ? [{ kind: 'slip', slip }] : [];
}

function findNewRecord({ progress }: StudyModel, yesterday: number): DayFact[] {
  const sprints = listSprints(progress.drills);
  const speed = findSprintRecord(sprints);
  const before = findSprintRecord(sprints.filter(({ at }) => at <= yesterday));
  return speed !== null && speed > (before ?? 0) ? [{ kind: 'sprint', speed }] : [];
}

/** The most important first. */
export function listDayFacts(model: StudyModel): DayFact[] {
  const yesterday = findEndOfDay(model.sources, 1);
  return [...findClearedSlip(model, yesterday), ...findNewRecord(model, yesterday)];
}
