// DNS queries and responses, as carried in datagrams on port 53. Fully qualified names end in a dot.

export type DnsResponseCode = 'NOERROR' | 'FORMERR' | 'SERVFAIL' | 'NXDOMAIN' | 'NOTIMP' | 'REFUSED';

/** The record types that a client queries concurrently for one name. Each type is a separate datagram. */
export interface DnsQuery {
  name: string;
  types: readonly string[];
  /** Maximum response size, if the client advertises one (EDNS). */
  size?: number;
}

export interface ResourceRecord {
  name: string;
  ttl: number;
  type: string;
  /** The record data in zone file format. */
  data: string;
}

export interface DnsMessage {
  status: DnsResponseCode;
  /** The AA flag: the server is authoritative for the name. */
  authoritative?: true;
  /** The RA flag: the server offers recursion. */
  recursive?: true;
  answers: readonly ResourceRecord[];
  authority?: readonly ResourceRecord[];
  additional?: readonly ResourceRecord[];
  /** Maximum query size, if the server advertises one (EDNS). */
  size?: number;
  /** The extended DNS error that explains a refusal, for clients that request it: `15 (Blocked)`. */
  reason?: string;
  /** Response time in milliseconds, set when the server was delayed by waiting for other servers. */
  took?: number;
}

/** The index of a response code is its number. */
export const dnsResponseCodes: readonly string[] = ['NOERROR', 'FORMERR', 'SERVFAIL', 'NXDOMAIN', 'NOTIMP', 'REFUSED'];
