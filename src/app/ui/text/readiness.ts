// Renders the estimate and its evidence for the app and the commands.
import type { Translations } from '#practice/i18n/index.ts';
import {
  type DomainReadiness,
  isProven,
  levelOf,
  minEstimateTasks,
  type Readiness,
  type ReadinessGap,
  skillLevels,
} from '#practice/progress/study/index.ts';
import { renderBar, renderCell } from './glyphs.ts';
import { renderNamedCell } from './levels.ts';
import { renderBullets, renderSection, type TextStyle, wrapText } from './textStyle.ts';
import { formatDomainTitle, formatSkillTitle } from './titles.ts';
import { alignRight, fitToWidth, widthOf } from './width.ts';
import { wrapSpans } from './wrap.ts';

type SkillReadiness = Readiness['skills'][number];

function describeGap(gap: ReadinessGap, translations: Translations): string {
  if (gap.kind !== 'domains') return translations.format(`progress.gaps.${gap.kind}`, gap);
  const domains = gap.domains.map((domain) => formatDomainTitle(translations, domain)).join('; ');
  return translations.format('progress.gaps.domains', { domains });
}

const verdictLimits = { notReady: 60, close: 72 };

type VerdictName = 'early' | 'not-ready' | 'close' | 'on-track' | 'unconfirmed' | 'withdrawn' | 'ready';

/** The verdict in words follows the expected score, unless the whole range is above the pass mark. */
export function nameVerdict({ verdict, expected, unseen, skipped, missing: [gap] }: Readiness): VerdictName {
  if (verdict === 'ready') return verdict;
  if (expected === null || unseen.tasks + skipped < minEstimateTasks) return 'early';
  if (gap?.kind === 'withdrawn') return 'withdrawn';
  if (gap?.kind.startsWith('exam-')) return 'unconfirmed';
  return expected < verdictLimits.notReady ? 'not-ready' : expected <= verdictLimits.close ? 'close' : 'on-track';
}

/** The expected score with its range and the verdict, or else what an estimate needs. */
export function renderEstimate(readiness: Readiness, style: TextStyle): string[] {
  const { verdict, expected, low, high, pass, missing } = readiness;
  const { theme, translations, width } = style;
  if (verdict === 'unknown' || expected === null || low === null || high === null) {
    const [gap] = missing;
    if (gap?.kind === 'tutorials') return wrapText(translations.format('progress.needs.tutorials', gap), width);

    const domains = missing.flatMap((gap) => (gap.kind === 'domains' ? gap.domains : []));
    const titles = domains.map((domain) => translations.format(`home.domains.${domain}`)).join(', ');
    const name = domains.length === readiness.domains.length ? 'all' : domains.length > 0 ? 'domains' : 'level';
    return wrapText(translations.format(`progress.needs.${name}`, { domains: titles }), width);
  }
  const name = nameVerdict(readiness);
  const color = name === 'ready' ? theme.success : theme.strong;
  const score = translations.format('progress.expected', { expected, low, high, pass });
  return wrapSpans(
    [{ text: `${score} ` }, { text: translations.format(`progress.verdicts.${name}`), style: color }],
    width,
  );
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

const scoreWidth = 13;
const barWidth = 10;

/** A score and its bar, which line up if they are aligned at the right. */
const renderScore = (text: string, fraction: number | undefined, { theme }: TextStyle): string =>
  fraction === undefined
    ? theme.quiet(alignRight(text, scoreWidth)) + ' '.repeat(2 + barWidth)
    : `${alignRight(text, scoreWidth)}  ${renderBar(fraction, barWidth, theme)}`;

export const awaitsTutorials = ({ missing }: Readiness): boolean => missing.some(({ kind }) => kind === 'tutorials');

/** Empty during a beginner's course, in which a domain has no points although it may have tests. */
export function renderDomainScore(
  readiness: Readiness,
  { expected, weight }: DomainReadiness,
  style: TextStyle,
): string {
  if (awaitsTutorials(readiness)) return '';
  return expected === null
    ? renderScore(style.translations.format('progress.untested'), undefined, style)
    : renderScore(style.translations.format('progress.points', { expected, weight }), expected / weight, style);
}

/** The strength omits most retests, and starts at the level of the domain. It could therefore contradict a proof. */
const hasPercentage = (skill: SkillReadiness): boolean => skill.tested && !isProven(skill);

export function renderSkillScore(skill: SkillReadiness, style: TextStyle): string {
  const { strength, hasLostPoints } = skill;
  const levelWidth = Math.max(...skillLevels.map((level) => widthOf(renderNamedCell(level, style))));
  const level = fitToWidth(renderNamedCell(levelOf(skill), style), levelWidth);
  const name = hasLostPoints ? `${renderCell('lostPoints', style.theme)} ${level}` : level;
  return hasPercentage(skill)
    ? renderScore(`${name} ${alignRight(`${strength}%`, 4)}`, strength / 100, style)
    : name + ' '.repeat(' 100%  '.length + barWidth);
}

export const renderSkillLegend = ({ theme, translations, width }: TextStyle): string[] =>
  wrapText(translations.format('progress.skillLegend'), width).map(theme.quiet);

/** The skills with a percentage come first, starting with the weakest, and then the others from the highest level. */
export const sortSkills = (skills: readonly SkillReadiness[]): SkillReadiness[] =>
  skills.toSorted(
    (a, b) =>
      Number(hasPercentage(b)) - Number(hasPercentage(a)) ||
      (hasPercentage(a) ? a.strength - b.strength : skillLevels.indexOf(levelOf(b)) - skillLevels.indexOf(levelOf(a))),
  );

/** A smaller loss is within the error of the pace. */
const minLostToPace = 3;

/** What costs the most points: speed, and the weakest skill. Empty if nothing has lost points. */
export function renderAdvice(
  { skills, weakest, lostToPace, verdict }: Readiness,
  { translations, width }: TextStyle,
): string[] {
  const skill = skills.find(({ id }) => id === weakest);
  const isSlow = verdict !== 'unknown' && lostToPace >= minLostToPace;
  return [
    ...(isSlow ? [translations.format('progress.speed', { points: lostToPace })] : []),
    ...(skill
      ? [
          translations.format('progress.weakest', {
            skill: formatSkillTitle(translations, skill),
            strength: skill.strength,
          }),
        ]
      : []),
  ].flatMap((text) => wrapText(text, width));
}

/** What the estimate is based on. Without an estimate, it is empty unless tasks were skipped or withdrawn. */
export function renderEvidence(readiness: Readiness, { translations, width }: TextStyle): string[] {
  const { verdict, unseen, skipped, untouched, withdrawn, expectedWithWithdrawn, pace, timed, reached } = readiness;
  const hasEstimate = verdict !== 'unknown';
  const speed = { percent: Math.max(1, Math.round(pace * 100)), reached };
  const basis = [
    (hasEstimate || untouched > 0) && translations.format('progress.unseen', { count: unseen.tasks + skipped }),
    untouched > 0 && translations.format('progress.skipped', { count: untouched }),
    withdrawn > 0 && translations.format('progress.withdrawn', { count: withdrawn }),
    expectedWithWithdrawn !== null &&
      translations.format('progress.withWithdrawn', { expected: expectedWithWithdrawn }),
  ].filter(Boolean);
  return [
    ...(basis.length > 0 ? [basis.join(' ')] : []),
    ...(hasEstimate && timed > 0
      ? [translations.format(reached === 100 ? 'progress.paceEnough' : 'progress.pace', speed)]
      : []),
  ].flatMap((text) => wrapText(text, width));
}
