// Structured validation errors. Mirrors k8s.io/apimachinery/pkg/util/validation/field, including its messages.
import { toCompactJson } from '#lib/go/json.ts';

export interface FieldErrorCause {
  reason?: string;
  message?: string;
  field?: string;
}

type FieldErrorType =
  | 'FieldValueNotFound'
  | 'FieldValueRequired'
  | 'FieldValueDuplicate'
  | 'FieldValueInvalid'
  | 'FieldValueNotSupported'
  | 'FieldValueForbidden'
  | 'FieldValueTooLong'
  | 'FieldValueTooMany'
  | 'FieldValueTooFew'
  | 'FieldValueTooShort'
  | 'FieldValueTypeInvalid'
  | 'InternalError';

export interface FieldError {
  type: FieldErrorType;
  /** The field path, such as `spec.containers[0].name`. */
  field: string;
  /** The offending value. The message shows it as JSON, with strings quoted. */
  value?: unknown;
  detail: string;
}

/** Pass as the value to omit it from the message, which then reads `spec: Invalid value: <detail>`. */
export const omittedValue = Symbol('omitted');

/** An immutable field path, built segment by segment. */
export class FieldPath {
  private constructor(private readonly text: string) {}

  static root(name = ''): FieldPath {
    return new FieldPath(name);
  }

  child(...names: string[]): FieldPath {
    let { text } = this;
    for (const name of names) text = text ? `${text}.${name}` : name;
    return new FieldPath(text);
  }

  index(i: number): FieldPath {
    return new FieldPath(`${this.text}[${i}]`);
  }

  /** Appends a map key: `data[key]`. */
  key(name: string): FieldPath {
    return new FieldPath(`${this.text}[${name}]`);
  }

  toString(): string {
    return this.text;
  }
}

export const specPath = FieldPath.root('spec');

type At = FieldPath | string;

export const required = (at: At, detail = ''): FieldError => ({
  type: 'FieldValueRequired',
  field: String(at),
  detail,
});
export const invalidValue = (at: At, value: unknown, detail: string): FieldError => ({
  type: 'FieldValueInvalid',
  field: String(at),
  value,
  detail,
});
export const typeInvalid = (at: At, value: unknown, detail: string): FieldError => ({
  type: 'FieldValueTypeInvalid',
  field: String(at),
  value,
  detail,
});
export const forbiddenField = (at: At, detail: string): FieldError => ({
  type: 'FieldValueForbidden',
  field: String(at),
  detail,
});
export const duplicate = (at: At, value: unknown): FieldError => ({
  type: 'FieldValueDuplicate',
  field: String(at),
  value,
  detail: '',
});
export const notFoundValue = (at: At, value: unknown): FieldError => ({
  type: 'FieldValueNotFound',
  field: String(at),
  value,
  detail: '',
});
export const tooLong = (at: At, max: number): FieldError => ({
  type: 'FieldValueTooLong',
  field: String(at),
  value: '<value omitted>',
  detail: max >= 0 ? `may not be more than ${max} bytes` : 'value is too long',
});
export const tooMany = (at: At, actual: number, max: number): FieldError => ({
  type: 'FieldValueTooMany',
  field: String(at),
  value: actual,
  detail: `must have at most ${max} items`,
});
export const tooShort = (at: At, value: string, min: number): FieldError => ({
  type: 'FieldValueTooShort',
  field: String(at),
  value,
  detail: `must be at least ${min} ${min === 1 ? 'character' : 'characters'}`,
});
export const tooFew = (at: At, actual: number, min: number): FieldError => ({
  type: 'FieldValueTooFew',
  field: String(at),
  value: actual,
  detail: `must have at least ${min} ${min === 1 ? 'item' : 'items'}`,
});
/** `supported` is printed in the given order, because upstream sorts it beforehand. */
export const notSupported = (at: At, value: unknown, supported: readonly string[]): FieldError => ({
  type: 'FieldValueNotSupported',
  field: String(at),
  value,
  detail: supported.length > 0 ? `supported values: ${supported.map((s) => JSON.stringify(s)).join(', ')}` : '',
});

const errorTypeLabels: Record<FieldErrorType, string> = {
  FieldValueNotFound: 'Not found',
  FieldValueRequired: 'Required value',
  FieldValueDuplicate: 'Duplicate value',
  FieldValueInvalid: 'Invalid value',
  FieldValueNotSupported: 'Unsupported value',
  FieldValueForbidden: 'Forbidden',
  FieldValueTooLong: 'Too long',
  FieldValueTooMany: 'Too many',
  FieldValueTooFew: 'Too few',
  FieldValueTooShort: 'Too short',
  FieldValueTypeInvalid: 'Invalid value',
  InternalError: 'Internal error',
};

const withoutValue = new Set<FieldErrorType>([
  'FieldValueRequired',
  'FieldValueForbidden',
  'FieldValueTooLong',
  'FieldValueTooShort',
  'InternalError',
]);

function valueText(value: unknown): string {
  if (value === undefined || value === null) return 'null';
  return typeof value === 'string'
    ? JSON.stringify(value)
    : typeof value === 'object'
      ? toCompactJson(value, false)
      : String(value);
}

function body(error: FieldError): string {
  const head =
    withoutValue.has(error.type) || error.value === omittedValue
      ? errorTypeLabels[error.type]
      : `${errorTypeLabels[error.type]}: ${valueText(error.value)}`;
  return error.detail ? `${head}: ${error.detail}` : head;
}

/** `spec.replicas: Invalid value: -1: must be greater than or equal to 0` */
export const formatFieldError = (error: FieldError): string => `${error.field}: ${body(error)}`;

export const causeOf = (error: FieldError): FieldErrorCause => ({
  reason: error.type,
  message: body(error),
  field: error.field,
});
