// The IDs and names that complete the arguments and flag values of cka-lab.
import type { CompletionWord } from '#clients/kubectl/verbs/completion/result.ts';
import { getOwn } from '#lib/json.ts';
import { listTaskFamilies } from '#practice/families/families.ts';
import { domains, drillGroups } from '#practice/labs/index.ts';
import { finalCheckItem } from '#practice/progress/study/index.ts';
import { selectableReleases } from '#releases/index.ts';
import { readDrills, readExams, readPages, readSkills, readTutorials } from '../../content/labs.ts';
import { readOfferedLabs } from '../../content/offeredLabs.ts';
import { availableLanguages } from '../../content/translations.ts';

const describeItems = (items: readonly { id: string; title: string }[]): CompletionWord[] =>
  items.map(({ id, title }) => ({ word: id, text: title }));

const listDomains = (): CompletionWord[] => Object.entries(domains).map(([word, text]) => ({ word, text }));

/** Keyed by the name of an argument or flag, which applies to every command, or by a command path and that name. */
const valueSources: Readonly<Record<string, () => readonly CompletionWord[]>> = {
  lab: () => describeItems([...readOfferedLabs(), ...listTaskFamilies()]),
  'start lab': () => describeItems([...readOfferedLabs(), ...listTaskFamilies(), finalCheckItem]),
  exam: () => [
    ...describeItems(readExams()),
    { word: 'generated' },
    { word: 'hard' },
    { word: 'placement' },
    { word: 'random' },
    ...describeItems(readSkills()),
  ],
  'tutorial id': () => describeItems(readTutorials()),
  'test subject': () => [...describeItems([...readSkills(), ...listTaskFamilies()]), ...listDomains()],
  domain: listDomains,
  kubernetes: () => [...selectableReleases.map(({ name }) => ({ word: name })), { word: 'current' }],
  lang: () => availableLanguages().map((word) => ({ word })),
  'labs words': listDomains,
  'docs words': () => [
    ...describeItems(readPages()),
    ...describeItems(readTutorials().map(({ id, title }) => ({ id: `tutorial-${id}`, title }))),
  ],
  'plan date': () => [{ word: 'none', text: 'remove the exam date' }],
  'drill name': () =>
    ['mixed', 'missed', 'sprint', ...Object.keys(drillGroups), ...readDrills().map(({ id }) => id)].map((word) => ({
      word,
    })),
};

export const listKnownValues = (commandPath: string, name: string): readonly CompletionWord[] =>
  (getOwn(valueSources, `${commandPath} ${name}`) ?? getOwn(valueSources, name))?.() ?? [];
