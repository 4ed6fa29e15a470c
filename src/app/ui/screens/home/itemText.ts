// The title and the reason of an item of the plan, in the user's language.
import type { Tutorial } from '#practice/labs/index.ts';
import type { PlanItem } from '#practice/progress/study/index.ts';
import type { App } from '../../context.ts';
import { translateRoundTitle } from '../../text/drillFeedback.ts';
import { formatSlipText } from '../../text/slips.ts';
import { formatExamTitle, formatPageTitle, formatSkillTitle, formatTaskTitle } from '../../text/titles.ts';
import { tutorialText } from '../tutorial/text.ts';

const findTutorial = ({ session }: App, id: string): Tutorial | undefined =>
  session.tutorial.list().find(({ tutorial }) => tutorial.id === id)?.tutorial;

/** The key of the item's label in `home.kinds`. */
export const labelOf = ({ kind, isRetest }: PlanItem): PlanItem['kind'] | 'retest' => (isRetest ? 'retest' : kind);

export function formatItemTitle(app: App, item: PlanItem): string {
  const { translations } = app.deps;
  const { kind, id, title } = item;
  if (item.cause.kind === 'slip-habit') return formatSlipText(translations, item.cause.slip, 'title');
  if (kind === 'exam') return formatExamTitle(translations, item);
  if (kind === 'page') return formatPageTitle(translations, item);
  if (kind === 'drill') return translateRoundTitle({ name: id, title }, translations);

  const tutorial = kind === 'tutorial' ? findTutorial(app, id) : undefined;
  return tutorial ? tutorialText(translations, tutorial, 'title') : formatTaskTitle(translations, item);
}

function formatCause(app: App, { hidesFault, isSkipped, ...cause }: PlanItem['cause']): string {
  const { translations } = app.deps;
  if (hidesFault) return app.translate('home.causes.incident');

  if (cause.kind === 'lost-test') return app.translate('home.causes.lost-test', { points: cause.points });

  const days = 'daysAgo' in cause ? cause.daysAgo : 0;
  return app.translate(`home.causes.${isSkipped ? 'skipped-unit-test' : cause.kind}`, {
    ...cause,
    ...('slip' in cause && {
      slip: formatSlipText(translations, cause.slip, 'title'),
      habit: formatSlipText(translations, cause.slip, 'habit'),
    }),
    ...('domain' in cause && { domain: app.translate(`home.domains.${cause.domain}`) }),
    ...('skill' in cause && { skill: formatSkillTitle(translations, { id: cause.skill, title: cause.title }) }),
    when: app.translate(`home.when.${days < 1 ? 'today' : days === 1 ? 'yesterday' : 'earlier'}`, { days }),
  });
}

/** Why the item is in the plan, or how it ended. */
export function describeItem(app: App, item: Pick<PlanItem, 'id' | 'cause'>): string {
  if (item.cause.kind !== 'tutorial') return formatCause(app, item.cause);
  const tutorial = findTutorial(app, item.id);
  return tutorial ? tutorialText(app.deps.translations, tutorial, 'summary') : item.cause.summary;
}
