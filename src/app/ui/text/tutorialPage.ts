// Derives a page of Docs from the steps of a tutorial, in the user's language.
import { getOwn } from '#lib/json.ts';
import type { Translations } from '#practice/i18n/index.ts';
import { commandsOf, type DocsPage, type Tutorial } from '#practice/labs/index.ts';
import { formatBashFence } from '#practice/labs/pages/page.ts';
import { translateContent } from './titles.ts';

type Step = Tutorial['steps'][number];

export const tutorialPageId = ({ id }: Pick<Tutorial, 'id'>): string => `tutorial-${id}`;

const fence = (info: string, text: string | undefined): string[] =>
  text?.trim() ? [`\`\`\`${info}\n${text.trimEnd()}\n\`\`\``] : [];

/** The provided files that the step's commands name. */
const listManifests = ({ files }: Tutorial, { solution }: Step): string[] =>
  commandsOf(solution).flatMap((line) => line.split(/\s+/).filter((word) => getOwn(files, word) !== undefined));

function formatSteps(tutorial: Tutorial, translate: (path: string, english?: string) => string): string[] {
  const shown = new Set<string>();
  return tutorial.steps
    .filter(({ challenge }) => !challenge)
    .flatMap((step) => {
      const translateField = (field: 'title' | 'text' | 'explanation'): string =>
        translate(`steps.${step.id}.${field}`, step[field]);
      const manifests = [...new Set(listManifests(tutorial, step))].filter((path) => !shown.has(path));
      for (const path of manifests) shown.add(path);

      return [
        `## ${translateField('title')}`,
        translateField('text'),
        ...manifests.flatMap((path) => fence(path.endsWith('.yaml') ? 'yaml' : 'text', tutorial.files[path])),
        ...fence(formatBashFence(step.host === 'any' ? undefined : step.host), step.solution),
        ...fence('diff', step.edit),
        translateField('explanation'),
        ...fence('text', step.diagram),
      ];
    });
}

const pages = new WeakMap<Translations, WeakMap<Tutorial, DocsPage>>();

/** The challenge is left out, because it is also the way to test out of the tutorial. */
export function toTutorialPage(tutorial: Tutorial, translations: Translations): DocsPage {
  const translate = (path: string, english = ''): string =>
    translateContent(translations, `tutorialText.${tutorial.id}.${path}`, english);

  return pages
    .getOrInsertComputed(translations, () => new WeakMap())
    .getOrInsertComputed(tutorial, () => ({
      id: tutorialPageId(tutorial),
      group: 'tutorials',
      title: translations.format('docs.tutorialTitle', { title: translate('title', tutorial.title) }),
      skills: tutorial.skills,
      profile: tutorial.profile,
      keywords: [],
      text: `${[translate('summary', tutorial.summary), ...formatSteps(tutorial, translate)].join('\n\n')}\n`,
    }));
}
