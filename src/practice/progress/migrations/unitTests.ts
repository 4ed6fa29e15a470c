// Up to save format 16, a result on any skill of a tutorial settled its unit. Saves the subjects of such results with
// the tutorial, so that the unit keeps its standing. unitSkills.json has the skills of 3.0.0, and is frozen.
import { getOwn } from '#lib/json.ts';
import type { SavedResult } from '../attempt.ts';
import type { UserProgress } from '../progress.ts';
import { listFinishTimes, tutorialStateOf } from '../stepPosition.ts';
import frozen from './unitSkills.json' with { type: 'json' };

type Result = SavedResult & { lab: string; shape?: string; at: number };

const hour = 3600_000;

/** A result counted from the second to the 14th calendar day. These limits contain those days in every time zone. */
const delay = { min: 23 * hour, max: (15 * 24 + 1) * hour };

/** A lab without skills had those of its competency, or else those of its domain. */
function listSkills({ lab, outline }: Result): readonly string[] {
  const own = outline?.skills ?? getOwn(frozen.labs, lab);
  if (own || !outline) return own ?? [];

  const competencies: Readonly<Record<string, string[]>> = getOwn(frozen.domains, outline.domain) ?? {};
  return getOwn(competencies, outline.competency) ?? Object.values(competencies).flat();
}

function listSubjects({ lab, outline, shape }: Result): string[] {
  const goal = (outline?.shape ?? shape)?.split('/', 2).join('/');
  return outline?.faults?.map((fault) => `incident/${fault}`) ?? [goal ?? lab];
}

export function saveUnitTests(progress: UserProgress): UserProgress {
  const results: Result[] = [
    ...progress.attempts.filter(({ mode }) => mode === 'test'),
    ...progress.exams.flatMap(({ tasks, at }) => tasks.map((task) => ({ ...task, at }))),
  ];
  const tutorials = { ...progress.tutorials };
  let start = 0;

  for (const [id, skills] of Object.entries(frozen.tutorials)) {
    const record = tutorials[id];
    const times = listFinishTimes(record);
    if (times.length === 0 && tutorialStateOf(progress, id) !== 'finished') continue;

    start = Math.max(start, record?.unitStartedAt ?? times.at(-1) ?? 0);
    const subjects = results
      .filter(({ at }) => at >= start + delay.min && at <= start + delay.max)
      .filter((result) => listSkills(result).some((skill) => skills.includes(skill)))
      .flatMap(listSubjects);
    if (subjects.length > 0) tutorials[id] = { ...record, test: [...new Set(subjects)] };
  }
  return Object.keys(tutorials).length > 0 ? { ...progress, tutorials } : progress;
}
