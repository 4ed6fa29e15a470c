// The round of drills that trains one skill.
import { type Drill, worksOffline } from '../../labs/index.ts';
import { listAvailableDrills, rankBySkills } from '../../progress/study/index.ts';
import type { SessionStore } from '../sessionStore.ts';
import type { DrillRoundPlan } from './rounds.ts';

const maxDrills = 10;

/** The drills that are mainly about the skill come first. */
export const listSkillDrills = (store: SessionStore, skill: string): Drill[] =>
  rankBySkills(listAvailableDrills(store).filter(worksOffline), [skill]).slice(0, maxDrills);

/** Plans the round `skill-ID`. Returns undefined for any other name, and for a skill without drills. */
export function planSkillRound(name: string, store: SessionStore): DrillRoundPlan | undefined {
  const skill = store.skills().find(({ id }) => name === `skill-${id}`);
  const ids = skill ? listSkillDrills(store, skill.id).map(({ id }) => id) : [];
  return skill && ids.length > 0 ? { name, title: skill.title, ids } : undefined;
}
