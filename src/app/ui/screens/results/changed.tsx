// The Changed panel of a result: the cells that have changed, and the estimate before and after.
import type { ProgressChanges, SkillChange, SkillState } from '#practice/study/index.ts';
import { useApp } from '../../frame/hooks.ts';
import { Panel } from '../../frame/panel.tsx';
import { Lines, useTextStyle } from '../../frame/text.tsx';
import { formatMonthDay } from '../../text/dates.ts';
import { renderCell } from '../../text/glyphs.ts';
import { renderEstimateScale } from '../../text/scales.ts';
import { formatShortName, groupByDomain, renderCells } from '../../text/skillMap.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import { fitToWidth, widthOf } from '../../text/width.ts';

const markWidth = 12;
const nameWidth = 27;
const maxScaleWidth = 60;

export const listChangedSkills = ({ skills }: ProgressChanges): SkillChange[] =>
  skills.filter(({ before, state }) => before !== state);

const joinColumns = (mark: string, name: string, rest: string, width = nameWidth): string =>
  `  ${fitToWidth(mark, markWidth - 2)}${fitToWidth(name, width - 1)} ${rest}`;

/** Shows each state that the skills come from, and the one that they have all reached. */
function renderTransition(skills: readonly SkillChange[], state: SkillState, { theme }: TextStyle): string {
  const cells = [...new Set(skills.map(({ before }) => renderCell(before, theme)))].join('');
  const [from, gap] = widthOf(cells) < 3 ? [fitToWidth(cells, 2), '  '] : [cells, ' '];
  return `${from} ${theme.quiet('→')}${gap}${renderCell(state, theme)}`;
}

function describeState({ state, nextStep, dueOn }: SkillChange, { theme, translations }: TextStyle): string {
  const name = translations.format(`progress.states.${state}`);
  if (dueOn)
    return `${name} ${theme.quiet(translations.format('result.until', { date: formatMonthDay(dueOn, translations) }))}`;
  return state === 'practiced' ? `${name} ${theme.quiet(`· ${translations.format(`result.then.${nextStep}`)}`)}` : name;
}

/** One row for all skills that have reached a state. Names that do not fit are counted. */
export function renderChangeGroups(changed: readonly SkillChange[], style: TextStyle): string[] {
  const { translations } = style;
  const width = Math.min(70, style.width - markWidth - 14);
  const states = (['proven', 'due', 'practiced', 'learned', 'tried', 'not-started'] as const).flatMap((state) =>
    changed.filter((skill) => skill.state === state),
  );
  const isLoss = ({ before, state }: SkillChange): boolean => /proven|due/.test(before) && state !== 'proven';
  const keyOf = (skill: SkillChange): string => `${skill.state} ${isLoss(skill)}`;
  return [...new Set(states.map(keyOf))].flatMap((key) => {
    const group = states.filter((skill) => keyOf(skill) === key);
    const names = group.map((skill) => formatShortName(translations, skill));
    const texts = names.map((_, more) => {
      // Some names contain a comma.
      const shown = names.slice(0, names.length - more).join('; ');
      return more === 0 ? shown : translations.format('result.andMore', { names: shown, count: more });
    });
    const text =
      texts.find((one) => widthOf(one) < width) ?? translations.format('map.skills', { count: names.length });
    return group.slice(0, 1).map(({ state }) => {
      const mark = renderTransition(group, state, style);
      return joinColumns(mark, text, translations.format(`progress.states.${state}`), width);
    });
  });
}

function renderDomainRows(changes: ProgressChanges, { theme, translations }: TextStyle): string[] {
  return groupByDomain(changes.skills)
    .filter(({ skills }) => skills.some(({ before, state }) => before !== state))
    .map(({ domain, skills }) => {
      const name = theme.quiet(translations.format(`home.domains.${domain}`));
      return joinColumns('', name, renderCells(skills, 2, theme).slice(1));
    });
}

function renderEstimateChange({ estimate }: ProgressChanges, style: TextStyle): string[] {
  if (!estimate) return [];
  const { theme, translations } = style;
  const { before, after } = estimate;
  const score = after.expected > (before?.expected ?? 0) ? theme.success(String(after.expected)) : after.expected;
  const width = Math.min(maxScaleWidth, style.width - markWidth - nameWidth);
  const [bar = '', labels = ''] = width < 20 ? [] : renderEstimateScale(after, { ...style, width });
  return [
    joinColumns(`${theme.quiet(`${before?.expected ?? '· '} →`)} ${score}`, translations.format('estimate.title'), bar),
    joinColumns('', theme.quiet(translations.format('estimate.range', { ...after })), labels),
  ];
}

/** The most detailed form that fits. */
function renderChanges(changes: ProgressChanges, maxRows: number, style: TextStyle): string[] {
  const changed = listChangedSkills(changes);
  const skills = changed.map((skill) =>
    joinColumns(
      renderTransition([skill], skill.state, style),
      formatShortName(style.translations, skill),
      describeState(skill, style),
    ),
  );
  const [groups, estimate] = [renderChangeGroups(changed, style), renderEstimateChange(changes, style)];
  const gap = skills.length > 0 && estimate.length > 0 ? [''] : [];
  const forms = [
    [...skills, ...renderDomainRows(changes, style), ...gap, ...estimate],
    [...skills, ...gap, ...estimate],
    [...skills, ...estimate],
    [...groups, ...estimate],
  ];
  const shortest = [...groups.slice(0, Math.max(1, maxRows - estimate.length)), ...estimate];
  return forms.find(({ length }) => length <= maxRows) ?? shortest.slice(0, maxRows);
}

const ChangedRows = ({ changes, maxRows }: { changes: ProgressChanges; maxRows: number }) => (
  <Lines lines={renderChanges(changes, maxRows, useTextStyle())} />
);

/** `maxRows` counts the rows of the content. Renders nothing if nothing has changed. */
export function ChangedPanel({ changes, maxRows }: { changes: ProgressChanges; maxRows: number }) {
  const app = useApp();
  if (maxRows < 1 || (listChangedSkills(changes).length === 0 && !changes.estimate)) return null;
  return (
    <Panel title={app.translate('result.changed')}>
      <ChangedRows changes={changes} maxRows={maxRows} />
    </Panel>
  );
}
