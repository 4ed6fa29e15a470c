// A fake DNS server for testing programs in isolation.
import type { DnsMessage, DnsQuery } from '#lib/wire/dns.ts';
import type { PortListener } from '#lib/wire/index.ts';

/** `addressOf` receives names without the trailing dot. */
export const createFakeDnsServer = (addressOf: (name: string) => string | undefined): PortListener => ({
  converse({ body = '' }) {
    const { name, types } = JSON.parse(body) as DnsQuery;
    const address = addressOf(name.slice(0, -1));
    const answers = (type: string): DnsMessage['answers'] =>
      type === 'A' && address ? [{ name, ttl: 30, type, data: address }] : [];
    return {
      status: 200,
      body: JSON.stringify(
        types.map((type): DnsMessage => ({ status: address ? 'NOERROR' : 'NXDOMAIN', answers: answers(type) })),
      ),
    };
  },
});
