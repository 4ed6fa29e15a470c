// Loads a documentation page. Every error is reported with its file, line and column.
import { profileNames } from '#cluster/profiles/names.ts';
import type { JsonSchema } from '../checks/kind.ts';
import { LabError, PositionedYaml } from '../positionedYaml.ts';
import { docsField, stringField, stringListField } from '../schema.ts';
import { type Skill, skillsField, validateSkillIds } from '../skills.ts';
import { type SchemaViolation, validateAgainstSchema } from '../validate.ts';
import { type DocsPage, type PageGroup, pageGroups } from './page.ts';
import { listSections } from './passages.ts';

/** The schema of the YAML front matter. */
const frontMatterSchema: JsonSchema = {
  type: 'object',
  properties: {
    title: stringField('The title of the page'),
    competency: stringField('The competency, as worded in the curriculum'),
    skills: skillsField,
    profile: {
      type: 'string',
      enum: profileNames,
      description: 'The cluster profile that the examples need; defaults to standard',
    },
    after: stringField('The ID of a page whose commands must run first'),
    seeAlso: stringListField('The IDs of the pages that a task is offered together with this one'),
    keywords: stringListField('Further search keywords'),
    docs: docsField,
    sources: {
      type: 'array',
      description: 'The official pages that tasks cite, which are shown below their passages',
      items: {
        type: 'object',
        properties: {
          title: stringField('The title of the page'),
          url: stringField('The URL of the page'),
          search: stringField('The search term that finds the page on its site'),
          passages: stringListField('The IDs of the sections that end with this link'),
        },
        required: ['title', 'url', 'search', 'passages'],
        additionalProperties: false,
      },
    },
    memorize: stringListField("The IDs of the sections that the real exam's documentation lacks"),
  },
  required: ['title'],
  additionalProperties: false,
};

/** Reports an unterminated code fence, which would swallow the rest of the page. */
function validateCodeFences(body: string, before: number): string | undefined {
  const fences = [...body.matchAll(/^```/gm)];
  const last = fences.length % 2 === 1 ? fences.at(-1) : undefined;
  return last && `${before + body.slice(0, last.index).split('\n').length - 1}:1: unterminated code fence`;
}

/** A section to memorize needs a heading, because that is all that an exam shows of it. */
function validateSectionIds(page: DocsPage): SchemaViolation[] {
  const { memorize = [], sources = [] } = page;
  const sections = listSections(page);

  return [
    ...memorize.flatMap((id, i) =>
      sections.some((section) => section.id === id && section.heading !== undefined)
        ? []
        : { path: ['memorize', i], message: `the page has no heading with the ID "${id}"` },
    ),
    ...sources.flatMap(({ passages }, i) =>
      passages
        .filter((id) => !sections.some((section) => section.id === id))
        .map((id) => ({ path: ['sources', i, 'passages'], message: `the page has no section "${id}"` })),
    ),
  ];
}

/**
 * `file` is the name used in error messages, and its directory is the page's group: `labs/pages/storage/volumes.md`.
 */
export function loadPage(file: string, source: string, skills?: readonly Skill[]): DocsPage {
  const [, front, body] = /^--- *\n([\s\S]*?\n)--- *\n([\s\S]*)$/.exec(source) ?? [];
  if (front === undefined || body === undefined)
    throw new LabError([`${file}:1:1: a page must start with YAML front matter between two lines of three dashes`]);

  // A blank line replaces the opening dashes, so that line numbers match the file.
  const document = new PositionedYaml(file, `\n${front}`);
  document.throwIfInvalid(validateAgainstSchema(frontMatterSchema, document.value));
  document.throwIfInvalid(validateSkillIds(document.value, skills));

  const [group = '', name = ''] = file.split('/').slice(-2);
  if (!Object.hasOwn(pageGroups, group))
    throw new LabError([`${file}: the directory must be one of ${Object.keys(pageGroups).join(', ')}`]);

  const fence = validateCodeFences(body, front.split('\n').length + 2);
  if (fence !== undefined) throw new LabError([`${file}:${fence}`]);

  const { title, ...more } = document.value;
  const page: DocsPage = {
    id: name.replace(/\.md$/, ''),
    group: group as PageGroup,
    title,
    profile: 'standard',
    keywords: [],
    ...more,
    text: body.trim(),
  };
  document.throwIfInvalid(validateSectionIds(page));
  return page;
}
