// The search, the filters and the rows of the lab list: the incident, and then the generated tasks and labs by domain.
import { Box } from 'ink';
import { domains } from '#practice/labs/index.ts';
import type { FamilySummary, LabSummary } from '#practice/session/index.ts';
import type { App } from '../../context.ts';
import { useApp } from '../../frame/hooks.ts';
import { Column, Region, useColumnWidth } from '../../frame/layout.tsx';
import { List, type ListRow } from '../../frame/list.tsx';
import { SearchField } from '../../frame/search.tsx';
import { Line, Paragraph } from '../../frame/text.tsx';
import { renderMark } from '../../text/glyphs.ts';
import { formatDomainTitle, formatLevel, formatTopicTitle } from '../../text/titles.ts';
import { widthOf } from '../../text/width.ts';
import { incidentId, type LabSearch, setId } from './labSearch.ts';

/** A lab remains open after it is solved, but is shown as solved. */
const stateOf = (app: App, { state }: LabSummary): LabSummary['state'] =>
  state === 'open' && app.session.current()?.solved ? 'solved' : state;

export function formatLabState(app: App, summary: LabSummary): string {
  const state = stateOf(app, summary);
  const count = summary.record?.checks;
  return state === 'tried' && count ? app.translate('labs.tries', { count }) : app.translate(`labs.states.${state}`);
}

function labRow(app: App, summary: LabSummary): ListRow<string> {
  const { theme } = app;
  const { lab } = summary;
  const state = stateOf(app, summary);
  const marks = {
    new: undefined,
    open: renderMark('current', theme),
    tried: renderMark('partial', theme),
    solved: renderMark('passed', theme),
    due: theme.warning('✓!'),
    passed: renderMark('partial', theme),
  };
  const level = formatLevel(app.deps.translations, lab.difficulty);
  const cells = [lab.title, level, app.translate('app.minutes', { count: lab.minutes })];
  return { item: lab.id, cells, mark: marks[state], isFinished: state === 'solved' };
}

const familyRow = (app: App, { id, title }: Pick<FamilySummary, 'id' | 'title'>): ListRow<string> => ({
  item: id,
  cells: [title, app.translate('labs.kinds.generated')],
  isSpanning: true,
});

const domainIds = Object.keys(domains).filter((id): id is keyof typeof domains => id in domains);

/** Search results are ordered by relevance, so they have no headings. */
function listRows(app: App, { matches, families, hasIncident, topic, filter }: LabSearch): ListRow<string>[] {
  const incident = hasIncident ? [familyRow(app, { id: incidentId, title: app.translate('labs.incident') })] : [];
  const rowsOf = (isListed: (domain: string) => boolean): ListRow<string>[] => [
    ...matches.filter(({ lab }) => isListed(lab.domain)).map((summary) => labRow(app, summary)),
    ...families.filter(({ domain }) => isListed(domain)).map((family) => familyRow(app, family)),
  ];
  const set = topic && app.translate('labs.set', { topic: formatTopicTitle(app.deps.translations, topic) });
  if (filter.query !== '')
    return [...(set ? [familyRow(app, { id: setId, title: set })] : []), ...rowsOf(() => true), ...incident];
  const byDomain = domainIds.flatMap((domain) => {
    const rows = rowsOf((one) => one === domain);
    return rows.length === 0 ? [] : [{ cells: [formatDomainTitle(app.deps.translations, domain)] }, ...rows];
  });
  return [...incident, ...byDomain];
}

export function LabTable({ search }: { search: LabSearch }) {
  const app = useApp();
  const { theme } = app;
  const { query, difficulty, state } = search.filter;
  const rows = listRows(app, search);
  const reason = search.all.length === 0 ? 'none' : query && !difficulty && !state ? 'noMatch' : 'noMatchForFilters';
  const formatFilter = (name: string, value: string | undefined): string =>
    `${theme.quiet(app.translate(`actions.labs.${name}.label`))} ${value ? theme.selected(app.translate(value)) : app.translate('labs.all')}`;
  const difficultyText = formatFilter('difficulty', difficulty && `labs.levels.${difficulty}`);
  const stateText = formatFilter('state', state && `labs.states.${state}`);
  return (
    <>
      <Box flexShrink={0} columnGap={2} marginBottom={1}>
        <Column width={useColumnWidth() - widthOf(difficultyText + stateText) - 4}>
          <SearchField search={search.text} placeholder={app.translate('labs.placeholder')} />
        </Column>
        <Region onClick={() => search.cycleDifficulty(1)}>
          <Line>{difficultyText}</Line>
        </Region>
        <Region onClick={search.cycleState}>
          <Line>{stateText}</Line>
        </Region>
      </Box>
      {rows.length === 0 && <Paragraph>{app.translate(`labs.${reason}`, { query })}</Paragraph>}
      <List columns={['fill', 'left', 'right']} rows={rows} selected={search.selectedId} onSelect={search.select} />
    </>
  );
}
