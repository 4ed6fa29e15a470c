// The rounds of drills that train one skill, or a topic.
import { type Drill, drillGroups, worksOffline } from '../../labs/index.ts';
import { listAvailableDrills, rankBySkills } from '../../progress/study/index.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import { findTopic, nameTopic } from '../topics.ts';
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

/** Plans the round on a topic. If its words are narrower than its skills, and some drills have them, it has only those. */
export function planTopicRound(name: string, store: SessionStore): DrillRoundPlan | undefined {
  const isId = Object.hasOwn(drillGroups, name) || store.drills().some(({ id }) => id === name || id === `dr-${name}`);
  const topic = isId || name === 'mixed' || name === 'missed' ? undefined : findTopic(store, name);
  if (!topic) return undefined;

  const title = nameTopic(topic);
  const offered = listAvailableDrills(store).filter(worksOffline);
  const skills = topic.skills.map(({ id }) => id);
  const drills = rankBySkills(offered, skills);
  if (drills.length === 0)
    throw new SessionError(`There are no drills on ${title}. Run \`cka-lab start ${skills[0]}\` for a lab.`);

  const terms = topic.focus?.split(' ') ?? [];
  const focused = drills.filter(({ id, title: own, goal, solution }) => {
    const text = [id, own, goal, ...solution].join(' ').toLowerCase();
    const hasTerm = (term: string): boolean => new RegExp(`\\b${RegExp.escape(term)}`).test(text);
    return terms.every(hasTerm) || hasTerm(terms.join(''));
  });
  return { name, title, ids: (focused.length > 0 ? focused : drills).slice(0, maxDrills).map(({ id }) => id) };
}
