// API errors (metav1.Status) and their constructors. Reasons, codes and messages mirror
// k8s.io/apimachinery/pkg/api/errors.
import type { AdmissionReason } from './admissionReason.ts';
import { causeOf, type FieldError, type FieldErrorCause, formatFieldError } from './fieldErrors.ts';

/** The reason is empty for unexpected errors, such as those from etcd. */
export type StatusReason =
  | ''
  | 'Unauthorized'
  | 'Forbidden'
  | 'NotFound'
  | 'AlreadyExists'
  | 'Conflict'
  | 'Gone'
  | 'Invalid'
  | 'BadRequest'
  | 'MethodNotAllowed'
  | 'NotAcceptable'
  | 'UnsupportedMediaType'
  | 'RequestEntityTooLarge'
  | 'TooManyRequests'
  | 'InternalError'
  | 'Expired'
  | 'ServiceUnavailable'
  | 'Timeout';

export interface ApiStatus {
  kind: 'Status';
  apiVersion: 'v1';
  metadata: Record<string, never>;
  status: 'Success' | 'Failure';
  message?: string;
  reason?: StatusReason;
  details?: {
    name?: string;
    group?: string;
    kind?: string;
    uid?: string;
    causes?: FieldErrorCause[];
    retryAfterSeconds?: number;
  };
  code: number;
}

/** A group with a plural resource name or a kind. Messages print it as `deployments.apps` or `pods`. */
export interface GroupResource {
  group: string;
  resource: string;
}

const formatGroupResource = (gr: GroupResource): string => (gr.group ? `${gr.resource}.${gr.group}` : gr.resource);

/** A failed request. `status` is the response body. */
export class ApiError extends Error {
  constructor(
    readonly status: ApiStatus,
    readonly admissionReason?: AdmissionReason,
  ) {
    super(status.message);
    this.name = 'ApiError';
  }

  because(reason: AdmissionReason): ApiError {
    return new ApiError(this.status, reason);
  }

  get reason(): StatusReason | undefined {
    return this.status.reason;
  }

  get code(): number {
    return this.status.code;
  }
}

export const isReason = (error: unknown, reason: StatusReason): boolean =>
  error instanceof ApiError && error.reason === reason;
export const isNotFound = (error: unknown): boolean => isReason(error, 'NotFound');

/** Runs an API call and returns undefined if it fails for the given reason. */
export function ignoreApiError<T>(reason: StatusReason, call: () => T): T | undefined {
  try {
    return call();
  } catch (error) {
    if (isReason(error, reason)) return undefined;
    throw error;
  }
}

export const ignoreNotFound = <T>(call: () => T): T | undefined => ignoreApiError('NotFound', call);

export function createApiError(
  code: number,
  reason: StatusReason,
  message: string,
  details?: ApiStatus['details'],
): ApiError {
  return new ApiError({
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message,
    ...(reason ? { reason } : {}),
    ...(details ? { details } : {}),
    code,
  });
}

const detailsOf = (gr: GroupResource, name?: string): ApiStatus['details'] => ({
  ...(name ? { name } : {}),
  ...(gr.group ? { group: gr.group } : {}),
  ...(gr.resource ? { kind: gr.resource } : {}),
});

export const notFound = (gr: GroupResource, name: string): ApiError =>
  createApiError(404, 'NotFound', `${formatGroupResource(gr)} "${name}" not found`, detailsOf(gr, name));
export const alreadyExists = (gr: GroupResource, name: string): ApiError =>
  createApiError(409, 'AlreadyExists', `${formatGroupResource(gr)} "${name}" already exists`, detailsOf(gr, name));
export const conflict = (gr: GroupResource, name: string, reason: string): ApiError =>
  createApiError(
    409,
    'Conflict',
    `Operation cannot be fulfilled on ${formatGroupResource(gr)} "${name}": ${reason}`,
    detailsOf(gr, name),
  );
export const objectModifiedError = (gr: GroupResource, name: string): ApiError =>
  conflict(gr, name, 'the object has been modified; please apply your changes to the latest version and try again');
export const forbidden = (gr: GroupResource, name: string, reason: string): ApiError => {
  const subject = name
    ? `${formatGroupResource(gr)} "${name}" is `
    : gr.resource
      ? `${formatGroupResource(gr)} is `
      : '';
  return createApiError(403, 'Forbidden', `${subject}forbidden: ${reason}`, detailsOf(gr, name));
};
export const badRequest = (reason: string): ApiError => createApiError(400, 'BadRequest', reason);
export const unauthorized = (reason = 'Unauthorized'): ApiError => createApiError(401, 'Unauthorized', reason);
export const methodNotSupported = (gr: GroupResource, action: string): ApiError =>
  createApiError(
    405,
    'MethodNotAllowed',
    action
      ? `${action} is not supported on resources of kind "${formatGroupResource(gr)}"`
      : 'the server does not allow this method on the requested resource',
    detailsOf(gr),
  );
export const expired = (reason: string): ApiError => createApiError(410, 'Expired', reason);
export const internalError = (reason: string): ApiError =>
  createApiError(500, 'InternalError', `Internal error occurred: ${reason}`, { causes: [{ message: reason }] });
/** The error for a path that does not name a resource. */
export const noSuchResource = (): ApiError =>
  createApiError(404, 'NotFound', 'the server could not find the requested resource', {});

/** The error for a group and version that is not served. It has no details, because the HTTP response is plain text. */
export const noSuchPath = (): ApiError =>
  createApiError(404, 'NotFound', 'the server could not find the requested resource');

/** The error for an object that fails validation. `kind.resource` holds the kind here, as in upstream's NewInvalid. */
export function invalid(kind: GroupResource, name: string, errors: readonly FieldError[]): ApiError {
  const texts = [...new Set(errors.map(formatFieldError))];
  const aggregate = texts.length === 1 ? texts[0] : `[${texts.join(', ')}]`;
  return createApiError(422, 'Invalid', `${formatGroupResource(kind)} "${name}" is invalid: ${aggregate}`, {
    ...detailsOf(kind, name),
    causes: errors.map(causeOf),
  });
}

export const isNamespaceTerminating = ({ status }: ApiError): boolean =>
  status.details?.causes?.some((cause) => cause.reason === 'NamespaceTerminating') ?? false;

/** An unexpected error, such as one from etcd or from connecting to a kubelet. It has no reason. */
export const genericServerError = (message: string): ApiError => createApiError(500, '', message);
