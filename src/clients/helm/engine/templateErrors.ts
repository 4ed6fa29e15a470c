// Converts Go template errors into Helm's error messages.
import type { GoTemplateError } from '#lib/go/goTemplate.ts';

/** Thrown when a chart rejects its values with `fail` or `required`. */
export class ChartFailError extends Error {}

/** Formats a template parse error. */
export function formatTemplateParseError(message: string): string {
  const parts = message.split(': ');
  return `parse error at (${parts[1]}): ${parts.at(-1)}`;
}

/**
 * Reformats an error as separate lines for the location, the failing expression and the cause. Returns undefined if the
 * message has an unrecognized format.
 */
function formatMultilineError(message: string): string | undefined {
  if (message.startsWith('template: no template ')) return message;
  const match =
    /^template: (?:(?<place>.*?): executing "(?<name>[^"]*)" at <(?<source>.*?)>: (?<why>.*)|(?<where>.*): (?<what>.*?))$/s.exec(
      message,
    );
  if (!match?.groups) return undefined;
  const { place: location, name, source, why: reason = '', where, what: detail = '' } = match.groups;
  const cut = (text: string): string => text.replace(/ template:.*$/s, '');
  return location === undefined
    ? `${where}\n  ${cut(detail)}`
    : `${location}\n  executing "${name}" at <${source}>:\n    ${cut(reason)}`;
}

function* causeChainOf(error: unknown): Generator<Error> {
  for (let each = error; each instanceof Error; each = each.cause) yield each;
}

/** Formats a template execution error. Errors raised by a function itself keep Go's single-line format. */
export function formatTemplateExecError(error: GoTemplateError): string {
  const chain = [...causeChainOf(error)];
  const refusal = chain.find((each) => each instanceof ChartFailError);
  if (refusal) return `execution error at (${error.message.split(': ')[1]}): ${refusal.message}`;
  const lines = chain.map((each) => formatMultilineError(each.message));
  if (lines.includes(undefined)) return error.message;
  return lines.filter((each, i) => each !== lines[i - 1]).join('\n');
}
