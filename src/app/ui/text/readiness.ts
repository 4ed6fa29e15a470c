// Renders readiness, the one measure of progress, for the app and the commands.
import type { Translations } from '#practice/i18n/index.ts';
import type { DomainReadiness, Readiness, ReadinessGap } from '#practice/study/index.ts';
import { renderBar } from './rule.ts';
import { renderBullets, renderSection, type TextStyle, wrapText } from './textStyle.ts';
import { formatDomainTitle, formatSkillTitle } from './titles.ts';
import { alignRight, fitToWidth } from './width.ts';
import { wrapSpans } from './wrap.ts';

export type SkillReadiness = Readiness['skills'][number];

function describeGap(gap: ReadinessGap, translations: Translations): string {
  if (gap.kind !== 'domains') return translations.format(`progress.gaps.${gap.kind}`, gap);
  const domains = gap.domains.map((domain) => formatDomainTitle(translations, domain)).join('; ');
  return translations.format('progress.gaps.domains', { domains });
}

/** The expected score and the verdict, or else the first thing that an estimate needs. */
export function renderEstimate({ verdict, low, high, pass, missing }: Readiness, style: TextStyle): string[] {
  const { theme, translations, width } = style;
  if (verdict === 'unknown') {
    const [gap] = missing;
    const text =
      gap?.kind === 'unseen-tasks'
        ? translations.format('progress.needsTasks', gap)
        : translations.format('progress.needsDomains');
    return wrapText(text, width);
  }
  const needsOnlyExam = verdict === 'borderline' && !missing.some(({ kind }) => kind === 'score');
  const color = { ready: theme.success, borderline: theme.warning, 'not-ready': theme.failure }[verdict];
  const score = translations.format('progress.expected', { low: low ?? 0, high: high ?? 0, pass });
  const text = translations.format(`progress.verdicts.${needsOnlyExam ? 'unconfirmed' : verdict}`);
  return wrapSpans([{ text: `${score} ` }, { text, style: color }], width);
}

export const renderGaps = ({ missing }: Readiness, style: TextStyle): string[] =>
  renderSection(
    style.translations.format('progress.gaps.title'),
    renderBullets(
      missing.map((gap) => describeGap(gap, style.translations)),
      style.width,
    ),
    style,
  );

const scoreWidth = 15;
const barWidth = 10;

/** A score and its bar, in columns of a fixed width. */
const renderScore = (text: string, fraction: number | undefined, { theme }: TextStyle): string =>
  fraction === undefined
    ? fitToWidth(theme.quiet(alignRight(text, scoreWidth)), scoreWidth + 2 + barWidth)
    : `${alignRight(text, scoreWidth)}  ${renderBar(fraction, barWidth, theme)}`;

const describeDomainScore = ({ low, high, weight }: DomainReadiness, translations: Translations): string =>
  low === null || high === null
    ? translations.format('progress.noData')
    : translations.format('progress.range', { low, high, weight });

export const renderDomainScore = (domain: DomainReadiness, style: TextStyle): string =>
  renderScore(
    describeDomainScore(domain, style.translations),
    domain.expected === null ? undefined : domain.expected / domain.weight,
    style,
  );

export const renderSkillScore = ({ tested, strength }: SkillReadiness, style: TextStyle): string =>
  tested
    ? renderScore(`${strength}%`, strength / 100, style)
    : renderScore(style.translations.format('progress.untested'), undefined, style);

export const renderSkillLegend = ({ theme, translations, width }: TextStyle): string[] =>
  wrapText(translations.format('progress.skillLegend'), width).map(theme.quiet);

/** The tested skills come first, starting with the weakest. */
export const sortSkills = (skills: readonly SkillReadiness[]): SkillReadiness[] =>
  skills.toSorted((a, b) => Number(b.tested) - Number(a.tested) || (a.tested ? a.strength - b.strength : 0));

/** Empty if no skill has been tested. */
export function renderWeakestSkill({ skills }: Readiness, { translations, width }: TextStyle): string[] {
  const [weakest] = sortSkills(skills);
  if (!weakest?.tested) return [];
  const params = {
    skill: formatSkillTitle(translations, weakest),
    strength: weakest.strength,
    untested: skills.filter(({ tested }) => !tested).length,
  };
  return wrapText(
    translations.format(params.untested > 0 ? 'progress.weakestSoFar' : 'progress.weakest', params),
    width,
  );
}

/** What the estimate is based on. Empty if there is none. */
export function renderEvidence({ verdict, unseen, pace, reached }: Readiness, style: TextStyle): string[] {
  const { translations, width } = style;
  if (verdict === 'unknown') return [];
  return [
    translations.format('progress.unseen', { average: unseen.average ?? 0, count: unseen.tasks }),
    translations.format(reached === 100 ? 'progress.paceEnough' : 'progress.pace', {
      percent: Math.round(pace * 100),
      reached,
    }),
  ].flatMap((text) => wrapText(text, width));
}
