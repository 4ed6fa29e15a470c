// Loads a documentation page. Every error is reported with its file, line and column.
import { profileNames } from '#cluster/profiles/names.ts';
import { fieldWithAlias, resolveAliases } from '../aliases.ts';
import type { JsonSchema } from '../checks/kind.ts';
import { LabError, PositionedYaml } from '../positionedYaml.ts';
import { docsField, stringField, stringListField } from '../schema.ts';
import { type Skill, skillsField, validateSkillIds } from '../skills.ts';
import { validateAgainstSchema } from '../validate.ts';
import { type DocsPage, type PageGroup, pageGroups } from './page.ts';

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
    ...fieldWithAlias('keywords', 'words', stringListField('Further search keywords')),
    docs: docsField,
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

  const { title, ...more } = resolveAliases(frontMatterSchema, document.value);
  return {
    id: name.replace(/\.md$/, ''),
    group: group as PageGroup,
    title,
    profile: 'standard',
    keywords: [],
    ...more,
    text: body.trim(),
  };
}
