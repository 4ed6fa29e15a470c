// Chooses the response format from the Accept header. Mirrors k8s.io/apiserver/pkg/endpoints/handlers/negotiation.
import { type ApiError, createApiError } from '#kubernetes/apimachinery/status.ts';
import type { RequestHeaders } from '#kubernetes/client/index.ts';

export interface HttpResponseFormat {
  /** `gnostic` is a protobuf encoding used only for the OpenAPI v2 document. */
  encoding: 'json' | 'yaml' | 'gnostic';
  /** The representation requested from the API server. */
  accept: NonNullable<RequestHeaders['accept']>;
  contentType: string;
  pretty: boolean;
}

interface Clause {
  type: string;
  parameters: Record<string, string>;
  quality: number;
}

const encodings: Readonly<Record<string, HttpResponseFormat['encoding']>> = {
  'application/json': 'json',
  'application/yaml': 'yaml',
  '*/*': 'json',
  'application/*': 'json',
};

/**
 * The response always uses this media type. client-go requests a variant with `@`, which is not valid in a media type.
 */
const gnosticType = 'application/com.github.proto-openapi.spec.v2.v1.0+protobuf';
const gnosticTypes = ['application/com.github.proto-openapi.spec.v2@v1.0+protobuf', gnosticType];

function parseAcceptHeader(header: string): Clause[] {
  const clauses = header.split(',').map((part) => {
    const [type = '', ...rest] = part.split(';').map((each) => each.trim());
    const parameters = Object.fromEntries(
      rest.map((each) => [each.slice(0, each.indexOf('=')), each.slice(each.indexOf('=') + 1)]),
    );
    const quality = Number(parameters.q ?? 1);
    return { type: type.toLowerCase(), parameters, quality: Number.isNaN(quality) ? 1 : quality };
  });
  return clauses.filter(({ quality }) => quality > 0).sort((a, b) => b.quality - a.quality);
}

/** Returns the representation that the `as` parameter requests, or undefined if it is not supported. */
function representationOf({ parameters: { as, g, v } }: Clause): HttpResponseFormat['accept'] | undefined {
  if (as === undefined) return 'json';
  if (g === 'meta.k8s.io' && (v === 'v1' || v === 'v1beta1')) {
    if (as === 'Table') return 'table';
    if (as === 'PartialObjectMetadata' || as === 'PartialObjectMetadataList') return 'partial';
  }
  return g === 'apidiscovery.k8s.io' && v === 'v2' && as === 'APIGroupDiscoveryList' ? 'aggregated' : undefined;
}

const notAcceptable = (accepted: readonly string[]): ApiError =>
  createApiError(406, 'NotAcceptable', `only the following media types are accepted: ${accepted.join(', ')}`);

/** User agents whose responses are usually read by a human and so are pretty-printed by default. */
const interactiveUserAgents = /^(?:curl|Wget|Mozilla\/5\.0)/;

function isPretty(pretty: string | undefined, userAgent: string): boolean {
  return pretty === undefined || pretty === ''
    ? interactiveUserAgents.test(userAgent)
    : ['1', 't', 'T', 'TRUE', 'true', 'True'].includes(pretty);
}

export interface NegotiationRequest {
  path: string;
  accept: string;
  userAgent: string;
  pretty: string | undefined;
  watch: boolean;
}

/** Throws NotAcceptable if the client accepts none of the available formats. */
export function negotiateResponseFormat({
  path,
  accept,
  userAgent,
  pretty,
  watch,
}: NegotiationRequest): HttpResponseFormat {
  const isDiscovery = path === '/api' || path === '/apis';
  for (const clause of parseAcceptHeader(accept.trim() || '*/*')) {
    if (path === '/openapi/v2' && gnosticTypes.includes(clause.type))
      return { encoding: 'gnostic', accept: 'json', contentType: gnosticType, pretty: false };
    const encoding = encodings[clause.type];
    const form = representationOf(clause);
    if (!encoding || !form || (form === 'aggregated' && !isDiscovery) || (watch && encoding === 'yaml')) continue;
    const suffix = form === 'aggregated' ? ';g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList' : '';
    return {
      encoding,
      accept: isDiscovery && form !== 'aggregated' ? 'json' : form,
      contentType: `application/${encoding}${suffix}`,
      pretty: isPretty(pretty, userAgent),
    };
  }
  throw notAcceptable(watch ? ['application/json;stream=watch'] : ['application/json', 'application/yaml']);
}
