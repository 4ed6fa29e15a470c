// The filter and the selection of the lab list.

import { useMemo, useState } from 'react';
import { compareText } from '#lib/strings.ts';
import { domains, levelNames, translateKoreanTerms } from '#practice/labs/index.ts';
import { type FamilySummary, filterLabs, type LabFilter, type LabSummary, labStates } from '#practice/session/index.ts';
import { useApp } from '../../frame/hooks.ts';
import { useSearch } from '../../frame/search.tsx';

/** Labs on the same topic stay together. */
function sortLabs(labs: readonly LabSummary[]): LabSummary[] {
  const order = Object.keys(domains);
  return labs.toSorted(
    ({ lab: a }, { lab: b }) =>
      order.indexOf(a.domain) - order.indexOf(b.domain) ||
      compareText(a.competency, b.competency) ||
      a.difficulty - b.difficulty,
  );
}

const splitTerms = (query: string): string[] => query.toLowerCase().split(/\s+/).filter(Boolean);

/** Titles with the whole query come first, and then those with more of its terms. */
function rankByTitle(labs: readonly LabSummary[], query: string): LabSummary[] {
  const terms = splitTerms(translateKoreanTerms(query));
  const scoreOf = ({ lab }: LabSummary): number =>
    [...terms, terms.join(' ')].filter((term) => lab.title.toLowerCase().includes(term)).length;
  return labs.toSorted((a, b) => scoreOf(b) - scoreOf(a));
}

/** The ID of the row that starts an incident. */
export const incidentId = 'incident';

/** The ID of the row that starts new tasks on the topic of the search. */
export const setId = 'set';

/** Generated tasks have every difficulty, and the next one is always new. Their titles are in the user's language. */
function matchesGenerated(words: readonly string[], { query, state = 'new' }: LabFilter): boolean {
  const text = ['generated', ...words].join(' ').toLowerCase();
  const matches = (term: string): boolean => text.includes(term) || text.replaceAll('-', '').includes(term);
  return state === 'new' && [query, translateKoreanTerms(query)].some((one) => splitTerms(one).every(matches));
}

/** Steps through the values and then undefined, which turns the filter off. */
function cycleValue<Value>(values: readonly Value[], current: Value | undefined, step: 1 | -1): Value | undefined {
  const all = [undefined, ...values];
  return all.at((all.indexOf(current) + step) % all.length);
}

export type LabSearch = ReturnType<typeof useLabSearch>;

/** The first matching lab is selected if the selected entry does not match. */
export function useLabSearch(labs: readonly LabSummary[], allFamilies: readonly FamilySummary[], initialId?: string) {
  const app = useApp();
  const incidentTitle = app.translate('labs.incident');
  const [choices, setChoices] = useState<Omit<LabFilter, 'query'>>({});
  const [chosenId, select] = useState(initialId);

  // Typing selects the first match, since the earlier selection may match a partly typed word only by chance.
  const text = useSearch((query) => select(query === '' ? selectedId : undefined));
  const filter = useMemo(() => ({ ...choices, query: text.query }), [choices, text.query]);
  const all = useMemo(() => sortLabs(labs), [labs]);
  const matches = useMemo(() => rankByTitle(filterLabs(all, filter), filter.query), [all, filter]);
  const families = allFamilies.filter(({ id, title, domain, skills }) =>
    matchesGenerated([id, title, domain, ...skills], filter),
  );
  const hasIncident = matchesGenerated([incidentId, 'troubleshooting', incidentTitle], filter);
  const topic = useMemo(() => app.session.findTopic(filter.query), [app, filter.query]);
  const ids = [
    ...matches.map(({ lab }) => lab.id),
    ...families.map(({ id }) => id),
    ...(hasIncident ? [incidentId] : []),
    ...(topic ? [setId] : []),
  ];
  const selectedId: string | undefined = ids.find((id) => id === chosenId) ?? ids[0];
  const update = (change: typeof choices): void => {
    setChoices({ ...choices, ...change });
    select(selectedId);
  };
  return {
    all,
    matches,
    families,
    hasIncident,
    topic,
    filter,
    selectedId,
    selected: matches.find(({ lab }) => lab.id === selectedId),
    selectedFamily: families.find(({ id }) => id === selectedId),
    select,
    isFiltered: Object.values(filter).some(Boolean),
    text,
    /** Undefined if neither the difficulty nor the state is filtered. */
    clearChoices: Object.values(choices).some(Boolean) ? () => setChoices({}) : undefined,
    cycleDifficulty: (step: 1 | -1) => update({ difficulty: cycleValue(levelNames, filter.difficulty, step) }),
    cycleState: () => update({ state: cycleValue(labStates, filter.state, 1) }),
  };
}
