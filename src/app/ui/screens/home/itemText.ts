// The title and the reason of an item of the plan, in the user's language.
import { parseIncidentId, type Tutorial } from '#practice/session/index.ts';
import type { PlanItem } from '#practice/study/index.ts';
import type { App } from '../../context.ts';
import { translateRoundTitle } from '../../text/drillFeedback.ts';
import {
  formatPageTitle,
  formatDomainTitle,
  formatExamTitle,
  formatSkillTitle,
  formatTaskTitle,
} from '../../text/titles.ts';
import { formatShortName } from '../../text/skillMap.ts';
import { tutorialText } from '../tutorial/text.ts';

const findTutorial = ({ session }: App, id: string): Tutorial | undefined =>
  session.tutorial.list().find(({ tutorial }) => tutorial.id === id)?.tutorial;

export function formatItemTitle(app: App, item: PlanItem): string {
  const { translations } = app.deps;
  const { kind, id, title, cause } = item;
  // A test is named after its skill, which for an incident would give the cause away.
  if (kind === 'test' && 'skill' in cause && !parseIncidentId(id))
    return formatShortName(translations, { id: cause.skill, title: cause.title });
  if (kind === 'exam') return formatExamTitle(translations, item);
  if (kind === 'page') return formatPageTitle(translations, item);
  if (kind === 'drill') return translateRoundTitle({ name: id, title }, translations);
  const tutorial = kind === 'tutorial' ? findTutorial(app, id) : undefined;
  return tutorial ? tutorialText(translations, tutorial, 'title') : formatTaskTitle(translations, item);
}

/** Why the item is in the plan, or how it ended. */
export function describeItem(app: App, { id, cause }: Pick<PlanItem, 'id' | 'cause'>): string {
  const { translations } = app.deps;
  if (cause.kind === 'tutorial') {
    const tutorial = findTutorial(app, id);
    return tutorial ? tutorialText(translations, tutorial, 'summary') : cause.summary;
  }
  const days = 'daysAgo' in cause ? cause.daysAgo : 0;
  return app.translate(`home.causes.${cause.kind}`, {
    ...cause,
    ...('domain' in cause && { domain: formatDomainTitle(translations, cause.domain) }),
    ...('skill' in cause && { skill: formatSkillTitle(translations, { id: cause.skill, title: cause.title }) }),
    when: app.translate(`home.when.${days < 1 ? 'today' : days === 1 ? 'yesterday' : 'earlier'}`, { days }),
  });
}
