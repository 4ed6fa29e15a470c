// Builds the text shown in the editor and parses the saved result.
import type { Json } from '#lib/json.ts';
import { parseYaml, toJson, toYaml } from '#lib/yaml/yaml.ts';
import { sortedKeys, withoutManagedFields } from '../../printers/index.ts';
import { kindErrors } from '../../resources/checks.ts';
import { isGenericList, listErrors } from '../../resources/listSchema.ts';

export type EditFormat = 'yaml' | 'json';

/** The reason for reopening the editor: a heading and the error details. */
export interface EditFailureReason {
  head: string;
  details: readonly string[];
}

const object = `# Please edit the object below. Lines beginning with a '#' will be ignored,
# and an empty file will abort the edit. If an error occurs while saving this file will be
# reopened with the relevant failures.
#
`;

/** These headers match real kubectl verbatim, because users and scripts rely on them. */
export const editHeaders = {
  live: object,
  new: object,
  applied: `# Please edit the 'last-applied-configuration' annotations below.
# Lines beginning with a '#' will be ignored, and an empty file will abort the edit.
#
`,
} as const;

/** Serializes the objects for editing. Several objects are wrapped in one List. */
export function serializeForEditing(objects: readonly Json[], format: EditFormat): string {
  const displayed = objects.map((object) => sortedKeys(withoutManagedFields(object)));
  const whole =
    displayed.length === 1 ? displayed[0] : { apiVersion: 'v1', items: displayed, kind: 'List', metadata: {} };
  return format === 'json' ? `${toJson(whole)}\n` : toYaml(whole);
}

/** Prepends the header and the failure reasons as comments. JSON has no comments, so it is returned unchanged. */
export function withHeader(
  content: string,
  format: EditFormat,
  of: keyof typeof editHeaders,
  reasons: readonly EditFailureReason[],
): string {
  if (format === 'json') return content;
  // A trailing newline does not start another comment line.
  const comment = (text: string): string => text.replace(/\n(?!$)/g, '\n# ');
  const reasonComments = reasons.map(
    ({ head, details }) =>
      `# ${comment(head)}${details.length > 0 ? ':' : ''}\n${details.map((detail) => `# * ${comment(detail)}\n`).join('')}#\n`,
  );
  return editHeaders[of] + reasonComments.join('') + content;
}

/** Removes comment lines from the edited text. */
export const stripCommentLines = (text: string): string =>
  text
    .split('\n')
    .filter((line) => !line.trimStart().startsWith('#'))
    .join('\n');

/**
 * Returns a formatting-independent form of the text for comparison. For invalid YAML, this is the text without
 * comments.
 */
export function normalizeEditedText(text: string): string {
  try {
    return toJson(parseYaml(text));
  } catch {
    return stripCommentLines(text);
  }
}

/**
 * Parses the objects in the edited text, and throws if it is invalid. Schema validation of a single object is left to
 * the server.
 */
export function parseEditedObjects(text: string): Json[] {
  const parsed = parseYaml(stripCommentLines(text));
  const problems = kindErrors(parsed);
  if (problems.length === 0 && isGenericList(parsed)) problems.push(...listErrors(parsed));
  if (problems.length > 0) throw new Error(problems.length === 1 ? problems[0] : `[${problems.join(', ')}]`);
  return isGenericList(parsed) ? parsed.items : [parsed];
}
