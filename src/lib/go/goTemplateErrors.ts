// The errors of template execution, and the limits that stop a template from using unbounded time or memory.

import type { Json } from '../json.ts';
import { formatMebibytes, maxManifestBytes, maxTemplateIterations } from '../limits.ts';

/** A template execution error, with the output produced so far. `cause` is the error of a called function, if any. */
export class GoTemplateError extends Error {
  constructor(
    message: string,
    readonly output: string,
    cause?: unknown,
  ) {
    super(message, { cause });
    this.name = 'GoTemplateError';
  }
}

/** Detects a stack overflow, so that a function that executes templates recursively can report it. */
export const isStackOverflow = (error: unknown): boolean =>
  error instanceof RangeError && error.message.includes('call stack');

/** The executor adds the position in the template to this error. */
export class TemplateLimitError extends Error {}

export function checkTemplateOutput(length: number): void {
  if (length > maxManifestBytes)
    throw new TemplateLimitError(
      `exceeded the cka-lab limit of ${formatMebibytes(maxManifestBytes)} of template output`,
    );
}

export function checkTemplateIterations(count: number): void {
  if (count > maxTemplateIterations)
    throw new TemplateLimitError(`exceeded the cka-lab limit of ${maxTemplateIterations} template iterations`);
}

/** Checks a function's result, because a loop can double a variable without printing it. */
export function checkTemplateValue(value: Json): Json {
  if (typeof value === 'string') checkTemplateOutput(value.length);
  else if (Array.isArray(value)) checkTemplateIterations(value.length);
  return value;
}
